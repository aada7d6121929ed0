//! What ZooKeeper's answers, connections and sessions rest on.

use super::Causes;
use super::zab::{grounds_in_broadcast, read_broadcast};
use crate::session::why::fact::{Fact, Step};
use crate::session::why::log::subject;
use crate::session::why::record::{Reader, Record};
use paxos_engine::node::Value;
use paxos_protocols::zookeeper::{Reason, ZooKeeper};

impl Causes for ZooKeeper {
    fn read(reader: &mut Reader<'_, '_>) {
        read_broadcast(reader);
        for reason in reader.event.reasons.iter().filter_map(|reason| reason.zookeeper()) {
            match reason {
                Reason::Reads { client, request, place, .. } => reader.note_read(*client, request, *place),
                Reason::LosesConnection { server, was_up: true, .. } => reader.note(Fact::Disconnected(*server)),
                Reason::Expires { session } if let Some(client) = session.client() => {
                    reader.note(Fact::Expires(client))
                }
                Reason::IsOver { .. } => reader.note(Fact::HearsOfExpiry),
                Reason::Prints { text } | Reason::Runs { text: text @ Some(_), .. } => {
                    reader.note(Fact::Answered { request: only_open_request(reader), answer: text.clone() });
                }
                _ => {}
            }
        }
    }

    fn grounds(step: &Step, record: &Record<'_>) -> Vec<Step> {
        let event = step.event;
        match &step.fact {
            Fact::Answered { request, .. } => {
                let is_loss = |it: &&Step| matches!(it.fact, Fact::Disconnected(_));
                let loss = record.at(event).iter().find(is_loss).cloned();
                let expiry = request.iter().flat_map(|request| expired_rival(step, request, record));
                loss.into_iter().chain(expiry).chain(record.grounds_in_log(step)).collect()
            }
            Fact::Disconnected(server) => {
                let silence = record.silence(step.node, *server, event);
                // A server that has lost its leader or its quorum closes its clients' connections.
                let asked = record.last_of(step.node, event, |fact| matches!(fact, Fact::Asks(_)));
                let since = asked.map_or(0, |it| it.event);
                let looks = || record.last_of(*server, event, |it| matches!(it, Fact::Looks { .. }));
                Vec::from_iter(silence.or_else(|| looks().filter(|looks| looks.event >= since)))
            }
            Fact::Expires(client) => {
                let connected = record.messages.iter().rfind(|it| it.name.from == *client && it.sent_by <= event);
                Vec::from_iter(connected.and_then(|last| record.silence(last.name.to, *client, event)))
            }
            _ => grounds_in_broadcast(step, record),
        }
    }

    fn endings(record: &Record<'_>, end: usize) -> Vec<Step> {
        record.old_leaders(end)
    }
}

/// Returns the line that an answer belongs to, unless the client has several to choose from.
fn only_open_request(reader: &Reader<'_, '_>) -> Option<Value> {
    let mut own = reader.record.steps.iter().rev().filter(|step| step.node == reader.node).map(|step| &step.fact);
    let mut dialogue = own.by_ref().filter(|fact| matches!(fact, Fact::Asks(_) | Fact::Answered { .. }));
    let Fact::Asks(request) = dialogue.next()? else { return None };
    let is_alone = dialogue.next().is_none_or(|before| matches!(before, Fact::Answered { request: Some(_), .. }));
    is_alone.then(|| request.clone())
}

/// Returns the expiry of another client that has used the same path, and whether that client knows of it.
fn expired_rival(answer: &Step, request: &Value, record: &Record<'_>) -> Vec<Step> {
    let path = subject(request.as_str());
    let uses_path = |fact: &Fact| matches!(fact, Fact::Asks(other) if subject(other.as_str()) == path);
    let expiry = record.until(answer.event).iter().rev().find_map(|step| {
        let Fact::Expires(client) = step.fact else { return None };
        record.last_of(client, step.event, uses_path).filter(|_| client != answer.node).map(|asked| (step, asked.node))
    });
    let Some((expiry, client)) = expiry else { return Vec::new() };
    let is_told =
        record.between(expiry.event, answer.event).any(|it| it.node == client && it.fact == Fact::HearsOfExpiry);
    let unaware = (!is_told).then_some(Step { event: answer.event, node: client, fact: Fact::MissesExpiry });
    [expiry.clone()].into_iter().chain(unaware).collect()
}
