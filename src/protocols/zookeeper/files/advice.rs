//! Puts the advice for a server into words.

use super::sentences::{number, range};
use super::words::AdviceWords;
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use paxos_playground_data::{Action, Advice, Loss, Refusal, Server, ZxidRange};

/// The length of a list within a sentence. The JSON has the whole lists.
const LISTED: usize = 20;

/// The advice for a server, ready to show.
#[non_exhaustive]
pub struct AdviceText {
    /// What to know before the steps. Above all, that is what they lose.
    pub warnings: Vec<String>,
    /// Each step, and its command for a POSIX shell in the opened folder.
    pub steps: Vec<(String, Option<String>)>,
}

/// Returns `None` if the server needs no help.
pub fn advice(lang: Lang, server: &Server) -> Option<AdviceText> {
    let (words, advice) = (AdviceWords::of(lang), server.advice()?);
    let lacks_snapshot = matches!(server.start(), Err(Refusal::NoSnapshot | Refusal::NoWholeSnapshot));
    let first = server.transactions().next().filter(|_| lacks_snapshot && advice.steps.is_empty());
    let warnings = [
        advice.has_unseen_peers.then(|| words.unseen_peers.to_owned()),
        advice.steps.is_empty().then(|| words.no_remedy.to_owned()),
        first.map(|first| fill(words.do_not_trust, &[("zxid", &first.zxid)])),
        outcome(lang, advice),
    ];
    let steps = advice.steps.iter().map(|step| (action(lang, &step.action, &server.name), step.command.clone()));
    Some(AdviceText { warnings: warnings.into_iter().flatten().collect(), steps: steps.collect() })
}

pub(super) fn list(lang: Lang, items: impl ExactSizeIterator<Item = String>) -> String {
    let rest = items.len().saturating_sub(LISTED);
    let list = items.take(LISTED).collect::<Vec<_>>().join(lang.pick(", ", "、"));
    if rest == 0 { list } else { fill(AdviceWords::of(lang).and_more, &[("list", &list), ("count", &number(rest))]) }
}

fn ranges(lang: Lang, ranges: &[ZxidRange]) -> String {
    list(lang, ranges.iter().map(|one| range(lang, *one)))
}

fn outcome(lang: Lang, advice: &Advice) -> Option<String> {
    let (words, zxid) = (AdviceWords::of(lang), advice.starts_at?);
    let Loss { transactions, zxids, unreadable, znodes, .. } = &advice.loss;
    let template = match *transactions {
        0 => words.loses_nothing,
        _ if advice.steps.is_empty() => words.start_loses,
        _ => words.loses,
    };
    let mut text =
        fill(template, &[("zxid", &zxid), ("count", &number(*transactions)), ("ranges", &ranges(lang, zxids))]);
    text.extend((!znodes.is_empty()).then(|| fill(words.znodes, &[("paths", &list(lang, znodes.iter().cloned()))])));
    text.extend((*unreadable > 0).then(|| fill(words.unreadable, &[("count", &number(*unreadable))])));
    Some(text)
}

fn action(lang: Lang, action: &Action, server: &str) -> String {
    let words = AdviceWords::of(lang);
    let about = |template, name: &dyn std::fmt::Display| fill(template, &[("name", name)]);
    let with = |template, other: &str| fill(template, &[("server", &server), ("other", &other)]);
    match action {
        Action::Extract { name } => about(words.extract, name),
        Action::BackUp => with(words.back_up, ""),
        Action::AwaitQuorum { server } => with(words.await_quorum, server),
        Action::AwaitRepair { server } => with(words.await_repair, server),
        Action::Empty => with(words.empty, ""),
        Action::TakeOver { server } => with(words.take_over, server),
        Action::MoveAside { name } => about(words.move_aside, name),
        Action::Rename { name, to } => fill(words.rename, &[("name", name), ("to", to)]),
        Action::Copy { path } => fill(words.copy, &[("path", path)]),
        Action::Unpack { name } => about(words.unpack, name),
        Action::Mend { name, zxid: None } => about(words.mend_header, name),
        Action::Mend { name, zxid: Some(zxid) } => fill(words.mend, &[("name", name), ("zxid", zxid)]),
        Action::Recover { name } => about(words.recover, name),
        Action::Cut { name } => about(words.cut, name),
        Action::Assemble { name, takes } if takes.is_empty() => about(words.assemble, name),
        Action::Assemble { name, takes } => {
            fill(words.assemble_from, &[("name", name), ("ranges", &ranges(lang, takes))])
        }
        Action::WriteEpoch { name, epoch } => fill(words.write_epoch, &[("name", name), ("epoch", epoch)]),
        Action::RaiseMaxBuffer { bytes } => fill(words.raise_max_buffer, &[("bytes", bytes)]),
        Action::TrustEmpty => words.trust_empty.to_owned(),
        Action::Start { after: None } => with(words.start, ""),
        Action::Start { after: Some(other) } => with(words.start_after, other),
        Action::StartFirst => with(words.start_first, ""),
        // A later release of the reader may know more steps.
        other => format!("{other:?}"),
    }
}
