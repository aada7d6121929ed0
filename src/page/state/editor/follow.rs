//! Lets the editor follow what happens outside it: the cursor moves, a command is undone, or another run opens.

use crate::authoring::merge::says_the_same;
use crate::page::state::AppState;
use crate::page::state::route::Screen;
use paxos_session::scenario::{Bilingual, Scenario, Statement};
use std::rc::Rc;

/// Whether `new` is a version of `old` that can keep its layout, for example after a change in the bug lab.
pub(super) fn is_same_story(old: &Scenario, new: &Scenario) -> bool {
    fn comments(scenario: &Scenario) -> Vec<&String> {
        let lines = scenario.body.iter().chain(scenario.branches.iter().flat_map(|section| &section.body));
        let in_body =
            lines.filter_map(|line| if let Statement::Comment(text) = &line.what { Some(text) } else { None });
        scenario.head_comments.iter().chain(in_body).collect()
    }
    let is_related = old.title == new.title && (old.title != Bilingual::default() || !comments(old).is_empty());
    (is_related || says_the_same(old, new)) && comments(old) == comments(new)
}

impl AppState {
    pub(super) fn run_version(&self) -> (u32, u32) {
        (self.page.shown.facts.run, self.page.shown.status.history_version)
    }

    /// Brings the editor up to date after an action that has changed what the page shows.
    pub(in crate::page::state) fn let_editor_follow(&mut self) {
        let Some(editor) = self.page.editor.clone() else { return };
        if self.has_lost_code() || (self.page.screen != Screen::Playground && self.page.screen.level().is_none()) {
            return self.close_editor();
        }
        let is_another_run = editor.seen.0 != self.run_version().0;
        if self.page.shown.is_detour() || !(editor.is_valid || is_another_run) {
            return;
        }
        let has_other_checks = self.session().scenario().checked != editor.authored.scenario.checked;
        if is_another_run {
            let imported = self.run.imported_text.take();
            self.run.session_mut().set_draft(true);
            self.remember_text(false);
            self.show_run_as_text(imported.or_else(|| Some(editor.text.to_string())));
        } else if editor.seen != self.run_version() || has_other_checks {
            self.follow_edit(&editor.authored.scenario);
        }
        let line = self.page.editor.as_ref().and_then(|editor| self.session().last_executed_line(&editor.authored));
        if self.page.editor.as_ref().is_some_and(|editor| editor.current_line != line) {
            self.change_editor(|editor| editor.current_line = line);
        }
    }

    /// `written` is the scenario of the text.
    fn follow_edit(&mut self, written: &Scenario) {
        let authored = self.session().authored();
        // An author who tries their own puzzle does not mean to change it.
        let is_trying = self.session().has_puzzle() && written.checked == authored.scenario.checked;
        if is_trying || says_the_same(written, &authored.scenario) {
            let seen = self.run_version();
            return self.change_editor(|editor| {
                (editor.seen, Rc::make_mut(&mut editor.authored).branch) = (seen, authored.branch)
            });
        }
        let notice = self.page.notice.take();
        self.write(&authored, self.cursor_now());
        self.page.notice = notice;
    }
}
