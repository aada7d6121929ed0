//! Delivers old messages. Correct code ignores most kinds, so a kind is tried less each time that it has no effect.

use super::super::cluster::ActionId;
use super::chances;
use super::disks::Difference;
use super::{Explorer, MessageType};
use crate::chaos::liveness::Liveness;
use paxos_engine::node::NodeId;
use std::collections::BTreeMap;

#[derive(Clone, Copy)]
pub struct Letter {
    pub action: ActionId,
    pub from: NodeId,
    pub to: NodeId,
    pub kind: MessageType,
    pub filed_at: u32,
    pub has_arrived: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Age {
    Fresh,
    Late,
    Repeated,
    /// The receiver has since restarted, or taken part in a later reign.
    Obsolete,
}

/// What the receiver waits for. A message that it ignores at one time may fool it at another.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Awaited {
    Nothing,
    Answer,
    Entry,
    Read,
}

type EchoKind = (MessageType, Age, Awaited);

#[derive(Clone, Copy, Default)]
pub struct Tally {
    tries: u32,
    effects: u32,
    /// The effects that changed or removed an entry.
    losses: u32,
}

impl Tally {
    /// Estimates in percent how often this kind has an effect. An untried kind gets 100.
    fn promise(self) -> u32 {
        (100 + 80 * self.effects) / (1 + self.tries)
    }

    /// Returns the chance of another try in a sweep. A loss counts most. Only an obsolete message is suspect for
    /// having any other effect.
    fn sweep_chance(self, age: Age) -> u32 {
        let effects = if age == Age::Obsolete { self.effects } else { 0 };
        ((100 + 20 * effects + 400 * self.losses) / (2 + self.tries)).clamp(1, MAX_SWEEP_CHANCE)
    }
}

/// A sweep leaves some kinds out, so that the next run differs.
const MAX_SWEEP_CHANCE: u32 = 60;

pub type EchoStats = BTreeMap<EchoKind, Tally>;

impl<P: Liveness> Explorer<'_, P> {
    pub(super) fn mail(&self, is_wanted: &dyn Fn(&Letter) -> bool) -> Vec<Letter> {
        self.at.mail.iter().copied().filter(is_wanted).collect()
    }

    fn age(&self, letter: &Letter) -> Age {
        match letter.has_arrived {
            _ if letter.filed_at < self.at.notes.servers[letter.to.index()].renewed_at => Age::Obsolete,
            true => Age::Repeated,
            false => Age::Late,
        }
    }

    fn by_kind(&self, letters: Vec<Letter>, awaited: Awaited) -> Vec<(Tally, Vec<Letter>)> {
        let mut kinds = BTreeMap::<EchoKind, Vec<Letter>>::new();
        letters.into_iter().for_each(|it| kinds.entry((it.kind, self.age(&it), awaited)).or_default().push(it));
        kinds.into_iter().map(|(kind, all)| (self.known.echoes.get(&kind).copied().unwrap_or_default(), all)).collect()
    }

    pub(super) fn echo(&mut self, letter: Letter, awaited: Awaited) {
        let age = self.age(&letter);
        self.file(Letter { has_arrived: true, ..letter });
        let Some(step) = self.act(letter.action, age) else { return };
        let tally = self.known.echoes.entry((letter.kind, age, awaited)).or_default();
        tally.tries += 1;
        tally.effects += u32::from(step.changes);
        tally.losses += u32::from(step.saved.is_some_and(Difference::is_loss));
    }

    /// Delivers at most one of the letters.
    pub(super) fn echo_one(&mut self, letters: Vec<Letter>, awaited: Awaited) {
        let kinds = self.by_kind(letters, awaited);
        let Some(index) = self.dice.weighted(kinds.iter().map(|(tally, _)| u64::from(3 + tally.promise()))) else {
            return;
        };
        let (tally, letters) = &kinds[index];
        if self.dice.chance(
            3 * tally.promise()
                + if awaited == Awaited::Read { chances::LEAST_ECHO_IN_READ } else { chances::LEAST_ECHO },
        ) {
            let letter = if self.dice.chance(chances::LATEST_ECHO) {
                letters[letters.len() - 1]
            } else {
                self.dice.pick(letters)
            };
            self.echo(letter, awaited);
        }
    }

    /// May give the sender of a message an old answer from its receiver.
    pub(super) fn answer_stale(&mut self, Letter { from, to, kind, .. }: Letter) {
        if self.scene.lag.is_some() || self.scene.echoed.contains(&(kind, to)) {
            return;
        }
        self.scene.echoed.push((kind, to));
        if self.dice.chance(self.at.mix.stale_answer / if self.scene.group.contains(&to) { 2 } else { 1 }) {
            let is_any = self.dice.chance(chances::ANY_TYPE_AS_ANSWER);
            let answers = |it: &Letter| is_any || self.known.answers.contains(&(kind, it.kind));
            self.echo_one(self.mail(&|it| (it.from, it.to) == (to, from) && answers(it)), Awaited::Answer);
        }
    }

    /// Delivers old messages between two scenes: the backlog of one link, a client's retry, or any others.
    pub(super) fn deliver_late(&mut self) {
        self.begin(self.servers_except(&[]));
        if self.dice.chance(self.at.mix.sweep) {
            self.sweep();
        }
        for _ in 0..if self.dice.chance(self.at.mix.late) { self.dice.between(1, 4) } else { 0 } {
            let mut held = self.mail(&|it| !it.has_arrived && !it.from.is_client());
            let retries = self.mail(&|it| it.from.is_client() && it.to == self.leader());
            if !held.is_empty() && self.dice.chance(chances::LINK_BACKLOG) {
                let Letter { from, to, .. } = self.dice.pick(&held);
                held.retain(|it| (it.from, it.to) == (from, to));
                held[held.len().saturating_sub(3)..].iter().for_each(|letter| self.echo(*letter, Awaited::Nothing));
            } else if !retries.is_empty() && self.dice.chance(chances::OLD_RETRY) {
                self.echo_one(retries, Awaited::Nothing);
            } else {
                self.echo_one(self.mail(&|it| !it.from.is_client()), Awaited::Nothing);
            }
        }
    }

    /// Tries each kind of message that should do nothing. Most tries are undone, but the archive has seen them.
    fn sweep(&mut self) {
        let old = self.mail(&|it| !it.from.is_client() && self.age(it) >= Age::Repeated);
        for (tally, letters) in self.by_kind(old, Awaited::Nothing) {
            let leader = self.leader();
            let weight = |it: &Letter| if it.to == leader { 1 } else { 4 } * if it.has_arrived { 1 } else { 2 };
            if self.dice.chance(tally.sweep_chance(self.age(&letters[0])))
                && let Some(index) = self.dice.weighted(letters.iter().map(weight))
            {
                let before = self.at.clone();
                self.echo(letters[index], Awaited::Nothing);
                self.hold_after(before.run.sent.len());
                if !self.has_failed() && self.dice.chance(chances::UNDO_ECHO) {
                    self.at = before;
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_kind_is_tried_less_until_it_has_an_effect() {
        let tally = |tries, effects, losses| Tally { tries, effects, losses };
        assert_eq!([tally(0, 0, 0), tally(49, 0, 0), tally(49, 30, 0)].map(Tally::promise), [100, 2, 50]);
        let after_many = |effects, losses, age| tally(198, effects, losses).sweep_chance(age);
        assert_eq!([after_many(0, 0, Age::Obsolete), after_many(100, 0, Age::Repeated)], [1, 1]);
        assert_eq!([after_many(100, 0, Age::Obsolete), after_many(100, 100, Age::Repeated)], [10, MAX_SWEEP_CHANCE]);
    }
}
