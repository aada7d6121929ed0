//! The votes that servers reported in the elections of a log.
//!
//! A candidate keeps only the highest vote of each slot, but the stage shows every report, so the history records them.

use paxos_engine::node::{Ballot, NodeId, Slot, Vote};

/// A report is recorded with at most this many votes, those of its last slots.
pub const MAX_REPORTED_VOTES: usize = 16;
/// A lookup reads at most this many notes, which is more than one election among 99 servers produces.
const MAX_NOTES_READ: usize = 400;

/// One step of the election for a ballot.
#[derive(Clone, Debug)]
pub enum ElectionNote {
    /// A server promised and reported these votes, in slot order.
    Reported(NodeId, Vec<(Slot, Vote)>),
    /// The candidate won with the promises of these servers.
    Won(Vec<NodeId>),
}

/// The notes of a branch, each with its event index and ballot.
#[derive(Clone, Default, Debug)]
pub struct ElectionNotes(Vec<(usize, Ballot, ElectionNote)>);

impl ElectionNotes {
    pub(in crate::session) fn record(&mut self, index: usize, notes: Vec<(Ballot, ElectionNote)>) {
        self.0.extend(notes.into_iter().map(|(ballot, note)| (index, ballot, note)));
    }

    pub(in crate::session) fn truncate(&mut self, position: usize) {
        self.0.retain(|(index, ..)| *index < position);
    }

    /// Iterates over a ballot's notes among the first `position` events, newest first.
    fn of(&self, ballot: Ballot, position: usize) -> impl Iterator<Item = (usize, &ElectionNote)> {
        let past = &self.0[..self.0.partition_point(|(index, ..)| *index < position)];
        let recent = past.iter().rev().take(MAX_NOTES_READ);
        recent.filter(move |(_, of, _)| *of == ballot).map(|(index, _, note)| (*index, note))
    }

    /// Returns the index of the event that won the ballot's election, and the servers whose promises counted.
    pub fn won(&self, ballot: Ballot, position: usize) -> Option<(usize, &[NodeId])> {
        self.of(ballot, position).find_map(|(index, note)| match note {
            ElectionNote::Won(servers) => Some((index, servers.as_slice())),
            ElectionNote::Reported(..) => None,
        })
    }

    pub fn report(&self, ballot: Ballot, server: NodeId, position: usize) -> Option<&[(Slot, Vote)]> {
        self.of(ballot, position).find_map(|(_, note)| match note {
            ElectionNote::Reported(by, votes) if *by == server => Some(votes.as_slice()),
            _ => None,
        })
    }
}
