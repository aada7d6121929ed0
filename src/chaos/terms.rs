//! What a scenario allows chaos to do, and what it demands of it.

use crate::protocol::zab::Election;
use crate::protocol::{NodeId, ProtocolName, Value};
use crate::scenario::{Scenario, Settings, What};
use crate::sim::{Command, MAX_SPAN_TICKS};

/// So many ballots a proposer may begin in vain after everything has healed.
///
/// Where a ballot can be finished within the timeout at all, one goes wrong only because another proposer overtakes it, and the next waits for up to
/// eight times as long as the first. That this goes on for so many ballots is not impossible, but nobody will see it happen.
const ATTEMPTS: u64 = 16;
/// So many elections may come to nothing after everything has healed: how long each waits is drawn, so that not all stand in each other's way.
const ELECTIONS: u64 = 16;
/// Who waits for a leader waits for up to so many timeouts.
const LONGEST_ELECTION: u64 = 2;
/// The range of a back-off doubles so often that it grows by this.
const LONGEST_BACKOFF: u64 = 8;
/// So many times the scenario's longest latency is the longest that chaos sets.
const WIDEST: u32 = 4;
/// So many different things clients of ZooKeeper ask for.
const OF_ZOOKEEPER: u32 = 10;
/// Fewer values than this could never disagree; and of what ZooKeeper does, all is to be seen.
fn least_values(protocol: ProtocolName) -> usize {
    if protocol == ProtocolName::ZooKeeper { OF_ZOOKEEPER as usize } else { 2 }
}

/// What holds for every run of a scenario.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Terms {
    settings: Settings,
    asked: Vec<NodeId>,
    values: Vec<Value>,
    wipes: u8,
    not_tried: Vec<String>,
}

impl Terms {
    /// The terms of a scenario: its cluster and network, but never moved by hand only; the nodes that it names as proposers and those
    /// that its body asks (of a log: every client), and the values that it asks for, with values of our own where it has fewer than those; and as many
    /// wiped disks as its `allow` and its body have. All else that its body does is left out.
    pub fn of(scenario: &Scenario) -> Self {
        let requests = scenario.requests();
        let mut asked = scenario.settings.asked();
        asked.extend(requests.iter().map(|(node, _)| *node));
        asked.sort_unstable();
        asked.dedup();
        let values = requests.into_iter().map(|(_, value)| value).collect();
        let own = own_of(scenario.settings.protocol);
        Self {
            settings: Settings { manual: false, beside: None, load: None, ..scenario.settings.clone() },
            values: filled_up(values, asked.len().max(least_values(scenario.settings.protocol)), own),
            asked,
            wipes: scenario.allowance().wipes,
            not_tried: not_tried(scenario),
        }
    }

    /// The settings of every run, but for the seed.
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// The nodes that clients ask; of a log, the clients, who are told what to ask for.
    pub fn asked(&self) -> &[NodeId] {
        &self.asked
    }

    /// What they ask for.
    pub fn values(&self) -> &[Value] {
        &self.values
    }

    /// How many disks a run may wipe.
    pub fn wipes(&self) -> u8 {
        self.wipes
    }

    /// What the scenario uses and no run of chaos does, in the scenario's keywords.
    pub fn not_tried(&self) -> &[String] {
        &self.not_tried
    }

    /// Is progress demanded? Not where an oracle elects: it names whom it will, and may never name one to all.
    pub fn demands_progress(&self) -> bool {
        self.settings.election != Election::Oracle
    }

    /// The longest that a message may be made to travel.
    pub fn widest_latency_ticks(&self) -> u32 {
        let longest = self.settings.latency.high_ticks().max(1);
        longest.saturating_mul(WIDEST).min(MAX_SPAN_TICKS)
    }

    /// The ticks within which progress is demanded once everything has healed, from when the last message that was slow has arrived. A decision: 16 times as
    /// long as a proposer gives a ballot and waits at most after a refusal. An answer: 16 times as long as a server waits for a leader at most, and as often as
    /// there are servers as long as a client waits before it asks the next.
    pub fn patience_ticks(&self) -> u64 {
        let Settings { timeout_ticks, backoff, node_count, .. } = &self.settings;
        let timeout_ticks = u64::from(*timeout_ticks);
        let demanded = match self.settings.protocol {
            ProtocolName::Synod => ATTEMPTS * (timeout_ticks + LONGEST_BACKOFF * u64::from(backoff.high_ticks())),
            ProtocolName::MultiPaxos | ProtocolName::Zab => {
                (ELECTIONS * LONGEST_ELECTION + u64::from(*node_count)) * timeout_ticks
            }
            // A client gives each server as long as a session may be silent.
            ProtocolName::ZooKeeper => {
                let session_ticks = u64::from(self.settings.negotiated_session_ticks());
                ELECTIONS * LONGEST_ELECTION * timeout_ticks + u64::from(*node_count) * session_ticks
            }
        };
        u64::from(self.widest_latency_ticks()) + demanded
    }
}

fn not_tried(scenario: &Scenario) -> Vec<String> {
    let settings = &scenario.settings;
    let (is_zookeeper, wipes) = (settings.protocol == ProtocolName::ZooKeeper, scenario.allowance().wipes);
    let fault = |what: &What| match what {
        What::Command(Command::Alter(_)) if !settings.signed => Some("alter".to_owned()),
        What::Command(Command::Pause { .. }) if !is_zookeeper => Some("pause".to_owned()),
        What::Command(Command::SetDisk { .. }) if !is_zookeeper => Some("set disk".to_owned()),
        What::Command(Command::Wipe(node)) if node.is_client() || wipes == 0 => Some(format!("wipe {node}")),
        _ => None,
    };
    let items = scenario.body.iter().chain(scenario.branches.iter().flat_map(|branch| &branch.body));
    let mut words: Vec<String> = items.filter_map(|item| fault(&item.what)).collect();
    words.extend(settings.load.map(|_| "load".to_owned()));
    words.extend(settings.beside.map(|beside| format!("beside {}", beside.word())));
    words.sort_unstable();
    words.dedup();
    words
}

/// Values of our own, by number: what can be decided, and what can be done.
fn own_of(protocol: ProtocolName) -> fn(u32) -> String {
    match protocol {
        ProtocolName::Synod => |number| format!("value{number}"),
        ProtocolName::MultiPaxos | ProtocolName::Zab => |number| format!("x={number}"),
        // Something of everything: nodes that stay and that go, what depends on others, who watches, and new sessions.
        ProtocolName::ZooKeeper => |number| match number % OF_ZOOKEEPER {
            1 => "create /a".to_owned(),
            2 => format!("set /a {number}"),
            3 => "create -e -s /a/e-".to_owned(),
            4 => "ls -w /a".to_owned(),
            5 => "multi create /a/m ; set /a m ; delete /a/m".to_owned(),
            6 => "sync /a".to_owned(),
            7 => "deleteall /a".to_owned(),
            8 => "connect".to_owned(),
            9 => "multi create /m ; create /m".to_owned(),
            _ => "get -w /a".to_owned(),
        },
    }
}

/// These values, each once, and then our own (`value1`, `value2` and so on) until there are so many.
fn filled_up(mut values: Vec<Value>, count: usize, own: fn(u32) -> String) -> Vec<Value> {
    values.sort_unstable();
    values.dedup();
    let own = (1..).filter_map(|number: u32| Value::new(&own(number)).ok());
    for value in own.take(values.len() + count) {
        if values.len() < count && !values.contains(&value) {
            values.push(value);
        }
    }
    values
}
