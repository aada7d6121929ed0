//! What ZooKeeper is about, below the stage: the trees of all servers side by side, a console for each client, and the history.

mod complete;
mod console;
mod release;
mod seen;
mod tree;
mod znode;

use self::console::Console;
use self::seen::Seen;
use self::tree::Trees;
use super::i18n::Lang;
use super::i18n::release::ReleaseWords;
use super::i18n::seen::SeenWords;
use super::i18n::zookeeper::RealmWords;
use super::measure::use_size;
use super::model::{HistoryHandle, Refusal, Selection, Shared};
use super::stage::log::LogStrip;
use crate::protocol::{ProtocolName, Slot};
use crate::session::View;
use crate::sim::Command;
use yew::prelude::*;

/// Where it is at least so wide, a console stands beside the trees.
const BOTH_WIDTH: f64 = 720.0;

/// Properties of [`Realm`].
#[derive(Properties, PartialEq)]
pub struct RealmProps {
    /// The state shown.
    pub view: Shared<View>,
    /// The same, or, where the run has gone far, for a moment the state that was shown before.
    pub rested: Shared<View>,
    /// What led to it.
    pub history: HistoryHandle,
    /// The language.
    pub lang: Lang,
    /// What is picked on the stage: the console is that client's.
    pub selection: Option<Selection>,
    /// Gives a command.
    pub on_command: Callback<Command>,
    /// Why a command is not possible.
    pub refusal: Refusal,
    /// Nothing may be done here.
    pub read_only: bool,
    /// In this slot the run beside has come to something else.
    pub different: Option<Slot>,
}

/// What stands below the stage of a log: of ZooKeeper this, of any other the log itself. (Apart: the first screen has no log.)
#[inline(never)]
pub fn below_stage(props: RealmProps) -> Html {
    if props.view.protocol == ProtocolName::ZooKeeper {
        return html! { <Realm ..props /> };
    }
    let RealmProps { view, rested, lang, different, .. } = props;
    html! { <LogStrip {view} {rested} {lang} {different} /> }
}

/// What is looked at.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Trees,
    Console,
    Seen,
    History,
    Release,
}

/// See the module.
#[component]
pub fn Realm(props: &RealmProps) -> Html {
    let RealmProps { view, lang, .. } = props;
    let words = RealmWords::of(*lang);
    let root = use_node_ref();
    let is_wide = use_size(&root).is_none_or(|(width, _)| width >= BOTH_WIDTH);
    let part = use_state_eq(|| Part::Trees);
    let shown = if is_wide && *part == Part::Console { Part::Trees } else { *part };
    let tab = |to: Part, name: &'static str| {
        let set = part.setter();
        html! {
            <button type="button" role="tab" class="chip" aria-selected={(shown == to).to_string()} onclick={move |_| set.set(to)}>{ name }</button>
        }
    };
    let console = || {
        html! {
            <Console view={view.clone()} lang={*lang} selection={props.selection.clone()} on_command={props.on_command.clone()}
                refusal={props.refusal.clone()} read_only={props.read_only} />
        }
    };
    html! {
        <div class="realm" ref={root}>
            <section class="realm-part">
                <div class="realm-tabs" role="tablist" aria-label={words.parts}>
                    { tab(Part::Trees, words.trees) }
                    if !is_wide {
                        { tab(Part::Console, words.console) }
                    }
                    { tab(Part::Seen, SeenWords::of(*lang).tab) }
                    { tab(Part::History, words.history) }
                    { tab(Part::Release, ReleaseWords::of(*lang).name) }
                </div>
                { match shown {
                    Part::Trees => html! { <Trees view={view.clone()} lang={*lang} /> },
                    Part::Console => console(),
                    Part::Seen => html! { <Seen view={props.rested.clone()} history={props.history.clone()} lang={*lang} /> },
                    Part::History => html! { <LogStrip view={view.clone()} rested={props.rested.clone()} lang={*lang} different={props.different} /> },
                    Part::Release => release::release(*lang),
                } }
            </section>
            if is_wide {
                <section class="realm-part realm-console">{ console() }</section>
            }
        </div>
    }
}
