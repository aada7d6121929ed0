//! The two recipes. Neither one's safety depends on who votes, or on which folder is live.
//!
//! A rejoin goes ahead only if the running leader shows that it has everything. A restore gives every server the same
//! folder, so it does not matter which one wins the election.

use super::commands::{self, Invocation};
use super::election::Peer;
use super::exports::exports;
use super::group::Group;
use super::source::Source;
use super::zxids::epoch_end;
use super::{Action, Contradiction, Instruction, Recipe, Rescue, Risk};
use crate::repaired::snapshot_path;
use crate::{NodeId, Zxid, ZxidRange};

pub(super) struct Recipes<'a> {
    group: &'a Group<'a>,
    invocation: &'a Invocation,
    risk: Option<Risk>,
}

fn everywhere(action: Action, command: impl Into<Option<String>>) -> Instruction {
    Instruction { command: command.into(), on_every_server: true, ..action.into() }
}

impl<'a> Recipes<'a> {
    pub fn new(group: &'a Group<'a>, invocation: &'a Invocation, risk: Option<Risk>) -> Self {
        Self { group, invocation, risk }
    }

    /// Returns the plan without any steps.
    pub fn nothing(&self) -> Rescue {
        let group = self.group;
        Rescue {
            servers: group.names(&group.live),
            backups: group.names(group.backups()),
            folders: group.folders.iter().flat_map(|one| group.servers[*one].folders_as(group.role(*one))).collect(),
            unseen: group.unseen.clone(),
            contradictions: Vec::new(),
            risk: self.risk.clone(),
            is_needed: true,
            recipe: None,
            outcome: None,
            choices: Vec::new(),
            steps: Vec::new(),
            way_back: Vec::new(),
            fallback: None,
            chosen: Vec::new(),
            repaired: None,
        }
    }

    /// Names the doubts, and the sources among which the operator could choose to settle them.
    pub fn question(&self, contradictions: Vec<Contradiction>, sources: &[Source]) -> Rescue {
        let choices = sources.iter().map(|source| source.outcome.clone()).collect();
        let chosen = sources.iter().map(|source| self.restore(source)).collect();
        Rescue { contradictions, choices, chosen, ..self.nothing() }
    }

    pub fn choice(&self, sources: &[Source]) -> Rescue {
        let steps = vec![everywhere(Action::BackUp, commands::back_up()), Action::Choose.into()];
        Rescue { steps, ..self.question(Vec::new(), sources) }
    }

    pub fn restore(&self, source: &Source) -> Rescue {
        let (epoch, server) = (self.group.next_epoch(), source.outcome.source.clone());
        let mut steps = vec![everywhere(Action::StopAll, None), everywhere(Action::BackUp, commands::back_up())];
        steps.extend(self.exports(source));
        steps.extend([
            Instruction { command: Some(self.invocation.repair(&server)), ..Action::Repair { epoch }.into() },
            everywhere(Action::Distribute, None),
            everywhere(Action::TakeOver { server }, commands::take_over(&snapshot_path(epoch))),
        ]);
        steps.extend(source.max_buffer.map(|bytes| everywhere(Action::RaiseMaxBuffer { bytes }, None)));
        steps.push(everywhere(Action::StartServers { servers: self.group.names(&self.group.live) }, None));
        // `srvr` counts the root twice.
        steps.push(everywhere(Action::Verify { node_count: source.outcome.znodes + 1 }, None));
        let (outcome, repaired) = (Some(source.outcome.clone()), source.repaired.clone());
        let way_back = vec![everywhere(Action::Restore, commands::go_back())];
        Rescue { recipe: Some(Recipe::Restore), outcome, steps, way_back, repaired, ..self.nothing() }
    }

    /// ZooKeeper's own remedy for a damaged minority: each damaged server starts empty, and the leader fills it.
    /// `whole` are the servers that load all of their files.
    pub fn rejoin(&self, source: &Source, whole: &[Peer<'_>]) -> Option<Rescue> {
        let (group, state) = (self.group, &source.state);
        let is_sound = |(server, own): &&Peer<'_>| {
            !own.is_wrong && !state.is_foreign_to(group, *server) && own.kept == state.kept.up_to(own.zxid)
        };
        let sound: Vec<&Peer<'_>> = whole.iter().filter(is_sound).collect();
        let damaged = Vec::from_iter(group.live.iter().filter(|server| sound.iter().all(|peer| peer.0 != **server)));
        let is_safe = source.outcome.loss.is_empty() || !damaged.contains(&&state.owner());
        let (excluded, zxids) = self.running_leader(source, &sound)?;
        (is_safe && source.outcome.doubt.is_none() && !damaged.is_empty()).then_some(())?;
        let on = |server: usize, action: Action, command| Instruction {
            on: Some(group.name(server)),
            command,
            ..action.into()
        };
        let mut steps = vec![everywhere(Action::BackUp, commands::back_up())];
        steps.extend(self.exports(source).chain(damaged.iter().map(|server| on(**server, Action::Stop, None))));
        steps.push(Action::CheckLeader { not: group.names(&excluded), zxids }.into());
        for server in &damaged {
            steps.extend(source.max_buffer.map(|bytes| on(**server, Action::RaiseMaxBuffer { bytes }, None)));
            let start = on(**server, Action::Start { after: None }, None);
            steps.extend([on(**server, Action::Empty, Some(commands::empty())), start]);
        }
        let way_back = damaged.iter().map(|server| on(**server, Action::Restore, Some(commands::go_back()))).collect();
        let (outcome, fallback) = (Some(source.outcome.clone()), Some(Box::new(self.restore(source))));
        Some(Rescue { recipe: Some(Recipe::Rejoin), outcome, steps, way_back, fallback, ..self.nothing() })
    }

    /// Returns the servers that must not be the leader, and the zxids that prove that a leader has all of the source's
    /// history. A later epoch proves nothing, because servers that lack data may have begun it.
    fn running_leader(&self, source: &Source, sound: &[&Peer<'_>]) -> Option<(Vec<usize>, ZxidRange)> {
        let (group, last) = (self.group, source.state.zxid);
        let recent = || sound.iter().filter(|(_, own)| own.zxid.epoch() == last.epoch());
        let epoch = recent().map(|(_, own)| own.current_epoch).fold(last.epoch(), u32::max);
        let serving = Vec::from_iter(recent().filter(|(_, own)| own.current_epoch == epoch));
        let has_kept_all = epoch == last.epoch() || serving.iter().all(|(_, own)| own.zxid == last);
        let voters = serving.iter().filter(|(server, _)| group.votes(*server)).count() + group.unseen_voters;
        let all = group.live.iter().filter(|server| group.votes(**server)).count() + group.unseen_voters;
        let others = group.live.iter().copied().filter(|server| serving.iter().all(|peer| peer.0 != *server));
        let first = last.max(Zxid::new(epoch, 0));
        (group.is_ensemble && has_kept_all && 2 * voters > all)
            .then(|| (others.collect(), ZxidRange(first, epoch_end(first))))
    }

    fn exports(&self, source: &Source) -> impl Iterator<Item = Instruction> {
        exports(self.group, source).into_iter().map(|(folder, step)| {
            let server = &self.group.servers[folder];
            let (zxid, has_tree) = (server.steps[step].zxid, server.tree_at(step).exists(NodeId::ROOT));
            let command = Some(self.invocation.export(&server.name, zxid, has_tree));
            Instruction { command, on: Some(server.name.clone()), ..Action::Export { zxid }.into() }
        })
    }
}
