//! *Examples*: a search field, the guided story, all built-in scenarios, and then the user's own.

use super::gallery_search::Listed;
use super::own_scenario::HEADING_ID;
use super::own_scenarios::{OwnScenarios, use_own_scenarios};
use super::saved_runs::{saved_runs, saved_runs_jump};
use super::{DialogProps, Modal};
use crate::page::browser::platform;
use crate::page::panels::protocol::PageHooks;
use crate::page::panels::protocol_table::protocol_table;
use crate::page::state::library::LibraryReport;
use crate::page::state::model::Shared;
use crate::page::state::{Dialog, PageAction};
use paxos_engine::specs::ProtocolName;
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::dialogs::DialogLabels;
use paxos_presentation::i18n::fill::fill;
use paxos_presentation::i18n::library::LibraryWords;
use paxos_presentation::i18n::navigation::{LiveWords, NavigationWords};
use paxos_presentation::i18n::profile::ProfileWords;
use paxos_presentation::i18n::shell::bilingual;
use paxos_protocols::with_protocol;
use paxos_session::scenario::Scenario;
use web_sys::HtmlInputElement;
use yew::{Callback, Html, InputEvent, MouseEvent, Properties, TargetCast, component, html, use_memo, use_state};

const TABLE_ID: &str = "gallery-protocols";

#[derive(Properties, PartialEq)]
pub struct GalleryProps {
    pub dialog: DialogProps,
    pub report: Option<Shared<LibraryReport>>,
}

#[component]
pub fn Gallery(GalleryProps { dialog: props, report }: &GalleryProps) -> Html {
    let (words, navigation) = (DialogLabels::of(props.lang), NavigationWords::of(props.lang));
    let (all, query) = (use_memo((), |()| Listed::all()), use_state(String::new));
    let mut found: Vec<&Listed> = all.iter().filter(|listed| listed.matches(&query)).collect();
    found.sort_by_key(|listed| listed.scenario.settings.protocol != props.shown.view.protocol);
    let is_searching = !query.trim().is_empty();
    let own = use_own_scenarios(props.controller.clone(), report.clone(), query.to_lowercase());
    let (count, shows_own) = (found.len() + own.len(), !(is_searching && own.is_empty()));
    let setter = query.setter();
    let oninput = move |event: InputEvent| setter.set(event.target_unchecked_into::<HtmlInputElement>().value());
    let new_run = props.controller.callback(|controller| controller.dispatch(PageAction::Dialog(Some(Dialog::NewRun))));
    html! {
        <Modal title={navigation.examples} lang={props.lang} on_close={props.on_close.clone()} class="modal-wide modal-tall">
            <input type="search" class="gallery-search" aria-label={navigation.search} placeholder={navigation.search} {oninput} />
            <p class="dim" role="status">
                {if is_searching { fill(navigation.found, &[("count", &count)]) } else { words.gallery_about.to_owned() }}
            </p>
            {if is_searching { sections(props, &found) } else { everything(props, &found) }}
            if shows_own && !platform::is_embedded() {
                <OwnScenarios controller={props.controller.clone()} scenarios={own} report={report.clone()} lang={props.lang} />
            }
            <div class="modal-buttons">
                <button type="button" class="button" onclick={new_run}>{words.gallery_new}</button>
            </div>
        </Modal>
    }
}

/// Renders the scenarios with the guided story, the table of protocols and the user's saved runs.
fn everything(props: &DialogProps, all: &[&Listed]) -> Html {
    let (table, yours) = (ProfileWords::of(props.lang).title, saved_runs(props));
    html! {
        <>
            <nav class="gallery-jump" aria-label={NavigationWords::of(props.lang).examples}>
                for protocol in ProtocolName::ALL {
                    {jump(heading(protocol, props.lang), heading_id(protocol))}
                }
                {jump(table, TABLE_ID.to_owned())}
                if yours.is_some() {
                    {saved_runs_jump(props.lang)}
                }
                if !platform::is_embedded() {
                    {jump(LibraryWords::of(props.lang).heading, HEADING_ID.to_owned())}
                }
            </nav>
            {all.first().map(|first| story(props, &first.scenario))}
            {sections(props, all)}
            <h3 id={TABLE_ID} tabindex="-1">{table}</h3>
            {protocol_table(props.lang, &ProtocolName::ALL)}
            {yours}
        </>
    }
}

/// The first example of a protocol tells its story.
fn story(props: &DialogProps, scenario: &Scenario) -> Html {
    let words = LiveWords::of(props.lang);
    let protocol = with_protocol!(scenario.settings.protocol, P => P::short_title(props.lang));
    html! {
        <button type="button" class="gallery-entry gallery-story" onclick={opens(props, scenario)}>
            <strong>{words.story}</strong><span class="dim">{fill(words.story_about, &[("protocol", &protocol)])}</span>
        </button>
    }
}

fn opens(props: &DialogProps, scenario: &Scenario) -> Callback<MouseEvent> {
    let (controller, scenario, on_close) = (props.controller.clone(), scenario.clone(), props.on_close.clone());
    Callback::from(move |_| {
        on_close.emit(());
        controller.open_example(scenario.clone());
    })
}

/// Renders the scenarios, which are grouped by protocol, under a heading for each protocol.
fn sections(props: &DialogProps, scenarios: &[&Listed]) -> Html {
    let protocol_of = |listed: &Listed| listed.scenario.settings.protocol;
    html! {
        for section in scenarios.chunk_by(|one, other| protocol_of(one) == protocol_of(other)) {
            <h3 id={heading_id(protocol_of(section[0]))} tabindex="-1">{heading(protocol_of(section[0]), props.lang)}</h3>
            <ul class="gallery">
                for listed in section {
                    <li key={listed.name}>{entry(props, listed.name, &listed.scenario)}</li>
                }
            </ul>
        }
    }
}

fn heading(protocol: ProtocolName, lang: Lang) -> &'static str {
    with_protocol!(protocol, P => <P as PageHooks>::gallery_heading(lang))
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
    let onclick = opens(props, scenario);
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
