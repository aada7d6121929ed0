//! The gallery: the learning path with the user's progress, followed by all other built-in scenarios.

use super::saved_runs::{saved_runs, saved_runs_jump};
use super::{DialogProps, Modal};
use crate::i18n::dialogs::DialogLabels;
use crate::i18n::fill::fill;
use crate::i18n::guide::GuideWords;
use crate::i18n::shell::bilingual;
use crate::page::guide::{completed_lessons, question};
use crate::page::icons::{Icon, icon};
use crate::page::platform;
use crate::page::protocol::PageHooks;
use crate::page::store::{Dialog, PageAction};
use crate::protocols::{ProtocolName, with_protocol};
use crate::scenario::{PATH, Scenario, gallery_of, parse};
use yew::{Callback, Html, html};

pub fn gallery_dialog(props: &DialogProps) -> Html {
    let words = DialogLabels::of(props.lang);
    let is_on_path = |name: &str| PATH.iter().any(|step| step.name == name);
    // Tests ensure that every gallery scenario parses.
    let entries = |protocol| {
        let others = gallery_of(protocol).filter(|entry| !is_on_path(entry.name));
        others.filter_map(|entry| Some((entry.name, parse(entry.text).ok()?)))
    };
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
                {jump(GuideWords::of(props.lang).path, "gallery-path".to_owned())}
                for (protocol, heading) in sections {
                    {jump(heading, heading_id(protocol))}
                }
                if yours.is_some() {
                    {saved_runs_jump(props.lang)}
                }
            </nav>
            {path(props)}
            for (protocol, heading) in sections {
                <h3 key={format!("{heading} of")} id={heading_id(protocol)} tabindex="-1">{heading}</h3>
                <ul key={heading} class="gallery">
                    for (name, scenario) in entries(protocol) {
                        <li key={name}>{entry(props, name, &scenario, None)}</li>
                    }
                </ul>
            }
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

/// Renders the learning path and marks the completed scenarios.
fn path(props: &DialogProps) -> Html {
    let words = GuideWords::of(props.lang);
    let done = completed_lessons();
    let steps = PATH.iter().filter_map(|step| Some((step, parse(step.entry()?.text).ok()?)));
    html! {
        <>
            <h3 id="gallery-path" tabindex="-1">{words.path}</h3>
            <p class="dim">{fill(words.path_about, &[("done", &done.len()), ("count", &PATH.len())])}</p>
            <ol class="gallery gallery-path">
                for (step, scenario) in steps {
                    <li key={step.name} class={done.contains(&step.name).then_some("is-done")}>
                        {entry(props, step.name, &scenario, Some((question(props.lang, step), done.contains(&step.name))))}
                    </li>
                }
            </ol>
        </>
    }
}

/// Renders a button that opens a scenario. On the learning path, `step` holds its question and whether it is completed.
fn entry(props: &DialogProps, name: &'static str, scenario: &Scenario, step: Option<(&'static str, bool)>) -> Html {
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
            if step.is_some_and(|(_, done)| done) {
                <span class="tag done">{icon(Icon::Check)}{GuideWords::of(props.lang).step_done}</span>
            }
            <span class="dim">{step.map_or(about, |(question, _)| question).to_owned()}</span>
        </button>
    }
}
