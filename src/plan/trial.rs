//! One run of a survey. It writes its own script as it goes, so that a link can replay it.

use super::deployment::Deployment;
use super::outage::Outage;
use crate::engine::node::{NodeId, Value};
use crate::engine::sim::{Advance, Command, Event, Moment, ScriptAction, ScriptEntry, Simulation};
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::i18n::naming::node_list;
use crate::i18n::plan::PlanWords;
use crate::protocols::with_protocol;
use crate::scenario::Settings;
use crate::session::views::viewable::{ClientNews, Viewable};
use std::sync::Arc;

/// A client is served steadily after this many answers.
const STEADY_WRITES: usize = 4;
/// The limit for an election or for the first writes, in timeouts.
const START_TIMEOUTS: u64 = 30;
/// After a crash, every server has noticed within this many timeouts.
const CRASH_TIMEOUTS: u64 = 3;
/// Across a cut, servers can depose each other again and again, so a trial watches for longer.
const CUT_TIMEOUTS: u64 = 8;

/// What an outage did to one run.
#[derive(Clone, Debug)]
pub(super) struct TrialResult {
    pub seed: u64,
    pub leader: NodeId,
    pub script: Vec<ScriptEntry>,
    pub outage_tick: u64,
    pub end_tick: u64,
    /// By client.
    pub clients: Vec<ClientResult>,
    /// The clients whose sessions the cluster ended.
    pub expired: Vec<NodeId>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct ClientResult {
    pub is_down: bool,
    pub write_before: u64,
    /// The longest wait for a write, and the time of a write in the end. `None` if the client is not served again.
    pub served: Option<(u64, u64)>,
}

impl TrialResult {
    pub fn goes_on(&self) -> bool {
        self.clients.iter().any(|client| client.served.is_some())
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
    fn suffer(&self, outage: &Outage, deployment: &Deployment) -> TrialResult;
}

/// Starts a cluster whose leader is in the site of `wanted`. Returns `None` if that fails or a client gets no answers.
pub(super) fn steady(deployment: &Deployment, wanted: NodeId, seed: u64) -> Option<Box<dyn AnyTrial>> {
    let settings = Settings { seed, ..deployment.settings.clone() };
    with_protocol!(settings.protocol, P => Some(Box::new(Trial::<P>::led_by(wanted, &settings, deployment)?)))
}

#[derive(Clone)]
struct Trial<P: Viewable> {
    simulation: Simulation<P>,
    script: Vec<ScriptEntry>,
    /// The first tick that has not been played.
    tick: u64,
    /// The ticks at which each client got its answers.
    answers: Vec<Vec<u64>>,
    expired: Vec<NodeId>,
    /// The time of each client's write in the steady cluster.
    steady_writes: Vec<u64>,
}

impl<P: Viewable> Trial<P> {
    fn led_by(wanted: NodeId, settings: &Settings, deployment: &Deployment) -> Option<Self> {
        let mut start = Self {
            simulation: Simulation::new(P::config(settings), Arc::new(settings.setup())),
            script: Vec::new(),
            tick: 0,
            answers: vec![Vec::new(); settings.client_count.into()],
            expired: Vec::new(),
            steady_writes: Vec::new(),
        };
        start.give(deployment.network.iter().cloned());
        let site = deployment.sites.iter().find(|site| site.has(wanted))?;
        let mut by_timer = start.clone();
        by_timer.give(
            Some(Command::Fire { node: wanted, crash_after: None }).filter(|it| start.simulation.refusal(it).is_none()),
        );
        let by_timer = by_timer.settled();
        let leads_in_site = |trial: &Self| trial.simulation.leader().is_some_and(|leader| site.has(leader));
        if by_timer.as_ref().is_some_and(|trial| trial.simulation.leader() == Some(wanted)) {
            return by_timer;
        }
        start.elect_by_history(wanted, &deployment.voters);
        start.settled().filter(leads_in_site).or(by_timer.filter(leads_in_site))
    }

    /// Makes `wanted` win an election that ranks servers by their history and then by their numbers. It takes part in
    /// a first majority, and so has a newer history than the others in a second one.
    fn elect_by_history(&mut self, wanted: NodeId, voters: &[NodeId]) {
        let clients = self.clients();
        let others: Vec<_> = voters.iter().copied().filter(|voter| *voter != wanted).collect();
        let (first, fresh) = others.split_at(voters.len() / 2);
        self.give(fresh.iter().copied().chain(clients.clone()).map(Command::Crash));
        self.await_leader();
        let mut down = fresh;
        if self.simulation.leader() != Some(wanted) {
            // Two majorities of an even number of voters share two of them.
            down = &first[first.len().min(1 - voters.len() % 2)..];
            self.give(down.iter().copied().map(Command::Crash).chain(fresh.iter().copied().map(Command::Restart)));
            self.await_leader();
        }
        self.give(down.iter().copied().chain(clients).map(Command::Restart));
        self.play(2 * self.timeout());
    }

    fn await_leader(&mut self) {
        self.play_until(START_TIMEOUTS, |trial| trial.simulation.leader().is_some());
        self.play(self.timeout());
    }

    fn settled(mut self) -> Option<Self> {
        // The first answer includes the wait for a leader.
        let is_steady = |trial: &Self| trial.answers.iter().all(|ticks| ticks.len() > STEADY_WRITES);
        self.play_until(START_TIMEOUTS, is_steady);
        if !is_steady(&self) || self.simulation.leader().is_none() {
            return None;
        }
        self.steady_writes = self.clients().map(|client| self.lone_write_time(client)).collect();
        Some(self)
    }

    fn clients(&self) -> impl Iterator<Item = NodeId> + Clone + use<P> {
        NodeId::clients(self.answers.len() as u8)
    }

    fn timeout(&self) -> u64 {
        self.simulation.setup().timeout_ticks.into()
    }

    fn pause(&self) -> u64 {
        self.simulation.setup().load.map_or(0, |load| load.pause_ticks.into())
    }

    fn give(&mut self, commands: impl IntoIterator<Item = Command>) {
        let at = Some(Moment::at_tick(self.tick));
        self.script.extend(commands.into_iter().map(|command| ScriptEntry { at, act: ScriptAction::Command(command) }));
    }

    /// Plays one timeout after another, until the condition holds.
    fn play_until(&mut self, max_timeouts: u64, is_done: impl Fn(&Self) -> bool) {
        for _ in 0..max_timeouts {
            self.play(self.timeout());
            if is_done(self) {
                return;
            }
        }
    }

    fn play(&mut self, ticks: u64) {
        let end = self.tick + ticks;
        while let Some(advance) = self.simulation.advance(&self.script, Moment::after_tick(end - 1)) {
            if let Advance::Event(event) = advance {
                self.tick = event.moment.tick + 1;
                self.note(&event);
            }
        }
        self.tick = end;
    }

    fn note(&mut self, event: &Event<P>) {
        let Some(node) = event.node else { return };
        for news in event.performed.iter().filter_map(|performed| P::client_news(&performed.effect)) {
            match news {
                ClientNews::Answered => self.answers[node.index()].push(event.moment.tick),
                ClientNews::SessionEnded(client) => self.expired.push(client),
                ClientNews::MustRequest(request) => {
                    self.give([Command::Propose { node, value: Value::new_unchecked(request), crash_after: None }]);
                }
            }
        }
    }

    fn is_down(&self, client: NodeId) -> bool {
        self.simulation.world().running_node(client).is_none()
    }

    /// Returns the time of each write of a client, from its `first` answer on. A failed attempt adds to the next write.
    fn write_times(&self, client: NodeId, first: usize) -> Vec<u64> {
        self.answers[client.index()][first - 1..]
            .windows(2)
            .map(|pair| (pair[1] - pair[0]).saturating_sub(self.pause()))
            .collect()
    }

    /// Times a write in a copy of the run without the other clients, whose writes could queue ahead of it. If the
    /// client gets no more answers there, returns the time of its last write.
    fn lone_write_time(&self, client: NodeId) -> u64 {
        let mut copy = self.clone();
        copy.give(self.clients().filter(|other| *other != client && !self.is_down(*other)).map(Command::Crash));
        // The first of the two answers can still belong to a write that queued.
        let (wanted, end) = (self.answers[client.index()].len() + 2, self.tick + CUT_TIMEOUTS * self.timeout());
        while copy.answers[client.index()].len() < wanted && copy.tick < end {
            copy.play(self.pause().div_ceil(2));
        }
        copy.write_times(client, 1).pop().expect("a served client has had several answers")
    }

    /// Whether the client has had several answers since `before`, the last of them within `timeouts`.
    fn is_served(&self, client: NodeId, before: &Self, timeouts: u64) -> bool {
        let ticks = &self.answers[client.index()][before.answers[client.index()].len()..];
        ticks.len() > STEADY_WRITES && ticks.last().is_some_and(|last| last + timeouts * self.timeout() >= self.tick)
    }

    fn client_result(&self, client: NodeId, before: &Self) -> ClientResult {
        let after = self.write_times(client, before.answers[client.index()].len());
        let is_served = !self.is_down(client) && self.is_served(client, before, CUT_TIMEOUTS);
        ClientResult {
            is_down: self.is_down(client),
            write_before: self.steady_writes[client.index()],
            served: is_served.then(|| (after.iter().copied().max().unwrap_or(0), self.lone_write_time(client))),
        }
    }
}

impl<P: Viewable> AnyTrial for Trial<P> {
    fn suffer(&self, outage: &Outage, deployment: &Deployment) -> TrialResult {
        let mut trial = Self { expired: Vec::new(), ..self.clone() };
        let (settings, clients) = (&deployment.settings, self.clients());
        let watched =
            if matches!(outage, Outage::Cut(..) | Outage::Isolated(_)) { CUT_TIMEOUTS } else { CRASH_TIMEOUTS };
        let may_expire = settings.protocol.has_setting("session") && !matches!(outage, Outage::Server(_));
        let session = if may_expire { settings.negotiated_session_ticks().into() } else { 0 };
        trial.give(outage.commands());
        trial.play(watched * self.timeout() + session);
        let is_over = |trial: &Self| clients.clone().all(|it| trial.is_down(it) || trial.is_served(it, self, 2));
        if !is_over(&trial) {
            // A client may have to try every server, and wait a timeout for each.
            trial.play_until(CUT_TIMEOUTS + 2 * u64::from(settings.node_count), is_over);
        }
        let running = deployment.voters.iter().filter(|voter| !trial.is_down(**voter)).count();
        let serves = |trial: &Self| clients.clone().any(|it| trial.is_served(it, self, 2));
        if 2 * running > deployment.voters.len() && !serves(&trial) {
            // A majority is up, so its elections may only have been unlucky so far.
            trial.play_until(START_TIMEOUTS, is_over);
        }
        TrialResult {
            seed: self.simulation.setup().seed,
            leader: self.simulation.leader().expect("a steady cluster has a leader"),
            outage_tick: self.tick,
            end_tick: trial.tick,
            clients: clients.map(|client| trial.client_result(client, self)).collect(),
            script: trial.script,
            expired: trial.expired,
        }
    }
}
