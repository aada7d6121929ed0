//! The end of a long run: a server comes to lead, and reads the keys that it seems to lack.

use super::echoes::Awaited;
use super::mix::Mix;
use super::trunks::KEYS;
use super::{Explorer, Order, chances};
use crate::chaos::liveness::Liveness;
use paxos_engine::node::NodeId;

const MAX_AUDITED_KEYS: usize = 3;
const MAX_REPEATED_MESSAGES: usize = 16;

impl<P: Liveness> Explorer<'_, P> {
    /// Commits a write that needs the laggard's copy, shakes the laggard, and elects a leader without the old one.
    pub(super) fn rely_on_laggard(&mut self) {
        let (leader, laggard) = (self.leader(), self.laggard());
        if leader == laggard {
            return self.audit();
        }
        self.at.mix = Mix::CALM;
        self.at.notes.requests = 0;
        let holders = self.group(leader, self.majority(), &|_, server| [(server != laggard).into(); 4]);
        if self.dice.chance(chances::WRITE_WITH_LAGGARD) {
            self.serve_request(holders.clone(), 0);
        }
        self.hold_all();
        if self.dice.chance(chances::REPEAT_RARE_MESSAGES) {
            self.repeat_rare_messages(laggard);
        }
        if self.dice.chance(chances::RESTART_BEFORE_AUDIT) {
            self.restart(laggard);
        }
        let mut voters = [self.servers_except(&holders), vec![laggard]].concat();
        if self.dice.chance(chances::LAGGARD_IS_CANDIDATE) {
            voters.reverse();
        }
        self.elect_cheaply(voters);
        self.examine_leader();
    }

    /// Gives the server some old messages that no calm run needs, such as the chunks of a snapshot, in their order.
    fn repeat_rare_messages(&mut self, server: NodeId) {
        let rare = self.mail(&|it| it.to == server && !self.known.trunks.routine.contains(&it.kind));
        let first = self.dice.below(rare.len()) * usize::from(!self.dice.chance(chances::REPEAT_FROM_FIRST));
        self.begin(vec![server]);
        for letter in rare.into_iter().skip(first).take(MAX_REPEATED_MESSAGES) {
            self.echo(letter, Awaited::Nothing);
        }
        self.hold_all();
    }

    pub(super) fn audit(&mut self) {
        let mut suspects = self.servers_except(&[]);
        suspects.retain(|server| self.lacks_committed(*server) || !self.lacking_keys(*server).is_empty());
        let is_suspect = !suspects.is_empty() && self.dice.chance(chances::AUDIT_SUSPECT);
        let audited = match is_suspect {
            true => self.dice.pick(&suspects),
            false if self.dice.chance(chances::SKIP_AUDIT) => return,
            false if self.dice.chance(chances::AUDIT_LAGGARD) => self.laggard(),
            false => self.any_except(&[]),
        };
        if self.dice.chance(self.at.mix.sweep) {
            self.deliver_late();
        }
        self.at.mix = Mix::CALM;
        self.at.notes.requests = 0;
        if self.lacks_committed(audited) || self.dice.chance(chances::RESTART_BEFORE_AUDIT) {
            self.restart(audited);
        }
        self.elect_server(audited);
        self.examine_leader();
    }

    /// Old requests come first, because a new one would bring its client's session up to date.
    fn examine_leader(&mut self) {
        if self.dice.chance(chances::REPEAT_BEFORE_AUDIT) {
            self.repeat_old_requests();
        }
        self.serve_request(self.at.notes.reign.voters.clone(), chances::AUDIT_BEGINS_WITH_READ);
        self.read_lacking_keys();
    }

    /// Gives the leader an old request of each client that has been sent to it.
    fn repeat_old_requests(&mut self) {
        for client in self.at.run.clients() {
            let old = self.mail(&|it| (it.from, it.to) == (client, self.leader()));
            if !old.is_empty() {
                self.begin(self.at.notes.reign.voters.clone());
                let letter = self.dice.pick(&old);
                self.echo(letter, Awaited::Nothing);
                self.exchange();
            }
        }
    }

    /// Returns the keys whose last value another server's memory shows more often than this server's.
    fn lacking_keys(&self, server: NodeId) -> Vec<char> {
        let is_lacking = |count: usize| {
            let quoted = format!("\"{}\"", self.cluster.stored_value(count));
            let mentions = |server: NodeId| {
                let memory = self.cluster.memory(self.at.run.host(server));
                memory.map_or(0, |memory| memory.as_str().matches(&quoted).count())
            };
            self.servers_except(&[server]).into_iter().map(mentions).max() > Some(mentions(server))
        };
        let written = KEYS.into_iter().zip(self.at.notes.history.written);
        written.filter(|(_, count)| count.is_some_and(is_lacking)).map(|(key, _)| key).collect()
    }

    /// Reads some keys at the leader, first those whose last value it does not show.
    pub(super) fn read_lacking_keys(&mut self) {
        let Some(client) = self.clients(true).pop() else { return };
        let lacking = self.lacking_keys(self.leader());
        let disk = self.cluster.disk(self.at.run.host(self.leader()));
        let written = KEYS.into_iter().zip(self.at.notes.history.written);
        let rank = |(key, count): (char, Option<usize>)| {
            Some((!lacking.contains(&key), disk.mentions(&self.cluster.stored_value(count?)), self.dice.bits(), key))
        };
        let mut ranked: Vec<_> = written.filter_map(rank).collect();
        ranked.sort_unstable();
        let doubtful = ranked.iter().filter(|(is_in_memory, is_on_disk, ..)| !(is_in_memory & is_on_disk)).count();
        self.at.mix = Mix::CALM;
        for key in ranked.into_iter().map(|(.., key)| key).take(doubtful.clamp(1, MAX_AUDITED_KEYS)).chain(['x']) {
            (self.order, self.at.notes.requests) = (Some(Order { client, key }), 0);
            self.serve_request(self.at.notes.reign.voters.clone(), 100);
            if !self.scene.is_served {
                break;
            }
        }
        self.order = None;
    }
}
