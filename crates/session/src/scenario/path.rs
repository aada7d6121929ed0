//! The learning path: gallery scenarios that lead from single-decree Paxos to logs, Zab and ZooKeeper. Each answers a
//! question that the previous one raises.

use super::gallery::{GalleryEntry, gallery};

#[derive(Clone, Copy, Debug)]
pub struct PathStep {
    /// The name of a gallery entry.
    pub name: &'static str,
    /// The question that the scenario answers, in English and Chinese.
    pub question: [&'static str; 2],
}

pub const PATH: [PathStep; 14] = [
    PathStep { name: "first-run", question: ["How do three servers agree?", "三台服务器怎样达成一致？"] },
    PathStep {
        name: "no-quorum", question: ["Why not let one server decide?", "为什么不让一台服务器决定？"]
    },
    PathStep { name: "minority", question: ["Why does it take a majority?", "为什么需要超过半数？"] },
    PathStep {
        name: "value-adoption", question: ["Why propose what somebody else wants?", "为什么要提出别人的值？"]
    },
    PathStep { name: "duel", question: ["Can it go on for ever?", "会不会永无结果？"] },
    PathStep { name: "recovery", question: ["What if servers crash?", "服务器崩溃了怎么办？"] },
    PathStep {
        name: "log-steady",
        question: ["How do many commands follow from one decision?", "怎样从一个决议得到许多命令？"],
    },
    PathStep {
        name: "log-leader-during", question: ["What if the leader is lost halfway?", "领导者中途失联怎么办？"]
    },
    PathStep { name: "zab-broadcast", question: ["How does ZooKeeper do it?", "ZooKeeper 是怎样做的？"] },
    PathStep {
        name: "log-dependent", question: ["Why does ZooKeeper not use Paxos?", "ZooKeeper 为什么不用 Paxos？"]
    },
    PathStep { name: "zk-write", question: ["What does a program see?", "程序看到的是什么？"] },
    PathStep { name: "zk-stale-read", question: ["Is a read up to date?", "读到的是最新的吗？"] },
    PathStep { name: "zk-lock", question: ["How do programs take turns?", "程序怎样轮流？"] },
    PathStep { name: "zk-fencing", question: ["Can I rely on a lock?", "锁靠得住吗？"] },
];

impl PathStep {
    pub fn entry(&self) -> Option<&'static GalleryEntry> {
        gallery().iter().find(|entry| entry.name == self.name)
    }
}

/// Returns the step that follows the named one. After the last step, returns the first unfinished one.
pub fn next_step(from: &str, finished: &[&str]) -> Option<&'static PathStep> {
    let index = PATH.iter().position(|step| step.name == from)?;
    let is_open = |step: &&PathStep| step.name != from && !finished.contains(&step.name);
    PATH.get(index + 1).or_else(|| PATH.iter().find(is_open))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_step_is_a_scenario_of_the_gallery() {
        for step in &PATH {
            assert!(step.entry().is_some(), "{}", step.name);
        }
        assert_eq!(PATH[0].name, gallery()[0].name, "the path starts with the opening scenario");
    }

    #[test]
    fn next_step_advances_and_then_returns_to_unfinished_steps() {
        let next = |from: &str, finished: &[&str]| next_step(from, finished).map(|step| step.name);
        let all = PATH.map(|step| step.name);
        for pair in all.windows(2) {
            assert_eq!([next(pair[0], &[]), next(pair[0], &all)], [Some(pair[1]); 2]);
        }
        assert_eq!(next("zk-fencing", &["first-run"]), Some("no-quorum"));
        assert_eq!((next("zk-fencing", &all), next("duplicate", &[])), (None, None));
    }
}
