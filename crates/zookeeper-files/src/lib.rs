//! Reads the transaction logs and snapshots of real ZooKeeper servers, releases 3.4 to 3.9.
//!
//! The crate does no I/O and knows no page. A caller lists the files and supplies their bytes through a [`Source`].
//! [`Ensemble::read`] replays each server's files once, into a tree that keeps every version of every znode. A later
//! question about any moment needs no second replay.
//!
//! | module | job |
//! | --- | --- |
//! | `intake`, `names` | find the logs and snapshots, under any name and inside archives |
//! | `layout`, `folders` | sorts the files into servers, and says what it took each folder to be |
//! | `format` | parses records, logs and snapshots; trusts no length |
//! | `tree` | the znodes with all their versions, and ZooKeeper's digest |
//! | `memory` | lets a second core map fresh memory |
//! | `reading` | reads each server's files in order |
//! | `replay` | applies records and snapshots in order, and checks each digest |
//! | `server` | the result for one server, and the questions that it answers |
//! | `disk`, `startup`, `acl_cache` | the files as ZooKeeper finds them, and whether it would start |
//! | `findings`, `remarks` | what is damaged, and what else is unusual |
//! | `compare`, `kin` | the differences between servers, and what they know together |
//! | `advice` | what an election among an ensemble's files would discard, and what a repair can save |
//! | `repaired` | the data folder that a restore gives to every server |
//! | [`query`] | exports and searches the data, filters the transactions, and reads typed moments |
//! | [`report`] | the JSON of the command line |
//! | [`writer`] | writes files, for the page's example, the tests and the benchmark |

mod acl_cache;
mod advice;
mod compare;
mod disk;
mod ensemble;
mod files;
mod findings;
mod folders;
mod format;
mod ids;
mod intake;
mod kin;
mod layout;
mod memory;
mod names;
pub mod query;
mod reading;
mod remarks;
mod repaired;
mod replay;
pub mod report;
mod server;
mod sessions;
mod startup;
mod tree;
pub mod writer;

pub use advice::{
    Action, Advice, Contradiction, Doubt, Guess, Instruction, Loss, Outcome, Recipe, Rescue, Risk, Unseen,
};
pub use compare::{Difference, Relation};
pub use ensemble::{Ensemble, FileEntry, Limits, Options, ReadError, Source};
pub use files::{Damage, Fault, LogFile, SnapshotFile};
pub use findings::Finding;
pub use folders::{Folder, ServerRole};
pub use format::jute::text;
pub use format::record::{AclEntry, Kind};
pub use ids::{SessionId, Time, Zxid, ZxidRange};
pub use intake::{LeftOut, Omission};
pub use kin::ToldEvent;
pub use names::is_data_file;
pub use remarks::Remark;
pub use repaired::RepairedFolder;
pub use server::{Change, Event, Server, Step, StepId, Unknown};
pub use sessions::{Ending, Session};
pub use startup::{Refusal, Start};
pub use tree::{Children, Lifetime, NodeId, Paths, Stat, TreeAt, Weight, Znode};
