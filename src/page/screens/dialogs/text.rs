//! The editor for the run's scenario text. A draft is kept until the user plays or discards it.

use super::{DialogProps, Modal};
use crate::i18n::Lang;
use crate::i18n::dialogs::DialogLabels;
use crate::i18n::fill::fill;
use crate::i18n::problems::{link_problem_text, problem_text};
use crate::i18n::shell::{ShellLabels, bilingual};
use crate::page::state::RunAction;
use crate::page::state::import::{Import, ImportError};
use crate::scenario::{ScenarioError, lines};
use std::rc::Rc;
use web_sys::HtmlTextAreaElement;
use yew::{
    Callback, Event, Html, InputEvent, Properties, TargetCast, component, html, use_effect_with, use_node_ref,
    use_state,
};

#[derive(Properties, PartialEq)]
pub struct TextProps {
    pub dialog: DialogProps,
    /// A dropped file to show in place of the run's text.
    #[prop_or_default]
    pub dropped: Option<Rc<str>>,
}

#[component]
pub fn TextDialog(TextProps { dialog: props, dropped }: &TextProps) -> Html {
    let words = DialogLabels::of(props.lang);
    let playground = props.playground.clone();
    let several = props.shown.view.branches.len() > 1;
    let all_branches = use_state(|| several);
    let recorded = playground.text(*all_branches);
    let draft = use_state(|| playground.draft());
    let intro = use_state(|| if draft.is_some() { words.text_draft } else { words.text_about });
    let obstacle = use_state(|| None);
    let field = use_node_ref();
    use_effect_with(dropped.clone(), {
        let (draft, intro, obstacle) = (draft.setter(), intro.setter(), obstacle.setter());
        move |dropped| {
            if let Some(text) = dropped {
                draft.set(Some(text.to_string()));
                intro.set(words.text_dropped);
                obstacle.set(Import::read(text).err());
            }
        }
    });
    use_effect_with(((*obstacle).clone(), field.clone()), |(obstacle, field)| {
        if let (Some(ImportError::Errors(errors)), Some(field)) = (obstacle, field.cast::<HtmlTextAreaElement>())
            && let Some(error) = errors.first()
        {
            select_error(&field, error);
        }
    });
    let set_draft = {
        let (draft, playground) = (draft.clone(), playground.clone());
        Callback::from(move |text: Option<String>| {
            playground.dispatch(RunAction::Draft(text.clone()));
            draft.set(text);
        })
    };
    let oninput = {
        let (set_draft, obstacle) = (set_draft.clone(), obstacle.clone());
        Callback::from(move |event: InputEvent| {
            // Hide the scenario choices, because they would open the text as it was before this edit.
            if matches!(*obstacle, Some(ImportError::Several(_))) {
                obstacle.set(None);
            }
            set_draft.emit(Some(event.target_unchecked_into::<HtmlTextAreaElement>().value()));
        })
    };
    let open = {
        let (set_draft, on_close) = (set_draft.clone(), props.on_close.clone());
        Callback::from(move |import: Import| {
            set_draft.emit(None);
            on_close.emit(());
            playground.dispatch(RunAction::Import(Box::new(import)));
        })
    };
    let apply = {
        let (field, obstacle, open) = (field.clone(), obstacle.setter(), open.clone());
        Callback::from(move |_| {
            let Some(field) = field.cast::<HtmlTextAreaElement>() else { return };
            match Import::read(&field.value()) {
                Ok(import) => open.emit(import),
                Err(found) => obstacle.set(Some(found)),
            }
        })
    };
    let discard = {
        let (obstacle, intro) = (obstacle.setter(), intro.setter());
        Callback::from(move |_| {
            obstacle.set(None);
            intro.set(words.text_about);
            set_draft.emit(None);
        })
    };
    let on_branches = {
        let all_branches = all_branches.clone();
        Callback::from(move |event: Event| {
            all_branches.set(event.target_unchecked_into::<web_sys::HtmlInputElement>().checked());
        })
    };
    let value = draft.as_ref().unwrap_or(&recorded).clone();
    let invalid = matches!(*obstacle, Some(ImportError::Errors(_) | ImportError::Link(_)));
    html! {
        <Modal title={words.text} lang={props.lang} on_close={props.on_close.clone()} class="modal-wide modal-tall">
            <p class="dim">{*intro}</p>
            <textarea ref={field} class="scenario-text" {value} {oninput} spellcheck="false" autocomplete="off" wrap="off"
                aria-label={words.text_field} aria-invalid={invalid.then_some("true")} aria-describedby="text-error" />
            <div id="text-error" class="wrong" role="alert">
                {obstacle.as_ref().map(|obstacle| explain(props.lang, obstacle, &open))}
            </div>
            <div class="modal-buttons">
                if several && draft.is_none() {
                    <label class="check"><input type="checkbox" checked={*all_branches} onchange={on_branches} />{words.text_all_branches}</label>
                }
                <span class="grow"></span>
                if draft.is_some() {
                    <button type="button" class="button" onclick={discard}>{words.text_discard}</button>
                }
                <button type="button" class="button primary" onclick={apply}>{words.text_apply}</button>
            </div>
        </Modal>
    }
}

/// Renders the errors in the text, or a choice among its scenarios.
fn explain(lang: Lang, obstacle: &ImportError, open: &Callback<Import>) -> Html {
    let words = DialogLabels::of(lang);
    let scenarios = match obstacle {
        ImportError::Errors(errors) => {
            return errors.iter().map(|error| html! { <p>{problem_text(lang, error)}</p> }).collect();
        }
        ImportError::Link(error) => return html! { <p>{link_problem_text(lang, error)}</p> },
        ImportError::Several(scenarios) => scenarios,
    };
    let choices = scenarios.iter().cloned().map(|(line, scenario)| {
        let title = bilingual(lang, &scenario.title).unwrap_or(ShellLabels::of(lang).untitled);
        let name = fill(words.text_choice, &[("line", &line), ("title", &title)]);
        let onclick = open.reform(move |_| scenario.clone().into());
        html! { <button type="button" class="button" {onclick}><span class="ellipsis">{name}</span></button> }
    });
    html! { <div class="text-choices"><p>{fill(words.text_several, &[("count", &scenarios.len())])}</p>{for choices}</div> }
}

/// Selects the word where the error is.
fn select_error(field: &HtmlTextAreaElement, error: &ScenarioError) {
    let (start, end) = word_at(&field.value(), error.line, error.column);
    let _ = field.focus();
    let _ = field.set_selection_range(start, end);
}

/// Returns the range of the word at a line and column. Both start at 1, and the column counts characters. The result
/// counts UTF-16 code units from 0, as the browser does.
fn word_at(text: &str, line: u32, column: u32) -> (u32, u32) {
    let units = |chars: &mut dyn Iterator<Item = char>| chars.map(char::len_utf16).sum::<usize>();
    let Some(content) = lines(text).nth(line.saturating_sub(1) as usize) else {
        let end = units(&mut text.chars()) as u32;
        return (end, end);
    };
    let above = content.as_ptr() as usize - text.as_ptr() as usize;
    let before = column.saturating_sub(1) as usize;
    let start = units(&mut text[..above].chars()) + units(&mut content.chars().take(before));
    let word = units(&mut content.chars().skip(before).take_while(|character| !character.is_whitespace()));
    (start as u32, (start + word.max(1)) as u32)
}

#[cfg(test)]
mod tests {
    use super::word_at;

    #[test]
    fn word_ranges_count_utf16_code_units() {
        assert_eq!(word_at("paxos 1\nnodes three x", 2, 7), (14, 19));
        assert_eq!(word_at("标题\n😀x y", 2, 2), (5, 6));
        assert_eq!(word_at("a", 1, 2), (1, 2));
        assert_eq!(word_at("paxos 1\r\nnodes\u{2028}cut", 3, 1), (15, 18));
        assert_eq!(word_at("a", 9, 9), (1, 1));
    }
}
