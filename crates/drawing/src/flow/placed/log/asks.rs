//! Says how much room each mark of a log's flow asks for: a least and a comfortable amount, between two points.

use super::room::{Ask, Part, Room, point, step_of};
use super::words::{Phrasing, Phrasings};
use super::{cells, early_turns, ends_reign, flags, handles, labels, names_writes, stem_part};
use crate::entry::EntryState;
use crate::flow::placed::frame::Frame;
use crate::flow::shown::arrows::{Arrow, Ink};
use crate::flow::shown::chart::{Chart, OutcomeKind, OutcomeMark};
use crate::flow::shown::log::LogMarks;
use crate::flow::shown::log::columns::Store;
use crate::flow::shown::marks::Look;
use crate::flow::shown::ribbons::Span;

/// Words that are needed keep their usual form up to this width.
const MAX_NEEDED_WIDTH: f64 = 92.0;
/// A leader's ribbon has at least its crown.
const CROWN_ROOM: f64 = 22.0;
/// Handles push each other aside, but no further than this many places.
const MAX_PUSHED_HANDLES: usize = 4;
/// Where a puzzle takes faults, a wait of this many ticks has room for a finger.
const LONG_WAIT_TICKS: f64 = 500.0;
const FINGER_ROOM: f64 = 48.0;
const LINE_CLEARANCE: f64 = 7.0;
/// If time runs down, an arrow of a walk-through is this much longer than its name, which leaves room for the next one.
const UPRIGHT_NAME_CLEARANCE: f64 = 52.0;

/// Something on a ribbon that nothing else may touch. It reaches beyond its points.
#[derive(Clone, Copy)]
struct Thing {
    from: usize,
    to: usize,
    before: f64,
    after: f64,
}

impl Thing {
    fn at(point: usize, reach: f64) -> Self {
        Self { from: point, to: point, before: reach, after: reach }
    }
}

struct Asker<'a> {
    chart: &'a Chart,
    frame: &'a Frame,
    asks: Vec<Ask>,
    /// For each lane, in the order of time once all are there.
    things: Vec<Vec<Thing>>,
    /// For each step, whether its server changes before it stores anything.
    turns_first: Vec<bool>,
}

pub(super) fn room(chart: &Chart, frame: &Frame, phrasings: &Phrasings) -> Room {
    let empty = LogMarks::default();
    let log = chart.log.as_ref().unwrap_or(&empty);
    let turns_first = vec![false; chart.ticks.len()];
    let mut asker = Asker { chart, frame, asks: Vec::new(), things: vec![Vec::new(); chart.lanes.len()], turns_first };
    early_turns(chart).for_each(|step| asker.turns_first[step] = true);
    asker.entries(log);
    asker.stems();
    asker.pins();
    asker.lines_apart();
    asker.answers();
    asker.arrows();
    for (lane, phrasings) in phrasings.iter().enumerate() {
        asker.keep_apart(lane);
        phrasings.iter().enumerate().for_each(|(index, forms)| asker.span(lane, index, forms));
    }
    asker.waits(log);
    let columns = log.columns.iter().map(|it| [middle(*it.steps.start()), after(it.commit), after(*it.steps.end())]);
    Room::new(chart.ticks.len(), asker.asks, columns.collect())
}

fn middle(step: usize) -> usize {
    point(step, Part::Middle)
}

fn after(step: usize) -> usize {
    point(step, Part::After)
}

impl Asker<'_> {
    fn end(&self) -> usize {
        point(self.chart.last_step(), Part::Before)
    }

    fn arrival(&self, step: usize) -> usize {
        if self.turns_first[step] || step == self.chart.last_step() { point(step, Part::Before) } else { middle(step) }
    }

    /// What ends with the picture may use its tail, less the pixel that rounding may take.
    fn add(&mut self, from: usize, to: usize, [least, comfortable]: [f64; 2], grows: bool) {
        let spare = if to >= self.end() { self.frame.tail - self.frame.ribbon_margin() - 1.0 } else { 0.0 };
        let [least, comfortable] = [least, comfortable].map(|length| (length - spare).max(0.0));
        if from < to.min(self.end()) {
            self.asks.push(Ask { from, to: to.min(self.end()), least, more: (comfortable - least).max(0.0), grows });
        }
    }

    fn ask(&mut self, from: usize, to: usize, least: f64, comfortable: f64) {
        self.add(from, to, [least, comfortable], false);
    }

    fn need(&mut self, from: usize, to: usize, length: f64) {
        self.ask(from, to, length, length);
    }

    fn entries(&mut self, log: &LogMarks) {
        for column in &log.columns {
            let (first, last) = (*column.steps.start(), *column.steps.end());
            let length: f64 =
                cells::column_lengths(self.chart, self.frame, column).iter().map(|it| it + cells::GAP).sum();
            // An arrow that the commit sends must not leave before the column's entries.
            let sends = self.chart.arrows.iter().any(|arrow| arrow.sent == column.commit && arrow.has_ink());
            let end = if sends && first < column.commit { middle(column.commit) } else { after(column.commit) };
            self.need(middle(first), end, length + cells::DOT_CLEARANCE - cells::GAP);
            if self.turns_first[first] {
                self.need(point(first, Part::Before), middle(first), 7.0);
            }
            for (lane, _) in &column.rows {
                self.things[*lane].push(Thing { from: middle(first), to: after(last), before: 0.0, after: 4.0 });
            }
        }
        for store in &log.stores {
            let (first, last) = (*store.steps.start(), *store.steps.end());
            let half = cells::length(self.chart, self.frame, &store.cells) / 2.0;
            self.things[store.lane].push(Thing { from: middle(first), to: middle(last), before: half, after: half });
            if ends_reign(self.chart, store) {
                self.need(point(first, Part::Before), middle(first), half + 2.0);
            }
            self.keep_between_faults(store, half);
        }
    }

    /// The boxes of a store reach to both sides of its event, but none may lie wholly beyond a change of the network.
    fn keep_between_faults(&mut self, store: &Store, half: f64) {
        let Self { chart, frame, .. } = *self;
        let lengths = store.cells.chunks(1).map(|cell| cells::length(chart, frame, cell));
        // Where an entry is discarded tells why, so that box passes neither a fault nor a stem.
        let discards = store.cells.first().is_some_and(|cell| cell.entry.state == EntryState::Struck);
        let room = if discards { half } else { half - lengths.fold(half, f64::min) };
        let earlier = chart.outcomes.iter().rfind(|it| it.step < *store.steps.start()).filter(|_| discards);
        earlier
            .into_iter()
            .for_each(|it| self.need(point(it.step, stem_part(chart, it)), middle(*store.steps.start()), half));
        let faults = || chart.pins.iter().filter(|pin| pin.is_rewiring && room > 0.0).map(|pin| pin.step);
        let step = *store.steps.end();
        faults()
            .rfind(|fault| *fault < step)
            .into_iter()
            .for_each(|fault| self.need(middle(fault), middle(step), room));
        faults().find(|fault| *fault > step).into_iter().for_each(|fault| self.need(middle(step), middle(fault), room));
    }

    /// Keeps every ribbon clear after a point, for a label that lies across them all.
    fn line(&mut self, at: usize, length: f64) {
        self.need(at, at + 1, length);
        self.things.iter_mut().for_each(|things| things.push(Thing { after: length - 2.0, ..Thing::at(at, 0.0) }));
    }

    fn stems(&mut self) {
        let Self { chart, frame, .. } = *self;
        let mut last_label: Option<(usize, [f64; 2])> = None;
        for outcome in &chart.outcomes {
            let at = point(outcome.step, stem_part(chart, outcome));
            let span = outcome.lanes.iter().min().copied().zip(outcome.lanes.iter().max().copied());
            let lanes = match outcome.kind {
                OutcomeKind::ColumnCommit => Vec::new(),
                // A later copy stands clear of the stem.
                OutcomeKind::Commit => Vec::from_iter(span.into_iter().flat_map(|(first, last)| first..=last)),
                _ => outcome.lanes.clone(),
            };
            lanes.into_iter().for_each(|lane| self.things[lane].push(Thing::at(at, 4.0)));
            let Some(room) = labels::outcome_room(chart, frame, outcome) else { continue };
            if frame.is_vertical {
                self.line(at, room[0]);
            } else if let Some((earlier, [least, comfortable])) = last_label.replace((at, room)) {
                self.ask(earlier, at, least, comfortable);
            }
        }
        if let Some((at, [least, comfortable])) = last_label {
            self.ask(at, self.end(), least, comfortable);
        }
    }

    fn pins(&mut self) {
        let Self { chart, frame, .. } = *self;
        let mut last_label: Option<(usize, [f64; 2])> = None;
        for pin in chart.pins.iter().filter(|pin| !pin.is_call) {
            if let Some(lane) = pin.lane.filter(|_| pin.is_grip) {
                self.things[lane].push(Thing::at(middle(pin.step), if chart.has_grips { 7.0 } else { 3.0 }));
                continue;
            }
            let Some(room) = pin.has_label().then(|| labels::pin_room(chart, frame, pin)) else { continue };
            if frame.is_vertical {
                self.line(middle(pin.step), room[0]);
                continue;
            }
            // The commands of one tick stand in a row.
            match &mut last_label {
                Some((step, [_, comfortable])) if chart.ticks[*step] == chart.ticks[pin.step] => {
                    *comfortable += room[1]
                }
                _ => {
                    if let Some((step, [least, comfortable])) = last_label.replace((pin.step, room)) {
                        self.ask(middle(step), middle(pin.step), least, comfortable);
                    }
                }
            }
        }
        for partition in &chart.partitions {
            self.ask(middle(partition.steps.start), middle(partition.steps.end), 20.0, 70.0);
        }
    }

    /// Two lines across the lanes share a place only if they share a tick.
    fn lines_apart(&mut self) {
        let chart = self.chart;
        let stems = chart.outcomes.iter().map(|outcome| point(outcome.step, stem_part(chart, outcome)));
        let mut lines =
            Vec::from_iter(stems.chain(chart.pins.iter().filter(|pin| pin.has_label()).map(|pin| middle(pin.step))));
        lines.sort_unstable();
        for pair in lines.windows(2).filter(|pair| chart.ticks[step_of(pair[0])] < chart.ticks[step_of(pair[1])]) {
            self.need(pair[0], pair[1], LINE_CLEARANCE);
        }
    }

    /// The box of a call ends clearly after the last commit before its answer.
    fn answers(&mut self) {
        let chart = self.chart;
        let clients = chart.lanes.iter().zip(&chart.ribbons.lanes).filter(|(node, _)| node.is_client());
        for pair in clients.flat_map(|(_, ribbon)| ribbon.spans.windows(2)).filter(|pair| pair[0].look == Look::Call) {
            let is_commit = |it: &&OutcomeMark| matches!(it.kind, OutcomeKind::Commit | OutcomeKind::ColumnCommit);
            let mut commits = chart.outcomes.iter().filter(is_commit);
            if let Some(commit) = commits.rfind(|it| (pair[0].step..pair[1].step).contains(&it.step)) {
                self.need(point(commit.step, stem_part(chart, commit)), self.arrival(pair[1].step), LINE_CLEARANCE);
            }
        }
    }

    fn arrows(&mut self) {
        let Self { chart, frame, .. } = *self;
        let grows = chart.log.as_ref().is_some_and(|log| log.grows) && !frame.is_vertical;
        let mut last_flags: Vec<Option<(&Arrow, f64)>> = vec![None; chart.lanes.len()];
        let mut heads: Vec<(usize, bool, usize, Ink)> = Vec::new();
        for arrow in chart.arrows.iter().filter(|arrow| arrow.ink != Ink::Hidden) {
            let end = arrow.reach.or(arrow.end_step()).unwrap_or(chart.last_step());
            let (from, to) = (middle(arrow.sent), self.arrival(end));
            heads.extend(arrow.end_step().map(|_| (arrow.to, arrow.from < arrow.to, to, arrow.ink)));
            if arrow.ink == Ink::Hairline {
                self.ask(from, to, 8.0, 16.0);
                continue;
            }
            let far = arrow.from.abs_diff(arrow.to).min(6) as f64;
            let scale = if frame.is_vertical { 0.7 } else { frame.magnification() };
            let comfortable = (26.0 + 12.0 * far) * if grows && arrow.is_open { 2.0 } else { 1.0 };
            let least = match arrow.is_open {
                // If time runs down, flatter arrows would be a tangle. A puzzle keeps them, as it must not scroll.
                true if frame.is_vertical && chart.own_lines.is_none() => 30.0 + 16.0 * far,
                true => 14.0 + 6.0 * far,
                false => 10.0 + 5.0 * far,
            };
            self.add(from, to, [least * scale, comfortable * scale], true);
            let Some((flag, length)) =
                arrow.flag.as_ref().filter(|it| it.is_needed).zip(flags::length(chart, frame, arrow))
            else {
                continue;
            };
            if chart.is_walk_through && frame.is_vertical {
                self.ask(from, to, length + 12.0, length + UPRIGHT_NAME_CLEARANCE);
            }
            if arrow.is_reply && !frame.is_vertical {
                self.ask(from, to, 30.0, length + if chart.is_walk_through { 24.0 } else { 0.0 });
            } else if !arrow.is_reply && last_flags[arrow.from].is_none_or(|(last, _)| last.flag.as_ref() != Some(flag))
            {
                self.flag(arrow, length, last_flags[arrow.from].replace((arrow, length)));
            }
        }
        // Heads on one row keep apart, so that each arrow can be hit.
        heads.sort_by_key(|(lane, is_downwards, point, _)| (*lane, *is_downwards, *point));
        for pair in heads.windows(2).filter(|pair| (pair[0].0, pair[0].1) == (pair[1].0, pair[1].1)) {
            let (least, comfortable) = if pair[1].3 == Ink::Hairline { (3.0, 5.0) } else { (8.0, 13.0) };
            self.ask(pair[0].2, pair[1].2, least, comfortable);
        }
    }

    /// If time runs down, a flag lies on its sender's ribbon, above what that stores.
    fn flag(&mut self, arrow: &Arrow, length: f64, last: Option<(&Arrow, f64)>) {
        let at = middle(arrow.sent);
        if self.frame.is_vertical {
            match self.things[arrow.from].iter_mut().find(|thing| thing.from == at && thing.before > 0.0) {
                Some(store) => store.before += length + 2.0,
                None => self.things[arrow.from].push(Thing { from: at, to: at, before: length + 2.0, after: 0.0 }),
            }
        } else if let Some((last, length)) = last {
            self.ask(middle(last.sent), at, 0.6 * length, length + 4.0);
        }
    }

    fn keep_apart(&mut self, lane: usize) {
        self.things[lane].sort_by_key(|thing| (thing.from, thing.to));
        for index in 0..self.things[lane].len() {
            let thing = self.things[lane][index];
            for other in index.saturating_sub(3)..index {
                let other = self.things[lane][other];
                let apart = other.after + thing.before;
                self.ask(other.to, thing.from, apart + 2.0, apart + 7.0);
            }
        }
        if let (Some(first), Some(last)) = (self.things[lane].first().copied(), self.things[lane].last().copied()) {
            self.need(0, first.from, first.before);
            self.need(last.to, self.end(), last.after + 8.0);
        }
    }

    /// Words ask for one gap between the things on their ribbon.
    fn span(&mut self, lane: usize, index: usize, forms: &[Phrasing]) {
        let spans = &self.chart.ribbons.lanes[lane].spans;
        let span = &spans[index];
        let from = self.arrival(span.step);
        let to = spans.get(index + 1).map_or(self.end(), |next| self.arrival(next.step));
        if !span.look.is_thin() {
            self.need(from, to, 6.0);
        }
        let Some((longest, shortest)) = forms.first().zip(forms.last()) else { return };
        let Some((before, after)) = self.gap(lane, span, from, to) else { return };
        let least = match span.look {
            _ if span.is_needed && longest.length <= MAX_NEEDED_WIDTH && !self.frame.is_terse() => longest.length,
            Look::Call | Look::Failed | Look::Waiting if names_writes(self.chart, self.frame) => {
                longest.length.min(2.0 * MAX_NEEDED_WIDTH).max(shortest.length)
            }
            _ if span.is_needed => shortest.length,
            Look::Leader => CROWN_ROOM,
            _ => 0.0,
        };
        let padded = |length: f64, before: Thing, after: Thing| {
            if length > 0.0 { length + before.after + after.before } else { 0.0 }
        };
        self.ask(before.to, after.from, padded(least, before, after), padded(longest.length, before, after));
        // The things around the span may reach into it.
        let things = &self.things[lane];
        let earlier =
            things[..things.partition_point(|it| it.from < from)].last().filter(|it| it.to < from && before.to == from);
        let later = things.get(things.partition_point(|it| it.from <= to)).filter(|_| after.from == to);
        let [earlier, later] = [earlier.copied().unwrap_or(before), later.copied().unwrap_or(after)];
        for (before, after) in
            [(earlier, after), (before, later), (earlier, later)].into_iter().filter(|_| span.is_needed)
        {
            self.need(before.to, after.from, padded(least, before, after));
        }
    }

    /// Returns the things around the first gap of a span in which time really passes.
    fn gap(&self, lane: usize, span: &Span, from: usize, to: usize) -> Option<(Thing, Thing)> {
        let things = &self.things[lane];
        let first = things.partition_point(|thing| thing.from < from).saturating_sub(1);
        let inside = things[first..].iter().copied().filter(|it| it.to >= from).take_while(|it| it.from <= to);
        let mut gaps = Vec::new();
        let mut last = Thing::at(from, 0.0);
        for thing in inside.chain([Thing::at(to, 0.0)]) {
            gaps.extend((last.to < thing.from).then_some((last, thing)));
            if thing.to > last.to || thing.to == last.to && thing.after > last.after {
                last = thing;
            }
        }
        let ticks =
            |(one, other): &(Thing, Thing)| self.chart.ticks[step_of(other.from)] - self.chart.ticks[step_of(one.to)];
        let longest = gaps.iter().map(ticks).max()?;
        let enough = match span.look {
            Look::Plain if !span.is_needed => longest,
            Look::Leader => longest.min(25),
            _ => longest / 2,
        };
        gaps.into_iter().find(|gap| ticks(gap) >= enough)
    }

    /// A wait takes a little room, unless it lies inside a column.
    fn waits(&mut self, log: &LogMarks) {
        let chart = self.chart;
        let drawn = chart.arrows.iter().filter(|arrow| arrow.has_ink());
        let mut steps: Vec<usize> = drawn.flat_map(|arrow| [arrow.sent].into_iter().chain(arrow.end_step())).collect();
        steps.extend(log.columns.iter().flat_map(|column| [*column.steps.start(), *column.steps.end()]));
        steps.extend(chart.outcomes.iter().map(|outcome| outcome.step));
        steps.extend(chart.pins.iter().map(|pin| pin.step));
        steps.extend(chart.ribbons.lanes.iter().flat_map(|it| &it.spans).filter(|it| it.is_needed).map(|it| it.step));
        steps.extend([0, chart.last_step()]);
        steps.sort_unstable();
        steps.dedup();
        let mut columns = log.columns.iter().peekable();
        for pair in steps.windows(2) {
            while columns.next_if(|column| *column.steps.end() <= pair[0]).is_some() {}
            if columns.peek().is_none_or(|column| pair[1] <= *column.steps.start()) {
                let ticks = (chart.ticks[pair[1]] - chart.ticks[pair[0]]) as f64;
                let least = if chart.invites_faults && ticks >= LONG_WAIT_TICKS { FINGER_ROOM } else { 0.0 };
                self.add(after(pair[0]), point(pair[1], Part::Before), [least, (1.6 * ticks.sqrt()).min(22.0)], true);
            }
        }
        for row in log.handles.windows(MAX_PUSHED_HANDLES) {
            let length = row[1..].iter().map(|handle| handles::least_length(self.frame, handle)).sum();
            self.need(middle(*row[0].steps.start()), after(*row[MAX_PUSHED_HANDLES - 1].steps.end()), length);
        }
    }
}
