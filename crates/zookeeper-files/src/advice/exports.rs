//! Chooses the trees that a plan saves before it gives them up.

use super::group::Group;
use super::loss::logged;
use super::source::Source;
use super::state::fingerprint;
use crate::{Server, StepId, Zxid};
use std::cmp::Reverse;

/// A plan exports at most this many trees, the newest first. The backups hold everything.
const MAX_EXPORTS: usize = 20;

/// Returns the moments that show what a source loses: the end of each lost range, each tree with newer znodes, and
/// after a hole the last records, whose changes may fail.
pub(super) fn exports(group: &Group<'_>, source: &Source) -> Vec<(usize, StepId)> {
    let mut moments = Vec::new();
    if source.outcome.loss.is_empty() {
        return moments;
    }
    for lack in &source.lacks {
        let server = &group.servers[lack.folder];
        let mut steps: Vec<StepId> = logged(server, &lack.zxids).rev().collect();
        steps.dedup_by_key(|step| server.steps[*step].zxid.epoch());
        steps.extend(server.last_known_step().filter(|_| !lack.znodes.is_empty()));
        moments.extend(steps.into_iter().map(|step| (lack.folder, step)));
    }
    if source.state.first_hole(group).is_some() || moments.is_empty() {
        let end = |folder: &usize| Some((*folder, source.state.step_in(&group.servers[*folder])?));
        moments.extend(source.state.lineage.iter().filter_map(end));
    }
    let zxid = |(folder, step): (usize, StepId)| group.servers[folder].steps[step].zxid;
    moments.sort_by_key(|moment| (Reverse(zxid(*moment)), *moment));
    let mut needed: Vec<(usize, StepId)> = Vec::new();
    for moment in moments {
        let covers =
            |other: &(usize, StepId)| shows(&group.servers[other.0], zxid(*other), &group.servers[moment.0], moment.1);
        if needed.len() < MAX_EXPORTS && !needed.iter().any(|other| *other == moment || covers(other)) {
            needed.push(moment);
        }
    }
    needed
}

/// Whether a server's tree at a zxid is sound, and has grown out of another server's tree within one epoch.
fn shows(server: &Server, zxid: Zxid, other: &Server, step: StepId) -> bool {
    let (at, tree) = (other.steps[step].zxid, other.tree.fingerprint(other.versions_end(step)));
    at.epoch() == zxid.epoch() && server.known_step(zxid).is_ok() && fingerprint(server, at) == Some(tree)
}
