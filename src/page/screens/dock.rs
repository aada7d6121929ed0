//! The dock below the stage. It shows the diagram or the protocol's panel, or is folded to leave the room to the stage.

use crate::page::panels::protocol::{DockTab, PageHooks};
use crate::page::state::DisplayedRun;
use crate::page::widgets::icons::{Icon, icon};
use paxos_engine::specs::ProtocolName;
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::actions::ToolWords;
use paxos_presentation::i18n::shell::ShellLabels;
use paxos_protocols::with_protocol;
use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub(crate) struct Dock {
    protocol: ProtocolName,
    first_tab: DockTab,
    has_log: bool,
    /// Beside the editor, the Why panel is one of the tabs.
    has_why: bool,
    /// The user's choice, and the protocol for which it holds.
    chosen: UseStateHandle<Option<(ProtocolName, DockTab)>>,
}

#[hook]
pub(crate) fn use_dock(shown: &DisplayedRun, is_exercise: bool, has_why: bool) -> Dock {
    let protocol = shown.view.protocol;
    let first_tab = match protocol.keeps_log() {
        // The editor or an exercise's task needs the room.
        _ if has_why => DockTab::Folded,
        false if is_exercise => DockTab::Folded,
        false => DockTab::Diagram,
        // The logs show where two runs differ.
        true if shown.beside.is_some() => DockTab::Panel,
        true => with_protocol!(protocol, P => P::first_dock_tab()),
    };
    Dock { protocol, first_tab, has_log: shown.view.log.is_some(), has_why, chosen: use_state_eq(|| None) }
}

impl Dock {
    fn tab(&self) -> DockTab {
        match *self.chosen {
            Some((_, DockTab::Panel)) if !self.has_log => self.first_tab,
            Some((protocol, tab)) if protocol == self.protocol && (tab != DockTab::Why || self.has_why) => tab,
            _ => self.first_tab,
        }
    }

    /// Whether a wide window shows neither *Why* nor the diagram.
    pub fn hides_all(&self) -> bool {
        self.has_why && self.tab() == DockTab::Folded
    }

    /// Returns the classes by which the style sheet hides the other tabs. A narrow window has no dock and shows all.
    pub fn classes(&self) -> &'static str {
        match self.tab() {
            DockTab::Folded => "has-dock",
            DockTab::Diagram => "has-dock shows-diagram",
            DockTab::Panel => "has-dock shows-panel",
            DockTab::Why => "has-dock shows-why",
        }
    }

    pub fn render(&self, lang: Lang) -> Html {
        let (words, open) = (ToolWords::of(lang), self.tab());
        let choose = |tab: DockTab| {
            let (chosen, protocol) = (self.chosen.setter(), self.protocol);
            move |_: MouseEvent| chosen.set(Some((protocol, if tab == open { DockTab::Folded } else { tab })))
        };
        let tab = |tab: DockTab, name: &'static str| {
            html! { <button type="button" class="dock-tab" aria-expanded={(tab == open).to_string()} onclick={choose(tab)}>{name}</button> }
        };
        html! {
            <div class="dock">
                if self.has_why {
                    {tab(DockTab::Why, ShellLabels::of(lang).why_short)}
                }
                {tab(DockTab::Diagram, ShellLabels::of(lang).diagram_short)}
                if self.has_log {
                    {tab(DockTab::Panel, with_protocol!(self.protocol, P => P::panel_name(lang)))}
                }
                <span class="dock-hint ellipsis">{words.gestures}</span>
                if open != DockTab::Folded {
                    <button type="button" class="button quiet icon-button" aria-label={words.fold} title={words.fold} onclick={choose(open)}>
                        {icon(Icon::Down)}
                    </button>
                }
            </div>
        }
    }
}
