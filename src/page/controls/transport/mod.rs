//! The playback bar: play and step buttons, scrubber, speed, and the menus for branches and network faults.

mod branches;
mod faults;
mod marks;
mod moment;
mod readout;
mod scrubber;
mod slider;
mod track;

pub use readout::Readout;

use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::i18n::shell::{ShellLabels, speed_text};
use crate::page::effects::RunController;
use crate::page::state::embed::Controls;
use crate::page::state::{Dialog, DisplayedRun, NORMAL_SPEED, SPEEDS};
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::menu::{Menu, MenuPanel};
use branches::branches;
use faults::faults;
use scrubber::Scrubber;
use std::rc::Rc;
use yew::{Callback, Html, InputEvent, TargetCast, html};

#[derive(Clone)]
pub struct TransportProps {
    pub playground: RunController,
    pub shown: Rc<DisplayedRun>,
    pub playing: bool,
    /// An index into [`SPEEDS`].
    pub speed: usize,
    pub lang: Lang,
    pub controls: Controls,
    pub read_only: bool,
    /// The course shows the Branches menu once there is an earlier attempt to return to.
    pub in_course: bool,
    /// Whether this bar shows the Check button, as it does on pages without a header.
    pub without_header: bool,
}

pub fn transport(props: &TransportProps) -> Html {
    let words = ShellLabels::of(props.lang);
    let TransportProps { playground, shown, lang, .. } = props;
    let full = props.controls == Controls::Full;
    html! {
        <section class="transport" aria-label={words.time}>
            <div class="transport-buttons">{buttons(props, words)}</div>
            {moment::moment(props)}
            <Scrubber playground={playground.clone()} shown={shown.clone()} lang={*lang} />
            <div class="transport-more">
                {speed(props)}
                if full || (props.in_course && shown.view.branches.len() > 1) {
                    {branches(props)}
                }
                if full && !props.read_only {
                    {faults(props)}
                    if props.without_header {
                        {check_button(props, words)}
                    }
                }
            </div>
        </section>
    }
}

fn buttons(props: &TransportProps, words: &ShellLabels) -> Html {
    let view = &props.shown.view;
    let at_start = view.position == 0 && view.moment.tick == 0;
    let at_end = view.position >= view.event_count && view.moment >= view.frontier;
    let button = |sign: Icon, name: &'static str, disabled: bool, call: fn(&RunController)| {
        let playground = props.playground.clone();
        let onclick = Callback::from(move |_| call(&playground));
        html! {
            <button key={name} type="button" class="button icon-button quiet" title={name} aria-label={name} {disabled} {onclick}>
                {icon(sign)}
            </button>
        }
    };
    let (sign, name) = if props.playing { (Icon::Pause, words.pause) } else { (Icon::Play, words.play) };
    let toggle = {
        let playground = props.playground.clone();
        Callback::from(move |_| playground.toggle())
    };
    html! {
        <>
            {button(Icon::Start, words.to_start, at_start, RunController::to_start)}
            {button(Icon::Back, words.step_back, at_start, RunController::step_back)}
            <button type="button" class="button primary play-button" title={name} aria-label={name} onclick={toggle}>
                {icon(sign)}
            </button>
            {button(Icon::Step, words.step, false, RunController::step)}
            {button(Icon::End, words.to_end, at_end, RunController::to_end)}
        </>
    }
}

fn check_button(props: &TransportProps, words: &ShellLabels) -> Html {
    let playground = props.playground.clone();
    let onclick = Callback::from(move |_| playground.open_dialog(Dialog::Check));
    html! {
        <button type="button" class="button" aria-haspopup="dialog" title={words.check_title} aria-label={words.check} {onclick}>
            {icon(Icon::Check)}<span>{words.check}</span>
        </button>
    }
}

fn speed(props: &TransportProps) -> Html {
    let words = ShellLabels::of(props.lang);
    let text = speed_text(SPEEDS.get(props.speed).copied().unwrap_or(SPEEDS[NORMAL_SPEED]));
    let oninput = {
        let playground = props.playground.clone();
        Callback::from(move |event: InputEvent| {
            let value = event.target_unchecked_into::<web_sys::HtmlInputElement>().value_as_number();
            playground.set_speed(value.max(0.0) as usize);
        })
    };
    let slider = html! {
        <input type="range" min="0" max={(SPEEDS.len() - 1).to_string()} step="1" value={props.speed.to_string()}
            aria-label={words.speed} aria-valuetext={fill(words.speed_value, &[("speed", &text.trim_end_matches('×'))])} {oninput} />
    };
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
