//! The tests of the rules.
//!
//! They are one program, because each program costs a link. `./dev test FILE` runs the tests of one file.

mod channels;
mod common;
mod equal_states;
mod multipaxos;
mod multipaxos_check;
mod multipaxos_members;
mod multipaxos_paper;
mod multipaxos_time;
mod multipaxos_walks;
mod synod;
mod zab;
mod zab_check;
mod zab_discovery;
mod zab_orders;
mod zab_paper;
mod zab_time;
mod zab_walks;
