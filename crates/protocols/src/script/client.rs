//! The built-in client of `task store`. It has one open request, which it retries at one server after another.
//!
//! It reports its steps as calls and deeds, like the servers, but runs no JavaScript.

use super::call::decided_value;
use super::{Call, Config, Deed, Handler, Message, Reason, ScriptNode};
use crate::log::{KeyValue, StateMachine};
use paxos_engine::node::{Access, Canonical, ClientStep, Data, Effects, InternedText, NodeId, Value};

#[derive(Clone, PartialEq, Eq, Hash, Debug, Canonical)]
pub struct Client {
    /// The number of the latest request. The disk keeps it.
    pub number: u32,
    pub waiting: Option<Value>,
    /// The requests that wait for the open one.
    pub queued: Vec<Value>,
    pub server: NodeId,
    /// The latest result, and the number of results since the client started.
    pub told: Option<Option<Value>>,
    pub answered: u32,
}

/// The start or the end of a request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientEvent {
    request: Value,
    command: Value,
    pub result: Option<Option<Value>>,
}

impl ClientEvent {
    pub fn step(&self) -> ClientStep<'_, Value> {
        let (request, command) = (&self.request, self.command.clone());
        match self.result.clone() {
            None => ClientStep::Sends { request, command },
            Some(answer) => ClientStep::Receives { request, command, answer },
        }
    }
}

impl Client {
    pub fn new(id: NodeId, config: &Config, disk: &Data) -> Self {
        let (number, server) = (number_in(disk), id.spread_over(config.node_count));
        Self { number, waiting: None, queued: Vec::new(), server, told: None, answered: 0 }
    }

    fn handle(&mut self, id: NodeId, config: &Config, input: &Handler) -> (Option<ClientEvent>, Vec<Deed>) {
        let event = |request: Value, number, result| {
            Some(ClientEvent { command: request.numbered(id, number), request, result })
        };
        match (input, self.waiting.clone()) {
            (Handler::Request(request), None) => {
                (self.number, self.waiting) = (self.number + 1, Some(request.clone()));
                let disk = Data::new(&format!("{{\"number\":{}}}", self.number));
                let saved = vec![Deed::Saved { fields: disk.clone(), disk }];
                (event(request.clone(), self.number, None), [saved, self.send(request)].concat())
            }
            (Handler::Request(request), Some(_)) => {
                self.queued.push(request.clone());
                (None, Vec::new())
            }
            (Handler::Timer(_), Some(request)) => {
                self.server = NodeId::new(self.server.number() % config.node_count + 1).expect("a server");
                (None, self.send(&request))
            }
            (Handler::Message(from, reply), Some(request)) if number_in(&reply.body) == self.number => {
                (self.waiting, self.server, self.told) = (None, *from, Some(result_in(&reply.body)));
                self.answered += 1;
                (event(request, self.number, self.told.clone()), vec![Deed::CancelledTimer(word("retry"))])
            }
            _ => (None, Vec::new()),
        }
    }

    /// The code gets each operation in one spelling, whatever the scenario says.
    fn send(&self, request: &Value) -> Vec<Deed> {
        let value = Data::of_string(&match KeyValue::access(request) {
            Some(Access::Read { key }) => format!("{key}?"),
            Some(Access::Write { key, value }) => format!("{key}={}", value.as_ref().map_or("", Value::as_str)),
            _ => request.to_string(),
        });
        let body = format!(r#"{{"number":{},"type":"request","value":{}}}"#, self.number, value.as_str());
        let message = Message { kind: word("request"), body: Data::new(&body) };
        vec![Deed::Sent(Some(self.server), message), Deed::SetTimer { name: word("retry"), is_short: false }]
    }
}

impl ScriptNode {
    pub(super) fn step_as_client(&mut self, config: &Config, first: Handler, out: &mut Effects<Self>) {
        let mut next = Some(first);
        while let (Some(input), Some(client)) = (next.take(), &mut self.client) {
            let (event, deeds) = client.handle(self.id, config, &input);
            if client.waiting.is_none() && !client.queued.is_empty() {
                next = Some(Handler::Request(client.queued.remove(0)));
            }
            out.explain(Reason::Called(Call::of_client(input, event)));
            deeds.into_iter().for_each(|deed| self.perform(config, deed, out));
        }
    }
}

/// Returns the operation in a client's message, and the third argument of `onRequest`.
pub(super) fn request_in(client: NodeId, message: &Message) -> (Value, Data) {
    let value = field(&message.body, "value").to_text().unwrap_or_default();
    let request = format!(r#"{{"client":"{client}","number":{}}}"#, number_in(&message.body));
    (Value::new_unchecked(&value), Data::new(&request))
}

pub(super) fn reply(number: &str, result: &str) -> Message {
    let body = format!(r#"{{"number":{number},"result":{result},"type":"reply"}}"#);
    Message { kind: word("reply"), body: Data::new(&body) }
}

fn word(text: &str) -> InternedText {
    InternedText::new(text).expect("room for a word")
}

fn field(data: &Data, name: &str) -> Data {
    data.fields().into_iter().find(|(found, _)| found == name).unwrap_or_default().1
}

pub fn number_in(data: &Data) -> u32 {
    field(data, "number").as_str().parse().unwrap_or_default()
}

/// A store may keep "1" as a number, and say that a key has no value in any usual way.
fn result_in(reply: &Data) -> Option<Value> {
    let result = field(reply, "result");
    match result.as_str() {
        "null" | "undefined" | "\"\"" => None,
        number if number.starts_with(|it: char| it == '-' || it.is_ascii_digit()) => Some(Value::new_unchecked(number)),
        _ => Some(decided_value(&result)),
    }
}
