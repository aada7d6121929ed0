//! Offers a command that takes away one cause of a standstill.

use super::ChainWriter;
use crate::i18n::actions::ActionLabels;
use crate::i18n::chain::ChainLabels;
use crate::i18n::fill::fill;
use paxos_engine::sim::Command;
use paxos_session::why::{Chain, Fact};

pub struct Remedy {
    pub command: Command,
    pub name: String,
}

impl ChainWriter {
    /// Undoes the first fault that the chain names. If that is not enough, the next chain offers more.
    pub fn remedy(self, chain: &Chain) -> Option<Remedy> {
        if !matches!(chain.outcome.fact, Fact::NoQuorum { .. } | Fact::Waits { shortage: Some(_), .. }) {
            return None;
        }
        chain.links.iter().map(|link| &link.step).find_map(|step| match step.fact {
            Fact::Crashes | Fact::CrashesToo(_) => {
                let name = fill(ChainLabels::of(self.lang).restart, &[("node", &step.node)]);
                Some(Remedy { command: Command::Restart(step.node), name })
            }
            Fact::Cut { .. } => {
                Some(Remedy { command: Command::HealAll, name: ActionLabels::of(self.lang).heal_all.to_owned() })
            }
            _ => None,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::drawing::samples::played;
    use crate::i18n::Lang;
    use paxos_session::why::Chains;

    /// Follows the remedies until the client has its answer, and returns their names.
    fn followed(protocol: &str, faults: &str) -> Vec<String> {
        let mut session = played(&format!("paxos 1\nprotocol {protocol}\nat 1000 {faults}\npropose c1 \"x=1\""));
        let mut names = Vec::new();
        for end in [5_000, 10_000, 15_000] {
            session.play_to(end);
            let chains = Chains::new(session.history(), usize::MAX);
            let Some(standstill) = chains.outcomes().into_iter().rfind(|step| step.fact.is_ending()) else {
                assert!(chains.outcomes().iter().any(|step| matches!(step.fact, Fact::Answered { .. })));
                return names;
            };
            let writer = ChainWriter::new(session.view().protocol, Lang::En);
            let Remedy { command, name } = writer.remedy(&chains.chain(&standstill)).expect("a remedy");
            session.execute(command).expect("a possible command");
            names.push(name);
        }
        panic!("{protocol} is still stuck after {names:?}")
    }

    #[test]
    fn the_remedies_end_a_standstill() {
        for protocol in ["multipaxos", "raft", "zab"] {
            assert_eq!(followed(protocol, "crash n2\ncrash n3"), ["Restart n2"], "{protocol}");
            assert_eq!(followed(protocol, "isolate n2\nisolate n3"), ["Heal all links"], "{protocol}");
            assert_eq!(followed(protocol, "crash n1\ncrash n2\ncrash n3").len(), 2, "{protocol}");
        }
    }
}
