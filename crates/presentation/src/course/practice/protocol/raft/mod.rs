//! Raft's cards: which logs could win an election, and what a follower does with an append.

mod append;
mod election;
mod history;

use super::Practised;
use crate::course::practice::{Deck, Misconception, Rule};
use crate::i18n::rules;
use crate::i18n::words::raft::practice::RaftPracticeWords as Words;
use paxos_engine::node::Variant;
use paxos_engine::specs::ProtocolName;
use paxos_protocols::raft::Raft;

impl Practised for Raft {
    fn deck() -> Option<&'static Deck> {
        Some(&DECK)
    }
}

static DECK: Deck = Deck {
    chapter: 3,
    protocol: ProtocolName::Raft,
    rules: &[
        Rule { id: "last-term", letter: 'k', statement: rules::UP_TO_DATE, dealer: election::by_last_term },
        Rule { id: "log-length", letter: 'l', statement: rules::LONGER_LOG, dealer: election::by_length },
        Rule { id: "enough-votes", letter: 'm', statement: rules::ENOUGH_VOTES, dealer: election::without_newest_log },
        Rule { id: "old-term", letter: 'n', statement: rules::OLD_TERM, dealer: append::of_old_term },
        Rule { id: "consistency-check", letter: 'o', statement: rules::LOG_CHECK, dealer: append::without_match },
        Rule { id: "conflict", letter: 'p', statement: rules::CONFLICT, dealer: append::with_conflict },
        Rule { id: "matching-append", letter: 'q', statement: rules::NO_CONFLICT, dealer: append::without_conflict },
    ],
    misconceptions: &[
        &LONGER_WINS,
        &ANYBODY_WINS,
        &ONLY_NEWEST_WINS,
        &ANY_TERM_COUNTS,
        &NO_CHECK,
        &KEEPS_TAIL,
        &NEVER_DELETES,
        &ALWAYS_DELETES,
    ],
};

static LONGER_WINS: Misconception = Misconception {
    mistake: Some(Variant::VoteLongerLog),
    lesson: "three-copies",
    text: |lang| Words::of(lang).longer_wins,
};
static ANYBODY_WINS: Misconception = Misconception {
    mistake: Some(Variant::VoteAnyLog),
    lesson: "who-may-lead",
    text: |lang| Words::of(lang).anybody_wins,
};
static ONLY_NEWEST_WINS: Misconception =
    Misconception { mistake: None, lesson: "three-copies", text: |lang| Words::of(lang).only_newest_wins };
static ANY_TERM_COUNTS: Misconception =
    Misconception { mistake: None, lesson: "one-vote", text: |lang| Words::of(lang).any_term_counts };
static NO_CHECK: Misconception =
    Misconception { mistake: None, lesson: "log-repair", text: |lang| Words::of(lang).no_check };
static KEEPS_TAIL: Misconception =
    Misconception { mistake: None, lesson: "log-repair", text: |lang| Words::of(lang).keeps_tail };
static NEVER_DELETES: Misconception =
    Misconception { mistake: None, lesson: "log-repair", text: |lang| Words::of(lang).never_deletes };
static ALWAYS_DELETES: Misconception = Misconception {
    mistake: Some(Variant::TruncateAlways),
    lesson: "log-repair",
    text: |lang| Words::of(lang).always_deletes,
};
