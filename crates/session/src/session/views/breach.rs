//! The commands that led up to a broken property.

use crate::session::Session;
use paxos_engine::sim::Command;
use paxos_engine::world::Property;

/// The maximum number of commands that a [`LeadUp`] lists.
const MAX_LISTED: usize = 5;
/// The sentence about a misstep takes the room of some commands.
const MAX_LISTED_WITH_MISSTEP: usize = 2;

#[derive(Clone, PartialEq, Debug)]
pub struct LeadUp {
    /// Whether the commands are the user's. If the user gave none before the violation, they are the scenario's.
    pub is_by_user: bool,
    /// The last commands, in order. A long list omits its deliveries first.
    pub listed: Vec<Command>,
    /// The index in `listed` of the command at which the run went wrong. No list omits it.
    pub misstep: Option<usize>,
    pub omitted: usize,
    /// The number of events before the first command, listed or not.
    pub start: usize,
}

impl LeadUp {
    /// Returns the commands up to the first violation of `property`, or `None` if the branch has not violated it.
    /// `misstep` is the index of an event.
    pub fn of(run: &Session, property: Property, misstep: Option<usize>) -> Option<LeadUp> {
        let (branch, history) = (run.branch(), run.history());
        let &(broken_by, ..) = history.broken().iter().find(|(_, broken, _)| *broken == property)?;
        let given = history.commanded().zip(branch.commands()).take_while(|(event, _)| event.place <= broken_by);
        let mut given: Vec<_> =
            given.map(|(event, (line, it))| (event.place, branch.lines[line].is_manual, it)).collect();
        let is_by_user = given.iter().any(|(_, is_manual, _)| *is_manual);
        given.retain(|(_, is_manual, _)| *is_manual == is_by_user);
        let (start, count) = (given.first().map_or(0, |(event, ..)| *event), given.len());
        let most = if misstep.is_some() { MAX_LISTED_WITH_MISSTEP } else { MAX_LISTED };
        given.retain(|(event, _, it)| {
            count <= most || Some(*event) == misstep || !matches!(it, Command::Deliver { .. })
        });
        while given.len() > most {
            given.remove((Some(given[0].0) == misstep).into());
        }
        let listed: Vec<Command> = given.iter().map(|&(.., command)| command.clone()).collect();
        let misstep = given.iter().position(|(event, ..)| Some(*event) == misstep);
        Some(LeadUp { is_by_user, omitted: count - listed.len(), listed, misstep, start })
    }
}
