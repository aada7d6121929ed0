//! Each scene, played without faults on a correct Raft store.

use super::*;
use crate::scenario::parse;
use paxos_protocols::script::ScriptNode;

/// It has pre-vote, and takes a snapshot every 20 entries.
const STORE: &str = include_str!("../../../../../../tests/scripts/lab/cedar.js");

/// Plays the scenes with several seeds. The store is correct, so no run may fail.
fn explore(size: u8, play: impl Fn(&mut Explorer<'_, ScriptNode>)) {
    let scenario = parse(&format!("paxos 1\nprotocol script\ntask store\ncode\n{STORE}")).expect("a scenario");
    let mut cluster = CachedCluster::new(&scenario);
    for seed in 1..=5 {
        let (mut dice, mut known) = (Dice::new(seed), Knowledge::default());
        let mut explorer = Explorer::new(size, Mix::CALM, &mut cluster, &mut dice, &mut known);
        play(&mut explorer);
        assert_eq!(explorer.at.run.failure, None, "seed {seed}");
    }
}

fn holders(explorer: &Explorer<'_, ScriptNode>) -> usize {
    explorer.servers_except(&[]).into_iter().filter(|server| !explorer.lacks_committed(*server)).count()
}

#[test]
fn a_bare_majority_elects_its_candidate_and_the_last_leader_becomes_the_rival() {
    explore(5, |it| {
        it.elect(false);
        let first = it.leader();
        assert_eq!(it.at.run.leads, Some((1, first)));
        assert_eq!(it.at.notes.reign.voters.len(), 3);
        assert!(!it.is_quiet(), "the leader's first messages are still ready");

        let voters = it.servers_except(&[first])[..3].to_vec();
        it.elect_by(voters.clone(), false);
        assert_eq!(it.at.run.leads.map(|(_, leader)| leader), Some(voters[0]));
        assert_eq!(it.at.notes.rival, Some(first));
    });
}

#[test]
fn a_nominated_server_stands_but_does_not_win() {
    explore(3, |it| {
        let [candidate, voter, _] = it.servers_except(&[])[..] else { panic!("three servers") };
        it.nominate(vec![candidate, voter]);
        assert_eq!(it.at.run.leads, None);
        assert!(it.is_quiet());
        assert_eq!(it.mail(&|letter| letter.from == candidate && !letter.has_arrived && letter.to == voter).len(), 1);
    });
}

#[test]
fn a_load_commits_with_a_majority_and_not_with_fewer() {
    explore(5, |it| {
        it.elect(false);
        it.serve_request(it.at.notes.reign.voters.clone(), 0);
        assert!(it.scene.is_served);
        assert_eq!(holders(it), 3);

        let committed = it.at.notes.committed.clone();
        it.load(2);
        assert_eq!(it.at.run.requests, 2);
        assert_eq!(it.at.notes.committed, committed);
    });
}

#[test]
fn a_calm_read_is_answered_and_an_early_one_is_undone() {
    explore(3, |it| {
        it.elect(false);
        it.serve_request(it.servers_except(&[]), 0);
        it.read_calmly(it.leader());
        assert!(it.scene.is_served);

        it.at.mix.read_elsewhere = 100;
        let (moves, work) = (it.at.run.moves.len(), it.cluster.work);
        it.read_early();
        assert!(it.cluster.work > work, "the read was tried");
        assert_eq!(it.at.run.moves.len(), moves);
    });
}

#[test]
fn a_trunk_finds_the_compaction_and_its_laggard_catches_up() {
    explore(3, |it| {
        it.grow_trunk(25);
        let compaction = it.known.trunks.distance_to_compaction(0).expect("a compaction");
        assert!((15..=21).contains(&compaction), "{compaction}");
        let laggard = it.laggard();
        assert!(it.cluster.disk(it.at.run.host(laggard)).as_str().contains("\"index\":0"), "it has no snapshot");
        it.serve_request(it.connected(), 0);
        assert!(it.lacks_committed(laggard));

        it.catch_up_calmly();
        assert!(!it.lacks_committed(laggard));
    });
}
