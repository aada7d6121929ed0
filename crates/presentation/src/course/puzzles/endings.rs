//! What follows the last puzzle of each protocol: three takeaways, each with the puzzle that shows it.

use super::{PUZZLES, Puzzle};
use crate::course::Translated;
use paxos_session::Session;
use paxos_session::scenario::parse;

#[derive(PartialEq, Eq, Debug)]
pub struct Ending {
    pub group: u8,
    pub title: Translated,
    pub headline: Translated,
    pub takeaways: [Takeaway; 3],
}

#[derive(PartialEq, Eq, Debug)]
pub struct Takeaway {
    puzzle: &'static str,
    /// The edits that its small picture shows. An impossible puzzle has none.
    solution: &'static str,
    pub text: Translated,
}

const fn takeaway(puzzle: &'static str, solution: &'static str, en: &'static str, zh: &'static str) -> Takeaway {
    Takeaway { puzzle, solution, text: Translated { en, zh } }
}

pub const ENDINGS: [Ending; 3] = [
    Ending {
        group: 1,
        title: Translated { en: "The Paxos puzzles", zh: "Paxos 谜题" },
        headline: Translated {
            en: "You found out what Paxos survives, and what breaks it.",
            zh: "你弄清了 Paxos 经得起什么，又会被什么破坏。",
        },
        takeaways: [
            takeaway(
                "two-to-one",
                "lose n1->n2 accept",
                "**One vote decides nothing.** It takes two of the three.",
                "**一票什么也决定不了。**三票中要有两票才行。",
            ),
            takeaway(
                "overturn",
                "",
                "**A chosen value stays,** despite drops and restarts.",
                "**选定的值不会变，**丢消息和重启都动摇不了它。",
            ),
            takeaway(
                "blank-disk",
                "at 105 wipe n2",
                "**One wiped disk** can make Paxos choose twice.",
                "**清空一块磁盘，**就可能让 Paxos 选定两个值。",
            ),
        ],
    },
    Ending {
        group: 2,
        title: Translated { en: "The Raft puzzles", zh: "Raft 谜题" },
        headline: Translated {
            en: "You found out who may lead in Raft, and when an entry is safe.",
            zh: "你弄清了在 Raft 中谁能当领导者，条目何时才算安全。",
        },
        takeaways: [
            takeaway(
                "two-leaders",
                "lose n2->n1 requestvote\nlose n2->n1 append slot 1",
                "**Two servers can lead at once,** but never in one term.",
                "**两台服务器可以同时领导，**但绝不会在同一个任期。",
            ),
            takeaway(
                "figure-8",
                "lose n2->n1 appended slot 1",
                "**Copies alone do not commit** an entry from an older term.",
                "**光有副本还不够，**较早任期的条目不会因此提交。",
            ),
            takeaway(
                "one-message",
                "delay n3->n2 requestvote #2 by 40",
                "**The leader’s own entry** commits all before it.",
                "**领导者自己的条目**会带着之前的条目一起提交。",
            ),
        ],
    },
    Ending {
        group: 3,
        title: Translated { en: "The ZooKeeper puzzles", zh: "ZooKeeper 谜题" },
        headline: Translated {
            en: "You found out what ZooKeeper promises, and what a client cannot know.",
            zh: "你弄清了 ZooKeeper 保证什么，客户端又无从知道什么。",
        },
        takeaways: [
            takeaway(
                "back-in-time",
                "delay c1->n1 request by 100\ndelay n3->n2 commit slot 5 by 100",
                "**A read asks one server,** so its answer can be old.",
                "**读取只问一台服务器，**所以答案可能是旧的。",
            ),
            takeaway(
                "same-error",
                "lose c2->n2 request\nlose n1->c1 reply",
                "**ConnectionLoss means maybe.** The write may have happened.",
                "**ConnectionLoss 意味着结果未知，**写入可能已经发生。",
            ),
            takeaway(
                "two-holders",
                "at 660 pause c1 1500",
                "**A frozen client notices nothing,** and still trusts its lock.",
                "**被冻结的客户端毫无察觉，**仍然相信自己持有锁。",
            ),
        ],
    },
];

impl Ending {
    pub fn puzzles(&self) -> impl Iterator<Item = &'static Puzzle> + Clone + use<> {
        let group = self.group;
        PUZZLES.iter().filter(move |puzzle| puzzle.group == group)
    }

    /// Returns the number of the group's last puzzle.
    pub fn last_number(&self) -> usize {
        PUZZLES.iter().take_while(|puzzle| puzzle.group <= self.group).count()
    }
}

impl Takeaway {
    pub fn puzzle(&self) -> &'static Puzzle {
        Puzzle::named(self.puzzle).expect("each takeaway names a puzzle")
    }

    /// Returns the puzzle's run, with its solution if the player has found one.
    pub fn run(&self, is_solved: bool) -> Option<Session> {
        let run = Session::new(parse(self.puzzle().text()).ok()?);
        if !is_solved || self.solution.is_empty() {
            return Some(run);
        }
        let edits = run.parse_moves(self.solution)?;
        run.with_edits(&edits).ok()
    }
}
