//! The run as text, for those who cannot see the flow. Each step has buttons for the edits that are possible there.

use super::board::{message_edits, message_offer, node_offers};
use super::hand::drop_or_restore;
use crate::page::browser::platform;
use crate::page::widgets::long_list::long_list;
use crate::page::widgets::parts::use_part;
use paxos_drawing::flow::{Chart, Narrator, Passage};
use paxos_i18n::Lang;
use paxos_i18n::fill::fill;
use paxos_i18n::flow::FlowLabels;
use paxos_i18n::naming::command_name;
use paxos_i18n::narration::{NarrationWords, ReaderWords};
use paxos_session::edits::Edit;
use paxos_session::part::Part;
use paxos_session::scenario::EditBudget;
use paxos_session::{RunHistory, part};
use std::cell::Cell;
use std::fmt::Display;
use yew::prelude::*;

const SUMMARY: &str = "run-text";
const EDITED: &str = "run-text-edited";

thread_local! {
    /// A reader who opens the text for one run needs it for the next run too.
    static IS_OPEN: Cell<bool> = const { Cell::new(false) };
    /// The tick of the last edit that was made here. Its button may go, and the focus then needs another place.
    static EDITED_TICK: Cell<Option<u64>> = const { Cell::new(None) };
}

pub(crate) struct RunText<'a> {
    pub chart: &'a Chart,
    pub lang: Lang,
    /// Absent if the run cannot be edited.
    pub on_edit: Option<Callback<Edit>>,
    /// In a puzzle, what is left of its budget.
    pub left: Option<EditBudget>,
}

/// An edit that has a button.
struct Offer {
    /// Stays the same when a drop turns into its undoing, so that the button keeps the focus.
    key: String,
    action: &'static str,
    subject: String,
    tick: u64,
    edit: Edit,
}

/// Renders the disclosure. `steps` runs only while it is open, and again when `version` changes.
#[hook]
pub(crate) fn use_run_text<Version, Steps>(lang: Lang, version: Version, steps: Steps) -> Html
where
    Version: PartialEq + 'static,
    Steps: FnOnce() -> Html,
{
    let render = use_force_update();
    let is_open = IS_OPEN.get();
    let is_told = use_part(Part::Panels, is_open) && is_open;
    let list = use_memo((is_told, lang, version), |_| if is_told { part::panels(steps) } else { Html::default() });
    use_effect_with(list.clone(), |_| {
        if EDITED_TICK.get().is_some() && !platform::has_focus() {
            platform::focus(EDITED);
        }
    });
    use_effect_with((), |()| || EDITED_TICK.set(None));
    let onclick = move |event: MouseEvent| {
        event.prevent_default();
        IS_OPEN.set(!is_open);
        render.force_update();
    };
    html! {
        <details class="run-text" open={is_open}>
            <summary id={SUMMARY} {onclick}>{ReaderWords::of(lang).title}</summary>
            {(*list).clone()}
        </details>
    }
}

impl RunText<'_> {
    pub fn steps(&self, history: RunHistory<'_>) -> Html {
        let passages = Narrator::new(self.chart, history).passages();
        let edited = EDITED_TICK.get().and_then(|tick| passages.iter().position(|passage| passage.tick >= tick));
        let step = |(index, passage): (usize, &Passage)| {
            let tick = fill(NarrationWords::of(self.lang).at_tick, &[("tick", &passage.tick)]);
            let offers = self
                .on_edit
                .iter()
                .flat_map(|on_edit| self.offers(passage).into_iter().map(|it| self.button(it, on_edit)));
            html! {
                <li>
                    <>{for passage.headings.iter().map(|heading| html! { <h3>{heading.clone()}</h3> })}</>
                    <p id={(edited == Some(index)).then_some(EDITED)} tabindex="-1"><b>{tick}</b>{" "}{passage.text.clone()}</p>
                    <>{for offers}</>
                </li>
            }
        };
        html! { <ol tabindex="0" aria-labelledby={SUMMARY}>{long_list(passages.iter().enumerate().map(step))}</ol> }
    }

    fn offers(&self, passage: &Passage) -> Vec<Offer> {
        let (words, tick) = (FlowLabels::of(self.lang), passage.tick);
        let at_tick = |subject: &dyn Display, tick: u64| fill(words.at_tick, &[("subject", subject), ("tick", &tick)]);
        let mut offers = Vec::new();
        for arrow in passage.sent.iter().filter_map(|id| self.chart.arrow(*id)) {
            let (from, to) = (&arrow.name.from, &arrow.name.to);
            let subject = at_tick(
                &fill(
                    words.route,
                    &[
                        ("message", &self.chart.title(arrow)),
                        ("from", &self.lang.name(from)),
                        ("to", &self.lang.name(to)),
                    ],
                ),
                tick,
            );
            let edits = match &self.left {
                Some(left) => message_edits(self.chart, arrow.id, left),
                None => Vec::from_iter(drop_or_restore(self.chart, arrow.id)),
            };
            for (index, edit) in edits.into_iter().enumerate() {
                let action = message_offer(&edit, self.lang).1;
                offers.push(Offer {
                    key: format!("{} {index}", arrow.id),
                    action,
                    subject: subject.clone(),
                    tick,
                    edit,
                });
            }
        }
        for (pin, _) in passage.commands.iter().filter_map(|line| self.chart.pin_of_line(*line)) {
            let subject = at_tick(&command_name(self.lang, &pin.command), tick);
            offers.push(Offer {
                key: pin.line.to_string(),
                action: words.remove,
                subject,
                tick,
                edit: Edit::Remove(pin.line),
            });
        }
        for &(node, after) in &passage.actors {
            let possible =
                self.left.iter().flat_map(|left| part::puzzles(|| node_offers(node, after, left, self.lang)));
            for (_, action, edit) in possible {
                offers.push(Offer {
                    key: format!("{node} {action}"),
                    action,
                    subject: at_tick(&self.lang.name(node), after),
                    tick,
                    edit,
                });
            }
        }
        offers
    }

    fn button(&self, Offer { key, action, subject, tick, edit }: Offer, on_edit: &Callback<Edit>) -> Html {
        let name = fill(NarrationWords::of(self.lang).choice, &[("action", &action), ("subject", &subject)]);
        let onclick = on_edit.reform(move |_| {
            EDITED_TICK.set(Some(tick));
            edit.clone()
        });
        html! { <button {key} type="button" class="button" {onclick}>{name}</button> }
    }
}
