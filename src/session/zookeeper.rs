//! Builds the views of ZooKeeper's tree and clients.

use super::zab::{Held, Looked};
use super::{ClientView, MessageContent, ProgramView, RunsView, Session, TreeView};
use crate::protocol::zookeeper::{Client, Desk, Realm, Talk, Tree, Waiting, ZooKeeper};
use crate::protocol::{NodeId, Value};
use crate::sim::Simulation;
use crate::tree::{Text, Watches};

impl Session {
    /// Returns how many commands the client has completed and accepted after `position` events, or `None` if the client
    /// is down.
    pub fn commands_answered(&self, client: NodeId, position: usize) -> Option<(u64, u32)> {
        let state = self.branch().reel.state_at(position, self.last_moment(position));
        let taken = match state.as_any().downcast_ref::<Simulation<ZooKeeper>>() {
            // The view counts requests, which include those of ZooKeeper's library.
            Some(state) => state.world().place(client)?.running.as_ref()?.node.client()?.commands_typed(),
            None => state.look(1).nodes.iter().find(|node| node.id == client)?.client.as_ref()?.asked,
        };
        Some((state.progress(client)?, taken))
    }
}

impl Looked for Tree {
    fn held(state: &Realm, desk: Option<&Desk>) -> Held {
        let watches = desk.map_or_else(Watches::default, |desk| desk.watches().clone());
        Held { store: Vec::new(), tree: Some(TreeView { tree: state.tree().clone(), watches }) }
    }

    fn client(asked: u32, client: Option<&Client>) -> ClientView {
        let waiting = |waiting: &Waiting| Text::from(waiting.request.to_string());
        let first = client.and_then(|client| client.waiting().first());
        ClientView {
            asked,
            waits_for: first.map(|first| (first.number, Value::of_parts(&first.request.to_string()))),
            server: client.map(Client::server),
            asks_again: false,
            program: client.map(|client| ProgramView {
                session: client.session(),
                connection: client.connection(),
                waiting: client.waiting().iter().map(waiting).collect(),
                watches: client.handle().watched.len(),
                lines: client.lines().clone(),
                runs: client
                    .program()
                    .map(|program| RunsView { path: program.recipe().path().clone(), holds: program.holds() }),
            }),
        }
    }

    fn content(talk: &Talk) -> MessageContent {
        MessageContent { value: talk.says().as_deref().map(Value::of_parts), ..MessageContent::default() }
    }
}
