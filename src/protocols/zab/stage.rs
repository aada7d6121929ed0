//! Captions, connection lines and election arrows for Zab.

use crate::drawing::draw::path;
use crate::drawing::stage::face::RoleCaption;
use crate::drawing::stage::geometry::{MessageRoute, Point, Ring, Segment};
use crate::engine::node::NodeId;
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::protocols::zab::words::ZabWords;
use crate::protocols::zab::{FollowerPhase, LeaderPhase};
use crate::session::{EpochsView, LeadingView, LearningView, LookingView, QuorumView, RoleView};

/// Returns path data for the open connections.
///
/// A line between a client and a server bends around other servers, so that it does not seem to end at them. With many
/// clients the stage is cluttered anyway, so the lines stay straight, which is faster.
pub fn connections(ring: &Ring, open: &[(NodeId, NodeId)]) -> String {
    const PARTS: u8 = 24;
    const FEW: usize = 6;
    let is_crowded = ring.places.len() > usize::from(ring.nodes) + FEW;
    let mut data = String::new();
    for (one, other) in open {
        let straight =
            MessageRoute { line: Segment { start: ring.at(*one), end: ring.at(*other) }, bend: 0.0, peak: 0.5 };
        let way = if is_crowded || one.is_client() == other.is_client() {
            straight
        } else {
            ring.bend_around_servers(straight, [*one, *other])
        };
        let points = (0..=PARTS).map(|part| way.at(f64::from(part) / f64::from(PARTS)));
        data += &if way.bend == 0.0 {
            path(&[way.line.start, way.line.end], false)
        } else {
            path(&points.collect::<Vec<_>>(), false)
        };
    }
    data
}

/// Returns a server's caption, or `None` if the role is not a Zab role. `need` is the size of a quorum.
pub fn server_role(role: &RoleView, lang: Lang, need: u8) -> Option<RoleCaption> {
    match role {
        RoleView::Looking(looking) => Some(looking_role(looking, lang, need)),
        RoleView::Learning(learning) => Some(learning_role(learning, lang)),
        RoleView::Leading(leading) => Some(leading_role(leading, lang, need)),
        RoleView::Follower | RoleView::Candidate(_) | RoleView::Leader(..) => None,
    }
}

fn looking_role(looking: &LookingView, lang: Lang, need: u8) -> RoleCaption {
    let words = ZabWords::of(lang);
    let (leader, have) = (looking.vote.leader, looking.agreeing.len());
    if looking.observes {
        let text = words.looking_observer.to_owned();
        return RoleCaption {
            text,
            short: "◇ ?".to_owned(),
            sign: "?".to_owned(),
            owner: None,
            class: "role-candidate",
        };
    }
    RoleCaption {
        text: fill(words.looking, &[("leader", &leader), ("have", &have), ("need", &need)]),
        short: format!("? {leader} {have}/{need}"),
        sign: format!("{have}/{need}"),
        owner: Some(leader),
        class: "role-candidate",
    }
}

fn learning_role(learning: &LearningView, lang: Lang) -> RoleCaption {
    let words = ZabWords::of(lang);
    let leader = learning.leader;
    let (text, sign) = match (learning.progress, learning.observes) {
        (FollowerPhase::UpToDate, false) => (words.follows, "→"),
        (FollowerPhase::UpToDate, true) => (words.observes, "◇"),
        (FollowerPhase::Discovery, _) => (words.joins, "…"),
        (FollowerPhase::Synchronization | FollowerPhase::Synchronized, _) => (words.synchronizes, "⇅"),
    };
    RoleCaption {
        text: fill(text, &[("leader", &leader)]),
        short: format!("{sign} {leader}"),
        sign: sign.to_owned(),
        owner: Some(leader),
        class: "role-follows",
    }
}

fn leading_role(leading: &LeadingView, lang: Lang, need: u8) -> RoleCaption {
    let words = ZabWords::of(lang);
    let (have, epoch) = (leading.with_it.len(), leading.ballot.map_or(0, |ballot| ballot.round));
    let owner = leading.ballot.map(|ballot| ballot.node);
    let counted = |text: &str| fill(text, &[("epoch", &epoch), ("have", &have), ("need", &need)]);
    let (text, sign, class) = match leading.stage {
        LeaderPhase::Broadcast => (counted(words.leads), format!("♛ {epoch}"), "role-leads"),
        LeaderPhase::Synchronization => (counted(words.synchronization), format!("{have}/{need}"), "role-candidate"),
        LeaderPhase::Discovery if leading.ballot.is_some() => {
            (counted(words.discovery), format!("{have}/{need}"), "role-candidate")
        }
        LeaderPhase::Discovery => (counted(words.elected), format!("{have}/{need}"), "role-candidate"),
    };
    RoleCaption { text, short: sign.clone(), sign, owner, class }
}

/// Formats the epochs on a server's disk. Never inlined, so that the code can load after the first screen.
#[inline(never)]
pub fn epochs(epochs: &EpochsView, lang: Lang) -> String {
    let words = ZabWords::of(lang);
    let text = if epochs.accepted == epochs.current { words.epoch } else { words.epoch_accepted };
    fill(text, &[("current", &epochs.current), ("accepted", &epochs.accepted)])
}

/// Returns the label for an epoch's quorum.
pub fn quorum_label(quorum: &QuorumView, lang: Lang) -> String {
    let gaps: [(&str, &dyn std::fmt::Display); 3] =
        [("have", &quorum.members.len()), ("total", &quorum.voter_count), ("epoch", &quorum.ballot.round)];
    fill(ZabWords::of(lang).quorum, &gaps)
}

/// Returns path data for an arrow from the edge of one node to the edge of another.
pub fn arrow(ring: &Ring, way: Segment) -> String {
    let margin = ((ring.radius + 15.0) / way.length().max(1.0)).min(0.45);
    let (start, tip) = (way.at(margin), way.at(1.0 - margin));
    let back = Segment { start, end: tip };
    let length = back.length().max(1.0);
    let barb = |side: f64| {
        let neck = back.at(1.0 - 8.0 / length);
        let (dx, dy) = ((tip.x - start.x) / length, (tip.y - start.y) / length);
        Point::new(neck.x - dy * 4.5 * side, neck.y + dx * 4.5 * side)
    };
    let mut data = path(&[start, tip], false);
    data.push_str(&path(&[barb(1.0), tip, barb(-1.0)], false));
    data
}
