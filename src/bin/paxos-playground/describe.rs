//! Describes states and schedules in sentences.

use super::report::counted;
use paxos_playground::engine::node::{Ballot, NodeId, Slot, Value, Vote};
use paxos_playground::engine::search::Question;
use paxos_playground::engine::world::{CastVote, Property, Violation};
use paxos_playground::protocols::synod::Phase;
use paxos_playground::protocols::zab::LeaderPhase;
use paxos_playground::scenario::{Bilingual, Expectation, quoted};
use paxos_playground::session::{ChosenView, NodeView, RoleView, ServerView, Session, View};

/// Describes a client's last answer and its recent events.
fn client_answers(client: NodeId, run: &Session, position: usize) -> String {
    const MOST_EVENTS: usize = 5;
    let answer = match run.history().last_told(client, position) {
        None => format!("{client} has no answer"),
        Some(answer) => format!("{client} was told {}", or_nothing(answer.as_ref().map(value))),
    };
    let mut events: Vec<_> =
        run.history().recent_notifications(client, position).take(MOST_EVENTS).map(value).collect();
    events.reverse();
    if events.is_empty() { answer } else { format!("{answer}; its latest events: {}", events.join(", ")) }
}

/// Describes the actual state after `position` events, for the message about a failed expectation.
pub fn actual(expectation: &Expectation, run: &Session, position: usize) -> String {
    match (expectation, run.comparison()) {
        (Expectation::Beside(of_beside), Some(beside)) => actual(of_beside, beside, position),
        (Expectation::Told(client, _), _) => client_answers(*client, run, position),
        (Expectation::ToldTimes(client, text, _), _) => {
            format!("{client} was told that {}", counted(run.history().times_told(*client, text, position), "time"))
        }
        (Expectation::Answered(client, _), _) => match run.commands_answered(*client, position) {
            Some((answered, taken)) => format!("{client} has answers to {answered} of {taken} commands"),
            None => format!("{client} is down"),
        },
        (of_state, _) => actual_in_view(of_state, &run.view_at(position)),
    }
}

fn actual_in_view(expectation: &Expectation, view: &View) -> String {
    let node = |id: &NodeId| view.nodes.iter().find(|node| node.id == *id);
    match expectation {
        Expectation::Chosen(_) | Expectation::NothingChosen => chosen(view),
        Expectation::Learned(id, _) => node(id).map_or_else(String::new, learned),
        Expectation::Promised(id, _) => {
            let epochs = node(id).and_then(|node| node.server.as_ref()).and_then(|server| server.epochs);
            if let Some(epochs) = epochs {
                return format!("{id} has accepted epoch {}", epochs.accepted);
            }
            let ballot = node(id).and_then(|node| node.disk_promised);
            format!("{id} has promised {}", or_nothing(ballot.as_ref().map(Ballot::to_string)))
        }
        Expectation::Accepted(id, _) => {
            let accepted = node(id).and_then(|node| node.disk_vote.as_ref()).map(vote);
            format!("{id} has accepted {}", or_nothing(accepted))
        }
        Expectation::Leads(id, _) => node(id).map_or_else(String::new, leads),
        Expectation::Up(id, expected) => format!("{id} is {}", if *expected { "down" } else { "up" }),
        Expectation::Property(asked, _) => property(*asked, view),
        Expectation::Slot(slot, _) => chosen_in(*slot, view),
        Expectation::Applied(id, _) => server(*id, view, |server| format!("has applied {}", server.commit)),
        Expectation::Store(_, pair) if !pair.as_str().contains('=') => {
            "what a store holds is written as key and value: \"x=1\", or \"x=\" for nothing".to_owned()
        }
        Expectation::Store(id, pair) => server(*id, view, |server| {
            let key = pair.as_str().split('=').next().unwrap_or_default().trim();
            let held = match &server.tree {
                Some(held) => held.tree.node(key).and_then(|node| node.data.as_deref()),
                None => server.store.iter().find(|(known, _)| known.as_str() == key).map(|(_, held)| held.as_str()),
            };
            let held = held.map_or_else(|| "nothing".to_owned(), quoted);
            format!("holds {held} under {}", quoted(key))
        }),
        Expectation::Exists(id, path, expected) => {
            server(*id, view, |_| format!("has {} node {}", if *expected { "no" } else { "the" }, value(path)))
        }
        Expectation::Answered(..) | Expectation::ToldTimes(..) | Expectation::Told(..) | Expectation::Beside(_) => {
            unreachable!("these expectations are described from the history")
        }
    }
}

fn chosen_in(slot: Slot, view: &View) -> String {
    let all: Vec<String> = view
        .chosen
        .iter()
        .filter(|chosen| chosen.slot == slot)
        .map(|chosen| by_voters(&chosen.vote, &chosen.voters))
        .collect();
    let all = if all.is_empty() { "nothing is chosen".to_owned() } else { all.join(", and ") };
    format!("in slot {slot} {all}")
}

/// Describes a running server with `say`, or reports that the node is down or is not a server.
fn server(id: NodeId, view: &View, say: impl Fn(&ServerView) -> String) -> String {
    let node = view.nodes.iter().find(|node| node.id == id);
    match node.and_then(|node| node.server.as_ref()) {
        Some(server) if server.role.is_some() => format!("{id} {}", say(server)),
        Some(_) => format!("{id} is down"),
        None => format!("{id} is no server"),
    }
}

/// Lists the chosen values and their voters.
pub fn chosen(view: &View) -> String {
    if view.chosen.is_empty() {
        return "nothing is chosen".to_owned();
    }
    view.chosen.iter().map(|chosen| one_chosen(chosen, view)).collect::<Vec<_>>().join(", and ")
}

/// Describes one chosen value, with its slot if the protocol has a log.
pub fn one_chosen(chosen: &ChosenView, view: &View) -> String {
    let text = by_voters(&chosen.vote, &chosen.voters);
    if view.log.is_some() { format!("slot {}: {text}", chosen.slot) } else { text }
}

/// Formats a chosen vote as `"blue" is chosen in 1.n1 by n1 n2`.
pub fn by_voters(chosen: &Vote, voters: &[NodeId]) -> String {
    let voters: Vec<String> = voters.iter().map(NodeId::to_string).collect();
    format!("{} is chosen in {} by {}", value(&chosen.value), chosen.ballot, voters.join(" "))
}

/// Says that a property holds, or why it is broken.
pub fn property(asked: Property, view: &View) -> String {
    let judged = view.properties.iter().find(|judged| judged.property == asked);
    match judged.and_then(|judged| judged.breach.as_ref()) {
        None => format!("{} holds", asked.word()),
        Some(proof) => format!("{} is broken: {}", asked.word(), breach(proof)),
    }
}

fn breach(breach: &Violation) -> String {
    match breach {
        Violation::TwoChosen(one, other) => {
            format!("{}, and {}", by_voters(&one.vote, &one.voters), by_voters(&other.vote, &other.voters))
        }
        Violation::NeverAsked(chosen) => {
            format!("{}, and no client asked for it", by_voters(&chosen.vote, &chosen.voters))
        }
        Violation::TwoValues(one, other) => format!("{}, and {}", cast(one), cast(other)),
        Violation::Unsafe { vote, below, others, .. } => {
            let others: Vec<String> = others.iter().map(cast).collect();
            let because = if others.is_empty() { String::new() } else { format!(": {}", others.join(", ")) };
            format!("{}, while in {below} another value is chosen or still could be{because}", cast(vote))
        }
        Violation::Order(disorder) => disorder.to_string(),
        Violation::Promise(broken) => broken.to_string(),
        Violation::NotChosen { learned, votes } => {
            let votes: Vec<String> = votes.iter().map(cast).collect();
            let because = if votes.is_empty() { "nobody voted for it".to_owned() } else { votes.join(", ") };
            format!("{} has learned {}, which is not chosen: {because}", learned.node, value(&learned.value))
        }
        Violation::Stale { read, told } => {
            let (server, read_by, place) = (read.server, value(&read.value), read.place);
            format!(
                "{server} has answered {read_by} from the first {place} slots, when a client had been told of slot {}",
                told - 1
            )
        }
        Violation::TwoStates { place, servers: [one, other] } => {
            let entries = if *place == 0 { "entry".to_owned() } else { format!("{} entries", place + 1) };
            match one == other {
                true => format!(
                    "{one} has done the first {entries} of the log more than once, and has come to different states"
                ),
                false => {
                    format!("{one} and {other} have come to different states by doing the first {entries} of the log")
                }
            }
        }
        Violation::Skipped(done) => {
            let (server, entry) = (done.server, value(&done.transaction.value));
            format!("{server} has done {entry} in slot {} without what stands in the slot below", done.place)
        }
    }
}

fn cast(cast: &CastVote) -> String {
    format!("{} voted for {} in {}", cast.acceptor, value(&cast.vote.value), cast.vote.ballot)
}

fn learned(node: &NodeView) -> String {
    match &node.memory {
        None => format!("{} is down", node.id),
        Some(memory) => {
            let learned = memory.learned.as_ref().map(|(vote, _)| value(&vote.value));
            format!("{} has learned {}", node.id, or_nothing(learned))
        }
    }
}

fn leads(node: &NodeView) -> String {
    if let Some(server) = &node.server {
        let ballot = match &server.role {
            Some(RoleView::Leader(ballot, _)) => Some(ballot.to_string()),
            Some(RoleView::Leading(leading)) if leading.stage == LeaderPhase::Broadcast => {
                leading.ballot.map(|ballot| ballot.to_string())
            }
            _ => None,
        };
        return format!("{} leads {}", node.id, or_nothing(ballot));
    }
    let ballot = node.memory.as_ref().map(|memory| match &memory.phase {
        Phase::Preparing { ballot, .. } => Some(ballot.to_string()),
        Phase::Proposing { vote, .. } => Some(vote.ballot.to_string()),
        Phase::Idle | Phase::BackingOff { .. } => None,
    });
    match ballot {
        None => format!("{} is down", node.id),
        Some(ballot) => format!("{} leads {}", node.id, or_nothing(ballot)),
    }
}

fn vote(vote: &Vote) -> String {
    format!("{} {}", vote.ballot, value(&vote.value))
}

fn value(value: &Value) -> String {
    quoted(value.as_str())
}

fn or_nothing(what: Option<String>) -> String {
    what.unwrap_or_else(|| "nothing".to_owned())
}

/// Returns a closing caption for a counterexample whose violation is not visible in any single state.
pub fn closing_caption(question: &Question) -> Option<Bilingual> {
    let said = |en: &str, zh: &str| Some(Bilingual { en: Some(en.to_owned()), zh: Some(zh.to_owned()) });
    match question {
        Question::Holds(_) | Question::CanChoose(_) => None,
        Question::VotingStep => said(
            "This step casts a vote that Lamport's Voting specification does not allow (voting-step). Every property of states may hold yet.",
            "这一步投出了 Lamport 的 Voting 规约不允许的一票（voting-step）。关于状态的各条性质此时可能都还成立。",
        ),
        Question::CanDecide => said(
            "From here, no schedule that was tried leads to a decision: not with all nodes up, all links whole and fresh ballots either (can-decide).",
            "从这里出发，即使节点全部启动、链路全部恢复、提案编号不受限制，试过的调度也都达不成决议（can-decide）。",
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use paxos_playground::engine::world::{Chosen, LearnedValue};
    use paxos_playground::protocols::synod::ONLY_SLOT;

    /// Builds the violations directly, because a correct run never reaches them.
    #[test]
    fn violations_are_described() {
        let node = |number| NodeId::new(number).expect("a node");
        let vote = |value: &str| Vote {
            ballot: Ballot { round: 1, node: node(1) },
            value: Value::new(value).expect("a value"),
        };
        let cast = |acceptor, value| CastVote { slot: ONLY_SLOT, vote: vote(value), acceptor: node(acceptor) };
        let chosen = Chosen { slot: ONLY_SLOT, vote: vote("blue"), voters: vec![node(1), node(2)] };
        for (proof, expected) in [
            (Violation::NeverAsked(chosen), "\"blue\" is chosen in 1.n1 by n1 n2, and no client asked for it"),
            (
                Violation::NotChosen {
                    learned: LearnedValue { slot: ONLY_SLOT, value: vote("blue").value, node: node(3) },
                    votes: vec![cast(1, "blue")],
                },
                "n3 has learned \"blue\", which is not chosen: n1 voted for \"blue\" in 1.n1",
            ),
            (
                Violation::TwoValues(cast(1, "blue"), cast(2, "green")),
                "n1 voted for \"blue\" in 1.n1, and n2 voted for \"green\" in 1.n1",
            ),
        ] {
            assert_eq!(breach(&proof), expected);
        }
    }
}
