//! Decides which pictures and panels the whole page shows.

use super::offer::{Place, Situation, Task};
use super::route::CourseScreen;
use super::workbench::{Panels, Picture};
use super::{PageState, RunMetadata};
use paxos_course::Panel;
use paxos_engine::specs::ProtocolName;
use paxos_session::scenario::Scenario;

const MAX_LANES_BELOW_STAGE: usize = 4;

/// The room in the browser's window.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Room {
    /// It has room for one column.
    #[default]
    Narrow,
    /// It has room for two.
    Wide,
}

#[derive(Clone, Copy, PartialEq)]
pub struct Arrangement {
    pub picture: Picture,
    pub why: bool,
    pub log: bool,
    /// Whether the user may choose to see the stage and the flow together.
    pub has_both: bool,
    pub has_transport: bool,
    /// Whether the learner can choose between the stage and the flow on this screen of the course.
    pub has_course_switch: bool,
    /// The user's choice, on a screen that offers one.
    pub chosen: Option<Panels>,
    pub room: Room,
    /// Whether the flow has too many lanes to fit below the stage.
    pub is_crowded: bool,
    /// Whether the page is of no use until the flow has loaded. Below a stage, a place is kept for it instead.
    pub waits_for_flow: bool,
}

/// What a run has to show.
struct Contents<'a> {
    facts: &'a RunMetadata,
    protocol: ProtocolName,
    lanes: usize,
    has_log: bool,
    has_chain: bool,
    /// Whether it comes from a link with moves.
    is_shared: bool,
}

impl Arrangement {
    pub fn of(page: &PageState, room: Room) -> Self {
        let PageState { shown, workbench, .. } = page;
        let contents = Contents {
            facts: &shown.facts,
            protocol: shown.view.protocol,
            lanes: shown.view.nodes.len(),
            has_log: shown.view.log.is_some(),
            has_chain: workbench.inquiry.chain().is_some(),
            is_shared: workbench.is_shared,
        };
        let situation = page.situation();
        let bare = Self::bare(room);
        let mut arrangement = if situation.task == Task::Puzzle || situation.offer().shows_table {
            bare
        } else if situation.offer().has_workbench {
            let is_arranged = workbench.arranged_run == Some(shown.facts.run);
            let chosen = if is_arranged { workbench.panels } else { bare.as_shown(workbench.panels, &shown.facts) };
            bare.on_workbench(situation, &contents, chosen)
        } else {
            bare.in_course(page, situation)
        };
        arrangement.has_transport &= page.screen.shows(Panel::Transport);
        arrangement.waits_for_flow |= shown.facts.is_live;
        arrangement
    }

    /// Returns how the playground opens this scenario.
    pub fn opening(scenario: &Scenario, chosen: Panels, room: Room) -> Self {
        let settings = &scenario.settings;
        let task = Task::of(scenario, scenario.is_puzzle());
        let situation = Situation { task, has_comparison: settings.beside.is_some(), ..Situation::default() };
        let contents = Contents {
            facts: &RunMetadata::of(scenario, 0),
            protocol: settings.protocol,
            lanes: usize::from(settings.node_count) + usize::from(settings.client_count),
            has_log: settings.protocol.keeps_log(),
            has_chain: false,
            is_shared: false,
        };
        let bare = Self::bare(room);
        let opening = bare.on_workbench(situation, &contents, bare.as_shown(chosen, contents.facts));
        Self { waits_for_flow: opening.waits_for_flow || contents.facts.is_live, ..opening }
    }

    /// Returns the view of a `show` line that opens the same picture.
    pub fn shown_view(&self) -> &'static str {
        match self.picture {
            Picture::Stage => "stage",
            Picture::Both => "both",
            Picture::Flow => "flow",
        }
    }

    /// A scenario's `show` line outranks what the user has chosen for other runs.
    fn as_shown(self, chosen: Panels, facts: &RunMetadata) -> Panels {
        match facts.shown_view {
            "" => chosen,
            "stage" => Panels { picture: Some(Picture::Stage), ..chosen },
            "log" | "tree" => Panels { picture: Some(Picture::Stage), log: Some(true), ..chosen },
            "both" if self.is_wide() => Panels { picture: Some(Picture::Both), ..chosen },
            _ => Panels { picture: Some(Picture::Flow), ..chosen },
        }
    }

    fn bare(room: Room) -> Self {
        Self {
            picture: Picture::Stage,
            why: false,
            log: false,
            has_both: false,
            has_transport: false,
            has_course_switch: false,
            chosen: None,
            room,
            is_crowded: false,
            waits_for_flow: false,
        }
    }

    fn on_workbench(self, situation: Situation, contents: &Contents<'_>, chosen: Panels) -> Self {
        let Situation { is_writing, has_comparison, is_of_card, .. } = situation;
        let offer = situation.offer();
        // The flow of a log has the logs beside its rows, and so takes the place of both pictures.
        let keeps_log = contents.protocol.keeps_log();
        let chosen_picture = chosen.picture.map(|it| if keeps_log && it == Picture::Both { Picture::Flow } else { it });
        // The logs show where two runs differ, and what a practice card has shown.
        let compares_logs = has_comparison || is_of_card;
        // That panel would leave the flow too little room. Only ZooKeeper's has more than the flow: its console.
        let has_flow = self.is_wide() && chosen_picture.is_some_and(|picture| picture != Picture::Stage);
        let opens_log = (compares_logs && !has_flow || contents.protocol.keeps_tree()) && !is_writing;
        let log = contents.has_log && chosen.log.unwrap_or(opens_log);
        // The editor's forms take their clicks on the stage.
        let needs_room = compares_logs || offer.shows_exercise || is_writing || !keeps_log && log;
        let is_crowded = contents.lanes > MAX_LANES_BELOW_STAGE;
        // The captions of a single decision speak of the stage, and the stage shows sites best.
        let needs_stage = contents.facts.captioned || contents.facts.has_sites;
        // Only the flow shows the moves of a link's sender.
        let prefers_flow = if self.is_wide() { is_crowded && !needs_stage } else { contents.is_shared };
        let roomy = match keeps_log {
            true if contents.facts.has_sites => Picture::Stage,
            false if !prefers_flow => Picture::Both,
            _ => Picture::Flow,
        };
        let alone = if offer.flow.plays_exercise { Picture::Flow } else { Picture::Stage };
        let picture = chosen_picture.unwrap_or(if needs_room { alone } else { roomy });
        // The flow of an exercise shows what the logs would.
        let log = log && (chosen.log.is_some() || !offer.flow.plays_exercise || picture != Picture::Flow);
        // Beside the editor, Why takes the flow's place.
        let has_no_room = !self.is_wide() || (chosen.why && is_writing);
        let picture = if picture == Picture::Both && has_no_room { Picture::Stage } else { picture };
        // A chain needs the flow, and hides the cursor whose state the log shows.
        let log = log && !contents.has_chain;
        let picture = if contents.has_chain && picture == Picture::Stage { Picture::Flow } else { picture };
        let waits_for_flow = picture == Picture::Flow || (picture == Picture::Both && situation.place == Place::Level);
        let why = chosen.why;
        let has_both = self.is_wide() && !keeps_log;
        Self {
            picture,
            why,
            log,
            has_both,
            has_transport: true,
            chosen: Some(chosen),
            is_crowded,
            waits_for_flow,
            ..self
        }
    }

    fn in_course(self, page: &PageState, situation: Situation) -> Self {
        let is_exercise = situation.place == Place::Exercise;
        let has_flow = page.screen.shows(Panel::Diagram);
        let lesson_flow = page.screen.in_course().and_then(CourseScreen::lesson_flow);
        let leads_with_flow =
            is_exercise || lesson_flow.is_some_and(|flow| page.shown.view.moment.tick < flow.stage_tick);
        // A detour is about the two stages.
        let has_course_switch = has_flow && (is_exercise || lesson_flow.is_some()) && !situation.is_detour;
        let picture = if has_course_switch {
            // A verdict's chain needs the flow.
            let needs_flow = leads_with_flow || page.workbench.inquiry.chain().is_some();
            page.workbench.course_picture.unwrap_or(if needs_flow { Picture::Flow } else { Picture::Stage })
        } else {
            Picture::Stage
        };
        let opens_why = !matches!(situation.place, Place::Lesson | Place::Quiz | Place::Exercise);
        // The flow of an exercise shows the whole run at once, and what the logs would.
        let is_whole_run = is_exercise && picture == Picture::Flow;
        // A wide flow has the logs beside its rows, but no trees.
        let has_logs = picture == Picture::Flow && self.is_wide() && !page.shown.view.protocol.keeps_tree();
        Self {
            picture,
            why: page.screen.shows(Panel::Why) && (page.is_why_open || opens_why),
            log: !is_whole_run && !has_logs,
            has_transport: !is_whole_run || situation.is_playing,
            has_course_switch,
            waits_for_flow: picture != Picture::Stage,
            ..self
        }
    }

    pub fn is_wide(self) -> bool {
        self.room == Room::Wide
    }

    pub fn has_course_flow(self) -> bool {
        self.has_course_switch && self.picture == Picture::Flow
    }
}
