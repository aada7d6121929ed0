//! Follows a message that a node has missed to the fault that stopped it.

use super::fact::{Entry, Fact, Mishap, Step};
use super::record::Record;
use crate::session::TraceView;
use paxos_engine::node::NodeId;
use paxos_engine::sim::{Command, LossCause};
use std::ops::RangeInclusive;

impl Record<'_> {
    /// Iterates over the wanted messages that these events send, with their ids.
    fn sent_in(
        &self,
        events: &RangeInclusive<usize>,
        is_wanted: impl Fn(&TraceView) -> bool,
    ) -> impl DoubleEndedIterator<Item = u32> {
        let ids = self.history.sent_before(*events.start())..self.history.sent_before(events.end() + 1);
        ids.filter(move |id| is_wanted(&self.messages[*id])).map(|id| id as u32)
    }

    fn has_arrived(&self, id: u32, event: usize) -> bool {
        self.messages[id as usize].end.as_ref().is_some_and(|end| end.lost.is_none() && end.event <= event)
    }

    /// Returns the sender of each wanted message that these events both send and deliver.
    pub fn senders(&self, events: RangeInclusive<usize>, is_wanted: impl Fn(&TraceView) -> bool) -> Vec<NodeId> {
        let arrived = self.sent_in(&events, is_wanted).filter(|id| self.has_arrived(*id, *events.end()));
        arrived.map(|id| self.messages[id as usize].name.from).collect()
    }

    /// Says what became of the wanted messages that these events send, if none of them arrives by the last one.
    pub fn miss(&self, events: RangeInclusive<usize>, is_wanted: impl Fn(&TraceView) -> bool) -> Option<Step> {
        let ids: Vec<u32> = self.sent_in(&events, is_wanted).collect();
        let last = *events.end();
        if ids.iter().any(|id| self.has_arrived(*id, last)) {
            return None;
        }
        let fault = ids.iter().find_map(|id| self.loss(*id, last).or_else(|| self.delay(*id, last)));
        fault.or_else(|| Some(self.mishap(*ids.first()?, last, Mishap::Late)))
    }

    /// Returns the loss of each wanted message that these events both send and lose.
    pub fn losses(&self, events: RangeInclusive<usize>, is_wanted: impl Fn(&TraceView) -> bool) -> Vec<Step> {
        self.sent_in(&events, is_wanted).filter_map(|id| self.loss(id, *events.end())).collect()
    }

    fn mishap(&self, id: u32, event: usize, mishap: Mishap) -> Step {
        let message = self.messages[id as usize].name;
        Step { event, node: message.to, fact: Fact::Mishap { id, message, mishap, missed: None } }
    }

    pub fn loss(&self, id: u32, by_event: usize) -> Option<Step> {
        let end = self.messages[id as usize].end.as_ref().filter(|end| end.event <= by_event)?;
        Some(self.mishap(id, end.event, Mishap::Lost(end.lost?)))
    }

    /// Returns the delay or the hold with which a command has slowed a message by this event.
    pub fn delay(&self, id: u32, by_event: usize) -> Option<Step> {
        let commands = || self.commands.iter().filter(|it| it.message == Some(id) && it.event <= by_event);
        let ticks: u32 = commands().filter_map(|it| it.delay_of(id)).sum();
        match commands().find(|it| matches!(it.command, Command::Hold(_))) {
            Some(hold) => Some(self.mishap(id, hold.event, Mishap::Held)),
            None => (ticks > 0).then(|| self.mishap(id, self.messages[id as usize].sent_by, Mishap::Delayed(ticks))),
        }
    }

    /// Returns the first fault that has come between a listener and a peer since it last heard from that peer.
    pub fn silence(&self, listener: NodeId, peer: NodeId, event: usize) -> Option<Step> {
        let is_from_peer = |trace: &TraceView| trace.name.from == peer && trace.name.to == listener;
        let heard = self.sent_in(&(0..=event), is_from_peer).rfind(|id| self.has_arrived(*id, event));
        let heard = heard.map(|id| &self.messages[id as usize]);
        let since = heard.map_or(0, |trace| trace.sent_by);
        let fault = self.between(since, event).find(|step| match &step.fact {
            Fact::Crashes | Fact::Paused => step.node == peer,
            Fact::Cut { links, .. } => links.contains(&(peer, listener)),
            Fact::Severed(other) => [(listener, peer), (peer, listener)].contains(&(step.node, *other)),
            _ => false,
        });
        // A loss in the other direction matters only if it breaks a connection.
        let breaks_connection = |trace: &TraceView| {
            self.history.timeline.protocol().has_connections() && trace.name.from == listener && trace.name.to == peer
        };
        let losses = self.losses(since..=event, |trace| is_from_peer(trace) || breaks_connection(trace));
        fault.cloned().into_iter().chain(losses).min_by_key(|step| step.event)
    }

    /// Returns the fault behind the loss of a message.
    pub fn cause_of_loss(&self, step: &Step) -> Option<Step> {
        let Fact::Mishap { message, mishap: Mishap::Lost(cause), .. } = &step.fact else { return None };
        let link = (message.from, message.to);
        match cause {
            LossCause::ReceiverDown => self.last_of(message.to, step.event, |fact| *fact == Fact::Crashes),
            LossCause::LinkCut => {
                self.last(step.event, |fact| matches!(fact, Fact::Cut { links, .. } if links.contains(&link)))
            }
            LossCause::Disconnected => {
                self.silence(message.to, message.from, step.event).filter(|it| it.event < step.event)
            }
            LossCause::Forged => self.last(step.event, |fact| *fact == Fact::Forged(*message)),
            LossCause::ByHand | LossCause::Network => None,
        }
    }
}

impl Step {
    /// Adds to a mishap the entry that its receiver lacks as a result.
    pub(super) fn missing(mut self, entry: Entry) -> Self {
        if let Fact::Mishap { missed, .. } = &mut self.fact {
            *missed = Some(entry);
        }
        self
    }

    /// Whether the step only says that a message has not arrived yet.
    pub(super) fn is_lateness(&self) -> bool {
        matches!(self.fact, Fact::Mishap { mishap: Mishap::Late, .. })
    }
}
