//! Each server's files: what is wrong with them, whether ZooKeeper would start, and the remedy.

use super::parts;
use crate::page::widgets::icons::{Icon, icon};
use crate::viewer::messages::{RemedyView, ServerView};
use crate::viewer::state::Viewer;
use yew::{Html, html};

pub fn damage_tab(viewer: &Viewer) -> Html {
    let mut servers: Vec<&ServerView> = viewer.overview.servers.iter().collect();
    servers.sort_by_key(|server| (server.remedy.is_none(), server.starts_well, server.findings.total == 0));
    html! {
        <section class="files-stack" aria-label={viewer.words().damage}>
            {for servers.into_iter().map(|server| server_card(viewer, server))}
            if !viewer.overview.left_out.is_empty() {
                <div class="files-card">
                    <h2>{viewer.words().other_files}</h2>
                    <ul class="files-verdicts">{for viewer.overview.left_out.iter().map(|text| verdict(false, text))}</ul>
                </div>
            }
        </section>
    }
}

fn verdict(is_good: bool, text: &str) -> Html {
    let (class, sign) = if is_good { ("ok", Icon::Check) } else { ("bad", Icon::Warning) };
    html! { <li><span {class}>{icon(sign)}</span><span>{text.to_owned()}</span></li> }
}

fn remedy(viewer: &Viewer, RemedyView { warnings, steps }: &RemedyView) -> Html {
    html! {
        <div class="files-remedy">
            <h3>{viewer.words().remedy}</h3>
            for warning in warnings {
                <p>{warning.clone()}</p>
            }
            if !steps.is_empty() {
                <p class="dim">{viewer.words().run_commands}</p>
                <ol>
                    for (text, command) in steps {
                        <li>
                            {text.clone()}
                            {command.clone().map(|command| html! { <pre class="files-data">{command}</pre> })}
                        </li>
                    }
                </ol>
            }
        </div>
    }
}

fn server_card(viewer: &Viewer, server: &ServerView) -> Html {
    let words = viewer.words();
    html! {
        <div class="files-card">
            <h2>{server.name.clone()}</h2>
            <p class="dim">{server.span.clone()}<br />{server.digests.clone()}</p>
            <ul class="files-verdicts">
                {verdict(server.starts_well, &server.start)}
                {(server.findings.total == 0).then(|| verdict(true, words.no_damage))}
                {for server.findings.items.iter().map(|finding| verdict(false, finding))}
            </ul>
            {parts::more(viewer, &server.findings, None)}
            {server.remedy.as_ref().map(|view| remedy(viewer, view))}
            <table class="files-table">
                <thead><tr><th>{words.file}</th><th>{words.size}</th><th>{words.content}</th></tr></thead>
                <tbody>
                    for file in &server.files {
                        <tr>
                            <td class="files-path">{file.name.clone()}</td>
                            <td>{file.size.clone()}</td>
                            <td>
                                {file.content.clone()}
                                if file.is_damaged {
                                    <span class="files-tag is-bad">{words.damaged}</span>
                                }
                            </td>
                        </tr>
                    }
                </tbody>
            </table>
        </div>
    }
}
