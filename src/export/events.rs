//! Events as plain objects, for the JavaScript API and the JSON export. `paxos.d.ts` documents every field.

use super::stretch::Stretch;
use crate::protocol::{Slot, Vote, Wait};
use crate::scenario::format_command;
use crate::session::{EventView, Happening, History, Session};
use crate::sim::LossCause;
use serde::Serialize;

/// One event of a run. Nodes, moments, messages and commands are strings in scenario syntax.
#[derive(Serialize, Debug)]
#[serde(rename_all = "camelCase")]
pub struct RunEvent {
    moment: String,
    kind: &'static str,
    node: Option<String>,
    message: Option<String>,
    detail: Option<String>,
    commanded: bool,
    sent: Vec<String>,
    vanished: Vec<String>,
    newly_chosen: Vec<NewlyChosen>,
    newly_broken: Vec<&'static str>,
}

#[derive(Serialize, Debug)]
struct NewlyChosen {
    slot: Option<Slot>,
    ballot: String,
    value: String,
}

impl RunEvent {
    /// Returns all events of the current branch, including those after the cursor.
    pub fn all(session: &Session) -> Vec<Self> {
        Self::of_stretch(&Stretch::whole(session)).collect()
    }

    /// Converts an event from the history of `session`.
    pub fn of_session(event: &EventView, session: &Session) -> Self {
        Self::of(event, session.history(), session.scenario().settings.protocol.keeps_log())
    }

    pub(super) fn of_stretch(stretch: &Stretch<'_>) -> impl Iterator<Item = Self> {
        let (history, keeps_log) = (stretch.history, stretch.keeps_log);
        stretch.events().map(move |event| Self::of(&event, history, keeps_log))
    }

    fn of(event: &EventView, history: History<'_>, keeps_log: bool) -> Self {
        let (kind, message, detail) = told(event, history);
        let vanished = event.vanished.iter().filter_map(|(to, label)| Some(format!("{}->{to} {label}", event.node?)));
        Self {
            moment: event.moment.to_string(),
            kind,
            node: event.node.map(|node| node.to_string()),
            message: message.and_then(|id| message_name(history, id)),
            detail,
            commanded: event.commanded,
            sent: event.sent.iter().filter_map(|id| message_name(history, *id)).collect(),
            vanished: vanished.collect(),
            newly_chosen: event.newly_chosen.iter().map(|(at, vote)| NewlyChosen::of(*at, vote, keeps_log)).collect(),
            newly_broken: event.newly_broken.iter().map(|property| property.word()).collect(),
        }
    }
}

impl NewlyChosen {
    fn of(at: Slot, chosen: &Vote, keeps_log: bool) -> Self {
        let slot = keeps_log.then_some(at);
        Self { slot, ballot: chosen.ballot.to_string(), value: chosen.value.to_string() }
    }
}

fn message_name(history: History<'_>, id: u32) -> Option<String> {
    history.message(id).map(|trace| trace.name.to_string())
}

/// Returns an event's kind, message ID and detail text.
fn told(event: &EventView, history: History<'_>) -> (&'static str, Option<u32>, Option<String>) {
    match &event.what {
        Happening::Proposed(value) => ("proposed", None, Some(value.to_string())),
        Happening::Delivered(id) => ("delivered", Some(*id), None),
        Happening::Lost(id, cause) => ("lost", Some(*id), Some(loss_word(*cause).to_owned())),
        Happening::Duplicated(id, copy) => ("duplicated", Some(*id), message_name(history, *copy)),
        Happening::Altered(id) => ("altered", Some(*id), None),
        Happening::Held(id) => ("held", Some(*id), None),
        Happening::Released(id) => ("released", Some(*id), None),
        Happening::Fired(wait) => ("fired", None, Some(wait_word(*wait).to_owned())),
        Happening::Noticed(_) => ("noticed", None, None),
        Happening::Broken(one, other) => ("broken", None, Some(format!("{one}--{other}"))),
        Happening::Paused(until) => ("paused", None, Some(until.to_string())),
        Happening::Woke => ("woke", None, None),
        Happening::Crashed => ("crashed", None, None),
        Happening::Restarted => ("restarted", None, None),
        Happening::Wiped => ("wiped", None, None),
        Happening::Rewired { command, .. } => ("rewired", None, Some(format_command(command))),
        Happening::Set(command) => ("set", None, Some(format_command(command))),
        Happening::Impossible(command, error) => {
            ("impossible", None, Some(format!("{}: {error}", format_command(command))))
        }
    }
}

fn wait_word(wait: Wait) -> &'static str {
    match wait {
        Wait::Election => "election",
        Wait::Lease => "lease",
        Wait::Grant => "grant",
        Wait::Work => "work",
        Wait::Disk => "disk",
        Wait::Begin => "begin",
        Wait::Session => "session",
        Wait::SessionPing => "session-ping",
        Wait::SessionSilence => "session-silence",
        Wait::Heartbeat => "heartbeat",
        Wait::Timeout => "timeout",
        Wait::BackOff => "back-off",
    }
}

fn loss_word(cause: LossCause) -> &'static str {
    match cause {
        LossCause::ByHand => "dropped",
        LossCause::Network => "network",
        LossCause::LinkCut => "link-cut",
        LossCause::ReceiverDown => "receiver-down",
        LossCause::Disconnected => "disconnected",
        LossCause::Forged => "forged",
    }
}
