//! The scenario editor. While it is open, the text is the source of the run: typing replaces the run, and whatever
//! changes the run is written into the text.

mod code;
mod follow;
mod history;

use super::import::{Import, ImportError};
use super::run::RefreshCause;
use super::storage::StoreRequest;
use super::{Effect, Notice, Playground, Timer};
use crate::authoring::compose::{Addition, add};
use crate::authoring::merge::merge;
use crate::authoring::problems::{self, LineProblem};
use crate::engine::sim::{Command, Moment};
use crate::i18n::problems::link_problem_text;
use crate::scenario::{Scenario, format, lines, parse};
use crate::session::Session;
use crate::session::exercises::script::Script;
pub use history::TextHistory;
use std::rc::Rc;

/// The pause in typing after which the whole run is played to find its problems.
const REVIEW_AFTER_MILLISECONDS: f64 = 350.0;

pub enum EditorAction {
    /// Opens the editor, with a form if one is given. `draft` is the text that this tab stored last.
    Open {
        form: Option<Form>,
        draft: Option<String>,
    },
    /// Opens the editor on the code of the run. A run without code gives way to the last with code, or an example.
    OpenCode,
    Close,
    CloseForm,
    /// The author has changed the text.
    Typed(String),
    /// The author has changed the code, which is the only part of the text that they see.
    TypedCode(String),
    /// Brings back the code with which the open level starts.
    RestartLevel,
    /// Opens the failing run of a test, if it has one.
    ShowFailure(Option<Box<Scenario>>),
    /// Replaces the text, and opens the editor if it is closed.
    Replace(String),
    /// Moves the cursor to the moment of this line.
    GoToLine(u32),
    Add(Addition),
}

/// A form that writes lines for the author.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Form {
    Title,
    Caption,
    Question,
    /// An exercise that begins at this moment.
    Exercise(Moment),
}

/// What a text holds if it is no scenario itself.
#[derive(Clone, PartialEq, Debug)]
pub enum Quoted {
    Nothing,
    Link,
    /// The scenarios of a Markdown text, each with the line of its opening fence.
    Blocks(Vec<(u32, Scenario)>),
}

#[derive(Clone, PartialEq, Debug)]
pub struct Editor {
    pub text: Rc<str>,
    /// Incremented whenever the page changes the text, as opposed to the author.
    pub rewrites: u32,
    /// Whether the run is that of `text`. If not, it is that of the last valid text.
    pub is_valid: bool,
    pub problems: Rc<Vec<LineProblem>>,
    pub quoted: Rc<Quoted>,
    /// The line that has run last.
    pub current_line: Option<u32>,
    pub form: Option<Form>,
    pub history: TextHistory,
    /// Whether the editor shows only the code of the text.
    pub shows_code: bool,
    /// The script of the last valid text.
    script: Rc<Script>,
    /// The id of the run that the text was compared with last, and that run's history version.
    seen: (u32, u32),
}

impl Playground {
    pub(super) fn update_editor(&mut self, action: EditorAction) {
        match action {
            EditorAction::Open { form, draft } => self.open_editor(form, draft),
            EditorAction::OpenCode => self.open_code(),
            EditorAction::TypedCode(code) => self.type_code(&code),
            EditorAction::RestartLevel => self.restart_level(),
            EditorAction::ShowFailure(failing) => self.show_failure(failing.map(|scenario| *scenario)),
            EditorAction::Close => {
                self.close_editor();
                self.refresh(RefreshCause::Moved);
            }
            EditorAction::CloseForm => self.change_editor(|editor| editor.form = None),
            EditorAction::Typed(text) => {
                self.remember_text(true);
                self.play_text(text, self.cursor_now());
                self.emit(Effect::StartTimer(Timer::Review, REVIEW_AFTER_MILLISECONDS));
            }
            EditorAction::Replace(text) => {
                self.leave_course();
                self.open_editor(None, None);
                self.remember_text(false);
                self.change_editor(|editor| editor.rewrites += 1);
                self.play_text(lines(&text).collect::<Vec<_>>().join("\n"), Moment::default());
            }
            EditorAction::GoToLine(line) => {
                let Some(editor) = self.page.editor.clone().filter(|editor| editor.is_valid) else { return };
                self.pause();
                let has_moved = self.run.session_mut().seek_written_line(&editor.script, line);
                if has_moved {
                    self.refresh_branch();
                }
            }
            EditorAction::Add(addition) => {
                self.pause();
                let (script, moment) = add(&self.session(), addition, self.page.lang);
                if self.write(&script, moment) {
                    self.change_editor(|editor| editor.form = None);
                    self.show_last_text_here();
                }
            }
        }
    }

    fn change_editor(&mut self, change: impl FnOnce(&mut Editor)) {
        if let Some(editor) = &mut self.page.editor {
            change(Rc::make_mut(editor));
        }
    }

    fn cursor_now(&self) -> Moment {
        self.page.shown.view.moment
    }

    fn open_editor(&mut self, form: Option<Form>, draft: Option<String>) {
        (self.page.dialog, self.page.notice) = (None, None);
        self.stop_run();
        if self.page.editor.is_none() {
            // Restore the closed editor's text, even with errors, unless the run has changed since.
            let closed = self.run.closed_editor.take();
            self.page.editor = closed.clone().filter(|editor| editor.seen == self.run_version());
            if self.page.editor.is_none() {
                let imported = self.run.imported_text.take();
                self.show_run_as_text(imported.or(closed.map(|editor| editor.text.to_string())).or(draft));
            }
            self.run.session_mut().set_draft(true);
            self.skip_open_questions();
        }
        self.change_editor(|editor| (editor.form, editor.shows_code) = (form, false));
    }

    pub(super) fn close_editor(&mut self) {
        if let Some(editor) = self.page.editor.take() {
            self.run.closed_editor = Some(editor);
            self.run.session_mut().set_draft(false);
        }
    }

    /// Whether the open run comes from this tab's editor.
    pub fn is_authored(&self) -> bool {
        self.run.authored == Some(self.page.shown.facts.run)
    }

    /// Makes `text` the editor's, and plays it up to `moment` if it is valid.
    fn play_text(&mut self, text: String, moment: Moment) {
        let branch = self.page.editor.as_ref().map_or(0, |editor| editor.script.branch);
        self.play_branch_of(text, branch, moment);
    }

    fn play_branch_of(&mut self, text: String, branch: usize, moment: Moment) {
        let Some(old) = self.page.editor.clone() else { return };
        let Ok(scenario) = parse(&text) else { return self.show_errors(text) };
        if problems::of_syntax(&text, &scenario.settings, self.page.lang).is_some() {
            self.keep_level_code(&text);
            return self.show_errors(text);
        }
        let script = Script { branch: branch.min(scenario.branches.len()), scenario };
        self.rewrite_run(script.clone().open(moment));
        // The old warnings stay until the review, so that the lines below them do not jump.
        let problems = if old.is_valid { old.problems.clone() } else { Rc::default() };
        self.accept_text(text, script, problems);
    }

    /// Records that the run is that of `text`.
    fn accept_text(&mut self, text: String, script: Script, problems: Rc<Vec<LineProblem>>) {
        let kept = self.page.editor.as_ref().map(|old| (old.rewrites, old.form, old.history.clone(), old.shows_code));
        let (rewrites, form, history, shows_code) = kept.unwrap_or_default();
        let current_line = self.session().last_executed_line(&script);
        if script.scenario.settings.protocol.runs_code() && self.page.screen.level().is_none() {
            self.run.last_with_code = Some(text.as_str().into());
        }
        self.page.editor = Some(Rc::new(Editor {
            text: text.as_str().into(),
            rewrites,
            is_valid: true,
            problems,
            quoted: Rc::new(Quoted::Nothing),
            current_line,
            form,
            history,
            shows_code: shows_code && script.scenario.settings.protocol.runs_code(),
            script: Rc::new(script),
            seen: self.run_version(),
        }));
        self.keep_level_code(&text);
        self.store(StoreRequest::KeepDraft(text));
        self.emit(Effect::StartTimer(Timer::Review, REVIEW_AFTER_MILLISECONDS));
    }

    fn show_errors(&mut self, text: String) {
        let lang = self.page.lang;
        let syntax = parse(&text).ok().and_then(|scenario| problems::of_syntax(&text, &scenario.settings, lang));
        let (problems, quoted) = match Import::read(&text) {
            _ if let Some(problem) = syntax => (vec![problem], Quoted::Nothing),
            Err(ImportError::Errors(errors)) => (problems::of_errors(&text, &errors, lang), Quoted::Nothing),
            Err(ImportError::Link(error)) => {
                let text = link_problem_text(lang, &error);
                (vec![LineProblem { line: 1, columns: 0..0, text, is_error: true, fix: None }], Quoted::Nothing)
            }
            Ok(_) | Err(ImportError::Several) => {
                let blocks = Import::blocks(&text);
                (Vec::new(), if blocks.is_empty() { Quoted::Link } else { Quoted::Blocks(blocks) })
            }
        };
        self.change_editor(|editor| {
            (editor.text, editor.is_valid) = (text.into(), false);
            (editor.problems, editor.quoted) = (Rc::new(problems), Rc::new(quoted));
        });
    }

    /// Finds the problems of the text anew, in the page's language.
    pub(super) fn review_text(&mut self) {
        self.end_typed_step();
        let Some(editor) = self.page.editor.clone() else { return };
        if !editor.is_valid {
            return self.show_errors(editor.text.to_string());
        }
        let problems = problems::of_run(&editor.text, &editor.script, self.page.lang);
        self.change_editor(|editor| editor.problems = Rc::new(problems));
    }

    /// Writes a script into the text and plays it. Returns false if the text has an error that must be corrected first.
    fn write(&mut self, script: &Script, moment: Moment) -> bool {
        let Some(editor) = self.page.editor.clone().filter(|editor| editor.is_valid) else {
            self.page.notify(Notice::TextHasErrors);
            return false;
        };
        self.remember_text(false);
        self.change_editor(|editor| editor.rewrites += 1);
        self.play_branch_of(merge(&editor.text, &script.scenario), script.branch, moment);
        true
    }

    /// Writes a command of the stage as a line at the cursor, and executes it.
    pub(super) fn write_command(&mut self, command: Command) {
        let refusal = self.session().refusal(&command);
        if let Some(error) = refusal {
            return self.page.notify(Notice::Refused(error));
        }
        let (script, was_playing) = (self.session().script_with_command(command), self.page.playing);
        let moment = self.cursor_now();
        self.halt();
        if self.write(&script, moment) && self.page.editor.as_ref().is_some_and(|editor| editor.is_valid) {
            self.move_cursor(Session::step);
            if was_playing {
                self.play();
            }
        }
    }

    /// Shows the open run in the editor, in the layout of `earlier` if that text tells the same story.
    fn show_run_as_text(&mut self, earlier: Option<String>) {
        let Script { scenario, branch } = self.session().script();
        let is_same_story = |text: &String| parse(text).is_ok_and(|old| follow::is_same_story(&old, &scenario));
        let text = earlier.filter(is_same_story).map_or_else(|| format(&scenario), |text| merge(&text, &scenario));
        let scenario = parse(&text).unwrap_or(scenario);
        self.change_editor(|editor| editor.rewrites += 1);
        self.accept_text(text, Script { scenario, branch }, Rc::default());
    }
}
