//! Finds the messages whose loss changes the outcome. Each takes a replay, so they are tried between frames.

use super::hand::drop_or_restore;
use super::viewport::Viewport;
use crate::page::state::model::Shared;
use crate::page::widgets::slices::use_slices;
use paxos_drawing::flow::{Layout, Weight};
use paxos_i18n::Lang;
use paxos_i18n::fill::fill;
use paxos_i18n::flow::FlowLabels;
use paxos_session::Slice;
use paxos_session::edits::{EditSearch, Previewer};
use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;
use yew::prelude::*;

/// The flow shows the progress at most this often in one search.
const MAX_RENDERS: usize = 50;

/// Drops or restores each message. Those on the screen come first. Routine ones wait, because they rarely decide
/// anything.
pub(super) fn search_of(previewer: Rc<Previewer>, layout: &Layout, on_screen: Range<f64>) -> EditSearch {
    let seen = layout.tick_at(on_screen.start)..=layout.tick_at(on_screen.end);
    let mut arrows: Vec<_> = layout.chart.arrows.iter().collect();
    arrows.sort_by_key(|arrow| (!seen.contains(&arrow.due_tick), arrow.weight == Weight::Routine));
    let edits = arrows.iter().filter_map(|arrow| Some((arrow.id, drop_or_restore(&layout.chart, arrow.id)?)));
    EditSearch::new(previewer, edits.collect())
}

/// The search, while the switch is on.
pub(super) struct Deciders {
    search: Option<Shared<RefCell<EditSearch>>>,
    marked: Rc<[u32]>,
}

#[hook]
pub(super) fn use_deciders(
    previewer: Option<&Shared<Previewer>>,
    layout: &Shared<Layout>,
    viewport: &Viewport,
) -> Deciders {
    let search = use_memo((previewer.cloned(), layout.chart.events.clone()), |(previewer, _)| {
        Some(Shared::new(RefCell::new(search_of(previewer.as_ref()?.to_rc(), layout, viewport.on_screen(layout)))))
    });
    let search = (*search).clone();
    let running = search.clone().filter(|search| !search.borrow().is_over());
    let job = running.map(|search| (next_render(&search.borrow()), search.clone()));
    use_slices(job, |(next_render, search)| {
        let mut search = search.borrow_mut();
        search.advance(&mut Slice::default());
        search.tried() >= *next_render
    });
    let found = search.iter().flat_map(|search| Vec::from_iter(search.borrow().found().iter().map(|(id, _)| *id)));
    Deciders { marked: found.collect(), search }
}

/// Returns the number of tries after which the flow shows the progress again.
fn next_render(search: &EditSearch) -> usize {
    let stride = search.edit_count().div_ceil(MAX_RENDERS);
    (search.tried() + 1).next_multiple_of(stride).min(search.edit_count())
}

impl Deciders {
    pub fn marked(&self) -> Rc<[u32]> {
        Rc::clone(&self.marked)
    }

    /// Says how far the search has come, or what its marks mean.
    pub fn legend(&self, lang: Lang) -> Html {
        let words = FlowLabels::of(lang);
        let text = match self.search.as_ref().map(|search| search.borrow()) {
            None => return Html::default(),
            Some(search) if !search.is_over() => {
                html! { <span>{fill(words.trying, &[("tried", &search.tried()), ("all", &search.edit_count())])}</span> }
            }
            Some(search) => {
                let count = search.found().len();
                let text = if search.horizon().is_some() { words.decide_until } else { words.decide };
                html! {
                    <span role="status">
                        <mark>{fill(words.deciders, &[("count", &count), ("all", &search.edit_count())])}</mark>{" "}
                        {fill(text, &[("count", &count), ("tick", &search.horizon().unwrap_or_default())])}
                    </span>
                }
            }
        };
        html! { <p class="flow-deciders">{text}</p> }
    }
}
