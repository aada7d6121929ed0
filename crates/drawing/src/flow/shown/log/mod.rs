//! Tells the run of a log by its rounds. An uneventful round is one mark, and an eventful one has the arrows that
//! matter.
//!
//! | module | decides |
//! | --- | --- |
//! | `facts` | which entries the servers store, lose and commit, and who wins |
//! | `rounds` | which round each message belongs to, with the help of its protocol in `marks` |
//! | `detail` | which rounds are open, and which writes are eventful |
//! | `columns` | which entries share a mark |
//! | `handles` | which rounds open together |
//! | `ink` | which arrows are drawn, and how they are named |
//! | `contents` | how a walk-through names its messages |
//! | `stems` | the outcomes: wins, commits and shortfalls |
//! | `setbacks` | the marks for what goes wrong |
//! | `clients` | the boxes of the calls |

pub(crate) mod clients;
pub(crate) mod columns;
mod contents;
pub(crate) mod detail;
pub(crate) mod facts;
pub(crate) mod handles;
mod ink;
pub(crate) mod rounds;
mod setbacks;
mod stems;

use super::arrows::{Flag, Ink};
use super::chart::{Chart, OutcomeKind, OutcomeMark};
use super::label::Label;
use super::ribbons::{Ribbon, Span};
use super::round::RoundId;
use super::wanted::Wanted;
use crate::hues::DrawnValue;
use columns::{Column, Store};
use detail::Detail;
use facts::Facts;
use handles::Handle;
use paxos_session::why::Chain;
use paxos_session::with_running;
use rounds::Rounds;

/// The marks that only a log has.
#[derive(Clone, Default, PartialEq, Debug)]
pub(crate) struct LogMarks {
    pub columns: Vec<Column>,
    pub stores: Vec<Store>,
    /// In the order of time.
    pub handles: Vec<Handle>,
    /// Whether the user's commands make the picture longer, and do not stretch it.
    pub grows: bool,
}

/// How an arrow is drawn.
struct Stroke {
    ink: Ink,
    flag: Option<Flag>,
    value: Option<DrawnValue>,
    handle: Option<RoundId>,
    is_open: bool,
    /// The step up to which one arrow stands for the rest of its synchronization.
    reach: Option<usize>,
}

/// What the flow changes in a chart.
pub(super) struct Telling {
    log: LogMarks,
    strokes: Vec<Stroke>,
    spans: Vec<Vec<Span>>,
    stems: Vec<OutcomeMark>,
    /// The title of the first failure, if that is the loss of a committed write.
    lost_commit: Option<Label>,
}

impl Telling {
    pub fn new(facts: &Facts<'_>, wanted: &Wanted, chain: Option<&Chain>) -> Self {
        let rounds = Rounds::new(facts);
        // The handles come from the flow with every round closed, so that no click changes which ones there are.
        let closed = Detail::closed(facts, &rounds);
        let (columns, stores) = columns::marks(&closed, &stems::without_commits(&closed));
        let mut handles = handles::gather(&closed, &columns, &stores);
        let detail = Detail::new(facts, &rounds, &handles, &wanted.opening, chain);
        let mut stems = stems::without_commits(&detail);
        let (columns, stores) = columns::marks(&detail, &stems);
        stems.extend(stems::of_commits(&detail, &columns));
        setbacks::add_lost_writes(facts, &mut stems);
        let mut strokes = ink::strokes(&detail, &stores);
        handles::complete(&mut handles, &detail, &mut strokes);
        let chart = facts.chart;
        let failure = chart.outcomes.iter().find(|outcome| outcome.kind == OutcomeKind::Failure);
        let spans = |lane: usize| match chart.lanes[lane].is_client() {
            true => clients::spans(facts, lane),
            false => with_running!(chart.protocol, P => <P as rounds::HasRounds>::server_spans(&detail, lane)),
        };
        if wanted.saved.is_some() {
            handles.clear();
        }
        Self {
            spans: (0..chart.lanes.len()).map(spans).collect(),
            stems,
            lost_commit: failure.and_then(|failure| setbacks::lost_commit(facts, failure.step)),
            strokes,
            log: LogMarks { columns, stores, handles, grows: wanted.opening.follows_user },
        }
    }

    pub fn apply(self, chart: &mut Chart) {
        for (arrow, stroke) in chart.arrows.iter_mut().zip(self.strokes) {
            arrow.ink = stroke.ink;
            arrow.flag = stroke.flag;
            arrow.handle = stroke.handle;
            arrow.is_open = stroke.is_open;
            arrow.reach = stroke.reach;
            arrow.value = stroke.value.or(arrow.value.take());
        }
        chart.ribbons.lanes = self.spans.into_iter().map(|spans| Ribbon { spans, ..Ribbon::default() }).collect();
        chart.outcomes.retain(|outcome| outcome.kind != OutcomeKind::Choice);
        if let Some((failure, title)) =
            chart.outcomes.iter_mut().find(|it| it.kind == OutcomeKind::Failure).zip(self.lost_commit)
        {
            failure.title = title;
        }
        chart.outcomes.extend(self.stems);
        if !chart.has_grips && chart.own_lines.is_none() {
            setbacks::join_cuts(chart);
        }
        chart.outcomes.sort_by_key(|outcome| (outcome.step, outcome.kind != OutcomeKind::Win));
        if !chart.shows_entries() {
            // Without its entry, the commit of a no-op would be a row of unexplained dots.
            let is_commit = |kind| matches!(kind, OutcomeKind::Commit | OutcomeKind::ColumnCommit);
            chart.outcomes.retain(|outcome| !is_commit(outcome.kind) || outcome.value.is_some());
            chart.log = Some(LogMarks { columns: Vec::new(), stores: Vec::new(), ..self.log });
        } else {
            chart.log = Some(self.log);
        }
    }
}

impl Chart {
    /// Returns the closed handle that hides the message which an event delivers, or else one that it sends.
    pub fn handle_hiding(&self, event: usize) -> Option<RoundId> {
        let step = self.step_of(event)?;
        let hidden = || self.arrows.iter().filter(|arrow| arrow.ink == Ink::Hidden && !arrow.is_open);
        hidden().find(|arrow| arrow.arrival_step() == Some(step)).or(hidden().find(|it| it.sent == step))?.handle
    }

    pub(crate) fn handles(&self) -> &[Handle] {
        self.log.as_ref().map_or(&[], |log| &log.handles)
    }

    pub(crate) fn handle(&self, id: RoundId) -> Option<&Handle> {
        self.handles().iter().find(|handle| handle.id() == id)
    }

    /// Returns the names by which a `show` line opens the same rounds.
    pub fn open_rounds(&self) -> Vec<String> {
        self.handles().iter().filter(|handle| handle.is_open).map(|handle| handle.id().to_string()).collect()
    }

    pub fn is_open(&self, handle: RoundId) -> bool {
        self.handle(handle).is_some_and(|handle| handle.is_open)
    }
}
