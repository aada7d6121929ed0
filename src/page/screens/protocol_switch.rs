//! The header's first menu: a live cluster of each protocol, the examples, and a new run.

use crate::page::browser::loader;
use crate::page::effects::RunController;
use crate::page::panels::protocol::PageHooks;
use crate::page::state::parts::PartSet;
use crate::page::state::{Dialog, live};
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::menu::{Menu, MenuPanel};
use paxos_engine::specs::ProtocolName;
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::fill::fill;
use paxos_presentation::i18n::navigation::{LiveWords, NavigationWords};
use paxos_presentation::i18n::shell::ShellLabels;
use paxos_protocols::with_protocol;
use paxos_session::part::Part;
use paxos_session::scenario::{gallery_of, parse};
use paxos_session::{View, part};
use yew::{Html, html};

fn title(protocol: ProtocolName, lang: Lang) -> &'static str {
    with_protocol!(protocol, P => P::short_title(lang))
}

pub fn protocol_switch(controller: &RunController, view: &View, lang: Lang) -> Html {
    let (words, controller, current) = (NavigationWords::of(lang), controller.clone(), view.protocol);
    let size = fill(words.servers, &[("count", &view.node_count)]);
    let name = fill(words.protocol, &[("protocol", &title(current, lang)), ("servers", &size)]);
    let face = html! { <><b class="ellipsis">{title(current, lang)}</b>{" "}<span class="dim">{size}</span>{icon(Icon::Down)}</> };
    html! { <Menu id="protocols" {name} {face} class="protocol-button" panel={MenuPanel::new(move || panel(&controller, current, lang))} /> }
}

fn panel(controller: &RunController, current: ProtocolName, lang: Lang) -> Html {
    let words = NavigationWords::of(lang);
    let servers = controller.shown().view.node_count;
    let is_built_in = ProtocolName::built_in().any(|protocol| protocol == current);
    let size = |size: u8| {
        let onclick = controller.callback(move |controller| switch_to(controller, current, size));
        html! {
            <button type="button" data-closes="" aria-pressed={(size == servers).to_string()}
                aria-label={fill(words.servers, &[("count", &size)])} {onclick}>{size}</button>
        }
    };
    let opens = |name: &'static str, dialog: Dialog| {
        let onclick = controller.callback(move |controller| controller.open_dialog(dialog.clone()));
        html! { <button type="button" class="menu-item" data-closes="" aria-haspopup="dialog" {onclick}>{name}</button> }
    };
    let kept = if controller.shown().facts.is_live { servers } else { live::SIZES[0] };
    html! {
        <>
            for protocol in ProtocolName::built_in() {
                <button type="button" class="menu-item" data-closes="" aria-current={(protocol == current).then_some("true")}
                    aria-label={fill(words.switch_to, &[("protocol", &title(protocol, lang))])}
                    onclick={controller.callback(move |controller| switch_to(controller, protocol, kept))}>{title(protocol, lang)}</button>
            }
            <hr />
            if is_built_in {
                <div class="cluster-size" role="group" aria-label={words.cluster_size}>
                    {words.cluster_size}<span class="switch">{for live::SIZES.map(size)}</span>
                </div>
                <hr />
                <button type="button" class="menu-item" data-closes="" onclick={controller.callback(open_story)}>{LiveWords::of(lang).story}</button>
            }
            {opens(words.examples, Dialog::Gallery)}
            {opens(ShellLabels::of(lang).new_run, Dialog::NewRun)}
        </>
    }
}

fn switch_to(controller: &RunController, protocol: ProtocolName, servers: u8) {
    let shown = controller.shown();
    if !(shown.facts.is_live && shown.view.protocol == protocol && shown.view.node_count == servers) {
        controller.open_example(live::scenario(protocol, servers));
    }
}

fn open_story(controller: &RunController) {
    let (controller, protocol) = (controller.clone(), controller.shown().view.protocol);
    loader::load(PartSet::of([Part::Gallery]), move || {
        if let Some(scenario) = part::gallery(|| gallery_of(protocol).next()).and_then(|it| parse(it.text).ok()) {
            controller.open_example(scenario);
        }
    });
}
