//! Asynchronous log writes with group commit, as in ZooKeeper's `SyncRequestProcessor`.
//!
//! The disk writes one batch at a time, containing every transaction queued when the write starts. A server uses a
//! transaction in memory immediately but acknowledges it only after the write. A crash loses unwritten transactions.

use super::server::{Server, ZabRole};
use super::service::Service;
use super::{Config, FollowerPhase, Message, Reason, Timer, Write, Zab, ZabTxn, Zxid};
use paxos_engine::node::{Canonical, Effects, Renamed, Variant};

/// The transactions that are in a server's in-memory log but not yet on disk.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug, Canonical, Renamed)]
pub struct Journal {
    /// The unwritten transactions, oldest first.
    waiting: Vec<ZabTxn>,
    /// The number of transactions at the front of `waiting` that are being written.
    writing: usize,
}

impl Journal {
    pub fn len(&self) -> usize {
        self.waiting.len()
    }

    pub fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }

    /// Returns whether the transaction is still waiting to reach the disk.
    pub fn has(&self, zxid: Zxid) -> bool {
        self.waiting.iter().any(|txn| txn.zxid == zxid)
    }
}

impl<S: Service> Server<S> {
    /// Appends a transaction to the log. Returns whether it was persisted immediately.
    pub(super) fn log(&mut self, config: &Config, txn: ZabTxn, out: &mut Effects<Zab<S>>) -> bool {
        if !config.late_disks {
            self.write(Write::Logged(txn), out);
            return true;
        }
        out.explain(Reason::NotOnDisk { zxid: txn.zxid });
        self.disk.fold(&Write::Logged(txn.clone()));
        self.journal.waiting.push(txn);
        self.begin_write(out);
        false
    }

    /// Starts writing all queued transactions, unless a write is in progress.
    fn begin_write(&mut self, out: &mut Effects<Zab<S>>) {
        if self.journal.writing == 0 && !self.journal.is_empty() {
            self.journal.writing = self.journal.len();
            out.set_timer(Timer::Disk, 1);
        }
    }

    /// Handles a completed write. A follower acknowledges the batch, and a leader counts its own acknowledgement.
    pub(super) fn on_disk_written(&mut self, config: &Config, out: &mut Effects<Zab<S>>) {
        let count = std::mem::take(&mut self.journal.writing);
        let done: Vec<ZabTxn> = self.journal.waiting.drain(..count).collect();
        let Some(last) = done.last().map(|txn| txn.zxid) else { return };
        out.explain(Reason::OnDisk { count, last });
        done.iter().for_each(|txn| out.persist(Write::Logged(txn.clone())));
        match &self.role {
            // Only a synchronized follower sends ACKs here. Its ACK of NEWLEADER covers all earlier transactions.
            ZabRole::Following(following)
                if following.stage >= FollowerPhase::Synchronized && config.is_voter(self.id) =>
            {
                let early = config.variants.has(Variant::AckUnwritten);
                for txn in done.iter().filter(|_| !early) {
                    out.send(following.leader, Message::Ack { zxid: txn.zxid });
                }
            }
            ZabRole::Leading(_) => self.count_own_acks(config, &done, out),
            _ => {}
        }
        self.save_if_due(config, out);
        self.begin_write(out);
    }

    fn count_own_acks(&mut self, config: &Config, done: &[ZabTxn], out: &mut Effects<Zab<S>>) {
        let (from, need) = (self.id, config.quorum());
        let ZabRole::Leading(leading) = &mut self.role else { return };
        for outstanding in &mut leading.outstanding {
            let zxid = outstanding.txn.zxid;
            if done.iter().any(|txn| txn.zxid == zxid) {
                outstanding.acks.insert(from);
                out.explain(Reason::AckCounted { from, zxid, have: outstanding.acks.len() as u8, need });
            }
        }
        self.commit_in_order(config, out);
    }

    /// Persists all queued transactions immediately. This precedes a new election and any replacement of the history.
    pub(super) fn flush(&mut self, out: &mut Effects<Zab<S>>) {
        let Journal { waiting, .. } = std::mem::take(&mut self.journal);
        if waiting.is_empty() {
            return;
        }
        out.cancel_timer(Timer::Disk);
        waiting.into_iter().for_each(|txn| out.persist(Write::Logged(txn)));
    }
}
