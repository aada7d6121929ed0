//! Makes an edit of the flow. A long run is played in slices first, while the flow shows the part that is on screen.

use super::model::Shared;
use super::run::RefreshCause;
use super::why::{EditAnswer, Inquiry, Question, WhyAction};
use super::{
    Action, AppState, MAX_SHORT_RUN_EVENTS, Notice, PageEffect, PlaybackAction, RunAction, Work, WorkbenchAction, live,
};
use paxos_engine::sim::{Command, Moment};
use paxos_session::edits::{Change, Edit, Trial};
use paxos_session::part::Part;
use paxos_session::{NodeView, Slice, part};

/// An edit whose run is still being played.
#[derive(Clone, PartialEq)]
pub struct PendingEdit {
    pub edit: Edit,
    trial: Shared<Trial>,
    was_playing: bool,
    is_prepared: bool,
}

impl Action {
    /// Whether the action neither reads nor changes the run, so that a pending edit can go on waiting.
    pub(super) fn leaves_run_alone(&self) -> bool {
        matches!(
            self,
            Self::TimerFired(_)
                | Self::Resume(_)
                | Self::PartsArrived
                | Self::Playback(PlaybackAction::Frame(_))
                | Self::Workbench(WorkbenchAction::Axis(_) | WorkbenchAction::Why(WhyAction::Point(_)))
        )
    }
}

impl AppState {
    pub(super) fn begin_edit(&mut self, edit: Edit) {
        let was_playing = self.page.playing;
        self.pause();
        let trial = self.session().trial(&edit);
        match trial {
            Ok(trial) => {
                self.page.workbench.inquiry = Inquiry::default();
                self.page.workbench.pending_edit =
                    Some(PendingEdit { edit, trial: trial.into(), was_playing, is_prepared: false });
                if self.session().outline().event_count() <= MAX_SHORT_RUN_EVENTS {
                    self.finish_edit();
                } else {
                    self.emit(PageEffect::Resume(Work::Edit));
                }
            }
            Err(error) => self.page.notify(Notice::Refused(error)),
        }
    }

    /// Plays for one turn. The edit itself gets a turn of its own.
    pub(super) fn work_on_edit(&mut self) {
        let Some(mut pending) = self.page.workbench.pending_edit.clone() else { return };
        if pending.is_prepared {
            return self.finish_edit();
        }
        pending.is_prepared =
            self.for_a_turn(|slice| self.session().prepare_edit(&pending.trial, slice).then_some(())).is_some();
        self.page.workbench.pending_edit = Some(pending);
        self.emit(PageEffect::Resume(Work::Edit));
    }

    /// Makes the pending edit now, however much is left to play.
    pub(super) fn finish_edit(&mut self) {
        let Some(PendingEdit { edit, trial, was_playing, .. }) = self.page.workbench.pending_edit.take() else {
            return;
        };
        let old = Shared::from(self.session().outline());
        let Some(consequence) = trial.advance(&mut Slice::endless()).filter(|_| self.edit(&edit)) else { return };
        if self.conditions.loaded.has(Part::Panels) {
            part::panels(|| self.session().outline().adopt_chains(&old, trial.unchanged_events()));
        }
        // A puzzle's screen decides what to tell, and a new step of a walk-through speaks for itself.
        if self.session().has_puzzle() || self.page.shown.view.is_walk_through && matches!(edit, Edit::Add(..)) {
            return;
        }
        // A figure's reader tries few edits, so even one that only delays an outcome gets its chain.
        let is_moved = !consequence.is_luck && !matches!(consequence.change, Change::Nothing(_));
        let has_chain = consequence.is_caused() || is_moved && self.route.is_embedded;
        // Playback would close the chain at once.
        let is_added = matches!(edit, Edit::Add(..)) && !self.route.is_embedded;
        if was_playing && (is_added || !has_chain) && self.page.shown.view.next_tick.is_some() {
            self.start_playing();
        }
        // A figure would play under its author's caption, which the edit may have made false.
        if let Edit::Add(tick, command) = &edit
            && !self.route.is_embedded
            && *tick >= self.page.shown.view.moment.tick
        {
            self.play_consequences(command);
        }
        if !self.page.playing {
            self.page.workbench.inquiry = Inquiry::after(EditAnswer { consequence, old });
            if has_chain {
                self.apply(WorkbenchAction::Why(WhyAction::Offer(Question::Edit)).into());
            }
        }
    }

    /// Returns whether the edit was made. A cursor at the end of the run stays at the end, to show the new outcome.
    fn edit(&mut self, edit: &Edit) -> bool {
        let was_playing = self.page.playing;
        self.pause();
        let was_over = self.page.shown.view.next_tick.is_none() && self.page.shown.view.position > 0;
        let result = self.run.session_mut().edit(edit);
        if let Err(error) = result {
            self.page.notify(Notice::Refused(error));
            return false;
        }
        if was_over && (self.page.shown.view.is_walk_through || !matches!(edit, Edit::Add(..))) {
            let end = self.session().outline().end;
            self.run.session_mut().seek(Moment::after_tick(end));
        }
        self.page.selection = None;
        self.record_edit(RefreshCause::Replaced);
        if was_playing && self.page.shown.view.next_tick.is_some() {
            self.start_playing();
        }
        true
    }

    pub(super) fn command_at(&mut self, tick: u64, command: Command) {
        if self.session().fixity().is_some() {
            self.seek(Moment::after_tick(tick));
            self.update_run(RunAction::Command(command));
        } else {
            let outline = self.session().outline();
            let nodes = outline
                .history()
                .map_or_default(|it| it.nodes_at(it.moments().partition_point(|moment| moment.tick < tick)));
            self.begin_edit(Edit::Add(tick, self.as_sent(command, &nodes)));
        }
    }

    /// In a live cluster, a client's first request goes straight to the leader, and the switch decides on retries.
    pub(super) fn as_sent(&self, mut command: Command, nodes: &[NodeView]) -> Command {
        if let Command::Propose { node, sending, .. } = &mut command
            && self.page.shown.facts.is_live
            && self.page.shown.view.protocol.has_retrying_clients()
        {
            let is_first = nodes.iter().any(|it| it.id == *node && it.client.as_ref().is_some_and(|it| it.asked == 0));
            let leader = nodes.iter().filter_map(|it| it.server.as_ref()?.leads()).max();
            sending.server = sending.server.or(leader.filter(|_| is_first).map(|ballot| ballot.node));
            sending.is_once |= self.page.workbench.gives_up;
        }
        command
    }

    /// In a live cluster, a command from the stage keeps the user's later ones. Returns false if there are none.
    pub(super) fn insert_before_later_commands(&mut self, command: &Command) -> bool {
        let view = self.page.shown.view.clone();
        let has_later = self.page.shown.facts.is_live && !self.session().commands_ahead().is_empty();
        let edit = match command {
            Command::Drop(name) => view.messages.iter().find(|it| it.name == *name).map(|it| Edit::Drop(it.id)),
            _ if command.names_message() || view.next_tick == Some(view.moment.tick) => None,
            // An edit comes before the events of its tick, and the cursor has passed those of its own.
            _ => Some(Edit::Add(view.moment.tick + 1, command.clone())),
        };
        let Some(edit) = edit.filter(|_| has_later && self.has_flow()) else { return false };
        let is_made = part::flow(|| self.session().fixity().is_none() && self.edit(&edit));
        if is_made {
            if let Edit::Add(tick, _) = edit {
                self.play_to(tick);
            }
            self.play_consequences(command);
        }
        is_made
    }

    pub(super) fn has_flow(&self) -> bool {
        self.conditions.loaded.has(Part::Flow)
    }

    pub(super) fn propose_earlier(&mut self) {
        let Some((line, tick)) = live::earlier_proposal(&self.session()) else { return };
        if self.edit(&Edit::Move(line, tick)) {
            self.update_playback(PlaybackAction::Seek(Moment::at_tick(tick.saturating_sub(3))));
            self.update_playback(PlaybackAction::Play);
        }
    }
}
