//! Divides the picture of a log's flow. It depends only on the lanes and the window, so no edit moves a row.

use super::handles::TARGET_SIZE;
use crate::flow::placed::frame::{BySide, Frame, MIN_LARGE_WIDTH, Row, WIDE_TAIL};
use crate::flow::shown::chart::Chart;
use std::ops::Range;

/// The gutters with room for four entries of each log and for three, each after the least width of a picture with it.
/// `flow.css` makes the playback controls as wide.
const WIDE_LOGS: (f64, f64) = (1_000.0, 260.0);
const NARROW_LOGS: (f64, f64) = (620.0, 214.0);
const MIN_NAMING_WIDTH: f64 = 900.0;
const NARROW_GUTTER: f64 = 52.0;
const TERSE_GUTTER: f64 = 40.0;
/// The room after the last step of a picture that has none to spare.
pub(super) const LEAST_TAIL: f64 = 16.0;
/// The logs begin this far into the gutter, and end this far before the time begins.
const LOG_INDENT: f64 = 60.0;
const LOG_MARGIN: f64 = 16.0;
/// Beneath the flow, each log takes this much of the height, and their numbers and their margins that much.
const LOG_PITCH: f64 = 30.0;
const LOG_PADDING: f64 = 22.0;
/// The room for the heads if time runs down, for two entries below them, and the least height of a picture with both.
const UPRIGHT_GUTTER: f64 = 42.0;
const UPRIGHT_LOG_LENGTH: f64 = 62.0;
const MIN_UPRIGHT_LOG_HEIGHT: f64 = 340.0;
const ZNODE_ROW_HEIGHT: f64 = 22.0;
const HANDLE_ROW_HEIGHT: f64 = 22.0;
const AXIS_HEIGHT: f64 = 15.0;
const PITCHES: Range<f64> = 26.0..104.0;
/// Clients do not talk to each other, so their rows lie closer.
const CLIENT_SHARE: f64 = 0.75;

/// The picture gives up rows to keep its lanes apart. It takes the first plan that it has room for.
struct Plan {
    /// The heights of the rows for commands and for outcomes, or of one for both.
    near: &'static [f64],
    /// The room for flags after the last lane.
    far: f64,
    has_axis: bool,
    min_pitch: f64,
}

const PLANS: [Plan; 4] = [
    Plan { near: &[24.0, 36.0], far: 22.0, has_axis: true, min_pitch: 50.0 },
    Plan { near: &[24.0, 34.0], far: 20.0, has_axis: false, min_pitch: 40.0 },
    Plan { near: &[34.0], far: 6.0, has_axis: false, min_pitch: 34.0 },
    Plan { near: &[22.0], far: 0.0, has_axis: false, min_pitch: 0.0 },
];

/// The names of a walk-through take two lines, also outside the first and the last lane.
const WALK_THROUGH_PLAN: Plan = Plan { near: &[34.0, 36.0], far: 36.0, has_axis: false, min_pitch: 56.0 };

impl Plan {
    fn margins(&self) -> f64 {
        self.near.iter().sum::<f64>()
            + self.far
            + HANDLE_ROW_HEIGHT
            + if self.has_axis { AXIS_HEIGHT } else { 0.0 }
            + 6.0
    }
}

fn thickness(pitch: f64) -> f64 {
    match pitch {
        60.0.. => 30.0,
        // An entry has two lines, and a name fits between two ribbons.
        46.0.. => 26.0,
        _ => 18.0,
    }
}

/// Returns the distance of each lane from the first one, in pitches.
fn offsets(chart: &Chart, height: f64) -> Vec<f64> {
    let is_high = height > 70.0 * chart.lanes.len() as f64 && !chart.is_walk_through;
    let share = |lane: usize| if is_high && chart.lanes[lane].is_client() { CLIENT_SHARE } else { 1.0 };
    (0..chart.lanes.len()).map(|lane| (0..lane).map(share).sum()).collect()
}

fn shows_logs(chart: &Chart) -> bool {
    chart.shows_entries() && !chart.is_crowded()
}

impl Frame {
    pub(in crate::flow::placed) fn level_story(width: f64, height: f64, chart: &Chart) -> Self {
        let offsets = offsets(chart, height);
        let gaps = offsets[offsets.len() - 1].max(1.0);
        let pitch_with = |plan: &Plan, height: f64| (height - plan.margins() - 26.0) / gaps;
        let spare = height - PLANS[1].margins() - 26.0 - PLANS[1].min_pitch * gaps;
        let znodes =
            chart.znode_rows.len().min((spare / ZNODE_ROW_HEIGHT) as usize) * usize::from(width >= NARROW_LOGS.0);
        let top = ZNODE_ROW_HEIGHT * znodes as f64;
        let servers = chart.lanes.iter().filter(|lane| !lane.is_client()).count();
        let logs = LOG_PADDING + LOG_PITCH * servers as f64;
        let best = if chart.is_walk_through { &WALK_THROUGH_PLAN } else { &PLANS[0] };
        let has_logs_beneath = shows_logs(chart)
            && width < WIDE_LOGS.0
            && znodes == 0
            && pitch_with(best, height - logs) >= best.min_pitch;
        let room = height - top - if has_logs_beneath { logs } else { 0.0 };
        let plan = std::iter::once(best)
            .chain(&PLANS)
            .find(|plan| pitch_with(plan, room) >= plan.min_pitch || chart.is_crowded())
            .unwrap_or(&PLANS[3]);
        let pitch = pitch_with(plan, room).clamp(PITCHES.start, PITCHES.end).floor();
        let is_large = chart.is_sparse && width >= MIN_LARGE_WIDTH && pitch >= 90.0;
        let thickness = if is_large { 38.0 } else { thickness(pitch) };
        let pitch = if is_large { pitch.min(((room - plan.margins() - thickness) / gaps).floor()) } else { pitch };
        let used = plan.margins() + thickness + pitch * gaps;
        let mut rows = Stack { edge: top + ((room - used) / 2.0).max(0.0).floor() };
        let mut near: Vec<Row> = plan.near.iter().rev().map(|size| rows.next(*size)).collect();
        near.reverse();
        let first = (rows.next(thickness + 4.0).middle + 1.0).round();
        rows.next(pitch * offsets[offsets.len() - 1]);
        let far = Vec::from_iter(Some(rows.next(plan.far)).filter(|row| row.size > 0.0));
        // In a saved picture, the axis takes the place of the handles.
        let is_saved = chart.saved.is_some();
        let handle_row = rows.next(if is_saved { HANDLE_ROW_HEIGHT - AXIS_HEIGHT } else { HANDLE_ROW_HEIGHT });
        // The ticks of a walk-through only space out its steps.
        let axis =
            (plan.has_axis || is_saved).then(|| rows.next(AXIS_HEIGHT).middle).filter(|_| !chart.is_walk_through);
        let side_logs = [WIDE_LOGS, NARROW_LOGS].into_iter().find(|(least, _)| width >= *least);
        let side_logs = side_logs.map(|(_, gutter)| gutter).filter(|_| shows_logs(chart) && !has_logs_beneath);
        let breadth = height.max(rows.edge + 1.0);
        let beneath = (0..servers).map(|row| breadth - 4.0 - LOG_PITCH * ((servers - row) as f64 - 0.5));
        Self {
            is_vertical: false,
            gutter: side_logs.unwrap_or(if width >= WIDE_LOGS.0 { Self::WIDE_GUTTER } else { NARROW_GUTTER }),
            length: width,
            tail: if width >= WIDE_LOGS.0 { WIDE_TAIL } else { 24.0 },
            breadth,
            is_large,
            thickness,
            font: if is_large {
                15.0
            } else if thickness > 20.0 {
                12.0
            } else {
                11.0
            },
            lanes: offsets.iter().map(|offset| (first + pitch * offset).round()).collect(),
            rows: BySide { near, far },
            axis,
            handle_row: Some(handle_row),
            znode_rows: (0..znodes)
                .map(|row| Row { middle: ZNODE_ROW_HEIGHT * (row as f64 + 0.5) + 2.0, size: ZNODE_ROW_HEIGHT })
                .collect(),
            head: if side_logs.is_some() || width >= WIDE_LOGS.0 {
                LOG_INDENT / 2.0
            } else {
                NARROW_GUTTER / 2.0 - 2.0
            },
            tiers: 1,
            name_room: 0.0,
            site_room: 0.0,
            logs: side_logs.map(|gutter| LOG_INDENT..gutter - LOG_MARGIN),
            logs_beneath: beneath.filter(|_| has_logs_beneath).collect(),
            names_writes: width >= MIN_NAMING_WIDTH,
        }
    }

    /// The handles take the left margin, and the lanes all the rest.
    pub(in crate::flow::placed) fn upright_story(width: f64, height: f64, chart: &Chart) -> Self {
        let count = chart.lanes.len() as f64;
        let has_logs = shows_logs(chart) && height >= MIN_UPRIGHT_LOG_HEIGHT;
        let logs = has_logs.then_some(UPRIGHT_GUTTER..UPRIGHT_GUTTER + UPRIGHT_LOG_LENGTH);
        // A puzzle of few arrows has no handles, and no menu.
        let has_margin = !(chart.is_sparse && chart.own_lines.is_some());
        let left = if has_margin { TARGET_SIZE } else { 2.0 };
        let room = width - left - 2.0;
        let pitch = (room / count).clamp(38.0, if has_margin { 110.0 } else { 130.0 }).floor();
        let thickness =
            (pitch - if count > 6.0 { 4.0 } else { 14.0 }).clamp(34.0, if has_margin { 62.0 } else { 56.0 });
        let first = left + ((room - pitch * count) / 2.0).max(0.0).floor() + pitch / 2.0;
        let margin = Row { middle: TARGET_SIZE / 2.0, size: TARGET_SIZE };
        Self {
            is_vertical: true,
            gutter: logs.as_ref().map_or(UPRIGHT_GUTTER, |logs| logs.end + 10.0),
            length: height,
            tail: 30.0,
            breadth: width.max(first + pitch * (count - 0.5)),
            is_large: chart.is_sparse && count <= 4.0,
            thickness,
            font: 11.0,
            lanes: (0..chart.lanes.len()).map(|lane| first + pitch * lane as f64).collect(),
            rows: BySide { near: vec![margin], far: Vec::new() },
            axis: (chart.saved.is_some() && !chart.is_walk_through).then_some(2.0),
            handle_row: has_margin.then_some(margin),
            znode_rows: Vec::new(),
            head: 22.0,
            tiers: 1,
            name_room: 0.0,
            site_room: 0.0,
            logs,
            logs_beneath: Vec::new(),
            names_writes: false,
        }
    }

    /// Whether even the words that are needed may take their short forms.
    pub(super) fn is_terse(&self) -> bool {
        self.is_vertical || self.plain_gutter() == TERSE_GUTTER
    }

    /// Returns the frames to try before a picture scrolls. It first gives up the full names of its writes, and then the
    /// room after its end. A narrow one then gives up the logs beside its heads, unless their gutter also names the
    /// rows of znodes, and at last its longer words.
    pub(super) fn tighter(&self) -> Vec<Self> {
        let nameless = Self { names_writes: false, ..self.clone() };
        let short = Self { tail: LEAST_TAIL, ..nameless.clone() };
        let bare = |gutter: f64| {
            Self { gutter, head: (gutter / 2.0 - 2.0).max(19.0), logs: None, ..short.clone() }
                .widened(self.name_room, self.site_room)
        };
        let shorter = match self.length < WIDE_LOGS.0 && self.znode_rows.is_empty() {
            _ if self.is_vertical => Vec::new(),
            true => vec![short.clone(), bare(NARROW_GUTTER), bare(TERSE_GUTTER)],
            false => vec![short],
        };
        self.names_writes.then_some(nameless).into_iter().chain(shorter).collect()
    }

    /// Returns the stretch across the time in which the names of arrows may stand.
    pub(super) fn arrow_room(&self) -> Range<f64> {
        let Some(handles) = self.handle_row else { return 0.0..self.breadth };
        match (self.is_vertical, &self.rows.near[..]) {
            (true, _) => handles.size..self.breadth,
            (false, [_, outcomes]) => outcomes.middle + outcomes.size / 2.0..handles.middle - handles.size / 2.0 + 2.0,
            (false, _) => 0.0..handles.middle - handles.size / 2.0 + 2.0,
        }
    }
}

/// Hands out rows from the top down.
struct Stack {
    edge: f64,
}

impl Stack {
    fn next(&mut self, size: f64) -> Row {
        self.edge += size;
        Row { middle: self.edge - size / 2.0, size }
    }
}
