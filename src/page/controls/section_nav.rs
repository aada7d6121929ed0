//! The sticky navigation bar of the single-column layout. It scrolls to the stage, the "Why" panel or the diagram.

use crate::page::browser::platform;
use crate::page::effects::RunController;
use crate::page::state::Dialog;
use paxos_presentation::i18n::shell::ShellLabels;
use yew::{Callback, Html, MouseEvent, html};

/// Renders the bar. It also has the Check and bug lab buttons, which do not fit in a narrow header.
pub fn section_nav(controller: &RunController, words: &ShellLabels) -> Html {
    let scroll_to = |id: &'static str| Callback::from(move |_: MouseEvent| platform::bring_into_view(id));
    let opens = |dialog: Dialog| {
        let controller = controller.clone();
        Callback::from(move |_: MouseEvent| controller.open_dialog(dialog.clone()))
    };
    let button = |name: &'static str, onclick| html! { <button type="button" class="jump" {onclick}>{name}</button> };
    html! {
        <nav class="jumps" aria-label={words.jumps}>
            {button(words.stage, scroll_to("stage"))}
            {button(words.why_short, scroll_to("why"))}
            {button(words.diagram_short, scroll_to("diagram"))}
            {button(words.check, opens(Dialog::Check))}
            {button(words.lab, opens(Dialog::Lab))}
        </nav>
    }
}
