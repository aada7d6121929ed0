//! Draws a message. As on the page, the shape shows the message's kind, and the colour shows the value that it carries.

use super::pen::Pen;
use crate::drawing::draw::px;
use crate::drawing::hues::DrawnValue;
use crate::drawing::stage::geometry::Point;
use crate::drawing::stage::shapes::{arrowhead, kind_class, outline, overlay};
use crate::engine::node::Kind;
use crate::session::{DeliveryObstacle, MessageView};

/// Draws a message at the origin, with an arrowhead that points in `direction`.
pub fn token(pen: &mut Pen, message: &MessageView, scale: f64, direction: Point) {
    let kind = message.name.label.kind;
    let color = pen.color_of(DrawnValue::of_message(&message.content, &pen.colors).as_ref()).unwrap_or(pen.palette.dim);
    let (panel, filled) = (pen.palette.panel, is_filled(kind));
    let doomed = matches!(message.undeliverable, Some(DeliveryObstacle::LinkCut | DeliveryObstacle::ReceiverDown));
    pen.svg.open("g", &[("transform", &format!("scale({})", px(scale))), ("opacity", if doomed { ".5" } else { "" })]);
    if message.held_since_tick.is_some() {
        let ring = [("fill", "none"), ("stroke", pen.palette.dim), ("stroke-width", "2"), ("stroke-dasharray", "4 3")];
        pen.circle(19.0, &ring);
        pen.path("M17-27V-11M25-27V-11", &[("stroke", pen.palette.ink), ("stroke-width", "4")]);
    } else {
        pen.path(&arrowhead(direction), &[("fill", "none"), ("stroke", color), ("stroke-width", "3")]);
    }
    let shape = [
        ("fill", if filled { color } else { panel }),
        ("stroke", if message.copy && filled { panel } else { color }),
        ("stroke-width", "2.5"),
        ("stroke-dasharray", if message.copy { "4 2.5" } else { "" }),
    ];
    pen.path(outline(kind), &shape);
    if let Some(over) = overlay(kind) {
        pen.path(over, &[("fill", "none"), ("stroke", color), ("stroke-width", "2.5"), ("stroke-linecap", "round")]);
    }
    pen.svg.close("g");
}

/// Whether the token is filled, as it is for phase-2 messages and decisions.
fn is_filled(kind: Kind) -> bool {
    matches!(kind_class(kind), "kind-accept" | "kind-accepted" | "kind-chosen")
}
