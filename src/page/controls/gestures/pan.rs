//! Drags the space-time diagram with the mouse. The browser already scrolls it by touch.

use paxos_presentation::drawing::stage::geometry::Point;
use web_sys::Element;

pub struct Pan {
    scroller: Element,
    /// The grabbed point plus the scroll offset, which stays constant during the drag.
    grip: Point,
}

impl Pan {
    pub fn new(scroller: Element, at: Point) -> Self {
        let grip = Point::new(at.x + f64::from(scroller.scroll_left()), at.y + f64::from(scroller.scroll_top()));
        Self { scroller, grip }
    }

    pub fn move_to(&self, at: Point) {
        self.scroller.scroll_to_with_x_and_y(self.grip.x - at.x, self.grip.y - at.y);
    }
}
