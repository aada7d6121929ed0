//! The gallery: a link to the course, followed by all built-in scenarios.

use super::saved_runs::{saved_runs, saved_runs_jump};
use super::{DialogProps, Modal};
use crate::i18n::course::WelcomeWords;
use crate::i18n::dialogs::DialogLabels;
use crate::i18n::profile::ProfileWords;
use crate::i18n::shell::bilingual;
use crate::page::browser::platform;
use crate::page::panels::protocol::PageHooks;
use crate::page::panels::protocol_table::protocol_table;
use crate::page::state::route::Place;
use crate::page::state::{Dialog, PageAction};
use crate::protocols::{ProtocolName, with_protocol};
use crate::scenario::{Scenario, gallery_of, parse};
use yew::{Callback, Html, html};

const TABLE_ID: &str = "gallery-protocols";

pub fn gallery_dialog(props: &DialogProps) -> Html {
    let words = DialogLabels::of(props.lang);
    let welcome = WelcomeWords::of(props.lang);
    // Tests ensure that every gallery scenario parses.
    let entries = |protocol| gallery_of(protocol).filter_map(|entry| Some((entry.name, parse(entry.text).ok()?)));
    let new_run = {
        let playground = props.playground.clone();
        Callback::from(move |_| playground.dispatch(PageAction::Dialog(Some(Dialog::NewRun))))
    };
    let yours = saved_runs(props);
    let sections = ProtocolName::ALL
        .map(|protocol| (protocol, with_protocol!(protocol, P => <P as PageHooks>::gallery_heading(props.lang))));
    html! {
        <Modal key="gallery" title={words.gallery} lang={props.lang} on_close={props.on_close.clone()} class="modal-wide">
            <p class="dim">{words.gallery_about}</p>
            <nav class="gallery-jump" aria-label={words.gallery}>
                for (protocol, heading) in sections {
                    {jump(heading, heading_id(protocol))}
                }
                {jump(ProfileWords::of(props.lang).title, TABLE_ID.to_owned())}
                if yours.is_some() {
                    {saved_runs_jump(props.lang)}
                }
            </nav>
            <a class="gallery-entry gallery-course" href={Place::Contents.href()}>
                <strong>{welcome.course}</strong><span class="dim">{welcome.start_about}</span>
            </a>
            for (protocol, heading) in sections {
                <h3 key={format!("{heading} of")} id={heading_id(protocol)} tabindex="-1">{heading}</h3>
                <ul key={heading} class="gallery">
                    for (name, scenario) in entries(protocol) {
                        <li key={name}>{entry(props, name, &scenario)}</li>
                    }
                </ul>
            }
            <h3 id={TABLE_ID} tabindex="-1">{ProfileWords::of(props.lang).title}</h3>
            {protocol_table(props.lang, &ProtocolName::ALL)}
            {yours}
            <div class="modal-buttons">
                <button type="button" class="button" onclick={new_run}>{words.gallery_new}</button>
            </div>
        </Modal>
    }
}

fn jump(heading: &'static str, id: String) -> Html {
    html! { <button type="button" key={heading} class="chip" onclick={move |_| platform::bring_into_view(&id)}>{heading}</button> }
}

fn heading_id(protocol: ProtocolName) -> String {
    format!("gallery-{}", protocol.word())
}

/// Renders a button that opens a scenario.
fn entry(props: &DialogProps, name: &'static str, scenario: &Scenario) -> Html {
    let words = DialogLabels::of(props.lang);
    let onclick = {
        let (playground, scenario, on_close) = (props.playground.clone(), scenario.clone(), props.on_close.clone());
        Callback::from(move |_| {
            on_close.emit(());
            playground.open_scenario(scenario.clone());
        })
    };
    let title = bilingual(props.lang, &scenario.title).unwrap_or(name);
    let current = scenario.title == props.shown.facts.title;
    let about = bilingual(props.lang, &scenario.about).unwrap_or_default();
    html! {
        <button type="button" class="gallery-entry" aria-current={current.then_some("true")} {onclick}>
            <strong>{title.to_owned()}</strong>
            if current {
                <span class="tag">{words.gallery_current}</span>
            }
            <span class="dim">{about.to_owned()}</span>
        </button>
    }
}
