//! Builds the views of ZooKeeper's tree and clients.

use crate::engine::node::{NodeId, Value};
use crate::engine::sim::Simulation;
use crate::protocols::zab::inspect::{ServiceData, ViewableService};
use crate::protocols::zookeeper::tree::{Text, Watches};
use crate::protocols::zookeeper::{
    PendingRequest, ReplicatedState, ServerSessions, ZooKeeper, ZooKeeperClient, ZooKeeperMessage, ZooKeeperService,
};
use crate::session::{ClientView, MessageContent, RecipeView, Session, TreeView, ZooKeeperClientView};

impl Session {
    /// Returns how many commands the client has completed and accepted after `position` events, or `None` if the client
    /// is down.
    pub fn commands_answered(&self, client: NodeId, position: usize) -> Option<(u64, u32)> {
        let state = self.branch().timeline.state_at(position, self.last_moment(position));
        let taken = match state.as_any().downcast_ref::<Simulation<ZooKeeper>>() {
            // The view counts requests, which include those of ZooKeeper's library.
            Some(state) => state.world().host(client)?.running.as_ref()?.node.client()?.commands_typed(),
            None => state.view(1).nodes.iter().find(|node| node.id == client)?.client.as_ref()?.asked,
        };
        Some((state.progress(client)?, taken))
    }
}

impl ViewableService for ZooKeeperService {
    fn service_data(state: &ReplicatedState, desk: Option<&ServerSessions>) -> ServiceData {
        let watches = desk.map_or_else(Watches::default, |desk| desk.watches().clone());
        ServiceData { store: Vec::new(), tree: Some(TreeView { tree: state.tree().clone(), watches }) }
    }

    fn client(asked: u32, client: Option<&ZooKeeperClient>) -> ClientView {
        let waiting = |waiting: &PendingRequest| Text::from(waiting.request.to_string());
        let first = client.and_then(|client| client.waiting().first());
        ClientView {
            asked,
            waits_for: first.map(|first| (first.number, Value::new_unchecked(&first.request.to_string()))),
            server: client.map(ZooKeeperClient::server),
            asks_again: false,
            program: client.map(|client| ZooKeeperClientView {
                session: client.session(),
                connection: client.connection(),
                waiting: client.waiting().iter().map(waiting).collect(),
                watches: client.handle().watched.len(),
                lines: client.lines().clone(),
                runs: client
                    .program()
                    .map(|program| RecipeView { path: program.recipe().path().clone(), holds: program.holds() }),
            }),
        }
    }

    fn content(talk: &ZooKeeperMessage) -> MessageContent {
        MessageContent { value: talk.says().as_deref().map(Value::new_unchecked), ..MessageContent::default() }
    }
}
