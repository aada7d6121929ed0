//! Finds the client that the captions are about, so that its console can be shown.

use crate::engine::node::NodeId;
use crate::session::{RunHistory, View};

/// Returns the last running client that the captions so far name. Earlier captions count, because a reader can skip
/// them faster than the console renders.
pub fn client_in_captions(view: &View, history: RunHistory<'_>) -> Option<NodeId> {
    let running = || view.nodes.iter().filter(|node| node.up && node.id.is_client()).map(|node| node.id);
    let captions = history.captions().iter().rev();
    captions.filter(|(position, moment, _)| *position <= view.position && *moment <= view.moment).find_map(|caption| {
        let mut words = caption.2.en.rsplit(|it: char| !it.is_ascii_alphanumeric());
        words.find_map(|word| running().find(|id| id.to_string() == word))
    })
}
