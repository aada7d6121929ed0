//! Chooses the screen and the run, at the start and whenever the address changes.
//!
//! The page starts with the first of these that works:
//!
//! 1. the run that this tab showed before;
//! 2. the link in the URL;
//! 3. the run that this browser saved last;
//! 4. the built-in first scenario.
//!
//! The URL can also name a screen of the course, so links, reloads and the Back button work there as on any site.

use super::writing::open_unless_stuck;
use super::{CourseScreen, Link, Route, Screen};
use crate::page::state::embed::Stretch;
use crate::page::state::run::{OpenRun, RefreshCause};
use crate::page::state::storage::progress::ProgressChange;
use crate::page::state::storage::runs::SavedRun;
use crate::page::state::storage::settings::Setting;
use crate::page::state::storage::tab::{TabEntry, TabRun};
use crate::page::state::storage::{Startup, StoreRequest, Visit};
use crate::page::state::{AppState, Conditions, LinkProblem, PageEffect, PageState, live};
use paxos_engine::specs::ProtocolName;
use paxos_session::part::Part;
use paxos_session::scenario::{Scenario, first_scenario};
use paxos_session::{Session, part};
use std::rc::Rc;

impl AppState {
    /// Returns the state with which the page starts, and the effects that complete the start.
    pub fn start(startup: Startup, conditions: Conditions) -> (Self, Vec<PageEffect>) {
        let Startup { visit, last, embed, expected, lang, theme, pause_at_captions, panels, .. } = startup;
        let is_embedded = embed.is_some();
        let screen = screen_of(&visit, is_embedded);
        let (restored, problem) = if screen.has_own_address() { (None, None) } else { restore_run(&visit, last) };
        let (session, source) = restored.unzip();
        // An empty run stands in for the one that is about to open, so that no other protocol has to load.
        let stand_in =
            screen.in_course().and_then(CourseScreen::scenario).or(expected).map(|it| Scenario::new(it.settings));
        let run = OpenRun::new(session.unwrap_or_else(|| Session::new(stand_in.unwrap_or_else(first_scenario))));
        let has_gallery = !is_embedded && conditions.loaded.has(Part::Gallery);
        let mut page = PageState::new(Rc::new(run.display_at_start(source.is_none(), has_gallery)), lang, theme);
        page.screen = if problem.is_some() { Screen::Playground } else { screen };
        (page.pause_at_captions, page.workbench.panels) = (pause_at_captions, panels);
        page.embed = embed;
        if let Some(embed) = embed {
            (page.stretch, page.speed) = (embed.stretch, embed.speed);
        }
        let route = Route::new(visit.entry, visit.stuck, is_embedded);
        let (playback, touring, waiting, effects) = Default::default();
        let mut state = Self { page, run, playback, touring, route, waiting, conditions, effects };
        state.set_clock_to_cursor();
        state.emit(PageEffect::Paint);
        if let Some(screen) = screen.in_course() {
            state.show_course_screen(screen, visit.saved_run);
        } else if screen == Screen::Plan {
            state.show_plan();
        } else if let Some(source) = source {
            state.resume_run(source);
        }
        state.report_link(problem);
        state.save_soon();
        let effects = std::mem::take(&mut state.effects);
        (state, effects)
    }

    /// Continues the run that the page has restored at its start.
    fn resume_run(&mut self, source: TabRun) {
        (self.run.is_changed, self.run.saved_at) = (source.changed, source.at);
        self.resume_writing(&source.link, source.draft.clone());
        if self.route.is_embedded {
            let scenario = self.session().scenario().clone();
            self.set_story(scenario);
        }
        if source.changed {
            // Save a copy for this tab, so that other tabs cannot displace it.
            self.store(StoreRequest::CopyToTab(self.route.entry.clone(), source));
            self.show_own_run_in_address();
        } else {
            self.greet();
        }
        if self.session().scenario().has_questions() {
            self.refresh(RefreshCause::Replaced);
        }
        if self.page.stretch != Stretch::default() {
            self.seek(self.page.stretch.start.unwrap_or(self.run.opened_at));
        }
    }

    /// Follows a new link in the URL, or Back and Forward. The previous run stays saved with its history entry.
    pub(super) fn navigate(&mut self, visit: Visit) {
        if visit.entry.has_same_run(&self.route.entry) {
            self.route.entry = visit.entry;
            return;
        }
        self.route.stuck = visit.stuck.clone();
        let screen = screen_of(&visit, self.route.is_embedded);
        if let Some(screen) = screen.in_course() {
            self.enter(visit.entry);
            return self.show_course_screen(screen, visit.saved_run);
        }
        if screen == Screen::Plan {
            self.enter(visit.entry);
            return self.show_plan();
        }
        let source = visit.saved_run.clone().or_else(|| visit.linked_run());
        let (session, problem) = match &source {
            Some(source) => open_unless_stuck(&source.link, visit.saved_run.is_some(), &visit.stuck),
            None => (Some(Session::new(first_scenario())), None),
        };
        if let Some(session) = session {
            self.enter(visit.entry);
            self.stop_run();
            self.page.set_screen(Screen::Playground);
            if self.route.is_embedded {
                self.set_story(session.scenario().clone());
            }
            self.replace_run(session);
            self.page.set_screen(screen);
            if let Some(source) = &source {
                self.resume_writing(&source.link, source.draft.clone());
            }
            let changed = source.filter(|source| source.changed);
            if changed.is_none() {
                self.greet();
            }
            (self.run.is_changed, self.run.saved_at) = changed.map_or((false, 0), |source| (true, source.at));
        }
        self.report_link(problem);
    }

    fn enter(&mut self, entry: TabEntry) {
        // The address already belongs to the new entry.
        if self.needs_saving() {
            self.store_run();
        }
        (self.route.entry, self.route.saved_draft) = (entry, None);
    }

    fn open_screen(&mut self) {
        self.emit(PageEffect::ScrollToTop);
        self.page.workbench.course_picture = None;
        self.page.opened = (self.page.opened.0 + 1, self.route.entry.link.as_deref().unwrap_or_default().into());
    }

    fn show_plan(&mut self) {
        self.open_screen();
        self.pause();
        self.close_editor();
        self.page.set_screen(Screen::Plan);
    }

    /// Shows a screen of the course. A run opens at its first caption, or where this history entry left it.
    fn show_course_screen(&mut self, screen: CourseScreen, saved: Option<TabRun>) {
        // A lesson's puzzle is a detour, after which the lessons go on.
        if !Link::is_from_lesson(self.route.entry.link.as_deref().unwrap_or_default()) {
            self.store(StoreRequest::Progress(ProgressChange::Visit(screen)));
        }
        self.open_screen();
        let Some(scenario) = screen.scenario() else {
            self.pause();
            return self.page.set_screen(Screen::Course(screen));
        };
        self.stop_run();
        self.page.set_screen(Screen::Course(screen));
        if let CourseScreen::Level(level) = screen {
            self.close_editor();
            return self.store(StoreRequest::ReadCode(level.id));
        }
        let saved = saved.and_then(|run| Session::open(&run.link).ok()).filter(|opened| opened.faithful);
        self.run.is_changed = false;
        let fresh = || match screen {
            CourseScreen::Puzzle(_) => {
                part::puzzles(|| with_drop_of_address(Session::new(scenario), &self.page.opened.1))
            }
            _ => Session::new(scenario),
        };
        self.swap_run(saved.map_or_else(fresh, |opened| opened.session), false);
        if let Some(tour) = self.touring.snapshot() {
            self.jump_to_stop(tour.at);
        }
    }

    /// Switches to the playground. The browser's Back button returns to the course.
    pub(in crate::page::state) fn leave_course(&mut self) {
        self.stop_run();
        if self.page.screen.has_own_address() {
            self.route.entry = TabEntry::default();
            self.store(StoreRequest::PushEntry);
            self.emit(PageEffect::ScrollToTop);
        }
        self.page.set_screen(Screen::Playground);
    }

    pub(super) fn just_play(&mut self) {
        self.leave_course();
        self.close_editor();
        self.swap_run(Session::new(live::scenario(ProtocolName::default(), live::SIZES[0])), false);
        self.run.is_changed = false;
        self.store(StoreRequest::Set(Setting::SkipWelcome));
        // Playback defers saving, and a reload must find this run.
        self.store_run();
        self.run_if_live();
    }

    pub(super) fn show_run(&mut self) {
        self.store(StoreRequest::Set(Setting::SkipWelcome));
        self.page.set_screen(Screen::Playground);
        self.show_own_run_in_address();
        self.ask_for_editor();
    }
}

/// A released address can name a first drop, as in `course/puzzle-green-wins/n1-n2-accept`.
fn with_drop_of_address(puzzle: Session, fragment: &str) -> Session {
    let words: Vec<_> = fragment.split('/').nth(2).unwrap_or_default().split('-').collect();
    let [from, to, kind] = words[..] else { return puzzle };
    let edits = puzzle.parse_moves(&format!("lose {from}->{to} {kind}"));
    edits.and_then(|edits| puzzle.clone().with_edits(&edits).ok()).unwrap_or(puzzle)
}

fn screen_of(visit: &Visit, is_embedded: bool) -> Screen {
    match visit.entry.link.as_deref() {
        _ if is_embedded => Screen::Playground,
        Some(fragment) if paxos_presentation::plan::form::is_address(fragment) => Screen::Plan,
        Some(fragment) => CourseScreen::from_fragment(fragment).map_or(Screen::Playground, Screen::Course),
        None if visit.entry == TabEntry::default() && !visit.skips_welcome => Screen::Welcome,
        None => Screen::Playground,
    }
}

/// Opens the first that works of the tab's run, the linked run and the last saved run. Also returns the first problem.
fn restore_run(visit: &Visit, last: Option<SavedRun>) -> (Option<(Session, TabRun)>, Option<LinkProblem>) {
    let last = last.map(|last| TabRun { at: last.at, changed: true, link: last.link, draft: None });
    let mut problem = None;
    for (source, is_saved_run) in [(visit.saved_run.clone(), true), (visit.linked_run(), false), (last, true)] {
        let Some(source) = source else { continue };
        let (session, found) = open_unless_stuck(&source.link, is_saved_run, &visit.stuck);
        problem = problem.or(found);
        if let Some(session) = session {
            return (Some((session, source)), problem);
        }
    }
    (None, problem)
}
