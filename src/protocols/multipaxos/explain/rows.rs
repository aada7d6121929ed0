//! Table rows for Multi-Paxos servers, clients and messages.

use super::log_text;
use crate::engine::node::Kind;
use crate::explain::state::Rows;
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::i18n::naming::node_list;
use crate::i18n::why::{StateWords, WhyWords};
use crate::protocols::log::words::LogWords;
use crate::session::{ClientView, LeaseView, RoleView, ServerView, TraceView};

/// Returns the rows for a server's disk. `promised` is the finished row for its promise.
pub(crate) fn disk_rows(server: &ServerView, promised: (&'static str, String), lang: Lang) -> Rows {
    if let Some(epochs) = &server.epochs {
        return crate::protocols::zab::explain::disk_rows(server, epochs, lang);
    }
    let words = LogWords::of(lang);
    vec![promised, (words.row_log, log_text(lang, server.first, server.end))]
}

/// Returns the rows for a server's memory.
pub(crate) fn server_rows(server: &ServerView, timers: String, lang: Lang) -> Rows {
    if server.epochs.is_some() {
        return crate::protocols::zab::explain::server_rows(server, timers, lang);
    }
    let words = LogWords::of(lang);
    let role = match &server.role {
        Some(RoleView::Follower) => words.role_follower.to_owned(),
        Some(RoleView::Candidate(candidate)) => {
            let nodes = node_list(lang, &candidate.promises);
            fill(words.role_candidate, &[("ballot", &candidate.ballot), ("nodes", &nodes)])
        }
        Some(RoleView::Leader(ballot, 0)) => fill(words.role_leader, &[("ballot", ballot)]),
        Some(RoleView::Leader(ballot, count)) => {
            fill(words.role_leader_waiting, &[("ballot", ballot), ("count", count)])
        }
        // Zab's roles were handled above.
        _ => String::new(),
    };
    let store: Vec<String> = server.store.iter().map(|(key, value)| format!("{key}={value}")).collect();
    let mut rows = vec![
        (words.row_role, role),
        (words.row_follows, server.leader.map_or_else(String::new, |leader| leader.to_string())),
        (words.row_commit, fill(words.row_commit_text, &[("commit", &server.commit)])),
        (words.row_store, store.join(WhyWords::of(lang).comma)),
        (StateWords::of(lang).row_timer, timers),
    ];
    let now = server.voters.iter().rev().find(|(from, _)| *from <= server.commit);
    if let Some((_, voters)) = now {
        let voters = node_list(lang, voters);
        let text = match server.voters.last() {
            Some((slot, later)) if *slot > server.commit => {
                let later = node_list(lang, later);
                fill(words.voters_from, &[("voters", &voters), ("slot", slot), ("later", &later)])
            }
            _ => voters,
        };
        rows.push((words.row_voters, text));
    }
    if let Some(lease) = server.lease {
        let text = match lease {
            LeaseView::Held => words.lease_held.to_owned(),
            LeaseView::Asked => words.lease_asked.to_owned(),
            LeaseView::Granted(Some(ballot)) => fill(words.lease_granted, &[("leader", &ballot.node)]),
            LeaseView::Granted(None) => words.lease_assumed.to_owned(),
        };
        rows.push((words.row_lease, text));
    }
    rows
}

/// Returns the rows for a client's memory.
pub(crate) fn client_rows(client: &ClientView, timers: String, lang: Lang) -> Rows {
    if let Some(program) = &client.program {
        return crate::protocols::zookeeper::explain::program_rows(client, program, timers, lang);
    }
    let words = LogWords::of(lang);
    let waits = client.waits_for.as_ref().map_or_else(String::new, |(sequence, operation)| {
        fill(words.command, &[("command", operation), ("number", sequence)])
    });
    vec![
        (words.row_waits, waits),
        (words.row_server, client.server.map_or_else(String::new, |server| server.to_string())),
        (StateWords::of(lang).row_timer, timers),
    ]
}

/// Returns the rows for the message fields that only log protocols have.
pub(crate) fn message_rows(trace: &TraceView, lang: Lang) -> Rows {
    let words = LogWords::of(lang);
    let content = &trace.content;
    if Kind::ZOOKEEPER.contains(&trace.name.label.kind) {
        return crate::protocols::zab::explain::message_rows(trace, lang);
    }
    let mut rows = Vec::new();
    if let Some(slot) = content.slot {
        let from = matches!(trace.name.label.kind, Kind::Prepare | Kind::Fetch);
        rows.push(match from {
            true => (words.message_from, slot.to_string()),
            false => (words.message_commit, fill(words.message_commit_text, &[("slot", &slot)])),
        });
    }
    if let Some(count) = content.votes {
        rows.push((words.message_votes, fill(words.message_votes_text, &[("count", &count)])));
    }
    if let Some(slot) = content.snapshot {
        rows.push((words.message_snapshot, fill(words.message_snapshot_text, &[("slot", &slot)])));
    }
    rows
}
