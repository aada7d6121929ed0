//! The timeline slider, with marks for commands and faults. Its unit is the tick. In manual runs and in runs that are
//! still at tick 0, hardly any time passes, so its unit is the event.

use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::i18n::shell::ShellLabels;
use crate::page::browser::clock::Time;
use crate::page::effects::RunController;
use crate::page::state::DisplayedRun;
use crate::page::state::model::HistoryHandle;
use crate::session::RunHistory;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::{
    Callback, Html, InputEvent, Properties, TargetCast, component, html, use_effect_with, use_memo, use_node_ref,
};

#[derive(Properties, PartialEq)]
pub struct ScrubberProps {
    pub playground: RunController,
    pub shown: Rc<DisplayedRun>,
    pub lang: Lang,
}

#[component]
pub fn Scrubber(props: &ScrubberProps) -> Html {
    let words = ShellLabels::of(props.lang);
    let view = &props.shown.view;
    // After the last event, the frontier moves back with the cursor. The slider keeps its length until the history
    // changes, so that the user can move forward again.
    let furthest = use_memo(props.shown.history.clone(), |_| Cell::new(0));
    furthest.set(furthest.get().max(view.frontier.tick));
    let by_events = view.manual || furthest.get() == 0;
    let (now, end) = match by_events {
        true => (view.position as u64, view.event_count as u64),
        false => (view.moment.tick, furthest.get()),
    };
    let slider = use_node_ref();
    // During playback the thumb follows the clock between renders.
    use_effect_with(
        (slider.clone(), props.playground.clone(), by_events, end),
        |(slider, playground, by_events, end)| {
            let (slider, end) = (slider.clone(), *end);
            // Update only when the rounded tick changes. The thumb snaps to whole ticks, and each update costs layout
            // work.
            let shown = Cell::new(f64::NAN);
            let run = move |time: Time| {
                let tick = time.tick.round().min(end as f64);
                if shown.replace(tick) != tick
                    && let Some(slider) = slider.cast::<HtmlInputElement>()
                {
                    slider.set_value_as_number(tick);
                }
            };
            let subscription = (!by_events).then(|| playground.clock().on_frame(run));
            move || drop(subscription)
        },
    );
    let oninput = {
        let playground = props.playground.clone();
        Callback::from(move |event: InputEvent| {
            let value = event.target_unchecked_into::<HtmlInputElement>().value_as_number().max(0.0);
            if by_events { playground.seek_position(value as usize) } else { playground.scrub_to(value as u64) }
        })
    };
    let values: [(&str, &dyn std::fmt::Display); 3] =
        [("moment", &view.moment), ("position", &view.position), ("count", &view.event_count)];
    html! {
        <div class="scrubber" title={(end == 0).then_some(words.scrubber_empty)}>
            { render_marks(&props.shown.history, by_events, end) }
            <input ref={slider} type="range" min="0" max={end.max(1).to_string()} step="1" value={now.to_string()} disabled={end == 0}
                aria-label={words.scrubber} aria-valuetext={fill(words.scrubber_value, &values)} {oninput} />
        </div>
    }
}

/// Renders the marks on the timeline. Commands use the accent colour. Faults are red and taller.
fn render_marks(history: &HistoryHandle, by_events: bool, end: u64) -> Html {
    let marks = history.read(|history| marks(history, by_events, end));
    html! {
        <svg class="marks" viewBox="0 0 1000 20" preserveAspectRatio="none" aria-hidden="true" focusable="false">
            for (place, fault) in marks {
                <path key={place * 2 + u32::from(fault)} class={if fault { "mark-fault" } else { "mark-command" }}
                    d={format!("M{place} {}V{}", if fault { 0 } else { 3 }, if fault { 20 } else { 17 })} vector-effect="non-scaling-stroke" />
            }
        </svg>
    }
}

/// Returns the distinct marks as `(position in thousandths, is a fault)`.
fn marks(history: RunHistory<'_>, by_events: bool, end: u64) -> Vec<(u32, bool)> {
    let mut marks: Vec<(u32, bool)> = Vec::new();
    for noted in history.noted().iter().filter(|noted| noted.fault || noted.commanded) {
        let at = if by_events { noted.place as u64 + 1 } else { history.moments()[noted.place].tick };
        marks.push(((at.min(end) * 1000 / end.max(1)) as u32, noted.fault));
    }
    marks.sort_unstable();
    marks.dedup();
    marks
}
