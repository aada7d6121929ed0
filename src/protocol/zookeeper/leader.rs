//! The leader's work for the clients of all servers: turning writes into transactions (`PrepRequestProcessor`),
//! tracking sessions (`SessionTrackerImpl`), and answering syncs (`Leader.processSync`).

use super::super::clients::{Command, Prepared};
use super::super::zab::{self, Config, Message, Server, Timer, Zxid};
use super::super::{NodeId, Variant};
use super::talk::Passed;
use super::{Out, Reason, Session, Talk, Tree, because};
use crate::tree::{Code, Header, Id, Op, Outstanding, Txn, Wish};

/// The leader's record of a session.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Tracked {
    /// The last known server of the session's client.
    pub server: Option<NodeId>,
    /// Whether a transaction that closes the session is outstanding.
    pub is_closing: bool,
}

impl Server<Tree> {
    /// Handles a message that a learner sends on behalf of its clients.
    pub(super) fn of_learner(&mut self, config: &Config, from: NodeId, talk: Talk, out: &mut Out) {
        if !self.leads() {
            return out.explain(super::zab::Reason::Stale { from });
        }
        match talk {
            Talk::Pass(passed) => self.prepare(config, from, passed, out),
            Talk::AskSync { client, number } => self.ask_sync(from, (client, number), out),
            Talk::Revalidate { session, number } => {
                let lives = self.move_session(session, from, out);
                out.send(from, Message::Talk(Talk::Revalidated { session, number, lives }));
            }
            Talk::Alive(sessions) => {
                self.ponged(from, out);
                out.explain(because(Reason::HearsOf { sessions: sessions.clone() }));
                sessions.into_iter().for_each(|session| self.renew(session, out));
            }
            _ => {}
        }
    }

    /// Turns a write into a transaction and proposes it. A failed write also consumes a zxid.
    pub(super) fn prepare(&mut self, config: &Config, from: NodeId, passed: Passed, out: &mut Out) {
        let Some(zxid) = self.next_zxid() else { return };
        let Passed { client, number, session, known, wish } = passed;
        let header = Header { session: session.0, zxid: zxid.into(), time: 0, lax: !config.variants.is_empty() };
        let depends_on = self.desk.outstanding.depends_on(&wish).map(Zxid::from);
        let txn = match self.refuses(session, from, &wish) {
            Some(code) => Txn::Error(Some(code)),
            None => self.transaction(config, &header, &known, &wish, out),
        };
        let error = match &txn {
            Txn::Error(code) => *code,
            Txn::Multi(parts) => parts.iter().find_map(|part| match part {
                Txn::Error(code) => *code,
                _ => None,
            }),
            _ => None,
        };
        if wish == Wish::OpenSession {
            self.renew(session, out);
        }
        let wish = wish.to_string().into();
        out.explain(because(Reason::Prepares { client, wish, zxid, error, depends_on }));
        let prepared = Prepared { session: session.0, txn };
        self.propose(config, Command::of_prepared(client, number, prepared), out);
    }

    fn transaction(&mut self, config: &Config, header: &Header, known: &[Id], wish: &Wish, out: &mut Out) -> Txn {
        let (tree, outstanding) = (self.applied.tree(), &mut self.desk.outstanding);
        match wish {
            Wish::CloseSession if config.variants.has(Variant::CloseApplied) => {
                out.explain(zab::Reason::Mistake(Variant::CloseApplied));
                Outstanding::default().prepare(tree, header, known, wish)
            }
            Wish::Multi(ops) if config.variants.has(Variant::TornMulti) => {
                out.explain(zab::Reason::Mistake(Variant::TornMulti));
                let one = |op: &Op| outstanding.prepare(tree, header, known, &Wish::One(op.clone()));
                Txn::Multi(ops.iter().map(one).collect())
            }
            _ => outstanding.prepare(tree, header, known, wish),
        }
    }

    /// Returns an error code if the session has expired or moved. Also records sessions that open or start closing.
    fn refuses(&mut self, session: Session, from: NodeId, wish: &Wish) -> Option<Code> {
        if *wish == Wish::OpenSession {
            self.desk.tracked.insert(session, Tracked { server: Some(from), is_closing: false });
            return None;
        }
        let Some(tracked) = self.desk.tracked.get_mut(&session).filter(|tracked| !tracked.is_closing) else {
            return Some(Code::SessionExpired);
        };
        if *tracked.server.get_or_insert(from) != from {
            return Some(Code::SessionMoved);
        }
        tracked.is_closing = *wish == Wish::CloseSession;
        None
    }

    // ----- sessions

    /// Starts tracking sessions on a newly established leader. Each session gets a full timeout.
    pub(super) fn begin_to_lead(&mut self, out: &mut Out) {
        if !self.leads() {
            return;
        }
        let sessions: Vec<Session> = self.applied.sessions().iter().copied().collect();
        for session in sessions {
            self.desk.tracked.insert(session, Tracked { server: None, is_closing: false });
            out.set_timer(Timer::Session(session), 1);
        }
    }

    /// Restarts a session's timeout.
    pub(super) fn renew(&mut self, session: Session, out: &mut Out) {
        if self.desk.tracked.get(&session).is_some_and(|tracked| !tracked.is_closing) {
            out.set_timer(Timer::Session(session), 1);
        }
    }

    /// Records that the session's client has reconnected to `server`. Returns whether the session is alive.
    pub(super) fn move_session(&mut self, session: Session, server: NodeId, out: &mut Out) -> bool {
        let tracked = self.desk.tracked.get_mut(&session).filter(|tracked| !tracked.is_closing);
        let lives = tracked.is_some();
        let before = tracked.and_then(|tracked| tracked.server.replace(server));
        out.explain(because(Reason::Revalidates { session, server, lives, before }));
        self.renew(session, out);
        lives
    }

    /// Closes a timed-out session with a transaction, as if its client had closed it.
    pub(super) fn expire(&mut self, config: &Config, session: Session, out: &mut Out) {
        if !self.leads() && config.variants.has(Variant::ExpireAnywhere) {
            out.explain(zab::Reason::Mistake(Variant::ExpireAnywhere));
            self.applied.end_alone(session);
            return;
        }
        let Some(tracked) = self.desk.tracked.get(&session).filter(|tracked| !tracked.is_closing) else { return };
        let (from, client) = (tracked.server.unwrap_or(self.id), session.client());
        out.explain(because(Reason::Expires { session }));
        let wish = Wish::CloseSession;
        if let Some(client) = client {
            let passed = Passed { client, number: session.number(), session, known: Vec::new(), wish };
            self.prepare(config, from, passed, out);
        }
    }

    pub(super) fn no_longer_tracked(&mut self, session: Session, out: &mut Out) {
        if self.desk.tracked.remove(&session).is_some() {
            out.cancel_timer(Timer::Session(session));
        }
    }

    /// Cancels all session timers. The next leader takes over the tracking.
    pub(super) fn track_no_more(&self, out: &mut Out) {
        self.desk.tracked.keys().for_each(|session| out.cancel_timer(Timer::Session(*session)));
    }

    // ----- sync

    /// Handles a learner's sync. The reply follows the commit of the last outstanding proposal on the same connection,
    /// so the learner has applied that proposal when the reply arrives.
    fn ask_sync(&mut self, learner: NodeId, (client, number): (NodeId, u32), out: &mut Out) {
        let last = self.last_outstanding();
        out.explain(because(Reason::SyncAsked { learner, client, last }));
        match last {
            Some(last) => self.desk.syncs.push((last, learner, (client, number))),
            None => out.send(learner, Message::Talk(Talk::Synced { client, number })),
        }
    }

    /// Answers the syncs that were waiting for `zxid` to commit.
    pub(super) fn tell_synced(&mut self, zxid: Zxid, out: &mut Out) {
        let (done, left) = std::mem::take(&mut self.desk.syncs).into_iter().partition(|(last, ..)| *last <= zxid);
        self.desk.syncs = left;
        for (_, learner, (client, number)) in done {
            out.explain(because(Reason::TellsSynced { learner, client, zxid }));
            out.send(learner, Message::Talk(Talk::Synced { client, number }));
        }
    }
}
