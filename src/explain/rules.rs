//! Identifies the pseudocode rules and lines that explanations highlight.

use crate::i18n::Lang;
use crate::i18n::why::RuleWords;
use crate::protocols::log::words::LogRuleWords;
use crate::protocols::zab::words::ZabRuleWords;
use crate::protocols::zookeeper::words::ZooKeeperRuleWords;
use crate::protocols::zookeeper::words::recipes::RecipeWords;

/// A block of pseudocode. The variants without data describe single-decree Paxos and faults.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Rule {
    /// A client's request arrives.
    Request,
    /// Phase 1a.
    Begin,
    /// Phase 1b.
    Promise,
    /// Phase 2a.
    Propose,
    /// Phase 2b.
    Vote,
    /// A learner counts votes.
    Learn,
    /// A learner receives a `Chosen` message.
    Told,
    /// A proposer receives a refusal.
    Refused,
    Timer,
    Crash,
    Restart,
    /// The faults that the network may cause.
    Network,
    Log(LogRule),
    Zab(ZabRule),
    ZooKeeper(ZooKeeperRule),
}

/// A rule of the ZooKeeper layer above Zab.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ZooKeeperRule {
    /// A server handles a session's request.
    Serve,
    /// The leader turns a request into a transaction.
    Prepare,
    /// A client connects to a server.
    Admit,
    /// The leader tracks and expires sessions.
    Track,
    /// The client library.
    Library,
    /// The lock and election recipes.
    Queue,
    /// The barrier recipe.
    Barrier,
    /// The recipe that takes an item from a queue.
    TakeFrom,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ZabRule {
    /// Phase 0: a server looks for a leader.
    Look,
    /// Phase 0: a vote arrives.
    Vote,
    /// Phase 0: a server reports that it already leads or follows.
    Settled,
    /// Phase 1, at a leader.
    Discover,
    /// Phase 1, at a learner.
    Accept,
    /// Phase 2, at a leader.
    Synchronize,
    /// Phase 2, at a learner.
    Take,
    /// Phase 3: the primary receives a request.
    Broadcast,
    /// Phase 3: a follower receives a proposal.
    Log,
    /// Phase 3: the primary receives an acknowledgement.
    Commit,
    /// A server delivers committed transactions.
    Deliver,
    /// Failure detection.
    Ping,
    /// The guarantees of a connection.
    Connection,
}

/// A rule of Multi-Paxos.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LogRule {
    /// Phase 1a.
    Begin,
    /// Phase 1b.
    Promise,
    /// A candidate becomes leader.
    Lead,
    /// Phase 2b.
    Vote,
    /// A leader counts votes.
    Count,
    /// A server applies chosen entries.
    Apply,
    /// A leader sends heartbeats and followers receive them.
    Heartbeat,
    /// A leader asks for a lease.
    Lease,
    /// A command changes the set of voters.
    Voters,
    /// A ballot is refused.
    Refused,
    /// A lagging server fetches missing entries.
    CatchUp,
    /// A server receives a request.
    Request,
    /// A client sends and retries requests.
    Client,
    /// A server ignores an outdated or redundant message.
    PassOver,
}

/// One line of a rule's pseudocode.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RuleLine {
    pub rule: Rule,
    /// The line's index. Line 0 is the heading.
    pub line: u8,
}

impl Rule {
    /// Returns the pseudocode.
    pub fn text(self, lang: Lang) -> &'static str {
        let words = RuleWords::of(lang);
        match self {
            Rule::Request => words.rule_request,
            Rule::Begin => words.rule_begin,
            Rule::Promise => words.rule_promise,
            Rule::Propose => words.rule_propose,
            Rule::Vote => words.rule_vote,
            Rule::Learn => words.rule_learn,
            Rule::Told => words.rule_told,
            Rule::Refused => words.rule_refused,
            Rule::Timer => words.rule_timer,
            Rule::Crash => words.rule_crash,
            Rule::Restart => words.rule_restart,
            Rule::Network => words.rule_network,
            Rule::Log(rule) => rule.text(lang),
            Rule::Zab(rule) => rule.text(lang),
            Rule::ZooKeeper(rule) => rule.text(lang),
        }
    }
}

impl LogRule {
    fn text(self, lang: Lang) -> &'static str {
        let words = LogRuleWords::of(lang);
        match self {
            LogRule::Begin => words.begin,
            LogRule::Promise => words.promise,
            LogRule::Lead => words.lead,
            LogRule::Vote => words.vote,
            LogRule::Count => words.count,
            LogRule::Apply => words.apply,
            LogRule::Heartbeat => words.heartbeat,
            LogRule::Lease => words.lease,
            LogRule::Voters => words.voters,
            LogRule::Refused => words.refused,
            LogRule::CatchUp => words.catch_up,
            LogRule::Request => words.request,
            LogRule::Client => words.client,
            LogRule::PassOver => words.pass_over,
        }
    }
}

impl ZabRule {
    fn text(self, lang: Lang) -> &'static str {
        let words = ZabRuleWords::of(lang);
        match self {
            ZabRule::Look => words.look,
            ZabRule::Vote => words.vote,
            ZabRule::Settled => words.settled,
            ZabRule::Discover => words.discover,
            ZabRule::Accept => words.accept,
            ZabRule::Synchronize => words.synchronize,
            ZabRule::Take => words.take,
            ZabRule::Broadcast => words.broadcast,
            ZabRule::Log => words.log,
            ZabRule::Commit => words.commit,
            ZabRule::Deliver => words.deliver,
            ZabRule::Ping => words.ping,
            ZabRule::Connection => words.connection,
        }
    }
}

impl ZooKeeperRule {
    fn text(self, lang: Lang) -> &'static str {
        let words = ZooKeeperRuleWords::of(lang);
        match self {
            ZooKeeperRule::Serve => words.serve,
            ZooKeeperRule::Prepare => words.prepare,
            ZooKeeperRule::Admit => words.admit,
            ZooKeeperRule::Track => words.track,
            ZooKeeperRule::Library => words.library,
            ZooKeeperRule::Queue => RecipeWords::of(lang).rule_queue,
            ZooKeeperRule::Barrier => RecipeWords::of(lang).rule_barrier,
            ZooKeeperRule::TakeFrom => RecipeWords::of(lang).rule_take,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_languages_have_the_same_lines() {
        let all = [
            Rule::Request,
            Rule::Begin,
            Rule::Promise,
            Rule::Propose,
            Rule::Vote,
            Rule::Learn,
            Rule::Told,
            Rule::Refused,
            Rule::Timer,
            Rule::Crash,
            Rule::Restart,
            Rule::Network,
        ];
        let log = [
            LogRule::Begin,
            LogRule::Promise,
            LogRule::Lead,
            LogRule::Vote,
            LogRule::Count,
            LogRule::Apply,
            LogRule::Heartbeat,
            LogRule::Lease,
            LogRule::Voters,
            LogRule::Refused,
            LogRule::CatchUp,
            LogRule::Request,
            LogRule::Client,
        ];
        let zab = [
            ZabRule::Look,
            ZabRule::Vote,
            ZabRule::Settled,
            ZabRule::Discover,
            ZabRule::Accept,
            ZabRule::Synchronize,
            ZabRule::Take,
            ZabRule::Broadcast,
            ZabRule::Log,
            ZabRule::Commit,
            ZabRule::Deliver,
            ZabRule::Ping,
            ZabRule::Connection,
        ];
        let zookeeper = [
            ZooKeeperRule::Serve,
            ZooKeeperRule::Prepare,
            ZooKeeperRule::Admit,
            ZooKeeperRule::Track,
            ZooKeeperRule::Queue,
            ZooKeeperRule::Barrier,
            ZooKeeperRule::TakeFrom,
            ZooKeeperRule::Library,
        ];
        let of_logs = log.map(Rule::Log).into_iter().chain(zab.map(Rule::Zab)).chain(zookeeper.map(Rule::ZooKeeper));
        for rule in all.into_iter().chain(of_logs) {
            assert_eq!(rule.text(Lang::En).lines().count(), rule.text(Lang::Zh).lines().count(), "{rule:?}");
            // Lines must fit the panel, because wrapping would destroy their indentation.
            for text in [Lang::En, Lang::Zh].into_iter().flat_map(|lang| rule.text(lang).lines()) {
                let cells: usize = text.chars().map(|c| if (c as u32) >= 0x2E80 { 2 } else { 1 }).sum();
                assert!(cells <= 42, "{text}");
            }
        }
    }
}
