//! The settings menu: language, theme, pausing at captions, and the list of shortcuts.

use super::editor;
use super::header::HeaderProps;
use crate::page::browser::platform;
use crate::page::state::route::CourseScreen;
use crate::page::state::{Dialog, PageAction, PlaybackAction, Theme};
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::menu::{Menu, MenuPanel};
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::course::WelcomeWords;
use paxos_presentation::i18n::editor::{EditorLabels, EditorWords};
use paxos_presentation::i18n::gestures::LectureWords;
use paxos_presentation::i18n::panels::PanelWords;
use paxos_presentation::i18n::shell::ShellLabels;
use paxos_presentation::plan::form::ADDRESS;
use yew::{Callback, Event, Html, TargetCast, html};

pub fn settings(props: &HeaderProps) -> Html {
    let inside = {
        let props = props.clone();
        MenuPanel::new(move || panel(&props))
    };
    html! {
        <Menu id="settings" name={ShellLabels::of(props.lang).settings} face={icon(Icon::Settings)} class="icon-button" panel={inside} />
    }
}

fn panel(props: &HeaderProps) -> Html {
    let words = ShellLabels::of(props.lang);
    let panels = PanelWords::of(props.lang);
    let opens = |dialog: Dialog| {
        let controller = props.controller.clone();
        Callback::from(move |_| controller.open_dialog(dialog.clone()))
    };
    let go_back = {
        let controller = props.controller.clone();
        Callback::from(move |_| controller.back_to_previous())
    };
    let lecture = {
        let controller = props.controller.clone();
        Callback::from(move |_| controller.dispatch(PageAction::Lecture(true)))
    };
    let on_pause = {
        let controller = props.controller.clone();
        Callback::from(move |event: Event| {
            let pause = event.target_unchecked_into::<web_sys::HtmlInputElement>().checked();
            controller.dispatch(PlaybackAction::PauseAtCaptions(pause));
        })
    };
    html! {
        <>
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
            <div class="menu-links">
                if props.controller.has_previous() {
                    <button type="button" class="menu-item" data-closes="" onclick={go_back}>{panels.go_back}</button>
                }
                <button type="button" class="menu-item" data-closes="" onclick={|_| platform::go_to(ADDRESS)}>{WelcomeWords::of(props.lang).plan}</button>
                <button type="button" class="menu-item narrow-only" data-closes="" onclick={|_| super::course::go(CourseScreen::Contents)}>{WelcomeWords::of(props.lang).course}</button>
                <button type="button" class="menu-item narrow-only" data-closes="" onclick={opens(Dialog::NewRun)}>{words.new_run}</button>
                <button type="button" class="menu-item narrow-only" data-closes="" onclick={props.controller.callback(editor::toggle)}>
                    {EditorLabels::of(props.lang).scenario}
                </button>
                <button type="button" class="menu-item narrow-only" data-closes="" onclick={props.controller.callback(editor::toggle_code)}>
                    {EditorLabels::of(props.lang).code}
                </button>
                <button type="button" class="menu-item" data-closes="" onclick={lecture}>
                    {LectureWords::of(props.lang).name}<kbd>{"L"}</kbd>
                </button>
                <a class="menu-item" href="./manual/" target="_blank" rel="noopener">{EditorWords::of(props.lang).manual}</a>
                <button type="button" class="menu-item" data-closes="" onclick={opens(Dialog::Keys)}>
                    {panels.keys}<kbd>{"?"}</kbd>
                </button>
            </div>
        </>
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
