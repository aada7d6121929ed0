//! The steps of a rescue plan.

use crate::{Zxid, ZxidRange};
use serde::Serialize;

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Instruction {
    #[serde(flatten)]
    pub action: Action,
    /// A command for a server needs the variables `DATA`, `LOGS`, `BACKUP` and `REPAIRED`.
    pub command: Option<String>,
    /// The server or the backup whose files the step is about.
    pub on: Option<String>,
    /// Whether the step is for each server in `zoo.cfg`, including those whose files were not given.
    pub on_every_server: bool,
}

impl From<Action> for Instruction {
    fn from(action: Action) -> Self {
        Self { action, command: None, on: None, on_every_server: false }
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(tag = "action", rename_all = "kebab-case")]
#[non_exhaustive]
#[rustfmt::skip]
pub enum Action {
    // No plan has the hidden variants any more, but programs may still name them.
    #[doc(hidden)] Extract { name: String },
    BackUp,
    #[doc(hidden)] AwaitQuorum { server: String },
    #[doc(hidden)] AwaitRepair { server: String },
    /// Set the server's folders aside.
    Empty,
    /// Set the server's folders aside, and give it the repaired folder, which has the history of this server.
    TakeOver { server: String },
    #[doc(hidden)] MoveAside { name: String },
    #[doc(hidden)] Rename { name: String, to: String },
    #[doc(hidden)] Copy { path: String },
    #[doc(hidden)] Unpack { name: String },
    #[doc(hidden)] Mend { name: String, zxid: Option<Zxid> },
    #[doc(hidden)] Recover { name: String },
    #[doc(hidden)] Cut { name: String },
    #[doc(hidden)] Assemble { name: String, takes: Vec<ZxidRange> },
    #[doc(hidden)] WriteEpoch { name: &'static str, epoch: u32 },
    /// Set `jute.maxbuffer`.
    RaiseMaxBuffer { bytes: usize },
    #[doc(hidden)] TrustEmpty,
    /// Start the server, and wait until it has caught up. `after` is always `None`.
    Start { after: Option<String> },
    #[doc(hidden)] StartFirst,
    StopAll,
    /// Save the tree at a zxid as JSON, or the list of transactions if the files hold no tree.
    Export { zxid: Zxid },
    #[doc(hidden)] MoveLog { name: String },
    #[doc(hidden)] ReplaceUnseen { server: String },
    /// Start these servers, and the members whose files were not given, in any order.
    StartServers { servers: Vec<String> },
    #[doc(hidden)] StartUnseen,
    /// Decide which history to keep.
    Choose,
    /// Compare each server's `Node count` with this one.
    Verify { node_count: u64 },
    #[doc(hidden)] VerifyBackup,
    /// Put the backed-up files back.
    Restore,
    Stop,
    /// Go on only if `srvr` shows a leader that is `not` one of these servers, and whose zxid is in this range.
    CheckLeader { not: Vec<String>, zxids: ZxidRange },
    /// Write the repaired folder, which begins this epoch.
    Repair { epoch: u32 },
    /// Copy the repaired folder to the server's machine.
    Distribute,
}
