//! The live cluster that *Just play* opens, and what it suggests trying.

use super::PageState;
use paxos_engine::node::{NodeId, Role, Value};
use paxos_engine::sim::{Command, Moment, Place};
use paxos_engine::specs::ProtocolName;
use paxos_i18n::Lang;
use paxos_i18n::actions::ActionLabels;
use paxos_i18n::navigation::LiveWords;
use paxos_session::edits::{Change, Edit};
use paxos_session::scenario::{Bilingual, Scenario, ScriptLine, Statement, parse};
use paxos_session::views::outline::{Mark, MarkKind, Outline};
use paxos_session::{ClientView, NodeView, Session, View};

/// A message takes under a second, which is just long enough to read it.
const SETTINGS: &str = "latency 6..9\ntimeout 100";
const CAST: &str = "acceptors A1 A2 A3\nproposers P1 P2\nlearners L";
/// The numbers of servers that the protocol's menu offers.
pub const SIZES: [u8; 3] = [3, 5, 7];
/// The duel's seed for each size. The first value wins, and the loss of one, two or three `accept` messages turns that.
const DUEL_SEEDS: [&str; 3] = ["seed 5", "seed 10", "seed 10"];
/// The flow has no room for more clients.
const MAX_CLIENTS: usize = 4;
const DUEL_TICKS: [u64; 2] = [0, 19];
/// Playback waits for a rival this long before the choice. The `accept` messages are then in flight.
const RIVAL_TICKS: u64 = 3;
/// The search for a moment at which a late proposal wins goes back this far from the choice.
const MAX_EARLIER_TICKS: u64 = 60;
const MAX_TRIED_DROPS: usize = 4;

/// A number of servers that is not among the [`SIZES`] becomes the first of them.
pub fn scenario(protocol: ProtocolName, servers: u8) -> Scenario {
    let size = SIZES.iter().position(|size| *size == servers).unwrap_or_default();
    let servers = SIZES[size];
    let seed = if protocol.keeps_log() { "" } else { DUEL_SEEDS[size] };
    let text = format!("paxos 1\nprotocol {}\nnodes {servers}\n{SETTINGS}\n{seed}", protocol.word());
    let [en, zh] = Lang::ALL.map(|lang| Some(LiveWords::of(lang).title.to_owned()));
    Scenario { title: Bilingual { en, zh }, ..parse(&text).expect("the settings suit every built-in protocol") }
}

/// Returns a live cluster of Paxos in which each node has one role.
pub fn with_roles() -> Scenario {
    let apart = parse(&format!("paxos 1\n{CAST}\n{SETTINGS}")).expect("a cast");
    Scenario { settings: apart.settings, ..scenario(ProtocolName::default(), SIZES[0]) }
}

/// Returns a walk-through without steps. Under Paxos, each node has one role.
pub fn walk_through(protocol: ProtocolName) -> Scenario {
    let cast = if protocol.keeps_log() { "nodes S1 S2 S3" } else { CAST };
    parse(&format!("paxos 1\nprotocol {}\n{cast}\nwalk-through", protocol.word())).expect("a cast")
}

/// Returns a live cluster in which two values compete, and the loss of one message turns the outcome.
pub fn duel(lang: Lang) -> Scenario {
    let mut scenario = scenario(ProtocolName::default(), SIZES[0]);
    let run = Session::new(scenario.clone());
    for (tick, (node, value)) in DUEL_TICKS.into_iter().zip(offers(&run.outline(), &run.view(), lang)) {
        let what = Statement::Command(Command::propose(node, value));
        scenario.body.push(ScriptLine { at: Some(Moment::at_tick(tick)), what, line: 0 });
    }
    scenario
}

pub fn may_add_client(page: &PageState) -> bool {
    let view = &page.shown.view;
    let clients = view.nodes.iter().filter(|node| node.id.is_client()).count();
    page.shown.facts.is_live && page.offer().has_menus && clients < MAX_CLIENTS
}

/// Returns the run with all its commands, and with one more client from the start.
pub fn with_another_client(run: &Session) -> Scenario {
    let mut scenario = run.to_scenario(false);
    scenario.settings.client_count += 1;
    scenario
}

/// A link keeps the title, so a live cluster stays one after a reload.
pub(super) fn is_live(scenario: &Scenario) -> bool {
    scenario.title.en.as_deref() == Some(LiveWords::of(Lang::EN).title) && !scenario.settings.is_manual()
}

/// Opens an example. A live log starts once it has a leader and has settled.
pub(crate) fn open(scenario: Scenario) -> Session {
    let skips_election = is_live(&scenario) && scenario.settings.protocol.keeps_log();
    let mut session = Session::new(scenario);
    let outline = skips_election.then(|| session.outline());
    if let Some(outline) = outline {
        let active = outline.history().and_then(|history| history.last_active(usize::MAX)).map(|(_, moment)| moment);
        let settled = outline.marks.iter().map(|mark| mark.moment).chain(active).max();
        session.play_to(settled.unwrap_or_default().tick);
    }
    session
}

/// Returns the commands to suggest for a log, best first. Some may be impossible. `request` is a new request.
pub fn suggestions(view: &View, request: Value) -> Vec<Command> {
    let (servers, clients) = view.nodes.split_at(view.node_count.into());
    let restart = servers.iter().find(|server| !server.up).map(|server| Command::Restart(server.id));
    // A console queues its lines, but any other client would refuse a second request.
    let is_busy = |client: &ClientView| client.waits_for.is_some() && client.program.is_none();
    let is_free = |node: &&NodeView| !node.client.as_ref().is_some_and(is_busy);
    let client = clients.first().filter(is_free).filter(|_| !matches!(view.undo, Some(Command::Propose { .. })));
    let propose = client.map(|client| Command::propose(client.id, request));
    // A second crash would stop the cluster.
    let crash = restart.is_none().then_some(Command::CrashPlace(Place::Leader));
    [propose, crash, restart].into_iter().flatten().collect()
}

fn proposals(outline: &Outline) -> impl Iterator<Item = (&Mark, NodeId, &Value)> {
    outline.marks.iter().filter_map(|mark| match &mark.kind {
        MarkKind::Step(Command::Propose { node, value, .. }) => Some((mark, *node, value)),
        _ => None,
    })
}

/// Returns the first choice of the run, which may lie ahead.
pub fn choice(outline: &Outline) -> Option<(&Mark, &Value)> {
    outline
        .marks
        .iter()
        .find_map(|mark| if let MarkKind::Decision(value) = &mark.kind { Some((mark, value)) } else { None })
}

/// Returns those of the duel's two proposals that the run still lacks.
pub fn offers(outline: &Outline, view: &View, lang: Lang) -> Vec<(NodeId, Value)> {
    let servers = || view.nodes[..view.node_count.into()].iter().filter(|server| server.is(Role::Proposer));
    let rivals = [servers().next(), servers().next_back()].into_iter().flatten().map(|server| server.id);
    let values = ActionLabels::of(lang).suggestions.split(' ').filter_map(|name| Value::new(name).ok());
    let is_new = |(node, value): &(NodeId, Value)| proposals(outline).all(|(_, by, made)| by != *node && made != value);
    rivals.zip(values).filter(is_new).collect()
}

/// Returns the moment at which playback waits for a second proposal.
pub(super) fn pause_for_rival(outline: &Outline) -> Option<Moment> {
    let (chosen, _) = choice(outline).filter(|_| proposals(outline).count() == 1)?;
    Some(Moment::after_tick(chosen.moment.tick.checked_sub(RIVAL_TICKS)?))
}

/// Returns the last proposal, if it has another value than the chosen one and comes after the choice.
pub fn late_proposal(outline: &Outline) -> Option<(&Mark, &Value)> {
    let (chosen, winner) = choice(outline)?;
    let (mark, _, value) = proposals(outline).last()?;
    (mark.position > chosen.position && value != winner).then_some((mark, value))
}

/// Returns the line of the last drop without which another value wins, and that value.
pub fn turning_drop(session: &Session) -> Option<(usize, Value)> {
    let outline = session.outline();
    let previewer = session.previewer()?;
    let commands = outline.history()?.commands();
    let mut drops = commands.iter().rev().filter(|it| it.message.is_some_and(|id| it.drops(id))).take(MAX_TRIED_DROPS);
    drops.find_map(|it| match previewer.preview(&Edit::Remove(it.line))?.change {
        Change::Replaces { now, .. } => Some((it.line, now)),
        _ => None,
    })
}

/// Returns the line of the late proposal, and the latest tick at which it wins. If it never does, that is tick 0.
pub(super) fn earlier_proposal(session: &Session) -> Option<(usize, u64)> {
    let outline = session.outline();
    let previewer = session.previewer()?;
    let (late, value) = late_proposal(&outline)?;
    let chosen = choice(&outline)?.0.moment.tick;
    let line = outline.history()?.commands().iter().find(|it| it.event + 1 == late.position)?.line;
    let wins = |tick: &u64| {
        let effect = previewer.preview(&Edit::Move(line, *tick));
        effect.is_some_and(|effect| matches!(effect.change, Change::Replaces { now, .. } if now == *value))
    };
    Some((line, (chosen.saturating_sub(MAX_EARLIER_TICKS)..=chosen).rev().find(wins).unwrap_or_default()))
}
