//! Drives a Raft cluster by hand, with the lines of a scenario.

use paxos_engine::node::Kind;
use paxos_engine::sim::MessageName;
use paxos_session::chaos::ChaosConfig;
use paxos_session::scenario::{Scenario, parse};
use paxos_session::{EventKind, Session};

/// Plays a Raft scenario whose lines may be separated by semicolons. Every command must be possible, and every
/// expectation must hold. Without a mistake, no property may break.
#[track_caller]
pub fn play(lines: &str) -> Session {
    let text = format!("paxos 1\nprotocol raft\n{}\n", lines.replace(';', "\n").replace('\'', "\""));
    let mut session = Session::new(parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}")));
    session.play_out();
    let may_break = !session.scenario().settings.variants.is_empty() || text.contains(" broken");
    for event in session.history().events() {
        let is_sound = !matches!(event.what, EventKind::Impossible(..)) && (may_break || event.newly_broken.is_empty());
        assert!(is_sound, "{}: {:?}", session.history().headline(&event), event.newly_broken);
    }
    for expected in session.expectations() {
        assert!(expected.held == Some(true), "{}, but found {:?}", expected.text, session.actual_values(&expected));
    }
    session
}

#[derive(Clone)]
pub struct Cluster {
    lines: String,
    in_flight: Vec<MessageName>,
}

impl Cluster {
    pub fn new(settings: &str) -> Self {
        Self { lines: format!("{settings}; manual"), in_flight: Vec::new() }
    }

    /// Returns a cluster in which n1 leads term 1 and all servers have its no-op.
    pub fn led_by_n1(settings: &str) -> Self {
        let mut cluster = Self::new(settings);
        cluster.run("fire n1 election").settle();
        cluster
    }

    #[track_caller]
    pub fn run(&mut self, lines: &str) -> &mut Self {
        self.lines += &format!("\n{lines}");
        self.in_flight = play(&self.lines).view_at(usize::MAX).messages.iter().map(|message| message.name).collect();
        self
    }

    pub fn session(&self) -> Session {
        play(&self.lines)
    }

    /// Checks expectations that are separated by semicolons.
    #[track_caller]
    pub fn expect(&mut self, facts: &str) -> &mut Self {
        self.run(&format!("expect {}", facts.replace(';', "; expect")))
    }

    /// Delivers the matching messages, and the matching messages that these cause.
    fn deliver(&mut self, matches: impl Fn(&MessageName) -> bool) -> &mut Self {
        for _ in 0..50 {
            let lines: Vec<_> =
                self.in_flight.iter().filter(|name| matches(name)).map(|name| format!("deliver {name}")).collect();
            if lines.is_empty() {
                return self;
            }
            self.run(&lines.join("\n"));
        }
        panic!("the messages never end:\n{}", self.lines);
    }

    pub fn settle(&mut self) -> &mut Self {
        self.deliver(|_| true)
    }

    /// Delivers all messages among these nodes, and loses the rest.
    pub fn settle_among(&mut self, nodes: &str) -> &mut Self {
        self.deliver(|name| is_among(name, nodes)).lose_all()
    }

    pub fn lose_all(&mut self) -> &mut Self {
        let lines: Vec<_> = self.in_flight.iter().map(|name| format!("drop {name}")).collect();
        self.run(&lines.join("\n"))
    }

    /// Lets the first of these servers ask the others for votes. A winner's first appends stay in flight.
    pub fn campaign(&mut self, servers: &str) -> &mut Self {
        self.lose_all().run(&format!("fire {} election", &servers[..2]));
        self.deliver(|name| is_among(name, servers) && name.label.kind != Kind::Append)
    }

    /// Delivers a new request to the client's server, which at first has the client's own number.
    pub fn request(&mut self, client: &str, operation: &str) -> &mut Self {
        self.run(&format!("propose {client} '{operation}'")).deliver(|name| name.label.kind == Kind::Request)
    }

    /// Returns how many messages of this kind were delivered.
    pub fn delivered(&self, kind: Kind) -> usize {
        let kind = format!(" {} ", kind.word());
        self.lines.lines().filter(|line| line.starts_with("deliver") && line.contains(&kind)).count()
    }

    pub fn is_sending(&self, kind: Kind) -> bool {
        self.in_flight.iter().any(|name| name.label.kind == kind)
    }
}

fn is_among(name: &MessageName, nodes: &str) -> bool {
    [name.from, name.to].iter().all(|end| nodes.contains(&end.to_string()))
}

pub fn scenario(lines: &str) -> Scenario {
    parse(&format!("paxos 1\nprotocol raft\n{}", lines.replace(';', "\n").replace('\'', "\""))).expect("a scenario")
}

/// Returns a cluster whose extensions are selected by the bits of `number`, with requests of every kind.
pub fn mixed_cluster(number: u64) -> ChaosConfig {
    let all = ["pre-vote", "check-quorum", "read-index", "lease; drift 10%", "snapshots 2", "batch 1"];
    let settings: Vec<_> = (0..).zip(all).filter(|(bit, _)| (number >> bit) & 1 == 1).map(|(_, line)| line).collect();
    let requests = ["x=1", "x=2", "x?", "+n4", "-n1", "-n2", ">n3"].map(|request| format!("propose c1 '{request}'"));
    ChaosConfig::of(&scenario(&format!(
        "nodes 4; members 3; clients 3; transfer; {}; {}",
        settings.join(";"),
        requests.join(";")
    )))
}
