//! An idealized ensemble. Each request completes everywhere before the next one starts, so one tree represents all
//! servers.

use super::library::{ClientHandle, auth_ids};
use super::shell::{Console, ConsoleAction, ConsoleOutput};
use super::task::TaskAction;
use super::{Requester, ZkReply, ZkRequest};
use crate::zookeeper::tree::{
    AuthId, DataTree, ErrorCode, OutstandingChanges, Perms, TreeTxn, TxnHeader, TxnResult, WatchEvent, Watches,
    WriteRequest,
};

/// The IP address of every client.
const ADDRESS: &str = "127.0.0.1";

/// A tree with several connected clients, which are identified by index.
#[derive(Clone, Debug)]
pub struct Ensemble {
    tree: DataTree,
    outstanding: OutstandingChanges,
    watches: Watches,
    clients: Vec<EnsembleClient>,
    /// The counter for session and connection IDs.
    id_counter: u64,
    notifications: Vec<(usize, String)>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum EnsembleConnection {
    /// Connected, with this connection ID.
    Up(u64),
    /// Disconnected, but the session can resume.
    Lost,
    /// The session has ended or authentication failed. The client sends no more requests.
    Dead,
}

#[derive(Clone, Debug)]
struct EnsembleClient {
    handle: ClientHandle,
    link: EnsembleConnection,
    console: Console,
}

impl Ensemble {
    /// Creates a new tree and `clients` clients. Their initial sessions use no transactions.
    pub fn new(clients: usize) -> Self {
        let client = |number| EnsembleClient {
            handle: ClientHandle::new(number),
            link: EnsembleConnection::Up(number),
            console: Console::default(),
        };
        let clients: Vec<EnsembleClient> = (1..).take(clients.max(1)).map(client).collect();
        let opened = clients.len() as u64;
        let (tree, outstanding, watches) = (DataTree::default(), OutstandingChanges::default(), Watches::default());
        Self { tree, outstanding, watches, clients, id_counter: opened, notifications: Vec::new() }
    }

    /// Returns the zxid of the last transaction.
    pub fn last(&self) -> u64 {
        self.tree.last()
    }

    /// Returns the index of the client that owns a current or past session.
    pub fn client_of(&self, session: u64) -> Option<usize> {
        // All session IDs of one client are congruent modulo the number of clients.
        Some((session.checked_sub(1)? % self.clients.len() as u64) as usize)
    }

    /// Returns the watch events and session state changes since the last call, in order, each with its client's index.
    pub fn take_notifications(&mut self) -> Vec<(usize, String)> {
        std::mem::take(&mut self.notifications)
    }

    /// Runs a command line on a client and returns the output.
    ///
    /// # Errors
    /// Returns the command's name if it is an unsupported `zkCli` command.
    pub fn type_line(&mut self, index: usize, line: &str) -> Result<ConsoleOutput, String> {
        let client = &mut self.clients[index];
        match client.console.type_line(line, client.link == EnsembleConnection::Dead) {
            ConsoleAction::Printed(printed) => return Ok(printed),
            ConsoleAction::LeftOut(name) => return Err(name),
            ConsoleAction::Begun(mut task, mut next) => loop {
                match next {
                    TaskAction::Ask(request) => next = task.answered(self.send(index, &request)),
                    TaskAction::Print(printed) => return Ok(printed),
                }
            },
            ConsoleAction::Show(auth) => client.handle.shown.push(auth),
            ConsoleAction::ShowUnknown => self.refuse_auth(index),
            ConsoleAction::Close(printed) => {
                self.close(index);
                return Ok(printed);
            }
            ConsoleAction::Connect | ConsoleAction::ConnectTo(_) => self.connect(index),
        }
        Ok(ConsoleOutput::default())
    }

    fn push_notification(&mut self, index: usize, what: &str) {
        self.notifications.push((index, what.to_owned()));
    }

    fn connection(&self, index: usize) -> Option<u64> {
        match self.clients[index].link {
            EnsembleConnection::Up(connection) => Some(connection),
            EnsembleConnection::Lost | EnsembleConnection::Dead => None,
        }
    }

    /// Returns a client's authenticated IDs, which always include its IP address.
    fn client_ids(&self, index: usize) -> Vec<AuthId> {
        auth_ids(ADDRESS, &self.clients[index].handle.shown)
    }

    /// Sends a request and passes the reply through the client library.
    fn send(&mut self, index: usize, request: &ZkRequest) -> ZkReply {
        let answer = match self.connection(index) {
            Some(connection) => self.serve(index, connection, request),
            None => ZkReply::Failed(ErrorCode::ConnectionLoss),
        };
        let (last, mut notifications) = (self.tree.last(), Vec::new());
        let handle = &mut self.clients[index].handle;
        let answer = handle.answered(request, answer, last, &mut |what| notifications.push(what));
        notifications.iter().for_each(|what| self.push_notification(index, what));
        answer
    }

    fn serve(&mut self, index: usize, connection: u64, request: &ZkRequest) -> ZkReply {
        let (known, session) = (self.client_ids(index), self.clients[index].handle.session);
        let requester = Requester { connection, session, known: &known };
        match request {
            ZkRequest::Write(request) => ZkReply::Done(self.write(index, request)),
            ZkRequest::Read(read) => requester.read(&self.tree, &mut self.watches, read),
            ZkRequest::WatchAgain(watched, last) => {
                let missed = requester.watch_again(&self.tree, &mut self.watches, watched, *last);
                missed.iter().for_each(|event| self.notify(connection, event));
                ZkReply::Ok
            }
            ZkRequest::Sync(_) | ZkRequest::Show(_) => ZkReply::Ok,
        }
    }

    /// Prepares and applies a write. Watch events are delivered before the reply.
    fn write(&mut self, index: usize, request: &WriteRequest) -> TxnResult {
        let (session, zxid) = (self.clients[index].handle.session, self.tree.last() + 1);
        let header = TxnHeader { session, zxid, time: zxid, lax: false };
        let txn = self.outstanding.prepare(&self.tree, &header, &self.client_ids(index), request);
        self.apply(&header, &txn)
    }

    fn apply(&mut self, header: &TxnHeader, txn: &TreeTxn) -> TxnResult {
        let mut changes = Vec::new();
        let done = self.tree.apply(header, txn, &mut |change| changes.push(change));
        self.outstanding.applied(header.zxid);
        let known: Vec<(Option<u64>, Vec<AuthId>)> =
            (0..self.clients.len()).map(|index| (self.connection(index), self.client_ids(index))).collect();
        for change in changes {
            let notifications = self.watches.fire(&change, |connection, acl| {
                let ids = known.iter().find(|(other, _)| *other == Some(connection)).map(|(_, ids)| ids);
                ids.is_some_and(|ids| acl.allows(Perms::READ, ids))
            });
            notifications.into_iter().for_each(|(connection, event)| self.notify(connection, &event));
        }
        done
    }

    /// Delivers a watch event, provided that the client library has a matching watch.
    fn notify(&mut self, connection: u64, event: &WatchEvent) {
        let Some(index) = (0..self.clients.len()).find(|index| self.connection(*index) == Some(connection)) else {
            return;
        };
        if self.clients[index].handle.watched.take(event) {
            self.push_notification(index, &event.to_string());
        }
    }

    // ----- connections and sessions

    /// Breaks a client's connection but keeps its session. Returns false if the client was not connected.
    pub fn cut(&mut self, index: usize) -> bool {
        let Some(connection) = self.connection(index) else { return false };
        self.watches.forget(connection);
        self.clients[index].link = EnsembleConnection::Lost;
        self.push_notification(index, "Disconnected");
        true
    }

    /// Resumes a session on a new connection. Returns false unless the session was disconnected.
    ///
    /// The client authenticates and sets its watches again. It gets events for missed changes that are still visible in
    /// the tree.
    pub fn reconnect(&mut self, index: usize) -> bool {
        if self.clients[index].link != EnsembleConnection::Lost {
            return false;
        }
        self.clients[index].link = EnsembleConnection::Up(self.next_id(index));
        self.push_notification(index, "SyncConnected");
        for request in self.clients[index].handle.reconnect_requests() {
            self.send(index, &request);
        }
        true
    }

    /// Disconnects a client, expires its session and notifies the client. Returns false if the session had already
    /// ended.
    pub fn expire(&mut self, index: usize) -> bool {
        self.cut(index);
        if self.clients[index].link != EnsembleConnection::Lost {
            return false;
        }
        self.write(index, &WriteRequest::CloseSession);
        self.end(index, "Expired");
        true
    }

    /// Closes a client's session. A disconnected client can only leave its session to expire.
    fn close(&mut self, index: usize) {
        if self.connection(index).is_some() {
            self.write(index, &WriteRequest::CloseSession);
        }
        self.end(index, "Closed");
    }

    /// Handles an unknown authentication scheme. The server closes the connection, and the client library gives up.
    fn refuse_auth(&mut self, index: usize) {
        self.end(index, "AuthFailed");
    }

    fn end(&mut self, index: usize, why: &str) {
        if let Some(connection) = self.connection(index) {
            self.watches.forget(connection);
        }
        self.clients[index].link = EnsembleConnection::Dead;
        self.push_notification(index, why);
    }

    /// Closes the client's current session and opens a new one.
    fn connect(&mut self, index: usize) {
        if self.clients[index].link != EnsembleConnection::Dead {
            self.close(index);
        }
        let number = self.next_id(index);
        (self.clients[index].handle, self.clients[index].link) =
            (ClientHandle::new(number), EnsembleConnection::Up(number));
        self.write(index, &WriteRequest::OpenSession);
        self.push_notification(index, "SyncConnected");
    }

    /// Allocates a session or connection ID for a client.
    fn next_id(&mut self, index: usize) -> u64 {
        let clients = self.clients.len() as u64;
        self.id_counter += clients;
        self.id_counter + index as u64 + 1
    }
}
