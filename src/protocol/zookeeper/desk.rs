//! A server's handling of its connected clients (`CommitProcessor`, `FinalRequestProcessor`).
//!
//! Each session is answered in request order. A write waits for its commit, a `sync` waits for the leader, and a read
//! waits only for the session's earlier requests. Watch events are sent before any reply that reflects the change.

use super::super::clients::Prepared;
use super::super::zab::{Config, Message, Progress, Reached, Role, Server, Stage, Timer, Txn, Zxid};
use super::super::{Canonical, Map, NodeId, Projection, Renamed, Renaming, Set, Variant};
use super::talk::Passed;
use super::{Out, Reason, Refusal, Session, Talk, Tracked, Tree, because};
use crate::tree::{Change, Code, Done, Header, Outstanding, Perms, Text, Watches, Wish};
use crate::zookeeper::{Answer, Request, Visitor, known};

/// A server's in-memory state about its clients and, on the leader, about all sessions.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Desk {
    /// The connected clients.
    pub(super) visits: Map<NodeId, Visit>,
    /// The watches, keyed by client number.
    pub(super) watches: Watches,
    /// The sessions heard from since the last report to the leader.
    pub(super) heard: Set<Session>,
    /// Leader only: the changes that are prepared but not applied yet.
    pub(super) outstanding: Outstanding,
    /// Leader only: all live sessions.
    pub(super) tracked: Map<Session, Tracked>,
    /// Leader only: the pending syncs, as `(zxid to wait for, learner, (client, sequence number))`.
    pub(super) syncs: Vec<(Zxid, NodeId, (NodeId, u32))>,
}

/// A server's state for one connected client.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Visit {
    pub session: Session,
    /// Whether the session has been opened or revalidated on this connection.
    pub is_in: bool,
    /// The credentials that the client has sent with `addauth`.
    pub shown: Vec<Text>,
    /// The unanswered requests, oldest first.
    pub queue: Vec<Queued>,
}

/// An unanswered request with the client's sequence number.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Queued {
    pub number: u32,
    pub request: Request,
}

impl Default for Desk {
    fn default() -> Self {
        Self {
            visits: Map::new_vec(),
            watches: Watches::default(),
            heard: Set::default(),
            outstanding: Outstanding::default(),
            tracked: Map::new_vec(),
            syncs: Vec::new(),
        }
    }
}

impl Desk {
    /// Returns the connected clients.
    pub fn visits(&self) -> &Map<NodeId, Visit> {
        &self.visits
    }

    /// Returns the watches, keyed by client number.
    pub fn watches(&self) -> &Watches {
        &self.watches
    }

    /// Returns the sessions that the leader tracks. Empty on other servers.
    pub fn tracked(&self) -> &Map<Session, Tracked> {
        &self.tracked
    }
}

impl Queued {
    /// Returns whether the request involves the leader.
    fn waits(&self) -> bool {
        matches!(self.request, Request::Write(_) | Request::Sync(_))
    }
}

/// Returns the connection id under which a client's watches are registered.
fn connection(client: NodeId) -> u64 {
    client.number().into()
}

/// Returns a client's simulated IP address.
pub fn address(client: NodeId) -> String {
    format!("10.0.0.{}", client.number())
}

impl Server<Tree> {
    pub(super) fn last_applied(&self) -> Zxid {
        self.applied().tree().last().into()
    }

    /// Returns the leader, which may be this server, or `None` if this server is not serving.
    pub(super) fn serves_under(&self) -> Option<NodeId> {
        match self.role() {
            Role::Leading(leading) if leading.stage == Stage::Broadcast => Some(self.id),
            Role::Following(following) if following.stage == Progress::UpToDate => Some(following.leader),
            _ => None,
        }
    }

    pub(super) fn leads(&self) -> bool {
        self.serves_under() == Some(self.id)
    }

    pub(super) fn talk(&mut self, config: &Config, from: NodeId, talk: Talk, out: &mut Out) {
        match talk {
            Talk::Connect { session, number, last } => self.connect(config, from, session, (number, last), out),
            Talk::Request { number, request } => self.asked(config, from, Queued { number, request }, out),
            Talk::Ping if self.desk.visits.contains_key(&from) => {
                self.touch(config, from, out);
                out.explain(because(Reason::AnswersPing { client: from }));
                out.send(from, Message::Talk(Talk::Ping));
            }
            Talk::Synced { client, number } => {
                let is_same = |queued: &Queued| queued.number == number;
                match self.desk.visits.get(&client).and_then(|visit| visit.queue.first()).is_some_and(is_same) {
                    true => {
                        out.explain(because(Reason::CompletesSync { client }));
                        self.answer_first(config, client, Answer::Ok, out);
                    }
                    false => out.explain(super::zab::Reason::Stale { from }),
                }
            }
            Talk::Revalidated { session, number, lives } => self.revalidated(config, session, number, lives, out),
            message @ (Talk::Pass(_) | Talk::AskSync { .. } | Talk::Revalidate { .. } | Talk::Alive(_)) => {
                self.of_learner(config, from, message, out);
            }
            _ => out.explain(super::zab::Reason::Stale { from }),
        }
    }

    // ----- connections

    /// Handles a connect request. The server refuses a client that has seen a newer zxid, so that a client's view never
    /// goes back in time.
    fn connect(
        &mut self,
        config: &Config,
        client: NodeId,
        session: Option<Session>,
        (number, last): (u32, Zxid),
        out: &mut Out,
    ) {
        let own = self.last_applied();
        let refusal = match self.serves_under() {
            None => Some(Refusal::ServesNobody),
            Some(_) if last > own && config.variants.has(Variant::AdmitBehind) => {
                out.explain(super::zab::Reason::Mistake(Variant::AdmitBehind));
                None
            }
            Some(_) if last > own => Some(Refusal::Behind { last, own }),
            Some(_) => None,
        };
        if let Some(refusal) = refusal {
            out.explain(because(Reason::Refuses { client, refusal }));
            return out.close(client);
        }
        let session_now = session.unwrap_or_else(|| Session::new(self.id, client, number));
        let opening = Queued { number, request: Request::Write(Wish::OpenSession) };
        let queue = if session.is_none() { vec![opening] } else { Vec::new() };
        self.desk.visits.insert(client, Visit { session: session_now, is_in: false, shown: Vec::new(), queue });
        out.explain(because(Reason::Receives { client, session }));
        match session {
            None => self.pass_on(config, client, number, Wish::OpenSession, out),
            Some(session) if self.leads() => {
                let lives = self.move_session(session, self.id, out);
                self.revalidated(config, session, number, lives, out);
            }
            Some(session) => {
                out.send(self.serves_under().unwrap_or(self.id), Message::Talk(Talk::Revalidate { session, number }));
            }
        }
    }

    /// Admits or rejects a reconnecting client, depending on whether its session is alive.
    fn revalidated(&mut self, _config: &Config, session: Session, number: u32, lives: bool, out: &mut Out) {
        let Some(client) = session.client().filter(|client| {
            self.desk.visits.get(client).is_some_and(|visit| visit.session == session && !visit.is_in)
        }) else {
            return out.explain(because(Reason::NobodyWaits { session }));
        };
        match lives {
            true => self.let_client_in(client, number, out),
            false => {
                out.explain(because(Reason::TellsOver { client, session }));
                out.send(client, Message::Talk(Talk::Connected { session: None, number }));
                self.hang_up_on(client, out);
            }
        }
    }

    fn let_client_in(&mut self, client: NodeId, number: u32, out: &mut Out) {
        let Some(visit) = self.desk.visits.get_mut(&client) else { return };
        visit.is_in = true;
        let session = visit.session;
        out.explain(because(Reason::LetsIn { client, session }));
        out.send(client, Message::Talk(Talk::Connected { session: Some(session), number }));
    }

    /// Closes a client's connection. Its pending requests stay unanswered.
    pub(super) fn hang_up_on(&mut self, client: NodeId, out: &mut Out) {
        self.desk.visits.remove(&client);
        self.desk.watches.forget(connection(client));
        out.close(client);
    }

    /// Handles a closed client connection. The session stays alive.
    pub(super) fn forget(&mut self, client: NodeId, out: &mut Out) {
        self.desk.watches.forget(connection(client));
        match self.desk.visits.remove(&client) {
            Some(Visit { session, .. }) => out.explain(because(Reason::ClientGone { client, session })),
            None => out.explain(super::zab::Reason::Stale { from: client }),
        }
    }

    /// Stops serving and disconnects all clients, which then try other servers.
    pub(super) fn close_all(&mut self, out: &mut Out) {
        let clients: Vec<NodeId> = self.desk.visits.keys().copied().collect();
        if !clients.is_empty() {
            out.explain(because(Reason::ClosesAll { clients: clients.clone() }));
        }
        clients.into_iter().for_each(|client| out.close(client));
        self.track_no_more(out);
        self.desk = Desk::default();
    }

    /// Renews the client's session. A learner records it for the next report to the leader.
    fn touch(&mut self, config: &Config, client: NodeId, out: &mut Out) {
        let Some(session) = self.desk.visits.get(&client).map(|visit| visit.session) else { return };
        match self.leads() {
            true => self.renew(session, out),
            false => {
                self.desk.heard.insert(session);
                if config.variants.has(Variant::ExpireAnywhere) {
                    out.set_timer(Timer::Session(session), 1);
                }
            }
        }
    }

    /// Returns the reply to the leader's ping, listing the sessions heard from since the last reply.
    pub(super) fn touched(&mut self) -> Message<Tree> {
        match std::mem::take(&mut self.desk.heard) {
            heard if heard.is_empty() => Message::Ping,
            heard => Message::Talk(Talk::Alive(heard.iter().copied().collect())),
        }
    }

    // ----- requests

    fn asked(&mut self, config: &Config, client: NodeId, queued: Queued, out: &mut Out) {
        self.touch(config, client, out);
        let Some(visit) = self.desk.visits.get_mut(&client).filter(|visit| visit.is_in) else {
            return out.explain(super::zab::Reason::Stale { from: client });
        };
        let (number, request) = (queued.number, queued.request.clone());
        let is_first = visit.queue.is_empty();
        let behind = visit.queue.last().map(|last| last.number);
        visit.queue.push(queued);
        let leader = self.serves_under().unwrap_or(self.id);
        match request {
            Request::Write(wish) => self.pass_on(config, client, number, wish, out),
            // The leader treats its own clients' syncs like reads.
            Request::Sync(_) if leader != self.id && !config.variants.has(Variant::SkipSync) => {
                out.explain(because(Reason::AsksSync { client, leader }));
                out.send(leader, Message::Talk(Talk::AskSync { client, number }));
            }
            _ if is_first => self.go_on(config, client, out),
            request => {
                let behind = behind.unwrap_or_default();
                out.explain(because(Reason::Waits { client, request: request.to_string().into(), behind }));
            }
        }
    }

    /// Forwards a write to the leader, or prepares it if this server is the leader.
    fn pass_on(&mut self, config: &Config, client: NodeId, number: u32, wish: Wish, out: &mut Out) {
        let Some(visit) = self.desk.visits.get(&client) else { return };
        let known = known(&address(client), &visit.shown);
        let passed = Passed { client, number, session: visit.session, known, wish };
        match self.serves_under() {
            Some(leader) if leader != self.id => {
                out.explain(because(Reason::Passes { client, wish: passed.wish.to_string().into(), leader }));
                out.send(leader, Message::Talk(Talk::Pass(passed)));
            }
            _ => self.prepare(config, self.id, passed, out),
        }
    }

    /// Answers the first request in a client's queue, then the requests that were waiting only for it.
    fn answer_first(&mut self, config: &Config, client: NodeId, answer: Answer, out: &mut Out) {
        let last = self.last_applied();
        let Some(visit) = self.desk.visits.get_mut(&client).filter(|visit| !visit.queue.is_empty()) else { return };
        let Queued { number, .. } = visit.queue.remove(0);
        out.send(client, Message::Talk(Talk::Reply { number, answer, last }));
        self.go_on(config, client, out);
    }

    fn go_on(&mut self, config: &Config, client: NodeId, out: &mut Out) {
        let syncs_locally = self.leads() || config.variants.has(Variant::SkipSync);
        while let Some(visit) = self.desk.visits.get(&client)
            && let Some(next) = visit.queue.first()
            && (!next.waits() || (matches!(next.request, Request::Sync(_)) && syncs_locally))
        {
            let (Queued { number, request }, session) = (next.clone(), visit.session);
            let answer = self.serve(client, session, &request, out);
            let (last, place) = (self.last_applied(), self.delivered());
            if matches!(request, Request::Read(_) | Request::Sync(_)) {
                let request = request.to_string().into();
                out.explain(because(Reason::Reads { client, request, last, place }));
            }
            out.send(client, Message::Talk(Talk::Reply { number, answer, last }));
            if let Some(visit) = self.desk.visits.get_mut(&client) {
                visit.queue.remove(0);
            }
        }
    }

    /// Executes a request that needs no other server.
    fn serve(&mut self, client: NodeId, session: Session, request: &Request, out: &mut Out) -> Answer {
        let Some(visit) = self.desk.visits.get_mut(&client) else { return Answer::Failed(Code::ConnectionLoss) };
        if let Request::Show(auth) = request {
            visit.shown.push(auth.clone());
            // Leave out the password, which follows the colon.
            let name = auth.split(':').next().unwrap_or_default().into();
            out.explain(because(Reason::HearsName { client, name }));
        }
        let known = known(&address(client), &visit.shown);
        let visitor = Visitor { connection: connection(client), session: session.0, known: &known };
        match request {
            Request::Read(read) => visitor.read(self.applied.tree(), &mut self.desk.watches, read),
            Request::WatchAgain(watched, last) => {
                let missed = visitor.watch_again(self.applied.tree(), &mut self.desk.watches, watched, *last);
                let zxid = self.last_applied();
                let persistent = || watched.persistent.iter().chain(&watched.recursive);
                if watched.len() > persistent().count() {
                    out.explain(because(Reason::WatchesAgain { client, missed: missed.len() }));
                }
                if persistent().next().is_some() {
                    let tree = self.applied.tree();
                    let is_newer =
                        |path: &&Text| tree.node(path).is_some_and(|node| node.modified.0.max(node.pzxid) > *last);
                    let changed = persistent().find(is_newer).cloned();
                    out.explain(because(Reason::RestoresPersistentWatches { client, changed }));
                }
                missed.into_iter().for_each(|event| out.send(client, Message::Talk(Talk::Event { event, zxid })));
                Answer::Ok
            }
            _ => Answer::Ok,
        }
    }

    // ----- what is committed

    /// Applies a committed transaction, fires its watches, and then answers its client.
    pub(super) fn apply(&mut self, config: &Config, place: u64, txn: &Txn, out: &mut Out) {
        let Some(Prepared { session, txn: prepared }) = txn.command.prepared().cloned() else { return };
        let header = Header { session, zxid: txn.zxid.into(), time: 0, lax: !config.variants.is_empty() };
        let mut changes = Vec::new();
        let done = self.applied.apply(&header, &prepared, &mut |change| changes.push(change));
        self.desk.outstanding.applied(header.zxid);
        let (state, flaw) = (self.applied.digest(), self.applied.flaw(&header, &prepared, &done));
        debug_assert!(flaw.is_none() || !config.variants.is_empty(), "{flaw:?}");
        out.explain(super::zab::Reason::Delivered { place, txn: txn.clone(), done: true, state, flaw });
        out.decide(place, txn.transaction().value);
        let is_late = config.variants.has(Variant::LateEvent) && !changes.is_empty();
        if is_late {
            out.explain(super::zab::Reason::Mistake(Variant::LateEvent));
            self.answer_writer(config, place, txn, done.clone(), out);
        }
        changes.iter().for_each(|change| self.tell_watchers(change, txn.zxid, out));
        if !is_late {
            self.answer_writer(config, place, txn, done, out);
        }
        match prepared {
            // Learners report the new session, so its timeout runs from the commit rather than from the request.
            crate::tree::Txn::OpenSession if !self.leads() => {
                self.desk.heard.insert(Session(session));
            }
            crate::tree::Txn::CloseSession { .. } => self.end_session(Session(session), out),
            _ => {}
        }
        if self.leads() {
            self.tell_synced(txn.zxid, out);
        }
    }

    fn tell_watchers(&mut self, change: &Change, zxid: Zxid, out: &mut Out) {
        let visits = &self.desk.visits;
        let fired = self.desk.watches.fire(change, |number, acl| {
            let visit = visits.iter().find(|(client, _)| connection(**client) == number);
            visit.is_some_and(|(client, visit)| acl.allows(Perms::READ, &known(&address(*client), &visit.shown)))
        });
        for (number, event) in fired {
            let Some(client) = NodeId::client(number as u8) else { continue };
            out.explain(because(Reason::TellsWatcher { client, event: event.clone() }));
            out.send(client, Message::Talk(Talk::Event { event, zxid }));
        }
    }

    /// Answers the transaction's client if it is connected to this server.
    fn answer_writer(&mut self, config: &Config, place: u64, txn: &Txn, done: Done, out: &mut Out) {
        let (client, number) = (txn.command.client, txn.command.sequence);
        let session = txn.command.prepared().map(|prepared| Session(prepared.session));
        let is_first = |visit: &&Visit| {
            Some(visit.session) == session && visit.queue.first().is_some_and(|first| first.number == number)
        };
        let Some(visit) = self.desk.visits.get(&client).filter(is_first) else { return };
        if matches!(done, Done::Failed(Some(Code::SessionMoved))) {
            return self.hang_up_on(client, out);
        }
        out.explain(super::zab::Reason::Answers { place, txn: txn.clone() });
        if visit.is_in {
            return self.answer_first(config, client, Answer::Done(done), out);
        }
        if let Some(visit) = self.desk.visits.get_mut(&client) {
            visit.queue.clear();
        }
        self.let_client_in(client, number, out);
    }

    /// Stops tracking a closed session and disconnects its client.
    fn end_session(&mut self, session: Session, out: &mut Out) {
        self.no_longer_tracked(session, out);
        let Some(client) = session.client() else { return };
        if self.desk.visits.get(&client).is_some_and(|visit| visit.session == session) {
            self.hang_up_on(client, out);
        }
    }
}

impl Renamed for Desk {
    /// Clients are never relabeled. Neither are Zab servers, because they are not symmetric.
    fn renamed(&self, _: &Renaming) -> Self {
        self.clone()
    }
}

impl Canonical for Desk {
    /// Omits `outstanding`, which follows from the uncommitted proposals.
    fn project(&self, out: &mut Projection) {
        let count = |count: usize, out: &mut Projection| out.u32(u32::try_from(count).unwrap_or(u32::MAX));
        count(self.visits.len(), out);
        for (client, visit) in &self.visits {
            client.project(out);
            out.u64(visit.session.0);
            out.u8(visit.is_in.into());
            count(visit.shown.len(), out);
            visit.shown.iter().for_each(|shown| out.text(shown));
            count(visit.queue.len(), out);
            visit.queue.iter().for_each(|queued| out.u32(queued.number));
        }
        self.watches.iter().for_each(|(watch, mode)| out.text(&format!("{watch:?} {mode:?}")));
        count(self.heard.len(), out);
        self.heard.iter().for_each(|session| out.u64(session.0));
        count(self.tracked.len(), out);
        for (session, tracked) in &self.tracked {
            out.u64(session.0);
            tracked.server.project(out);
            out.u8(tracked.is_closing.into());
        }
        count(self.syncs.len(), out);
        for (zxid, learner, (client, number)) in &self.syncs {
            zxid.project(out);
            learner.project(out);
            client.project(out);
            out.u32(*number);
        }
    }
}
