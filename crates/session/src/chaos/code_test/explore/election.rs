//! The scene in which a bare majority gets a new leader. It ends at that moment, with the leader's messages ready.

use super::chances;
use super::duel::Contender;
use super::{Explorer, Goal, Reign};
use crate::chaos::liveness::Liveness;
use paxos_engine::node::NodeId;
use paxos_engine::node::TimerPurpose::Election;

/// A candidate may first have to step down, and then to learn the current term.
const ATTEMPTS: usize = 5;

impl<P: Liveness> Explorer<'_, P> {
    /// An aimed election favours the servers that could contradict the last outcome.
    pub(super) fn elect(&mut self, is_aimed: bool) {
        let voters = self.voters(is_aimed);
        self.elect_by(voters, is_aimed);
    }

    /// The first of the voters is the candidate.
    pub(super) fn elect_by(&mut self, voters: Vec<NodeId>, is_aimed: bool) {
        let (mix, last) = (self.at.mix, self.at.notes.leader);
        let candidate = voters[0];
        self.begin(voters.clone());
        if self.dice.chance(chances::CUT_OFF_OLD_REIGN) {
            self.hold_all();
        }
        let notes = &mut self.at.notes;
        notes.reign =
            Reign { start: notes.now + 1, voters, is_return: notes.rival == Some(candidate), ..Reign::default() };
        match last == Some(candidate) {
            true => self.restart(candidate),
            false => notes.rival = last,
        }
        if last.is_some() && self.dice.chance(if is_aimed { chances::RESTART_AIMED_VOTERS } else { mix.restart }) {
            self.restart_some(if is_aimed { 1 } else { mix.restarted });
        }
        (self.scene.goal, self.scene.is_over) = (Goal::Leader, false);
        if self.dice.chance(mix.resume) {
            self.resume(last);
        }
        if !self.scene.is_over && !self.is_ending && self.dice.chance(mix.second_candidate) {
            self.nominate_rival();
        }
        if !self.scene.is_over && last.is_some() && self.dice.chance(mix.ask_first) {
            self.ask(candidate, mix.read);
            self.exchange();
        }
        self.campaign();
        self.await_leader(last.is_some());
        self.at.notes.leader.get_or_insert(candidate);
        self.read_early();
    }

    /// Returns the candidate, and then its voters.
    fn voters(&mut self, is_aimed: bool) -> Vec<NodeId> {
        let (mix, last, is_thin) = (self.at.mix, self.at.notes.leader, self.at.notes.is_thin);
        let (avoids, is_large) = (is_aimed || self.dice.chance(mix.avoid), self.size() > 3);
        let rank = |it: &mut Self, node: NodeId| match last == Some(node) {
            _ if is_thin => [(!it.lacks_committed(node)).into(); 4],
            is_last if avoids => {
                [is_last.into(), it.at.notes.servers[node.index()].stored_at * u32::from(is_large), 0, 0]
            }
            is_last => [(!is_last && it.dice.chance(chances::LAST_LEADER_VOTES)).into(); 4],
        };
        let candidate = match (last, self.at.notes.rival) {
            (None, _) if self.dice.chance(chances::SAME_FIRST_CANDIDATE) => NodeId::FIRST,
            (None, _) => self.any_except(&[]),
            (Some(last), _) if is_thin && self.dice.chance(chances::CANDIDATE_LACKS_VALUE) => {
                self.group(last, 2, &rank)[1]
            }
            (Some(last), _) if is_aimed && self.dice.chance(chances::CANDIDATE_CONFLICTS) => {
                self.group(last, 2, &|it, node| [(!it.difference(last, node).conflicts).into(); 4])[1]
            }
            (Some(last), _) if self.dice.chance(mix.leader_returns) => last,
            (Some(last), Some(rival)) if rival != last && self.dice.chance(mix.rival_returns) => rival,
            (Some(last), _) if avoids && self.dice.chance(chances::CANDIDATE_KNOWS_LEAST) => {
                self.group(last, 2, &rank)[1]
            }
            (Some(last), _) => self.any_except(&[last]),
        };
        let count = match self.size() {
            size if !is_aimed && self.dice.chance(mix.everyone) => size,
            4 if self.dice.chance(chances::HALF_OF_FOUR) => 2,
            _ => self.majority(),
        };
        self.group(candidate, count, &rank)
    }

    fn restart_some(&mut self, which: u32) {
        let nodes = match which {
            0 => self.servers_except(&[]),
            1 => self.scene.group.clone(),
            2 => Vec::from_iter(self.at.notes.responder),
            _ => vec![self.scene.group[0]],
        };
        nodes.into_iter().for_each(|node| self.restart(node));
    }

    /// Lets the candidate go on where it was cut off, without news from the last leader.
    fn resume(&mut self, last: Option<NodeId>) {
        let (group, candidate) = (&self.scene.group, self.scene.group[0]);
        let is_inside = |ends: [NodeId; 2]| ends.contains(&candidate) && ends.iter().all(|end| group.contains(end));
        let held = self.mail(&|it| !it.has_arrived && Some(it.from) != last && is_inside([it.from, it.to]));
        let recent = &held[held.len().saturating_sub(2 * self.size())..];
        self.at.run.sent.extend(recent.iter().map(|letter| letter.action));
        self.exchange();
        if !held.is_empty() && !self.scene.is_over && !self.cluster.has_leaders {
            self.ask(candidate, self.at.mix.read);
            self.scene.is_over |= self.scene.is_taken;
        }
    }

    /// Makes a server outside the group a candidate, and holds its messages back.
    fn nominate_rival(&mut self) {
        let voters = self.scene.group.clone();
        if voters.len() == self.size() {
            return;
        }
        let rival = self.any_except(&voters);
        if self.at.notes.leader == Some(rival) {
            self.restart(rival);
        }
        self.nominate([&[rival], &voters[1..]].concat());
        if self.dice.chance(chances::VOTER_CAMPAIGNS) {
            self.nominate(vec![voters[1], rival]);
        }
        self.at.notes.rival = Some(rival);
        self.at.notes.contender = Some(Contender { node: rival, since: self.at.notes.reign.start });
        self.begin(voters);
        self.scene.goal = Goal::Leader;
    }

    pub(super) fn nominate(&mut self, group: Vec<NodeId>) {
        self.begin(group);
        self.scene.goal = Goal::Candidate;
        if !self.prod(self.scene.group[0], Election) {
            self.ask(self.scene.group[0], 0);
        }
        self.exchange();
        if self.size() > 3 && self.dice.chance(chances::RIVAL_GETS_ONE_VOTE) {
            self.scene.group.truncate(2);
            self.scene.is_over = false;
            self.exchange();
        }
        self.hold_all();
    }

    fn campaign(&mut self) {
        let (mut candidate, voters) = (self.scene.group[0], self.scene.group[1..].to_vec());
        self.scene.is_taken = false;
        for attempt in 0..ATTEMPTS {
            match attempt {
                _ if self.scene.is_over => return,
                2 if self.dice.chance(chances::VOTERS_TIME_OUT) => {
                    voters.iter().for_each(|voter| _ = self.prod(*voter, Election));
                    self.hold_all();
                }
                // The candidate's log may be too old.
                3 => candidate = self.dice.pick(&voters),
                _ => {}
            }
            let has_sent = self.prod(candidate, Election);
            self.exchange();
            // In some code, only a request starts a campaign. Without `lead`, only a request shows who leads.
            if !self.scene.is_over && (!has_sent || !self.cluster.has_leaders) {
                self.ask_again(candidate, self.at.mix.read / 3);
                self.scene.is_over |= self.scene.is_taken;
                self.exchange();
            }
        }
    }
}
