//! Says that the editor's text is not saved, or not run.

use crate::page::browser::platform;
use crate::page::effects::RunController;
use crate::page::state::EditorAction;
use crate::page::state::editor::Editor;
use crate::page::state::library::{KeepError, MAX_SCENARIOS};
use crate::page::state::storage::StorageError;
use crate::page::state::storage::scenarios::MAX_KEPT_BYTES;
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::fill::fill;
use paxos_presentation::i18n::library::LibraryWords;
use yew::{Html, html};

pub(super) fn warnings(controller: &RunController, editor: &Editor, lang: Lang) -> Html {
    let words = LibraryWords::of(lang);
    let warning = |text: String, button: &'static str, act: fn(&RunController)| {
        html! {
            <div class="editor-warning" role="alert">
                <p>{text}</p>
                <button type="button" class="button" onclick={controller.callback(act)}>{button}</button>
            </div>
        }
    };
    html! {
        <>
            if editor.is_stuck {
                {warning(words.stuck.to_owned(), words.run_anyway, run_anyway)}
            }
            if let Some(error) = editor.not_kept {
                {warning(with_reason(words.not_saved, error, lang), words.download, download)}
            }
        </>
    }
}

fn run_anyway(controller: &RunController) {
    controller.dispatch(EditorAction::RunAnyway);
}

fn download(controller: &RunController) {
    if let Some(editor) = controller.page().editor {
        platform::save_file("scenario.paxos", "text/plain;charset=utf-8", &editor.text);
    }
}

/// Fills the `{reason}` of a template.
pub fn with_reason(template: &str, error: KeepError, lang: Lang) -> String {
    let words = LibraryWords::of(lang);
    let reason = match error {
        KeepError::Browser(StorageError::NoStorage) => words.no_storage.to_owned(),
        KeepError::Browser(StorageError::Full) => words.full.to_owned(),
        KeepError::TooMany => fill(words.too_many, &[("count", &MAX_SCENARIOS)]),
        KeepError::TooLong => fill(words.too_long, &[("count", &(MAX_KEPT_BYTES / 1000))]),
        KeepError::Gone => words.gone.to_owned(),
    };
    fill(template, &[("reason", &reason)])
}
