//! An idealized ensemble. Each request completes everywhere before the next one starts, so one tree represents all
//! servers.

use super::console::{Console, Printed, Typed};
use super::library::{Handle, known};
use super::task::Next;
use super::{Answer, Request, Visitor};
use crate::tree::{Code, DataTree, Done, Event, Header, Id, Outstanding, Perms, Txn, Watches, Wish};

/// The IP address of every client.
const ADDRESS: &str = "127.0.0.1";

/// A tree with several connected clients, which are identified by index.
#[derive(Clone, Debug)]
pub struct Ensemble {
    tree: DataTree,
    outstanding: Outstanding,
    watches: Watches,
    clients: Vec<Client>,
    /// The counter for session and connection IDs.
    opened: u64,
    told: Vec<(usize, String)>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Link {
    /// Connected, with this connection ID.
    Up(u64),
    /// Disconnected, but the session can resume.
    Lost,
    /// The session has ended or authentication failed. The client sends no more requests.
    Dead,
}

#[derive(Clone, Debug)]
struct Client {
    handle: Handle,
    link: Link,
    console: Console,
}

impl Ensemble {
    /// Creates a new tree and `clients` clients. Their initial sessions use no transactions.
    pub fn new(clients: usize) -> Self {
        let client =
            |number| Client { handle: Handle::new(number), link: Link::Up(number), console: Console::default() };
        let clients: Vec<Client> = (1..).take(clients.max(1)).map(client).collect();
        let opened = clients.len() as u64;
        let (tree, outstanding, watches) = (DataTree::default(), Outstanding::default(), Watches::default());
        Self { tree, outstanding, watches, clients, opened, told: Vec::new() }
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
    pub fn take_told(&mut self) -> Vec<(usize, String)> {
        std::mem::take(&mut self.told)
    }

    /// Runs a command line on a client and returns the output.
    ///
    /// # Errors
    /// Returns the command's name if it is an unsupported `zkCli` command.
    pub fn type_line(&mut self, index: usize, line: &str) -> Result<Printed, String> {
        let client = &mut self.clients[index];
        match client.console.type_line(line, client.link == Link::Dead) {
            Typed::Printed(printed) => return Ok(printed),
            Typed::LeftOut(name) => return Err(name),
            Typed::Begun(mut task, mut next) => loop {
                match next {
                    Next::Ask(request) => next = task.answered(self.ask(index, &request)),
                    Next::Print(printed) => return Ok(printed),
                }
            },
            Typed::Show(auth) => client.handle.shown.push(auth),
            Typed::ShowUnknown => self.refuse_auth(index),
            Typed::Close(printed) => {
                self.close(index);
                return Ok(printed);
            }
            Typed::Connect | Typed::ConnectTo(_) => self.connect(index),
        }
        Ok(Printed::default())
    }

    fn tell(&mut self, index: usize, what: &str) {
        self.told.push((index, what.to_owned()));
    }

    fn connection(&self, index: usize) -> Option<u64> {
        match self.clients[index].link {
            Link::Up(connection) => Some(connection),
            Link::Lost | Link::Dead => None,
        }
    }

    /// Returns a client's authenticated IDs, which always include its IP address.
    fn known(&self, index: usize) -> Vec<Id> {
        known(ADDRESS, &self.clients[index].handle.shown)
    }

    /// Sends a request and passes the reply through the client library.
    fn ask(&mut self, index: usize, request: &Request) -> Answer {
        let answer = match self.connection(index) {
            Some(connection) => self.serve(index, connection, request),
            None => Answer::Failed(Code::ConnectionLoss),
        };
        let (last, mut told) = (self.tree.last(), Vec::new());
        let handle = &mut self.clients[index].handle;
        let answer = handle.answered(request, answer, last, &mut |what| told.push(what));
        told.iter().for_each(|what| self.tell(index, what));
        answer
    }

    fn serve(&mut self, index: usize, connection: u64, request: &Request) -> Answer {
        let (known, session) = (self.known(index), self.clients[index].handle.session);
        let visitor = Visitor { connection, session, known: &known };
        match request {
            Request::Write(request) => Answer::Done(self.write(index, request)),
            Request::Read(read) => visitor.read(&self.tree, &mut self.watches, read),
            Request::WatchAgain(watched, last) => {
                let missed = visitor.watch_again(&self.tree, &mut self.watches, watched, *last);
                missed.iter().for_each(|event| self.notify(connection, event));
                Answer::Ok
            }
            Request::Sync(_) | Request::Show(_) => Answer::Ok,
        }
    }

    /// Prepares and applies a write. Watch events are delivered before the reply.
    fn write(&mut self, index: usize, request: &Wish) -> Done {
        let (session, zxid) = (self.clients[index].handle.session, self.tree.last() + 1);
        let header = Header { session, zxid, time: zxid, lax: false };
        let txn = self.outstanding.prepare(&self.tree, &header, &self.known(index), request);
        self.apply(&header, &txn)
    }

    fn apply(&mut self, header: &Header, txn: &Txn) -> Done {
        let mut changes = Vec::new();
        let done = self.tree.apply(header, txn, &mut |change| changes.push(change));
        self.outstanding.applied(header.zxid);
        let known: Vec<(Option<u64>, Vec<Id>)> =
            (0..self.clients.len()).map(|index| (self.connection(index), self.known(index))).collect();
        for change in changes {
            let told = self.watches.fire(&change, |connection, acl| {
                let ids = known.iter().find(|(other, _)| *other == Some(connection)).map(|(_, ids)| ids);
                ids.is_some_and(|ids| acl.allows(Perms::READ, ids))
            });
            told.into_iter().for_each(|(connection, event)| self.notify(connection, &event));
        }
        done
    }

    /// Delivers a watch event, provided that the client library has a matching watch.
    fn notify(&mut self, connection: u64, event: &Event) {
        let Some(index) = (0..self.clients.len()).find(|index| self.connection(*index) == Some(connection)) else {
            return;
        };
        if self.clients[index].handle.watched.take(event) {
            self.tell(index, &event.to_string());
        }
    }

    // ----- connections and sessions

    /// Breaks a client's connection but keeps its session. Returns false if the client was not connected.
    pub fn cut(&mut self, index: usize) -> bool {
        let Some(connection) = self.connection(index) else { return false };
        self.watches.forget(connection);
        self.clients[index].link = Link::Lost;
        self.tell(index, "Disconnected");
        true
    }

    /// Resumes a session on a new connection. Returns false unless the session was disconnected.
    ///
    /// The client authenticates and sets its watches again. It gets events for missed changes that are still visible in
    /// the tree.
    pub fn come_back(&mut self, index: usize) -> bool {
        if self.clients[index].link != Link::Lost {
            return false;
        }
        self.clients[index].link = Link::Up(self.next_number(index));
        self.tell(index, "SyncConnected");
        for request in self.clients[index].handle.again() {
            self.ask(index, &request);
        }
        true
    }

    /// Disconnects a client, expires its session and notifies the client. Returns false if the session had already
    /// ended.
    pub fn expire(&mut self, index: usize) -> bool {
        self.cut(index);
        if self.clients[index].link != Link::Lost {
            return false;
        }
        self.write(index, &Wish::CloseSession);
        self.end(index, "Expired");
        true
    }

    /// Closes a client's session. A disconnected client can only leave its session to expire.
    fn close(&mut self, index: usize) {
        if self.connection(index).is_some() {
            self.write(index, &Wish::CloseSession);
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
        self.clients[index].link = Link::Dead;
        self.tell(index, why);
    }

    /// Closes the client's current session and opens a new one.
    fn connect(&mut self, index: usize) {
        if self.clients[index].link != Link::Dead {
            self.close(index);
        }
        let number = self.next_number(index);
        (self.clients[index].handle, self.clients[index].link) = (Handle::new(number), Link::Up(number));
        self.write(index, &Wish::OpenSession);
        self.tell(index, "SyncConnected");
    }

    /// Allocates a session or connection ID for a client.
    fn next_number(&mut self, index: usize) -> u64 {
        let clients = self.clients.len() as u64;
        self.opened += clients;
        self.opened + index as u64 + 1
    }
}
