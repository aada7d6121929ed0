//! The playback bar: play and step buttons, scrubber, speed, and the menus for branches and network faults.

mod branches;
mod compact;
mod faults;
mod marks;
mod moment;
mod readout;
mod scrubber;
mod slider;
mod track;

pub use compact::compact_transport;
pub use readout::Readout;

use crate::page::effects::RunController;
use crate::page::state::{DisplayedRun, NORMAL_SPEED, PageState, SPEEDS};
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::menu::{Menu, MenuPanel};
use branches::branches;
use faults::faults;
use paxos_engine::sim::Moment;
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::fill::fill;
use paxos_presentation::i18n::shell::{ShellLabels, speed_text};
use scrubber::Scrubber;
use std::rc::Rc;
use yew::{Callback, Html, InputEvent, TargetCast, html};

#[derive(Clone)]
pub struct TransportProps {
    pub controller: RunController,
    pub shown: Rc<DisplayedRun>,
    pub playing: bool,
    /// An index into [`SPEEDS`].
    pub speed: usize,
    pub lang: Lang,
    /// The course has only the playback controls, and the Branches menu once there is an earlier attempt to return to.
    in_course: bool,
    read_only: bool,
    end: Option<Moment>,
}

impl TransportProps {
    pub fn new(controller: &RunController, page: &PageState) -> Self {
        let PageState { playing, speed, lang, .. } = *page;
        let (in_course, read_only, end) = (page.screen.in_course().is_some(), page.is_watch_only(), page.stretch.end);
        Self {
            controller: controller.clone(),
            shown: page.shown.clone(),
            playing,
            speed,
            lang,
            in_course,
            read_only,
            end,
        }
    }
}

/// `add_menu` offers what an author can add at the cursor.
pub fn transport(props: &TransportProps, add_menu: Option<Html>) -> Html {
    let words = ShellLabels::of(props.lang);
    let (at_start, view) = (is_at_start(props), &props.shown.view);
    let at_end = view.position >= view.event_count && view.moment >= view.frontier;
    html! {
        <section class="transport" aria-label={words.time}>
            <div class="transport-buttons">
                {button(props, Icon::Start, words.to_start, at_start, RunController::to_start)}
                {button(props, Icon::Back, words.step_back, at_start, RunController::step_back)}
                {play_button(props)}
                {button(props, Icon::Step, words.step, false, RunController::step)}
                {button(props, Icon::End, words.to_end, at_end, RunController::to_end)}
            </div>
            {moment::moment(props)}
            {scrubber(props)}
            <div class="transport-more">
                {speed(props)}
                if !props.in_course || view.branches.len() > 1 {
                    {branches(props)}
                }
                if !props.in_course && !props.read_only {
                    {faults(props)}
                }
                {add_menu}
            </div>
        </section>
    }
}

fn is_at_start(props: &TransportProps) -> bool {
    props.shown.view.position == 0 && props.shown.view.moment.tick == 0
}

fn button(props: &TransportProps, sign: Icon, name: &'static str, disabled: bool, call: fn(&RunController)) -> Html {
    html! {
        <button type="button" class="button icon-button quiet" title={name} aria-label={name} {disabled}
            onclick={props.controller.callback(call)}>{icon(sign)}</button>
    }
}

fn play_button(props: &TransportProps) -> Html {
    let words = ShellLabels::of(props.lang);
    let (sign, name) = if props.playing { (Icon::Pause, words.pause) } else { (Icon::Play, words.play) };
    html! {
        <button type="button" class="button primary play-button" title={name} aria-label={name}
            onclick={props.controller.callback(RunController::toggle)}>{icon(sign)}</button>
    }
}

fn scrubber(TransportProps { controller, shown, lang, end, .. }: &TransportProps) -> Html {
    html! { <Scrubber controller={controller.clone()} shown={shown.clone()} lang={*lang} end={*end} /> }
}

/// Returns the slider for the speed, and the speed as text.
fn speed_slider(props: &TransportProps) -> (Html, String) {
    let words = ShellLabels::of(props.lang);
    let text = speed_text(SPEEDS.get(props.speed).copied().unwrap_or(SPEEDS[NORMAL_SPEED]));
    let oninput = {
        let controller = props.controller.clone();
        Callback::from(move |event: InputEvent| {
            let value = event.target_unchecked_into::<web_sys::HtmlInputElement>().value_as_number();
            controller.set_speed(value.max(0.0) as usize);
        })
    };
    let slider = html! {
        <input type="range" min="0" max={(SPEEDS.len() - 1).to_string()} step="1" value={props.speed.to_string()}
            aria-label={words.speed} aria-valuetext={fill(words.speed_value, &[("speed", &text.trim_end_matches('×'))])} {oninput} />
    };
    (slider, text)
}

fn speed(props: &TransportProps) -> Html {
    let (words, (slider, text)) = (ShellLabels::of(props.lang), speed_slider(props));
    html! {
        <>
            <label class="speed" title={words.speed}>{slider.clone()}<span class="speed-text">{text.clone()}</span></label>
            // Narrow layouts show the slider in a menu instead.
            <div class="speed-narrow">
                <Menu id="speed" name={format!("{} {text}", words.speed)} face={html! { <span class="count">{text}</span> }} upwards={true}
                    panel={MenuPanel::new(move || html! { <label class="speed-sheet"><span>{words.speed}</span>{slider.clone()}</label> })} />
            </div>
        </>
    }
}
