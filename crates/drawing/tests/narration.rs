//! Checks that the run as text tells what the flow shows, and nothing that it hides.

use crate::common::long::usual_or_long;
use paxos_course::puzzles::PUZZLES;
use paxos_drawing::flow::{Chart, Extent, Narrator, Passage, Wanted, Weight};
use paxos_engine::node::NodeId;
use paxos_engine::sim::Command;
use paxos_i18n::Lang;
use paxos_i18n::naming::entry_name;
use paxos_session::Session;
use paxos_session::chaos::{ChaosConfig, run};
use paxos_session::edits::Edit;
use paxos_session::scenario::{gallery, parse};
use paxos_session::{EventKind, EventView};

fn told(text: &str, lang: Lang, change: impl Fn(&mut Wanted)) -> (Chart, Vec<Passage>) {
    let run = Session::new(parse(text).expect("a scenario"));
    let outline = run.outline();
    let history = outline.history().expect("a short run");
    let start = run.puzzle().map_or(0, |puzzle| puzzle.start);
    let whole = Extent::whole(&outline);
    let mut wanted = Wanted::new(Extent { events: 0..whole.events.end.min(start + 400), ..whole }, lang);
    change(&mut wanted);
    let chart = Chart::new(history, &run.view(), &wanted, None);
    let passages = Narrator::new(&chart, history).passages();
    (chart, passages)
}

fn lines(text: &str, change: impl Fn(&mut Wanted)) -> Vec<String> {
    told(text, Lang::EN, change).1.into_iter().map(|it| format!("{} {}", it.tick, it.text)).collect()
}

#[test]
fn the_first_puzzle_is_told_in_its_plain_words() {
    let expected = [
        "60 n1, n2 and n3 take part.",
        "60 n1 votes for blue. n1 sends “vote blue” to n2.",
        "90 n2 gets “vote blue” from n1. n2 votes for blue. Outcome: blue wins (n1 and n2 voted).",
        "115 n3 wants green. n3 sends “any vote?” to n2.",
        "145 n2 gets “any vote?” from n3. n2 sends “yes, blue” to n3.",
        "175 n3 gets “yes, blue” from n2. n3 gives in: blue. n3 sends “vote blue” to n2.",
        "205 n2 gets “vote blue” from n3.",
        "215 The account ends here.",
    ];
    assert_eq!(lines(PUZZLES[0].text(), |_| ()), expected);
}

#[test]
fn a_run_of_raft_is_told_with_its_votes_and_logs() {
    let text = "paxos 1\nprotocol raft\nlatency 10\ntimeout 4000\nhide heartbeats\nfire n1 election\n\
        at 100 lose n1->n3 append\npropose c1 \"x=1\"\nat 200 crash n1\nfire n3 election\nrun to 230";
    let all = lines(text, |_| ()).join("\n");
    let facts = [
        "n1 stands for election in term 1.",
        "n1 leads term 1.",
        "c1 requests x=1.",
        "The log of n2 is: no-op of term 1, then x=1 of term 1.",
        "Outcome: x=1 is committed (on n1 and n2).",
        "n1 crashes.",
        "(its log has 1 entry, and ends with an entry of term 1)",
    ];
    let mut rest = all.as_str();
    for fact in facts {
        rest = rest.split_once(fact).unwrap_or_else(|| panic!("“{fact}” is missing, or out of order:\n{all}")).1;
    }
    assert!(!lines(text, |wanted| wanted.hides_choices = true).concat().contains("committed"));
}

#[test]
fn the_fate_of_a_write_ends_with_one_full_stop() {
    let example = gallery().iter().find(|entry| entry.name == "raft-leader-crash").expect("an example");
    let all = lines(example.text, |_| ()).join("\n");
    assert!(all.contains("retry.") && !all.contains(".."), "{all}");
}

#[test]
fn every_run_is_told_in_order_with_each_of_its_messages() {
    let texts = PUZZLES.iter().map(|puzzle| puzzle.text()).chain(gallery().iter().step_by(4).map(|entry| entry.text));
    let is_outlined = |text: &&str| Session::new(parse(text).expect("a scenario")).outline().history().is_some();
    for (text, lang) in texts.filter(is_outlined).zip(Lang::ALL.into_iter().cycle()) {
        let (chart, passages) = told(text, lang, |_| ());
        assert!(passages.is_sorted_by_key(|passage| passage.tick), "{text}");
        assert!(
            passages.iter().all(|passage| !passage.text.contains("{node}") && !passage.text.contains("  ")),
            "{text}"
        );
        let drawn = chart.arrows.iter().filter(|arrow| arrow.weight != Weight::Routine).map(|arrow| arrow.id);
        assert!(passages.iter().flat_map(|passage| passage.sent.clone()).eq(drawn), "{text}");
    }
}

#[test]
fn the_captions_are_the_headings() {
    let text = "paxos 1\ncaption \"The **start**.\"\npropose n1 \"blue\"\nrun\ncaption \"A crash.\"\ncrash n2\ncaption \"Over.\"";
    let headed = |change: fn(&mut Wanted)| {
        let passages = told(text, Lang::EN, change).1.into_iter().filter(|it| !it.headings.is_empty());
        Vec::from_iter(
            passages.map(|it| format!("{} {}", it.headings.concat(), it.text.split('.').next().unwrap_or(""))),
        )
    };
    let expected = ["The start. n1 proposes blue", "A crash. n2 crashes", "Over. The account ends here"];
    assert_eq!(headed(|_| ()), expected);
    assert_eq!(headed(|wanted| wanted.extent.hides_rest = true), expected[..2]);
}

/// Returns what an event should make the text say, from the event alone.
fn facts(event: &EventView, is_requested: impl Fn(&str) -> bool) -> Vec<String> {
    let Some(node) = event.node else { return Vec::new() };
    let has = |reason: &str| event.crashed_after.is_none() && format!("{:?}", event.reasons).contains(reason);
    let deeds = [
        (event.what == EventKind::Crashed || event.crashed_after.is_some(), "crashes"),
        (event.what == EventKind::Restarted, "restarts"),
        (has("Election(Campaigns {") || has("MultiPaxos(Began {"), "stands"),
        (has("Election(Leads {") || has("MultiPaxos(Leads {") || has("Established {"), "leads"),
    ];
    let names = event.newly_chosen.iter().map(|(_, vote)| entry_name(Lang::EN, &vote.value));
    let commits = names.filter(|name| is_requested(name)).map(|name| format!("Outcome: {name} is committed"));
    deeds.into_iter().filter(|(is_done, _)| *is_done).map(|(_, deed)| format!("{node} {deed}")).chain(commits).collect()
}

#[test]
fn the_text_has_exactly_the_crashes_elections_and_commits_of_a_random_run() {
    let mut seen = String::new();
    for protocol in ["raft", "multipaxos", "zab"] {
        let config = ChaosConfig::of(&parse(&format!("paxos 1\nprotocol {protocol}\nclients 2")).expect("a scenario"));
        for seed in 0..usual_or_long(10, 200) {
            let session = Session::new(run(&config, seed).script.to_scenario(None));
            let (outline, chart) = (session.outline(), Chart::of_whole(&session, Lang::EN).expect("a short run"));
            let history = outline.history().expect("a short run");
            let (colors, mut slots) = (history.value_colors(), std::collections::BTreeSet::new());
            let mut expected = Vec::new();
            for event in history.events().take(chart.events.end) {
                // A later ballot may choose a slot's value again.
                let mut event = EventView::clone(&event);
                event.newly_chosen.retain(|(slot, _)| slots.insert(*slot));
                let facts = facts(&event, |name| colors.of(name).is_some());
                expected.extend(facts.into_iter().map(|fact| (event.moment.tick, fact)));
            }
            let mut found = Vec::new();
            for Passage { tick, text, .. } in Narrator::new(&chart, history).passages() {
                for sentence in text.split(". ").map(|sentence| sentence.trim_end_matches('.')) {
                    let words = Vec::from_iter(sentence.split(' '));
                    match words[..] {
                        [_, "crashes" | "restarts" | "stands" | "leads", ..] => {
                            found.push((tick, words[..2].join(" ")))
                        }
                        ["Outcome:", _, "is", "committed", ..] => found.push((tick, words[..4].join(" "))),
                        _ => {}
                    }
                }
            }
            [&mut expected, &mut found].into_iter().for_each(|facts| facts.sort());
            assert_eq!(found, expected, "{protocol}, seed {seed}");
            seen.extend(found.into_iter().map(|(_, fact)| fact));
        }
    }
    assert!(["crashes", "restarts", "stands", "leads", "committed"].iter().all(|word| seen.contains(word)));
}

#[test]
fn a_caption_after_an_edit_is_no_heading() {
    let text = "paxos 1\ncaption \"Before\"\npropose n1 \"blue\"\nat 90 caption \"Blue is chosen\"\nrun";
    let mut run = Session::new(parse(text).expect("a scenario"));
    let headings = |run: &Session| {
        let (outline, chart) = (run.outline(), Chart::of_whole(run, Lang::EN).expect("a short run"));
        let passages = Narrator::new(&chart, outline.history().expect("a short run")).passages();
        Vec::from_iter(passages.into_iter().flat_map(|passage| passage.headings))
    };
    assert_eq!(headings(&run), ["Before", "Blue is chosen"]);
    run.edit(&Edit::Add(1, Command::Crash(NodeId::new(3).expect("a server")))).expect("an edit");
    assert_eq!(headings(&run), ["Before"]);
}
