//! The transactions of a time, a path or a session, and the busiest writers among them.

use super::widgets::{self, PAGE};
use crate::viewer::bridge::use_answer;
use crate::viewer::messages::{ActivityQuery, ActivityView, Topic, WritersView};
use crate::viewer::state::{Viewer, use_viewer};
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[component]
pub fn ActivityTab() -> Html {
    let (viewer, limit, counts_writers) = (use_viewer(), use_state(|| PAGE), use_state(|| false));
    let (from, to) = (use_state(String::new), use_state(String::new));
    let (path, session) = (use_state(String::new), use_state(String::new));
    let view = use_answer::<Result<ActivityView, String>>(Topic::Activity(ActivityQuery {
        from: (*from).clone(),
        to: (*to).clone(),
        path: (*path).clone(),
        session: (*session).clone(),
        counts_writers: *counts_writers,
        limit: *limit,
    }));
    let (Some(view), words) = (view, viewer.words()) else { return widgets::pending() };
    html! {
        <section class="files-activity" aria-label={words.activity}>
            <div class="files-filters">
                {field(&from, words.from, words.zxid_or_time)}{field(&to, words.to, words.zxid_or_time)}
                {field(&path, words.path_filter, "/…")}{field(&session, words.session, words.hex_or_decimal)}
            </div>
            <div class="files-row">
                {widgets::choice(&counts_writers, *counts_writers, false, words.newest_first)}
                {widgets::choice(&counts_writers, *counts_writers, true, words.busiest)}
            </div>
            <p class={view.as_ref().as_ref().map_or("bad", |_| "dim")} role="status">
                {view.as_ref().as_ref().map_or_else(String::clone, |view| view.summary.clone())}
            </p>
            if let Ok(view) = &*view {
                {for view.gaps.items.iter().map(|gap| html! { <p class="files-warning">{gap.clone()}</p> })}
                {widgets::more(&viewer, &view.gaps, None)}
                if let Some(view) = &view.writers {
                    {writers(&viewer, view)}
                } else {
                    {widgets::transactions(&viewer, &view.transactions.items)}
                    {widgets::more(&viewer, &view.transactions, Some(&limit))}
                }
            }
        </section>
    }
}

/// The field takes effect with Enter or when the user leaves it, because half a time or path would only be an error.
fn field(text: &UseStateHandle<String>, label: &'static str, placeholder: &'static str) -> Html {
    let setter = text.setter();
    let onchange = move |event: Event| setter.set(event.target_unchecked_into::<HtmlInputElement>().value());
    html! {
        <label>{label}<input class="files-field" {placeholder} spellcheck="false" autocapitalize="off" {onchange} /></label>
    }
}

fn writers(viewer: &Viewer, view: &WritersView) -> Html {
    let words = viewer.words();
    if view.sessions.is_empty() {
        return html! { <p>{words.no_writes}</p> };
    }
    let lists = [(words.by_session, &view.sessions), (words.by_path, &view.paths), (words.by_parent, &view.parents)];
    html! {
        for (heading, rows) in lists {
            <h2>{heading}</h2>
            {widgets::loads(viewer, rows)}
        }
    }
}
