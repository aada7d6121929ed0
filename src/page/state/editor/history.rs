//! Undo and redo for the editor's text. The history covers typing, the forms and actions on the stage.

use crate::page::state::AppState;
use std::rc::Rc;

const MAX_UNDO_STEPS: usize = 100;

#[derive(Clone, Default, PartialEq, Debug)]
pub struct TextHistory {
    /// Differs between the texts that one editor opens. CodeMirror then starts its own history afresh.
    pub id: u32,
    past: Vec<Rc<str>>,
    future: Vec<Rc<str>>,
    /// Whether the last change was typed. Keys without a pause between them are one step.
    is_typing: bool,
}

impl TextHistory {
    pub(super) fn restart(&mut self) {
        *self = Self { id: self.id + 1, ..Self::default() };
    }

    /// Returns whether there is something to undo, and something to redo.
    pub fn offers(&self) -> [bool; 2] {
        [!self.past.is_empty(), !self.future.is_empty()]
    }
}

impl AppState {
    /// Call this before the text changes.
    pub(super) fn remember_text(&mut self, is_typed: bool) {
        self.change_editor(|editor| {
            let history = &mut editor.history;
            if !(is_typed && history.is_typing) {
                history.past.drain(..(history.past.len() + 1).saturating_sub(MAX_UNDO_STEPS));
                history.past.push(editor.text.clone());
            }
            history.future.clear();
            history.is_typing = is_typed;
        });
    }

    pub(super) fn end_typed_step(&mut self) {
        self.change_editor(|editor| editor.history.is_typing = false);
    }

    pub(in crate::page::state) fn undo_or_redo_text(&mut self, is_undo: bool) {
        let mut restored = None;
        self.change_editor(|editor| {
            let TextHistory { past, future, is_typing, .. } = &mut editor.history;
            let (from, to) = if is_undo { (past, future) } else { (future, past) };
            restored = from.pop();
            to.extend(restored.is_some().then(|| editor.text.clone()));
            (*is_typing, editor.rewrites) = (false, editor.rewrites + 1);
        });
        if let Some(text) = restored {
            self.page.notice = None;
            self.play_text(text.to_string(), self.cursor_now());
        }
    }
}
