//! Captions for the servers, clients and messages of a replicated log.
//!
//! Some functions are never inlined, so that their code can load after the first screen, which does not need them.

use super::face::RoleCaption;
use crate::engine::node::NodeId;
use crate::i18n::Lang;
use crate::i18n::faults::FaultWords;
use crate::i18n::fill::fill;
use crate::i18n::naming::shortened;
use crate::i18n::stage::StageWords;
use crate::protocols::log::words::LogWords;
use crate::protocols::multipaxos::LogEntry;
use crate::protocols::zab::stage as zab;
use crate::protocols::zab::words::ZabWords;
use crate::protocols::zookeeper::Connection;
use crate::protocols::zookeeper::words::{connection_text, recipe_status_text};
use crate::session::{CandidateView, ClientView, LeaseView, MessageContent, RoleView, ServerView, ZooKeeperClientView};

/// Returns a server's caption, including the state of its lease. `need` is the size of a phase-1 quorum.
pub fn server_role(server: &ServerView, lang: Lang, need: u8) -> RoleCaption {
    if let Some(role) = server.role.as_ref().and_then(|role| zab::server_role(role, lang, need)) {
        return role;
    }
    let words = LogWords::of(lang);
    let mut role = log_role(server, lang);
    if let Some(lease) = server.lease.filter(|_| server.role.is_some()) {
        let (text, short) = match lease {
            LeaseView::Held => (words.with_lease_held, fill(words.with_lease, &[("role", &role.short)])),
            LeaseView::Asked => (words.with_lease_asked, fill(words.with_lease_wanted, &[("role", &role.short)])),
            LeaseView::Granted(_) => (words.with_lease_granted, role.text.clone()),
        };
        role.text = fill(text, &[("role", &role.text)]);
        role.short = short;
    }
    if !server.votes && server.role.is_some() {
        role.text = fill(words.no_vote, &[("role", &role.text)]);
    }
    role
}

fn log_role(server: &ServerView, lang: Lang) -> RoleCaption {
    let words = LogWords::of(lang);
    match &server.role {
        None => {
            let text = StageWords::of(lang).down.to_owned();
            RoleCaption { short: text.clone(), sign: text.clone(), text, owner: None, class: "role-down" }
        }
        Some(RoleView::Leader(ballot, _)) => RoleCaption {
            text: fill(words.leads, &[("ballot", ballot)]),
            short: format!("♛ {ballot}"),
            sign: "♛".to_owned(),
            owner: Some(ballot.node),
            class: "role-leads",
        },
        Some(RoleView::Candidate(CandidateView { ballot, have, need, .. })) => {
            let short = format!("? {have}/{need}");
            let text = fill(words.candidate, &[("ballot", ballot), ("have", have), ("need", need)]);
            RoleCaption { text, sign: short.clone(), short, owner: Some(ballot.node), class: "role-candidate" }
        }
        _ => match server.leader {
            Some(ballot) => RoleCaption {
                text: fill(words.follows, &[("ballot", &ballot)]),
                short: format!("→ {ballot}"),
                sign: "→".to_owned(),
                owner: Some(ballot.node),
                class: "role-follows",
            },
            None => {
                let text = words.follower.to_owned();
                RoleCaption {
                    text, short: "→ –".to_owned(), sign: "–".to_owned(), owner: None, class: "role-follows"
                }
            }
        },
    }
}

/// Returns the caption of a paused node.
#[inline(never)]
pub fn paused_role(lang: Lang) -> RoleCaption {
    let text = FaultWords::of(lang).role.to_owned();
    RoleCaption { short: text.clone(), text, sign: "‖".to_owned(), owner: None, class: "role-down" }
}

/// Returns a client's caption, or `None` for an idle client that has never sent a request.
#[inline(never)]
pub fn client_role(client: &ClientView, up: bool, lang: Lang) -> Option<RoleCaption> {
    let words = LogWords::of(lang);
    if !up {
        let text = StageWords::of(lang).down.to_owned();
        return Some(RoleCaption { short: text.clone(), sign: text.clone(), text, owner: None, class: "role-down" });
    }
    if let Some(program) = &client.program
        && let Some(role) = program_role(program, client.server, lang)
    {
        return Some(role);
    }
    let (text, sign, class) = match &client.waits_for {
        Some((_, operation)) => {
            let text = fill(words.client_asks, &[("operation", &shortened(operation.as_str(), 9))]);
            (text, "…".to_owned(), "role-leads")
        }
        None if client.asked > 0 => ("✓".to_owned(), "✓".to_owned(), "role-knows"),
        None => return None,
    };
    Some(RoleCaption { short: shortened(&text, 12), text, sign, owner: None, class })
}

/// Returns a caption with a ZooKeeper client's recipe state or, if the client is idle, its connection state.
#[inline(never)]
fn program_role(program: &ZooKeeperClientView, server: Option<NodeId>, lang: Lang) -> Option<RoleCaption> {
    let (connection, is_idle) = (program.connection, program.waiting.is_empty());
    if let Some(runs) = program.runs.as_ref().filter(|runs| runs.holds || (is_idle && connection == Connection::Up)) {
        let (sign, class) = if runs.holds { ("✓", "role-leads") } else { ("…", "role-candidate") };
        let short = shortened(&format!("{sign} {}", runs.path), 12);
        return Some(RoleCaption {
            text: recipe_status_text(runs, lang),
            short,
            sign: sign.to_owned(),
            owner: None,
            class,
        });
    }
    if !is_idle {
        return None;
    }
    let (sign, class) = match connection {
        Connection::Resting => ("?", "role-candidate"),
        Connection::Connecting => ("…", "role-candidate"),
        Connection::Up => ("→", "role-follows"),
        Connection::Over => ("✕", "role-down"),
    };
    let text = connection_text(connection, server, lang);
    let served = server.filter(|_| connection == Connection::Up);
    let short = served.map_or_else(|| sign.to_owned(), |server| format!("{sign} {server}"));
    Some(RoleCaption { text, short, sign: sign.to_owned(), owner: served, class })
}

/// Returns the summary of a server's log that appears below its promise.
#[inline(never)]
pub fn progress(server: &ServerView, lang: Lang) -> String {
    let (words, zab) = (LogWords::of(lang), ZabWords::of(lang));
    let (empty, done) = match server.epochs {
        Some(_) => (zab.history_empty, zab.done),
        None => (words.log_empty, words.done),
    };
    let text = match &server.role {
        _ if server.end == 0 => empty,
        // A crashed server does not know which entries it has applied.
        None => words.log_down,
        Some(_) => done,
    };
    fill(text, &[("commit", &server.commit), ("end", &server.end)])
}

/// Returns the label of a message about a slot. The ballot is omitted because the message's colour and name show it.
pub fn message_label(slot: u64, content: &MessageContent) -> String {
    if let Some(zxid) = content.zxid {
        return match content.value.as_ref().map(LogEntry::of_value) {
            Some(Some(LogEntry::Command(command))) => {
                format!("{zxid} “{}”", shortened(command.operation.as_str(), 10))
            }
            _ => zxid.to_string(),
        };
    }
    match content.value.as_ref().map(LogEntry::of_value) {
        Some(Some(LogEntry::Command(command))) => format!("@{slot} “{}”", shortened(command.operation.as_str(), 10)),
        Some(Some(LogEntry::NoOp)) => format!("@{slot} ∅"),
        _ => format!("@{slot}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_caption_of_a_connecting_client_names_its_server() {
        let program = ZooKeeperClientView {
            session: None,
            connection: Connection::Connecting,
            waiting: Vec::new(),
            watches: 0,
            lines: Default::default(),
            runs: None,
        };
        let server = NodeId::all(3).last();
        let client = ClientView { asked: 0, waits_for: None, server, asks_again: false, program: Some(program) };
        assert_eq!(client_role(&client, true, Lang::En).map(|role| role.text), Some("asks n3".to_owned()));
    }
}
