//! Finds the messages whose loss changes the outcome. Each takes a replay, so they are tried between frames.

use super::Request;
use super::hand::drop_or_restore;
use crate::page::browser::platform::{self, Timeout};
use crate::page::state::model::Shared;
use paxos_presentation::drawing::flow::{Layout, Weight};
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::fill::fill;
use paxos_presentation::i18n::flow::FlowLabels;
use paxos_session::Slice;
use paxos_session::edits::{Edit, Previewer, Trial};
use std::rc::Rc;
use yew::prelude::*;

/// A task ends with the first slice that exceeds this time.
const SLICE_MILLISECONDS: f64 = 6.0;
/// The pause after each task, which leaves the page a frame of its own.
const PAUSE_MILLISECONDS: i32 = 12;

#[derive(Clone, PartialEq)]
pub(super) struct Search {
    previewer: Shared<Previewer>,
    /// The messages to drop, or to restore. Routine ones come last, because they rarely decide anything.
    all: Rc<[(u32, Edit)]>,
    tried: usize,
    /// The trial of the next message, if one slice was too short for it.
    trial: Option<Shared<Trial>>,
    /// The number of slices so far, which tells two states of one trial apart.
    slices: usize,
    pub found: Rc<[u32]>,
    /// The last tick that was compared, unless every run came to rest.
    horizon: Option<u64>,
}

impl Search {
    pub fn new(previewer: &Shared<Previewer>, layout: &Layout) -> Self {
        let mut arrows: Vec<_> = layout.chart.arrows.iter().collect();
        arrows.sort_by_key(|arrow| arrow.weight == Weight::Routine);
        let all = arrows.iter().filter_map(|arrow| Some((arrow.id, drop_or_restore(layout, arrow.id)?))).collect();
        Self {
            previewer: previewer.clone(),
            all,
            tried: 0,
            trial: None,
            slices: 0,
            found: Rc::default(),
            horizon: None,
        }
    }

    /// Plays one slice for the next message. Returns false if none is left.
    pub fn advance(&mut self) -> bool {
        let Some((id, edit)) = self.all.get(self.tried) else { return false };
        self.slices += 1;
        let trial = self.trial.take().or_else(|| self.previewer.begin(edit).ok().map(Shared::new));
        let consequence = trial.as_ref().map(|trial| trial.advance(&mut Slice::default()));
        if consequence == Some(None) {
            self.trial = trial;
            return true;
        }
        self.tried += 1;
        if let Some(consequence) = consequence.flatten() {
            self.horizon = self.horizon.into_iter().chain(consequence.horizon).min();
            if consequence.is_caused() {
                self.found = self.found.iter().copied().chain([*id]).collect();
            }
        }
        true
    }
}

/// The search, while the switch is on.
pub(super) struct Deciders {
    search: Option<Search>,
}

#[hook]
pub(super) fn use_deciders(previewer: Option<&Shared<Previewer>>, layout: &Shared<Layout>) -> Deciders {
    let progress = use_state_eq(|| None::<Search>);
    let start = use_memo((previewer.cloned(), layout.chart.events.clone()), |(previewer, _)| {
        Some(Search::new(previewer.as_ref()?, layout))
    });
    let is_current = |search: &Search| (*start).as_ref().is_some_and(|start| Rc::ptr_eq(&start.all, &search.all));
    let search = (*progress).clone().filter(is_current).or_else(|| (*start).clone());
    let progress = progress.setter();
    use_effect_with(search.clone(), move |search| {
        let slice = search.clone().filter(|search| search.tried < search.all.len()).and_then(|mut search| {
            Timeout::new(PAUSE_MILLISECONDS, move || {
                let deadline = platform::now() + SLICE_MILLISECONDS;
                while search.advance() && platform::now() < deadline {}
                progress.set(Some(search));
            })
        });
        move || drop(slice)
    });
    Deciders { search }
}

impl Deciders {
    pub fn marked(&self) -> Rc<[u32]> {
        self.search.as_ref().map(|search| Rc::clone(&search.found)).unwrap_or_default()
    }

    pub fn switch(&self, lang: Lang, on_request: &Callback<Request>) -> Html {
        let words = FlowLabels::of(lang);
        let checked = self.search.is_some();
        let text = match &self.search {
            None => html! { <span>{words.find_deciders}</span> },
            Some(Search { all, tried, .. }) if *tried < all.len() => {
                html! { <span>{fill(words.trying, &[("tried", tried), ("all", &all.len())])}</span> }
            }
            Some(Search { all, found, horizon, .. }) => {
                let count = found.len();
                let text = if horizon.is_some() { words.decide_until } else { words.decide };
                html! {
                    <span role="status">
                        <mark>{fill(words.deciders, &[("count", &count), ("all", &all.len())])}</mark>{" "}
                        {fill(text, &[("count", &count), ("tick", &horizon.unwrap_or_default())])}
                    </span>
                }
            }
        };
        html! {
            <label class="flow-deciders">
                <input type="checkbox" role="switch" {checked} aria-label={words.find_deciders} onchange={on_request.reform(move |_| Request::MarkDeciders(!checked))} />{text}
            </label>
        }
    }
}
