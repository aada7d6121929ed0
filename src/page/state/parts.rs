//! Which parts of the program a run, an address or an action needs. [`Part`] declares them.
//!
//! An action that lacks a part waits for it, while the open run stays usable. So whatever the page shows has its parts.

use super::arrangement::Arrangement;
use super::embed::{FrameView, requested_scenario};
use super::route::{CourseScreen, RouteAction};
use super::storage::stuck::StuckCode;
use super::storage::tab::TabEntry;
use super::storage::{Startup, Visit};
use super::workbench::Picture;
use super::{Action, AppState, Dialog, EditorAction, PageAction, PageEffect, RunAction, WorkbenchAction};
use paxos_course::Panel;
use paxos_engine::specs::ProtocolName;
use paxos_session::part::Part;
use paxos_session::scenario::Scenario;
use paxos_session::scenario::link::{self, ShortAddress};
use std::ops::BitOr;

/// If more actions wait, the oldest is dropped.
const MAX_WAITING_ACTIONS: usize = 32;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PartSet(u32);

impl PartSet {
    pub const NONE: Self = Self(0);
    /// The page never waits for the encoder of a GIF.
    pub const ALL: Self = Self(((1 << Part::ALL.len()) - 1) & !(1 << Part::Gif as u32));

    pub fn of(parts: impl IntoIterator<Item = Part>) -> Self {
        Self(parts.into_iter().fold(0, |bits, part| bits | 1 << part as u32))
    }

    fn with_bases(part: Part) -> Self {
        Self::of(part.bases().iter().copied()) | part
    }

    pub fn parts(self) -> impl Iterator<Item = Part> {
        Part::ALL.iter().copied().filter(move |part| self.has(*part))
    }

    pub fn names(self) -> Vec<&'static str> {
        self.parts().map(Part::name).collect()
    }

    pub fn has(self, part: Part) -> bool {
        self.contains(Self::of([part]))
    }

    pub fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    pub fn contains(self, other: Self) -> bool {
        other.without(self) == Self::NONE
    }

    pub fn when(self, condition: bool) -> Self {
        if condition { self } else { Self::NONE }
    }

    fn of_protocol(protocol: ProtocolName) -> Self {
        Self::of([protocol.into()]) | Self::of([Part::Runtime]).when(protocol == ProtocolName::of_code())
    }

    pub fn of_scenario(scenario: &Scenario) -> Self {
        let compared = |protocol| Self::with_bases(Part::Comparison) | Self::of_protocol(protocol);
        let beside = scenario.settings.comparison_settings().map_or(Self::NONE, |it| compared(it.protocol));
        // A wrong answer's detour is a comparison run.
        let detours = Self::with_bases(Part::Comparison).when(scenario.has_questions());
        let questions = Self::of([Part::Questions]).when(scenario.asks_anything()) | detours;
        let has_chain = scenario.has_explained_caption() || scenario.settings.presentation.shown.chain.is_some();
        Self::of_protocol(scenario.settings.protocol)
            | beside
            | questions
            | Self::of([Part::Course]).when(scenario.is_exercise())
            | Self::of_puzzles().when(scenario.is_puzzle())
            | Self::of([Part::State]).when(scenario.settings.given_state().is_some())
            | Self::with_bases(Part::Table).when(scenario.is_bare_state())
            | Self::of([Part::Flow, Part::Panels]).when(has_chain)
            | Self::of_view(FrameView::opening(None, scenario))
    }

    fn of_view(view: FrameView) -> Self {
        Self::of([if view.needs_flow() { Part::Flow } else { Part::Stage }])
    }

    fn of_puzzles() -> Self {
        Self::with_bases(Part::Puzzles)
    }

    /// Returns `None` if the link is broken. Only the gallery knows what a short address needs.
    fn of_link(link: &str, loaded: Self) -> Option<Self> {
        Self::of_linked_scenario(link, loaded, &Self::of_scenario)
    }

    fn of_linked_scenario(link: &str, loaded: Self, needs: &dyn Fn(&Scenario) -> Self) -> Option<Self> {
        match ShortAddress::find(link) {
            Some(_) if !loaded.has(Part::Gallery) => Some(Self::of([Part::Gallery])),
            Some(address) => address.scenario().ok().map(|scenario| needs(&scenario)),
            None => link::decode(link).ok().map(|link| needs(&link.scenario)),
        }
    }

    /// Returns `None` unless this request of a frame's host opens a run.
    pub fn of_request(request: &str, loaded: Self) -> Option<Self> {
        match request.strip_prefix("link\t") {
            Some(link) => Self::of_link(link, loaded),
            None => requested_scenario(request).map(|scenario| Self::of_scenario(&scenario)),
        }
    }

    /// Returns the parts of the first link that works, or else those of the first scenario.
    fn of_first_link(links: &[Option<&String>], loaded: Self, needs: &dyn Fn(&Scenario) -> Self) -> Self {
        let parts = links.iter().flatten().find_map(|link| Self::of_linked_scenario(link, loaded, needs));
        parts.unwrap_or_else(|| Self::of_protocol(ProtocolName::default()) | Part::Stage)
    }

    /// The editor while it shows only code, which cannot choose another protocol.
    pub fn of_code_editor() -> Self {
        Self::with_bases(Part::Editor) | Self::of_protocol(ProtocolName::of_code())
    }

    fn of_course_screen(screen: CourseScreen, loaded: Self) -> Self {
        match screen {
            // These pages replay earlier lessons or puzzles.
            CourseScreen::Summary(_) | CourseScreen::QuizResult | CourseScreen::Ending(_) => {
                Self::ALL.without(Self::of([
                    Part::Practice,
                    Part::Editor,
                    Part::State,
                    Part::Table,
                    Part::Check,
                    Part::Print,
                    Part::Tools,
                ]))
            }
            CourseScreen::Practice(_) => Self::with_bases(Part::Practice) | Self::of_protocol(ProtocolName::default()),
            CourseScreen::Contents | CourseScreen::Glossary => {
                Self::of([Part::Contents, Part::Gallery]) | Self::of_protocol(ProtocolName::default())
            }
            CourseScreen::Level(_) => Self::of_code_editor() | Part::Stage,
            // Only its text says which protocol a puzzle needs. The first ones need the default.
            CourseScreen::Puzzle(_) | CourseScreen::Puzzles if !loaded.contains(Self::of_puzzles()) => {
                Self::of_puzzles() | Self::of_protocol(ProtocolName::default())
            }
            _ => {
                // A verdict opens its chain unasked.
                let has_flow = screen.shows(Panel::Diagram);
                let has_panels = has_flow || matches!(screen, CourseScreen::Exercise(..) | CourseScreen::Dare(_));
                let run =
                    screen.scenario().map_or(Self::of_protocol(ProtocolName::default()), |it| Self::of_scenario(&it));
                run | Self::of([Part::Panels]).when(has_panels) | Self::of([Part::Flow]).when(has_flow)
            }
        }
    }

    /// Returns `None` unless the address names a screen. Only the course knows what its screens need.
    fn of_screen(visit: &Visit, loaded: Self) -> Option<Self> {
        let default = Self::of_protocol(ProtocolName::default());
        if visit.entry == TabEntry::default() {
            return Some(default | Part::Gallery);
        }
        if visit.needs_live_cluster() {
            return Some(default | Part::Gallery | Part::Stage | Part::Flow);
        }
        let fragment = visit.entry.link.as_deref()?;
        let course = Self::of([Part::Course]);
        if paxos_plan::form::is_address(fragment) {
            return Some(Self::ALL);
        }
        if CourseScreen::is_address(fragment) && !loaded.contains(course) {
            return Some(course);
        }
        let screen = CourseScreen::from_fragment(fragment)?;
        let saved = visit.saved_run.as_ref().and_then(|run| Self::of_link(&run.link, loaded));
        Some(Self::of_course_screen(screen, loaded) | Self::of([Part::Questions]) | saved.unwrap_or(Self::NONE))
    }

    /// An empty run of the default protocol stands in for one with stuck code.
    fn of_stuck_code(visit: &Visit) -> Self {
        Self::of_protocol(ProtocolName::default()).when(visit.stuck != StuckCode::default())
    }

    /// Returns what the page lacks before it can start. Ask again once that has loaded.
    pub fn missing_at_start(startup: &Startup, loaded: Self) -> Self {
        let Startup { visit, last, embed, expected, .. } = startup;
        let saved = visit.saved_run.as_ref().map(|run| &run.link);
        let links = [saved, visit.link_of_run(), last.as_ref().map(|run| &run.link)];
        let run = || Self::of_first_link(&links, loaded, &Self::of_scenario);
        let with_picture = |scenario: &Scenario| {
            let opening = Arrangement::opening(scenario, startup.panels, startup.room);
            // The page compares a run with its original in the gallery, all of whose runs have captions.
            let may_have_original = scenario.captions().next().is_some();
            Self::of_scenario(scenario).without(Self::of([Part::Stage]))
                | Self::of([Part::Stage]).when(opening.picture != Picture::Flow)
                | Self::of([Part::Flow]).when(opening.waits_for_flow)
                | Self::of([Part::Gallery]).when(may_have_original)
        };
        let has_exact_link = || links.iter().flatten().next().is_some_and(|it| link::decode(it).is_ok());
        // The flow shows what the sender of a link has done.
        let greets =
            || visit.entry.link.iter().flat_map(|it| link::decode(it)).any(|link| link.by_hand.contains(&true));
        let needed = match (embed, expected) {
            (None, _) => {
                Self::of([Part::Page])
                    | Self::of_screen(visit, loaded).unwrap_or_else(|| {
                        Self::of_first_link(&links, loaded, &with_picture)
                            | Self::of([Part::Gallery]).when(!has_exact_link())
                            | Self::of([Part::Flow]).when(greets())
                            | Self::of([Part::Panels]).when(startup.panels.why)
                    })
            }
            (Some(_), Some(scenario)) => Self::of_scenario(scenario) | run().when(visit.entry.link.is_some()),
            (Some(_), None) => run(),
        };
        let shown = embed.and_then(|embed| embed.show);
        let needed = shown.map_or(needed, |view| needed.without(Self::of([Part::Stage])) | Self::of_view(view));
        let chain = Self::of([Part::Panels]).when(embed.is_some_and(|embed| embed.opens_chain));
        (needed | chain | Self::of_stuck_code(visit)).without(loaded)
    }
}

impl BitOr for PartSet {
    type Output = Self;

    fn bitor(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }
}

impl BitOr<Part> for PartSet {
    type Output = Self;

    fn bitor(self, part: Part) -> Self {
        self | Self::of([part])
    }
}

impl Dialog {
    /// Whether the dialog can play other runs than the open one.
    pub(crate) fn is_tool(&self) -> bool {
        !matches!(
            self,
            Self::Keys | Self::Faults | Self::Properties | Self::Expectations | Self::Flaws | Self::LinkTrouble(_)
        )
    }
}

impl AppState {
    /// A frame never compares its run with the gallery, and the course has not always loaded it.
    pub(super) fn has_gallery(&self) -> bool {
        !self.route.is_embedded && self.conditions.loaded.has(Part::Gallery)
    }

    fn parts_for(&self, action: &Action) -> PartSet {
        let playground = PartSet::of([Part::Gallery, Part::Flow]).when(!self.route.is_embedded);
        match action {
            Action::Route(RouteAction::Navigated(visit)) if visit.entry.has_same_run(&self.route.entry) => {
                PartSet::NONE
            }
            Action::Route(RouteAction::Navigated(visit)) => {
                let screen = (!self.route.is_embedded).then(|| PartSet::of_screen(visit, self.conditions.loaded));
                let link = visit.saved_run.as_ref().map(|run| &run.link).or(visit.link_of_run());
                screen.flatten().unwrap_or_else(|| {
                    PartSet::of_first_link(&[link], self.conditions.loaded, &PartSet::of_scenario) | playground
                }) | PartSet::of_stuck_code(visit)
            }
            Action::Run(RunAction::OpenDuel) => PartSet::of_protocol(ProtocolName::default()) | playground,
            Action::Run(
                RunAction::OpenScenario(scenario)
                | RunAction::OpenExample(scenario)
                | RunAction::OpenFromCard(scenario)
                | RunAction::PlayStart(scenario),
            ) => PartSet::of_scenario(scenario) | playground,
            Action::Run(RunAction::Open(session)) => PartSet::of_scenario(session.scenario()),
            // Only an edit of the flow keeps the user's later commands.
            Action::Run(RunAction::Command(_)) => playground.when(self.page.shown.facts.is_live),
            Action::Run(RunAction::Import(_) | RunAction::OpenSaved(_)) => PartSet::ALL,
            // The example of a mistake may use another protocol.
            Action::Page(PageAction::Dialog(Some(Dialog::Check))) if self.page.shown.view.variants.is_empty() => {
                PartSet::of([Part::Panels, Part::Check])
            }
            Action::Page(PageAction::Dialog(Some(dialog))) => PartSet::ALL.when(dialog.is_tool()),
            Action::Editor(
                EditorAction::Open { .. }
                | EditorAction::Replace(_)
                | EditorAction::Reopen(..)
                | EditorAction::OpenOwn(_)
                | EditorAction::ChangeLibrary(_),
            ) => PartSet::ALL,
            Action::Editor(EditorAction::OpenCode) if self.run.writing.restored.is_some() => PartSet::ALL,
            Action::Editor(_) => PartSet::of_code_editor(),
            Action::Workbench(WorkbenchAction::Why(_)) => PartSet::of([Part::Flow, Part::Panels]),
            Action::Workbench(action) => PartSet::of([Part::Flow]).when(action.needs_flow()),
            _ => PartSet::NONE,
        }
    }

    /// Returns the action if its parts are there. Otherwise asks for them, and keeps the action until they arrive.
    pub(super) fn admit(&mut self, action: Action) -> Option<Action> {
        match &action {
            // One navigation fires two events. The user may also have come back from a screen that is still loading.
            Action::Route(RouteAction::Navigated(visit)) if visit.entry.has_same_run(&self.route.entry) => {
                self.waiting.retain(|waiting| !matches!(waiting, Action::Route(RouteAction::Navigated(_))));
            }
            // What waits was meant for the run that the user now leaves.
            Action::Route(RouteAction::Navigated(_))
            | Action::Run(RunAction::BackToPrevious | RunAction::OpenScenario(_) | RunAction::OpenExample(_)) => {
                self.waiting.clear()
            }
            _ => {}
        }
        let loaded = self.conditions.loaded;
        if loaded == PartSet::ALL {
            return Some(action);
        }
        let missing = self.parts_for(&action).without(loaded);
        if missing == PartSet::NONE {
            return Some(action);
        }
        let reopens = |waiting: &Action| matches!(waiting, Action::Editor(EditorAction::Reopen(..)));
        // The pane that the author had open may show an error, which the code's pane would hide.
        if matches!(action, Action::Editor(EditorAction::OpenCode)) && self.waiting.iter().any(reopens) {
            return None;
        }
        self.emit(PageEffect::Load(missing));
        if self.waiting.len() == MAX_WAITING_ACTIONS {
            self.waiting.remove(0);
        }
        self.waiting.push(action);
        None
    }
}
