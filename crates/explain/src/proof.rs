//! Describes the evidence that a property is violated.

use super::event::Placeholders;
use paxos_engine::node::{Value, Vote};
use paxos_engine::world::{CastVote, Delivered, OrderViolation, Violation};
use paxos_i18n::Lang;
use paxos_i18n::code::code_violation_text;
use paxos_i18n::fill::fill;
use paxos_i18n::naming::{entry_name, node_list};
use paxos_i18n::order::{OrderWords, transaction_number};
use paxos_i18n::sessions::broken_text;
use paxos_i18n::terms::term_violation_text;
use paxos_i18n::why::{EventWords, WhyWords};
use paxos_i18n::words::log::{LogPropertyWords, ReplyWords};
use paxos_session::part;

/// Describes a violation by naming the votes or transactions that prove it.
pub fn breach_text(lang: Lang, breach: &Violation) -> String {
    let words = EventWords::of(lang);
    let name = |value: &Value| entry_name(lang, value);
    match breach {
        Violation::TwoChosen(one, other) => fill(
            words.breach_two_chosen,
            &[
                ("value", &name(&one.vote.value)),
                ("ballot", &lang.name(one.vote.ballot)),
                ("voters", &node_list(lang, &one.voters)),
                ("other", &name(&other.vote.value)),
                ("other_ballot", &lang.name(other.vote.ballot)),
                ("other_voters", &node_list(lang, &other.voters)),
            ],
        ),
        Violation::NeverAsked(chosen) => fill(
            words.breach_never_asked,
            &[
                ("value", &name(&chosen.vote.value)),
                ("ballot", &lang.name(chosen.vote.ballot)),
                ("voters", &node_list(lang, &chosen.voters)),
            ],
        ),
        Violation::TwoValues(one, other) => fill(
            words.breach_two_values,
            &[
                ("ballot", &lang.name(one.vote.ballot)),
                ("acceptor", &lang.name(one.acceptor)),
                ("value", &name(&one.vote.value)),
                ("other_acceptor", &lang.name(other.acceptor)),
                ("other", &name(&other.vote.value)),
            ],
        ),
        Violation::Unsafe { vote, below, others, undecided } => {
            let args: Placeholders<'_> = &[
                ("acceptor", &lang.name(vote.acceptor)),
                ("value", &name(&vote.vote.value)),
                ("ballot", &lang.name(vote.vote.ballot)),
                ("below", &lang.name(below)),
            ];
            let mut text = fill(words.breach_unsafe, args);
            if !others.is_empty() {
                text.push_str(lang.pick(" ", ""));
                text.push_str(&fill(
                    words.breach_others,
                    &[("below", &lang.name(below)), ("votes", &cast_list(lang, others))],
                ));
            }
            if !undecided.is_empty() {
                text.push_str(lang.pick(" ", ""));
                let nodes = node_list(lang, undecided);
                text.push_str(&fill(words.breach_undecided, &[("below", &lang.name(below)), ("nodes", &nodes)]));
            }
            text
        }
        Violation::Order(violation) => order_violation_text(lang, violation),
        Violation::NotChosen { learned, votes } => {
            let lead =
                fill(words.breach_not_chosen, &[("node", &lang.name(learned.node)), ("value", &name(&learned.value))]);
            let cast = match votes.is_empty() {
                true => words.breach_no_votes.to_owned(),
                false => fill(words.breach_votes, &[("votes", &cast_list(lang, votes))]),
            };
            format!("{lead}{}{cast}", lang.pick(" ", ""))
        }
        Violation::Term(violation) => term_violation_text(lang, violation),
        Violation::Code(violation) => part::protocol::script(|| code_violation_text(lang, violation)),
        Violation::Promise(broken) => broken_text(lang, broken),
        Violation::Skipped(_) | Violation::Stale { .. } | Violation::TwoStates { .. } => log_breach(lang, breach),
    }
}

/// Formats votes with their acceptors: `n1 (1.n1 “blue”), n2 (2.n2 “blue”)`.
fn cast_list(lang: Lang, votes: &[CastVote]) -> String {
    let (open, close) = lang.pick((" (", ")"), ("（", "）"));
    let one = |cast: &CastVote| format!("{}{open}{}{close}", lang.name(cast.acceptor), cast_text(lang, &cast.vote));
    let all: Vec<_> = votes.iter().map(one).collect();
    all.join(WhyWords::of(lang).comma)
}

/// Formats a vote. A log entry is shown as its operation.
fn cast_text(lang: Lang, vote: &Vote) -> String {
    fill(WhyWords::of(lang).vote, &[("ballot", &lang.name(vote.ballot)), ("value", &entry_name(lang, &vote.value))])
}

/// Describes the evidence that a log property is violated.
fn log_breach(lang: Lang, breach: &Violation) -> String {
    let words = LogPropertyWords::of(lang);
    match breach {
        Violation::Skipped(done) => {
            let (entry, below) = (entry_name(lang, &done.transaction.value), done.place.saturating_sub(1));
            let args: Placeholders<'_> =
                &[("node", &lang.name(done.server)), ("entry", &entry), ("slot", &done.place), ("below", &below)];
            fill(words.skipped, args)
        }
        Violation::Stale { read, told } => {
            let (entry, slot) = (entry_name(lang, &read.value), told.saturating_sub(1));
            let args: Placeholders<'_> =
                &[("node", &lang.name(read.server)), ("entry", &entry), ("place", &read.place), ("told", &slot)];
            fill(if read.place < *told { words.stale } else { ReplyWords::of(lang).impossible_value }, args)
        }
        Violation::TwoStates { place, servers: [one, other] } => {
            let text = if one == other { words.two_states_of_one } else { words.two_states };
            fill(text, &[("one", &lang.name(one)), ("other", &lang.name(other)), ("count", &(place + 1))])
        }
        // `breach_text` handles the other violations.
        _ => String::new(),
    }
}

/// Describes the evidence that an ordering property is violated.
fn order_violation_text(lang: Lang, violation: &OrderViolation) -> String {
    let words = OrderWords::of(lang);
    let about = |text: &str, one: &Delivered, more: Placeholders<'_>| {
        let first: Placeholders<'_> = &[("server", &lang.name(one.server)), ("one", &delivered_text(lang, one))];
        fill(text, &[first, more].concat())
    };
    let two = |text: &str, one: &Delivered, other: &Delivered| {
        about(text, one, &[("second", &lang.name(other.server)), ("other", &delivered_text(lang, other))])
    };
    match violation {
        OrderViolation::NeverBroadcast(one) => about(words.never_broadcast, one, &[]),
        OrderViolation::Reordered(one, other) => two(words.reordered, one, other),
        OrderViolation::Diverged(one, other) => two(words.diverged, one, other),
        OrderViolation::EpochsReversed(one, other) => two(words.epochs_reversed, one, other),
        OrderViolation::DoneTwice(one, other) if one.transaction.value != other.transaction.value => {
            two(ReplyWords::of(lang).number_twice, one, other)
        }
        OrderViolation::DoneTwice(one, other) if one.server != other.server => {
            two(ReplyWords::of(lang).done_again, one, other)
        }
        OrderViolation::DoneTwice(one, other) => two(words.done_twice, one, other),
        OrderViolation::Overwritten(one, other) => two(words.overwritten, one, other),
        OrderViolation::WithoutPredecessor(one, missed) => {
            about(words.without_predecessor, one, &[("zxid", &transaction_number(missed.epoch, missed.counter))])
        }
        OrderViolation::NotDelivered { broadcast, primary, delivered, missed } => {
            let args: Placeholders<'_> = &[
                ("primary", &lang.name(primary)),
                ("operation", &entry_name(lang, &broadcast.value)),
                ("zxid", &transaction_number(broadcast.epoch, broadcast.counter)),
                ("count", delivered),
            ];
            about(words.not_delivered, missed, args)
        }
        OrderViolation::TwoPrimaries(epoch, one, other) if one == other => {
            fill(words.primary_twice, &[("epoch", epoch), ("one", &lang.name(one))])
        }
        OrderViolation::TwoPrimaries(epoch, one, other) => {
            fill(words.two_primaries, &[("epoch", epoch), ("one", &lang.name(one)), ("other", &lang.name(other))])
        }
        OrderViolation::NoQuorum(one, nodes) => {
            let nodes = if nodes.is_empty() { words.nobody.to_owned() } else { node_list(lang, nodes) };
            about(words.no_quorum, one, &[("nodes", &nodes)])
        }
        OrderViolation::Lost(one, Some(leader)) => about(words.lost_by_quorum, one, &[("leader", &lang.name(leader))]),
        OrderViolation::Lost(Delivered { done: false, server, transaction, .. }, None) => fill(
            ReplyWords::of(lang).unexecuted,
            &[("node", &lang.name(server)), ("entry", &entry_name(lang, &transaction.value))],
        ),
        OrderViolation::Lost(one, None) => about(words.lost_by_all, one, &[]),
        OrderViolation::Forgotten(one, later) => {
            let args: Placeholders<'_> =
                &[("primary", &lang.name(later.primary)), ("epoch", &later.epoch), ("count", &later.history)];
            about(words.forgotten, one, args)
        }
    }
}

fn delivered_text(lang: Lang, delivered: &Delivered) -> String {
    let Delivered { place, transaction, .. } = delivered;
    let words = OrderWords::of(lang);
    // Name the entry by its slot if the protocol does not number its transactions. Such entries have epoch 0.
    let text = if transaction.epoch == 0 { words.delivered_slot } else { words.delivered };
    let args: Placeholders<'_> = &[
        ("operation", &entry_name(lang, &transaction.value)),
        ("zxid", &transaction_number(transaction.epoch, transaction.counter)),
        ("place", place),
    ];
    fill(text, args)
}
