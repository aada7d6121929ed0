//! Tries the edit that the user points at or drags. What is on screen comes first, and the rest follows in slices.

use super::FlowProps;
use super::charting::Charted;
use super::viewport::Viewport;
use crate::page::state::model::Shared;
use crate::page::widgets::slices::use_slices;
use paxos_presentation::drawing::flow::{Chart, Layout, MAX_CHARTED_EVENTS};
use paxos_session::Slice;
use paxos_session::edits::{Consequence, Edit, Trial};
use paxos_session::why::Ghost;
use std::ops::RangeInclusive;
use yew::prelude::*;

/// An edited run is drawn this far beyond the screen, so that the arrows at its edges are whole.
const MARGIN: f64 = 120.0;

/// What is known about an edit.
#[derive(Clone, PartialEq)]
pub(super) enum Prospect {
    Impossible,
    Playing,
    Known(Consequence, Option<Ghost>),
}

pub(super) struct Preview {
    pub prospect: Option<Prospect>,
    /// The picture to show: the edited run on the old scale, or else the run as it is.
    pub layout: Shared<Layout>,
    /// Whether the picture has yet to follow the edit.
    pub lags: bool,
}

/// `is_drawn` says whether the picture should show the edit, as during a drag.
#[hook]
pub(super) fn use_preview(
    props: &FlowProps,
    charted: &Charted,
    viewport: &Viewport,
    edit: Option<Edit>,
    is_drawn: bool,
) -> Preview {
    let tried = use_memo(props.run.previewer.clone().zip(edit), |tried| {
        let (previewer, edit) = tried.as_ref()?;
        let trial = previewer.trial(edit).ok();
        Some(trial.inspect(|trial| drop(trial.advance(&mut Slice::default()))).map(Shared::from))
    });
    let trial = (*tried).clone().flatten();
    let ticks = is_drawn.then(|| ticks_on_screen(props, &charted.layout, viewport));
    let missing = ticks.as_ref().map(|ticks| *ticks.end()).filter(|end| trial.iter().any(|it| !it.has_reached(*end)));
    let unfinished = trial.clone().filter(|trial| trial.consequence().is_none());
    use_slices(unfinished.map(|trial| (trial, missing)), |(trial, missing)| {
        trial.advance(&mut Slice::default()).is_some() || missing.is_some_and(|tick| trial.has_reached(tick))
    });
    // Playing to the end can mend lines that have lost their messages.
    let drawable = trial.clone().zip(ticks).filter(|_| missing.is_none()).map(|it| (it.0.is_played(), it));
    let frozen = use_memo((drawable, charted.layout.clone()), |(drawable, _)| {
        let (_, (trial, ticks)) = drawable.as_ref()?;
        Some(Shared::new(frozen_layout(charted, trial, ticks)))
    });
    let kept = use_mut_ref(|| None);
    if frozen.is_some() || (missing.is_none() && !charted.is_stale) {
        kept.replace((*frozen).clone());
    }
    let prospect = (*tried).as_ref().map(|trial| match trial {
        Some(trial) => trial.consequence().map_or(Prospect::Playing, |it| Prospect::Known(it, trial.ghost())),
        None => Prospect::Impossible,
    });
    let layout = kept.borrow().clone().unwrap_or_else(|| charted.layout.clone());
    Preview { prospect, layout, lags: missing.is_some() }
}

fn ticks_on_screen(props: &FlowProps, layout: &Layout, viewport: &Viewport) -> RangeInclusive<u64> {
    let seen = viewport.on_screen(layout);
    layout.tick_at(seen.start - MARGIN)..=layout.tick_at(seen.end + MARGIN).min(props.run.end_tick)
}

fn frozen_layout(charted: &Charted, trial: &Trial, ticks: &RangeInclusive<u64>) -> Layout {
    trial.read(|history| {
        let position = |is_before: &dyn Fn(u64) -> bool| history.moments().partition_point(|it| is_before(it.tick));
        let mut options = charted.options.clone();
        let start = position(&|tick| tick < *ticks.start());
        options.events = start..position(&|tick| tick <= *ticks.end()).clamp(start, start + MAX_CHARTED_EVENTS);
        options.end_tick = *ticks.end();
        options.story = Vec::new();
        charted.layout.frozen(Chart::new(history, &options))
    })
}
