//! Marking a class: honest and edited links, class lists, and the CSV.

use crate::common::tasks::{FOUR_MOVES, TWO_MOVES, act, handed_in, manual, played, question, start, timed};
use paxos_course::mark::{ClassMarker, MAX_ROWS, Mark, MarkError, Outcome, read_class_list, to_csv};
use paxos_engine::sim::Moment;
use paxos_i18n::Lang;
use paxos_session::scenario::link::{RunLink, encode};
use paxos_session::scenario::parse;
use paxos_session::{LinkOptions, Session};
use paxos_table::OpenQuote;
use proptest::prelude::*;

fn marker(task: &str) -> ClassMarker {
    ClassMarker::new(&start(task), Lang::EN).expect("a task")
}

fn marks(task: &str, list: &str) -> Vec<Mark> {
    let marker = marker(task);
    read_class_list(list).expect("a list").iter().map(|row| marker.mark(row)).collect()
}

fn result(task: &str, link: &str) -> (Outcome, Option<usize>) {
    let mark = marks(task, link).remove(0);
    (mark.outcome, mark.moves)
}

/// Returns a link to the text's last branch. It claims that the learner entered no line and played for ever.
fn edited(text: &str) -> String {
    let mut link = RunLink::unplayed(parse(text).expect("a scenario"), 0);
    link.branch = link.scenario.branches.len();
    link.frontiers.fill(Moment::at_tick(1_000_000_000));
    encode(&link).expect("a link")
}

#[test]
fn a_flawed_task_is_refused_in_the_teachers_language() {
    for (lines, reason) in [
        ("ask \"Do it\" moves 1", "没有目标"),
        ("ask \"Do it\" moves 1\nexpect nothing chosen", "就已达成"),
        ("ask \"Which?\"\nanswer \"a\" expect chosen \"a\"\nanswer \"b\" expect chosen \"b\"", "没有一个答案"),
    ] {
        let error = ClassMarker::new(&start(&format!("paxos 1\n{lines}")), Lang::ZH).expect_err("a flaw");
        assert!(error.text(Lang::ZH).contains(reason), "{error:?}");
    }
}

#[test]
fn only_the_shown_branch_counts() {
    let mut session = played(&timed(), "at 150 crash n3");
    act(&mut session, &format!("at 110 cut n1->n3\n{TWO_MOVES}isolate n2")).expect("moves");
    session.undo();
    let all = |session: &Session| session.link(LinkOptions { all_branches: true, here: false }).expect("a link");
    assert_eq!(result(&timed(), &handed_in(&session)), (Outcome::Solved, Some(3)));
    assert_eq!(result(&timed(), &all(&session)), (Outcome::Solved, Some(3)));
    session.show_branch(0);
    assert_eq!(result(&timed(), &all(&session)), (Outcome::Unsolved, Some(1)));
}

#[test]
fn an_edited_link_earns_nothing() {
    let solved = timed().replace("at 400", &format!("{TWO_MOVES}at 400"));
    assert_eq!(result(&timed(), &edited(&solved)), (Outcome::Solved, Some(2)));
    for (text, outcome) in [
        (solved.replace("seed 42", "seed 43"), Outcome::ChangedSettings),
        (solved.replace("crashes 1", "crashes 2"), Outcome::ChangedSettings),
        (solved.replace("at 120 propose", "# "), Outcome::ChangedTask),
        (solved.replace("at 120 propose", "at 110 propose"), Outcome::ChangedTask),
        (solved.replace("expect n1 down", "expect n1 up"), Outcome::ChangedTask),
        (timed().replace("at 100 ask", "# ").replace("expect", "run 0 # "), Outcome::Unsolved),
        (solved.replace("at 10 fire", "cut n1->n3\nat 10 fire"), Outcome::RefusedMove),
        (solved.replace("fire n2", "fire n2\ncrash n3"), Outcome::RefusedMove),
        (solved.replace("fire n2", "fire n2\nset latency 1"), Outcome::RefusedMove),
        (solved.replace("at 400", "at 900").replace("at 200", "at 500"), Outcome::RefusedMove),
        (timed() + "at 1000000000 crash n1", Outcome::TooLong),
        (timed() + "branch from 1 at 1000000000\ncrash n1", Outcome::TooLong),
    ] {
        assert_eq!(result(&timed(), &edited(&text)).0, outcome, "{text}");
    }
}

#[test]
fn answers_are_judged_by_the_teachers_text() {
    let answered = |text: &str, answer| {
        let mut session = start(text);
        session.pick(0, answer);
        let mark = marks(&question(), &handed_in(&session)).remove(0);
        (mark.outcome, mark.right_answers())
    };
    assert_eq!(answered(&question(), 0), (Outcome::Solved, Some(1)));
    assert_eq!(answered(&question(), 1), (Outcome::Unsolved, Some(0)));
    assert_eq!(answered(&question(), 9), (Outcome::Unsolved, Some(0)));
    assert_eq!(
        answered(&question().replace("expect chosen \"blue\"", "expect n1 up"), 1),
        (Outcome::Unsolved, Some(0))
    );
    assert_eq!(answered(&question().replace("What is", "What isn’t"), 0), (Outcome::ChangedTask, None));
}

/// Returns each name with `+` or `-`. In `list`, `LINK` and `CODE` solve the task, and `OTHER` is another task.
fn names_and_marks(list: &str) -> String {
    let link = handed_in(&played(&manual(), FOUR_MOVES));
    let code = link.split_once('#').expect("a fragment").1;
    let text = list.replace("LINK", &link).replace("CODE", code).replace("OTHER", &handed_in(&start(&timed())));
    let text = text.replace("TASK", &handed_in(&start(&manual())));
    let row = |mark: &Mark| format!("{}{}", mark.name, if mark.is_solved() { '+' } else { '-' });
    marks(&manual(), &text).iter().map(row).collect::<Vec<_>>().join("|")
}

#[test]
fn lists_are_read_as_teachers_get_them() {
    for (list, expected) in [
        ("s 01  LINK\r\n\r\ns, 02: <LINK> thanks\rCODE s03\ns04\nLINK", "s 01+|s 02+|s03+|s04+"),
        ("name link\ns01,LINK\ns02;LINK\n甲，LINK\n乙：LINK\ns05", "s01+|s02+|甲+|乙+|s05-"),
        ("Timestamp,Email Address,Your name,Link\n3/2/2026 9:15:00,a@example.org,\"s, \"\"1\"\"\",LINK", "s, \"1\"+"),
        ("sep=;\nWeek 3;;\n;;\nFirst name;Last name;URL\ns;01;LINK\ns;02;sorry\n;;LINK", "s 01+|s 02-|(line 7)+"),
        ("序号\t链接\t1、你的姓名\n1\tLINK\t甲", "甲+"),
        ("2026-03-02 09:15,p1.a@example.org,s01,LINK\n2.3.2026,b@example.org,,LINK", "s01+|b@example.org+"),
        ("s01,no link\ns02,LINK", "s01-|s02+"),
        ("Name,Remark,Link\ns01,\"two\nlines\",LINK\ns02,,\"here:\nLINK\"", "s01+|s02+"),
        ("\"s, 01\",LINK\ns\"02,LINK\ns04,#p1.AAAA", "s, 01+|s\"02+|s04-"),
        ("| Student | Link |\n|---|---|\n| s01 | LINK |", "s01+"),
        ("| Student | Link |\n| - | - |\n| s01 | LINK |", "s01+"),
        ("s01,OTHER,LINK\ns02,https://example.org/?url=x%23CODE&data=1", "s01+|s02+"),
        ("s\u{1b}[2J\u{202e}1 LINK", "s [2J 1+"),
        ("s01 OTHER LINK\ns02 LINK OTHER\ns03 OTHER", "s01+|s02+|s03-"),
        ("s, 01 LINK\ns02, LINK\ns03,LINK thanks", "s 01+|s02+|s03+"),
        ("2026-03-02 10:10 AM s01 LINK\n[10:15] s02: LINK\ns03 <c@example.org> LINK", "s01+|s02+|s03+"),
        ("Course name:,Databases,\nWeek,3,\nNo,Name,Link\n1,s01,LINK", "s01+"),
        ("Ann,,did not finish\nBo,b@example.org,LINK", "Ann-|Bo+"),
        ("Ann,late\n2026001,LINK\nBo,LINK", "Ann-|2026001+|Bo+"),
    ] {
        assert_eq!(names_and_marks(list), expected, "{list}");
    }
    assert_eq!(read_class_list("s01,a\n\n\"s02,b\n\"s03,c"), Err(MarkError::OpenQuote(OpenQuote(3))));
    assert_eq!(read_class_list("Name,Link\n,\n"), Err(MarkError::EmptyList));
    assert_eq!(read_class_list(&"s\n".repeat(MAX_ROWS + 1)), Err(MarkError::ListTooLarge));
}

#[test]
fn a_link_never_becomes_part_of_a_name() {
    for list in ["s01 CODE#", "s01 CODE(#2)", "s01 CODE(https://example.org)", "s01 file://a(LINK)"] {
        assert_eq!(names_and_marks(list).trim_end_matches(['+', '-']), "s01", "{list}");
    }
}

#[test]
fn exports_of_forms_give_one_name_for_each_learner() {
    const MOODLE: &str = r#"Identifier,"Full name",Status,"Last modified (submission)","Online text"
"Participant 1","s 01",Submitted,"Monday, 2 March 2026, 10:10 AM","<p style=""top: 0;""><a href=""LINK"">LINK</a></p>"
"Participant 2","s 02","No submission",-,
"Participant 3","s 03",Submitted,"Monday, 2 March 2026, 10:12 AM","<p>Hi, here it is:&nbsp;LINK&nbsp;</p>""#;
    for (list, expected) in [
        (MOODLE, "s 01+|s 02-|s 03+"),
        ("姓,名,用户名,状态,答题 1\n王,伟,ww,完成,LINK", "王 伟+"),
        ("Timestamp,Email Address,Score,Task 1\n3/2/2026 9:15:00,a@example.org,0 / 1,LINK", "a@example.org+"),
        ("Zeitstempel,Wie heißt du?,Lösung\n02.03.2026 10:10:11,s01,?\n02.03.2026 10:10:12,s02,LINK", "s01-|s02+"),
        ("Informazioni cronologiche,Chi sei?,Soluzione\n02/03/2026 10.10.11,s01,LINK", "s01+"),
        ("ID,Email,Name,Wer bist du?,Link\n1,anonymous,,s01,LINK", "s01+"),
        ("Matrikelnummer;Abgabe\n2026001;LINK", "2026001+"),
        ("Nombre,Apellidos,Enlace\nAna,García Pérez,LINK", "Ana García Pérez+"),
        ("Name;Vorname;Link\nLi;Li;LINK", "Li Li+"),
        ("Фамилия,Имя,Ссылка\nИванов,Иван,LINK", "Иванов Иван+"),
        ("Name,First name,Last name,Tutor’s name,Link\nAnn Lee,Ann,Lee,Dr Wu,LINK", "Ann Lee+"),
        ("ID,Name,Name2,Points - Name2,Link\n1,s01,s01,0,LINK\n2,,s02,0,LINK\n3,,,0,LINK", "s01+|s02+|(line 4)+"),
    ] {
        assert_eq!(names_and_marks(list), expected, "{list}");
    }
}

#[test]
fn a_blind_worksheet_is_read_in_any_language() {
    for (titles, learner, date) in [
        (
            "Identifier;Status;Grade;Maximum grade;Last modified;Online text",
            "Participant ",
            "Friday, 6 March 2026, 9:05 AM",
        ),
        (
            "ID;Status;Bewertung;Bestwertung;Zuletzt geändert;Texteingabe",
            "Teilnehmer/in",
            "Freitag, 6. März 2026, 09:05",
        ),
        ("Identifiant;Statut;Note;Note maximale;Modification;Texte", "Participant", "vendredi 6 mars 2026, 09:05"),
        (
            "Tunniste;Tila;Arvosana;Maksimi;Muokattu;Verkkoteksti",
            "Osallistuja ",
            "perjantai 6. maaliskuuta 2026, 09.05",
        ),
        ("标识符;状态;成绩;最高成绩;最后修改;在线文本", "参与者", "2026年03月6日 星期五 09:05"),
    ] {
        let one = format!("{titles}\n{learner}7;none;;20,00;-;\n{learner}8;done;;20,00;{date};<p>LINK</p>");
        assert_eq!(names_and_marks(&one), format!("{learner}7-|{learner}8+"));
        let two = format!("{one}\n{learner}9;late;5,50;20,00;{date};<p>TASK</p>");
        assert_eq!(names_and_marks(&two), format!("{learner}7-|{learner}8+|{learner}9-"));
    }
}

#[test]
fn statuses_dates_and_grades_are_no_part_of_a_name() {
    for (list, expected) in [
        ("Tunniste,Koko nimi,Osoite,Tila,Maksimi,Teksti\nOsallistuja 7,Aino,a@example.org,ok,20.00,LINK", "Aino+"),
        ("Kto,Stan,Kiedy,Praca\nOla,ok,6 marca 2026 09:05,LINK\nJan,ok,7 marca 2026 09:05,LINK", "Ola+|Jan+"),
        ("Assignment name,Anonymous ID,State,Text\nPaxos,x7Kq2,graded,LINK", "x7Kq2+"),
        ("Kandidat,Svar\nKandidat 1,LINK\nKandidat 2,TASK", "Kandidat 1+|Kandidat 2-"),
        ("Kiedy,Kto,Praca\n6.3.2026,Ola,TASK\n7.3.2026,Ola,LINK", "Ola-|Ola+"),
        ("Student,ID,Answer\n    Points Possible,,10\ns01,55,LINK", "s01+"),
        ("Status,Grade,Text\ndone,1.5,<p>LINK</p>", "(line 2)+"),
    ] {
        assert_eq!(names_and_marks(list), expected, "{list}");
    }
}

#[test]
fn the_teachers_link_is_neither_a_learner_nor_a_learners_work() {
    for (list, expected) in [
        ("Name,Question 1,Response 1\ns01,Solve TASK and paste.,LINK\ns02,Solve TASK and paste.,TASK", "s01+|s02-"),
        ("Name,Question 1,Response 1\ns01,Solve TASK,LINK", "s01+"),
        ("Name,Question 1,Response 1,Right answer 1\ns01,TASK,LINK,LINK\ns02,TASK,-,LINK", "s01+|s02-"),
        ("s01 I opened TASK and got LINK", "s01 I opened+"),
        ("Name,Task 1,Task 2\ns01,LINK,OTHER\ns02,LINK,", "s01+|s02+"),
        ("name,id,901: Solve TASK and paste your link,score\ns01,11,LINK,0\ns02,12,,0", "s01+|s02-"),
        ("Name,\"Open this:\nTASK\nThen paste, please\"\ns01,LINK", "s01+"),
        ("Your name,Open TASK and paste\ns01,LINK\ns02,", "s01+|s02-"),
        ("Student,Open TASK and paste\ns01,LINK", "s01+"),
        ("Horodateur,Qui ?,Ouvrez TASK\n02/03/2026 10:10:01,s01,LINK", "s01+"),
        ("Q1,Q2\nYour name,Open TASK\n\"{\"\"ImportId\"\":1}\",\"{\"\"ImportId\"\":2}\"\ns01,LINK", "s01+"),
        ("Zeitstempel;Wer?;Löse TASK\n2.3.2026 10:10;s01;LINK\n2.3.2026 10:11;s02;LINK", "s01+|s02+"),
    ] {
        assert_eq!(names_and_marks(list), expected, "{list}");
    }
    let (task, solved) = (handed_in(&start(&manual())), handed_in(&played(&manual(), FOUR_MOVES)));
    let list = format!("Name,Question,Response\ns01,{task},{solved}\ns02,{task},-\ns03,{task},#p1.AAAA");
    let outcomes: Vec<_> = marks(&manual(), &list).iter().map(|mark| mark.outcome).collect();
    assert_eq!(outcomes, [Outcome::Solved, Outcome::NoLink, Outcome::BrokenLink]);
}

#[test]
fn student_numbers_are_kept() {
    let link = handed_in(&played(&manual(), FOUR_MOVES));
    for (titles, cells, learner) in [
        ("Name,Your student ID", "s01,0042", "s01 (0042)"),
        ("name,id,sis_id", "s01,11,s11", "s01 (s11)"),
        ("1、姓名,2、你的学号", "甲,2026001", "甲 (2026001)"),
        ("ID,Name", "1,s01", "s01"),
        ("Name,SID", "s01,1", "s01 (1)"),
        ("ID,Start time,Name", "7,3/2/26 10:10:01,s01", "s01"),
        ("Student ID", "20261", "20261"),
    ] {
        assert_eq!(marks(&manual(), &format!("{titles},Link\n{cells},{link}"))[0].learner(), learner);
    }
    let namesakes = marks(&manual(), &format!("Name,Student ID,Link\ns01,20261,{link}\ns01,20262,{link}"));
    let csv = to_csv(&marker(&manual()), &namesakes);
    assert!(csv.ends_with(",id\r\ns01,yes,4,4,solved,,,20261\r\ns01,yes,4,4,solved,,,20262\r\n"), "{csv}");
}

#[test]
fn a_repeated_name_is_pointed_out_with_its_line() {
    let link = handed_in(&played(&manual(), FOUR_MOVES));
    let notes: Vec<_> =
        marks(&manual(), &format!("s01,\ns02,{link}\nS01,{link}")).into_iter().map(|it| it.note).collect();
    let repeated = "This name appears more than once; this is line";
    assert_eq!(
        notes,
        [format!("{repeated} 1. This row has no link to a run."), String::new(), format!("{repeated} 3.")]
    );
}

#[test]
fn formulas_stay_text_in_the_csv() {
    let link = handed_in(&played(&manual(), FOUR_MOVES));
    for (name, cell) in [("=1+1", "'=1+1"), ("@A1", "'@A1"), ("-f(\"a\",1)", "\"'-f(\"\"a\"\",1)\""), ("a;+1", "a;'+1")]
    {
        let csv = to_csv(&marker(&manual()), &marks(&manual(), &format!("{name}\t{link}")));
        assert_eq!(
            csv,
            format!("\u{feff}name,solved,moves,moves_allowed,outcome,note,email\r\n{cell},yes,4,4,solved,,\r\n")
        );
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(128))]

    /// The ticks lie around the teacher's lines, where moves and undo retime the script.
    #[test]
    fn the_mark_agrees_with_what_the_learner_saw(
        end in prop::sample::select(vec!["at 400 expect", "run 280\nexpect"]),
        steps in prop::collection::vec((
            prop::sample::select(vec!["", "", "at 100 ", "at 120 ", "at 120+1 ", "at 200 ", "at 230 "]),
            prop::sample::select(vec!["crash n1", "fire n2", TWO_MOVES, "cut n1->n3", "heal", "undo", "redo", "play"]),
        ), 0..10),
    ) {
        let task = timed().replace("at 400 expect", end);
        let mut session = start(&task);
        for (at, step) in steps {
            match step {
                "undo" => _ = session.undo(),
                "redo" => _ = session.redo(),
                "play" => _ = session.play_to(300),
                TWO_MOVES => _ = act(&mut session, step),
                _ => _ = act(&mut session, &format!("{at}{step}")),
            }
        }
        let link = handed_in(&session);
        session.play_to(500);
        let seen = session.exercise().expect("an exercise");
        let outcome = if seen.solved { Outcome::Solved } else { Outcome::Unsolved };
        prop_assert_eq!(result(&task, &link), (outcome, Some(seen.moves.len())), "{}", session.text(false));
    }

    #[test]
    fn a_garbled_row_leaves_the_other_rows_alone(garbage in "([\",;\t #：甲a@]|p1\\.|://){0,12}") {
        let link = handed_in(&played(&manual(), FOUR_MOVES));
        let list = format!("s01,{link}\n{garbage}\ns02,{link}");
        prop_assume!(read_class_list(&list) != Err(MarkError::OpenQuote(OpenQuote(2))));
        let all = marks(&manual(), &list);
        let solved: Vec<_> = all.iter().filter(|mark| mark.is_solved()).map(|mark| mark.name.as_str()).collect();
        prop_assert_eq!(solved, ["s01", "s02"]);
    }
}
