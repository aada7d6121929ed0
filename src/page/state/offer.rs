//! What the reader may see and do. Components ask [`PageState::offer`], and combine no conditions of their own.
//!
//! `tests/offers.txt` has the whole table.

use super::PageState;
use super::embed::Controls;
use super::parts::PartSet;
use super::route::{CourseScreen, Link, Screen};
use paxos_session::part::Part;
use paxos_session::scenario::Scenario;

/// Where the reader is.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Place {
    #[default]
    Playground,
    Frame {
        is_read_only: bool,
        has_full_controls: bool,
    },
    /// A lesson that the learner watches.
    Lesson,
    /// A lesson in which the learner makes the moves.
    LessonTask,
    /// A question of the quiz, or the one behind *I know this*.
    Quiz,
    Exercise,
    /// A built-in puzzle, or the dare.
    Challenge,
    Level,
    /// A screen without a run.
    Document,
}

/// What the run asks the reader to do.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Task {
    #[default]
    None,
    /// An exercise in which the learner moves the cursor.
    Stepped,
    /// An exercise in which time passes by itself. Its flow shows where the moves so far lead.
    Timed,
    Puzzle,
}

#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Situation {
    pub place: Place,
    pub task: Task,
    pub is_lecture: bool,
    /// Whether the editor is open.
    pub is_writing: bool,
    /// Whether the run comes from this tab's editor.
    pub is_authored: bool,
    /// Whether the address is the one that a player passes on to a friend.
    pub has_friends_address: bool,
    pub has_comparison: bool,
    /// Whether the comparison run shows the mistake behind a wrong answer.
    pub is_detour: bool,
    /// Whether a link has opened before its sender's moves, and without a headline about them.
    pub is_greeted: bool,
    /// Whether a practice card has opened the run.
    pub is_of_card: bool,
    /// Whether the run is a live cluster, which has no story of an author's.
    pub is_live: bool,
    /// Whether the run states its servers' disks, and nothing happens in it.
    pub is_bare_state: bool,
    /// Whether a figure's author has chosen the moment at which it opens.
    pub has_chosen_start: bool,
    pub is_playing: bool,
    /// Whether a picture of what is chosen could give an open question away.
    pub guards_answer: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Offer {
    /// Whether the reader may give commands, edit the run and undo.
    pub changes_run: bool,
    /// The bug lab, the network's faults and *Check*.
    pub has_lab: bool,
    /// The row of tools above the stage.
    pub has_tools: bool,
    /// The same row above the flow. In a timed exercise, the flow's own menus have every move.
    pub has_tools_in_flow: bool,
    /// The course has undo in its bar instead.
    pub has_undo_tool: bool,
    /// *This step* among the playback controls. Its panel takes the place of the time's menu.
    pub has_step_button: bool,
    /// Whether the reader chooses the pictures and panels.
    pub has_workbench: bool,
    /// The menus of the history and of the tools, which a frame lacks.
    pub has_menus: bool,
    /// Whether the editor may open by itself, beside a run that has code.
    pub opens_code_unasked: bool,
    /// Whether the run's text is somebody else's, and may give answers away.
    pub guards_text: bool,
    /// Whether the reader may ask why. A question that lies ahead, or a very long run, can still prevent that.
    pub asks_why: bool,

    pub shows_puzzle: bool,
    /// Whether the puzzle has come as a link, so that the player may never have seen the site.
    pub is_sent: bool,
    /// A screen reader begins a new puzzle with its goal. An author keeps typing, and a frame leaves the focus alone.
    pub focuses_goal: bool,
    /// The screen *Start from a state*, in the place of the pictures and the playback controls.
    pub shows_table: bool,
    pub shows_exercise: bool,
    pub shows_editor: bool,
    /// The rows above the stage, with the bug lab's settings, the alerts and the caption. Otherwise a narrator speaks.
    pub shows_heading: bool,
    /// The bar with the run's title and menus.
    pub shows_run_bar: bool,
    pub shows_way_to_card: bool,
    /// The row with the actions of a live cluster.
    pub shows_live_row: bool,
    /// Headlines and comments on events. Each of two runs has its own verdict, and an exercise reports on its goals.
    pub shows_commentary: bool,
    /// Scores, warnings and the notice at the run's end. The editor shows the same by its lines.
    pub shows_results: bool,
    /// The rings and stops of a `prompt`.
    pub shows_prompts: bool,
    pub opens_authors_chains: bool,
    pub opens_chain_of_verdict: bool,
    /// The run's last outcome above the commentary, and the rule and the lesson below a chain's title.
    pub shows_outcomes: bool,
    /// Whether the flow ends at the frontier, because the rest would give the solution away.
    pub hides_future: bool,
    /// Whether nothing may tell how the run ends, because the reader is about to watch a sender's moves.
    pub hides_ending: bool,

    pub flow: FlowOffer,
    /// The parts of the program that this needs, apart from those of the run and the pictures.
    pub parts: PartSet,
}

#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct FlowOffer {
    /// Whether the reader may give commands, even if the run cannot be edited.
    pub takes_commands: bool,
    /// Whether the flow is the board of a timed exercise. It then begins at the task.
    pub plays_exercise: bool,
    /// Whether its menus list the exercise's moves.
    pub has_moves: bool,
    /// Whether it says why a run cannot be edited.
    pub explains_fixity: bool,
    /// Whether it lights a chain that the reader has not asked for, and could not.
    pub shows_verdicts: bool,
    pub hides_cursor: bool,
    /// What is chosen could answer the open question.
    pub hides_choices: bool,
    /// Whether its card lies in the dock. A frame has no room for that.
    pub docks_card: bool,
    /// Whether the newest round that the reader has caused is open, because the run is the reader's own.
    pub follows_user: bool,
    /// Whether a cursor at the very start shows the finished picture, and no pale future.
    pub opens_finished: bool,
    /// A frame has no stage beside the flow.
    pub is_in_frame: bool,
}

impl Situation {
    pub fn offer(self) -> Offer {
        let Self { place, task, is_lecture, is_writing, has_comparison, is_of_card, .. } = self;
        let is_exercise = task != Task::None;
        let has_workbench = place.is_playground() || place == Place::Level;
        // On a projector, the course's texts leave no room for the tools.
        let has_tools = !self.is_watched() && (has_workbench || !is_lecture) && !is_of_card;
        let shows_puzzle = task == Task::Puzzle && place != Place::Document;
        let shows_editor = is_writing && !is_lecture;
        let shows_table =
            self.is_bare_state && place == Place::Playground && !(is_writing || is_lecture || is_exercise);
        let flow = self.flow_offer();
        let guards_text = !is_writing && !self.is_authored;
        let is_linked = if place == Place::Playground { guards_text } else { self.has_friends_address };
        Offer {
            changes_run: self.changes_run(),
            has_lab: self.changes_run() && !matches!(place, Place::Frame { has_full_controls: false, .. }),
            has_tools,
            has_tools_in_flow: has_tools && task != Task::Timed,
            has_undo_tool: place.is_playground(),
            has_step_button: place == Place::Playground && !is_lecture,
            has_workbench,
            has_menus: !flow.is_in_frame,
            opens_code_unasked: place == Place::Playground && !is_writing,
            guards_text,
            asks_why: has_workbench && !is_exercise && !has_comparison,
            shows_puzzle,
            is_sent: shows_puzzle && is_linked && !flow.is_in_frame,
            focuses_goal: shows_puzzle && !is_writing && !flow.is_in_frame,
            shows_table,
            shows_exercise: is_exercise,
            shows_editor,
            shows_heading: !place.is_lesson() && place != Place::Quiz,
            shows_run_bar: place == Place::Playground && !is_of_card,
            shows_way_to_card: place == Place::Playground && is_of_card,
            shows_live_row: !shows_editor,
            shows_commentary: !has_comparison && !is_exercise,
            shows_results: !is_writing,
            shows_prompts: !is_writing,
            opens_authors_chains: place.is_playground() && !self.is_playing,
            opens_chain_of_verdict: !is_lecture,
            shows_outcomes: !flow.is_in_frame,
            hides_future: is_exercise && task != Task::Timed,
            hides_ending: self.is_greeted,
            flow,
            parts: PartSet::of([Part::Course]).when(is_exercise)
                | PartSet::of([Part::Puzzles]).when(shows_puzzle)
                | PartSet::of([Part::Table]).when(shows_table)
                | PartSet::of([Part::Editor]).when(shows_editor)
                | PartSet::of([Part::Comparison]).when(has_comparison),
        }
    }

    fn flow_offer(self) -> FlowOffer {
        let is_lesson = self.place.is_lesson();
        let is_in_frame = matches!(self.place, Place::Frame { .. });
        let plays_exercise = self.task == Task::Timed && !self.is_writing && !is_lesson;
        let is_fixed_anyway = (is_in_frame && !self.changes_run()) || plays_exercise || is_lesson;
        let takes_commands = self.changes_run() && !self.is_greeted && !is_lesson;
        FlowOffer {
            takes_commands,
            plays_exercise,
            has_moves: plays_exercise && self.changes_run(),
            explains_fixity: !is_fixed_anyway,
            shows_verdicts: is_lesson,
            hides_cursor: plays_exercise && !self.is_playing && !self.place.is_playground(),
            hides_choices: is_lesson && self.guards_answer,
            follows_user: self.is_live && self.place == Place::Playground && !self.is_greeted,
            opens_finished: (is_in_frame || self.place == Place::Playground)
                && !(self.has_chosen_start || self.is_playing || self.is_writing || plays_exercise),
            docks_card: takes_commands && !is_in_frame,
            is_in_frame,
        }
    }

    /// Whether the run has texts that would not fit a changed run.
    fn is_watched(self) -> bool {
        matches!(self.place, Place::Lesson | Place::Quiz) || self.is_detour
    }

    fn changes_run(self) -> bool {
        !self.is_watched() && !matches!(self.place, Place::Frame { is_read_only: true, .. })
    }
}

impl Place {
    /// Whether the run is the reader's own, and no part of the course.
    fn is_playground(self) -> bool {
        matches!(self, Self::Playground | Self::Frame { .. })
    }

    fn is_lesson(self) -> bool {
        matches!(self, Self::Lesson | Self::LessonTask)
    }

    fn of(screen: Screen) -> Self {
        use CourseScreen::*;
        match screen {
            Screen::Playground => Self::Playground,
            Screen::Front | Screen::Plan => Self::Document,
            Screen::Course(Lesson(_, lesson)) if lesson.is_exercise() => Self::LessonTask,
            Screen::Course(Lesson(..)) => Self::Lesson,
            Screen::Course(Placement(..) | Quiz(..)) => Self::Quiz,
            Screen::Course(Exercise(..)) => Self::Exercise,
            Screen::Course(Dare(_) | Puzzle(_)) => Self::Challenge,
            Screen::Course(Level(_)) => Self::Level,
            Screen::Course(Contents | Summary(_) | QuizResult | Glossary | Puzzles | Ending(_) | Practice(_)) => {
                Self::Document
            }
        }
    }
}

impl Task {
    /// The branch of a model solution may lack its scenario's puzzle.
    pub fn of(scenario: &Scenario, branch_has_puzzle: bool) -> Self {
        if branch_has_puzzle {
            Self::Puzzle
        } else if !scenario.is_exercise() {
            Self::None
        } else if scenario.is_puzzle() || scenario.settings.is_manual() || scenario.has_questions() {
            Self::Stepped
        } else {
            Self::Timed
        }
    }
}

impl PageState {
    pub fn offer(&self) -> Offer {
        self.situation().offer()
    }

    pub fn situation(&self) -> Situation {
        let shown = &self.shown;
        let place = match self.embed {
            Some(embed) => {
                Place::Frame { is_read_only: embed.read_only, has_full_controls: embed.controls == Controls::Full }
            }
            None => Place::of(self.screen),
        };
        Situation {
            place,
            task: shown.status.task,
            is_lecture: self.lecture,
            is_writing: self.editor.is_some(),
            is_authored: self.authored_run == Some(shown.facts.run),
            has_friends_address: Link::is_sent(&self.opened.1),
            has_comparison: shown.beside.is_some(),
            is_detour: shown.is_detour(),
            is_greeted: self.workbench.is_greeted && shown.view.position == 0 && !shown.facts.shows_edit,
            is_of_card: self.card_address().is_some(),
            is_live: self.shown.facts.is_live,
            is_bare_state: shown.facts.is_bare_state && !shown.status.commanded,
            has_chosen_start: self.stretch.start.is_some() || self.stretch.captions[0].is_some(),
            is_playing: self.playing,
            guards_answer: shown.tour.as_ref().is_some_and(|tour| tour.guards_answer()),
        }
    }
}
