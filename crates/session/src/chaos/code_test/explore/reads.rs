//! The scenes in which a client reads at a server that lags, is deposed, or has only just been elected.

use super::chances;
use super::echoes::{Awaited, Letter};
use super::{Explorer, Lag};
use crate::chaos::liveness::Liveness;
use paxos_engine::node::NodeId;

impl<P: Liveness> Explorer<'_, P> {
    fn wants_read(&mut self, least: u32) -> bool {
        !self.clients(true).is_empty() && self.dice.chance(self.at.mix.read_elsewhere.max(least))
    }

    /// May read anywhere. An unanswered read is mostly undone, which frees its client.
    pub(super) fn read_elsewhere(&mut self) {
        if !self.wants_read(0) {
            return;
        }
        let leader = self.leader();
        let any = if self.dice.chance(chances::READER_IS_LEADER) { leader } else { self.any_except(&[leader]) };
        let reader = *self.at.notes.reader.get_or_insert(any);
        let (before, server) =
            (self.at.clone(), if self.dice.chance(chances::READ_AT_READER) { reader } else { self.any_except(&[]) });
        self.hold_all();
        self.begin(vec![server]);
        if server == reader && self.at.notes.first_read.is_empty() && self.dice.chance(chances::CALM_FIRST_READ) {
            self.read_calmly(server);
        } else if server != leader || self.dice.chance(chances::READ_AT_LAGGING_LEADER) {
            self.read_behind(server);
        }
        if self.has_failed() || self.scene.is_served || self.dice.chance(chances::KEEP_OPEN_READ) {
            self.at.notes.leader = Some(leader);
        } else {
            self.at = before;
        }
    }

    /// May read at a new leader or one of its voters, before any log changes. The read is then undone.
    pub(super) fn read_early(&mut self) {
        if self.at.notes.committed.is_none() || !self.wants_read(chances::EARLY_READ) {
            return;
        }
        let (before, server) = (self.at.clone(), self.dice.pick(&self.at.notes.reign.voters));
        self.begin(self.at.notes.reign.voters.clone());
        self.scene.lag = Some(Lag::Logs);
        self.hold_all();
        if server != self.leader() {
            self.heartbeat();
        }
        self.ask(server, 100);
        self.exchange();
        if !self.has_failed() {
            self.at = before;
        }
    }

    /// Tries a few reads at a server that the last leader has left behind, each from the same state.
    pub(super) fn read_last(&mut self) {
        let (server, tries) = match self.at.notes.first_read.is_empty() {
            true => (self.at.notes.rival, self.dice.chance(chances::LAST_READ_AT_RIVAL).into()),
            false => (self.at.notes.reader, 3),
        };
        let Some(server) = server.filter(|it| self.lacks_committed(*it) && !self.clients(true).is_empty()) else {
            return;
        };
        let before = self.at.clone();
        for _ in 0..tries {
            self.hold_all();
            self.read_behind(server);
            if self.has_failed() {
                return;
            }
            self.at = before.clone();
        }
    }

    /// Leaves answers behind that a later read could take for its own.
    pub(super) fn read_calmly(&mut self, server: NodeId) {
        let group = self.group(server, self.size(), &|_, _| [0; 4]);
        self.begin(group);
        if server != self.leader() {
            self.heartbeat();
        }
        let start = self.at.mail.len();
        (self.scene.is_over, self.scene.is_served) = (false, false);
        self.ask(server, 100);
        self.exchange();
        if !self.scene.is_served && !self.scene.is_over {
            self.heartbeat();
        }
        self.at.notes.first_read = start..if self.scene.is_served { self.at.mail.len() } else { start };
    }

    fn read_behind(&mut self, server: NodeId) {
        let is_rival = self.at.notes.rival == Some(server);
        let is_cut_off =
            self.dice.chance(if is_rival { chances::RIVAL_IS_CUT_OFF } else { chances::FOLLOWER_IS_CUT_OFF });
        let count = if is_cut_off { self.majority() - self.dice.below(2) } else { self.size() };
        let group = self.group(server, count, &|it, node| [(!it.lacks_committed(node)).into(); 4]);
        self.begin(group);
        self.scene.lag =
            Some(if self.dice.chance(chances::ONLY_READER_LAGS) { Lag::Server(server) } else { Lag::Logs });
        if server != self.leader()
            && self.dice.chance(if is_rival {
                chances::RESTART_RIVAL_BEFORE_READ
            } else {
                chances::RESTART_BEFORE_READ
            })
        {
            self.restart(server);
            self.introduce_leader(server);
        }
        self.ask(server, 100);
        if self.is_quiet() && !self.scene.is_served {
            self.introduce_leader(server);
            self.ask_again(server, 100);
        }
        if !self.is_quiet() {
            self.answer_from_the_past(server);
        }
        if self.dice.chance(chances::DELIVER_FRESH_ANSWERS) {
            self.exchange();
        }
    }

    /// Tells the server whom to ask, with some of the leader's old messages.
    fn introduce_leader(&mut self, server: NodeId) {
        let ends = (self.leader(), server);
        let mut old = self.mail(&|it| (it.from, it.to) == ends && self.known.broadcasts.contains(&it.kind));
        if self.dice.chance(chances::INTRODUCE_WITH_LATEST) {
            old.retain(|letter| letter.has_arrived);
            old.reverse();
        }
        old.into_iter().take(self.dice.between(1, 3)).for_each(|letter| self.echo(letter, Awaited::Nothing));
        self.hold_all();
    }

    /// Repeats all that the server received during its first read, or else old answers from those that it asks.
    fn answer_from_the_past(&mut self, server: NodeId) {
        let first: Vec<Letter> = self.at.mail[self.at.notes.first_read.clone()].to_vec();
        if self.at.notes.reader == Some(server) && !first.is_empty() && self.dice.chance(chances::REPEAT_FIRST_READ) {
            let with_request = self.dice.chance(chances::REPEAT_FIRST_REQUEST);
            let repeated = first.into_iter().filter(|it| it.to == server && (with_request || !it.from.is_client()));
            return repeated.for_each(|letter| self.echo(letter, Awaited::Read));
        }
        for message in self.at.run.sent.clone() {
            let asked = self.letter(message).to;
            for kind in self.known.types.clone() {
                if !self.known.broadcasts.contains(&kind) && self.dice.chance(chances::OLD_ANSWER_OF_EACH_TYPE) {
                    self.echo_one(self.mail(&|it| (it.from, it.to, it.kind) == (asked, server, kind)), Awaited::Read);
                }
            }
        }
    }
}
