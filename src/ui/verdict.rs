//! What the page says about broken properties and failed expectations outside the dialogs.

use super::i18n::Lang;
use super::i18n::fill::fill;
use super::i18n::shell::ShellWords;
use super::i18n::verdict::VerdictWords;
use super::icons::{Sign, icon};
use super::playground::Playground;
use super::store::{Dialog, Page, Shown};
use crate::session::{History, View};
use crate::sim::Moment;
use crate::world::Property;
use yew::{Callback, Html, MouseEvent, classes, html};

/// When the property first broke, if that was before the cursor. A later state may satisfy it again (a value that was learned too early gets chosen
/// after all), but the run has still broken it.
pub fn broken_at(property: Property, view: &View, history: History<'_>) -> Option<Moment> {
    let (event, ..) = history.broken().iter().find(|(_, broken, _)| *broken == property)?;
    history.moments().get(*event).copied().filter(|_| *event < view.position)
}

/// The most important property that the run has broken up to the cursor.
pub fn first_broken(shown: &Shown) -> Option<Property> {
    let view = &shown.view;
    let was_broken = |property| shown.history.read(|history| broken_at(property, view, history)).is_some();
    let broken = view.properties.iter().find(|judged| judged.breach.is_some() || was_broken(judged.property));
    broken.map(|judged| judged.property)
}

/// Whether every property has held up to the cursor, and the words for it.
pub fn of_run(shown: &Shown, lang: Lang) -> (bool, String) {
    ShellWords::of(lang).verdict_on(first_broken(shown), &shown.view, lang)
}

/// The verdict of the run, or of the run beside if only that one has broken something.
#[inline(never)]
pub fn of_both_runs(shown: &Shown, lang: Lang) -> (bool, String) {
    let beside = shown.beside.as_ref().filter(|_| first_broken(shown).is_none());
    of_run(beside.map_or(shown, |beside| &beside.shown), lang)
}

/// The rows above the caption. The style sheet shows the one for a broken property only where no header spells it out.
#[inline(never)]
pub fn alerts(playground: &Playground, page: &Page) -> Html {
    let (words, shown, tally) = (VerdictWords::of(page.lang), &page.shown, page.tally());
    let row = |class, text: String, dialog| {
        html! {
            <div class={classes!("alert", class)} role="status">
                <button type="button" aria-haspopup="dialog" onclick={opens(playground, dialog)}>
                    {icon(Sign::Warning)}<span>{text}</span>{" "}<u>{words.details}</u>
                </button>
            </div>
        }
    };
    let (holds, verdict) = of_run(shown, page.lang);
    let (class, failing) = match shown.standing.is_changed() {
        true => ("alert-changed", words.failing_changed),
        false => ("alert-failed", words.failing),
    };
    html! {
        <div class="alerts">
            // Two stages each carry their own verdict.
            if !holds && shown.beside.is_none() {
                {row("alert-broken", verdict, Dialog::Properties)}
            }
            if tally.failed > 0 {
                {row(class, fill(failing, &[("count", &tally.failed)]), Dialog::Expectations)}
            }
        </div>
    }
}

/// The side panel's last line, which leads to the list of expectations.
#[inline(never)]
pub fn tally_button(playground: &Playground, page: &Page) -> Html {
    let tally = page.tally();
    let text = VerdictWords::of(page.lang).tally;
    html! {
        <button type="button" class="tally" aria-haspopup="dialog" onclick={opens(playground, Dialog::Expectations)}>
            {fill(text, &[("met", &tally.met), ("failed", &tally.failed), ("open", &tally.open())])}
        </button>
    }
}

fn opens(playground: &Playground, dialog: Dialog) -> Callback<MouseEvent> {
    let playground = playground.clone();
    Callback::from(move |_| playground.open_dialog(dialog.clone()))
}
