//! The page header: the protocol and the buttons that act on the whole run. Below it, the run's title and verdict.

use super::protocol_switch::protocol_switch;
use super::settings::settings;
use super::{course, editor};
use crate::page::controls::verdict;
use crate::page::effects::RunController;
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
        }
    }
}

pub fn header(props: &HeaderProps) -> Html {
    let words = ShellLabels::of(props.lang);
    let (opens, editor_labels) = (|dialog| opens(props, dialog), EditorLabels::of(props.lang));
    html! {
        <header class="header">
            <h1 class="brand">{words.name}</h1>
            {protocol_switch(&props.controller, props.shown.view.protocol, props.lang)}
            <span class="grow"></span>
            {undo_buttons(props)}
            <button type="button" class="button quiet course-button" onclick={|_| course::go(CourseScreen::Contents)}>{WelcomeWords::of(props.lang).course}</button>
            <button type="button" class="button quiet new-button" aria-haspopup="dialog" onclick={opens(Dialog::NewRun)}>
                {words.new_run}
            </button>
            <button type="button" class="button quiet check-button" aria-haspopup="dialog" title={words.check_title}
                onclick={opens(Dialog::Check)}>{words.check}</button>
            <button type="button" class="button quiet lab-button" aria-haspopup="dialog" onclick={opens(Dialog::Lab)}>{words.lab}</button>
            <button type="button" class="button quiet text-button" aria-pressed={(props.shows_code == Some(false)).to_string()} title={editor_labels.about}
                onclick={props.controller.callback(editor::toggle)}>{icon(Icon::Document)}<span>{editor_labels.scenario}</span></button>
            {code_button(props, "text-button")}
            <button type="button" class="button primary" aria-haspopup="dialog" onclick={opens(Dialog::Share)}>{words.share}</button>
            {settings(props)}
        </header>
    }
}

fn code_button(props: &HeaderProps, class: &'static str) -> Html {
    let words = EditorLabels::of(props.lang);
    html! {
        <button type="button" class={classes!("button", "quiet", "code-button", class)} title={words.code_about}
            aria-pressed={(props.shows_code == Some(true)).to_string()} onclick={props.controller.callback(editor::toggle_code)}>
            {icon(Icon::Code)}<span>{words.code}</span>
        </button>
    }
}

/// Renders the first row of the stage.
pub fn run_bar(props: &HeaderProps) -> Html {
    let words = ShellLabels::of(props.lang);
    let title = bilingual(props.lang, &props.shown.facts.title).unwrap_or(words.untitled).to_owned();
    html! {
        <div class="run-bar">
            <button type="button" class="button quiet scenario-button" aria-haspopup="dialog" onclick={opens(props, Dialog::Gallery)}
                aria-label={fill(words.choose_scenario, &[("title", &title)])}>
                <span class="ellipsis">{title}</span>{icon(Icon::Down)}
            </button>
            <span class="cluster-chip ellipsis">{cluster_text(words, props)}</span>
            if props.shown.view.protocol.runs_code() && props.shows_code.is_none() {
                {code_button(props, "in-run-bar")}
            }
            {verdict_chip(words, props, opens(props, Dialog::Properties))}
        </div>
    }
}

fn opens(props: &HeaderProps, dialog: Dialog) -> Callback<MouseEvent> {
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

/// Renders undo and redo, each labelled with the command that it affects.
pub fn undo_buttons(props: &HeaderProps) -> Html {
    let words = ShellLabels::of(props.lang);
    let view = &props.shown.view;
    let name = |command: &Option<paxos_engine::sim::Command>, of: &str, plain: &str| match command {
        Some(command) if props.text_history.is_none() => fill(of, &[("command", &command_name(props.lang, command))]),
        _ => plain.to_owned(),
    };
    let (undo, redo) = (name(&view.undo, words.undo_of, words.undo), name(&view.redo, words.redo_of, words.redo));
    let [can_undo, can_redo] = props.text_history.unwrap_or([view.undo.is_some(), view.redo.is_some()]);
    let calls = |call: fn(&RunController)| {
        let controller = props.controller.clone();
        Callback::from(move |_| call(&controller))
    };
    html! {
        <span class="button-pair">
            <button type="button" class="button icon-button" title={undo.clone()} aria-label={undo} disabled={!can_undo}
                onclick={calls(RunController::undo)}>{icon(Icon::Undo)}</button>
            <button type="button" class="button icon-button" title={redo.clone()} aria-label={redo} disabled={!can_redo}
                onclick={calls(RunController::redo)}>{icon(Icon::Redo)}</button>
        </span>
    }
}
