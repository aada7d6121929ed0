//! Zab has no cards.

use paxos_protocols::log::KeyValue;
use paxos_protocols::zab::Zab;

impl super::Practised for Zab<KeyValue> {}
