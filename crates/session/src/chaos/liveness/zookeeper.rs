//! ZooKeeper's requests for chaos runs, and the progress expected once all faults have healed.

use super::zab::ServiceLiveness;
use paxos_protocols::zookeeper::{Connection, ZooKeeperClient, ZooKeeperService};

impl ServiceLiveness for ZooKeeperService {
    const SLOWDOWNS: bool = true;
    const SAMPLE_REQUESTS: u32 = 10;

    /// Returns one of ten commands. Together they cover persistent and ephemeral znodes, dependent operations, watches
    /// and new sessions.
    fn sample_request(number: u32) -> String {
        match number % Self::SAMPLE_REQUESTS {
            1 => "create /a".to_owned(),
            2 => format!("set /a {number}"),
            3 => "create -e -s /a/e-".to_owned(),
            4 => "ls -w /a".to_owned(),
            5 => "multi create /a/m ; set /a m ; delete /a/m".to_owned(),
            6 => "sync /a".to_owned(),
            7 => "deleteall /a".to_owned(),
            8 => "connect".to_owned(),
            9 => "multi create /m ; create /m".to_owned(),
            _ => "get -w /a".to_owned(),
        }
    }

    /// Whether the client has no pending request, and either is connected or has no session left to resume.
    fn is_answered(client: &ZooKeeperClient) -> bool {
        client.waiting().is_empty() && matches!(client.connection(), Connection::Up | Connection::Over)
    }
}
