//! The editor while it shows only the code, in the playground and in a level.

use super::tab::Tab;
use super::user::{place, screen};
use crate::i18n::Lang;
use crate::page::state::route::Screen;
use crate::page::state::run::ExerciseAction;
use crate::page::state::storage::{Area, Storage};
use crate::page::state::{EditorAction, PageAction, PlaybackAction, RunAction};
use crate::scenario::parse;

pub const LEVEL: &str = "level-02-promise";
pub const DECIDES: &str = "function onRequest(node, value) {\n  node.decide(value);\n}";

impl Tab {
    pub fn coding() -> Self {
        let mut tab = Self::playground();
        tab.send(EditorAction::OpenCode);
        tab
    }

    pub fn type_code(&mut self, code: &str) {
        self.send(EditorAction::TypedCode(code.to_owned()));
        self.idle();
    }

    fn played_code(&self) -> &'static str {
        self.state.session().scenario().settings.code()
    }

    fn code_problems(&self) -> Vec<(u32, String)> {
        let within = self.editor().problems.iter().filter_map(|problem| self.editor().within_code(problem));
        within.map(|problem| (problem.line, problem.text)).collect()
    }
}

#[test]
fn code_opens_an_example_and_the_stage_follows_it() {
    let mut tab = Tab::coding();
    assert!(tab.editor().shows_code && tab.title() == "Write your own node");
    tab.type_code(DECIDES);
    tab.send(PlaybackAction::Step);
    assert!(tab.view().nodes[0].custom().is_some_and(|state| state.decided.is_some()));
    tab.command("crash n2");
    assert_eq!((tab.editor().code().trim_end(), tab.down().as_str()), (DECIDES, "n2"));
    tab.open_editor();
    assert!(!tab.editor().shows_code && tab.editor().text.contains("crash n2"));
}

#[test]
fn a_syntax_error_keeps_the_last_run_and_an_exception_does_not() {
    let mut tab = Tab::coding();
    tab.type_code(DECIDES);
    tab.type_code(&DECIDES.replace("(value)", "(value"));
    assert!(matches!(&tab.code_problems()[..], [(2, text)] if text.starts_with("Syntax error")));
    assert_eq!(tab.played_code(), DECIDES);
    tab.type_code(&DECIDES.replace("decide", "decyde"));
    assert!(matches!(&tab.code_problems()[..], [(2, text)] if text.contains("TypeError")), "{:?}", tab.code_problems());
    assert!(tab.played_code().contains("decyde"));
}

#[test]
fn code_comes_back_after_a_look_at_another_protocol() {
    let mut tab = Tab::coding();
    tab.type_code(DECIDES);
    tab.paste("paxos 1\nprotocol raft");
    assert!(tab.page().editor.is_none());
    tab.send(EditorAction::OpenCode);
    assert_eq!(tab.editor().code().trim_end(), DECIDES);
}

#[test]
fn a_failing_run_hides_older_messages_that_never_arrive_until_the_user_acts() {
    let mut tab = Tab::with_text(
        "paxos 1\nprotocol script\nmanual\npropose n1 \"a\"\npropose n2 \"b\"\ndeliver n1->n3 go\nexpect agreement broken\ncode\n\
         function onRequest(node, value) { node.broadcast({ type: 'go' }); node.decide(value); }",
    );
    let shown = |tab: &Tab| tab.view().messages.iter().map(|it| it.name.to_string()).collect::<Vec<_>>();
    tab.step_to("20+1");
    assert_eq!(shown(&tab), ["n1->n3 go", "n2->n1 go", "n2->n3 go"]);
    tab.command("crash n3");
    assert_eq!(shown(&tab).len(), 4);
}

#[test]
fn a_level_keeps_unfinished_code_until_it_is_reset() {
    let mut tab = Tab::open(&place(LEVEL).href());
    let (start, unfinished) = (tab.editor().code().to_owned(), "function onRequest(node) {");
    tab.type_code(unfinished);
    assert_eq!(tab.storage.get(Area::Local, "paxos-code-1/level-02-promise").as_deref(), Some(unfinished));
    tab.go(&place(LEVEL).next().href());
    assert!(tab.editor().code().contains("function chooseValue") && tab.editor().history.offers() == [false; 2]);
    tab.go(&place(LEVEL).href());
    assert_eq!(tab.editor().code().trim_end(), unfinished);
    tab.send(EditorAction::RestartLevel);
    assert_eq!((tab.editor().code(), tab.storage.get(Area::Local, "paxos-code-1/level-02-promise")), (&*start, None));
    tab.send(RunAction::Undo);
    assert_eq!(tab.storage.get(Area::Local, "paxos-code-1/level-02-promise").as_deref(), Some(unfinished));
}

#[test]
fn comments_follow_the_language_until_the_learner_changes_the_code() {
    let mut tab = Tab::open(&place(LEVEL).href());
    let stored = |tab: &Tab| tab.storage.get(Area::Local, "paxos-code-1/level-02-promise");
    tab.send(PageAction::Lang(Lang::Zh));
    tab.idle();
    assert!(tab.editor().code().contains("// 接受者。") && stored(&tab).is_none());
    let own = format!("{}// Mine.", tab.editor().code());
    tab.type_code(&own);
    tab.send(PageAction::Lang(Lang::En));
    tab.idle();
    assert_eq!((tab.editor().code().trim_end(), stored(&tab).as_ref()), (&*own, Some(&own)));
}

#[test]
fn a_failing_run_plays_within_its_level() {
    let mut tab = Tab::open(&place(LEVEL).href());
    tab.type_code(DECIDES);
    let failing = format!("paxos 1\nprotocol script\nmanual\npropose n1 \"a\"\npropose n2 \"b\"\ncode\n{DECIDES}");
    tab.send(EditorAction::ShowFailure(Some(Box::new(parse(&failing).expect("a scenario")))));
    tab.play();
    assert!(tab.page().screen == screen(LEVEL) && tab.editor().shows_code && tab.view().position == 2);
    tab.send(EditorAction::ShowFailure(None));
    assert!(!tab.view().manual && tab.played_code() == DECIDES);
    tab.send(ExerciseAction::Solved);
    assert!(tab.store.progress().is_done(place(LEVEL)));
    tab.go("#course/two-answers");
    assert!(tab.page().editor.is_none() && tab.page().screen != Screen::Playground);
}
