//! Delivers the ready messages within a scene's group, and holds the others back.

use super::super::cluster::ActionId;
use super::echoes::{Age, Awaited, Letter};
use super::steps::Step;
use super::{Explorer, Goal, Lag};
use crate::chaos::liveness::Liveness;
use paxos_engine::world::Action;

impl<P: Liveness> Explorer<'_, P> {
    pub(super) fn letter(&self, action: ActionId) -> Letter {
        let Action::Deliver(it) = self.cluster.action(action) else { unreachable!("only messages are sent") };
        let kind = P::label(it.from, it.to, &it.message).slot.unwrap_or_default();
        Letter { action, from: it.from, to: it.to, kind, filed_at: self.at.notes.now, has_arrived: false }
    }

    pub(super) fn file(&mut self, letter: Letter) {
        match self.at.mail.iter_mut().find(|filed| filed.action == letter.action) {
            Some(filed) => filed.has_arrived |= letter.has_arrived,
            None => self.at.mail.push(letter),
        }
    }

    /// Holds back the ready messages, except for the first `kept`.
    pub(super) fn hold_after(&mut self, kept: usize) {
        self.at.run.sent.split_off(kept).into_iter().for_each(|message| self.file(self.letter(message)));
    }

    pub(super) fn hold_all(&mut self) {
        self.hold_after(0);
    }

    pub(super) fn is_quiet(&self) -> bool {
        self.at.run.sent.is_empty()
    }

    pub(super) fn deliver(&mut self, letter: Letter) -> Option<Step> {
        self.file(Letter { has_arrived: true, ..letter });
        let step = self.act(letter.action, Age::Fresh)?;
        // A message that gets no answer is probably being counted.
        let duplicate = self.at.mix.duplicate / if step.sends { 4 } else { 1 };
        if step.changes && !self.scene.is_over && !letter.from.is_client() && self.dice.chance(duplicate) {
            self.act(letter.action, Age::Repeated);
        }
        if step.changes_log() && !self.scene.is_over && !self.is_ending && self.dice.chance(self.at.mix.straggler) {
            let is_older = |it: &Letter| it.action != letter.action && !it.from.is_client();
            self.echo_one(
                self.mail(&|it| (it.to, it.kind) == (letter.to, letter.kind) && is_older(it)),
                Awaited::Entry,
            );
        }
        let is_follower = ![self.scene.group[0], self.leader()].contains(&letter.to);
        if is_follower && step.sends && !self.is_ending && self.dice.chance(self.at.mix.amnesia) {
            self.restart(letter.to);
        }
        if self.at.notes.history.restarts_after_transfer && self.ends_transfer(letter) {
            self.at.notes.history.restarts_after_transfer = false;
            self.restart(letter.to);
        }
        Some(step)
    }

    /// Delivers messages until none is ready or the scene is over.
    pub(super) fn exchange(&mut self) {
        while !self.is_quiet() && !self.scene.is_over {
            let index = self.next_index();
            let message = self.at.run.sent.remove(index);
            let letter = self.letter(message);
            if letter.from == self.scene.group[0] {
                self.answer_stale(letter);
            }
            if self.scene.is_over || self.is_held(letter, index) {
                self.file(letter);
            } else {
                self.deliver(letter);
            }
            self.scene.is_over |= self.at.notes.now > self.scene.deadline;
            self.scene.is_over |= self.scene.stops_at_rare_message && self.should_stop_at_rare_message();
        }
    }

    fn next_index(&mut self) -> usize {
        let (count, is_in_turn) = (self.at.run.sent.len(), self.dice.chance(self.at.mix.in_turn));
        let first = if self.dice.chance(self.at.mix.shuffle) { self.dice.below(count) } else { 0 };
        let place = |node| self.scene.group.iter().position(|member| *member == node).filter(|_| is_in_turn);
        let turn = |Letter { from, to, .. }| place(to).map(|to| to.max(place(from).unwrap_or(0)));
        (first..count).chain(0..first).min_by_key(|index| turn(self.letter(self.at.run.sent[*index]))).unwrap_or(0)
    }

    fn lags(&mut self, letter: Letter) -> bool {
        match self.scene.lag {
            None => false,
            Some(Lag::Server(server)) => letter.to == server && self.known.broadcasts.contains(&letter.kind),
            Some(Lag::Logs) => {
                let host = self.at.run.host(letter.to);
                let number = self.cluster.step(host, letter.action, 0);
                self.observe(host, letter.action, number).changes_log()
            }
        }
    }

    /// The ready messages from `index` on are newer than the letter.
    fn is_held(&mut self, letter: Letter, index: usize) -> bool {
        let Letter { from, to, kind, .. } = letter;
        if !self.scene.group.contains(&to) || self.is_mute(from) || self.lags(letter) {
            return true;
        }
        let (mix, scene) = (&self.at.mix, &self.scene);
        let mut newer = self.at.run.sent[index..].iter().map(|message| self.letter(*message));
        let is_overtaken = scene.is_lossy && newer.any(|it| (it.from, it.to, it.kind) == (from, to, kind));
        let is_slow = scene.goal == Goal::Answer && [Some((kind, None)), Some((kind, Some(to)))].contains(&mix.slow);
        (is_overtaken && self.dice.chance(mix.overtake))
            || (!self.is_ending && (is_slow || (scene.is_lossy && self.dice.chance(mix.hold))))
    }
}
