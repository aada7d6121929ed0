//! A tree behind several clients. Each request is settled on every server before the next comes: so there is one tree, and no server that lags.

use super::console::{Console, Printed, Typed};
use super::library::{Handle, known};
use super::task::Next;
use super::{Answer, Request, Visitor};
use crate::tree::{Code, DataTree, Done, Event, Header, Id, Outstanding, Perms, Txn, Watches, Wish};

/// The address from which every client comes.
const ADDRESS: &str = "127.0.0.1";

/// Some clients, and what they are connected to.
#[derive(Clone, Debug)]
pub struct Ensemble {
    tree: DataTree,
    outstanding: Outstanding,
    watches: Watches,
    clients: Vec<Client>,
    /// Sessions and connections that there ever were.
    opened: u64,
    told: Vec<(usize, String)>,
}

/// How a client stands to the servers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Link {
    /// It has this connection.
    Up(u64),
    /// The connection is lost, and the session may go on.
    Lost,
    /// The session is over, or was refused: nothing is asked any more.
    Dead,
}

/// A program with its `zkCli`.
#[derive(Clone, Debug)]
struct Client {
    handle: Handle,
    link: Link,
    console: Console,
}

impl Ensemble {
    /// A new tree, and so many clients, each with a session. That these were opened counts as nothing.
    pub fn new(clients: usize) -> Self {
        let client =
            |number| Client { handle: Handle::new(number), link: Link::Up(number), console: Console::default() };
        let clients: Vec<Client> = (1..).take(clients.max(1)).map(client).collect();
        let opened = clients.len() as u64;
        let (tree, outstanding, watches) = (DataTree::default(), Outstanding::default(), Watches::default());
        Self { tree, outstanding, watches, clients, opened, told: Vec::new() }
    }

    /// The number of the last transaction.
    pub fn last(&self) -> u64 {
        self.tree.last()
    }

    /// Whose session this is: the client's place, from 0. Also one that is over.
    pub fn client_of(&self, session: u64) -> Option<usize> {
        // Each client's sessions leave the same rest.
        Some((session.checked_sub(1)? % self.clients.len() as u64) as usize)
    }

    /// What clients were told since this was asked last: the client's place, and the event or the state of its session. In the order in which each was told.
    pub fn take_told(&mut self) -> Vec<(usize, String)> {
        std::mem::take(&mut self.told)
    }

    /// A client types a line.
    ///
    /// # Errors
    /// It is a command of `zkCli` that is not here: its name.
    pub fn type_line(&mut self, place: usize, line: &str) -> Result<Printed, String> {
        let client = &mut self.clients[place];
        match client.console.type_line(line, client.link == Link::Dead) {
            Typed::Printed(printed) => return Ok(printed),
            Typed::LeftOut(name) => return Err(name),
            Typed::Begun(mut task, mut next) => loop {
                match next {
                    Next::Ask(request) => next = task.answered(self.ask(place, &request)),
                    Next::Print(printed) => return Ok(printed),
                }
            },
            Typed::Show(auth) => client.handle.shown.push(auth),
            Typed::ShowUnknown => self.refuse_auth(place),
            Typed::Close(printed) => {
                self.close(place);
                return Ok(printed);
            }
            Typed::Connect | Typed::ConnectTo(_) => self.connect(place),
        }
        Ok(Printed::default())
    }

    fn tell(&mut self, place: usize, what: &str) {
        self.told.push((place, what.to_owned()));
    }

    fn connection(&self, place: usize) -> Option<u64> {
        match self.clients[place].link {
            Link::Up(connection) => Some(connection),
            Link::Lost | Link::Dead => None,
        }
    }

    /// The ids that a client has shown on its connection. It always has its address.
    fn known(&self, place: usize) -> Vec<Id> {
        known(ADDRESS, &self.clients[place].handle.shown)
    }

    /// A client asks for something, and the library makes of the answer what the caller is told.
    fn ask(&mut self, place: usize, request: &Request) -> Answer {
        let answer = match self.connection(place) {
            Some(connection) => self.serve(place, connection, request),
            None => Answer::Failed(Code::ConnectionLoss),
        };
        let (last, mut told) = (self.tree.last(), Vec::new());
        let handle = &mut self.clients[place].handle;
        let answer = handle.answered(request, answer, last, &mut |what| told.push(what));
        told.iter().for_each(|what| self.tell(place, what));
        answer
    }

    fn serve(&mut self, place: usize, connection: u64, request: &Request) -> Answer {
        let (known, session) = (self.known(place), self.clients[place].handle.session);
        let visitor = Visitor { connection, session, known: &known };
        match request {
            Request::Write(wish) => Answer::Done(self.write(place, wish)),
            Request::Read(read) => visitor.read(&self.tree, &mut self.watches, read),
            Request::WatchAgain(watched, last) => {
                let missed = visitor.watch_again(&self.tree, &mut self.watches, watched, *last);
                missed.iter().for_each(|event| self.notify(connection, event));
                Answer::Ok
            }
            Request::Sync(_) | Request::Show(_) => Answer::Ok,
        }
    }

    /// A client's wish becomes a transaction, and that is applied; whoever waited for what it changed is told before the client has its answer.
    fn write(&mut self, place: usize, wish: &Wish) -> Done {
        let (session, zxid) = (self.clients[place].handle.session, self.tree.last() + 1);
        let header = Header { session, zxid, time: zxid, lax: false };
        let txn = self.outstanding.prepare(&self.tree, &header, &self.known(place), wish);
        self.apply(&header, &txn)
    }

    fn apply(&mut self, header: &Header, txn: &Txn) -> Done {
        let mut changes = Vec::new();
        let done = self.tree.apply(header, txn, &mut |change| changes.push(change));
        self.outstanding.applied(header.zxid);
        let known: Vec<(Option<u64>, Vec<Id>)> =
            (0..self.clients.len()).map(|place| (self.connection(place), self.known(place))).collect();
        for change in changes {
            let told = self.watches.fire(&change, |connection, acl| {
                let ids = known.iter().find(|(other, _)| *other == Some(connection)).map(|(_, ids)| ids);
                ids.is_some_and(|ids| acl.allows(Perms::READ, ids))
            });
            told.into_iter().for_each(|(connection, event)| self.notify(connection, &event));
        }
        done
    }

    /// An event comes to a connection, and the library looks who waits for it.
    fn notify(&mut self, connection: u64, event: &Event) {
        let Some(place) = (0..self.clients.len()).find(|place| self.connection(*place) == Some(connection)) else {
            return;
        };
        if self.clients[place].handle.watched.take(event) {
            self.tell(place, &event.to_string());
        }
    }

    // ----- connections and sessions

    /// The connection is lost; the session is not. True if there was one.
    pub fn cut(&mut self, place: usize) -> bool {
        let Some(connection) = self.connection(place) else { return false };
        self.watches.forget(connection);
        self.clients[place].link = Link::Lost;
        self.tell(place, "Disconnected");
        true
    }

    /// The same session comes back, on another server. It shows again who it is, and sets its watches again: of what happened meanwhile it is told what can be seen of it now.
    pub fn come_back(&mut self, place: usize) -> bool {
        if self.clients[place].link != Link::Lost {
            return false;
        }
        self.clients[place].link = Link::Up(self.next_number(place));
        self.tell(place, "SyncConnected");
        for request in self.clients[place].handle.again() {
            self.ask(place, &request);
        }
        true
    }

    /// Nothing is heard of the client until its session has expired, and it learns that when it comes back.
    pub fn expire(&mut self, place: usize) -> bool {
        self.cut(place);
        if self.clients[place].link != Link::Lost {
            return false;
        }
        self.write(place, &Wish::CloseSession);
        self.end(place, "Expired");
        true
    }

    /// The client ends its session itself. One that has no connection can only leave it to expire.
    fn close(&mut self, place: usize) {
        if self.connection(place).is_some() {
            self.write(place, &Wish::CloseSession);
        }
        self.end(place, "Closed");
    }

    /// The server knows no such scheme: it hangs up, and the library gives up.
    fn refuse_auth(&mut self, place: usize) {
        self.end(place, "AuthFailed");
    }

    fn end(&mut self, place: usize, why: &str) {
        if let Some(connection) = self.connection(place) {
            self.watches.forget(connection);
        }
        self.clients[place].link = Link::Dead;
        self.tell(place, why);
    }

    /// A new handle, with a session of its own. The one before is closed first.
    fn connect(&mut self, place: usize) {
        if self.clients[place].link != Link::Dead {
            self.close(place);
        }
        let number = self.next_number(place);
        (self.clients[place].handle, self.clients[place].link) = (Handle::new(number), Link::Up(number));
        self.write(place, &Wish::OpenSession);
        self.tell(place, "SyncConnected");
    }

    /// A number for a session or a connection of this client.
    fn next_number(&mut self, place: usize) -> u64 {
        let clients = self.clients.len() as u64;
        self.opened += clients;
        self.opened + place as u64 + 1
    }
}
