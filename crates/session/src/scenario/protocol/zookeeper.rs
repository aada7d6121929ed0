//! Validates the ZooKeeper commands of a scenario, and evaluates expectations about the tree.

use super::zab::ScenarioService;
use crate::scenario::{Problem, reveal_blanks};
use paxos_engine::node::Value;
use paxos_engine::specs::ProtocolName;
use paxos_protocols::zookeeper::console::{ZkCommandError, check_line};
use paxos_protocols::zookeeper::tree::check_path;
use paxos_protocols::zookeeper::{ReplicatedState, ZooKeeperClient, ZooKeeperService};

impl ScenarioService for ZooKeeperService {
    const NAME: ProtocolName = ProtocolName::ZooKeeper;

    fn stores(state: &ReplicatedState, pair: &Value) -> bool {
        let Some((path, held)) = pair.as_str().split_once('=') else { return false };
        let node = state.tree().node(path.trim());
        match held.trim() {
            "" => node.is_none_or(|node| node.data.as_deref().is_none_or(str::is_empty)),
            held => node.is_some_and(|node| node.data.as_deref() == Some(held)),
        }
    }

    fn has_node(state: &ReplicatedState, path: &Value) -> bool {
        state.tree().node(path.as_str()).is_some()
    }

    fn answered(client: &ZooKeeperClient, _asked: u32) -> u32 {
        client.commands_answered()
    }

    fn validate_request(request: &Value) -> Result<(), Problem> {
        let revealed = reveal_blanks(request.as_str());
        let problem = |refused| match refused {
            ZkCommandError::Said(lines) if revealed != request.as_str() => {
                Problem::NoCommand(format!("{} ({revealed})", lines.join("; ")))
            }
            ZkCommandError::Said(lines) => Problem::NoCommand(lines.join("; ")),
            ZkCommandError::LeftOut(name) => Problem::CommandLeftOut(name),
        };
        check_line(request.as_str()).map_err(problem)
    }

    fn validate_path(path: &Value) -> Result<(), Problem> {
        check_path(path.as_str()).map_err(Problem::InvalidPath)
    }
}
