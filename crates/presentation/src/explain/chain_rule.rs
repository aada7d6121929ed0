//! Names the rule that a chain shows at work, and the lesson that teaches it.

use super::chain::ChainWriter;
use crate::i18n::chain::RuleWords;
use crate::i18n::protocol::{Names, Reign};
use paxos_engine::node::Quorums;
use paxos_protocols::with_protocol;
use paxos_session::View;
use paxos_session::why::{Chain, Fact, Objection};

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Rule {
    pub text: &'static str,
    pub lesson: LessonName,
}

/// The chains load without the course, so they know a lesson's number themselves.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct LessonName {
    pub id: &'static str,
    pub number: &'static str,
}

macro_rules! lessons {
    ($($name:ident: $id:literal $number:literal,)*) => {
        $(const $name: LessonName = LessonName { id: $id, number: $number };)*
        #[cfg(test)]
        const ALL: &[LessonName] = &[$($name),*];
    };
}

lessons! {
    MAJORITY: "two-of-three" "1.5",
    PROMISES: "second-proposer" "1.7",
    STORAGE: "kept-promise" "1.10",
    LIVELOCK: "two-proposers" "2.1",
    SLOTS: "many-commands" "2.2",
    LEADER_CHANGE: "leader-crash" "2.3",
    STALE_LEADER: "two-leaders" "2.5",
    ELECTION: "new-term" "3.1",
    SPLIT_VOTE: "one-vote" "3.2",
    LOG_MATCHING: "log-repair" "3.3",
    ELECTION_RESTRICTION: "who-may-lead" "3.4",
    OLD_TERMS: "three-copies" "3.5",
    BROADCAST: "one-write" "4.1",
    NEXT_LEADER: "next-leader" "4.4",
    TRUNCATION: "old-leader-returns" "4.5",
    STALE_READ: "read-after-write" "5.2",
    CONNECTION_LOSS: "connection-loss" "5.5",
    LOCK_HOLDER: "sleeping-holder" "6.2",
}

/// How much a rule says about a chain, from least to most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Weight {
    /// The protocol takes its ordinary course.
    Course,
    Conflict,
    /// The rule is the point of any chain in which it appears.
    Point,
}

impl ChainWriter {
    /// The rules speak of correct protocols with majorities, so other runs get none. `view` is any state of the run.
    pub fn rule(self, chain: &Chain, view: &View) -> Option<Rule> {
        let has_majorities = view.quorum_sizes == Quorums::majorities(view.voter_count);
        let is_ordinary =
            has_majorities && view.variants.is_empty() && with_protocol!(self.protocol, P => P::HAS_KNOWN_RULES);
        let steps = chain.links.iter().map(|link| &link.step).chain([&chain.outcome]);
        let facts = steps.map(|step| &step.fact).filter(|fact| is_ordinary || matches!(fact, Fact::Forgets { .. }));
        let rules = facts.filter_map(|fact| self.rule_of(fact, &chain.outcome.fact));
        rules.max_by_key(|(weight, ..)| *weight).map(|(_, text, lesson)| Rule { text, lesson })
    }

    fn rule_of(self, fact: &Fact, outcome: &Fact) -> Option<(Weight, &'static str, LessonName)> {
        use Weight::{Conflict, Course, Point};
        let words = RuleWords::of(self.lang);
        let reign = self.reign();
        let by_reign = |ballot, term, epoch| match reign {
            Reign::Ballot => ballot,
            Reign::Term => term,
            Reign::Epoch => epoch,
        };
        Some(match fact {
            Fact::Forgets { .. } => (Point, words.remember, STORAGE),
            Fact::CannotCommit(_) => (Point, words.own_term, OLD_TERMS),
            Fact::GrantsDespite { .. } if reign == Reign::Term => (Point, words.own_term, OLD_TERMS),
            Fact::Unknown(_) => (Point, words.chosen, MAJORITY),
            Fact::StillLeads(_) => (Point, words.two_leaders, STALE_LEADER),
            Fact::MissesExpiry | Fact::Expires(_) => (Point, words.expiry, LOCK_HOLDER),
            Fact::Reads { missed: Some(_), .. } if reign == Reign::Epoch => (Point, words.local_read, STALE_READ),
            Fact::Refuses { .. } if *outcome == Fact::Undecided => (Conflict, words.duel, LIVELOCK),
            Fact::Adopts { .. } => (Conflict, words.adopt, PROMISES),
            Fact::Unheard { .. } | Fact::Scattered { .. } => (Conflict, words.one_ballot, MAJORITY),
            Fact::Denies { objection: Objection::OlderLog { .. }, .. } => {
                (Conflict, words.newest_log, ELECTION_RESTRICTION)
            }
            Fact::Denies { objection: Objection::VotedFor(_), .. } => (Conflict, words.one_vote, SPLIT_VOTE),
            Fact::Discards(_) => (Conflict, words.overwritten, by_reign(STALE_LEADER, LOG_MATCHING, TRUNCATION)),
            Fact::Disconnected(_) => (Conflict, words.unknown, CONNECTION_LOSS),
            Fact::Prefers { is_newer: true, .. } => (Conflict, words.newest_history, NEXT_LEADER),
            Fact::Chosen { .. } => (Course, words.chosen, MAJORITY),
            Fact::Elected { .. } => (Course, words.elected, by_reign(LEADER_CHANGE, ELECTION, NEXT_LEADER)),
            Fact::Committed { .. } if reign != Reign::Term => {
                (Course, words.committed, by_reign(SLOTS, LOG_MATCHING, BROADCAST))
            }
            Fact::Committed { .. } => (Course, words.own_term, OLD_TERMS),
            _ => return None,
        })
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn each_lesson_has_its_number_in_the_course() {
        for name in super::ALL {
            let (chapter, lesson) = name.number.split_once('.').expect("two numbers");
            let [chapter, lesson] = [chapter, lesson].map(|number| number.parse::<usize>().expect("a number") - 1);
            assert_eq!(crate::course::chapters()[chapter].lessons[lesson].id, name.id);
        }
    }
}
