//! Black-box tests of the references to captions that `run --strict` checks.
#![cfg(feature = "cli")]

use crate::common::program::*;

const STORY: &str = "paxos 1\ncaption \"One\"\nat 5 caption takeover \"Two\"\n";

/// Returns the line and the text of each problem.
fn problems(name: &str, text: &str) -> Vec<String> {
    let other = format!("```{{.paxos #far}}\n{STORY}```");
    let folder = folder(&format!("tutorial-{name}"), &[(name, text), ("story.paxos", STORY), ("other.md", &other)]);
    let file = format!("{folder}/{name}");
    let ran = run_cli(&["run", "--strict", &file]);
    assert_eq!((ran.status, run_cli(&["run", &folder]).status), (Some(EXPECTATION_FAILED), Some(SUCCESS)), "{ran:?}");
    assert_eq!(run_cli(&["run", "--strict", "--json", &folder]).stderr, ran.stderr);
    ran.stderr.lines().map(|line| line.replace(&format!("{file}:"), "")).collect()
}

#[test]
fn broken_references_in_markdown_fail_and_ordinary_anchors_pass() {
    let text = format!(
        "[a](#failover:2) [b](#failover:takeover) [c](#fn:1) [d](#thm:main) [e](#step:1) `[f](#failover:9)` <b id=\"step:1\">\n\
        [g](#failover:3)\n[h](#failovr:1)\n[i](other.html#far:1) [j](other.md#far:x)\n\n!!! note\n\n    [k][late]\n\n\
        [late]: #failover:late\n\n```paxos\n# embed: id=failover end=caption:9\n{STORY}```\n\
        ```paxos\n# embed: id=failover\n{STORY}```\n"
    );
    let lacks = |caption| format!("the figure has no caption “{caption}”. Its captions are: 1, 2 (takeover).");
    let expected = [
        format!("2: the link “#failover:3” is broken: {}", lacks("3")),
        "3: the link “#failovr:1” is broken: no figure has the id “failovr”. The ids are: failover, failover.".into(),
        format!("4: the link “other.md#far:x” is broken: {}", lacks("x")),
        format!("8: the link “#failover:late” is broken: {}", lacks("late")),
        format!("13: “end” is wrong: {}", lacks("9")),
        "19: the figure on line 13 already has the id “failover”.".into(),
    ];
    assert_eq!(problems("page.md", &text), expected);
}

#[test]
fn a_title_is_no_id() {
    let openers =
        ["title=\"Round #1\"", "title=\"Round #1\"", "[Try #1 again]", "[Try #1 again]", "title='a #b' #last"];
    let blocks: String = openers.iter().map(|words| format!("```paxos {words}\n{STORY}```\n")).collect();
    let found = problems("titles.md", &format!("[a](#last:9)\n\n{blocks}"));
    assert!(matches!(&found[..], [only] if only.contains("no caption “9”")), "{found:?}");
}

#[test]
fn elements_are_checked_with_the_scenarios_that_they_name() {
    let text = "<paxos-playground id=a src=story.paxos moment=caption:3></paxos-playground>\n\
        <paxos-playground id=b link=duel></paxos-playground><a href='#a:takeover'></a><a href='#b:1'></a>\n\
        <a href='#a:none'></a>\n<a href='#b:99'></a>";
    let lines: Vec<_> = problems("page.html", text).iter().map(|problem| problem[..2].to_owned()).collect();
    assert_eq!(lines, ["1:", "3:", "4:"]);
}

#[test]
fn options_that_would_not_work_get_a_note() {
    let text =
        format!("[a](#a:2)\n\n```paxos\n# embed: id=a pin hieght=300 moment=takeover end=caption:1\n{STORY}```\n");
    let ran = run_cli(&["run", "--strict", &folder("tutorial-slips", &[("page.md", &text)])]);
    let notes = ["“hieght” is ignored", "write “caption:takeover”", "Move it above its links", "line 1 leads beyond"];
    assert!(ran.status == Some(SUCCESS) && notes.iter().all(|note| ran.stderr.contains(note)), "{ran:?}");
}
