//! The gates to the parts of the page that load later.
//!
//! `part::editor(|| …)` just calls its closure. The release build moves whatever only such gates can reach into a
//! WebAssembly file of its own, so the caller must know that this file has arrived. `page/state/parts.rs` sees to that.
//! A missing gate only costs bytes. Each protocol has a gate too: see `with_running!`.

/// Defines gates. `crates/xtask/src/split` finds them by their paths.
macro_rules! gates {
    ($($(#[$about:meta])* $name:ident,)*) => {$(
        $(#[$about])*
        #[cfg_attr(all(target_arch = "wasm32", feature = "page"), inline(never))]
        pub(crate) fn $name<R>(enter: impl FnOnce() -> R) -> R {
            #[cfg(test)]
            $crate::part::MISSING.with_borrow(|missing| {
                assert!(!missing.contains(&stringify!($name)), "the part {} has not loaded", stringify!($name));
            });
            // Otherwise the compiler could merge the gates of two parts, or copy a constant result into the caller.
            std::hint::black_box(stringify!($name));
            std::hint::black_box(enter())
        }
    )*};
}
pub(crate) use gates;

gates! {
    /// The course's texts and screens, and the panel of an exercise.
    course,
}

#[cfg(feature = "page")]
gates! {
    /// The diagram, *Why*, a node's menu and the small dialogs, which a frame or a lesson loads on request.
    panels,
    /// What the whole page has around the stage, and the gallery's texts.
    page,
    editor,
    /// The course's contents, with the search and the glossary.
    contents,
    /// The Check dialog, which a frame can open too.
    check,
    /// The stills of a printed figure.
    print,
    /// The planner, and the dialogs that can open a run of any protocol.
    tools,
    /// The encoder of a GIF. Only `www/page/saving.js` loads it, once the user asks for a GIF.
    gif,
}

#[cfg(test)]
thread_local! {
    /// The parts that a test has not loaded.
    pub(crate) static MISSING: std::cell::RefCell<Vec<&'static str>> = const { std::cell::RefCell::new(Vec::new()) };
}
