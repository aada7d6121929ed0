//! The released placement of a one-line label below a message.

use crate::drawing::area::Area;
use crate::drawing::stage::geometry::{Point, Ring};
use crate::drawing::stage::room::{STAGE_MARGIN, discs};

/// The vertical distance between the centres of a message's token and its label.
const LABEL_OFFSET: f64 = 22.5;
/// Half the height of a label, and half the size of a token's box. The box is slightly larger than the token, so that a
/// label does not appear to belong to a neighbouring token.
const HALF_LABEL: f64 = 5.0;
const HALF_TOKEN: f64 = 16.0;

/// Returns the offset of a message's label from its default position below the token, or `None` if the label does not
/// fit.
///
/// The label may move above the token, or sideways to avoid a node. It always stays close to its own token.
pub fn label_shift(ring: &Ring, token: Point, half_width: f64, taken: &[Area]) -> Option<Point> {
    [1.0, -1.0].into_iter().find_map(|side| {
        let mut area = Area::new(Point::new(token.x, token.y + LABEL_OFFSET * side), half_width, HALF_LABEL);
        area.middle.x += discs(ring).map(|disc| shift_to_clear(&area, disc)).fold(0.0, farther);
        let edge = half_width + STAGE_MARGIN;
        area.middle.x = area.middle.x.min(ring.width - edge).max(edge);
        let is_near = (area.middle.x - token.x).abs() <= half_width + HALF_TOKEN / 2.0;
        let shift = Point::new(area.middle.x - token.x, area.middle.y - token.y - LABEL_OFFSET);
        (is_near && area.is_free(ring, taken)).then_some(shift)
    })
}

/// Returns the box of a message's token.
pub fn token(at: Point) -> Area {
    Area::new(at, HALF_TOKEN, HALF_TOKEN)
}

/// Returns the box of a label that is offset by `shift` from its default position below the token.
pub fn label(token: Point, half_width: f64, shift: Point) -> Area {
    Area::new(Point::new(token.x + shift.x, token.y + shift.y + LABEL_OFFSET), half_width, HALF_LABEL)
}

/// Returns the horizontal offset that moves a box clear of a circle.
fn shift_to_clear(area: &Area, (at, reach): (Point, f64)) -> f64 {
    let height = ((area.middle.y - at.y).abs() - area.half_height).max(0.0);
    let away = area.middle.x - at.x;
    let missing = (reach * reach - height * height).max(0.0).sqrt() + area.half_width - away.abs();
    if height >= reach || missing <= 0.0 { 0.0 } else { missing.copysign(away) }
}

fn farther(one: f64, other: f64) -> f64 {
    if other.abs() > one.abs() { other } else { one }
}

#[cfg(test)]
mod tests {
    use super::*;
    use paxos_engine::node::NodeId;

    fn ring() -> Ring {
        Ring::new(900.0, 300.0, 3)
    }

    #[test]
    fn a_label_goes_below_its_token_by_default() {
        let ring = ring();
        assert_eq!(label_shift(&ring, ring.middle(), 20.0, &[]), Some(Point::new(0.0, 0.0)));
    }

    #[test]
    fn a_label_avoids_nodes_and_stays_near_its_token() {
        let ring = ring();
        let node = |number| NodeId::new(number).expect("a node");
        for (from, to) in [(1, 2), (2, 1), (2, 3), (3, 2), (3, 1), (1, 3)] {
            let way = ring.lane(node(from), node(to), 0);
            for part in [0.0, 0.1, 0.5, 0.9, 1.0] {
                let at = way.at(part);
                for half_width in [9.0, 30.0] {
                    let shift = label_shift(&ring, at, half_width, &[]).expect("the label fits");
                    let area = label(at, half_width, shift);
                    assert!(area.is_free(&ring, &[]), "{from} to {to} at {part}");
                    assert!(!area.meets(&token(at)), "{from} to {to} at {part}");
                    assert!(shift.x.abs() <= half_width + HALF_TOKEN, "{from} to {to} at {part}");
                }
            }
        }
    }

    #[test]
    fn a_label_that_does_not_fit_is_omitted() {
        let ring = Ring::new(900.0, 500.0, 3);
        let at = ring.middle();
        let below = label(at, 20.0, Point::new(0.0, 0.0));
        let above = label_shift(&ring, at, 20.0, &[below]).expect("the label fits above the token");
        assert!(above.y < 0.0);
        assert_eq!(label_shift(&ring, at, 20.0, &[below, label(at, 20.0, above)]), None);
    }
}
