//! Names for the actions that several components send. Each sends one action and decides nothing.

use super::RunController;
use crate::page::state::editor::Form;
use crate::page::state::model::Selection;
use crate::page::state::why::{Question, WhyAction};
use crate::page::state::{Dialog, EditorAction, Notice, PageAction, PlaybackAction, RunAction, WorkbenchAction};
use paxos_engine::sim::{Command, Moment};
use paxos_session::Session;
use paxos_session::scenario::Scenario;

impl RunController {
    pub fn select(&self, selection: Option<Selection>) {
        self.dispatch(PageAction::Select(selection));
    }

    pub fn open_dialog(&self, dialog: Dialog) {
        self.dispatch(PageAction::Dialog(Some(dialog)));
    }

    pub fn open_editor(&self, form: Option<Form>) {
        self.dispatch(EditorAction::Open { form, draft: self.draft() });
    }

    pub fn notify(&self, notice: Notice) {
        self.dispatch(PageAction::Notify(notice));
    }

    pub fn command(&self, command: Command) {
        self.dispatch(RunAction::Command(command));
    }

    pub fn ask_why(&self, question: Question) {
        self.dispatch(WorkbenchAction::Why(WhyAction::Ask(question)));
    }

    pub fn undo(&self) {
        self.dispatch(RunAction::Undo);
    }

    pub fn redo(&self) {
        self.dispatch(RunAction::Redo);
    }

    pub fn show_branch(&self, branch: usize) {
        self.dispatch(RunAction::ShowBranch(branch));
    }

    pub fn open(&self, session: Session) {
        self.dispatch(RunAction::Open(Box::new(session)));
    }

    pub fn open_scenario(&self, scenario: Scenario) {
        self.dispatch(RunAction::OpenScenario(Box::new(scenario)));
    }

    pub fn open_example(&self, scenario: Scenario) {
        self.dispatch(RunAction::OpenExample(Box::new(scenario)));
    }

    pub fn make_puzzle(&self) {
        self.dispatch(PageAction::Dialog(None));
        self.dispatch(RunAction::OpenDuel);
    }

    pub fn back_to_previous(&self) {
        self.dispatch(RunAction::BackToPrevious);
    }

    pub fn play(&self) {
        self.dispatch(PlaybackAction::Play);
    }

    pub fn pause(&self) {
        self.dispatch(PlaybackAction::Pause);
    }

    pub fn toggle(&self) {
        self.dispatch(PlaybackAction::Toggle);
    }

    pub fn play_again(&self) {
        self.dispatch(PlaybackAction::PlayAgain);
    }

    pub fn step(&self) {
        self.dispatch(PlaybackAction::Step);
    }

    pub fn step_back(&self) {
        self.dispatch(PlaybackAction::StepBack);
    }

    pub fn to_start(&self) {
        self.dispatch(PlaybackAction::ToStart);
    }

    pub fn to_end(&self) {
        self.dispatch(PlaybackAction::ToEnd);
    }

    pub fn seek(&self, moment: Moment) {
        self.dispatch(PlaybackAction::Seek(moment));
    }

    pub fn seek_position(&self, position: usize) {
        self.dispatch(PlaybackAction::SeekPosition(position));
    }

    pub fn set_speed(&self, speed: usize) {
        self.dispatch(PlaybackAction::Speed(speed));
    }
}
