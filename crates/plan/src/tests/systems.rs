//! Plans as the page makes them: from the form, through the worker's job, to an answer.

use crate::form::{PlanForm, System, TimeField, address, forms_in};
use crate::job::PlanJob;
use crate::markdown::markdown;
use crate::report::{PlanReport, PlanResult};
use crate::{Answer, FailureKind, Finding, Pause, PlanError, Survey, config};
use paxos_i18n::Lang;
use paxos_session::scenario::{format, parse};
use std::ops::ControlFlow::{Break, Continue};

/// The form travels through its link, the scenario as text, and the result as JSON.
fn from_worker(form: &PlanForm) -> PlanResult {
    let form = forms_in(&address(&[form]).expect("a valid form")).expect("a plan").remove(0);
    let mut job = PlanJob::new(&parse(&format(&form.scenario(Lang::EN).expect("a valid form"))).expect("a scenario"));
    loop {
        let before = job.share();
        job = match job.advance() {
            Continue(job) => job,
            Break(result) => {
                return serde_json::from_str(&serde_json::to_string(&result).expect("JSON")).expect("a result");
            }
        };
        assert!((before..=1.0).contains(&job.share()));
    }
}

fn report(form: &PlanForm) -> PlanReport {
    let [english, _] = *from_worker(form).reports;
    english.expect("a report")
}

fn form(system: System, voters: &[usize], times: &[(TimeField, &str)]) -> PlanForm {
    let mut form = PlanForm::default();
    form.system = system;
    form.set_voters(voters);
    times.iter().for_each(|(field, value)| *form.time_mut(*field) = (*value).to_owned());
    form
}

fn finding(answer: &Answer, kind: FailureKind) -> &Finding {
    answer.findings.iter().find(|finding| finding.kind == kind).expect("a finding")
}

/// The median is one that real servers showed, with the same settings and 30 ms between the sites.
#[track_caller]
fn assert_near(pause: Option<Pause>, real_median: u64) {
    let typical = pause.expect("a pause").typical;
    let is_near = typical.abs_diff(real_median) <= 1000 || 2 * typical.max(real_median) <= 3 * typical.min(real_median);
    assert!(is_near, "{pause:?} is far from {real_median}");
}

#[test]
fn an_ensemble_notices_a_dead_process_at_once_and_a_silent_site_late() {
    let answer = report(&form(System::Ensemble, &[2, 2, 1], &[])).answer;
    assert_near(finding(&answer, FailureKind::Site).leader_lost, 1_184);
    assert_near(finding(&answer, FailureKind::DarkSite).leader_lost, 17_320);
    assert_near(finding(&answer, FailureKind::Cut).leader_lost, 11_022);
    assert_near(finding(&answer, FailureKind::Cut).otherwise, 232);
    assert!(finding(&answer, FailureKind::DarkSite).pause[1].ends_with("otherwise no pause"));
    assert!(answer.findings.iter().all(|finding| finding.runs_with_expiry == 0));
    assert!(answer.headline.contains("survives losing any one site") && answer.advice.is_none(), "{answer:?}");
}

#[test]
fn a_short_session_expires_across_a_cut_but_not_in_an_election() {
    let answer = report(&form(System::Ensemble, &[1, 1, 1], &[(TimeField::Session, "6000")])).answer;
    assert_near(finding(&answer, FailureKind::DarkSite).leader_lost, 12_885);
    assert_eq!(finding(&answer, FailureKind::DarkSite).runs_with_expiry, 0);
    // A client leaves after two thirds of its session, before its server has noticed the cut.
    assert!(finding(&answer, FailureKind::Cut).leader_lost.is_some_and(|pause| pause.least < 6_000));
    assert!(finding(&answer, FailureKind::Cut).warnings.concat().contains("Sessions expire"));
}

#[test]
fn the_clients_deadline_decides_how_long_etcd_pauses() {
    for (deadline, real_median) in [("300", 1_392), ("1000", 2_103), ("30000", 7_290)] {
        let answer = report(&form(System::Etcd, &[1, 1, 1], &[(TimeField::Deadline, deadline)])).answer;
        for kind in [FailureKind::Site, FailureKind::DarkSite, FailureKind::IsolatedSite] {
            assert_near(finding(&answer, kind).leader_lost, real_median);
        }
        assert_near(finding(&answer, FailureKind::Server).otherwise, 0);
        assert_eq!(finding(&answer, FailureKind::Cut).remark, "It causes no election");
        assert!(answer.findings.iter().all(|finding| finding.better_layout.is_none()) && answer.warnings.is_empty());
    }
}

#[test]
fn a_cut_that_stops_the_cluster_is_not_said_to_spare_it_an_election() {
    let answer = report(&form(System::Ensemble, &[2, 2], &[])).answer;
    let cut = finding(&answer, FailureKind::Cut);
    assert_eq!((cut.goes_on(), cut.remark.as_str()), (false, ""));
}

#[test]
fn without_pre_vote_a_returning_site_causes_an_election() {
    let remark = |has_pre_vote| {
        let mut form = form(System::Etcd, &[1, 1, 1], &[]);
        form.has_pre_vote = has_pre_vote;
        finding(&report(&form).answer, FailureKind::ReturningSite).remark.clone()
    };
    assert_eq!(remark(true), "It causes no election");
    assert!(remark(false).starts_with("An election in"));
}

#[test]
fn an_answer_warns_of_what_an_operator_should_change() {
    let mut plain = form(System::Other(System::Etcd.protocol()), &[1, 1, 1], &[]);
    (plain.has_pre_vote, plain.has_check_quorum) = (false, false);
    assert!(report(&plain).answer.warnings.concat().contains("caused repeated elections"));
    let mut far = form(System::Etcd, &[1, 1], &[]);
    far.sites[1].round_trips[0] = "150".to_owned();
    let answer = report(&far).answer;
    assert!(
        matches!(&answer.warnings[..], [even, short] if even.contains("even") && short.contains("ten round trips"))
    );
    let text = markdown(&far, &answer, Lang::EN);
    assert!(text.contains("**This cluster stops if it loses east or west.**"), "{text}");
    assert!(text.contains("\n| A site goes dark | Stops |") && text.contains("east ↔ west 150 ms"), "{text}");
}

fn pasted(servers: usize, lines: &str) -> PlanForm {
    let list: String = (1..=servers).map(|id| format!("server.{id}=z{id}:2888:3888\n")).collect();
    config::read(&(list + lines), &PlanForm::default(), Lang::EN).expect(lines).0
}

#[test]
fn groups_are_counted_and_get_no_times() {
    let stopping = |servers, lines| {
        let mut form = pasted(servers, lines);
        form.caveats.has_guessed_sites = false;
        let report = report(&form);
        assert!(report.answer.findings.iter().all(|finding| finding.shown.is_none() && finding.runs == 0));
        assert_eq!(Survey::new(&form.scenario(Lang::EN).expect(lines), 1).err(), Some(PlanError::NotSimulated));
        report.rows.into_iter().filter(|row| !row.goes_on).map(|row| row.failure).collect::<Vec<_>>().join("; ")
    };
    let two = stopping(5, "group.1=1:2:3\ngroup.2=4:5");
    for stops in ["z4’s process dies", "group-1 goes dark", "group-2 goes dark", "group-1 loses its link"] {
        assert!(two.contains(stops) && !two.contains("z1’s process"), "{two}");
    }
    assert_eq!(stopping(9, "group.1=1:2:3\ngroup.2=4:5:6\ngroup.3=7:8:9"), "");
    let uneven = stopping(7, "group.1=1:2:3\ngroup.2=4:5:6\ngroup.3=7");
    assert!(!uneven.contains("in group-1 and of z4") && uneven.contains("in group-1 and of z7"), "{uneven}");
    assert!(!stopping(3, "group.1=1:2\ngroup.2=3\nweight.3=0").contains("group-2 goes dark"));
}

#[test]
fn guessed_sites_and_unmodelled_settings_get_no_verdict_from_a_link() {
    for form in [pasted(2, "oraclePath=/o"), pasted(3, "group.1=1\ngroup.2=2\ngroup.3=3")] {
        assert_eq!(from_worker(&form).get(Lang::ZH).as_ref().err(), Some(&PlanError::NotSimulated.text(Lang::ZH)));
    }
}

#[test]
fn the_list_of_a_member_that_joined_later_gets_no_verdict() {
    for (state, is_refused) in [("existing", true), ("new", false)] {
        let text = format!("etcd --initial-cluster a=http://e1:2380 --initial-cluster-state={state}");
        let (form, _) = config::read(&text, &PlanForm::default(), Lang::EN).expect("a list");
        assert_eq!(form.caveats.withholds_verdict(), is_refused);
        let refusal = crate::ConfiguredCluster::read(&text).expect("a list").refusal();
        assert_eq!(refusal.is_some_and(|text| text.contains("may be incomplete")), is_refused);
    }
}
