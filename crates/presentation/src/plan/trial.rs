//! One run of a plan: it brings a leader to power, suffers one failure, and times the clients' writes.

use super::deployment::Deployment;
use super::failure::Failure;
use super::writers::Writers;
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::i18n::naming::node_list;
use crate::i18n::plan::PlanWords;
use paxos_engine::node::{Canonical, NodeId, Projection};
use paxos_engine::sim::{Command, DrawPurpose, ScriptEntry, draw};
use paxos_protocols::with_protocol;
use paxos_session::scenario::Settings;
use paxos_session::views::viewable::Viewable;

/// The limit for an election or for the first writes, in timeouts.
const START_TIMEOUTS: u64 = 30;
/// Within this many timeouts, every server has noticed a silent peer and acted on it.
const SILENCE_TIMEOUTS: u64 = 2;
/// Across a cut, servers that count terms can depose each other again and again, so a trial watches for longer.
const DEPOSING_TIMEOUTS: u64 = 8;

/// What a failure did to one run.
#[derive(Clone, Debug)]
pub(super) struct TrialResult {
    pub seed: u64,
    pub leader: NodeId,
    pub entries: Vec<ScriptEntry>,
    pub failure_tick: u64,
    pub end_tick: u64,
    /// By client.
    pub clients: Vec<ClientResult>,
    /// The clients whose sessions the cluster ended.
    pub expired: Vec<NodeId>,
    pub elections: usize,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct ClientResult {
    pub is_down: bool,
    /// Whether the failure, or its prelude, took the leader away from this client.
    pub lost_leader: bool,
    pub write_before: u64,
    /// The longest wait for a write, and the time of a write in the end. `None` if the client is not served again.
    pub served: Option<(u64, u64)>,
}

impl TrialResult {
    pub fn goes_on(&self) -> bool {
        self.clients.iter().any(|client| client.served.is_some())
    }

    pub fn leaves_out_a_client(&self) -> bool {
        self.goes_on() && self.clients.iter().any(|client| !client.is_down && client.served.is_none())
    }

    /// Whether a client lost its session although the cluster could still serve it.
    pub fn expires_a_survivor(&self) -> bool {
        self.expired.iter().any(|client| self.clients[client.index()].served.is_some())
    }

    /// Returns the caption at the end of the run.
    pub fn ending(&self, lang: Lang) -> String {
        let (words, all) = (PlanWords::of(lang), NodeId::clients(self.clients.len() as u8).zip(&self.clients));
        let unserved: Vec<_> = all.filter(|(_, it)| !it.is_down && it.served.is_none()).map(|(id, _)| id).collect();
        match self.clients.iter().filter_map(|client| client.served).max() {
            None => words.run_stops.to_owned(),
            Some((wait, _)) if unserved.is_empty() => fill(words.run_goes_on, &[("ticks", &wait)]),
            Some(_) => fill(words.run_leaves_out, &[("clients", &node_list(lang, &unserved))]),
        }
    }
}

/// A cluster that runs steadily.
pub(super) trait AnyTrial {
    /// With `outlasts_sessions`, the run goes on until the sessions of lost clients have expired.
    fn suffer(&self, failure: Failure, deployment: &Deployment, outlasts_sessions: bool) -> TrialResult;
}

/// Starts a cluster whose leader is in the site of `wanted`. Returns `None` if that fails or a client gets no answers.
pub(super) fn steady(deployment: &Deployment, wanted: NodeId, seed: u64) -> Option<Box<dyn AnyTrial>> {
    let settings = Settings { seed, ..deployment.settings.clone() };
    with_protocol!(settings.protocol, P => Some(Box::new(Writers::<P>::led_by(wanted, &settings, deployment)?)))
}

impl<P: Viewable> Writers<P> {
    fn led_by(wanted: NodeId, settings: &Settings, deployment: &Deployment) -> Option<Self> {
        let mut start = Self::new(settings);
        start.give(deployment.network.iter().cloned());
        let site = deployment.sites.iter().find(|site| site.has(wanted))?;
        let mut by_timer = start.clone();
        by_timer.give(
            Some(Command::Fire { node: wanted, crash_after: None }).filter(|it| start.simulation.refusal(it).is_none()),
        );
        let by_timer = by_timer.settled(wanted, deployment);
        let leads_in_site = |trial: &Self| trial.simulation.leader().is_some_and(|leader| site.has(leader));
        if by_timer.as_ref().is_some_and(|trial| trial.simulation.leader() == Some(wanted)) {
            return by_timer;
        }
        start.elect_by_history(wanted, deployment);
        start.settled(wanted, deployment).filter(leads_in_site).or(by_timer.filter(leads_in_site))
    }

    /// Makes `wanted` win an election that ranks servers by their history and then by their numbers. It takes part in
    /// a first majority, and so has a newer history than the others in a second one.
    fn elect_by_history(&mut self, wanted: NodeId, deployment: &Deployment) {
        let (clients, voters) = (self.clients(), &deployment.voters);
        let others: Vec<_> = voters.iter().copied().filter(|voter| *voter != wanted).collect();
        let (first, fresh) = others.split_at(voters.len() / 2);
        self.give(fresh.iter().copied().chain(clients.clone()).map(Command::Crash));
        self.await_leader(deployment);
        let mut down = fresh;
        if self.simulation.leader() != Some(wanted) {
            // Two majorities of an even number of voters share two of them.
            down = &first[first.len().min(1 - voters.len() % 2)..];
            self.give(down.iter().copied().map(Command::Crash).chain(fresh.iter().copied().map(Command::Restart)));
            self.await_leader(deployment);
        }
        self.give(down.iter().copied().chain(clients).map(Command::Restart));
    }

    /// Also leaves the other servers the time to join that leader.
    fn await_leader(&mut self, deployment: &Deployment) {
        self.play(1);
        self.play_until(START_TIMEOUTS * self.timeout(), |trial| trial.simulation.leader().is_some());
        let has_real_timers = deployment.settings.timing().tick_time > 0;
        self.play(if has_real_timers { 500 + 10 * u64::from(deployment.longest_round_trip()) } else { self.timeout() });
    }

    fn settled(mut self, wanted: NodeId, deployment: &Deployment) -> Option<Self> {
        self.await_leader(deployment);
        for client in self.clients() {
            let servers = server_order(client, deployment, (self.simulation.setup().seed, wanted));
            P::connect_request(&servers).iter().for_each(|request| self.request(client, request));
        }
        // The first write includes the search for the leader, so only the second one counts.
        self.play(1);
        for client in self.clients().chain(self.clients()) {
            self.write_alone(client, START_TIMEOUTS * self.timeout(), deployment);
            if !self.is_served(client) {
                return None;
            }
        }
        self.simulation.leader().map(|_| self)
    }

    /// Lets the earlier writes reach every server first, so that none queues ahead of this one.
    fn write_alone(&mut self, client: NodeId, patience: u64, deployment: &Deployment) {
        self.play(deployment.longest_round_trip().into());
        self.write(client);
        self.play_until(patience, |trial| trial.is_served(client));
    }

    /// Applies the failure, and plays until every client that can be served is, or has waited too long.
    fn endure(&mut self, failure: Failure, deployment: &Deployment) {
        let hopeful: Vec<_> = self.clients().filter(|client| has_hope(*client, failure, deployment)).collect();
        let watched_until = self.tick + self.timeout() * watched_timeouts(failure, deployment, hopeful.is_empty());
        self.give(failure.commands());
        self.play(1);
        self.clients().for_each(|client| self.write(client));
        while self.tick < watched_until {
            self.play(self.timeout() / 2);
            self.clients().for_each(|client| self.write(client));
        }
        let is_over = |trial: &Self| hopeful.iter().all(|client| trial.is_served(*client));
        self.play_until(patience(deployment), is_over);
        if !hopeful.iter().any(|client| self.is_served(*client)) {
            // The elections may only have been unlucky so far.
            self.play_until(START_TIMEOUTS * self.timeout(), is_over);
        }
    }
}

impl<P: Viewable> AnyTrial for Writers<P> {
    fn suffer(&self, failure: Failure, deployment: &Deployment, outlasts_sessions: bool) -> TrialResult {
        let leader = self.simulation.leader().expect("a steady cluster has a leader");
        let mut trial = self.clone();
        if let Some(prelude) = failure.prelude() {
            trial.start_counting();
            trial.endure(prelude, deployment);
        }
        let failure_tick = trial.tick;
        let left_out: Vec<_> = self.clients().filter(|client| !trial.is_served(*client)).collect();
        trial.start_counting();
        trial.endure(failure, deployment);
        // Whether those clients keep their sessions depends on the length of the prelude, which is arbitrary.
        trial.expired.retain(|client| !left_out.contains(client));
        let is_served = |trial: &Self, client| !failure.stops(client) && trial.is_served(client);
        for client in self.clients() {
            if is_served(&trial, client) {
                trial.write_alone(client, patience(deployment), deployment);
            }
        }
        let result = |client| {
            let (writer, before) = (trial.writer(client), self.writer(client));
            ClientResult {
                is_down: failure.stops(client),
                lost_leader: !failure.connects(client, leader) || left_out.contains(&client),
                write_before: before.last_wait,
                served: writer.longest_wait.filter(|_| is_served(&trial, client)).map(|wait| (wait, writer.last_wait)),
            }
        };
        let clients: Vec<_> = self.clients().map(result).collect();
        let served = clients.iter().filter(|client| client.served.is_some()).count();
        if outlasts_sessions && deployment.has_sessions() && (1..clients.len()).contains(&served) {
            trial.play(u64::from(deployment.settings.negotiated_session_ticks()) + self.timeout() / 2);
        }
        let Self { entries, expired, elections, tick: end_tick, .. } = trial;
        let seed = self.simulation.setup().seed;
        TrialResult { seed, leader, entries, failure_tick, end_tick, clients, expired, elections }
    }
}

/// Returns the servers of the client's site, and then the others. Each part is in random order, as in the Java client.
fn server_order(client: NodeId, deployment: &Deployment, (seed, leader): (u64, NodeId)) -> Vec<NodeId> {
    let mut servers: Vec<_> = NodeId::all(deployment.settings.node_count).collect();
    servers.sort_by_key(|server| {
        let mut key = Projection::default();
        [client, *server, leader].iter().for_each(|id| id.project(&mut key));
        let is_near = deployment.sites.iter().any(|site| site.has(client) && site.has(*server));
        (!is_near, draw(seed, DrawPurpose::Chaos, &key))
    });
    servers
}

/// Whether the client reaches enough voters, directly or through another server. This only decides how long to wait.
fn has_hope(client: NodeId, failure: Failure, deployment: &Deployment) -> bool {
    let (settings, quorums) = (&deployment.settings, deployment.settings.effective_quorums());
    let reaches = |voter: &&NodeId| {
        NodeId::all(settings.node_count).any(|via| failure.connects(client, via) && failure.connects(via, **voter))
    };
    deployment.voters.iter().filter(reaches).count() >= quorums.phase1.min(quorums.phase2).into()
}

/// Returns for how long the clients keep writing, even if they are served at once.
fn watched_timeouts(failure: Failure, deployment: &Deployment, is_hopeless: bool) -> u64 {
    match failure {
        Failure::Cut(..) if !deployment.settings.protocol.has_setting("silent-cuts") => DEPOSING_TIMEOUTS,
        Failure::Cut(..) | Failure::IsolatedSite(_) | Failure::ReturningSite(_) => SILENCE_TIMEOUTS,
        _ => is_hopeless.into(),
    }
}

/// Returns how long a client may need for an election, and then for trying the servers that cannot answer.
fn patience(deployment: &Deployment) -> u64 {
    let settings = &deployment.settings;
    let (timeout, servers) = (u64::from(settings.timeout_ticks), u64::from(settings.node_count));
    4 * timeout
        + match settings.timing().deadline {
            // One round of the servers takes a session, and an expired session needs another round.
            _ if deployment.has_sessions() => 2 * u64::from(settings.negotiated_session_ticks()),
            0 => (4 + 2 * servers) * timeout,
            deadline => (2 + servers / 2) * u64::from(deadline),
        }
}
