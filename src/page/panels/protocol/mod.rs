//! The hooks through which a protocol supplies its texts for dialogs and its panel below the stage.

mod multipaxos;
mod raft;
mod script;
mod synod;
mod zab;

use super::stage::log::LogStrip;
use crate::page::state::DisplayedRun;
use crate::page::state::model::{CommandValidator, HistoryHandle, Selection, Shared};
use paxos_engine::node::{Slot, Variant};
use paxos_engine::search::SearchBudget;
use paxos_engine::sim::Command;
use paxos_engine::specs::ProtocolName;
use paxos_engine::world::Property;
use paxos_i18n::Lang;
use paxos_i18n::actions::{ActionLabels, ToolWords};
use paxos_i18n::check::CheckerWords;
use paxos_i18n::exercise::ExerciseWords;
use paxos_i18n::protocol::Names;
use paxos_i18n::testing::TestWords;
use paxos_protocols::with_protocol;
use paxos_session::history::value_colors::ValueColors;
use paxos_session::scenario::Settings;
use paxos_session::{CheckFrom, View, with_running};
use yew::ContextProvider;
use yew::{Callback, Html, Properties, html};

/// A heading in the bug lab and the mistakes below it.
pub(crate) type MistakeGroup = (&'static str, &'static [Variant]);

/// Bounds within which a tab can search three servers and one command completely, in under a minute.
#[derive(Clone, Copy)]
pub(crate) struct FirstBounds {
    pub allow: SearchBudget,
    pub max_timeouts: Option<u8>,
}

/// Presents a protocol on the page. The defaults suit a replicated key-value store.
///
/// A protocol implements this trait in its own folder. If the protocol has a panel, the implementation lives with the
/// panel, in a subfolder of the page.
pub(crate) trait PageHooks: Names {
    /// Whether a step without a caption gets a sentence, even in a run that has no captions at all.
    const COMMENTS_EVERY_STEP: bool = false;

    /// The bounds that *Check* opens with, unless a search of two requests within the default bounds can finish.
    const FIRST_BOUNDS: Option<FirstBounds> = None;

    /// Groups the protocol's mistakes by topic. Each mistake must appear exactly once.
    fn mistake_groups(lang: Lang) -> Vec<MistakeGroup>;

    /// Returns the name in the header's switch.
    fn short_title(lang: Lang) -> &'static str {
        Self::title(lang)
    }

    fn gallery_heading(lang: Lang) -> &'static str {
        Self::title(lang)
    }

    /// Returns the label of the protocol's radio button in the dialog for a new run.
    fn new_run_choice(lang: Lang) -> &'static str {
        Self::title(lang)
    }

    /// Returns a note to show while that radio button is selected.
    fn new_run_note(_lang: Lang) -> Option<&'static str> {
        None
    }

    /// Returns the code with which a new run starts.
    fn starting_code() -> Option<&'static str> {
        None
    }

    /// Describes a property, if the general description does not fit.
    fn property_about(_property: Property, _lang: Lang) -> Option<&'static str> {
        None
    }

    /// Returns the template, with `{text}`, around the sentence about a line that could not be played.
    fn impossible_line(_lang: Lang) -> Option<&'static str> {
        None
    }

    /// Returns the limits of an exercise, with `{ballots}`, `{crashes}` and `{wipes}`.
    fn exercise_limits(lang: Lang) -> &'static str {
        ExerciseWords::of(lang).allowance_of_log
    }

    /// Says what a broken agreement means, where the protocol has only one decision.
    fn disagreement(lang: Lang) -> &'static str {
        ExerciseWords::of(lang).two_chosen
    }

    /// Says what the runs of *Test* contained. The template may use `{healed}` and `{goal}`.
    fn test_summary(lang: Lang) -> &'static str {
        TestWords::of(lang).tried_built_in
    }

    fn budget_words(lang: Lang) -> BudgetWords {
        let words = CheckerWords::of(lang);
        BudgetWords { ballots: words.ballots, summary: words.allowed, advice: words.next }
    }

    /// Returns a note for the check dialog about how the search models the protocol.
    fn search_note(_settings: &Settings, _from: CheckFrom, _lang: Lang) -> Option<&'static str> {
        None
    }

    /// Suggests the text of a client's request. `number` counts the run's requests from 1.
    fn suggested_request(number: u32) -> String {
        format!("x={number}")
    }

    /// Returns the label of the button that sends a request.
    fn submit_label(lang: Lang) -> &'static str {
        ActionLabels::of(lang).propose
    }

    /// Renders a strip above the stage that shows what the clients use the protocol for.
    fn strip(_props: SubjectProps) -> Html {
        Html::default()
    }

    /// Returns the name of the panel in the menu.
    fn panel_name(lang: Lang) -> &'static str {
        ToolWords::of(lang).log
    }

    /// Renders the panel below the stage, for a run that has a log.
    fn panel(props: LogPanelProps) -> Html {
        let LogPanelProps { view, debounced, lang, different, .. } = props;
        html! { <LogStrip {view} rested={debounced} {lang} {different} /> }
    }
}

/// A protocol's terms for the bounds of a search.
pub(crate) struct BudgetWords {
    /// The label of the field that limits ballots or elections.
    pub ballots: &'static str,
    /// The summary of the bounds, with `{ballots}`, `{crashes}` and `{wipes}`.
    pub summary: &'static str,
    /// The advice after a search that found no violation.
    pub advice: &'static str,
}

pub(crate) fn budget_words(protocol: ProtocolName, lang: Lang) -> BudgetWords {
    with_protocol!(protocol, P => P::budget_words(lang))
}

#[derive(Properties, PartialEq, Clone)]
pub struct LogPanelProps {
    pub view: Shared<View>,
    /// A copy of `view` that updates with a short delay after a large jump.
    pub debounced: Shared<View>,
    pub history: HistoryHandle,
    pub lang: Lang,
    /// Selecting a client on the stage opens its console.
    pub selection: Option<Selection>,
    pub on_command: Callback<Command>,
    pub refusal: CommandValidator,
    pub read_only: bool,
    /// Present if the cluster can get another client.
    pub on_add_client: Option<Callback<yew::MouseEvent>>,
    /// The slot in which the main and comparison runs differ.
    pub different: Option<Slot>,
}

#[derive(Properties, PartialEq)]
pub struct SubjectProps {
    pub view: Shared<View>,
    pub history: HistoryHandle,
    /// Changes whenever past events may have changed.
    pub history_version: u32,
    pub lang: Lang,
}

pub(crate) fn above_stage(shown: &DisplayedRun, lang: Lang) -> Html {
    let (view, history) = (shown.view.clone(), shown.history.clone());
    let props = SubjectProps { view, history, history_version: shown.status.history_version, lang };
    with_running!(shown.view.protocol, P => P::strip(props))
}

/// Renders the protocol's panel.
pub(crate) fn below_stage(props: LogPanelProps) -> Html {
    in_colors(props.history.clone(), with_running!(props.view.protocol, P => P::panel(props)))
}

/// Renders only the servers' logs, whatever else the protocol's panel has.
pub(crate) fn logs(LogPanelProps { view, debounced, lang, different, history, .. }: LogPanelProps) -> Html {
    in_colors(history, html! { <LogStrip {view} rested={debounced} {lang} {different} /> })
}

fn in_colors(history: HistoryHandle, panel: Html) -> Html {
    let colors = history.read(|history| history.value_colors());
    html! { <ContextProvider<ValueColors> context={colors}>{ panel }</ContextProvider<ValueColors>> }
}
