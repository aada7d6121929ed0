//! The row that introduces a shared run: what its sender did, and two ways to go on.

use crate::page::effects::RunController;
use crate::page::state::{PageState, WorkbenchAction, live};
use crate::page::widgets::icons::{Icon, icon};
use paxos_engine::sim::Command;
use paxos_presentation::i18n::fill::fill;
use paxos_presentation::i18n::naming::command_name;
use paxos_presentation::i18n::navigation::GreetingWords;
use paxos_presentation::i18n::verdict::VerdictWords;
use yew::{Html, html};

const MAX_LISTED_MOVES: usize = 5;

pub fn greeting(controller: &RunController, moves: &[Command], page: &PageState) -> Html {
    let lang = page.lang;
    // In the middle of a run, this would give the ending away.
    let turn = page.shown.view.next_tick.is_none().then(|| controller.read(live::turning_drop)).flatten();
    let turn = turn.and_then(|(line, rival)| {
        let number = page.workbench.sender_lines.iter().position(|it| *it == line)? + 1;
        Some(fill(GreetingWords::of(lang).turned, &[("number", &number), ("rival", &rival.as_str())]))
    });
    let (words, omitted) = (GreetingWords::of(lang), moves.len().saturating_sub(MAX_LISTED_MOVES));
    let sends = |action: fn() -> WorkbenchAction| controller.callback(move |controller| controller.dispatch(action()));
    html! {
        <div class="caption live greeting">
            <p>
                {words.moves}
                for (index, command) in moves.iter().take(MAX_LISTED_MOVES).enumerate() {
                    {" "}<span><b>{index + 1}</b>{" "}{command_name(lang, command)}</span>
                }
                if omitted > 0 {
                    {" "}{fill(VerdictWords::of(lang).more_moves, &[("count", &omitted)])}
                }
            if let Some(turn) = turn {
                    {" "}<em>{turn}</em>
                }
            </p>
            <div class="live-hint">
                <button type="button" class="button" onclick={sends(|| WorkbenchAction::DismissGreeting)}>{words.go_on}</button>
                <button type="button" class="button primary" onclick={sends(|| WorkbenchAction::WatchFromStart)}>{icon(Icon::Play)}{words.watch}</button>
            </div>
        </div>
    }
}
