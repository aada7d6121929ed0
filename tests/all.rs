//! All integration tests. They share one binary, because each test binary has to link the whole crate.
//!
//! `cargo test --test all zab_paper::` runs the tests of one file. Shared helpers are in `common`.
#![cfg(not(target_arch = "wasm32"))]

mod adapter;
mod common {
    pub mod around;
    pub mod faults;
    pub mod golden;
    pub mod harmful;
    pub mod log;
    pub mod long;
    pub mod multipaxos;
    #[cfg(feature = "cli")]
    pub mod program;
    pub mod raft;
    pub mod scripts;
    pub mod talk;
    pub mod tasks;
    pub mod tlc;
    pub mod walk;
    pub mod zab;
    pub mod zab_walk;
}

mod architecture;
mod article;
mod ask;
mod channels;
mod chaos;
mod cli;
mod cli_arguments;
mod cli_chaos;
mod cli_check;
mod cli_data;
mod cli_examples;
mod cli_export;
mod cli_goal;
mod cli_limits;
mod cli_mark;
mod cli_run;
mod cli_spec;
mod cli_terminal;
mod cli_test;
mod cli_threads;
mod cli_zookeeper;
mod client_histories;
mod compared;
mod course;
mod determinism;
mod evidence;
mod exercises;
mod expectations;
mod export;
mod gallery;
mod holds;
mod lab;
mod marking;
mod mistake_examples;
mod multipaxos;
mod multipaxos_check;
mod multipaxos_lease;
mod multipaxos_members;
mod multipaxos_paper;
mod multipaxos_recovery;
mod multipaxos_time;
mod multipaxos_walks;
mod paper;
mod pictures;
mod raft_check;
mod raft_extensions;
mod raft_members;
mod raft_paper;
mod raft_words;
mod reachable;
mod readme;
mod reductions;
mod schedule;
mod scripts;
mod seek;
mod sites;
mod stateright;
mod tla;
mod tla_multipaxos;
mod tla_raft;
mod tla_zab;
mod tla_zookeeper;
mod zab;
mod zab_check;
mod zab_discovery;
mod zab_orders;
mod zab_paper;
mod zab_recovery;
mod zab_time;
mod zab_walks;
mod zookeeper;
mod zookeeper_clients;
mod zookeeper_housekeeping;
