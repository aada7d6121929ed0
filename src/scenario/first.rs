//! The page's opening scenario, built in code so that the first screen needs neither the parser nor the gallery. A test
//! keeps it equal to the gallery's `first-run`.

use super::{Bilingual, Expectation, Scenario, ScriptLine, Settings, Statement};
use crate::engine::node::{Ballot, Value};
use crate::engine::sim::{Command, Moment, RunLength, Span};

/// Returns the scenario "Three nodes agree".
pub fn first_scenario() -> Scenario {
    let defaults = Settings::defaults(3);
    // The fallback is unreachable, as the test below shows.
    let (&[n1, n2, n3], Ok(value)) = (defaults.proposers.as_slice(), Value::new("value1")) else {
        return Scenario::new(defaults);
    };
    let latency = Span::new(20, 28).unwrap_or(defaults.latency);
    let settings = Settings { proposers: vec![n1], seed: 42, latency, timeout_ticks: 150, ..defaults };
    let mut scenario = Scenario::new(settings);
    scenario.title = both("Three nodes agree", "三个节点达成一致");
    scenario.about = both(
        "Computers fail, and messages between them get lost. Paxos lets them agree on one value all the same, and never on two.",
        "计算机会出故障，它们之间的消息会丢失。Paxos 让它们仍能就一个值达成一致，而且绝不会选出两个。",
    );
    let ballot = Ballot::new(1, n1);
    let learned = |node| expect(Expectation::Learned(node, Some(value.clone())));
    let learned_nothing = |node| expect(Expectation::Learned(node, None));
    let propose = Command::Propose { node: n1, value: value.clone(), crash_after: None };
    scenario.body = vec![
        ScriptLine { at: Some(Moment::default()), what: Statement::Command(propose), line: 0 },
        caption(
            0,
            "Phase 1, prepare: n1 begins ballot 1.n1 and asks everybody to promise it. It promises at once itself.",
            "阶段一，准备：n1 启用提案编号 1.n1，请大家承诺；它自己立即承诺。",
        ),
        expect(Expectation::Leads(n1, Some(ballot))),
        expect(Expectation::Promised(n1, Some(ballot))),
        expect(Expectation::Promised(n2, None)),
        caption(
            20,
            "Promise: n2 takes part in no lower ballot any more. First to the disk, then the answer.",
            "承诺：n2 从此不再参与编号更低的提案。先写入磁盘，再回答。",
        ),
        expect(Expectation::Promised(n2, Some(ballot))),
        caption(
            41,
            "Phase 2, accept: two of three have promised, a quorum. Nobody reports a vote, so n1 asks all to vote for its own value.",
            "阶段二，接受请求：三个节点中已有两个承诺，达到法定人数。没有人报告投过票，n1 便请大家投票给自己的值。",
        ),
        expect(Expectation::Accepted(n1, Some((ballot, value.clone())))),
        expect(Expectation::NothingChosen),
        caption(
            63,
            "Accepted: n2 votes, as n1 has. In this instant “value1” is chosen by a quorum, and nobody knows it yet.",
            "接受：n1 之后，n2 也投了票，达到法定人数。“value1”就在此刻被选定，却还没有人知道。",
        ),
        expect(Expectation::Chosen(value.clone())),
        learned_nothing(n1),
        caption(
            84,
            "n1 hears n2’s vote. Now it knows, and tells the others.",
            "n1 收到 n2 的票，获知决议，并转告其他节点。",
        ),
        learned(n1),
        learned_nothing(n3),
        caption(
            110,
            "All three know. Whatever the network does from here on, no other value can be chosen.",
            "三个节点都知道了。从此无论网络怎样，都不可能再选定别的值。",
        ),
        ScriptLine { at: None, what: Statement::Run(RunLength::Quiet), line: 0 },
        learned(n2),
        learned(n3),
    ];
    scenario
}

fn both(en: &str, zh: &str) -> Bilingual {
    Bilingual { en: Some(en.to_owned()), zh: Some(zh.to_owned()) }
}

/// Builds a caption that appears after the first event of `tick`.
fn caption(tick: u64, en: &str, zh: &str) -> ScriptLine {
    ScriptLine { at: Some(Moment { tick, events: 1 }), what: Statement::Caption(both(en, zh)), line: 0 }
}

fn expect(expectation: Expectation) -> ScriptLine {
    ScriptLine { at: None, what: Statement::Expect(expectation), line: 0 }
}

#[cfg(test)]
mod tests {
    use crate::scenario::{gallery, parse};

    #[test]
    fn the_opening_scenario_equals_the_first_gallery_entry() {
        assert_eq!(super::first_scenario(), parse(gallery()[0].text).expect("the first scenario").without_lines());
    }
}
