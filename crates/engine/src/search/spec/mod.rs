//! Small models of published specifications. They validate the checker, whose results must match TLC's.

pub mod paxos;
