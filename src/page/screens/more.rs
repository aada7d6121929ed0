//! The header's *More* menu: the other ways to work on a run, and the settings.

use super::editor;
use super::header::{HeaderProps, history_button, opens};
use crate::page::browser::platform;
use crate::page::controls::transport::{TransportProps, run_sections};
use crate::page::effects::RunController;
use crate::page::panels::protocol::PageHooks;
use crate::page::state::arrangement::Arrangement;
use crate::page::state::route::CourseScreen;
use crate::page::state::{Dialog, PageAction, PageState, PlaybackAction, Theme};
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::menu::{Menu, MenuPanel};
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::course::WelcomeWords;
use paxos_presentation::i18n::editor::{EditorLabels, EditorWords};
use paxos_presentation::i18n::gestures::LectureWords;
use paxos_presentation::i18n::navigation::NavigationWords;
use paxos_presentation::i18n::panels::PanelWords;
use paxos_presentation::i18n::puzzles::PuzzleLink;
use paxos_presentation::i18n::shell::ShellLabels;
use paxos_presentation::plan::form::ADDRESS;
use paxos_protocols::with_protocol;
use yew::{Callback, Event, Html, MouseEvent, TargetCast, html};

pub fn more(props: &HeaderProps, page: &PageState, arrangement: Arrangement) -> Html {
    let (name, inside, page) = (NavigationWords::of(props.lang).menu, props.clone(), page.clone());
    let panel =
        MenuPanel::new(move || html! { <>{run_items(&inside, &page, arrangement)}<hr />{settings(&inside)}</> });
    html! { <Menu id="more" {name} face={html! { <>{icon(Icon::Menu)}<span>{name}</span></> }} class="quiet more-button" {panel} /> }
}

fn item(name: &'static str, key: Option<&'static str>, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="menu-item" data-closes="" {onclick}>
            {name}if let Some(key) = key { <kbd aria-hidden="true">{key}</kbd> }
        </button>
    }
}

fn run_items(props: &HeaderProps, page: &PageState, arrangement: Arrangement) -> Html {
    let HeaderProps { controller, shown, lang, .. } = props;
    let (words, labels, transport) =
        (ShellLabels::of(*lang), EditorLabels::of(*lang), TransportProps::new(controller, page));
    let pane = |name: &'static str, shows_code: bool, toggle: fn(&RunController)| {
        html! {
            <button type="button" class="menu-item" data-closes="" aria-pressed={(props.shows_code == Some(shows_code)).to_string()}
                onclick={controller.callback(toggle)}>{name}</button>
        }
    };
    html! {
        <div>
            <div class="narrow-only">{item(WelcomeWords::of(*lang).course, None, Callback::from(|_| super::course::go(CourseScreen::Contents)))}</div>
            {item(PuzzleLink::of(*lang).puzzles, None, Callback::from(|_| super::course::go(CourseScreen::Puzzles)))}
            {pane(labels.scenario, false, editor::toggle)}
            {pane(labels.code, true, editor::toggle_code)}
            {item(words.check, None, opens(props, Dialog::Check))}
            {item(words.lab, Some("B"), opens(props, Dialog::Lab))}
            if shown.view.log.is_some() {
                {arrangement.log_item(controller, with_protocol!(shown.view.protocol, P => P::panel_name(*lang)))}
            }
            {history_button(props, false, "menu-item", words.redo.into())}
            {run_sections(&transport)}
            {editor::add_section(controller, page)}
        </div>
    }
}

fn settings(props: &HeaderProps) -> Html {
    let (controller, panels) = (&props.controller, PanelWords::of(props.lang));
    let on_pause = {
        let controller = controller.clone();
        Callback::from(move |event: Event| {
            let pause = event.target_unchecked_into::<web_sys::HtmlInputElement>().checked();
            controller.dispatch(PlaybackAction::PauseAtCaptions(pause));
        })
    };
    html! {
        <div>
            <fieldset class="choices">
                <legend>{panels.language}</legend>
                for lang in Lang::ALL {
                    {choice(props, "language", ShellLabels::of(lang).language_name, lang == props.lang, Some(lang.tag()), move || PageAction::Lang(lang))}
                }
            </fieldset>
            <fieldset class="choices">
                <legend>{panels.theme}</legend>
                for theme in Theme::ALL {
                    {choice(props, "theme", theme_text(panels, theme), theme == props.theme, None, move || PageAction::Theme(theme))}
                }
            </fieldset>
            <label class="check">
                <input type="checkbox" checked={props.pause_at_captions} onchange={on_pause} />{panels.pause_at_captions}
            </label>
            <hr />
            if controller.has_previous() {
                {item(panels.go_back, None, controller.callback(RunController::back_to_previous))}
            }
            {item(WelcomeWords::of(props.lang).plan, None, Callback::from(|_| platform::go_to(ADDRESS)))}
            {item(LectureWords::of(props.lang).name, Some("L"), controller.callback(|it| it.dispatch(PageAction::Lecture(true))))}
            <a class="menu-item" href="./manual/" target="_blank" rel="noopener">{EditorWords::of(props.lang).manual}</a>
            {item(panels.keys, Some("?"), opens(props, Dialog::Keys))}
        </div>
    }
}

fn choice(
    props: &HeaderProps,
    name: &'static str,
    text: &'static str,
    checked: bool,
    lang: Option<&'static str>,
    action: impl Fn() -> PageAction + 'static,
) -> Html {
    let controller = props.controller.clone();
    let onchange = Callback::from(move |_: Event| controller.dispatch(action()));
    html! {
        <label key={text}>
            <input type="radio" {name} {checked} {onchange} /><span {lang}>{text}</span>
        </label>
    }
}

fn theme_text(panels: &PanelWords, theme: Theme) -> &'static str {
    match theme {
        Theme::Auto => panels.theme_auto,
        Theme::Light => panels.theme_light,
        Theme::Dark => panels.theme_dark,
    }
}
