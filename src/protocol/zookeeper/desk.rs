//! What a server does for the clients that are connected to it (`CommitProcessor`, `FinalRequestProcessor`).
//!
//! A session is answered in the order in which it asked. What is read is answered at once if nothing of the session waits; a write waits for its commit, and `sync` for its leader, and all that
//! comes later waits behind them. What is applied is told to whoever watches it before anybody is answered from it.

use super::super::clients::Prepared;
use super::super::zab::{Config, Message, Progress, Reached, Role, Server, Stage, Timer, Txn, Zxid};
use super::super::{Canonical, Map, NodeId, Projection, Renamed, Renaming, Set, Variant};
use super::talk::Passed;
use super::{Out, Reason, Refusal, Session, Talk, Tracked, Tree, because};
use crate::tree::{Change, Code, Done, Header, Outstanding, Perms, Text, Watches, Wish};
use crate::zookeeper::{Answer, Request, Visitor, known};

/// What a server keeps in memory of its clients, and, if it leads, of those of others.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Desk {
    /// The clients that are connected.
    pub(super) visits: Map<NodeId, Visit>,
    /// What they watch, by the numbers of the clients.
    pub(super) watches: Watches,
    /// The sessions of which it has heard since it told its leader.
    pub(super) heard: Set<Session>,
    /// Of a leader: what it has prepared, and nobody applied yet.
    pub(super) outstanding: Outstanding,
    /// Of a leader: the sessions that there are.
    pub(super) tracked: Map<Session, Tracked>,
    /// Of a leader: who is told that it knows all once this transaction is committed: a learner, for its client and the number of the client's request.
    pub(super) syncs: Vec<(Zxid, NodeId, (NodeId, u32))>,
}

/// A client that is connected to a server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Visit {
    /// Its session.
    pub session: Session,
    /// It is let in.
    pub is_in: bool,
    /// What it has shown.
    pub shown: Vec<Text>,
    /// What it has asked for and has no answer to, in order.
    pub queue: Vec<Queued>,
}

/// Something that a client has asked for.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Queued {
    /// Its number of it.
    pub number: u32,
    /// What.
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
    /// The clients that are connected.
    pub fn visits(&self) -> &Map<NodeId, Visit> {
        &self.visits
    }

    /// What they watch, by the numbers of the clients.
    pub fn watches(&self) -> &Watches {
        &self.watches
    }

    /// Of a leader: the sessions that there are, as far as it tracks them.
    pub fn tracked(&self) -> &Map<Session, Tracked> {
        &self.tracked
    }
}

impl Queued {
    /// Has it to wait for others? What is read only waits for what was asked before.
    fn waits(&self) -> bool {
        matches!(self.request, Request::Write(_) | Request::Sync(_))
    }
}

/// What clients are told apart by where they are watched for.
fn connection(client: NodeId) -> u64 {
    client.number().into()
}

/// The address from which a client comes.
pub fn address(client: NodeId) -> String {
    format!("10.0.0.{}", client.number())
}

impl Server<Tree> {
    /// The last transaction that it has applied.
    pub(super) fn last_applied(&self) -> Zxid {
        self.applied().tree().last().into()
    }

    /// The leader that it serves under, or itself, if it serves.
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

    /// Something is said to it.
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
                let is_it = |queued: &Queued| queued.number == number;
                match self.desk.visits.get(&client).and_then(|visit| visit.queue.first()).is_some_and(is_it) {
                    true => {
                        out.explain(because(Reason::CompletesSync { client }));
                        self.answer_first(config, client, Answer::Ok, out);
                    }
                    false => out.explain(super::zab::Reason::Stale { from }),
                }
            }
            Talk::Revalidated { session, number, lives } => self.revalidated(config, session, number, lives, out),
            of_learner @ (Talk::Pass(_) | Talk::AskSync { .. } | Talk::Revalidate { .. } | Talk::Alive(_)) => {
                self.of_learner(config, from, of_learner, out);
            }
            _ => out.explain(super::zab::Reason::Stale { from }),
        }
    }

    // ----- connections

    /// A client comes. It is let in only where it sees nothing older than it has seen: so its view never goes back.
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

    /// It is known whether the session lives with which a client has come.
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

    /// It closes the connection with a client. What that waits for it will never hear of here.
    pub(super) fn hang_up_on(&mut self, client: NodeId, out: &mut Out) {
        self.desk.visits.remove(&client);
        self.desk.watches.forget(connection(client));
        out.close(client);
    }

    /// The connection with a client is gone. Its session is not.
    pub(super) fn forget(&mut self, client: NodeId, out: &mut Out) {
        self.desk.watches.forget(connection(client));
        match self.desk.visits.remove(&client) {
            Some(Visit { session, .. }) => out.explain(because(Reason::ClientGone { client, session })),
            None => out.explain(super::zab::Reason::Stale { from: client }),
        }
    }

    /// It serves nobody any more: whoever is connected is to look for another server.
    pub(super) fn close_all(&mut self, out: &mut Out) {
        let clients: Vec<NodeId> = self.desk.visits.keys().copied().collect();
        if !clients.is_empty() {
            out.explain(because(Reason::ClosesAll { clients: clients.clone() }));
        }
        clients.into_iter().for_each(|client| out.close(client));
        self.track_no_more(out);
        self.desk = Desk::default();
    }

    /// It has heard of a client: of its session, that is. The leader is to know.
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

    /// By what it answers its leader's ping: with the sessions of which it has heard.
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
            // (On the leader itself it is as what is read.)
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

    /// A wish goes to the leader.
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

    /// What comes first in a client's queue has its answer; what is read behind it has one too, up to what waits for others.
    fn answer_first(&mut self, config: &Config, client: NodeId, answer: Answer, out: &mut Out) {
        let last = self.last_applied();
        let Some(visit) = self.desk.visits.get_mut(&client).filter(|visit| !visit.queue.is_empty()) else { return };
        let Queued { number, .. } = visit.queue.remove(0);
        out.send(client, Message::Talk(Talk::Reply { number, answer, last }));
        self.go_on(config, client, out);
    }

    fn go_on(&mut self, config: &Config, client: NodeId, out: &mut Out) {
        let is_alone = self.leads() || config.variants.has(Variant::SkipSync);
        while let Some(visit) = self.desk.visits.get(&client)
            && let Some(next) = visit.queue.first()
            && (!next.waits() || (matches!(next.request, Request::Sync(_)) && is_alone))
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

    /// What needs nobody else.
    fn serve(&mut self, client: NodeId, session: Session, request: &Request, out: &mut Out) -> Answer {
        let Some(visit) = self.desk.visits.get_mut(&client) else { return Answer::Failed(Code::ConnectionLoss) };
        if let Request::Show(auth) = request {
            visit.shown.push(auth.clone());
            // (Behind the colon stands the password.)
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

    /// Does what a committed transaction says; tells whoever watches what it changed, and then its client what came of it.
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
            // Each learner tells its leader that it has heard of the session: its time begins with that, not with the wish for it.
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
        let told = self.desk.watches.fire(change, |number, acl| {
            let visit = visits.iter().find(|(client, _)| connection(**client) == number);
            visit.is_some_and(|(client, visit)| acl.allows(Perms::READ, &known(&address(*client), &visit.shown)))
        });
        for (number, event) in told {
            let Some(client) = NodeId::client(number as u8) else { continue };
            out.explain(because(Reason::TellsWatcher { client, event: event.clone() }));
            out.send(client, Message::Talk(Talk::Event { event, zxid }));
        }
    }

    /// The client of a transaction is answered by the server to which it is connected.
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

    /// A session is over: who is connected with it is told so by the end of the connection.
    fn end_session(&mut self, session: Session, out: &mut Out) {
        self.no_longer_tracked(session, out);
        let Some(client) = session.client() else { return };
        if self.desk.visits.get(&client).is_some_and(|visit| visit.session == session) {
            self.hang_up_on(client, out);
        }
    }
}

impl Renamed for Desk {
    /// (Clients keep their names. A leader's learners are named only where several servers are alike, which those of Zab are not.)
    fn renamed(&self, _: &Renaming) -> Self {
        self.clone()
    }
}

impl Canonical for Desk {
    /// (What is prepared and not applied follows from the transactions that are under way.)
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
