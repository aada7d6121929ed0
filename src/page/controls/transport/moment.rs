//! The time display and its menu.

use super::TransportProps;
use super::readout::Readout;
use crate::page::browser::platform;
use crate::page::effects::RunController;
use crate::page::state::{Dialog, Notice};
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::menu::{Menu, MenuPanel};
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::gestures::{GestureWords, MomentLabels};
use yew::{Html, html};

/// Renders the time. The menu's button lies over the time instead of around it, so screen readers still read the time.
pub fn moment(props: &TransportProps) -> Html {
    let (controller, lang) = (props.controller.clone(), props.lang);
    html! {
        <div class="readout">
            <Readout clock={props.controller.clock()} shown={props.shown.clone()} playing={props.playing} {lang} />
            <Menu id="moment" name={MomentLabels::of(lang).menu} face={icon(Icon::Down)} upwards=true
                panel={MenuPanel::new(move || panel(controller.clone(), lang))} />
        </div>
    }
}

fn panel(controller: RunController, lang: Lang) -> Html {
    let onclick = move |_| copy_link(controller.clone());
    html! { <button type="button" class="menu-item" data-closes="" {onclick}>{GestureWords::of(lang).copy_link}</button> }
}

/// Falls back to the Share dialog, which explains an oversized run and lets the user copy by hand.
fn copy_link(controller: RunController) {
    controller.pause();
    let link = controller.short_address().or_else(|| controller.link(false, true).ok());
    let Some(link) = link else { return controller.open_dialog(Dialog::Share) };
    let moment = controller.shown().view.moment;
    platform::copy(&format!("{}#{link}", platform::full_page_url()), move |copied| match copied {
        true => controller.notify(Notice::LinkCopied(moment)),
        false => controller.open_dialog(Dialog::Share),
    });
}
