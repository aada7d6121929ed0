mod systems;

use super::advice::Advice;
use super::*;
use paxos_engine::node::Names;
use paxos_engine::specs::ProtocolName;
use paxos_i18n::Lang;
use paxos_session::scenario::parse;
use paxos_session::{EventKind, Session};

const NAMES: [&str; 5] = ["east", "west", "north", "south", "central"];

fn log_protocols() -> impl Iterator<Item = ProtocolName> {
    ProtocolName::ALL.into_iter().filter(|protocol| protocol.keeps_log())
}

/// The one-way latency between two sites. No two pairs have the same.
fn latency(one: usize, other: usize) -> u64 {
    if one == other { 1 } else { (5 * one.max(other) + 3 * one.min(other)) as u64 }
}

fn scenario(protocol: ProtocolName, layout: &[usize], more: &str) -> Scenario {
    let mut text = format!(
        "paxos 1\nprotocol {}\nnodes {}\nlatency 1\ntimeout 400\n",
        protocol.word(),
        layout.iter().sum::<usize>()
    );
    let mut servers = (1..).map(|number| format!(" n{number}"));
    for (index, size) in layout.iter().enumerate() {
        text += &format!("site {}{}\n", NAMES[index], servers.by_ref().take(*size).collect::<String>());
        text.extend(
            (0..index).map(|other| format!("between {} {} {}\n", NAMES[other], NAMES[index], latency(other, index))),
        );
    }
    parse(&(text + more)).expect("a layout")
}

fn table(protocol: ProtocolName, layout: &[usize], more: &str) -> Table {
    Survey::new(&scenario(protocol, layout, more), 1).and_then(Survey::finish).expect("a table")
}

#[test]
fn threads_do_not_change_the_table() {
    let survey = || Survey::new(&scenario(ProtocolName::Raft, &[2, 1], ""), 2).expect("a survey");
    let mut threaded = survey();
    while threaded.advance_on_threads(2) {}
    let [alone, threaded] = [survey(), threaded].map(|survey| format!("{:?}", survey.finish().expect("a table").rows));
    assert_eq!(threaded, alone);
}

#[test]
fn where_only_servers_are_lost_a_cluster_goes_on_with_a_majority_of_its_voters() {
    let layouts: [&[usize]; 5] = [&[2, 1], &[3, 2], &[1, 1, 1], &[2, 2, 1], &[2, 2]];
    for (protocol, layout) in log_protocols().flat_map(|protocol| layouts.map(|layout| (protocol, layout))) {
        let (table, voters) = (table(protocol, layout, ""), layout.iter().sum::<usize>());
        for row in table.rows.iter() {
            let lost = match row.failure {
                Failure::Server(_) => 1,
                Failure::TwoServers(..) => 2,
                Failure::Site(site) | Failure::DarkSite(site) => site.servers().count(),
                Failure::SiteAndServer(site, _) => site.servers().count() + 1,
                Failure::ReturningSite(_) => 0,
                Failure::Cut(..) | Failure::IsolatedSite(_) => continue,
            };
            let expected = if 2 * (voters - lost) > voters { row.runs } else { 0 };
            assert_eq!(row.runs_going_on, expected, "{protocol:?} {layout:?} {:?}", row.failure.lines(Names::NONE));
            assert!(
                expected == 0 || row.sites.iter().all(|site| site.runs_unserved == 0),
                "{protocol:?} {:?}",
                row.failure.lines(Names::NONE)
            );
        }
        assert!(
            table.sites().iter().all(|site| table.leaders.iter().any(|it| site.has(*it))),
            "{protocol:?} {layout:?}"
        );
        assert!(voters % 2 == 0 || table.leaders.len() == voters, "{protocol:?} {layout:?}: {:?}", table.leaders);
    }
}

#[test]
fn observers_do_not_count() {
    for protocol in log_protocols().filter(|protocol| protocol.has_setting("observers")) {
        let table = table(protocol, &[2, 3], "observers 2");
        let available =
            |line: &str| table.rows.iter().find(|row| row.failure.lines(Names::NONE) == [line]).map(Row::is_available);
        assert_eq!(
            (&*table.layout(), available("crash east"), available("crash west")),
            ("2+1", Some(false), Some(true))
        );
    }
}

/// With one server in each site, the leader's own client asks it directly.
#[test]
fn a_write_takes_the_leaders_round_trip_to_its_nearest_quorum() {
    for protocol in log_protocols() {
        let deployment = Deployment::of(&scenario(protocol, &[1; 5], "")).expect("a deployment");
        for leader in NodeId::all(5) {
            let mut round_trips: Vec<_> =
                (0..5).filter(|it| *it != leader.index()).map(|it| 2 * latency(leader.index(), it)).collect();
            round_trips.sort_unstable();
            let nearest = (0..5).filter(|it| *it != leader.index()).min_by_key(|it| latency(leader.index(), *it));
            let outage = Failure::Site(deployment.sites[nearest.expect("another site")]);
            let result =
                Drill::steady(&deployment.cluster(), leader, 1).expect("a steady cluster").suffer(outage, false);
            let own = result.clients[leader.index()];
            let times = (result.leader, own.write_before, own.served.map(|(_, write)| write));
            assert_eq!(times, (leader, 2 + round_trips[1], Some(2 + round_trips[2])), "{protocol:?}");
        }
    }
}

/// If c2 kept a connection to n2 in east, each of its writes would cross between the sites four times.
#[test]
fn a_client_connects_to_a_server_in_its_own_site() {
    for protocol in log_protocols() {
        let deployment = Deployment::of(&scenario(protocol, &[2, 3], "")).expect("a deployment");
        let (leader, outage) = (deployment.voters[2], Failure::Server(NodeId::FIRST));
        let result = Drill::steady(&deployment.cluster(), leader, 1).expect("a steady cluster").suffer(outage, false);
        // A write through a follower takes three round trips within the site.
        assert!(result.leader == leader && result.clients[1].write_before <= 6, "{protocol:?}: {result:?}");
    }
}

#[test]
fn a_rows_link_replays_its_worst_wait() {
    for protocol in log_protocols() {
        let table = table(protocol, &[2, 2, 1], "");
        let row = &table.rows[0];
        let mut opened = Session::open(&table.link(row).expect("a link")).expect("a run");
        let outage = opened.session.view().position;
        assert!(opened.faithful && opened.session.view().nodes.iter().all(|node| node.up));
        opened.session.play_out();
        let (history, mut asked, mut longest) = (opened.session.history(), [None; 3], 0);
        for event in history.events().skip(outage) {
            assert!(!matches!(event.what, EventKind::Impossible(..)), "{protocol:?}: {event:?}");
            let Some(client) = event.node.filter(|node| node.is_client()) else { continue };
            match event.what {
                EventKind::Proposed(_) => _ = asked[client.index()].get_or_insert(event.moment.tick),
                EventKind::Delivered(_) if event.reasons.iter().any(|it| it.told().is_some()) => {
                    longest = asked[client.index()].take().map_or(0, |tick| event.moment.tick - tick).max(longest);
                }
                _ => {}
            }
        }
        assert_eq!(
            Some(longest),
            row.sites.iter().filter_map(|site| site.wait).map(|wait| wait.most).max(),
            "{protocol:?}"
        );
    }
}

#[test]
fn only_the_sessions_of_lost_clients_expire() {
    let protocol = log_protocols().find(|protocol| protocol.has_setting("session")).expect("a protocol with sessions");
    for row in table(protocol, &[2, 2, 1], "").rows {
        match row.failure {
            Failure::Site(site) | Failure::IsolatedSite(site) => {
                assert_eq!(row.expired, Vec::from_iter(site.members().last()))
            }
            Failure::Server(_) => assert_eq!(row.expired, []),
            _ => {}
        }
    }
}

#[test]
fn following_the_advice_has_the_promised_effect() {
    let protocol = log_protocols().find(|protocol| protocol.has_terms()).expect("a protocol with terms");
    let survives =
        |table: &Table, kind| table.rows.iter().filter(|row| row.failure.kind() == kind).all(Row::is_available);
    let advice = |layout: &[usize]| Advice::of(&table(protocol, layout, ""));
    for given in [&[3][..], &[2, 1], &[3, 2], &[2, 2], &[3, 1, 1]] {
        let (Advice::OneSite { layout } | Advice::Spread { layout, .. }) = advice(given) else { panic!("{given:?}") };
        assert!(survives(&table(protocol, &layout, ""), FailureKind::Site), "{given:?} to {layout:?}");
    }
    assert_eq!(advice(&[2, 2, 2]), Advice::Even { voters: 6 });
    assert_eq!(advice(&[2, 2, 1]), Advice::Good);
    let findings = table(protocol, &[2, 2, 1], "").answer(Lang::EN).findings;
    let larger = findings.into_iter().find_map(|finding| finding.better_layout).expect("a larger layout");
    assert!(survives(&table(protocol, &larger, ""), FailureKind::SiteAndServer), "{larger:?}");
}

#[test]
fn a_scenario_without_sites_keeps_its_latency_lines() {
    let protocol = log_protocols().find(|protocol| protocol.has_terms()).expect("a protocol with terms").word();
    let lines = "set latency n1--n2 30\nset latency n1--n3 30\nset latency n2--n3 30\nfire n1";
    let scenario =
        parse(&format!("paxos 1\nprotocol {protocol}\nlatency 1\ntimeout 400\n{lines}")).expect("a scenario");
    let table = Survey::new(&scenario, 1).and_then(Survey::finish).expect("a table");
    assert_eq!((table.rows.len(), table.rows[0].sites[0].write_before.median), (6, 62));
    let notes = table.notes(Lang::EN).join(" ");
    assert!(notes.contains("no “site” lines") && notes.contains("not the rest of the script"), "{notes}");
}

#[test]
fn a_cluster_without_a_table_is_told_why() {
    let protocol = log_protocols().next().expect("a protocol").word();
    let error =
        |lines: &str| Survey::new(&parse(&format!("paxos 1\n{lines}")).expect(lines), 1).and_then(Survey::finish).err();
    assert_eq!(error(""), Some(PlanError::NoLog));
    assert_eq!(error(&format!("protocol {protocol}\nsite east n2 n3")), Some(PlanError::NoSite(NodeId::FIRST)));
    assert_eq!(error(&format!("protocol {protocol}\nnodes 10")), Some(PlanError::TooLarge));
    let slow = format!("protocol {protocol}\nlatency 500\ntimeout 50");
    assert_eq!(error(&slow), Some(PlanError::NeverSteady { round_trip: 1000 }));
}

fn three_distant_sites(protocol: ProtocolName, more: &str) -> Table {
    let sites = "site a n1\nsite b n2\nsite c n3\nbetween a b 30..34\nbetween a c 30..34\nbetween b c 30..34";
    let scenario = parse(&format!("paxos 1\nprotocol {}\n{sites}\n{more}", protocol.word())).expect("a scenario");
    Survey::new(&scenario, DEFAULT_SEEDS).and_then(Survey::finish).expect("a table")
}

#[test]
fn the_default_timeout_grows_with_the_round_trips() {
    for protocol in log_protocols() {
        let table = three_distant_sites(protocol, "");
        let mut rows = table.rows.iter().filter(|row| row.failure.kind() != FailureKind::TwoServers);
        assert!(rows.all(|row| row.is_available() == (row.failure.kind() != FailureKind::SiteAndServer)));
        assert!(table.lost_runs == 0 && table.notes(Lang::EN).join(" ").contains("use 680 ticks"), "{protocol:?}");
    }
}

#[test]
fn a_timeout_that_is_too_short_gets_the_blame() {
    let protocol = log_protocols().find(|protocol| protocol.has_setting("session")).expect("a protocol with sessions");
    let table = three_distant_sites(protocol, "timeout 61");
    assert_eq!(Advice::of(&table), Advice::Timeout { round_trip: 68 });
    assert!(table.notes(Lang::EN).join(" ").contains("left out"));
}

#[test]
fn a_split_brain_is_not_sold_as_availability() {
    let protocol = log_protocols().find(|protocol| protocol.has_setting("quorums")).expect("a protocol with quorums");
    assert_eq!(Advice::of(&table(protocol, &[2, 2], "quorums 2 2")), Advice::Unsafe);
}
