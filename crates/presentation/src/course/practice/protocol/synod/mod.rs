//! The cards of Paxos: how an acceptor answers, and which value a proposer must send.

mod acceptor;
mod history;
mod proposer;

use super::Practised;
use crate::course::practice::{Deck, Misconception, Rule};
use crate::i18n::rules;
use crate::i18n::words::synod::practice::SynodPracticeWords as Words;
use paxos_engine::node::Variant;
use paxos_engine::specs::ProtocolName;
use paxos_protocols::synod::Synod;

impl Practised for Synod {
    fn deck() -> Option<&'static Deck> {
        Some(&DECK)
    }
}

static DECK: Deck = Deck {
    chapter: 1,
    protocol: ProtocolName::Synod,
    rules: &[
        Rule { id: "lower-ballot", letter: 'a', statement: rules::LOWER_BALLOT, dealer: acceptor::of_lower_ballot },
        Rule { id: "report-vote", letter: 'b', statement: rules::PROMISE, dealer: acceptor::of_higher_prepare },
        Rule { id: "kept-promise", letter: 'c', statement: rules::REMEMBER, dealer: acceptor::after_restart },
        Rule { id: "vote-again", letter: 'd', statement: rules::VOTE, dealer: acceptor::of_higher_accept },
        Rule { id: "adopt", letter: 'e', statement: rules::OWN_VALUE, dealer: proposer::with_one_value },
        Rule { id: "highest-ballot", letter: 'f', statement: rules::ADOPT, dealer: proposer::with_two_values },
        Rule {
            id: "count-promises",
            letter: 'g',
            statement: rules::COUNT_PROMISES,
            dealer: proposer::without_majority,
        },
    ],
    misconceptions: &[
        &PROMISES_ANY,
        &VOTES_ANY,
        &FORGETS_PROMISE,
        &FORGETS_VOTE,
        &VOTES_ONCE,
        &NEEDS_PREPARE,
        &KEEPS_OWN_VALUE,
        &OLDEST_VOTE_WINS,
        &ANY_VOTE_WINS,
        &MOST_VOTES_WIN,
        &WAITS_FOR_ALL,
        &COUNTS_MESSAGES,
        &COUNTS_OLD_PROMISES,
    ],
};

static PROMISES_ANY: Misconception = Misconception {
    mistake: Some(Variant::PromiseUnchecked),
    lesson: "two-of-three",
    text: |lang| Words::of(lang).promises_any,
};
static VOTES_ANY: Misconception = Misconception {
    mistake: Some(Variant::AcceptUnchecked),
    lesson: "two-of-three",
    text: |lang| Words::of(lang).votes_any,
};
static FORGETS_PROMISE: Misconception = Misconception {
    mistake: Some(Variant::LosePromise),
    lesson: "kept-promise",
    text: |lang| Words::of(lang).forgets_promise,
};
static FORGETS_VOTE: Misconception = Misconception {
    mistake: Some(Variant::LoseVote),
    lesson: "after-a-crash",
    text: |lang| Words::of(lang).forgets_vote,
};
static VOTES_ONCE: Misconception =
    Misconception { mistake: None, lesson: "two-of-three", text: |lang| Words::of(lang).votes_once };
static NEEDS_PREPARE: Misconception =
    Misconception { mistake: None, lesson: "two-of-three", text: |lang| Words::of(lang).needs_prepare };
static KEEPS_OWN_VALUE: Misconception = Misconception {
    mistake: Some(Variant::IgnorePromises),
    lesson: "second-proposer",
    text: |lang| Words::of(lang).keeps_own_value,
};
static OLDEST_VOTE_WINS: Misconception = Misconception {
    mistake: Some(Variant::LowestBallotValue),
    lesson: "two-reports",
    text: |lang| Words::of(lang).oldest_vote_wins,
};
static ANY_VOTE_WINS: Misconception = Misconception {
    mistake: Some(Variant::AnyValue),
    lesson: "two-reports",
    text: |lang| Words::of(lang).any_vote_wins,
};
static MOST_VOTES_WIN: Misconception =
    Misconception { mistake: None, lesson: "two-reports", text: |lang| Words::of(lang).most_votes_win };
static WAITS_FOR_ALL: Misconception =
    Misconception { mistake: None, lesson: "second-proposer", text: |lang| Words::of(lang).waits_for_all };
static COUNTS_MESSAGES: Misconception = Misconception {
    mistake: Some(Variant::DuplicatePromise),
    lesson: "split-in-half",
    text: |lang| Words::of(lang).counts_messages,
};
static COUNTS_OLD_PROMISES: Misconception = Misconception {
    mistake: Some(Variant::StalePromises),
    lesson: "split-in-half",
    text: |lang| Words::of(lang).counts_old_promises,
};
