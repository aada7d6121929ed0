//! Practice cards. The textbook's rules are written out again here, and read nothing but the card's English.

use crate::common::long::usual_or_long;
use paxos_presentation::course::chapters;
use paxos_presentation::course::practice::{
    Answer, CARDS_IN_ROUND, Card, Deck, Round, Row, Rule, STREAK_TO_FINISH, Standing, decks,
};
use paxos_presentation::i18n::Lang;
use paxos_session::scenario::{Scenario, format};
use paxos_session::{EventKind, Session};
use std::collections::{BTreeMap, BTreeSet};

/// A ballot's round and server.
type Ballot = (u32, u32);

fn rule(id: &str) -> &'static Rule {
    decks().flat_map(|deck| deck.rules).find(|rule| rule.id == id).expect("a rule")
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(' ').map(|word| word.trim_end_matches(['.', ',', '?', ':']))
}

fn ballots(text: &str) -> Vec<Ballot> {
    let ballot = |word: &str| word.split_once(".n").and_then(|(round, node)| round.parse().ok().zip(node.parse().ok()));
    words(text).filter_map(ballot).collect()
}

fn numbers(text: &str) -> Vec<u32> {
    words(text).filter_map(|word| word.parse().ok()).collect()
}

fn value(text: &str) -> Option<&str> {
    text.split(['“', '”']).nth(1)
}

fn spaced(terms: &[u32]) -> String {
    terms.iter().map(u32::to_string).collect::<Vec<_>>().join(" ")
}

/// Plays a run to its end, and returns its text.
fn play_out(scenario: Scenario) -> String {
    let text = format(&scenario);
    let mut session = Session::new(scenario);
    session.play_out();
    assert!(!session.history().events().any(|event| matches!(event.what, EventKind::Impossible(..))), "{text}");
    assert_eq!(session.expectations().iter().map(|it| it.held).collect::<Vec<_>>(), [Some(true)], "{text}");
    text
}

/// Checks a card's answer, and returns the kinds of answer that it has.
type Oracle = fn(&Card) -> Vec<&'static str>;

fn only_answer(card: &Card) -> (&Row, String) {
    let right: Vec<_> = card.choices.iter().filter(|choice| choice.is_right).collect();
    assert_eq!(right.len(), 1, "{card:?}");
    (&right[0].row, play_out(right[0].run(Lang::En)))
}

fn election(card: &Card) -> Vec<&'static str> {
    let ends: Vec<_> = card.choices.iter().map(|it| (it.row.terms.last().copied(), it.row.terms.len())).collect();
    let judge = |(choice, end): (&paxos_presentation::course::practice::Choice, _)| {
        let votes = ends.iter().filter(|other| *other <= end).count();
        assert_eq!(choice.is_right, votes >= 3, "{card:?}");
        let loses = play_out(choice.run(Lang::En)).contains(&format!("expect {} leads nothing", choice.row.label));
        assert_eq!(loses, !choice.is_right);
        ["no other vote", "one other vote", "wins narrowly", "wins with four", "wins with all"][votes - 1]
    };
    card.choices.iter().zip(&ends).map(judge).collect()
}

fn append(card: &Card) -> Vec<&'static str> {
    let [follower, append] = &card.facts[..] else { panic!("{card:?}") };
    let [term, slot, previous] = numbers(&append.text)[..] else { panic!("{card:?}") };
    assert_eq!(append.first_slot, slot as usize + 1);
    let mut log = follower.terms.clone();
    let mut kind = match log.get(slot as usize) {
        _ if term < numbers(&follower.text)[0] => "rejects the term",
        None => "rejects a gap",
        Some(own) if *own != previous => "rejects a mismatch",
        Some(_) => "keeps its log",
    };
    let accepts = !kind.starts_with("rejects");
    for (index, entry) in (append.first_slot..).zip(&append.terms).filter(|_| accepts) {
        if log.get(index).is_some_and(|own| own != entry) {
            log.truncate(index);
            kind = "overwrites";
        }
        if log.len() == index {
            log.push(*entry);
            kind = if kind == "overwrites" { kind } else { "extends" };
        }
    }
    let (row, run) = only_answer(card);
    assert_eq!((row.text.contains("accepts"), accepts.then_some(&row.terms)), (accepts, accepts.then_some(&log)));
    assert!(run.contains(&format!("expect {} log \"{}\"", follower.label, spaced(&log))), "{run}");
    vec![kind]
}

fn acceptor(card: &Card) -> Vec<&'static str> {
    let [state, request] = &card.facts[..] else { panic!("{card:?}") };
    let (promised, ballot) = (ballots(&state.text)[0], ballots(&request.text)[0]);
    let (row, run) = only_answer(card);
    let name = format!("{}.n{}", ballot.0, ballot.1);
    let (kind, verb, reported) = match (value(&request.text), value(&state.text)) {
        (None, _) if ballot < promised => ("refuses a prepare", "refuses", None),
        (Some(_), _) if ballot < promised => ("refuses an accept", "refuses", None),
        (None, None) => ("promises", "promises", None),
        (None, vote) => ("reports a vote", "promises", vote),
        (asked, None) => ("votes", "votes", asked),
        (asked, Some(_)) => ("votes again", "votes", asked),
    };
    assert_eq!((words(&row.text).nth(1), value(&row.text)), (Some(verb), reported), "{card:?}");
    let expectation = run.lines().find(|line| line.starts_with("expect")).expect("an expectation");
    assert_eq!(expectation.contains(&name), verb != "refuses", "{run}");
    vec![kind]
}

fn proposer(card: &Card) -> Vec<&'static str> {
    let ballot = ballots(&card.question)[0];
    let promises: Vec<_> = card.facts.iter().filter(|row| ballots(&row.text)[0] == ballot).collect();
    let servers: BTreeSet<_> = promises.iter().map(|row| &row.label).collect();
    let votes: BTreeMap<_, _> =
        promises.iter().filter_map(|row| ballots(&row.text).get(1).copied().zip(value(&row.text))).collect();
    let (kind, sent) = match votes.last_key_value() {
        _ if promises.len() < 3 => ("waits after an old promise", None),
        _ if servers.len() < 3 => ("waits after a copy", None),
        None => ("is free", value(&card.question)),
        Some((_, value)) if votes.values().all(|other| other == value) => ("adopts", Some(*value)),
        Some((_, value)) => ("adopts the highest", Some(*value)),
    };
    let (row, run) = only_answer(card);
    assert_eq!(value(&row.text), sent, "{card:?}");
    let vote = format!("accepted {}.n{} \"{}", ballot.0, ballot.1, sent.unwrap_or_default());
    assert_eq!(run.lines().any(|line| line.starts_with("expect") && line.contains(&vote)), sent.is_some(), "{run}");
    vec![kind]
}

/// Deals cards of these rules in turn. Each kind of answer must occur, and each rule's mistakes must be playable.
fn check_cards(count: u64, rules: &[&str], oracle: Oracle, kinds: usize) {
    let mut answers = BTreeMap::<_, u64>::new();
    let mut different = BTreeSet::new();
    let mut with_mistake = 0;
    for (seed, id) in (0..count).zip(rules.iter().cycle()) {
        let card = rule(id).deal(seed, Lang::En);
        oracle(&card).into_iter().for_each(|kind| *answers.entry(kind).or_default() += 1);
        let rows: Vec<_> = card.facts.iter().chain(card.choices.iter().map(|choice| &choice.row)).collect();
        assert!(rows.iter().all(|row| row.first_slot + row.terms.len() <= 7), "too wide for a phone: {card:?}");
        different.insert(format!("{} {rows:?}", card.question));
        for choice in card.choices.iter().filter(|choice| choice.has_mistaken_run()) {
            let mistake = choice.misconception.and_then(|it| it.mistake).expect("the mistake's misconception");
            let run = play_out(choice.mistaken_run(Lang::En).expect("a run"));
            assert!(run.contains(&format!("variant {}", mistake.word())), "{run}");
            assert!(!run.ends_with(format(&choice.run(Lang::En)).rsplit("caption").next().expect("an end")), "{run}");
        }
        with_mistake += u64::from(card.choices.iter().any(|choice| choice.has_mistaken_run()));
    }
    println!("{answers:?}, {} different cards, {with_mistake} with a mistake of the bug lab", different.len());
    assert_eq!(answers.len(), kinds, "{answers:?}");
    assert!(2 * different.len() as u64 > count, "only {} different cards", different.len());
}

const KINDS: [(&[&str], Oracle, usize); 4] = [
    (&["last-term", "log-length", "enough-votes"], election, 5),
    (&["old-term", "consistency-check", "conflict", "matching-append"], append, 6),
    (&["lower-ballot", "report-vote", "kept-promise", "vote-again"], acceptor, 6),
    (&["adopt", "highest-ballot", "count-promises"], proposer, 5),
];

#[test]
fn the_answer_follows_from_the_card_and_happens_in_its_run() {
    let tested: BTreeSet<_> = KINDS.iter().flat_map(|(rules, ..)| *rules).copied().collect();
    assert_eq!(tested, decks().flat_map(|deck| deck.rules).map(|rule| rule.id).collect());
    KINDS.into_iter().for_each(|(rules, oracle, kinds)| check_cards(usual_or_long(100, 1_000), rules, oracle, kinds));
}

#[test]
fn every_misconception_is_met_and_has_a_lesson() {
    for deck in decks() {
        let cards = deck.rules.iter().flat_map(|rule| (0..30).map(move |seed| rule.deal(seed, Lang::En)));
        let met: BTreeSet<_> =
            cards.flat_map(|card| card.choices).filter_map(|it| Some(it.misconception?.text(Lang::En))).collect();
        assert_eq!(met, deck.misconceptions.iter().map(|it| it.text(Lang::En)).collect());
        let chapter = chapters().iter().find(|chapter| Deck::of(chapter) == Some(deck)).expect("a chapter");
        let mut lessons = deck.rules.iter().map(Rule::lesson).chain(deck.misconceptions.iter().map(|it| it.lesson()));
        assert!(lessons.all(|lesson| chapter.lessons.contains(lesson)));
    }
    assert!(chapters().iter().all(|chapter| chapter.offers_practice() == Deck::of(chapter).is_some()));
}

#[test]
fn the_language_changes_only_the_words() {
    for rule in decks().flat_map(|deck| deck.rules) {
        let [en, zh] = Lang::ALL.map(|lang| rule.deal(7, lang));
        assert_eq!(en.right_answer(), zh.right_answer());
        assert_ne!(en.question, zh.question);
        assert!(!format!("{} {}", zh.question, zh.reason).contains('{'));
        assert!(en.choices[0].run(Lang::En).commands().eq(zh.choices[0].run(Lang::Zh).commands()));
    }
}

fn new_round(seed: u32, standing: impl Fn(&Rule) -> Standing) -> Vec<&'static str> {
    Round::new(decks().next().expect("a deck"), seed, standing).rules().iter().map(|rule| rule.id).collect()
}

#[test]
fn missed_rules_come_first_and_finished_ones_last() {
    let done = Standing::Right(STREAK_TO_FINISH);
    for seed in 0..20 {
        assert_eq!(BTreeSet::from_iter(new_round(seed, |_| Standing::Right(0))).len(), CARDS_IN_ROUND);
        assert_eq!(BTreeSet::from_iter(new_round(seed, |_| done)).len(), CARDS_IN_ROUND);
        let round = new_round(seed, |rule| match rule.id {
            "adopt" => Standing::Missed,
            "vote-again" => Standing::Right(2),
            _ => done,
        });
        assert_eq!(round[..4], ["adopt", "vote-again", "adopt", "adopt"]);
    }
}

#[test]
fn a_rule_is_done_after_three_right_answers_in_a_row() {
    let after = |answers: &[bool]| answers.iter().copied().fold(Standing::Right(0), Standing::after);
    assert!(!after(&[true, true, false, true, true]).is_done());
    assert!(after(&[false, true, true, true]).is_done());
    assert_eq!(after(&[true, true, true, false]), Standing::Missed);
}

#[test]
fn an_address_holds_a_round_and_its_answers() {
    for deck in decks() {
        let mut round = Round::new(deck, 0xbeef, |_| Standing::Right(0));
        round.answers = vec![Answer::only(0), Answer::only(1)];
        let address = format!("https://example.org/#{}", round.address());
        assert_eq!(Deck::of_address(&address), Some(deck));
        assert_eq!(Round::parse(address.rsplit('/').next().expect("a round")), Some(round));
    }
    for text in ["r2.1.abcde", "r1.x.abcde", "r1.1.abcd", "r1.1.abcdk", "r1.1.abcde.1.1.1.1.1.1", "r1.1.abcde.999", ""]
    {
        assert_eq!(Round::parse(text), None, "{text}");
    }
    assert!(Round::parse("r1.1.abcde.3").expect("a round").answered_cards(Lang::En).is_none());
}

/// Learners have handed in rounds as seeds. If this fails, keep the old dealers for `r1`, and add `r2`.
#[test]
fn released_seeds_deal_the_same_cards() {
    let dealt = |rule: &'static Rule| {
        let cards = (0..8).map(|seed| rule.deal(seed, Lang::En));
        let text = cards.map(|card| format!("{:?}{}", card.right_answer(), card.choices[0].run(Lang::En).body.len()));
        text.flat_map(String::into_bytes).fold(0_u16, |sum, byte| sum.wrapping_mul(31).wrapping_add(byte.into()))
    };
    let sums: Vec<_> = decks().flat_map(|deck| deck.rules).map(dealt).collect();
    assert_eq!(sums, [35643, 64161, 7948, 28730, 41008, 40426, 25804, 30071, 45906, 30155, 19135, 28931, 1930, 31679]);
}
