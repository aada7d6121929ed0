//! A ZooKeeper client: a `zkCli` console on top of the client library (`ClientCnxn`).
//!
//! The library sends requests in order without waiting for replies. If the connection is lost, all pending requests
//! fail and are not resent, because the client cannot know whether they took effect. The session survives until it
//! times out, and meanwhile the library tries other servers.

use super::super::zab::{self, Config, Message, Timer, Write, Zxid};
use super::super::{Canonical, Dialing, NodeId, Projection, Renamed, Renaming, Shown, Value, Variant};
use super::{Left, Out, Reason, Session, Talk, because, resolve_hosts};
use crate::tree::{Code, Event, Text, Wish};
use crate::zookeeper::{Answer, Console, Handle, Next, Printed, Program, Recipe, Request, Task, Typed};
use rpds::QueueSync;

/// The maximum number of pending requests.
pub const MAX_UNDER_WAY: usize = 100;

/// The maximum number of console lines kept.
const LINES: usize = 200;

/// The state of a client's connection.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Connection {
    /// Disconnected, and waiting before it tries the next server.
    Resting,
    /// Waiting for the reply to a connect request.
    Connecting,
    /// Connected.
    Up,
    /// The session has ended or was refused. The client sends nothing until the user types `connect`.
    Over,
}

/// A line in a client's console.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Line {
    /// The user's input.
    Typed(Text),
    /// The output of a command or recipe.
    Printed(Text),
    /// A session event or watch event.
    Event(Text),
}

/// A request that has not been answered yet.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Waiting {
    /// The client's sequence number.
    pub number: u32,
    pub request: Request,
    pub sent: bool,
    purpose: Purpose,
}

/// The origin of a request, which receives its answer.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) enum Purpose {
    /// A console command.
    Command(Box<Task>),
    /// The client library itself.
    Library,
    /// The running recipe.
    Program,
    /// Closing the session. A new session follows if `again` is set.
    Close { again: bool },
}

/// A client's in-memory state.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Client {
    id: NodeId,
    servers: u8,
    /// The servers that the last `connect HOSTS` named. Empty means all servers.
    hosts: Vec<NodeId>,
    /// The number of commands typed since the client started.
    typed: u32,
    /// The last sequence number used. It is also persisted, so that a restart never reuses one.
    number: u32,
    /// The current server, or the next one to try.
    server: NodeId,
    connection: Connection,
    /// The library's state. Its session id is 0 until a session opens.
    handle: Handle,
    console: Console,
    waiting: Vec<Waiting>,
    lines: QueueSync<Line>,
    /// The running recipe, if any.
    pub(super) program: Option<Box<Program>>,
}

impl Client {
    /// Starts a client whose last used sequence number is `number`. It leaves time for an election before connecting.
    pub(super) fn boot(id: NodeId, servers: u8, number: u32, out: &mut Out) -> Self {
        out.set_timer(Timer::Begin, 1);
        Self {
            id,
            servers,
            hosts: Vec::new(),
            typed: 0,
            number,
            // Spread the clients across the servers.
            server: NodeId::all(servers).cycle().nth(id.index()).unwrap_or(id),
            connection: Connection::Resting,
            handle: Handle::new(0),
            console: Console::default(),
            waiting: Vec::new(),
            lines: QueueSync::new_sync(),
            program: None,
        }
    }

    pub fn session(&self) -> Option<Session> {
        (self.handle.session != 0).then_some(Session(self.handle.session))
    }

    /// Returns the current server, or the next one to try.
    pub fn server(&self) -> NodeId {
        self.server
    }

    /// Returns a unique prefix for the names of the znodes that a recipe creates.
    pub(super) fn mark(&self) -> Text {
        format!("{}.{}", self.id, self.number.saturating_add(1)).into()
    }

    pub fn connection(&self) -> Connection {
        self.connection
    }

    /// Returns the pending requests, oldest first.
    pub fn waiting(&self) -> &[Waiting] {
        &self.waiting
    }

    /// Returns the client library's state.
    pub fn handle(&self) -> &Handle {
        &self.handle
    }

    /// Returns the most recent console lines.
    pub fn lines(&self) -> &QueueSync<Line> {
        &self.lines
    }

    /// The number of commands typed since the client started.
    pub(crate) fn commands_typed(&self) -> u32 {
        self.typed
    }

    /// The number of typed commands that have finished. Requests from the library or a recipe do not count.
    pub(crate) fn commands_answered(&self) -> u32 {
        let is_command = |waiting: &&Waiting| matches!(waiting.purpose, Purpose::Command(_) | Purpose::Close { .. });
        self.typed.saturating_sub(self.waiting.iter().filter(is_command).count() as u32)
    }

    pub(super) fn dialing(&self) -> Option<Dialing> {
        let servers = if self.hosts.is_empty() { self.servers } else { self.hosts.len() as u8 };
        let opens_session = self.session().is_none();
        (self.connection == Connection::Connecting).then_some(Dialing { servers, opens_session })
    }

    /// Discards the console history, which cannot affect later steps.
    pub(super) fn settle(&mut self) {
        self.lines = QueueSync::new_sync();
        self.typed = 0;
    }

    pub(super) fn note(&mut self, line: Line) {
        self.lines.enqueue_mut(line);
        if self.lines.len() > LINES {
            self.lines.dequeue_mut();
        }
    }

    /// Reports a session event or watch event on the console.
    fn tell(&mut self, event: &str, out: &mut Out) {
        self.tell_of(event, None, out);
    }

    fn tell_of(&mut self, event: &str, shown: Option<Shown>, out: &mut Out) {
        self.note(Line::Event(event.into()));
        out.explain(because(Reason::IsTold { event: event.into(), shown }));
    }

    /// Returns the ledger's record that this session has seen zxid `last` in a reply or event.
    fn shown(&self, last: Zxid, is_event: bool) -> Shown {
        Shown { session: self.handle.session, last: (last.epoch, last.counter), is_event }
    }

    // ----- commands

    /// Executes a line that the user typed.
    pub(super) fn type_line(&mut self, config: &Config, line: &Value, out: &mut Out) {
        if self.waiting.len() >= MAX_UNDER_WAY {
            return out.explain(because(Reason::TooMany { line: line.clone() }));
        }
        self.typed = self.typed.saturating_add(1);
        self.note(Line::Typed(line.as_str().into()));
        out.explain(because(Reason::Types { line: line.clone() }));
        if let Some(recipe) = Recipe::read(line.as_str()) {
            return self.run(config, recipe, out);
        }
        match self.console.type_line(line.as_str(), self.connection == Connection::Over) {
            Typed::Printed(printed) => self.shows(&printed, out),
            Typed::Begun(task, next) => self.go_on(task, next, out),
            Typed::LeftOut(name) => self.shows(&Printed::text(format!("{name} is left out here")), out),
            Typed::Show(auth) => {
                self.handle.shown.push(auth.clone());
                if self.connection == Connection::Up {
                    self.ask(Request::Show(auth), Purpose::Library, out);
                }
            }
            Typed::ShowUnknown => {
                self.program = None;
                self.end("AuthFailed", Code::AuthFailed, out);
            }
            Typed::Close(printed) => {
                if !printed.text.is_empty() {
                    self.shows(&printed, out);
                }
                self.close(false, out);
            }
            Typed::Connect => self.close(true, out),
            Typed::ConnectTo(hosts) => match resolve_hosts(&hosts, self.servers) {
                Ok(hosts) => {
                    self.hosts = hosts;
                    self.close(true, out);
                }
                Err(message) => self.shows(&Printed::text(message), out),
            },
        }
    }

    /// Closes the handle, and opens a new one if `again`. A recipe ends here, since its znodes depend on the session.
    fn close(&mut self, again: bool, out: &mut Out) {
        self.program = None;
        match self.connection {
            Connection::Up => self.ask(Request::Write(Wish::CloseSession), Purpose::Close { again }, out),
            _ => self.finish_closing(again, Code::SessionExpired, out),
        }
    }

    /// Returns whether the last pending `close` or `connect` wants a new session, or `None` if neither is pending.
    fn closing(&self) -> Option<bool> {
        self.waiting.iter().rev().find_map(|waiting| match waiting.purpose {
            Purpose::Close { again } => Some(again),
            _ => None,
        })
    }

    /// Ends the session and fails the pending requests with `code`.
    fn finish_closing(&mut self, again: bool, code: Code, out: &mut Out) {
        self.program = None;
        if self.connection != Connection::Over {
            self.end("Closed", code, out);
        }
        if again {
            self.begin_anew(out);
        }
    }

    fn go_on(&mut self, task: Box<Task>, next: Next, out: &mut Out) {
        match next {
            Next::Ask(request) => self.ask(request, Purpose::Command(task), out),
            Next::Print(printed) => self.shows(&printed, out),
        }
    }

    pub(super) fn shows(&mut self, printed: &Printed, out: &mut Out) {
        let lines = printed.lines();
        // An expectation on `get -s` compares only the data, although the console also shows the Stat.
        let text = if printed.text.is_empty() { lines.join("; ") } else { printed.text.replace('\n', "; ") };
        lines.into_iter().for_each(|line| self.note(Line::Printed(line.into())));
        out.explain(because(Reason::Prints { text: (!text.is_empty()).then(|| Value::of_parts(&text)) }));
    }

    // ----- requests

    /// Sends a request, or queues it until the client is connected.
    pub(super) fn ask(&mut self, request: Request, purpose: Purpose, out: &mut Out) {
        self.number = self.number.saturating_add(1);
        out.persist(Write::Asked(self.number));
        let is_up = self.connection == Connection::Up;
        if !is_up {
            out.explain(because(Reason::Keeps { request: request.to_string().into() }));
        }
        self.waiting.push(Waiting { number: self.number, request, sent: false, purpose });
        if is_up {
            self.send_all(out);
        }
    }

    /// Sends all unsent requests in order.
    fn send_all(&mut self, out: &mut Out) {
        for waiting in self.waiting.iter_mut().filter(|waiting| !waiting.sent) {
            waiting.sent = true;
            let (number, request) = (waiting.number, waiting.request.clone());
            out.explain(because(Reason::Asks { number, request: request.to_string().into(), server: self.server }));
            out.send(self.server, Message::Talk(Talk::Request { number, request }));
        }
        out.set_timer(Timer::Alive, 1);
    }

    pub(super) fn hear(&mut self, _config: &Config, from: NodeId, talk: Talk, out: &mut Out) {
        if from != self.server || !matches!(self.connection, Connection::Connecting | Connection::Up) {
            return out.explain(zab::Reason::Stale { from });
        }
        out.set_timer(Timer::Hush, 1);
        match talk {
            Talk::Connected { session, .. } => self.connected(session, out),
            Talk::Reply { number, answer, last } => self.answered(number, answer, last, out),
            Talk::Event { event, zxid } => self.notified(&event, zxid, out),
            Talk::Ping => out.explain(because(Reason::HearsServer { server: from })),
            _ => out.explain(zab::Reason::Stale { from }),
        }
    }

    fn answered(&mut self, number: u32, answer: Answer, last: Zxid, out: &mut Out) {
        if self.waiting.first().is_none_or(|first| first.number != number) {
            return out.explain(zab::Reason::Stale { from: self.server });
        }
        let Waiting { request, purpose, .. } = self.waiting.remove(0);
        let mut events = Vec::new();
        let answer = self.handle.answered(&request, answer, last.into(), &mut |event| events.push(event));
        let summary = answer.to_string().into();
        let shown = (purpose != Purpose::Library).then(|| self.shown(last, false));
        let (about, request) = (request.about(), request.to_string().into());
        out.explain(because(Reason::IsAnswered {
            number,
            about,
            request,
            server: self.server,
            answer: summary,
            last,
            shown,
        }));
        events.iter().for_each(|event| self.tell(event, out));
        self.serve(purpose, answer, out);
    }

    /// Passes an answer to the origin of the request.
    fn serve(&mut self, purpose: Purpose, answer: Answer, out: &mut Out) {
        match purpose {
            Purpose::Command(mut task) => {
                let next = task.answered(answer);
                self.go_on(task, next, out);
            }
            Purpose::Library => {}
            Purpose::Program => self.program_answered(answer, out),
            Purpose::Close { again } => self.finish_closing(self.closing().unwrap_or(again), Code::SessionExpired, out),
        }
    }

    /// Delivers an event if a matching watch is registered.
    fn notified(&mut self, event: &Event, zxid: Zxid, out: &mut Out) {
        match self.handle.watched.take(event) {
            true => {
                self.tell_of(&event.to_string(), Some(self.shown(zxid, true)), out);
                self.program_notified(event, out);
            }
            false => out.explain(because(Reason::NobodyWatches { event: event.clone() })),
        }
    }

    // ----- connections and sessions

    pub(super) fn fire(&mut self, config: &Config, timer: Timer, out: &mut Out) {
        match timer {
            Timer::Alive => {
                out.explain(because(Reason::TellsServer { server: self.server }));
                out.send(self.server, Message::Talk(Talk::Ping));
                out.set_timer(Timer::Alive, 1);
            }
            Timer::Hush => {
                out.close(self.server);
                self.lose(config, Left::Silent, out);
            }
            Timer::Work => self.program_worked(out),
            _ => self.connect(out),
        }
    }

    /// Sends a connect request to the current server.
    fn connect(&mut self, out: &mut Out) {
        debug_assert!(self.closing().is_none(), "a closing client never reconnects");
        self.connection = Connection::Connecting;
        let session = self.session();
        if session.is_none() {
            self.number = self.number.saturating_add(1);
            out.persist(Write::Asked(self.number));
        }
        out.explain(because(Reason::Connects { server: self.server, session }));
        let (number, last) = (self.number, self.handle.last.into());
        out.send(self.server, Message::Talk(Talk::Connect { session, number, last }));
        out.set_timer(Timer::Hush, 1);
    }

    /// Handles the reply to a connect request; `None` means that the session has expired. The library restores its
    /// credentials and watches before it sends queued requests.
    fn connected(&mut self, session: Option<Session>, out: &mut Out) {
        let Some(session) = session else {
            out.explain(because(Reason::IsOver { session: self.session() }));
            self.end("Expired", Code::SessionExpired, out);
            return self.program_ended(out);
        };
        self.connection = Connection::Up;
        self.handle.session = session.0;
        self.tell("SyncConnected", out);
        let queued = std::mem::take(&mut self.waiting);
        self.handle.again().into_iter().for_each(|request| self.ask(request, Purpose::Library, out));
        self.waiting.extend(queued);
        self.send_all(out);
    }

    /// Handles a closed connection.
    pub(super) fn closed(&mut self, config: &Config, peer: NodeId, out: &mut Out) {
        match self.connection {
            Connection::Connecting | Connection::Up if peer == self.server => {
                self.lose(config, Left::Closed, out);
            }
            _ => out.explain(zab::Reason::Stale { from: peer }),
        }
    }

    /// Fails all pending requests, then reports the disconnect. The client tries the next server after a back-off.
    fn lose(&mut self, config: &Config, left: Left, out: &mut Out) {
        let was_up = self.connection == Connection::Up;
        let server = self.server;
        self.connection = Connection::Resting;
        self.server = self.next_server();
        if let Some(again) = self.closing() {
            out.explain(because(Reason::ClosesUnanswered { server }));
            return self.finish_closing(again, Code::ConnectionLoss, out);
        }
        let mut again = self.retried(config, out);
        let failed = self.waiting.len();
        out.explain(because(Reason::LosesConnection { server, left, was_up, failed }));
        out.cancel_timer(Timer::Alive);
        out.cancel_timer(Timer::Hush);
        out.set_timer(Timer::Connect, 1);
        self.fail_all(Code::ConnectionLoss, out);
        // Requests that the recipe has just issued go after the retried ones.
        again.append(&mut self.waiting);
        self.waiting = again;
        if was_up {
            self.tell("Disconnected", out);
            self.program_suspended(out);
        }
    }

    fn next_server(&self) -> NodeId {
        let named = self.hosts.iter().skip_while(|host| **host != self.server).nth(1).or(self.hosts.first());
        named.copied().or(NodeId::new(self.server.number() % self.servers + 1)).unwrap_or(self.server)
    }

    /// Removes and returns the pending requests that the mistake [`Variant::RetryLost`] resends.
    fn retried(&mut self, config: &Config, out: &mut Out) -> Vec<Waiting> {
        if !config.variants.has(Variant::RetryLost) {
            return Vec::new();
        }
        let is_command = |waiting: &Waiting| matches!(waiting.purpose, Purpose::Command(_) | Purpose::Program);
        let (mut again, left): (Vec<_>, Vec<_>) = std::mem::take(&mut self.waiting).into_iter().partition(is_command);
        self.waiting = left;
        if !again.is_empty() {
            out.explain(zab::Reason::Mistake(Variant::RetryLost));
        }
        again.iter_mut().for_each(|waiting| waiting.sent = false);
        again
    }

    fn fail_all(&mut self, code: Code, out: &mut Out) {
        for Waiting { request, purpose, .. } in std::mem::take(&mut self.waiting) {
            let mut events = Vec::new();
            let answer = Answer::Failed(code);
            let answer = self.handle.answered(&request, answer, 0, &mut |event| events.push(event));
            events.iter().for_each(|event| self.tell(event, out));
            if !matches!(purpose, Purpose::Close { .. }) {
                self.serve(purpose, answer, out);
            }
        }
    }

    /// Ends the session locally, fails the pending requests with `code`, and reports `event`.
    fn end(&mut self, event: &str, code: Code, out: &mut Out) {
        let is_connected = matches!(self.connection, Connection::Connecting | Connection::Up);
        self.connection = Connection::Over;
        for timer in [Timer::Begin, Timer::Connect, Timer::Alive, Timer::Hush] {
            out.cancel_timer(timer);
        }
        if is_connected {
            out.close(self.server);
        }
        self.fail_all(code, out);
        self.tell(event, out);
    }

    /// Creates a new handle and connects with a new session.
    pub(super) fn begin_anew(&mut self, out: &mut Out) {
        debug_assert_eq!(self.connection, Connection::Over);
        self.server = self.hosts.first().copied().unwrap_or(self.server);
        self.handle = Handle::new(0);
        self.connect(out);
    }
}

impl Renamed for Client {
    fn renamed(&self, renaming: &Renaming) -> Self {
        let hosts = self.hosts.iter().map(|host| host.renamed(renaming)).collect();
        Self { server: self.server.renamed(renaming), hosts, ..self.clone() }
    }
}

impl Canonical for Client {
    /// Omits the console history, which cannot affect later steps.
    fn project(&self, out: &mut Projection) {
        self.id.project(out);
        out.u32(self.number);
        self.server.project(out);
        out.u8(self.connection as u8);
        out.u64(self.handle.session);
        out.u64(self.handle.last);
        out.u32(u32::try_from(self.waiting.len()).unwrap_or(u32::MAX));
        for waiting in &self.waiting {
            out.u32(waiting.number);
            out.u8(waiting.sent.into());
        }
        out.text(&format!("{:?} {:?}", self.handle.watched, self.handle.shown));
        self.hosts.iter().for_each(|host| host.project(out));
        if let Some(program) = &self.program {
            out.text(&format!("{program:?}"));
        }
    }
}
