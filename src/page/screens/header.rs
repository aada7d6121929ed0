//! The page header: the protocol and the buttons that act on the whole run. Below it, the run's title and verdict.

use super::more::more;
use super::protocol_switch::protocol_switch;
use super::{course, editor};
use crate::page::controls::verdict;
use crate::page::effects::RunController;
use crate::page::state::arrangement::Arrangement;
use crate::page::state::route::CourseScreen;
use crate::page::state::{Dialog, DisplayedRun, PageState, Theme};
use crate::page::widgets::glossary::with_glossary;
use crate::page::widgets::icons::{Icon, icon};
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::course::WelcomeWords;
use paxos_presentation::i18n::editor::EditorLabels;
use paxos_presentation::i18n::fill::fill;
use paxos_presentation::i18n::naming::command_name;
use paxos_presentation::i18n::shell::{ShellLabels, bilingual};
use std::rc::Rc;
use yew::{Callback, Html, MouseEvent, classes, html};

#[derive(Clone)]
pub struct HeaderProps {
    pub controller: RunController,
    pub shown: Rc<DisplayedRun>,
    pub lang: Lang,
    pub theme: Theme,
    pub pause_at_captions: bool,
    /// While the editor is open: whether its text offers undo, and redo.
    pub text_history: Option<[bool; 2]>,
    /// While the editor is open: whether it shows only the code.
    pub shows_code: Option<bool>,
    /// An edit may have removed its command, so undo does not name that.
    undoes_edit: bool,
}

impl HeaderProps {
    pub fn new(controller: &RunController, page: &PageState) -> Self {
        let PageState { lang, theme, pause_at_captions, .. } = *page;
        Self {
            controller: controller.clone(),
            shown: page.shown.clone(),
            lang,
            theme,
            pause_at_captions,
            text_history: page.editor.as_ref().map(|editor| editor.history.offers()),
            shows_code: page.editor.as_ref().map(|editor| editor.shows_code),
            undoes_edit: controller.read(paxos_session::Session::undoes_edit),
        }
    }
}

pub fn header(props: &HeaderProps, page: &PageState, arrangement: Arrangement) -> Html {
    let words = ShellLabels::of(props.lang);
    html! {
        <header class="header main-bar">
            <div class="header-side">
                <h1 class="brand">{words.name}</h1>
                {protocol_switch(&props.controller, &props.shown.view, props.lang)}
            </div>
            if props.controller.read(paxos_session::Session::has_puzzle) {
                <span></span>
            } else {
                {arrangement.picture_switch(&props.controller, props.lang)}
            }
            <div class="header-side">
                <button type="button" class="button quiet course-button" onclick={|_| course::go(CourseScreen::Contents)}>{WelcomeWords::of(props.lang).course}</button>
                {more(props, page, arrangement)}
                <button type="button" class="button primary share-button" aria-haspopup="dialog" aria-label={words.share}
                    onclick={opens(props, Dialog::Share)}>{icon(Icon::Share)}<span>{words.share}</span></button>
            </div>
        </header>
    }
}

/// Renders the first row of the stage.
pub fn run_bar(props: &HeaderProps, arrangement: Arrangement) -> Html {
    let words = ShellLabels::of(props.lang);
    let labels = EditorLabels::of(props.lang);
    let title = bilingual(props.lang, &props.shown.facts.title).unwrap_or(words.untitled).to_owned();
    html! {
        <div class={classes!("run-bar", (props.shown.facts.is_live && props.shows_code.is_none()).then_some("is-live"))}>
            <button type="button" class="button quiet scenario-button" aria-haspopup="dialog" onclick={opens(props, Dialog::Gallery)}
                aria-label={fill(words.choose_scenario, &[("title", &title)])}>
                <span class="ellipsis">{title}</span>{icon(Icon::Down)}
            </button>
            <span class="cluster-chip ellipsis">{cluster_text(words, props)}</span>
            if props.shown.view.protocol.runs_code() && props.shows_code.is_none() {
                <button type="button" class="button quiet code-button" title={labels.code_about} onclick={props.controller.callback(editor::toggle_code)}>
                    {icon(Icon::Code)}<span>{labels.code}</span>
                </button>
            }
            {arrangement.why_button(&props.controller, props.lang)}
            {verdict_chip(words, props, opens(props, Dialog::Properties))}
        </div>
    }
}

pub(super) fn opens(props: &HeaderProps, dialog: Dialog) -> Callback<MouseEvent> {
    props.controller.callback(move |controller| controller.open_dialog(dialog.clone()))
}

/// Summarizes the cluster. Glossary terms are marked only after the first event.
fn cluster_text(words: &ShellLabels, props: &HeaderProps) -> Html {
    let text = words.cluster_text(&props.shown.view, props.lang);
    if props.shown.view.position > 0 { with_glossary(props.lang, &text) } else { text.into() }
}

fn verdict_chip(words: &ShellLabels, props: &HeaderProps, onclick: Callback<MouseEvent>) -> Html {
    let (holds, text) = match props.shown.view.position {
        0 => words.verdict(&props.shown.view, props.lang),
        _ => verdict::of_both_runs(&props.shown, props.lang),
    };
    let (class, sign) = if holds { ("ok", Icon::Check) } else { ("bad", Icon::Cross) };
    html! {
        <button type="button" class={classes!("chip", "verdict-chip", class)} aria-haspopup="dialog" {onclick} title={text.clone()}
            aria-label={fill(words.details, &[("text", &text)])}>
            {icon(sign)}<span class="ellipsis">{text}</span>
        </button>
    }
}

pub fn undo_buttons(props: &HeaderProps) -> Html {
    let button = |is_undo, sign| history_button(props, is_undo, "button icon-button", icon(sign));
    html! { <span class="button-pair">{button(true, Icon::Undo)}{button(false, Icon::Redo)}</span> }
}

/// Renders undo or redo, named after the command that it affects.
pub(super) fn history_button(props: &HeaderProps, is_undo: bool, class: &'static str, face: Html) -> Html {
    let (words, view) = (ShellLabels::of(props.lang), &props.shown.view);
    let (command, named, plain) =
        if is_undo { (&view.undo, words.undo_of, words.undo) } else { (&view.redo, words.redo_of, words.redo) };
    let name = match command.as_ref().filter(|_| props.text_history.is_none() && !(is_undo && props.undoes_edit)) {
        Some(command) => fill(named, &[("command", &command_name(props.lang, command))]),
        None => plain.to_owned(),
    };
    let disabled = !props.text_history.map_or(command.is_some(), |offers| offers[usize::from(!is_undo)]);
    let onclick = props.controller.callback(if is_undo { RunController::undo } else { RunController::redo });
    html! { <button type="button" {class} data-closes="" title={name.clone()} aria-label={name} {disabled} {onclick}>{face}</button> }
}
