//! Leader leases (*Paxos Made Live*, section 5.2, "master leases"; Gray and Cheriton, *Leases*, 1989).
//!
//! While a phase 2 quorum withholds promises from other candidates, no other server can become the leader. The leader's
//! state then includes every acknowledged write, so the leader can answer reads locally.
//!
//! The leader requests its lease in numbered rounds, with its heartbeats. A server that grants a round ignores other
//! candidates until its grant timer fires. The leader's timer starts earlier, at the first request for the round, and
//! is shorter by the maximum clock drift. It therefore fires first. This order is the only assumption about clocks (see
//! [`may_run_out`]). A restarted server has forgotten its grants and waits as if it had just made one.
//!
//! If a round expires without a quorum, the leader requests no more rounds until a quorum votes for one of its
//! proposals. This frees the few servers that still hear from the leader to help elect a new one.

use super::leader::Leader;
use super::server::{MultiPaxosRole, Server};
use super::{ClientCommand, Config, Message, MultiPaxos, Reason, StateMachine, Timer};
use paxos_engine::node::{Ballot, Canonical, Effects, NodeId, Projection, Renamed, Set, Variant};

/// A leader's lease.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug, Canonical, Renamed)]
pub struct Lease {
    /// The last round requested, starting at 1. Zero before the first request.
    pub asked: u32,
    /// The servers, including the leader, that have granted the last requested round. Cleared when the round expires.
    pub granted_by: Set<NodeId>,
    /// The last round granted by a quorum, or `None` once that round has expired.
    #[canonical(with = Projection::or_zero)]
    pub held: Option<u32>,
    /// Whether the leader still relies on an expired lease. Set only by the mistake [`Variant::LongLease`].
    pub overdue: bool,
}

/// A lease that a server has granted. It binds the server until the grant timer fires.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Canonical, Renamed)]
pub struct Grant {
    /// The leader's ballot, or `None` after a restart.
    pub ballot: Option<Ballot>,
    /// The highest round granted.
    pub round: u32,
}

impl Lease {
    /// Whether the leader has never asked for a lease.
    pub(super) fn is_unused(&self) -> bool {
        self.asked == 0
    }

    /// Returns whether the timer of `round` or an earlier round is running. An overdue lease does not count.
    fn runs_up_to(&self, round: u32) -> bool {
        (self.is_pending() && self.asked <= round) || (!self.overdue && self.held.is_some_and(|held| held <= round))
    }

    /// Returns whether the lease relies, or may come to rely, on a grant from `server`.
    fn relies_on(&self, server: NodeId) -> bool {
        self.is_pending() || (!self.overdue && self.held.is_some() && self.granted_by.contains(&server))
    }

    /// Returns whether the last round has expired and no lease is held.
    pub(super) fn has_failed(&self) -> bool {
        self.asked > 0 && self.granted_by.is_empty() && self.held.is_none()
    }

    /// Returns whether a round is still waiting for a quorum.
    fn is_pending(&self) -> bool {
        !self.granted_by.is_empty() && self.held != Some(self.asked)
    }
}

/// Returns the timer of a round. Two timers alternate because the held round and the next one overlap.
fn timer_of(round: u32) -> Timer {
    if round.is_multiple_of(2) { Timer::EvenLease } else { Timer::OddLease }
}

/// Returns whether the timer may fire now, given bounded clock drift. A grant timer may fire only after the leader's
/// timer for the same round.
pub(super) fn may_run_out<'a, S: StateMachine + 'a>(
    config: &Config,
    (id, timer): (NodeId, Timer),
    node: &dyn Fn(NodeId) -> Option<&'a MultiPaxos<S>>,
) -> bool {
    if timer != Timer::Grant || (config.drift && config.variants.has(Variant::NoLeaseMargin)) {
        return true;
    }
    let server = |id: NodeId| node(id).and_then(MultiPaxos::server);
    let Some(grant) = server(id).and_then(|server| server.grant) else { return true };
    let counts = |leader: NodeId| match server(leader).map(Server::role) {
        Some(MultiPaxosRole::Leader(leader)) => match grant.ballot {
            Some(ballot) => leader.ballot == ballot && leader.lease.runs_up_to(grant.round),
            // A restarted server has forgotten which rounds it granted, so consult the leader's state.
            None => leader.lease.relies_on(id),
        },
        _ => false,
    };
    !NodeId::all(config.servers).any(counts)
}

impl<S: StateMachine> Server<S> {
    /// Returns the grant that currently binds this server.
    pub fn grant(&self) -> Option<Grant> {
        self.grant
    }

    /// Starts a grant for an unknown leader, because a restarted server has forgotten its grants.
    pub(super) fn assume_granted(&mut self, out: &mut Effects<MultiPaxos<S>>) {
        self.grant = Some(Grant { ballot: None, round: 0 });
        out.explain(Reason::AssumesGranted);
        out.set_timer(Timer::Grant, 1);
    }

    /// Returns whether a lease forbids a promise to `candidate`. A leader is also bound by its own lease, because it
    /// counts itself in the granting quorum.
    pub(super) fn lease_blocks(&self, candidate: NodeId) -> bool {
        self.holds_lease() || self.grant.is_some_and(|grant| grant.ballot.is_none_or(|ballot| ballot.node != candidate))
    }

    pub(super) fn holds_lease(&self) -> bool {
        matches!(&self.role, MultiPaxosRole::Leader(leader) if leader.lease.held.is_some())
    }

    /// Returns the round to send with a heartbeat, and starts a new round if none is pending. After a failed round,
    /// returns `None` until a quorum responds again.
    pub(super) fn ask_for_lease(
        &mut self,
        config: &Config,
        is_quorum_heard: bool,
        out: &mut Effects<MultiPaxos<S>>,
    ) -> Option<u32> {
        let MultiPaxosRole::Leader(leader) = &mut self.role else { return None };
        // Reconfiguration disables leases, because the grants would have to form a quorum of the changing voters.
        if !config.lease || config.alpha.is_some() || (leader.lease.has_failed() && !is_quorum_heard) {
            return None;
        }
        if !leader.lease.is_pending() {
            leader.lease.asked = leader.lease.asked.saturating_add(1);
            leader.lease.granted_by = Set::default();
            out.explain(Reason::AsksForLease { ballot: leader.ballot, round: leader.lease.asked });
            out.set_timer(timer_of(leader.lease.asked), 1);
            self.count_grant(config, self.id, out);
        }
        let MultiPaxosRole::Leader(leader) = &self.role else { return None };
        Some(leader.lease.asked)
    }

    /// Grants a lease round until the grant timer fires. The leader's ballot must be at least this server's promise.
    ///
    /// A grant only withholds promises, which is always safe. The server persists the ballot because a restarted server
    /// waits for a possible grant to expire only if its disk is non-empty.
    pub(super) fn grant_lease(
        &mut self,
        config: &Config,
        ballot: Ballot,
        round: u32,
        out: &mut Effects<MultiPaxos<S>>,
    ) {
        if self.disk.promised < Some(ballot) {
            self.write(config, super::Write::Promised(ballot), out);
        }
        // A delayed heartbeat must not lower the granted round.
        let known = self.grant.filter(|grant| grant.ballot == Some(ballot)).map_or(0, |grant| grant.round);
        self.grant = Some(Grant { ballot: Some(ballot), round: round.max(known) });
        out.explain(Reason::Grants { ballot, round });
        out.set_timer(Timer::Grant, 1);
        out.send(ballot.node, Message::Granted { ballot, round });
    }

    /// Handles the expiry of the grant. The server may then give its promise to any candidate.
    pub(super) fn on_grant_expired(&mut self, out: &mut Effects<MultiPaxos<S>>) {
        self.grant = None;
        out.explain(Reason::GrantOver);
    }

    /// Handles a `Granted` message.
    pub(super) fn on_granted(
        &mut self,
        config: &Config,
        from: NodeId,
        (ballot, round): (Ballot, u32),
        out: &mut Effects<MultiPaxos<S>>,
    ) {
        let asks = |leader: &Leader| {
            leader.ballot == ballot && leader.lease.asked == round && !leader.lease.granted_by.is_empty()
        };
        match &self.role {
            MultiPaxosRole::Leader(leader) if asks(leader) && !leader.lease.granted_by.contains(&from) => {
                self.count_grant(config, from, out);
            }
            _ => out.explain(Reason::Stale { from }),
        }
    }

    fn count_grant(&mut self, config: &Config, from: NodeId, out: &mut Effects<MultiPaxos<S>>) {
        let MultiPaxosRole::Leader(leader) = &mut self.role else { return };
        let lease = &mut leader.lease;
        lease.granted_by.insert(from);
        let (have, need) = (lease.granted_by.len() as u8, config.quorums.phase2);
        if have < need {
            return out.explain(Reason::GrantCounted { from, have, need });
        }
        if lease.held != Some(lease.asked) {
            out.explain(Reason::HoldsLease { ballot: leader.ballot, round: lease.asked });
            if let Some(before) = lease.held.replace(lease.asked) {
                out.cancel_timer(timer_of(before));
            }
            lease.overdue = false;
        } else {
            out.explain(Reason::GrantCounted { from, have, need });
        }
    }

    /// Handles the expiry of a round at the leader.
    pub(super) fn on_lease_expired(&mut self, config: &Config, timer: Timer, out: &mut Effects<MultiPaxos<S>>) {
        let MultiPaxosRole::Leader(leader) = &mut self.role else { return };
        let lease = &mut leader.lease;
        let is_held = lease.held.is_some_and(|held| timer_of(held) == timer);
        if is_held && !lease.overdue && config.variants.has(Variant::LongLease) {
            lease.overdue = true;
            out.explain(Reason::Mistake(Variant::LongLease));
            return out.set_timer(timer, 2);
        }
        let round = if is_held { lease.held } else { Some(lease.asked) };
        if timer_of(lease.asked) == timer {
            lease.granted_by = Set::default();
        }
        out.explain(Reason::LeaseOver { ballot: leader.ballot, round: round.unwrap_or(0) });
        if !is_held && lease.overdue {
            return;
        }
        // Drop the held round. If a later round has expired, so has the held one, because both timers use the same
        // clock.
        if let Some(held) = lease.held.take().filter(|_| !is_held) {
            out.cancel_timer(timer_of(held));
        }
        lease.overdue = false;
    }

    /// Returns whether the leader may answer `command` from its local state, bypassing the log.
    ///
    /// The command must be read-only, and the leader must hold a lease and have applied every slot reported in phase 1.
    /// Its state then includes every acknowledged write.
    pub(super) fn may_read_locally(&self, config: &Config, command: &ClientCommand) -> bool {
        let holds = |leader: &Leader| leader.lease.held.is_some() && self.commit >= leader.reported_end;
        config.lease
            && S::only_reads(&command.operation)
            && matches!(&self.role, MultiPaxosRole::Leader(leader) if holds(leader))
    }

    /// Answers a read from the local state.
    pub(super) fn read(&self, command: ClientCommand, out: &mut Effects<MultiPaxos<S>>) {
        let answer = self.applied.machine().clone().apply(&command.operation);
        out.send(command.client, Message::Reply { sequence: command.sequence, answer });
        out.explain(Reason::Reads { command, commit: self.commit });
    }

    /// Cancels the lease timers when the leader steps down.
    pub(super) fn drop_lease(&self, out: &mut Effects<MultiPaxos<S>>) {
        let MultiPaxosRole::Leader(leader) = &self.role else { return };
        if leader.lease.asked > 0 {
            out.cancel_timer(Timer::OddLease);
            out.cancel_timer(Timer::EvenLease);
        }
    }
}
