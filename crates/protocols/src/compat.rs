//! Released methods that have a new name. Nothing in this project uses them.

use crate::zookeeper::console::{ClientHandle, Ensemble, ZkRequest};
use crate::zookeeper::tree::{Acl, AclEntry, AuthId, DataTree, ErrorCode};

#[doc(hidden)]
impl Acl {
    #[deprecated = "use `from_request`"]
    pub fn asked_for(entries: &[AclEntry], known: &[AuthId]) -> Result<Self, ErrorCode> {
        Self::from_request(entries, known)
    }
}

#[doc(hidden)]
impl DataTree {
    #[deprecated = "use `delete_ephemerals`"]
    pub fn clear_up(&mut self, session: u64) {
        self.delete_ephemerals(session)
    }
}

#[doc(hidden)]
impl Ensemble {
    #[deprecated = "use `take_notifications`"]
    pub fn take_told(&mut self) -> Vec<(usize, String)> {
        self.take_notifications()
    }
    #[deprecated = "use `reconnect`"]
    pub fn come_back(&mut self, index: usize) -> bool {
        self.reconnect(index)
    }
}

#[doc(hidden)]
impl ClientHandle {
    #[deprecated = "use `reconnect_requests`"]
    pub fn again(&self) -> Vec<ZkRequest> {
        self.reconnect_requests()
    }
}
