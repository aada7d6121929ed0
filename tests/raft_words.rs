//! Exports and the command line must use Raft's terms.
#![cfg(feature = "cli")]

use crate::common::program::run_cli_with;
use crate::common::raft::play;
use paxos_engine::sim::Moment;
use paxos_export::{ExportOptions, Format};

#[test]
fn a_sequence_diagram_speaks_of_commits_and_of_no_lease() {
    let session = play("pre-vote; fire n1; run 100; crash n1; run 100");
    let format = Format::of("mermaid").expect("a format");
    let options = ExportOptions { to: Moment::END, ..ExportOptions::up_to_here(&session) };
    let text = format.write(&session, &options).expect("a diagram");
    assert!(text.contains("is committed") && text.contains("live leader") && !text.contains("lease"), "{text}");
}

#[test]
fn a_shiviz_log_speaks_of_commits() {
    let session = play("fire n1; run 50");
    let options = ExportOptions { to: Moment::END, ..ExportOptions::up_to_here(&session) };
    let text = Format::of("shiviz").expect("a format").write(&session, &options).expect("a log");
    assert!(text.contains("\"no-op\" is committed in term 1, slot 0") && !text.contains("chosen"), "{text}");
}

#[test]
fn a_search_on_the_command_line_limits_elections() {
    let stdout = run_cli_with(&["check", "-", "--no-requests"], b"paxos 1\nprotocol raft\nnodes 2\n").stdout;
    assert!(stdout.contains("; elections per server: 1;"), "{stdout}");
}
