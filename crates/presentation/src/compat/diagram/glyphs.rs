//! The path data of arrows and markers.

use crate::drawing::draw::{path, px};
use crate::drawing::stage::geometry::{Point, Segment};

/// Returns an arrow that stops just short of the lifeline.
pub fn arrow(way: Segment) -> String {
    let length = way.length().max(1.0);
    let (dx, dy) = ((way.end.x - way.start.x) / length, (way.end.y - way.start.y) / length);
    let tip = Point::new(way.end.x - dx * 5.0, way.end.y - dy * 5.0);
    let barb = |side: f64| Point::new(tip.x - dx * 7.0 - dy * 3.5 * side, tip.y - dy * 7.0 + dx * 3.5 * side);
    let mut data = path(&[way.start, tip], false);
    data.push_str(&path(&[barb(1.0), tip, barb(-1.0)], false));
    data
}

pub fn cross(at: Point, reach: f64) -> String {
    let corner = |x: f64, y: f64| Point::new(at.x + x * reach, at.y + y * reach);
    let mut data = path(&[corner(-1.0, -1.0), corner(1.0, 1.0)], false);
    data.push_str(&path(&[corner(1.0, -1.0), corner(-1.0, 1.0)], false));
    data
}

pub fn square(at: Point, reach: f64) -> String {
    let corner = |x: f64, y: f64| Point::new(at.x + x * reach, at.y + y * reach);
    path(&[corner(-1.0, -1.0), corner(1.0, -1.0), corner(1.0, 1.0), corner(-1.0, 1.0)], true)
}

pub fn disc(at: Point, radius: f64) -> String {
    let (r, w) = (px(radius), px(radius * 2.0));
    format!("M{} {}a{r} {r} 0 1 1 {w} 0a{r} {r} 0 1 1-{w} 0Z", px(at.x - radius), px(at.y))
}

pub fn star(at: Point) -> String {
    /// The cosine and sine of 36 degrees.
    const STEP: (f64, f64) = (0.809_016_994_374_947_5, 0.587_785_252_292_473_2);
    let mut points = Vec::with_capacity(10);
    let mut way = Point::new(0.0, -1.0);
    for corner in 0..10 {
        let reach = if corner % 2 == 0 { 7.5 } else { 3.4 };
        points.push(Point::new(at.x + reach * way.x, at.y + reach * way.y));
        way = way.turned(STEP);
    }
    path(&points, true)
}

/// Returns the triangle that points down at a timer or a request.
pub fn pointer(at: Point) -> String {
    let corner = |x: f64, y: f64| Point::new(at.x + x, at.y + y);
    path(&[corner(-4.5, -11.0), corner(4.5, -11.0), corner(0.0, -5.0)], true)
}
