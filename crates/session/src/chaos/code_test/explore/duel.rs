//! Two candidates for one term. The loser's requests stay on their way, and each later step may let it win too.

use super::super::healing::Ending;
use super::super::run::Move;
use super::mix::Mix;
use super::steps::Step;
use super::{Explorer, chances};
use crate::chaos::liveness::Liveness;
use paxos_engine::node::NodeId;
use paxos_engine::node::TimerPurpose::Election;
use paxos_engine::world::Action;

/// A leader checks its quorum after a few heartbeats, and may need two such checks.
const MAX_LULL: usize = 12;

/// What follows the election.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Sequel {
    /// The winner repairs the log of a voter that an earlier reign has left behind.
    Repair,
    /// A server hears nothing for a while, and may forget its vote as it steps down.
    Lull,
    /// The same servers hold another election, in which a crash may separate a term from its vote.
    NextTerm,
}

/// A candidate whose requests were held back.
#[derive(Clone, Copy)]
pub struct Contender {
    pub node: NodeId,
    /// The start of the reign for which it stood.
    pub since: u32,
}

impl<P: Liveness> Explorer<'_, P> {
    /// Elects a leader against a contender, and then gives one of its voters a reason to forget its vote.
    pub(super) fn play_duel(&mut self) {
        let sequel = self.dice.pick(&[Sequel::Repair, Sequel::Lull, Sequel::NextTerm]);
        if sequel == Sequel::Repair || self.dice.chance(chances::EARLIER_REIGN_IN_DUEL) {
            self.elect(false);
            self.load(self.majority());
        }
        self.at.mix = Mix::for_duel(self.dice);
        self.elect(false);
        let mut voters = self.at.notes.reign.voters.clone();
        // The contender's log must stay good enough for the voter.
        if sequel != Sequel::Repair {
            self.hold_all();
        }
        if !self.dice.chance(chances::WINNER_ACTS_IN_DUEL) {
            voters.rotate_left(1);
        }
        match sequel {
            Sequel::Repair => self.load(self.majority()),
            Sequel::Lull => self.lull(voters[0]),
            Sequel::NextTerm => {
                self.at.mix = Mix { unsaved: chances::CRASH_IN_NEXT_TERM, ..Mix::CALM };
                self.elect_by(voters, false);
            }
        }
    }

    /// Makes a follower a candidate, and holds its messages back while the leader goes on. One server then has the best
    /// log and another has the highest term. The cluster must still make progress with a server down.
    pub(super) fn play_lost_campaign(&mut self) -> Ending {
        self.at.mix = Mix::CALM;
        self.elect(false);
        self.load(self.size());
        let leader = self.leader();
        if self.dice.chance(chances::LEADER_IDLES) {
            self.lull(leader);
        }
        let candidate = self.any_except(&[leader]);
        let voters = self.servers_except(&[leader, candidate]);
        if self.dice.chance(chances::VOTERS_TIME_OUT) {
            voters.iter().for_each(|voter| self.lull(*voter));
        }
        self.nominate([&[candidate], &voters[..]].concat());
        self.at.notes.leader = Some(leader);
        for _ in 0..self.dice.below(3) {
            self.serve_request(self.servers_except(&[candidate]), 0);
        }
        let down = self.any_except(&[candidate]);
        Ending { down: vec![down], asked: candidate, ..Ending::draw(&self.at.run, self.dice) }
    }

    /// Lets a server's timers fire while it hears nothing. A leader may then step down.
    pub(super) fn lull(&mut self, server: NodeId) {
        for _ in 0..self.dice.between(1, MAX_LULL) {
            self.prod(server, Election);
        }
        self.hold_all();
    }

    /// Tries whether the contender would win now. The run goes on without that, unless it fails.
    pub(super) fn probe_contender(&mut self, step: &Step, has_restarted: bool) {
        let Some(Contender { node, since }) = self.at.notes.contender else { return };
        let is_due = has_restarted || (step.changes && since == self.at.notes.reign.start);
        if !is_due || step.node == node || !self.cluster.has_leaders || self.has_failed() {
            return;
        }
        let is_request = |kind| self.known.broadcasts.contains(&kind);
        let requests =
            self.mail(&|it| it.from == node && !it.has_arrived && it.filed_at >= since && is_request(it.kind));
        let mut trial = self.at.run.clone();
        trial.sent = requests.iter().rev().take(self.size() - 1).map(|letter| letter.action).collect();
        let ends_at = |it: &Action<P>, is_answer| matches!(it, Action::Deliver(it) if (it.to == node) == is_answer);
        for is_answer in [false, true] {
            for action in std::mem::take(&mut trial.sent) {
                if trial.failure.is_none() && ends_at(self.cluster.action(action), is_answer) {
                    trial.make(self.cluster, Move { action, crash_after: 0 });
                }
            }
        }
        if trial.failure.is_some() {
            self.at.run = trial;
        }
    }
}
