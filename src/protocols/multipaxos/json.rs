//! The JavaScript API shows Multi-Paxos as a plain replicated log.

use super::MultiPaxos;
use crate::api::adapter::JsonAdapter;
use crate::protocols::log::KeyValue;

impl JsonAdapter for MultiPaxos<KeyValue> {}
