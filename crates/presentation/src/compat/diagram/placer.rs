//! Finds room for labels. A label never covers another label, a marker or a lifeline, and crosses few arrows.

use super::LABEL_SIZE;
use crate::drawing::area::Area;
use crate::drawing::draw::text_width;
use crate::drawing::stage::geometry::{Point, Segment};

/// The distance from the middle of a label down to its baseline.
pub(super) const BASELINE: f64 = 3.5;
/// The cost of covering an arrow or a fault's line. Each step down the list of positions costs 1.
pub(super) const CROSSING_COST: usize = 12;
/// The cost of passing another labelled event, which takes that event's room and could be read as its label.
pub(super) const PASSING_COST: usize = 5;
/// The widest label that may go to the left of its event. A phone shows no more than this to the left of the cursor.
const MAX_LEFT_WIDTH: f64 = 105.0;

/// Tracks occupied rectangles so that labels do not overlap, and the lines that labels should avoid.
#[derive(Default, Debug)]
pub struct LabelPlacer {
    taken: Vec<Area>,
    lines: Vec<(Segment, usize)>,
}

impl LabelPlacer {
    /// Marks a rectangle as occupied.
    pub fn take(&mut self, left: f64, right: f64, top: f64, bottom: f64) {
        let middle = Point::new(left, top).towards(Point::new(right, bottom), 0.5);
        self.taken.push(Area::new(middle, (right - left) / 2.0, (bottom - top) / 2.0));
    }

    /// Marks the square around a marker as occupied.
    pub(super) fn take_marker(&mut self, at: Point) {
        self.taken.push(Area::new(at, 5.0, 5.0));
    }

    /// Adds `cost` to every position that `line` crosses. The line must not run leftwards.
    pub(super) fn avoid(&mut self, line: Segment, cost: usize) {
        self.lines.push((line, cost));
    }

    /// Reserves space for `text` at the cheapest of `points` where it fits, and returns that point. Each point is the
    /// left end of the text's baseline, and earlier points are preferred.
    pub fn place(&mut self, text: &str, points: &[Point]) -> Option<Point> {
        let width = text_width(text, LABEL_SIZE);
        let mut best = (usize::MAX, None);
        for (index, at) in points.iter().enumerate() {
            let area = plate_of_width(*at, width);
            if index >= best.0 || at.x < 0.0 || self.taken.iter().any(|taken| taken.meets(&area)) {
                continue;
            }
            let cost = index + self.cost_of(&area);
            if cost < best.0 {
                best = (cost, Some(*at));
            }
        }
        let area = plate_of_width(best.1?, width);
        // The extra width keeps neighbours from reading as one text.
        self.taken.push(Area { half_width: area.half_width + 1.9, ..area });
        best.1
    }

    fn cost_of(&self, area: &Area) -> usize {
        let (left, right) = (area.middle.x - area.half_width, area.middle.x + area.half_width);
        let crosses = |line: Segment| line.start.x < right && line.end.x > left && area.is_crossed_by(line);
        self.lines.iter().map(|(line, cost)| if crosses(*line) { *cost } else { 0 }).sum()
    }
}

/// Returns the box behind a label. It is filled with the background colour, so that no line runs through the text.
pub fn plate(at: Point, text: &str) -> Area {
    plate_of_width(at, text_width(text, LABEL_SIZE))
}

fn plate_of_width(at: Point, width: f64) -> Area {
    Area::new(Point::new(at.x + width / 2.0, at.y - BASELINE), width / 2.0 + 2.0, LABEL_SIZE / 2.0 + 1.0)
}

/// Returns the positions of `text` to the right and then to the left of `at`, in order of preference. `gaps` are the
/// horizontal distances to try, and `offsets` the vertical ones.
pub(super) fn positions(text: &str, at: Point, gaps: &[f64], offsets: &[f64]) -> Vec<Point> {
    let width = text_width(text, LABEL_SIZE);
    let mut points = Vec::new();
    let sides: &[bool] = if width <= MAX_LEFT_WIDTH { &[false, true] } else { &[false] };
    for &is_left in sides {
        for gap in gaps {
            let x = if is_left { at.x - gap - width } else { at.x + gap };
            points.extend(offsets.iter().map(|offset| Point::new(x, at.y + offset + BASELINE)));
        }
    }
    points
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn labels_never_overlap() {
        let mut placer = LabelPlacer::default();
        let points = [Point::new(10.0, 20.0), Point::new(10.0, 40.0)];
        assert_eq!(placer.place("prepare 1.n1", &points), Some(points[0]));
        assert_eq!(placer.place("promises 1.n1", &points), Some(points[1]));
        assert_eq!(placer.place("one more", &points), None);
    }

    #[test]
    fn a_label_takes_the_position_with_the_fewest_crossings() {
        let mut placer = LabelPlacer::default();
        let points = [20.0, 40.0, 60.0].map(|y| Point::new(10.0, y));
        for bottom in [25.0, 45.0] {
            placer.avoid(Segment { start: Point::new(20.0, 0.0), end: Point::new(30.0, bottom) }, CROSSING_COST);
        }
        for expected in points.into_iter().rev() {
            assert_eq!(placer.place("prepare 1.n1", &points), Some(expected));
        }
    }
}
