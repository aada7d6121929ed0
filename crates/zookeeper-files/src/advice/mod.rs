//! Makes one rescue plan for each ensemble, and computes its outcome.
//!
//! | module | job |
//! | --- | --- |
//! | `group` | sorts the folders into ensembles, and finds their voters |
//! | `contradiction` | what the files cannot settle |
//! | `state` | what a server has once it has started, as it is or after a repair |
//! | `repair`, `logs` | the ways to rebuild one server's history, with the help of the other folders |
//! | `rehearsal` | replays such a history in memory |
//! | `loss`, `zxids` | compares a state with everything that the files show |
//! | `election` | who can win ZooKeeper's election, and what its followers end up with |
//! | `source` | finds the state that loses least, and the histories that compete with it |
//! | `plan`, `recipes`, `exports` | whether a plan is needed, its steps, and the trees that it saves first |
//! | `action`, `commands` | the kinds of steps, and their commands |

mod action;
mod commands;
mod contradiction;
mod election;
mod exports;
mod group;
mod logs;
mod loss;
mod plan;
mod recipes;
mod rehearsal;
mod repair;
mod source;
mod state;
mod zxids;

pub use action::{Action, Instruction};
pub use contradiction::Contradiction;
pub use election::Risk;
pub use group::Unseen;
pub use loss::Loss;

use crate::reading::Reader;
use crate::{Folder, Options, ReadError, RepairedFolder, Server, Zxid, folders};
use commands::Invocation;
use plan::{Request, Verdict};
use serde::Serialize;
use std::sync::Arc;

/// The plan for an ensemble, or for a single server.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Rescue {
    /// The servers whose files were given. There is at least one.
    pub servers: Vec<String>,
    /// The folders that count as backups. The plan only reads them.
    pub backups: Vec<String>,
    /// What the plan took each folder to be.
    pub folders: Vec<Folder>,
    pub unseen: Unseen,
    /// What the files cannot settle. If there is any, there are no steps.
    pub contradictions: Vec<Contradiction>,
    /// The worst that can happen if the servers start as they are.
    pub risk: Option<Risk>,
    /// It is `false` if the servers could start as they are, and the operator has asked for a restore all the same.
    pub is_needed: bool,
    pub recipe: Option<Recipe>,
    /// What every server has after the steps. It is `None` if there are choices, or if no server can be made to start.
    pub outcome: Option<Outcome>,
    /// The histories to choose from, if the files do not settle that. The steps then change nothing.
    pub choices: Vec<Outcome>,
    pub steps: Vec<Instruction>,
    /// The steps that undo the plan.
    pub way_back: Vec<Instruction>,
    /// The restore to follow instead of a rejoin whose condition does not hold.
    pub fallback: Option<Box<Rescue>>,
    /// The plan for each choice.
    #[serde(skip)]
    chosen: Vec<Rescue>,
    #[serde(skip)]
    repaired: Option<Arc<RepairedFolder>>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Recipe {
    /// The damaged servers start empty, while the others go on serving.
    Rejoin,
    /// All servers stop, and each one gets the same repaired folder.
    Restore,
}

/// What a plan leads to.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Outcome {
    /// The server whose history all servers get.
    pub source: String,
    pub zxid: Zxid,
    /// The size of the tree, including the root and `/zookeeper`.
    pub znodes: u64,
    pub loss: Loss,
    pub doubt: Option<Doubt>,
}

/// Why a tree may lack more than its loss says.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Doubt {
    /// The digests in the logs contradict the tree.
    WrongDigests,
    /// There was not enough memory to replay the repaired files.
    NotReplayed,
}

/// One server's part of a [`Rescue`].
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Advice {
    /// There are none if the files allow no improvement.
    pub steps: Vec<Instruction>,
    /// The last transaction that the server has after the steps, if it starts.
    pub starts_at: Option<Zxid>,
    /// What the plan loses or, before a choice, what the first choice loses.
    pub loss: Loss,
    /// Whether the server belongs to an ensemble whose other folders are not among the files, and could use them.
    pub has_unseen_peers: bool,
}

impl Rescue {
    /// Returns the plan that keeps a server's history, if that is one of the choices.
    pub fn after_choice(&self, server: &str) -> Option<&Rescue> {
        self.chosen.get(self.choices.iter().position(|choice| choice.source == server)?)
    }

    /// Returns the folder that a restore gives to every server, unless the memory did not suffice to write it.
    pub fn repaired(&self) -> Option<&RepairedFolder> {
        self.repaired.as_deref()
    }

    /// Whether every server ends up with all that the files show, whichever server wins the election.
    pub fn loses_nothing(&self) -> bool {
        let is_whole = |outcome: &Outcome| outcome.loss.is_empty() && outcome.doubt.is_none();
        self.unseen.count == 0 && self.outcome.as_ref().is_some_and(is_whole)
    }

    fn advice(&self, server: &Server) -> Option<Advice> {
        let is_own = |step: &Instruction| step.on.as_ref() == Some(&server.name);
        let steps = self.steps.iter().filter(|step| step.on.is_none() || is_own(step)).cloned().collect();
        let loss = self.outcome.iter().chain(&self.choices).next().map(|outcome| outcome.loss.clone());
        (self.recipe != Some(Recipe::Rejoin) || self.steps.iter().any(is_own)).then(|| Advice {
            steps,
            starts_at: self.outcome.as_ref().map(|outcome| outcome.zxid),
            loss: loss.unwrap_or_default(),
            has_unseen_peers: self.unseen.count > 0,
        })
    }
}

/// Gives each ensemble its plan, if it needs one.
pub(crate) fn advise(
    servers: &mut [Server],
    inputs: &[String],
    options: &Options,
    reader: &mut Reader<'_>,
) -> Result<(), ReadError> {
    let (invocation, mut results) = (&Invocation::new(inputs, options), Vec::new());
    let kept = options.keep.as_ref().and_then(|name| folders::find(servers, name));
    for group in group::groups(servers) {
        let own = kept.filter(|kept| group.folders.contains(kept));
        let request = Request { invocation, kept: own, restores: options.restores && kept.is_none() };
        let roles = Vec::from_iter(group.live.iter().map(|server| (*server, group.role(*server))));
        results.push((plan::assess(&group, &request, reader)?, roles, group.unseen));
    }
    for (verdict, roles, unseen) in results {
        for (index, role) in roles {
            let server = &mut servers[index];
            (server.role, server.unseen) = (role, unseen.clone());
            server.ahead = if let Verdict::Uneven(risk) = &verdict { risk.last_of(server) } else { None };
        }
        if let Verdict::Plan(rescue) = verdict {
            hand_out(*rescue, servers);
        }
    }
    Ok(())
}

pub(crate) fn hand_out(rescue: Rescue, servers: &mut [Server]) {
    let rescue = Arc::new(rescue);
    for server in servers.iter_mut().filter(|server| rescue.servers.contains(&server.name)) {
        server.at_risk = rescue.risk.as_ref().and_then(|risk| risk.last_of(server));
        (server.advice, server.rescue) = (rescue.advice(server), Some(rescue.clone()));
    }
}
