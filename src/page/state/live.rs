//! The live cluster that *Just play* opens, and the one thing that it suggests trying.

use paxos_engine::node::{NodeId, Value};
use paxos_engine::sim::{Command, ExtendedCommand, Place};
use paxos_engine::specs::ProtocolName;
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::navigation::LiveWords;
use paxos_session::scenario::{Bilingual, Scenario, parse};
use paxos_session::{NodeView, View};

/// A message takes under a second, which is just long enough to read it.
const SETTINGS: &str = "nodes 3\nlatency 6..9\ntimeout 100";

pub fn scenario(protocol: ProtocolName) -> Scenario {
    let start = if protocol.keeps_log() { "" } else { "at 0 propose n1 \"value1\"" };
    let text = format!("paxos 1\nprotocol {}\n{SETTINGS}\n{start}", protocol.word());
    let [en, zh] = Lang::ALL.map(|lang| Some(LiveWords::of(lang).title.to_owned()));
    Scenario { title: Bilingual { en, zh }, ..parse(&text).expect("the settings suit every built-in protocol") }
}

/// A link keeps the title, so a live cluster stays one after a reload.
pub(super) fn is_live(scenario: &Scenario) -> bool {
    scenario.title.en.as_deref() == Some(LiveWords::of(Lang::En).title) && !scenario.settings.manual
}

/// Returns the commands to suggest, best first. Some may be impossible, and there are none once every server knows
/// the one chosen value. `request` is a new value or request.
pub fn suggestions(view: &View, request: Value) -> Vec<Command> {
    let servers = &view.nodes[..view.node_count.into()];
    let restart = servers.iter().find(|server| !server.up).map(|server| Command::Restart(server.id));
    let wants = |node: &NodeView| node.memory.as_ref().is_some_and(|memory| memory.wants.is_some());
    let is_ignorant = |node: &NodeView| node.memory.as_ref().is_some_and(|memory| memory.learned.is_none());
    let is_first_proposal = view.chosen.is_empty() && servers.iter().filter(|server| wants(server)).count() == 1;
    // While messages are in flight, every server may be about to learn the value.
    let is_still = view.next_tick.is_none() || view.position == 0;
    let (victim, proposer): (Option<Command>, Option<NodeId>) = match view.log {
        Some(_) => {
            let has_asked = matches!(view.undo, Some(Command::Propose { .. }));
            let client = view.nodes.get(servers.len()).filter(|_| !has_asked);
            (Some(ExtendedCommand::Crash(Place::Leader).into()), client.map(|client| client.id))
        }
        None => (
            servers.iter().find(|server| wants(server) && is_first_proposal).map(|server| Command::Crash(server.id)),
            servers.iter().rfind(|server| is_ignorant(server) && is_still).map(|server| server.id),
        ),
    };
    let propose = proposer.map(|node| Command::Propose { node, value: request, crash_after: None });
    // A second crash would stop the cluster.
    [victim.filter(|_| restart.is_none()), propose, restart].into_iter().flatten().collect()
}
