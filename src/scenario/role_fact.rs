//! Expectations about a server's role that have no variant in [`Expectation`].
//!
//! Released programs may match on every variant, so a new one would break them. These expectations are therefore
//! stored as an [`Expectation::Log`] that starts with term 0, which no log has and no scenario can write.

use super::Expectation;
use crate::engine::node::NodeId;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum RoleFact {
    /// `expect n1 leads`: the node leads, whatever its ballot is.
    Leads(NodeId),
    /// `expect n1 voters n1 n2 n3`: the latest voters that the server knows, in order. There is at least one.
    Voters(NodeId, Vec<NodeId>),
}

impl RoleFact {
    pub fn of(expectation: &Expectation) -> Option<Self> {
        let Expectation::Log(node, numbers) = expectation else { return None };
        let voter = |number: &u32| NodeId::new((*number).try_into().ok()?);
        match numbers.as_slice() {
            [0] => Some(Self::Leads(*node)),
            [0, voters @ ..] => Some(Self::Voters(*node, voters.iter().map(voter).collect::<Option<_>>()?)),
            _ => None,
        }
    }
}

impl From<RoleFact> for Expectation {
    fn from(fact: RoleFact) -> Self {
        match fact {
            RoleFact::Leads(node) => Self::Log(node, vec![0]),
            RoleFact::Voters(node, voters) => {
                assert!(!voters.is_empty(), "a cluster has a voter");
                Self::Log(node, [0].into_iter().chain(voters.iter().map(|voter| voter.number().into())).collect())
            }
        }
    }
}
