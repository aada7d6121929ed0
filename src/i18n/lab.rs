//! Texts for the bug lab.

use super::Lang;
use super::fill::catalogue;
use super::protocol::Names;
use crate::engine::node::Variant;
use crate::protocols::{ProtocolName, with_protocol};

#[doc(hidden)]
pub use crate::compat::i18n_lab::*;

catalogue! {
    /// Labels for the mistakes and quorum sizes of a run.
    pub struct LabLabels {
        mistakes: "{count:With a mistake|With # mistakes}: {names}" | "{count:含错误|含 # 个错误}：{names}",
        mistakes_on: "Mistakes switched on: {count}." | "打开的错误：{count} 个。",
        plain_lock: "With a plain lock: {names}" | "使用普通的锁：{names}",
        plain_lock_on: "Locks do not fence writes." | "锁不为写入加防护。",
        mistake: "the mistake “{name}”" | "错误“{name}”",
        quorums: "Quorums {phase1} and {phase2}" | "法定人数 {phase1} 与 {phase2}",
        quorums_on: "Quorums: {phase1} and {phase2}." | "法定人数：{phase1} 与 {phase2}。",
        quorums_meet: "{phase1} + {phase2} is more than {nodes}, so every quorum of promises shares a node with every quorum of votes. That is all it takes (Flexible Paxos)." | "{phase1} + {phase2} 大于 {nodes}，所以两个阶段中达到法定人数的节点必有交集。这就足够了（Flexible Paxos）。",
        quorums_apart: "{phase1} + {phase2} is no more than {nodes}: a quorum that votes need not share a node with the one that promises later. Agreement may break." | "{phase1} + {phase2} 不超过 {nodes}：投票的节点与后来承诺的节点即使都达到法定人数，也未必有交集，一致性可能被破坏。",
    }
}

catalogue! {
    /// Texts for the bug lab's dialog.
    pub struct LabDialogWords {
        about: "Mistakes that people made, in articles and in programs. Switch some on, and the run begins anew with them; its commands, network and seed stay the same. Not every mistake does harm in every cluster: guess, then check." | "人们在文章和程序中犯过的错误。打开一些，运行便从头开始，命令、网络与种子不变。错误并非在每个集群中都有害：先猜，再检查。",
        captions: "The run’s captions were written without them." | "原有的解说没有考虑这些错误。",

        rivals: "Also, at the start: {list}" | "另外，在开始时：{list}",
        rival: "{node} proposes “{value}”" | "{node} 提出“{value}”",
        rivals_about: "It takes two values to disagree, and this run proposes fewer." | "至少有两个值才可能出现分歧，而此次运行提出的不足两个。",

        quorums: "How many are enough" | "多少个才够",
        disk: "What is not written" | "不写入磁盘",
        value: "Which value is proposed" | "提出哪个值",
        acceptor: "What an acceptor does" | "接受者怎么做",
        count: "What is counted" | "如何计数",
        ballot: "Which ballot is begun" | "启用哪个提案编号",
        primary: "What a leader leaves out" | "领导者省去什么",
        hasty: "What a leader does too early" | "领导者过早做什么",
        lease: "How long a lease counts" | "租约算多久",
        command: "How often a command is done" | "命令执行几次",
        learner: "What a follower takes, or keeps" | "跟随者接受或保留什么",
        sessions: "What becomes of sessions" | "如何对待会话",
        programs: "What clients do" | "客户端怎么做",

        promises_needed: "Promises needed (Q1)" | "需要的承诺数（Q1）",
        votes_needed: "Votes needed (Q2)" | "需要的票数（Q2）",
        wrong_size: "A whole number from 1 to {nodes}." | "请输入 1 到 {nodes} 的整数。",
        half_says: "“{half}” says how many." | "数目由“{half}”规定。",
        half_says_already: "“{half}” says already how many: leave {majority} in both fields, or switch it off." | "“{half}”已规定了数目：请在两处都填 {majority}，或关闭它。",

        run_mistake: "Run with this mistake" | "带着这个错误运行",
        run_mistakes: "Run with these mistakes" | "带着这些错误运行",
        run_quorums: "Run with these quorums" | "按这样的法定人数运行",
        run_plain: "Run without mistakes" | "不带错误运行",
        run_plain_lock: "Run with a plain lock" | "用普通的锁运行",
        check: "Guess, then check…" | "先猜，再检查……",
        none: "Switch all off" | "全部关闭",
        to_lab: "Switch on a mistake…" | "打开一个错误……",
    }
}

/// Returns a mistake's short name.
pub fn variant_name(lang: Lang, variant: Variant) -> &'static str {
    name_and_origin(lang, variant).0
}

/// Returns a sentence about a mistake's origin.
pub fn variant_about(lang: Lang, variant: Variant) -> &'static str {
    name_and_origin(lang, variant).1
}

fn name_and_origin(lang: Lang, variant: Variant) -> (&'static str, &'static str) {
    let words_in = |protocol| with_protocol!(protocol, P => <P as Names>::mistake(variant, lang));
    ProtocolName::ALL.into_iter().find_map(words_in).unwrap_or((variant.word(), ""))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_mistake_has_a_unique_short_name() {
        for lang in Lang::ALL {
            let names: std::collections::BTreeSet<_> =
                Variant::ALL.into_iter().map(|variant| variant_name(lang, variant)).collect();
            assert!(Variant::ALL.into_iter().all(|variant| !variant_about(lang, variant).is_empty()));
            assert_eq!(names.len(), Variant::ALL.len());
            assert!(names.iter().all(|name| name.chars().count() <= 32), "{names:?}");
        }
    }
}
