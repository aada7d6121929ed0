//! Divides a picture into the heads' gutter, the lanes and the rows of the margins.

use super::block::Block;
use super::columns::tiers_needed;
use crate::area::Area;
use crate::draw::text_width;
use crate::entry::FULL_SIZE;
use crate::flow::shown::chart::Chart;
use crate::flow::shown::label::Label;
use crate::names::widest_name;
use crate::points::Point;
use paxos_i18n::phrases::Form;
use std::ops::{Index, IndexMut, Range};

/// A wider picture has room for the servers' roles beside their heads.
const WIDE: f64 = 760.0;
/// The least width at which a large picture lets time run to the right. `front.css` has the same one.
pub(crate) const MIN_LARGE_WIDTH: f64 = 700.0;
/// The least distance between the lanes of a large picture that has margins.
const MIN_LARGE_PITCH: f64 = 90.0;
const NARROW_GUTTER: f64 = 48.0;
/// The room for the heads if time runs down.
const UPRIGHT_GUTTER: f64 = 42.0;
/// The page's time and speed take this much room after the track.
pub(crate) const WIDE_TAIL: f64 = 150.0;
pub(crate) const SITE_SIZE: f64 = 11.0;
const AXIS_HEIGHT: f64 = 16.0;
const UPRIGHT_AXIS_WIDTH: f64 = 26.0;
const ROW_HEIGHT: f64 = 26.0;
/// The outermost row of a tall picture holds two lines.
const TALL_ROW_HEIGHT: f64 = 40.0;
/// The width of a margin if time runs down.
pub(crate) const COLUMN_WIDTH: f64 = 60.0;
/// The picture gives up rows of its margins to keep the lanes apart. It takes the first plan that it has room for.
const MARGIN_PLANS: [MarginPlan; 4] = [
    MarginPlan { rows: BySide { near: 3, far: 2 }, min_pitch: 90.0 },
    MarginPlan { rows: BySide { near: 2, far: 2 }, min_pitch: 60.0 },
    MarginPlan { rows: BySide { near: 2, far: 1 }, min_pitch: 45.0 },
    MarginPlan { rows: BySide { near: 1, far: 1 }, min_pitch: 27.0 },
];
/// A client is only a line, so its lane needs less room.
const CLIENT_SHARE: f64 = 0.7;
/// Lanes lie further apart only in a picture that is about as high as wide, as on a tablet.
const MAX_PITCH: f64 = 180.0;

struct MarginPlan {
    rows: BySide<usize>,
    /// The least distance between two lanes.
    min_pitch: f64,
}

/// A row of labels in a margin. If time runs down, it is a column.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Row {
    pub middle: f64,
    pub size: f64,
}

/// One of the two margins.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Side {
    /// Before the first lane.
    Near,
    /// After the last lane.
    Far,
}

impl Side {
    pub fn opposite(self) -> Self {
        if self == Self::Near { Self::Far } else { Self::Near }
    }
}

#[derive(Clone, Default, PartialEq, Debug)]
pub(crate) struct BySide<T> {
    pub near: T,
    pub far: T,
}

impl<T> Index<Side> for BySide<T> {
    type Output = T;

    fn index(&self, side: Side) -> &T {
        if side == Side::Near { &self.near } else { &self.far }
    }
}

impl<T> IndexMut<Side> for BySide<T> {
    fn index_mut(&mut self, side: Side) -> &mut T {
        if side == Side::Near { &mut self.near } else { &mut self.far }
    }
}

#[derive(Clone, PartialEq, Debug)]
pub struct Frame {
    /// Whether time runs down.
    pub is_vertical: bool,
    /// The room for the heads, after which time starts.
    pub gutter: f64,
    /// The length that the run should fill. A long run exceeds it.
    pub length: f64,
    /// The room after the last step, for its labels.
    pub tail: f64,
    /// The size across the time. Many lanes make it exceed the picture's.
    pub breadth: f64,
    /// The number of [tiers](super::tiers), each of this length and breadth.
    pub(crate) tiers: usize,
    /// A run with few messages gets thick ribbons, larger type and a name on every arrow.
    pub(crate) is_large: bool,
    pub(crate) thickness: f64,
    pub(crate) font: f64,
    /// The middle of each lane.
    pub(crate) lanes: Vec<f64>,
    /// The rows of each margin, from the lanes outwards.
    pub(crate) rows: BySide<Vec<Row>>,
    /// The middle of the axis's numbers, if there are any.
    pub(crate) axis: Option<f64>,
    /// The row of a log's handles.
    pub(crate) handle_row: Option<Row>,
    pub(crate) znode_rows: Vec<Row>,
    /// The place of the heads' centres within the gutter.
    pub(crate) head: f64,
    /// The part of the gutter that long names add to the heads.
    pub(crate) name_room: f64,
    /// The room for the sites' names, before the heads.
    pub(crate) site_room: f64,
    /// The stretch of the gutter that shows the servers' logs.
    pub(crate) logs: Option<Range<f64>>,
    /// The middle of each server's log, if a narrow picture has them beneath its lanes.
    pub(crate) logs_beneath: Vec<f64>,
    /// Whether a few writes are named in full, before anything else gets more than its least room.
    pub names_writes: bool,
}

impl Frame {
    /// The page's playback controls are as wide as this gutter, so that their track lines up with the time axis.
    pub(super) const WIDE_GUTTER: f64 = 148.0;

    /// Time runs down in a narrow picture, unless that is only a strip.
    pub fn new(width: f64, height: f64, chart: &Chart) -> Self {
        if width < 600.0 && height >= f64::max(240.0, 0.7 * width) {
            Self::upright(width, height, chart)
        } else {
            Self::level(width, height, chart)
        }
    }

    /// Returns a frame in which time runs to the right.
    pub fn level(width: f64, height: f64, chart: &Chart) -> Self {
        let frame = match () {
            () if chart.has_rounds() => Self::level_story,
            () if chart.has_columns() => Self::level_columns,
            () => Self::level_ballot,
        };
        let frame = |height| frame(width, height, chart).widened(name_room(chart, width), site_room(chart, width));
        let height = chart.height_above_notes(width, height);
        let whole = frame(height);
        if chart.has_columns() { frame(height / tiers_needed(chart, &whole) as f64) } else { whole }
    }

    /// Widens the gutter, for longer heads and for the sites before them.
    pub(super) fn widened(self, name_room: f64, site_room: f64) -> Self {
        let (room, head) = (name_room + site_room, self.head + site_room + name_room / 2.0);
        let logs = self.logs.map(|logs| logs.start + room..logs.end + room);
        Self { gutter: self.gutter + room, head, name_room, site_room, logs, ..self }
    }

    /// Returns the gutter before it was [widened](Self::widened).
    pub(super) fn plain_gutter(&self) -> f64 {
        self.gutter - self.name_room - self.site_room
    }

    fn level_ballot(width: f64, height: f64, chart: &Chart) -> Self {
        let lanes = &chart.lanes;
        // In a low picture, the clients' heads need as much room as the servers'.
        let is_high = height > 60.0 * lanes.len() as f64;
        let share = |lane: usize| if is_high && !chart.is_ribbon(lane) { CLIENT_SHARE } else { 1.0 };
        let offset = |lane: usize| (0..lane).map(share).sum::<f64>();
        let gaps = offset(lanes.len() - 1).max(1.0);
        let may_be_large = chart.is_sparse && width >= MIN_LARGE_WIDTH;
        let is_bare = may_be_large && chart.needs_no_margins();
        let axis = if height >= 150.0 && !is_bare { AXIS_HEIGHT } else { 0.0 };
        let sizes = |count: usize| (0..count).map(|row| if row == 2 { TALL_ROW_HEIGHT } else { ROW_HEIGHT });
        let margins = |rows: &BySide<usize>| sizes(rows.near).chain(sizes(rows.far)).sum::<f64>() + axis + 8.0;
        let outer_ribbons = if may_be_large { 38.0 } else { 26.0 } + if is_bare { 40.0 } else { 0.0 };
        let pitch_with = |rows: &BySide<usize>| (height - margins(rows) - outer_ribbons) / gaps;
        let roomy = MARGIN_PLANS.iter().find(|plan| pitch_with(&plan.rows) >= plan.min_pitch);
        // Many lanes scroll anyway.
        let cramped = if lanes.len() > 6 { BySide { near: 2, far: 1 } } else { BySide { near: 1, far: 0 } };
        let rows = if is_bare { BySide::default() } else { roomy.map_or(cramped, |plan| plan.rows.clone()) };
        let pitch = pitch_with(&rows).clamp(26.0, MAX_PITCH.max(height - 0.6 * width)).floor();
        let is_large = is_bare || may_be_large && pitch >= MIN_LARGE_PITCH;
        let thickness = match pitch {
            70.0.. if is_large => 38.0,
            140.0.. => 30.0,
            70.0.. => 26.0,
            40.0.. => 22.0,
            _ => 18.0,
        };
        let used = margins(&rows) + thickness + pitch * gaps;
        let above = (height - used).max(0.0) / 2.0 + sizes(rows.near).sum::<f64>();
        let first = (above + 5.0 + thickness / 2.0).round();
        let middles: Vec<f64> = (0..lanes.len()).map(|lane| (first + pitch * offset(lane)).round()).collect();
        let outwards = |from: f64, sign: f64, count| {
            let row = |edge: &mut f64, size: f64| {
                *edge += sign * size;
                Some(Row { middle: *edge - sign * size / 2.0, size })
            };
            sizes(count).scan(from + sign * (thickness / 2.0 + 2.0), row).collect()
        };
        let breadth = height.max(used);
        let (head, gutter, tail) = match width {
            _ if is_bare => (56.0, 90.0, WIDE_TAIL),
            WIDE.. => (36.0, Self::WIDE_GUTTER, WIDE_TAIL),
            _ => (22.0, NARROW_GUTTER, (width / 8.0).max(60.0)),
        };
        Self {
            is_vertical: false,
            gutter,
            length: width,
            tail,
            breadth,
            is_large,
            thickness,
            font: match thickness {
                _ if is_large => 15.0,
                22.0.. => 12.0,
                _ => 11.0,
            },
            rows: BySide {
                near: outwards(first, -1.0, rows.near),
                far: outwards(middles[lanes.len() - 1], 1.0, rows.far),
            },
            lanes: middles,
            axis: (axis > 0.0).then_some(breadth - axis / 2.0 - 1.0),
            handle_row: None,
            znode_rows: Vec::new(),
            head,
            tiers: 1,
            name_room: 0.0,
            site_room: 0.0,
            logs: None,
            logs_beneath: Vec::new(),
            names_writes: false,
        }
    }

    pub(crate) fn upright(width: f64, height: f64, chart: &Chart) -> Self {
        let frame = match () {
            () if chart.has_rounds() => Self::upright_story,
            () if chart.has_columns() => Self::upright_columns,
            () => Self::upright_ballot,
        };
        let site_room = if chart.bands.is_empty() { 0.0 } else { SITE_SIZE + 7.0 };
        frame(width, chart.height_above_notes(width, height), chart).widened(0.0, site_room)
    }

    fn upright_ballot(width: f64, height: f64, chart: &Chart) -> Self {
        let lanes = &chart.lanes;
        let gaps = lanes.len().saturating_sub(1).max(1) as f64;
        let (is_bare, is_large) = (chart.needs_no_margins(), chart.is_sparse && lanes.len() <= 3);
        let (thickness, font) = match lanes.len() {
            _ if is_bare => (66.0, 13.0),
            _ if is_large => (46.0, 12.0),
            ..=4 => (42.0, 11.0),
            _ => (34.0, 11.0),
        };
        let margin = if is_bare { ((width - thickness) / 2.0 - MAX_PITCH).max(12.0) } else { COLUMN_WIDTH };
        let axis = if chart.saved.is_some() { UPRIGHT_AXIS_WIDTH } else { 0.0 };
        let left = axis + if lanes.len() <= 3 { margin } else { 4.0 };
        let pitch = ((width - left - margin - thickness) / gaps).max(thickness + 14.0).floor();
        let middles: Vec<f64> = (0..lanes.len()).map(|lane| left + thickness / 2.0 + pitch * lane as f64).collect();
        let right = middles[lanes.len() - 1] + thickness / 2.0;
        let column = |start: f64, size: f64| {
            Vec::from_iter((size == COLUMN_WIDTH && !is_bare).then_some(Row { middle: start + size / 2.0, size }))
        };
        Self {
            is_vertical: true,
            gutter: UPRIGHT_GUTTER,
            length: height,
            tail: if is_bare && height >= 340.0 { 56.0 } else { 44.0 },
            breadth: width.max(right + margin),
            is_large,
            thickness,
            font,
            rows: BySide { near: column(axis, left - axis), far: column(right, margin) },
            lanes: middles,
            axis: (axis > 0.0).then_some(2.0),
            handle_row: None,
            znode_rows: Vec::new(),
            head: if is_bare { 19.0 } else { 22.0 },
            tiers: 1,
            name_room: 0.0,
            site_room: 0.0,
            logs: None,
            logs_beneath: Vec::new(),
            names_writes: false,
        }
    }

    /// Returns the frame with `factor` times as much room for the time.
    pub fn stretched(self, factor: f64) -> Self {
        Self { length: self.length * factor, ..self }
    }

    pub(super) fn width(&self) -> f64 {
        if self.is_vertical { self.breadth } else { self.length }
    }

    /// Without a margin, an outcome has to carry its own title.
    pub(crate) fn is_bare(&self) -> bool {
        self.rows == BySide::default()
    }

    /// Returns the factor for the widths of lines and the sizes of signs.
    pub(crate) fn magnification(&self) -> f64 {
        if self.is_large { 1.35 } else { 1.0 }
    }

    pub fn has_wide_gutter(&self) -> bool {
        self.plain_gutter() >= Self::WIDE_GUTTER
    }

    pub fn shows_logs(&self) -> bool {
        self.logs.is_some() || !self.logs_beneath.is_empty()
    }

    /// Returns the number of whole entries that each log has room for beside its head.
    pub fn log_slots(&self) -> usize {
        let logs = self.logs.as_ref().filter(|_| !self.is_vertical);
        logs.map_or(0, |logs| ((logs.end - logs.start) / FULL_SIZE.x) as usize)
    }

    /// Whether the page's playback track can be the time axis.
    pub fn matches_track(&self) -> bool {
        self.has_wide_gutter() && self.gutter == self.plain_gutter() && self.tail == WIDE_TAIL
    }

    /// Returns the place of the page's switch for all messages: the corner in which the handles' row meets the gutter.
    pub fn switch_place(&self) -> Option<Point> {
        self.handle_row.map(|row| self.point(0.0, row.middle - row.size / 2.0))
    }

    /// Returns the room between the ribbons' end and the picture's.
    pub(crate) fn ribbon_margin(&self) -> f64 {
        if self.is_vertical { 6.0 } else { 14.0 }
    }

    /// Returns the size of the heads' own picture, which ends a little before the time begins.
    pub fn gutter_size(&self) -> Point {
        self.size(self.gutter - if self.has_wide_gutter() { 10.0 } else { 4.0 }, self.breadth * self.tiers as f64)
    }

    pub(crate) fn least_pitch(&self) -> f64 {
        self.lanes.windows(2).map(|pair| pair[1] - pair[0]).fold(f64::INFINITY, f64::min)
    }

    /// Returns the room between the last two ribbons, which are servers' in any cluster of several.
    pub(crate) fn gap(&self) -> f64 {
        let [.., one, other] = self.lanes[..] else { return 0.0 };
        other - one - self.thickness
    }

    /// Returns the place across the time at which the first lane begins.
    pub fn lanes_start(&self) -> f64 {
        self.lanes[0] - self.thickness / 2.0
    }

    /// Returns the width and the height of something, or a shift on the screen.
    pub fn size(&self, length: f64, breadth: f64) -> Point {
        if self.is_vertical { Point::new(breadth, length) } else { Point::new(length, breadth) }
    }

    /// Returns a size's length along the time, and its breadth.
    pub fn measure(&self, size: Point) -> (f64, f64) {
        if self.is_vertical { (size.y, size.x) } else { (size.x, size.y) }
    }

    pub fn point(&self, along: f64, across: f64) -> Point {
        self.size(along - self.tier_start(along), across + self.breadth * self.tier_of(along) as f64)
    }

    /// Returns a point's place along the time, and across it.
    pub fn split(&self, at: Point) -> (f64, f64) {
        let (along, across) = self.measure(at);
        let tier = ((across / self.breadth) as usize).min(self.tiers - 1) as f64;
        (along + self.length * tier, across - self.breadth * tier)
    }

    /// Returns the box that begins at `start`, and is centred on `across`.
    pub(crate) fn area(&self, start: f64, length: f64, across: f64, breadth: f64) -> Area {
        let half = self.size(length / 2.0, breadth / 2.0);
        Area::new(self.point(start + length / 2.0, across), half.x, half.y)
    }

    /// Returns the start and the end of a box along the time.
    pub(crate) fn extent(&self, area: &Area) -> (f64, f64) {
        let middle = self.split(area.middle).0;
        let half = self.measure(Point::new(area.half_width, area.half_height)).0;
        (middle - half, middle + half)
    }

    /// Sets a label on one line or, if time runs down, on lines no wider than `breadth`.
    pub(crate) fn block(&self, chart: &Chart, label: &Label, breadth: f64) -> Block {
        match self.is_vertical {
            true => chart.stacked(label, self.font, breadth),
            false => chart.words(label, Form::Usual).line(self.font),
        }
    }

    /// Returns the width up to which the boxes on neighbouring ribbons may grow, if time runs down.
    pub(crate) fn inset_room(&self) -> f64 {
        ((2.0 * self.least_pitch() + self.thickness) / 3.0 - 1.0).clamp(self.thickness, COLUMN_WIDTH + 10.0)
    }

    pub(crate) fn length_of(&self, block: &Block) -> f64 {
        if self.is_vertical { block.height } else { block.width }
    }
}

/// Returns how much wider than a circle the heads must be for their names.
fn name_room(chart: &Chart, width: f64) -> f64 {
    (widest_name(chart.names(), 13.0) - 20.0).ceil().clamp(0.0, (width / 7.0).floor())
}

fn site_room(chart: &Chart, width: f64) -> f64 {
    let widths = chart.bands.iter().map(|band| 1.1 * text_width(band.site, SITE_SIZE) + 10.0);
    widths.fold(0.0, f64::max).min(width / 10.0).ceil()
}
