//! Finds the remedy that loses least, from all servers and all files.
//!
//! Each server that is not well gets a plan to repair its own folder, with the help of the others' files. The server
//! that ends up with the most is the source for the rest: they rejoin the ensemble empty, or take over its files.

mod logs;
mod loss;
mod repair;
mod script;

pub use loss::Loss;
pub use script::{Action, Instruction};

use crate::disk::Disk;
use crate::kin::kin_of;
use crate::reading::Reader;
use crate::startup::Settings;
use crate::{Fault, ReadError, Server, Zxid, ZxidRange, names};
use loss::ZxidSet;
use script::Script;
use serde::Serialize;
use std::cmp::Reverse;

/// The size of an ensemble whose files do not tell it.
const USUAL_SIZE: usize = 3;

/// How to make a server start with the least loss.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Advice {
    /// There are none if the files allow no improvement.
    pub steps: Vec<Instruction>,
    /// The zxid that the server has after the steps, if it starts.
    pub starts_at: Option<Zxid>,
    /// What the server lacks after the steps.
    pub loss: Loss,
    /// Whether the server belongs to an ensemble whose other folders are not among the files, and could use them.
    pub has_unseen_peers: bool,
}

/// Some steps, and the files after them.
#[derive(Clone)]
struct Plan {
    script: Script,
    disk: Disk,
    settings: Settings,
    zxid: Zxid,
    /// The transactions whose effects the tree has.
    kept: ZxidSet,
}

impl Plan {
    /// Returns `None` if the server would not start, or would start from files that mislead it.
    fn new(script: Script, disk: Disk, settings: Settings, altered: &ZxidSet) -> Option<Self> {
        let loaded = disk.load(settings).ok()?;
        let has_twins = loaded.logs.windows(2).any(|pair| pair[0].listed_zxid() == pair[1].listed_zxid());
        let is_misled = has_twins
            || loaded.logs.iter().any(|log| log.is_stray)
            || loaded.snapshot.is_some_and(|snapshot| !snapshot.is_named_well());
        let (zxid, kept) = (loaded.zxid(), ZxidSet::loaded(&loaded).without(altered));
        (!is_misled && disk.epochs.check(zxid).is_ok()).then_some(Self { script, disk, settings, zxid, kept })
    }
}

/// A server, seen together with those that share its history.
struct Case<'a> {
    server: &'a Server,
    kin: Vec<&'a Server>,
    /// The indices of the kin that are other servers, and no backups.
    peers: Vec<usize>,
    /// Whether the name shows that the folder needs no advice. Any other copy may be the server's own after all.
    is_backup: bool,
    is_member: bool,
    /// The transactions that any of the files show a trace of.
    wanted: ZxidSet,
    /// The part of `wanted` that the server must have. It may be behind its peers.
    due: ZxidSet,
    /// What happens without any step.
    as_is: Option<Plan>,
}

impl<'a> Case<'a> {
    fn new(servers: &'a [Server], index: usize) -> Self {
        let (server, indices) = (&servers[index], kin_of(servers, index));
        let kin: Vec<&Server> = indices.iter().map(|other| &servers[*other]).collect();
        let is_peer = |other: &usize| !servers[*other].is_copy && !servers[*other].has_id_of(server);
        let peers: Vec<usize> = indices.into_iter().filter(is_peer).collect();
        let is_member = server.disk.epochs.exist() || server.last_zxid().is_some_and(|last| last.epoch() > 0);
        let backups = kin.iter().copied().filter(|other| !is_member && other.is_copy);
        let wanted = ZxidSet::traced(kin.iter().copied().chain([server]));
        let due = wanted.up_to(ZxidSet::traced(backups.chain([server])).last());
        let as_is = Plan::new(Script::new(server), server.disk.clone(), Settings::default(), &ZxidSet::default());
        let is_dated_copy_of =
            |other: &Server| other.has_id_of(server) && names::is_dated(&server.name) && !names::is_dated(&other.name);
        let is_backup =
            kin.iter().any(|other| !other.is_copy && (names::is_backup(&server.name) || is_dated_copy_of(other)));
        Self { server, kin, peers, is_backup, is_member, wanted, due, as_is }
    }

    fn is_well(&self) -> bool {
        self.as_is.as_ref().is_some_and(|plan| self.due.without(&plan.kept).is_empty())
    }

    fn lacks(&self, plan: &Plan) -> u64 {
        self.wanted.without(&plan.kept).count()
    }

    /// Returns the best plan that keeps the server's own folder. It has no steps if none would help.
    fn best_plan(&self, donors: &[&Server], reader: &mut Reader<'_>) -> Result<Option<Plan>, ReadError> {
        let needs_help = !self.is_well() && !self.is_backup;
        let repairs = if needs_help { repair::plans(self.server, donors, &self.wanted, reader)? } else { Vec::new() };
        Ok(self.as_is.clone().into_iter().chain(repairs).min_by_key(|plan| self.lacks(plan)))
    }

    fn ensemble_size(&self) -> usize {
        let size = self.kin.iter().chain([&self.server]).find_map(|server| voters(server));
        size.unwrap_or(USUAL_SIZE.max(self.peers.len() + 1))
    }

    /// Returns the transactions that a quorum of other servers would discard, if damage has set one of those back.
    fn at_risk(&self, cases: &[Case<'_>]) -> Option<ZxidRange> {
        let own = self.as_is.as_ref().filter(|_| self.is_member && !self.server.is_copy && self.is_well())?;
        let peers = self.peers.iter().map(|peer| &cases[*peer]).filter(|peer| peer.is_well());
        let behind: Vec<_> = peers
            .filter_map(|peer| Some((peer.server, peer.as_is.as_ref().filter(|plan| plan.zxid < own.zxid)?.zxid)))
            .collect();
        let is_damaged = behind.iter().any(|(peer, _)| peer.logs.last().is_some_and(|log| log.damage.is_some()));
        let theirs = behind.iter().map(|(_, zxid)| *zxid).max().filter(|_| behind.len() > self.ensemble_size() / 2)?;
        let only_here = self.due.without(&ZxidSet::before_and_at(theirs));
        only_here.ranges().first().filter(|_| is_damaged).map(|first| ZxidRange(first.0, only_here.last()))
    }

    /// Whether the other servers can form a quorum as they are. Those that are not among the files count as well.
    fn can_rejoin(&self, cases: &[Case<'_>]) -> bool {
        let (seen, size) = (self.peers.len() + 1, self.ensemble_size());
        let well = self.peers.iter().filter(|peer| cases[**peer].is_well()).count();
        self.is_member && well + size.saturating_sub(seen) > size / 2
    }

    /// Whether a plan only sets names and settings right, and the server has lost nothing that it once had. After
    /// damage, only the `best` plan of the ensemble can tell that.
    fn is_harmless(&self, plan: &Plan, best: Option<&Plan>) -> bool {
        let is_damaged = self.server.logs.iter().any(|log| log.fault().is_some_and(|fault| fault != Fault::Torn));
        let is_complete =
            self.due.without(&plan.kept).is_empty() && (!is_damaged || best.is_some_and(|best| plan.zxid >= best.zxid));
        plan.script.keeps_contents() && is_complete
    }

    /// Returns the plan for a server when another one has the best.
    fn follow(&self, (leader, best): (&Server, &Plan), own: Option<Plan>, can_rejoin: bool) -> Plan {
        let can_rejoin = can_rejoin && best.script.is_empty();
        let is_as_good = |own: &Plan| !can_rejoin && self.lacks(own) <= self.lacks(best);
        match own.filter(|own| self.is_harmless(own, Some(best)) || is_as_good(own)) {
            Some(mut own) => {
                own.script.start_after((self.is_member && best.zxid > own.zxid).then_some(leader));
                own.kept = own.kept.with(&best.kept.without(&ZxidSet::before_and_at(own.zxid)));
                own
            }
            None if can_rejoin => Plan { script: Script::rejoin(self.server, leader), ..best.clone() },
            None => Plan { script: Script::take_over(self.server, leader, best), ..best.clone() },
        }
    }

    fn advice(&self, plan: Option<Plan>, reader: &Reader<'_>) -> Advice {
        let lacking = plan.as_ref().map(|plan| self.wanted.without(&plan.kept)).unwrap_or_default();
        let is_harmless = plan.as_ref().is_some_and(|plan| self.is_harmless(plan, None));
        Advice {
            starts_at: plan.as_ref().map(|plan| plan.zxid),
            loss: Loss::new(&lacking, self.server, &self.kin),
            steps: plan.map(|plan| plan.script.finish(&reader.intake)).unwrap_or_default(),
            has_unseen_peers: self.is_member && self.peers.is_empty() && !is_harmless,
        }
    }
}

/// Counts the voters in `/zookeeper/config`.
fn voters(server: &Server) -> Option<usize> {
    let config = server.data_after(server.paths().find("/zookeeper/config")?, server.last_step())?;
    let config = String::from_utf8_lossy(config);
    Some(config.lines().filter(|line| line.contains(":participant")).count()).filter(|count| *count > 0)
}

/// Gives each server its advice.
pub(crate) fn advise(servers: &mut [Server], reader: &mut Reader<'_>) -> Result<(), ReadError> {
    let cases: Vec<Case<'_>> = (0..servers.len()).map(|index| Case::new(servers, index)).collect();
    let plans = cases.iter().map(|case| case.best_plan(&case.kin, reader)).collect::<Result<Vec<_>, _>>()?;
    let mut all = Vec::new();
    for (index, case) in cases.iter().enumerate() {
        if case.is_well() || case.is_backup {
            all.push(None);
            continue;
        }
        let rivals =
            case.peers.iter().copied().chain([index]).filter_map(|rival| Some((rival, plans[rival].as_ref()?)));
        let rank = |(rival, plan): &(usize, &Plan)| (case.lacks(plan), plan.script.len(), Reverse(plan.zxid), *rival);
        let plan = match rivals.min_by_key(rank) {
            Some((leader, best)) if leader != index => {
                Some(case.follow((&servers[leader], best), case.best_plan(&[], reader)?, case.can_rejoin(&cases)))
            }
            best => best.map(|(_, plan)| plan.clone()).map(|mut plan| {
                plan.script.starts_first = case.is_member && !case.peers.is_empty();
                plan
            }),
        };
        all.push(Some(case.advice(plan, reader)));
    }
    let at_risk: Vec<_> = cases.iter().map(|case| case.at_risk(&cases)).collect();
    for ((server, advice), at_risk) in servers.iter_mut().zip(all).zip(at_risk) {
        (server.advice, server.at_risk) = (advice, at_risk);
    }
    Ok(())
}
