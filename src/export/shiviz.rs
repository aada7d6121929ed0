//! A log for ShiViz: two lines an event, what happened, and the node with its vector clock. ShiViz reads it by its default expression,
//! `(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`. In a file that somebody selects there, the first two lines are for expressions of its own: they are empty.

use super::stretch::Stretch;
use super::{ExportError, Format, Part, Wish, is_line_break};
use crate::protocol::NodeId;
use crate::scenario::quoted;
use crate::session::{EventView, Happening, History, Session};
use std::collections::BTreeMap;
use std::fmt::Write;

/// The format.
pub(super) const FORMAT: Format = Format {
    word: "shiviz",
    ending: "log",
    media: "text/plain",
    summary: "a log with vector clocks, for ShiViz",
    shows: Part::Stretch,
    write,
};

/// ShiViz draws everything at once: so many take a browser eight seconds.
const MOST_EVENTS: usize = 5_000;

/// How many events a node knows to have happened at each.
type Clock = BTreeMap<NodeId, usize>;

fn write(session: &Session, wish: &Wish) -> Result<String, ExportError> {
    let stretch = Stretch::of(session, wish);
    stretch.has_any()?;
    stretch.has_at_most(MOST_EVENTS)?;
    let mut clocks = Clocks::default();
    let mut text = "\n\n".to_owned();
    for event in stretch.events() {
        let Some((node, clock)) = clocks.tick(&event) else { continue };
        let entries: Vec<String> = clock.iter().map(|(node, count)| format!("\"{node}\":{count}")).collect();
        let said = said(&event, stretch.history, stretch.keeps_log);
        let _ = writeln!(text, "{said}\n{node} {{{}}}", entries.join(","));
    }
    Ok(text)
}

/// The clock of every node, and of every message under way.
#[derive(Default)]
struct Clocks {
    nodes: BTreeMap<NodeId, Clock>,
    messages: BTreeMap<u32, Clock>,
}

impl Clocks {
    /// An event happens: its node, and what that one's clock shows then. Nothing for what happens to no node, as when a link is cut.
    fn tick(&mut self, event: &EventView) -> Option<(NodeId, &Clock)> {
        if let Happening::Duplicated(original, copy) = event.what
            && let Some(carried) = self.messages.get(&original)
        {
            self.messages.insert(copy, carried.clone());
        }
        let node = event.node?;
        let clock = self.nodes.entry(node).or_default();
        if let Happening::Delivered(id) = event.what {
            // (What set out before the stretch carries nothing.)
            for (other, count) in self.messages.remove(&id).into_iter().flatten() {
                let known = clock.entry(other).or_default();
                *known = count.max(*known);
            }
        }
        *clock.entry(node).or_default() += 1;
        self.messages.extend(event.sent.iter().map(|id| (*id, clock.clone())));
        Some((node, clock))
    }
}

/// What happened, in a line.
fn said(event: &EventView, history: History<'_>, keeps_log: bool) -> String {
    let mut said = format!("{} {}", event.moment, history.headline(event));
    let sent: Vec<String> = event.sent.iter().filter_map(|id| Some(history.message(*id)?.name.to_string())).collect();
    if !sent.is_empty() {
        let _ = write!(said, "; sends {}", sent.join(", "));
    }
    for (slot, vote) in &event.newly_chosen {
        let _ = write!(said, "; {} is chosen in {}", quoted(vote.value.as_str()), vote.ballot);
        if keeps_log {
            let _ = write!(said, ", slot {slot}");
        }
    }
    for property in &event.newly_broken {
        let _ = write!(said, "; {} is broken", property.word());
    }
    said.replace(is_line_break, " ")
}
