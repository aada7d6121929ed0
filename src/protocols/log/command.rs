//! Client commands.

use crate::engine::node::{Canonical, NodeId, Projection, Relabeling, Renamed, Value};
use crate::protocols::zookeeper::tree;
use std::fmt;
use std::sync::Arc;

/// An operation to be applied exactly once. The client and sequence number identify duplicates.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ClientCommand {
    pub client: NodeId,
    /// The client's sequence number, starting at 1.
    pub sequence: u32,
    /// The input to the state machine.
    pub operation: Value,
    /// The command's ledger value. It is cached because the ledger records it with every vote.
    value: Value,
    /// The transaction that a ZooKeeper leader prepared from the request, if any.
    prepared: Option<Arc<Prepared>>,
}

/// A ZooKeeper transaction and the session that requested it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Prepared {
    pub session: u64,
    pub txn: tree::TreeTxn,
}

impl ClientCommand {
    pub fn new(client: NodeId, sequence: u32, operation: Value) -> Self {
        let value = Value::new_unchecked(&format!("{operation} #{client}.{sequence}"));
        Self { client, sequence, operation, value, prepared: None }
    }

    /// Returns a command that carries a prepared transaction.
    pub fn of_prepared(client: NodeId, sequence: u32, prepared: Prepared) -> Self {
        let operation = Value::new_unchecked(&prepared.txn.to_string());
        Self { prepared: Some(Arc::new(prepared)), ..Self::new(client, sequence, operation) }
    }

    /// Returns the command with a forged value, or `None` if it writes no value.
    pub fn altered(&self) -> Option<ClientCommand> {
        let other = match &self.prepared {
            Some(prepared) => {
                let txn = prepared.txn.altered()?;
                return Some(Self::of_prepared(
                    self.client,
                    self.sequence,
                    Prepared { session: prepared.session, txn },
                ));
            }
            None => self.operation.as_str().split_once('=').map(|(key, _)| format!("{key}={}", Value::FORGED))?,
        };
        Some(Self::new(self.client, self.sequence, Value::new_unchecked(&other)))
    }

    pub fn prepared(&self) -> Option<&Prepared> {
        self.prepared.as_deref()
    }

    /// Returns the command's ledger value, such as `x=1 #c1.2`.
    pub fn value(&self) -> Value {
        self.value.clone()
    }

    /// Extracts the client and sequence number from a command's ledger value.
    pub fn number_of(value: &Value) -> Option<(NodeId, u32)> {
        let (_, from) = value.as_str().rsplit_once(" #")?;
        let (client, sequence) = from.strip_prefix('c')?.split_once('.')?;
        Some((NodeId::client(client.parse().ok()?)?, sequence.parse().ok()?))
    }
}

impl fmt::Display for ClientCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.value.fmt(f)
    }
}

impl Renamed for ClientCommand {
    fn renamed(&self, renaming: &Relabeling) -> Self {
        let client = self.client.renamed(renaming);
        // Clients are normally not relabeled, so the cached value can be reused.
        if client == self.client {
            return self.clone();
        }
        Self { prepared: self.prepared.clone(), ..Self::new(client, self.sequence, self.operation.clone()) }
    }
}

impl Canonical for ClientCommand {
    fn project(&self, out: &mut Projection) {
        self.client.project(out);
        out.u32(self.sequence);
        self.operation.project(out);
        // The text in `operation` stands in for the transaction, so only the session is added.
        self.prepared.iter().for_each(|prepared| out.u64(prepared.session));
    }
}
