//! The row above a live cluster: what has just happened, one thing to try, and the way to the guided story.

use super::commentary::Commentary;
use crate::page::effects::RunController;
use crate::page::panels::stage::actions::suggestion;
use crate::page::state::{PageState, live};
use paxos_engine::node::Value;
use paxos_engine::sim::{Command, Moment};
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::fill::fill;
use paxos_presentation::i18n::navigation::LiveWords;
use paxos_session::Session;
use paxos_session::scenario::{gallery_of, parse};
use paxos_session::views::outline::MarkKind;
use yew::{Html, html};

pub fn live_row(controller: &RunController, page: &PageState) -> Html {
    let (words, shown) = (LiveWords::of(page.lang), &page.shown);
    let is_over = shown.view.next_tick.is_none();
    let hint = match hint(controller, page) {
        Some(command) => Some((label(&command, page.lang), controller.callback(move |it| it.command(command.clone())))),
        None if is_over && shown.status.commanded => Some((words.again.to_owned(), controller.callback(start_again))),
        None if is_over => Some((words.rewind.to_owned(), controller.callback(crash_before_decision))),
        None => None,
    };
    let hint = hint.map(|(label, onclick)| {
        html! { <><span class="dim">{words.try_this}</span><button type="button" class="button primary" {onclick}>{label}</button></> }
    });
    html! {
        <div class="caption live">
            if shown.view.position == 0 && !page.playing {
                <p>{words.waits}</p>
            } else if let Some(chosen) = shown.view.chosen.first().filter(|_| is_over && shown.view.log.is_none()) {
                <p>{fill(words.chosen, &[("value", &chosen.vote.value.as_str())])}</p>
            } else {
                <Commentary controller={controller.clone()} shown={shown.clone()} lang={page.lang} />
            }
            <div class="live-hint">
                {hint}
                <button type="button" class="button quiet live-story" onclick={controller.callback(open_story)}>{words.story}</button>
            </div>
        </div>
    }
}

/// During the first election there is no hint, because it would change under the user's finger.
fn hint(controller: &RunController, page: &PageState) -> Option<Command> {
    let (view, refusal) = (&page.shown.view, controller.command_validator());
    let is_starting = page.playing && view.log.is_some() && !page.shown.status.commanded;
    let all = live::suggestions(view, Value::new(&suggestion(view, page.lang)).ok()?);
    let count = match view.position {
        0 if page.playing => 0,
        _ if is_starting => 1,
        _ => all.len(),
    };
    all.into_iter().take(count).find(|command| refusal.of(command).is_none())
}

fn label(command: &Command, lang: Lang) -> String {
    let words = LiveWords::of(lang);
    match command {
        Command::Crash(node) => fill(words.crash, &[("node", node)]),
        Command::Restart(node) => fill(words.restart, &[("node", node)]),
        Command::Propose { node, value, .. } => {
            let text = if node.is_client() { words.request } else { words.propose };
            fill(text, &[("node", node), ("value", &value.as_str())])
        }
        _ => words.crash_leader.to_owned(),
    }
}

fn start_again(controller: &RunController) {
    controller.open_example(live::scenario(controller.shown().view.protocol));
}

/// Crashes the proposer after it has sent its accepts. The value is then chosen, but no server learns that.
fn crash_before_decision(controller: &RunController) {
    let outline = controller.read(Session::outline);
    let decision = outline.marks.iter().find(|mark| matches!(mark.kind, MarkKind::Decision(_)));
    let proposer = controller.shown().view.chosen.first().map(|chosen| chosen.vote.ballot.node);
    if let Some((decision, proposer)) = decision.zip(proposer) {
        controller.seek(Moment::after_tick(decision.moment.tick.saturating_sub(4)));
        controller.command(Command::Crash(proposer));
        controller.play();
    }
}

fn open_story(controller: &RunController) {
    let first = gallery_of(controller.shown().view.protocol).next();
    if let Some(scenario) = first.and_then(|entry| parse(entry.text).ok()) {
        controller.open_example(scenario);
    }
}
