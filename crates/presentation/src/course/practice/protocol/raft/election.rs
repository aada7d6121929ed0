//! Which of these five logs could win an election? Each server stands in a copy of the walk.

use super::{ANYBODY_WINS, LONGER_WINS, ONLY_NEWEST_WINS, Words};
use crate::course::practice::card::Film;
use crate::course::practice::walk::Walk;
use crate::course::practice::{Card, Choice, Row, Rule};
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::i18n::naming::node_list;
use paxos_engine::node::{Kind, LogEnd, NodeId};
use paxos_protocols::raft::Raft;
use paxos_session::chaos::SeededRng;
use std::collections::BTreeSet;

const HEAD: &str = "paxos 1\nprotocol raft\nnodes 5\nmanual";
const MAX_TERMS: usize = 4;
const MIN_DIFFERENT_LOGS: usize = 3;

/// Says whether a server makes the logs worth a card.
type Test = fn(&Walk<Raft>, NodeId) -> bool;

/// A log loses although it is longer than one that wins.
pub(super) fn by_last_term(rule: &'static Rule, dice: &mut SeededRng, lang: Lang) -> Option<Card> {
    let test: Test = |walk, server| loses_to(walk, server, |own, winner| own.length > winner.length);
    deal(rule, dice, lang, test).filter(|card| {
        card.choices.iter().any(|choice| choice.misconception.is_some_and(|it| it.mistake == LONGER_WINS.mistake))
    })
}

/// A log loses although it ends in the same term as one that wins.
pub(super) fn by_length(rule: &'static Rule, dice: &mut SeededRng, lang: Lang) -> Option<Card> {
    deal(rule, dice, lang, |walk, server| loses_to(walk, server, |own, winner| own.term == winner.term))
}

/// A log wins although two others are newer.
pub(super) fn without_newest_log(rule: &'static Rule, dice: &mut SeededRng, lang: Lang) -> Option<Card> {
    deal(rule, dice, lang, |walk, server| walk.likely_voters(server).len() + 1 == walk.majority())
}

fn loses_to(walk: &Walk<Raft>, server: NodeId, is_telling: fn(LogEnd, LogEnd) -> bool) -> bool {
    let mut winners = walk.servers().into_iter().filter(|other| walk.is_likely_to_win(*other));
    !walk.is_likely_to_win(server) && winners.any(|other| is_telling(walk.disk(server).end(), walk.disk(other).end()))
}

fn deal(rule: &'static Rule, dice: &mut SeededRng, lang: Lang, test: Test) -> Option<Card> {
    let walk = find_logs(dice, test)?;
    let words = Words::of(lang);
    let replay = |misconception: &'static super::Misconception| {
        Some((misconception, walk.with_mistake(misconception.mistake?)?))
    };
    let mistaken = [replay(&LONGER_WINS)?, replay(&ANYBODY_WINS)?];
    let choice = |server| {
        let election = Election::of(&walk, server, lang)?;
        let mistaken_win = mistaken.iter().filter(|_| !election.is_won).find_map(|(misconception, walk)| {
            Election::of(walk, server, lang).filter(|other| other.is_won).map(|other| (*misconception, other.film))
        });
        let (misconception, mistaken) = mistaken_win.unzip();
        let is_outranked = election.voters.len() + 1 < walk.servers().len();
        Some(Choice {
            row: Row { label: server.to_string(), terms: walk.terms(server), ..Row::default() },
            is_right: election.is_won,
            reason: election.reason(is_outranked, lang),
            misconception: misconception.or((election.is_won && is_outranked).then_some(&ONLY_NEWEST_WINS)),
            proof: election.film,
            mistaken,
        })
    };
    Some(Card {
        rule,
        question: words.election_question.to_owned(),
        facts: Vec::new(),
        choices: walk.servers().into_iter().map(choice).collect::<Option<_>>()?,
        takes_several: true,
        legend: words.election_legend,
        reason: words.election_reason.to_owned(),
    })
}

fn find_logs(dice: &mut SeededRng, test: Test) -> Option<Walk<Raft>> {
    let mut walk = Walk::<Raft>::new(HEAD, None);
    let servers = walk.servers();
    walk.play_calm_term(dice)?;
    for _ in 0..MAX_TERMS {
        walk.play_term(dice, &mut |_, _| None::<()>)?;
        let ends: BTreeSet<_> = servers.iter().map(|server| walk.disk(*server).end()).collect();
        if ends.len() >= MIN_DIFFERENT_LOGS && servers.iter().any(|server| test(&walk, *server)) {
            return Some(walk);
        }
    }
    None
}

/// What happens if a server stands in a new term, and every message arrives.
struct Election {
    is_won: bool,
    /// The other servers that vote for it.
    voters: Vec<NodeId>,
    film: Film,
}

impl Election {
    fn of(walk: &Walk<Raft>, candidate: NodeId, lang: Lang) -> Option<Self> {
        let mut later = walk.clone();
        later.stand(candidate)?;
        let term = later.disk(candidate).term;
        let others: Vec<_> = walk.servers().into_iter().filter(|other| *other != candidate).collect();
        others.iter().try_for_each(|other| later.deliver_newest(candidate, *other, &[Kind::RequestVote]))?;
        others.iter().try_for_each(|other| later.deliver_newest(*other, candidate, &[Kind::Vote, Kind::Deny]))?;
        let voters = others.into_iter().filter(|other| later.disk(*other).voted_for == Some(candidate)).collect();
        let is_won = later.leads(candidate);
        let words = Words::of(lang);
        let outcome = fill(if is_won { words.wins } else { words.loses }, &[("node", &candidate), ("term", &term)]);
        let led = if is_won { format!("{term}.{candidate}") } else { "nothing".to_owned() };
        Some(Self { is_won, voters, film: walk.film(&later, outcome, format!("{candidate} leads {led}")) })
    }

    fn reason(&self, is_outranked: bool, lang: Lang) -> String {
        let words = Words::of(lang);
        let text = match (self.is_won, self.voters.is_empty()) {
            (true, _) if is_outranked => words.some_vote,
            (true, _) => words.all_vote,
            (false, false) => words.few_vote,
            (false, true) => words.none_votes,
        };
        fill(text, &[("nodes", &node_list(lang, &self.voters))])
    }
}
