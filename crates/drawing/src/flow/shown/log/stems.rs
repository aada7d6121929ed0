//! Finds the outcomes of a log. Each is a stem with a dot on every server that it counts.

use super::columns::Column;
use super::detail::Detail;
use super::facts::{Commit, Facts, Purpose};
use super::rounds::{HasRounds, Round};
use super::setbacks;
use crate::flow::shown::arrows::Fate;
use crate::flow::shown::chart::{OutcomeKind, OutcomeMark};
use crate::flow::shown::label::{Fill, Label, Piece};
use crate::flow::shown::round::RoundKind;
use crate::hues::DrawnValue;
use paxos_engine::node::{NodeId, Value, majority};
use paxos_i18n::phrases::Phrase;
use paxos_session::{EntryView, with_running};

const MAX_TITLE_CHARS: usize = 18;

/// Returns the stems that belong to no column: wins, reads, and writes that fall short.
pub(super) fn without_commits(detail: &Detail<'_>) -> Vec<OutcomeMark> {
    let facts = detail.facts;
    let mut stems = Vec::new();
    for win in &facts.wins {
        let mark = OutcomeMark::new(OutcomeKind::Win, win.step, lanes(facts, &win.quorum), win.title.clone());
        stems.push(OutcomeMark { detail: win.reason.clone(), ..mark });
    }
    stems.extend(setbacks::deposals(facts));
    let calls = (0..detail.rounds.all.len()).filter(|round| !detail.is_open(*round));
    stems.extend(calls.filter_map(|round| read(facts, &detail.rounds.all[round])));
    if !facts.chart.hides_choices {
        stems.extend((0..facts.entries.len()).filter_map(|entry| shortfall(detail, entry)));
        stems.extend((0..facts.entries.len()).filter_map(|entry| old_quorum(detail, entry)));
    }
    stems
}

pub(super) fn of_commits(detail: &Detail<'_>, columns: &[Column]) -> Vec<OutcomeMark> {
    let commits = detail.facts.commits.iter().filter(|_| !detail.facts.chart.hides_choices);
    commits.filter_map(|it| commit(detail, it, columns)).collect()
}

fn lanes(facts: &Facts<'_>, nodes: &[NodeId]) -> Vec<usize> {
    nodes.iter().map(|node| facts.chart.lane_of(*node)).collect()
}

/// A call that writes nothing is a thin stem to the server that has answered it.
fn read(facts: &Facts<'_>, call: &Round) -> Option<OutcomeMark> {
    (call.id.kind == RoundKind::Call && call.is_typed && call.partner.is_none()).then_some(())?;
    let mut arrows = call.arrows.iter().map(|index| facts.arrow(*index));
    let value = arrows.clone().next()?.value.clone();
    let reply = arrows.find(|arrow| arrow.is_reply && arrow.name.to.is_client() && arrow.arrival_step().is_some())?;
    let mark = OutcomeMark::new(OutcomeKind::Read, reply.sent, vec![reply.from], Label::default());
    Some(OutcomeMark { value, reach: vec![reply.to], ..mark })
}

/// The commits of a column share the stem of the last one.
fn commit(detail: &Detail<'_>, commit: &Commit, columns: &[Column]) -> Option<OutcomeMark> {
    let (facts, colors) = (detail.facts, &detail.facts.chart.colors);
    let has_entry =
        |column: &&Column| commit.values.iter().any(|(_, it)| it.is_some_and(|it| column.entries.contains(&it)));
    let column = columns.iter().find(has_entry);
    column.is_none_or(|column| column.commit == commit.step).then_some(())?;
    let of_column =
        column.iter().flat_map(|column| &column.entries).map(|it| (facts.entries[*it].value.clone(), Some(*it)));
    let mut values: Vec<(Value, Option<usize>)> = of_column.collect();
    values.extend(
        commit
            .values
            .iter()
            .filter(|(_, entry)| column.zip(*entry).is_none_or(|(column, it)| !column.entries.contains(&it)))
            .cloned(),
    );
    let is_typed = |value: &Value| colors.of(DrawnValue::new(value, colors).name.as_str()).is_some();
    let said: Vec<_> =
        values.iter().filter(|(value, entry)| entry.map_or(is_typed(value), |it| !detail.is_routine(it))).collect();
    (!commit.is_takeover || !said.is_empty()).then_some(())?;
    let colored = if said.is_empty() { values.iter().collect() } else { said.clone() };
    let drawn: Vec<DrawnValue> = colored.iter().map(|(value, entry)| color_of(facts, value, *entry)).collect();
    let kind = if column.is_some() { OutcomeKind::ColumnCommit } else { OutcomeKind::Commit };
    let deed = || values.iter().filter_map(|(_, entry)| facts.entries[(*entry)?].deed.clone()).next_back();
    let title = deed().filter(|_| said.is_empty()).map_or_else(|| title(facts, commit, &said), Label::of);
    let mut mark = OutcomeMark::new(kind, commit.step, lanes(facts, &commit.quorum), title);
    mark.value = drawn.first().filter(|first| drawn.iter().all(|it| it.hue == first.hue)).cloned();
    if let [.., (_, Some(entry))] = said[..]
        && with_running!(facts.chart.protocol, P => P::counted_quorum(facts, commit.step)).is_none()
    {
        mark.detail = setbacks::unheard_copies(facts, *entry, &mark.lanes, commit.step);
    }
    if let Some(column) = column {
        let clients =
            values.iter().filter(|(_, entry)| entry.is_some_and(|it| facts.entries[it].purpose != Purpose::Session));
        let clients = clients.filter_map(|(value, _)| facts.chart.find_lane(EntryView::from_value(value)?.origin()?.0));
        mark.reach = column.rows.iter().map(|(lane, _)| *lane).chain(clients).collect();
    }
    Some(mark)
}

fn color_of(facts: &Facts<'_>, value: &Value, entry: Option<usize>) -> DrawnValue {
    let of_term = entry.and_then(|entry| facts.chart.colors.of_term(facts.entries[entry].id.term));
    let drawn = DrawnValue::new(value, &facts.chart.colors);
    DrawnValue { hue: of_term.or(drawn.hue), ..drawn }
}

fn title(facts: &Facts<'_>, commit: &Commit, said: &[&(Value, Option<usize>)]) -> Label {
    let is_expiry = |entry: &Option<usize>| entry.is_some_and(|it| facts.entries[it].purpose == Purpose::Expiry);
    let expired =
        said.iter().filter(|(_, entry)| is_expiry(entry)).find_map(|(_, entry)| facts.entries[(*entry)?].origin());
    let earlier = || facts.commits.iter().take_while(|other| other.step < commit.step).flat_map(|other| &other.values);
    let slot = |entry: &Option<usize>| entry.map(|it| facts.entries[it].id.number);
    let is_again =
        said.iter().all(|(value, entry)| earlier().any(|(other, it)| other == value && slot(it) == slot(entry)));
    let is_retry = |value: &Value| {
        let write =
            EntryView::from_value(value).and_then(|entry| entry.origin()).zip(facts.chart.event_of(commit.step));
        write
            .and_then(|(call, event)| facts.chart.writes.find(call, event)?.committed())
            .is_some_and(|it| it.attempt > 0)
    };
    Label::of(match (expired, said) {
        (Some((client, _)), _) => Phrase::SessionExpires.with("client", client),
        (None, []) => Piece::None,
        (None, _) if is_again && !facts.chart.protocol.keeps_tree() => Phrase::CommittedAgain.into(),
        (None, [(value, entry)]) if is_retry(value) => {
            Phrase::RetryIsCommitted.with("value", subject(facts, value, *entry))
        }
        (None, [(value, entry)]) => Phrase::IsCommitted.with("value", subject(facts, value, *entry)),
        (None, [one, other]) => {
            let [one, other] = [one, other].map(|(value, entry)| subject(facts, value, *entry));
            Phrase::BothAreCommitted.with("one", one).with("other", other)
        }
        (None, _) => Phrase::AllAreCommitted.with("count", Piece::count(said.len())),
    })
}

/// The zxid names a long transaction of a tree.
fn subject(facts: &Facts<'_>, value: &Value, entry: Option<usize>) -> Piece {
    let drawn = DrawnValue::new(value, &facts.chart.colors);
    match entry.filter(|_| facts.chart.protocol.keeps_tree() && drawn.name.as_str().chars().count() > MAX_TITLE_CHARS) {
        Some(entry) => Piece::Name(facts.entries[entry].drawn.id.clone()),
        None => drawn.into(),
    }
}

/// Returns the voters that have an entry after a step, and the number that a commit needs.
fn copies_at(facts: &Facts<'_>, entry: usize, step: usize) -> (Vec<usize>, usize) {
    let chart = facts.chart;
    let cluster = facts.cluster_after(step);
    let stored = facts.copies_of(entry).filter(|change| change.step <= step);
    let mut lanes: Vec<usize> = stored.map(|change| change.lane).collect();
    let holders = cluster.holders(chart.protocol, &facts.entries[entry].drawn.id, &facts.entries[entry].value);
    let server = |lane: usize| cluster.nodes[chart.lanes[lane].index()].server.as_ref();
    lanes.retain(|lane| server(*lane).is_some_and(|it| it.votes) && holders.contains(&chart.lanes[*lane]));
    lanes.sort_unstable();
    lanes.dedup();
    let changed = server(facts.entries[entry].leader).and_then(|leader| leader.voters.last());
    let changed = changed.filter(|(_, voters)| {
        voters.len() != usize::from(facts.view.voter_count) || voters.len() != usize::from(facts.view.node_count)
    });
    (lanes, changed.map_or(facts.view.quorum_sizes.phase2, |(_, voters)| majority(voters.len() as u8)).into())
}

/// The chart has not seen the first copies of such an entry, so it cannot count them.
fn is_older_than_chart(facts: &Facts<'_>, entry: usize) -> bool {
    let (chart, own) = (facts.chart, &facts.entries[entry]);
    facts.cluster_after(0).holders(chart.protocol, &own.drawn.id, &own.value).iter().any(|it| chart.lanes.contains(it))
}

/// Returns the mark of a command that its own leader has not got onto a quorum.
fn shortfall(detail: &Detail<'_>, entry: usize) -> Option<OutcomeMark> {
    let facts = detail.facts;
    let own = &facts.entries[entry];
    let first = || detail.rounds.arrows(&detail.rounds.all[entry]).filter(|arrow| arrow.sent == own.start);
    let step = first().filter_map(|arrow| arrow.end_step()).fold(*detail.writes[entry].steps.end(), usize::max);
    let is_pending = first().any(|arrow| matches!(arrow.fate, Fate::Open | Fate::Held { .. }));
    (own.purpose != Purpose::NoOp && !is_pending && !facts.is_committed_before(entry, step + 1)).then_some(())?;
    // A second copy of a write that is committed lacks nothing.
    let mut committed = facts.commits.iter().take_while(|it| it.step <= step).flat_map(|it| &it.values);
    (!is_older_than_chart(facts, entry) && committed.all(|(value, _)| *value != own.value)).then_some(())?;
    let (lanes, need) = copies_at(facts, entry, step);
    (1..need).contains(&lanes.len()).then_some(())?;
    let title = Phrase::FallsShort.with("value", subject(facts, &own.value, Some(entry)));
    let title = title.with("have", Piece::count(lanes.len())).with("need", Piece::count(need));
    Some(OutcomeMark {
        value: own.drawn.value.clone(),
        ..OutcomeMark::new(OutcomeKind::Shortfall, step, lanes, Label::of(title))
    })
}

/// Returns the mark of a command that a later leader has copied to a quorum without committing it.
fn old_quorum(detail: &Detail<'_>, entry: usize) -> Option<OutcomeMark> {
    let facts = detail.facts;
    let own = &facts.entries[entry];
    let may_wait = with_running!(facts.chart.protocol, P => P::commits_only_own_term());
    (may_wait && own.purpose != Purpose::NoOp && detail.writes[entry].is_eventful).then_some(())?;
    let is_late = |cause: usize| facts.arrow(cause).name.label.ballot.round > own.id.term;
    let late = facts.copies_of(entry).filter(|change| change.cause.is_some_and(is_late));
    let mut counts = late
        .filter(|it| !facts.is_committed_before(entry, it.step + 1))
        .map(|it| (it.step, copies_at(facts, entry, it.step)));
    let (step, (lanes, _)) = counts.find(|(_, (lanes, need))| lanes.len() == *need)?;
    let title = Label::of(Phrase::IsNotCommitted.with("value", subject(facts, &own.value, Some(entry))));
    let detail = Label::of(Phrase::OfOldTerm.with("count", Piece::count(lanes.len())));
    Some(OutcomeMark {
        value: own.drawn.value.clone(),
        detail,
        ..OutcomeMark::new(OutcomeKind::Shortfall, step, lanes, title)
    })
}
