//! Released methods that have a new name. Nothing in this project uses them.

use crate::picture::stage::StagePicture;
use paxos_presentation::drawing::stage::geometry::{MessageRoute, Point};
use paxos_presentation::drawing::stage::lanes::Lanes;
use paxos_session::MessageView;

/// Programs reach this type through `picture::moment::arranged`.
impl StagePicture {
    #[deprecated = "use `route`"]
    pub fn way(&self, message: &MessageView, lanes: &Lanes) -> MessageRoute {
        self.route(message, lanes)
    }
    #[deprecated = "use `direction`"]
    pub fn heading(&self, message: &MessageView) -> Point {
        self.direction(message)
    }
}
