//! The gates to the parts of the page that load later.
//!
//! `part::editor(|| …)` just calls its closure. The release build moves whatever only such gates can reach into a
//! WebAssembly file of its own, so the caller must know that this file has arrived. `src/page/state/parts.rs` sees to
//! that. A missing gate only costs bytes. Each protocol has a gate too: see `with_running!`.

use paxos_protocols::log::KeyValue;
use paxos_protocols::{multipaxos, raft, script, synod, zab, zookeeper};

/// Defines gates. `crates/xtask/src/split` finds them by their paths.
macro_rules! gates {
    ($($(#[$about:meta])* $name:ident,)*) => {$(
        $(#[$about])*
        #[cfg_attr(target_arch = "wasm32", inline(never))]
        pub fn $name<R>(enter: impl FnOnce() -> R) -> R {
            #[cfg(all(debug_assertions, not(target_arch = "wasm32")))]
            $crate::part::MISSING.with_borrow(|missing| {
                assert!(!missing.contains(&stringify!($name)), "the part {} has not loaded", stringify!($name));
            });
            // Otherwise the compiler could merge the gates of two parts, or copy a constant result into the caller.
            std::hint::black_box(stringify!($name));
            std::hint::black_box(enter())
        }
    )*};
}

gates! {
    /// The course's texts and screens, and the panel of an exercise.
    course,
    /// A second run beside the first, and their differences.
    comparison,
    /// The narrator of a run with questions, and the search for their flaws.
    questions,
    /// The flow with its edits and previews, and the rows above a live or a shared run.
    flow,
    /// *Why*, a node's menu and the small dialogs, which a frame or a lesson loads on request.
    panels,
    /// The screen of a puzzle, its search, and the texts of the built-in ones.
    puzzles,
    /// The practice screen, and the dealers of its cards.
    practice,
    /// What the whole page has around the stage.
    page,
    /// The gallery's texts.
    gallery,
    editor,
    /// The course's contents, with the search, the glossary and the chapters' summaries.
    contents,
    /// The Check dialog, which a frame can open too.
    check,
    /// The stills of a printed figure.
    print,
    /// *Plan a cluster*, and the dialogs that can open a run of any protocol.
    tools,
    /// The encoder of a GIF. Only `www/page/saving.js` loads it, once the user asks for a GIF.
    gif,
}

/// A node type, whose code is a part of its own.
pub trait Gated {
    fn enter<R>(enter: impl FnOnce() -> R) -> R;
}

macro_rules! protocol_gates {
    ($($name:ident: $node:ty,)*) => {
        pub mod protocol {
            gates!($($name,)*);
        }

        $(impl Gated for $node {
            #[inline(always)]
            fn enter<R>(enter: impl FnOnce() -> R) -> R {
                protocol::$name(enter)
            }
        })*
    };
}

protocol_gates! {
    synod: synod::Synod,
    multipaxos: multipaxos::MultiPaxos<KeyValue>,
    zab: zab::Zab<KeyValue>,
    zookeeper: zookeeper::ZooKeeper,
    raft: raft::Raft,
    script: script::ScriptNode,
}

/// Like `with_protocol!`, but only for the protocol of an open run. The page downloads the code behind the expression
/// together with that protocol.
#[macro_export]
macro_rules! with_running {
    ($name:expr, $protocol:ident => $body:expr) => {
        ::paxos_protocols::with_protocol!($name, $protocol => <$protocol as $crate::part::Gated>::enter(|| $body))
    };
}

#[cfg(not(target_arch = "wasm32"))]
thread_local! {
    /// The parts that a test has not loaded.
    pub static MISSING: std::cell::RefCell<Vec<&'static str>> = const { std::cell::RefCell::new(Vec::new()) };
}
