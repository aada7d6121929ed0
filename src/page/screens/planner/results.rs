//! The summary that compares the layouts, and the table of each layout's outages.

use super::{Layout, Outcome, layout_name};
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::i18n::plan::PlanWords;
use crate::i18n::planner::PlannerWords;
use crate::page::browser::platform;
use crate::page::widgets::icons::{Icon, icon};
use crate::plan::form::PlanForm;
use crate::plan::report::{PlanReport, ReportRow, ReportSite};
use crate::plan::{OutageKind, SiteOutcome, Spread};
use crate::scenario::format;
use yew::{Html, classes, html};

const KINDS: [OutageKind; 5] =
    [OutageKind::Site, OutageKind::Isolated, OutageKind::Cut, OutageKind::Server, OutageKind::SiteAndServer];

pub(super) fn results(layouts: &[Layout], status: Option<Html>, is_busy: bool, lang: Lang) -> Html {
    let words = PlannerWords::of(lang);
    let mut tables = Vec::new();
    for (index, layout) in layouts.iter().enumerate() {
        match &layout.outcome {
            Outcome::Done(table) if layouts.len() == 1 => tables.push((table.layout.clone(), table, &layout.form)),
            Outcome::Done(table) => {
                let name = format!("{} · {}", layout_name(index, layouts.len(), lang), table.layout);
                tables.push((name, table, &layout.form));
            }
            Outcome::Unplayed(_) | Outcome::Refused(_) => {}
        }
    }
    html! {
        <div class="plan-results" aria-busy={is_busy.to_string()}>
            {status}
            if !is_busy && !tables.is_empty() {
                <h2>{words.summary}</h2>
                <p class="dim">{PlanWords::of(lang).simulated}</p>
                {summary(&tables, lang)}
                if let [(.., one), (.., other)] = &tables[..] && !one.has_same_times(other) {
                    <p class="dim">{words.other_times}</p>
                }
                {for tables.iter().map(|named| details(named, lang))}
            }
        </div>
    }
}

type NamedTable<'a> = (String, &'a PlanReport, &'a PlanForm);

fn summary(tables: &[NamedTable<'_>], lang: Lang) -> Html {
    let words = PlannerWords::of(lang);
    let has_rows =
        |kind: &OutageKind| tables.iter().any(|(_, table, _)| table.rows.iter().any(|row| row.kind == *kind));
    let write = |table: &PlanReport| {
        let times = table.rows.iter().take(1).flat_map(|row| &row.sites).map(|site| site.write_before);
        let range = Spread::of(times.flat_map(|it| [it.least, it.most]).collect()).range_text();
        // The word joiner keeps a narrow column from breaking the range at its dash.
        fill(words.write_takes, &[("time", &range.replace('–', "–\u{2060}"))])
    };
    html! {
        <>
            for (name, table, _) in tables {
                <p class="plan-advice">if tables.len() > 1 { <b>{name.clone()}</b> }{table.advice.get(lang)}</p>
            }
            <table class="plan-summary">
                <thead><tr><th>{words.failure}</th>for (name, ..) in tables { <th>{name.clone()}</th> }</tr></thead>
                <tbody>
                    <tr><th>{words.no_failure}</th>for (_, table, _) in tables { <td>{write(table)}</td> }</tr>
                    for kind in KINDS.into_iter().filter(has_rows) {
                        <tr><th>{kind_name(kind, words)}</th>for (_, table, _) in tables { <td>{kind_summary(table, kind, words)}</td> }</tr>
                    }
                </tbody>
            </table>
        </>
    }
}

fn kind_name(kind: OutageKind, words: &PlannerWords) -> &'static str {
    match kind {
        OutageKind::Site => words.kind_site,
        OutageKind::Isolated => words.kind_isolated,
        OutageKind::Cut => words.kind_cut,
        OutageKind::Server => words.kind_server,
        OutageKind::SiteAndServer => words.kind_both,
    }
}

fn kind_summary(table: &PlanReport, kind: OutageKind, words: &PlannerWords) -> Html {
    let rows: Vec<_> = table.rows.iter().filter(|row| row.kind == kind).collect();
    let stopped = rows.iter().filter(|row| row.runs_going_on < row.runs).count();
    let longest = rows.iter().flat_map(|row| &row.sites).filter_map(|site| site.wait).map(|wait| wait.most).max();
    html! {
        if rows.is_empty() {
            {"–"}
        } else {
            {verdict((stopped, rows.len()), words.stops_in_cases, words)}
            if let Some(longest) = longest.filter(|_| stopped == 0) {
                <small>{fill(words.waits_up_to, &[("time", &duration(longest))])}</small>
                if rows.iter().flat_map(|row| &row.sites).any(|site| site.runs_unserved > 0) {
                    <small class="bad">{words.some_stuck}</small>
                }
            }
        }
    }
}

fn verdict((some, all): (usize, usize), partly: &str, words: &PlannerWords) -> Html {
    let (class, sign, text) = match some {
        0 => ("ok", Icon::Check, words.goes_on.to_owned()),
        _ if some == all => ("bad", Icon::Cross, words.stops.to_owned()),
        _ => ("bad", Icon::Cross, fill(partly, &[("some", &some), ("all", &all)])),
    };
    html! { <span class={classes!("plan-verdict", class)}>{icon(sign)}{text}</span> }
}

fn duration(milliseconds: u64) -> String {
    let tenths = (milliseconds + 50) / 100;
    if milliseconds < 1000 {
        format!("{milliseconds}\u{a0}ms")
    } else {
        format!("{}.{}\u{a0}s", tenths / 10, tenths % 10)
    }
}

fn details((name, table, form): &NamedTable<'_>, lang: Lang) -> Html {
    let words = PlannerWords::of(lang);
    let (text, file) =
        (form.scenario(lang).map(|scenario| format(&scenario)).unwrap_or_default(), table.layout.clone());
    let download = move |_| _ = platform::save_file(&format!("cluster-{file}.paxos"), "text/plain", &text);
    let head = |site: &ReportSite| {
        html! { <th>{fill(words.clients_in, &[("site", &site.name)])}<small>{site.name.clone()}{": "}{site.members.join(" ")}</small></th> }
    };
    html! {
        <>
            <h2>{fill(words.details, &[("layout", name)])}</h2>
            <p class="dim">{words.details_about}</p>
            <table class="plan-table">
                <thead>
                    <tr>
                        <th>{words.failure}</th><th>{words.cluster}</th>{for table.sites.iter().map(head)}
                        if table.has_sessions { <th>{words.expired}</th> }
                    </tr>
                </thead>
                <tbody>{for (0..table.rows.len()).map(|index| table_row(table, index, lang))}</tbody>
            </table>
            <p class="dim plan-notes">{table.notes.get(lang)}</p>
            <p><button type="button" class="link-button" onclick={download}>{words.download}</button></p>
        </>
    }
}

fn table_row(table: &PlanReport, index: usize, lang: Lang) -> Html {
    let (words, row) = (PlannerWords::of(lang), &table.rows[index]);
    let link = row.link.clone();
    let onclick = move |_| link.iter().for_each(|fragment| platform::go_to(fragment));
    let starts_kind = index > 0 && table.rows[index - 1].kind != row.kind;
    let cell = |(site, outcome): (&ReportSite, &SiteOutcome)| {
        html! { <td data-label={fill(words.clients_in, &[("site", &site.name)])}><div>{clients_cell(outcome, row, words)}</div></td> }
    };
    html! {
        <tr class={starts_kind.then_some("starts-kind")}>
            <th><button type="button" class="link-button" {onclick}>{icon(Icon::Play)}{row.outage.get(lang)}</button></th>
            <td>{verdict((row.runs - row.runs_going_on, row.runs), words.stops_in_runs, words)}</td>
            {for table.sites.iter().zip(&row.sites).map(cell)}
            if table.has_sessions {
                <td data-label={words.expired}>
                    if let Some(clients) = &row.expired { {clients.get(lang)} } else { <span class="dim">{words.none}</span> }
                </td>
            }
        </tr>
    }
}

fn clients_cell(outcome: &SiteOutcome, row: &ReportRow, words: &PlannerWords) -> Html {
    let Some((wait, after)) = outcome.wait.zip(outcome.write_after) else {
        return html! { <span class={if outcome.is_down { "dim" } else { "bad" }}>{if outcome.is_down { words.down } else { words.stuck }}</span> };
    };
    html! {
        <>
            {words.wait}{" "}{duration(wait.least)}{" · "}<b>{duration(wait.median)}</b>{" · "}{duration(wait.most)}
            <small>{fill(words.write, &[("before", &outcome.write_before.range_text()), ("after", &after.range_text())])}</small>
            if outcome.runs_unserved > 0 {
                <small class="bad">{fill(words.stuck_in_runs, &[("some", &outcome.runs_unserved), ("all", &row.runs)])}</small>
            }
        </>
    }
}
