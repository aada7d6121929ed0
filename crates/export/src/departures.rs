//! Every export of a run with a mistake says so.

use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::lab::departures_text;
use paxos_session::Session;
use paxos_session::scenario::ComparisonMode;

/// Names the run's mistakes and unusual quorum sizes, apart from a mistake that the names of two runs already show.
pub fn departures(lang: Lang, session: &Session) -> Option<String> {
    let compared = match session.scenario().settings.beside {
        Some(ComparisonMode::Variant(variant)) => Some(variant),
        _ => None,
    };
    departures_text(lang, &session.view_at(0), compared)
}

/// Joins a title, which may be empty, and what [`departures`] returns.
pub fn with_departures(title: &str, departures: Option<String>) -> String {
    match departures {
        Some(departures) if title.trim().is_empty() => departures,
        Some(departures) => format!("{title} · {departures}"),
        None => title.to_owned(),
    }
}
