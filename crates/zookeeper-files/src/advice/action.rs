//! The kinds of steps in the guide's procedure.

use crate::{Recipe, Zxid, ZxidRange};
use serde::Serialize;

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Instruction {
    #[serde(flatten)]
    pub action: Action,
    /// For a POSIX shell, with the variables that the guide names.
    pub command: Option<String>,
    /// Always `None`, because the procedure names no server.
    pub on: Option<String>,
    /// Whether the step is for each server in `zoo.cfg`, including those whose files were not given.
    pub on_every_server: bool,
    /// [`Recipe::Restore`] for the steps from the stop of the clients to the start of the servers.
    pub recipe: Option<Recipe>,
}

impl From<Action> for Instruction {
    fn from(action: Action) -> Self {
        Self { action, command: None, on: None, on_every_server: false, recipe: None }
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(tag = "action", rename_all = "kebab-case")]
#[non_exhaustive]
#[rustfmt::skip]
pub enum Action {
    // The procedure has none of the hidden variants, but programs may still name them.
    #[doc(hidden)] Extract { name: String },
    BackUp,
    #[doc(hidden)] AwaitQuorum { server: String },
    #[doc(hidden)] AwaitRepair { server: String },
    /// Not in the procedure.
    Empty,
    #[doc(hidden)] TakeOver { server: String },
    #[doc(hidden)] MoveAside { name: String },
    #[doc(hidden)] Rename { name: String, to: String },
    #[doc(hidden)] Copy { path: String },
    #[doc(hidden)] Unpack { name: String },
    #[doc(hidden)] Mend { name: String, zxid: Option<Zxid> },
    #[doc(hidden)] Recover { name: String },
    #[doc(hidden)] Cut { name: String },
    #[doc(hidden)] Assemble { name: String, takes: Vec<ZxidRange> },
    #[doc(hidden)] WriteEpoch { name: &'static str, epoch: u32 },
    #[doc(hidden)] RaiseMaxBuffer { bytes: usize },
    #[doc(hidden)] TrustEmpty,
    /// Not in the procedure.
    Start { after: Option<String> },
    #[doc(hidden)] StartFirst,
    StopAll,
    #[doc(hidden)] Export { zxid: Zxid },
    #[doc(hidden)] MoveLog { name: String },
    #[doc(hidden)] ReplaceUnseen { server: String },
    /// Start all servers, in any order. `servers` is always empty.
    StartServers { servers: Vec<String> },
    #[doc(hidden)] StartUnseen,
    /// Read the backups, and decide whether to restore.
    Choose,
    #[doc(hidden)] Verify { node_count: u64 },
    #[doc(hidden)] VerifyBackup,
    /// Check the backup, and put its files back.
    Restore,
    /// Not in the procedure.
    Stop,
    #[doc(hidden)] CheckLeader { not: Vec<String>, zxids: ZxidRange },
    #[doc(hidden)] Repair { epoch: u32 },
    /// Copy the repaired folder to the server's machine.
    Distribute,
    /// Not in the procedure.
    Ask,
    /// Not in the procedure.
    CreateFolders,
    /// Not in the procedure.
    SaveTree,
    StopClients,
    /// Write the repaired folder.
    WriteRepaired,
    /// Set the server's folders aside, and give it the repaired folder.
    Install,
    RestartClients,
}
