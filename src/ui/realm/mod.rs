//! The ZooKeeper panel below the stage: the servers' trees, the clients' consoles and requests, and the log.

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

/// The minimum width in pixels at which the console appears next to the tabs.
const BOTH_WIDTH: f64 = 720.0;

#[derive(Properties, PartialEq)]
pub struct RealmProps {
    pub view: Shared<View>,
    /// `view`, briefly delayed after a large jump.
    pub rested: Shared<View>,
    pub history: HistoryHandle,
    pub lang: Lang,
    /// Selecting a client on the stage opens its console.
    pub selection: Option<Selection>,
    pub on_command: Callback<Command>,
    pub refusal: Refusal,
    pub read_only: bool,
    /// The slot in which the main and comparison runs differ.
    pub different: Option<Slot>,
}

/// Renders the ZooKeeper panel, or only the log for other protocols. Not inlined, because the first screen has no log.
#[inline(never)]
pub fn below_stage(props: RealmProps) -> Html {
    if props.view.protocol == ProtocolName::ZooKeeper {
        return html! { <Realm ..props /> };
    }
    let RealmProps { view, rested, lang, different, .. } = props;
    html! { <LogStrip {view} {rested} {lang} {different} /> }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Trees,
    Console,
    Seen,
    History,
    Release,
}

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
