//! The blocks of pseudocode for Multi-Paxos.

use crate::explain::rules::Pseudocode;
use crate::i18n::Lang;
use crate::protocols::multipaxos::words::MultiPaxosRuleWords;

#[derive(Clone, Copy)]
pub(super) enum MultiPaxosRule {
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
}

impl Pseudocode for MultiPaxosRule {
    fn text(self, lang: Lang) -> &'static str {
        let words = MultiPaxosRuleWords::of(lang);
        match self {
            MultiPaxosRule::Begin => words.begin,
            MultiPaxosRule::Promise => words.promise,
            MultiPaxosRule::Lead => words.lead,
            MultiPaxosRule::Vote => words.vote,
            MultiPaxosRule::Count => words.count,
            MultiPaxosRule::Apply => words.apply,
            MultiPaxosRule::Heartbeat => words.heartbeat,
            MultiPaxosRule::Lease => words.lease,
            MultiPaxosRule::Voters => words.voters,
            MultiPaxosRule::Refused => words.refused,
            MultiPaxosRule::CatchUp => words.catch_up,
            MultiPaxosRule::Request => words.request,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::explain::rules::assert_rules_fit;

    #[test]
    fn rules_fit_the_panel() {
        assert_rules_fit(MultiPaxosRuleWords::all());
    }
}
