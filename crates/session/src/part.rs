//! The parts of the page that load later, and the gates to them.
//!
//! `part::editor(|| …)` just calls its closure. The release build moves whatever only such gates can reach into a
//! WebAssembly file of its own, so the caller must know that this file has arrived. `src/page/state/parts.rs` sees to
//! that. A missing gate only costs bytes.
//!
//! `crates/xtask` includes this file, so it imports nothing.

/// Defines a gate. `crates/xtask/src/split` finds it by its path.
macro_rules! gate {
    ($name:ident, $part:ident) => {
        #[cfg_attr(target_arch = "wasm32", inline(never))]
        pub fn $name<R>(enter: impl FnOnce() -> R) -> R {
            #[cfg(all(debug_assertions, not(target_arch = "wasm32")))]
            $crate::part::MISSING.with_borrow(|missing| {
                let is_missing = missing.contains(&$crate::part::Part::$part);
                assert!(!is_missing, "the part {} has not loaded", stringify!($name));
            });
            // Otherwise the compiler could merge the gates of two parts, or copy a constant result into the caller.
            std::hint::black_box(stringify!($name));
            std::hint::black_box(enter())
        }
    };
}

/// Defines [`Part`] and the gates. A row has the variant, the name of its gate and file, its bases and its style sheet.
macro_rules! parts {
    (
        protocols { $($protocol:ident = $protocol_name:ident;)* }
        $($(#[$about:meta])* $part:ident = $name:ident $(, after $bases:expr)? $(, styled by $sheet:literal)?;)*
    ) => {
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
        pub enum Part {
            $($protocol,)*
            $($(#[$about])* $part,)*
        }

        impl Part {
            /// Each part comes after its bases.
            pub const ALL: &[Self] = &[$(Self::$protocol,)* $(Self::$part,)*];
            pub const PROTOCOLS: &[Self] = &[$(Self::$protocol,)*];

            pub fn name(self) -> &'static str {
                match self {
                    $(Self::$protocol => stringify!($protocol_name),)*
                    $(Self::$part => stringify!($name),)*
                }
            }

            /// Returns the parts that load before this one, and that it may call. It is never needed without them.
            pub fn bases(self) -> &'static [Self] {
                use Part::*;
                match self {
                    $($(Self::$part => $bases,)?)*
                    _ => &[],
                }
            }

            /// Returns the file in `www/styles` that loads together with this part.
            pub fn style_sheet(self) -> Option<&'static str> {
                match self {
                    $($(Self::$part => Some($sheet),)?)*
                    _ => None,
                }
            }
        }

        /// The gates to the protocols. Shared code passes them through `with_running!`.
        pub mod protocol {
            $(gate!($protocol_name, $protocol);)*
        }

        $(gate!($name, $part);)*
    };
}

parts! {
    protocols {
        Synod = synod;
        MultiPaxos = multipaxos;
        Zab = zab;
        ZooKeeper = zookeeper;
        Raft = raft;
        Script = script;
    }
    /// The picture of the cluster, with its gestures.
    Stage = stage;
    /// The flow with its edits and previews, and the rows above a live or a shared run.
    Flow = flow;
    /// *Why*, a node's menu and the small dialogs, which a frame or a lesson loads on request.
    Panels = panels;
    /// What the whole page has around the stage.
    Page = page, styled by "page.css";
    /// The gallery's texts.
    Gallery = gallery;
    /// A second run beside the first, and their differences.
    Comparison = comparison, after &[Stage];
    /// The narrator of a run with questions, and the search for their flaws.
    Questions = questions;
    /// The course's texts and screens, and the panel of an exercise.
    Course = course, after &[Questions];
    /// The screen of a puzzle, its search, and the texts of the built-in ones.
    Puzzles = puzzles, after &[Flow, Panels, Questions, Course];
    /// The practice screen, and the dealers of its cards.
    Practice = practice, after &[Synod, Raft, Zab, Stage, Questions, Course], styled by "practice.css";
    /// The course's contents, with the search, the glossary and the chapters' summaries.
    Contents = contents, after &[Page, Gallery, Questions, Course];
    Editor = editor, after &[Page, Gallery, Questions, Course];
    /// The search for a history that leads to a stated start.
    State = state;
    /// The screen *Start from a state*.
    Table = table, after &[Synod, Zab, Raft, Page, State], styled by "start.css";
    /// The Check dialog, which a frame can open too.
    Check = check, after &[Panels];
    /// The stills of a printed figure.
    Print = print, after &[Stage];
    /// *Plan a cluster*, and the dialogs that can open a run of any protocol.
    Tools = tools, after Tools.all_before(), styled by "tools.css";
    /// The sandbox for users' JavaScript. It is a program of its own, so nothing passes its gate.
    Runtime = runtime;
    /// The encoder of a GIF. Only `www/page/saving.js` loads it, once the user asks for a GIF.
    Gif = gif;
}

impl Part {
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|part| part.name() == name)
    }

    fn all_before(self) -> &'static [Self] {
        &Self::ALL[..self as usize]
    }
}

#[cfg(not(target_arch = "wasm32"))]
thread_local! {
    /// The parts that a test has not loaded.
    pub static MISSING: std::cell::RefCell<Vec<Part>> = const { std::cell::RefCell::new(Vec::new()) };
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The splitter relies on both.
    #[test]
    fn a_part_comes_after_its_bases_and_lists_theirs_too() {
        for part in Part::ALL {
            for base in part.bases() {
                assert!(base < part, "{part:?} comes before {base:?}");
                assert!(base.bases().iter().all(|further| part.bases().contains(further)), "{part:?}, {base:?}");
            }
        }
    }
}
