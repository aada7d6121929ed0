//! The header's switch between the protocols. It opens a live cluster.

use crate::page::effects::RunController;
use crate::page::panels::protocol::PageHooks;
use crate::page::state::live;
use paxos_engine::specs::ProtocolName;
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::fill::fill;
use paxos_presentation::i18n::navigation::NavigationWords;
use paxos_protocols::with_protocol;
use web_sys::HtmlSelectElement;
use yew::{Event, Html, TargetCast, html};

/// Renders a row of buttons for wide windows and a list for narrow ones. The style sheet shows one of them.
pub fn protocol_switch(controller: &RunController, current: ProtocolName, lang: Lang) -> Html {
    let words = NavigationWords::of(lang);
    let title = |protocol: ProtocolName| with_protocol!(protocol, P => P::short_title(lang));
    let has_button = |protocol| ProtocolName::built_in().any(|it| it == protocol);
    let onchange = {
        let controller = controller.clone();
        move |event: Event| {
            let index = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
            if let Some(protocol) = usize::try_from(index).ok().and_then(|index| ProtocolName::ALL.get(index)) {
                switch_to(&controller, *protocol);
            }
        }
    };
    html! {
        <>
            <div key="buttons" class="switch" role="group" aria-label={words.protocol}>
                for protocol in ProtocolName::built_in() {
                    <button type="button" aria-current={(protocol == current).then_some("true")}
                        aria-label={fill(words.switch_to, &[("protocol", &title(protocol))])}
                        onclick={controller.callback(move |controller| switch_to(controller, protocol))}>{title(protocol)}</button>
                }
            </div>
            // A list ignores `selected` once the user has picked from it, so each protocol gets a new list.
            <select key={current.word()} class="button switch-list" aria-label={words.protocol} {onchange}>
                // The list is as wide as its longest entry, and the Code button already leads to a user's code.
                for protocol in ProtocolName::ALL.into_iter().filter(|it| has_button(*it) || *it == current) {
                    <option selected={protocol == current}>{title(protocol)}</option>
                }
            </select>
        </>
    }
}

fn switch_to(controller: &RunController, protocol: ProtocolName) {
    let shown = controller.shown();
    if ProtocolName::built_in().any(|it| it == protocol) && !(shown.facts.is_live && shown.view.protocol == protocol) {
        controller.open_example(live::scenario(protocol));
    }
}
