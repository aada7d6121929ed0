//! Opens a link by replaying its run. A short link can stand for a million events, so the replay goes in slices.

use super::branches::BranchTree;
use super::branches::branch::Branch;
use super::comparison::ComparisonRun;
use super::record::frontier_digest;
use super::views::look_ahead::{LookAhead, work};
use super::views::outline::is_outlined;
use super::{Session, Slice};
use crate::scenario::link::{LinkError, RunLink, ShortAddress, decode};
use crate::scenario::{MAX_TICK, Scenario};
use paxos_engine::sim::{CommandError, Moment};
use std::rc::Rc;
use std::task::{Poll, ready};

/// A run restored from a link.
#[derive(Clone, Debug)]
pub struct OpenedLink {
    /// The replayed run, with the cursor at the link's moment.
    pub session: Session,
    /// Whether the replay matches the link's digest. If not, the link comes from a version that behaved differently.
    pub faithful: bool,
}

/// A link that is being opened.
pub struct LinkReplay {
    session: Session,
    by_hand: std::vec::IntoIter<bool>,
    /// How far each branch was played. A short address has none, and no digest.
    frontiers: Vec<Moment>,
    digest: Option<u64>,
    branch: usize,
    moment: Moment,
    opened_sections: usize,
    played_branches: usize,
    /// Known once the cursor is at the link's moment.
    faithful: Option<bool>,
    /// A copy of the shown branch, which plays on as far as its outline will reach.
    ahead: Option<Branch>,
}

impl LinkReplay {
    /// Takes a link, or the short address of a gallery run, such as `#duel` or `#duel/58-2`.
    ///
    /// # Errors
    /// Fails if the text is neither, or if the link is damaged, too large or from a newer version.
    pub fn new(link: &str) -> Result<Self, LinkError> {
        match ShortAddress::find(link) {
            Some(address) => Ok(Self::of_scenario(address.scenario()?, Vec::new(), address.moment)),
            None => decode(link).map(Self::of_link),
        }
    }

    pub(super) fn of_link(link: RunLink) -> Self {
        let replay = Self::of_scenario(link.scenario, link.by_hand, link.moment.unwrap_or_default());
        Self { frontiers: link.frontiers, digest: Some(link.digest), branch: link.branch, ..replay }
    }

    fn of_scenario(scenario: Scenario, by_hand: Vec<bool>, moment: Moment) -> Self {
        let mut by_hand = by_hand.into_iter();
        Self {
            session: Session::of_tree(BranchTree::of_body(&scenario, &mut by_hand), scenario),
            by_hand,
            frontiers: Vec::new(),
            digest: None,
            branch: 0,
            moment,
            opened_sections: 0,
            played_branches: 0,
            faithful: None,
            ahead: None,
        }
    }

    /// Returns the number of events that have been replayed so far.
    pub fn event_count(&self) -> usize {
        let own: usize = self.session.tree.branches().iter().map(Branch::event_count).sum();
        own + self.session.comparison().map_or(0, |other| other.branch().event_count())
    }

    /// Replays one slice. Returns whether [`Self::finish`] has nothing left to replay.
    pub fn advance(&mut self, slice: &mut Slice) -> bool {
        self.replay(slice).is_ready()
    }

    /// Like [`Self::advance`], but also plays all that the session's first outline needs.
    pub fn advance_for_outline(&mut self, slice: &mut Slice) -> bool {
        let Poll::Ready(outcome) = self.replay(slice) else { return false };
        let branch = self.session.branch();
        if outcome.is_err() || !is_outlined(branch) {
            return true;
        }
        let ahead = self.ahead.get_or_insert_with(|| branch.scratch_copy());
        LookAhead::new(&self.session, branch.frontier().tick).advance(ahead, work(branch), slice)
    }

    /// Replays the rest at once.
    ///
    /// # Errors
    /// Fails if the run has too many messages in flight.
    pub fn finish(mut self) -> Result<OpenedLink, LinkError> {
        let Poll::Ready(faithful) = self.replay(&mut Slice::endless()) else { unreachable!("the slice is endless") };
        if let Some(ahead) = self.ahead {
            self.session.tree.remember(&Rc::new(ahead));
        }
        Ok(OpenedLink { faithful: faithful?, session: self.session })
    }

    /// Returns whether the replay is faithful.
    fn replay(&mut self, slice: &mut Slice) -> Poll<Result<bool, LinkError>> {
        if self.faithful.is_none() {
            ready!(self.open_branches(slice))?;
            let tree = &mut self.session.tree;
            let branch = self.branch.min(tree.branches().len() - 1);
            ready!(play(tree.branch_at(branch), self.moment, slice))?;
            self.faithful = Some(self.digest.is_none_or(|digest| digest == frontier_digest(tree.branches())));
            tree.show(branch, self.moment);
            self.session.comparison = ComparisonRun::new(&self.session);
        }
        if let Some(mut other) = self.session.comparison.take() {
            let has_caught_up = crate::part::comparison(|| other.catch_up(&self.session, slice));
            self.session.comparison = Some(other);
            if !has_caught_up {
                return Poll::Pending;
            }
            self.session.sync_comparison();
        }
        Poll::Ready(Ok(self.faithful == Some(true)))
    }

    /// Opens each branch, and plays it exactly as far as the link records.
    fn open_branches(&mut self, slice: &mut Slice) -> Poll<Result<(), LinkError>> {
        let Session { scenario, tree, .. } = &mut self.session;
        while let Some(section) = scenario.branches.get(self.opened_sections) {
            if let Some(parent) = tree.parent_of(section) {
                ready!(play(tree.branch_at(parent), section.from, slice))?;
                tree.open_section(parent, section, &mut self.by_hand);
            }
            self.opened_sections += 1;
        }
        while self.played_branches < self.frontiers.len().min(tree.branches().len()) {
            let frontier = self.frontiers[self.played_branches];
            let branch = tree.branch_at(self.played_branches);
            // Opening a child may have played this branch further than the link records.
            branch.truncate_to(frontier);
            ready!(play(branch, frontier, slice))?;
            branch.play_to(frontier);
            self.played_branches += 1;
        }
        Poll::Ready(Ok(()))
    }
}

fn play(branch: &mut Branch, moment: Moment, slice: &mut Slice) -> Poll<Result<(), LinkError>> {
    let moment = Moment { tick: moment.tick.min(MAX_TICK), ..moment };
    if !branch.play_slice(moment, usize::MAX, slice) {
        return Poll::Pending;
    }
    Poll::Ready(match branch.timeline.limit() {
        // A link that was made at the limit ends there, and opens.
        Some(CommandError::TooManyMessages(limit)) if branch.frontier().tick < moment.tick => {
            Err(LinkError::TooManyMessages { limit })
        }
        _ => Ok(()),
    })
}

impl Session {
    /// Opens a link or a short address at once.
    ///
    /// # Errors
    /// See [`LinkReplay::new`] and [`LinkReplay::finish`].
    pub fn open(link: &str) -> Result<OpenedLink, LinkError> {
        LinkReplay::new(link)?.finish()
    }

    /// Like [`Session::open`] without short addresses, so that the checker's download needs no gallery.
    pub fn open_exact(link: &str) -> Result<OpenedLink, LinkError> {
        LinkReplay::of_link(decode(link)?).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::LinkOptions;
    use crate::scenario::parse;

    #[test]
    fn a_replay_gives_the_first_outline_a_head_start() {
        let mut run =
            Session::new(parse("paxos 1\nprotocol raft\nload 50 pause 5\nat 300 crash n1").expect("a scenario"));
        run.seek(Moment::after_tick(400));
        let link = run.link(LinkOptions { here: true, ..LinkOptions::default() }).expect("a link");
        let mut replay = LinkReplay::new(&link).expect("a link");
        while !replay.advance_for_outline(&mut Slice::default()) {}
        let [mut prepared, mut plain] = [replay.finish(), Session::open(&link)].map(|it| it.expect("a run").session);
        prepared.forget_order();
        plain.forget_order();
        let head_start = prepared.tree.remembered(&prepared.branch().lines).expect("a copy").event_count();
        assert!(head_start > plain.branch().event_count() && head_start >= plain.outline().event_count());
        assert_eq!(prepared.outline(), plain.outline());
    }
}
