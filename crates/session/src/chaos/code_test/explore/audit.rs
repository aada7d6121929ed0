//! The end of a long run: a server comes to lead, and reads the keys that it seems to lack.

use super::echoes::Awaited;
use super::mix::Mix;
use super::trunks::KEYS;
use super::{Explorer, Order, chances};
use crate::chaos::liveness::Liveness;

const MAX_AUDITED_KEYS: usize = 3;

impl<P: Liveness> Explorer<'_, P> {
    pub(super) fn audit(&mut self) {
        let mut suspects = self.connected();
        suspects.retain(|server| self.lacks_committed(*server));
        let is_suspect = !suspects.is_empty() && self.dice.chance(chances::AUDIT_SUSPECT);
        let audited = match is_suspect {
            true => self.dice.pick(&suspects),
            false if self.dice.chance(chances::AUDIT_LAGGARD) => self.laggard(),
            false => self.any_except(&[]),
        };
        if self.dice.chance(self.at.mix.sweep) {
            self.deliver_late();
        }
        self.at.mix = Mix::CALM;
        self.at.notes.requests = 0;
        if is_suspect || self.dice.chance(chances::RESTART_BEFORE_AUDIT) {
            self.restart(audited);
        }
        self.elect_server(audited);
        self.serve_request(self.at.notes.reign.voters.clone(), 0);
        if self.dice.chance(chances::REPEAT_BEFORE_AUDIT) {
            self.repeat_old_requests();
        }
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

    /// Reads some keys at the leader, first those whose last value its disk does not show.
    pub(super) fn read_lacking_keys(&mut self) {
        let Some(client) = self.clients(true).pop() else { return };
        let disk = self.cluster.disk(self.at.run.host(self.leader()));
        let written = KEYS.into_iter().zip(self.at.notes.history.written);
        let rank = |(key, count): (char, Option<usize>)| {
            Some((disk.mentions(&self.cluster.stored_value(count?)), self.dice.bits(), key))
        };
        let mut ranked: Vec<_> = written.filter_map(rank).collect();
        ranked.sort_unstable();
        self.at.mix = Mix::CALM;
        for key in ranked.into_iter().map(|(.., key)| key).take(MAX_AUDITED_KEYS).chain(['x']) {
            (self.order, self.at.notes.requests) = (Some(Order { client, key }), 0);
            self.serve_request(self.at.notes.reign.voters.clone(), 100);
            if !self.scene.is_served {
                break;
            }
        }
        self.order = None;
    }
}

