//! Points to the step at which a run of a user's code went wrong. Only such a run loads this markup.

use crate::page::browser::platform;
use crate::page::effects::RunController;
use paxos_presentation::explain;
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::code::CodeWords;
use paxos_presentation::i18n::fill::fill;
use paxos_presentation::i18n::shell::words;
use paxos_presentation::i18n::verdict::VerdictWords;
use paxos_session::TracedStep;
use paxos_session::part::protocol as part;
use yew::{Callback, Html, html};

/// Returns the misstep of the open run, if the cursor has just passed it.
pub fn at_cursor(controller: &RunController) -> Option<TracedStep> {
    let position = controller.shown().view.position;
    controller.read(|session| session.outline().misstep.clone()).filter(|misstep| misstep.position == position)
}

/// Renders the sentence, and a button that goes to the step. `open` first opens the run.
pub fn pointer(controller: &RunController, misstep: &TracedStep, lang: Lang, open: Callback<()>) -> Html {
    let (labels, moment) = (VerdictWords::of(lang), misstep.moment);
    let onclick = controller.callback(move |controller| {
        open.emit(());
        controller.seek(moment);
        platform::reveal("stage");
    });
    let label = misstep.line.map_or(labels.show_step.to_owned(), |line| fill(labels.show_line, &[("line", &line)]));
    part::script(|| {
        html! {
            <p class="misstep">
                <b>{labels.misstep}</b>{lang.pick(" ", "")}{words(lang, &explain::misstep(misstep).words).to_owned()}{" "}
                <button type="button" class="link-button" {onclick}>{label}</button>
            </p>
        }
    })
}

/// Renders the sentence for the step itself. It quotes the line, because the code may be closed or out of sight.
pub fn sentence(misstep: &TracedStep, lang: Lang) -> Html {
    part::script(|| {
        let misstep = explain::misstep(misstep);
        html! {
            <p>
                {words(lang, &misstep.words).to_owned()}
                if let Some((line, source)) = misstep.line.zip(misstep.source.clone()) {
                    <span class="misstep-line">
                        {fill(CodeWords::of(lang).line, &[("line", &line)])}{" "}<code>{source}</code>
                    </span>
                }
            </p>
        }
    })
}
