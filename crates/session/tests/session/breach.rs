//! Tests of the commands that lead up to a violation.

use paxos_engine::sim::Command;
use paxos_engine::world::Property;
use paxos_session::Session;
use paxos_session::scenario::parse;
use paxos_session::views::breach::LeadUp;

const WIPE: &str = "propose n1 \"blue\"\ndeliver n1->n2 prepare 1.n1\ndeliver n2->n1 promise 1.n1\n\
    deliver n1->n2 accept 1.n1\nwipe n2\npropose n3 \"green\"\ndeliver n3->n2 prepare 1.n3\n\
    deliver n2->n3 promise 1.n3\ndeliver n3->n2 accept 1.n3\ncrash n1";

fn played(body: &str) -> Session {
    let mut session = Session::new(parse(&format!("paxos 1\nmanual\n{body}")).expect("a scenario"));
    while session.step() {}
    session
}

fn commands(session: &Session, lines: &str) -> Vec<Command> {
    session.parse_moves(lines).expect("moves").into_iter().map(|(_, command)| command).collect()
}

#[test]
fn a_long_list_omits_deliveries_and_ends_with_the_violation() {
    let session = played(WIPE);
    let listed = commands(&session, "propose n1 \"blue\"\nwipe n2\npropose n3 \"green\"");
    assert_eq!(
        LeadUp::of(&session, Property::Agreement, None),
        Some(LeadUp { is_by_user: false, listed, misstep: None, omitted: 6, start: 0 })
    );
    assert_eq!(LeadUp::of(&session, Property::Validity, None), None);
    let traced = LeadUp::of(&session, Property::Agreement, Some(1)).expect("a violation");
    assert!(traced.misstep == Some(0) && matches!(traced.listed[..], [Command::Deliver { .. }, _]));
}

#[test]
fn the_commands_of_the_user_replace_those_of_the_scenario() {
    let (written, own) = WIPE.split_at(WIPE.find("wipe").expect("a wipe"));
    let mut session = played(written);
    let own = commands(&session, own);
    for command in &own {
        session.execute(command.clone()).expect("a possible command");
    }
    let expected = LeadUp { is_by_user: true, listed: own[..5].to_vec(), misstep: None, omitted: 0, start: 4 };
    assert_eq!(LeadUp::of(&session, Property::Agreement, None), Some(expected));
}
