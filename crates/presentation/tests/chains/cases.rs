//! Runs whose chains once missed the cause.
//!
//! In `cases.txt`, a comment such as `# at 61+1: A | not B` says that a chain at this moment has A and lacks B.

use super::transcripts::told;
use super::{check_run, played};
use paxos_session::why::{Chains, Step};

#[test]
fn each_chain_names_its_cause() {
    let mut misses = Vec::new();
    for case in include_str!("cases.txt").split("=== ").skip(1) {
        let (name, text) = case.split_once('\n').expect("a name");
        let session = played(text);
        check_run(&session, name);
        let chains = Chains::new(session.history(), usize::MAX);
        for (moment, claims) in text.lines().filter_map(|line| line.strip_prefix("# at ")?.split_once(": ")) {
            let is_meant = |step: &&Step| match moment {
                "end" => step.fact.is_ending(),
                _ => session.history().moments()[step.event].to_string() == moment,
            };
            let texts: Vec<_> =
                chains.outcomes().iter().filter(is_meant).map(|it| told(&session, &chains.chain(it))).collect();
            let holds = |text: &str, claim: &str| {
                claim.strip_prefix("not ").map_or(text.contains(claim), |it| !text.contains(it))
            };
            if !texts.iter().any(|text| claims.split(" | ").all(|claim| holds(text, claim))) {
                misses.push(format!("{name} at {moment}: {claims}\n{}", texts.concat()));
            }
        }
    }
    assert!(misses.is_empty(), "{}", misses.join("\n"));
}
