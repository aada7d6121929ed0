//! The runs that test a log or a store.
//!
//! A log's bugs need several leaders in a row, each heard by the right nodes. Random faults seldom arrange that, so
//! each pattern fixes the outline of such a run and draws the details. A pattern ends early if an election fails.

use super::driver::{Driver, Noise, Wish};
use super::healing::partition;
use crate::chaos::liveness::Liveness;
use paxos_engine::node::{NodeId, TimerPurpose};

impl<P: Liveness> Driver<'_, P> {
    pub fn play_any_pattern(&mut self) {
        let is_store = self.run.clients().next().is_some();
        match self.dice.below(if is_store { 28 } else { 23 }) {
            0 => partition(self.run, self.cluster, self.dice),
            1..=7 => self.race(),
            8..=13 => self.reigns(),
            14..=17 if self.run.size > 3 => _ = self.comeback(),
            14..=19 => _ = self.rivals(),
            20..=21 => _ = self.echoes(),
            _ => _ = self.handover(),
        }
    }

    /// Two candidates hardly hear each other, while their voters restart and get messages late or twice.
    fn race(&mut self) {
        let first = self.any_except(&[]);
        let pair = self.group(first, 2, &[]);
        let (copy, crash, mut timeouts) = (self.dice.pick(&[0, 50]), self.dice.pick(&[0, 30]), self.dice.between(2, 4));
        self.noise.unsaved = self.dice.pick(&[0, 40]);
        let leaders_write = self.dice.chance(40);
        for _ in 0..40 {
            if timeouts > 0 && (self.run.sent.is_empty() || self.dice.chance(25)) {
                timeouts -= 1;
                let candidate = if self.dice.chance(80) { pair[timeouts % 2] } else { self.any_except(&[]) };
                self.nominate(candidate);
            } else if !self.run.sent.is_empty() {
                let message = self.dice.take(&mut self.run.sent);
                let (from, to) = self.ends(message);
                if pair.contains(&from) && pair.contains(&to) && self.dice.chance(80) {
                    continue;
                }
                self.run.sent.extend(self.dice.chance(copy).then_some(message));
                let ready = self.run.sent.len();
                match self.act(message) {
                    true if leaders_write => self.ask(to, Wish::Write),
                    true => self.run.sent.truncate(ready),
                    false => {}
                }
                self.reboot(&[to], if pair.contains(&to) || to.is_client() { 0 } else { crash });
            }
        }
    }

    fn draw_noise(&mut self) {
        self.noise = Noise {
            hold: self.dice.pick(&[0, 10, 30]),
            hold_reply: self.dice.pick(&[0, 0, 50]),
            copy: self.dice.pick(&[0, 0, 30]),
            late: self.dice.pick(&[0, 30, 60]),
            hush: self.dice.pick(&[0, 80]),
            unsaved: self.dice.pick(&[0, 0, 0, 30]),
        };
    }

    fn ask_anything(&mut self, server: NodeId) {
        let wish = self.dice.pick(&[Wish::Write, Wish::Write, Wish::Read, Wish::Retry]);
        self.ask(server, wish);
    }

    /// Five leaders in a row have a few rounds each. A minority, a bare majority or every node hears a round.
    fn reigns(&mut self) {
        self.draw_noise();
        let (crash, alone, all) = (self.dice.pick(&[0, 0, 30]), self.dice.pick(&[20, 60]), self.servers_except(&[]));
        let mut last = None;
        for _ in 0..5 {
            self.reboot(&all, crash);
            let (excluded, avoided) = (last.filter(|_| self.dice.chance(70)), last.filter(|_| self.dice.chance(50)));
            let candidate = self.any_except(excluded.as_slice());
            let leader = self.elect(candidate, avoided.as_slice()).unwrap_or(candidate);
            if self.dice.chance(30) {
                self.settle(&[]);
            }
            for _ in 0..self.dice.between(1, 3) {
                let speaker = if self.dice.chance(15) { self.any_except(&[leader]) } else { leader };
                self.round(speaker, alone, avoided.as_slice());
                self.deliver_late(leader);
            }
            last = Some(leader);
        }
    }

    fn round(&mut self, speaker: NodeId, alone: u32, avoid: &[NodeId]) {
        match self.dice.pick(&[0, 1, 1, 2]) {
            0 => _ = self.prod(speaker, TimerPurpose::Heartbeat),
            requests => (0..requests).for_each(|_| self.ask_anything(speaker)),
        }
        let (majority, heartbeats) = (self.majority(), self.dice.pick(&[0, 0, 1, 3]));
        let (count, heartbeats) = match self.dice.chance(alone) {
            true => (self.dice.between(1, majority - 1), 0),
            false => (if self.dice.chance(80) { majority } else { self.run.size.into() }, heartbeats),
        };
        let (group, is_deaf) = (self.group(speaker, count, avoid), self.dice.chance(15));
        self.replicate(speaker, &group[is_deaf.into()..], heartbeats);
    }

    /// Figure 8 of the Raft paper. Two leaders each append entries that only a minority hears. The first returns and
    /// copies its old entries to a majority. Then the second returns.
    fn rivals(&mut self) -> Option<()> {
        self.noise.hush = 70;
        let (crash, majority) = (self.dice.pick(&[0, 0, 100]), self.majority());
        let (mut pair, mut heard) = (Vec::new(), Vec::new());
        for _ in 0..2 {
            let candidate = self.any_except(&heard);
            let leader = self.elect(candidate, &heard)?;
            (0..self.dice.between(1, 2)).for_each(|_| self.ask(leader, Wish::Write));
            heard = self.group(leader, majority - 1, &heard);
            self.settle(&heard);
            pair.push(leader);
        }
        self.reboot(&pair, crash);
        let leader = self.elect(pair[0], &heard)?;
        if self.dice.chance(20) {
            self.ask_anything(leader);
        }
        let (heard, heartbeats) = (self.group(leader, majority, &pair), self.dice.pick(&[0, 1, 4]));
        self.replicate(leader, &heard, heartbeats);
        self.overrule(pair[1], &heard)
    }

    /// A leader's entries reach a minority, and its successor overwrites its log. It returns, and must not count what
    /// that minority acknowledged before.
    fn comeback(&mut self) -> Option<()> {
        self.noise.hush = 70;
        let (candidate, minority) = (self.any_except(&[]), self.majority() - 1);
        let (first, heartbeats) = (self.elect(candidate, &[])?, self.dice.pick(&[0, 3]));
        let (early, is_deaf) = (self.group(first, minority, &[]), self.dice.chance(50));
        (0..self.dice.between(2, 4)).for_each(|_| self.ask(first, Wish::Write));
        self.replicate(first, &early[is_deaf.into()..], heartbeats);
        let (acknowledgements, candidate) = (self.held(|(_, to)| to == first), self.any_except(&early));
        let second = self.elect(candidate, &early)?;
        self.ask(second, Wish::Write);
        let count = self.dice.pick(&[1, 1, 2]);
        self.settle(&[first, second][..count]);
        self.elect(first, &[second]).filter(|leader| *leader == first)?;
        let (outcomes, late) = (self.outcomes, self.group(first, minority, &[&early[..], &[second]].concat()));
        self.ask(first, Wish::Write);
        acknowledgements.into_iter().for_each(|message| _ = self.act(message));
        self.replicate(first, &late, heartbeats);
        (self.outcomes > outcomes).then(|| self.overrule(second, &late))?
    }

    /// One leader serves many requests, while copies of old requests and of its own old messages arrive again.
    fn echoes(&mut self) -> Option<()> {
        self.noise.copy = 100;
        let candidate = self.any_except(&[]);
        let leader = self.elect(candidate, &[])?;
        let group = self.group(leader, self.majority(), &[]);
        let of_clients = self.run.clients().count() > 0 && self.dice.chance(70);
        for _ in 0..self.dice.between(2, 7) {
            self.ask_anything(leader);
            self.replicate(leader, &group, 1);
            let old = self.held(|(from, to)| match of_clients {
                true => from.is_client() && to == leader,
                false => from == leader && group.contains(&to),
            });
            if !old.is_empty() {
                // The oldest messages do the most harm.
                let index = self.dice.below(old.len()).min(self.dice.below(old.len()));
                self.act(old[index]);
            }
        }
        self.settle(&[]);
        let rival = self.any_except(&[leader]);
        self.overrule(rival, &[leader])
    }

    /// Lets a rival commit, without the nodes that heard the last leader if possible.
    fn overrule(&mut self, rival: NodeId, heard: &[NodeId]) -> Option<()> {
        let leader = self.elect(rival, heard)?;
        self.ask(leader, Wish::Write);
        let group = self.group(leader, self.majority(), heard);
        self.replicate(leader, &group, 4);
        Some(())
    }

    /// Each leader commits, and is deposed without knowing it. Clients turn to its successor at once, and to it later.
    fn handover(&mut self) -> Option<()> {
        self.draw_noise();
        self.noise.hold = self.dice.pick(&[0, 0, 15]);
        let (crash, mut last) = (self.dice.pick(&[0, self.noise.hold_reply * 2, 50]), None);
        for _ in 0..self.dice.between(2, 3) {
            let deposed = last.filter(|_| !self.dice.chance(crash / 2));
            let candidate = self.any_except(deposed.as_slice());
            let leader = self.elect(candidate, deposed.as_slice())?;
            let group = self.group(leader, self.majority(), deposed.as_slice());
            let first = self.dice.pick(&[Wish::Read, Wish::Retry]);
            for wish in last.map(|_| first).into_iter().chain(vec![Wish::Write; self.dice.between(1, 2)]) {
                self.ask(leader, wish);
                let heartbeats = self.dice.between(0, 2);
                self.replicate(leader, &group, heartbeats);
            }
            if let Some(deposed) = deposed {
                self.ask(deposed, Wish::Read);
                let mut old = self.held(|(from, to)| to == deposed && from != leader);
                old.retain(|_| self.dice.chance(50));
                old.into_iter().rev().take(3).for_each(|message| _ = self.act(message));
                self.replicate(deposed, &self.servers_except(&group), 1);
            }
            self.deliver_late(leader);
            self.reboot(&self.servers_except(&[]), crash);
            last = Some(leader);
        }
        Some(())
    }
}
