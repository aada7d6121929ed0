//! Texts for the bug lab.

use super::Lang;
use super::fill::catalogue;
use super::protocol::Names;
use paxos_engine::node::Variant;
use paxos_engine::specs::ProtocolName;
use paxos_protocols::with_protocol;

catalogue! {
    /// Labels for the mistakes and quorum sizes of a run.
    pub struct LabLabels {
        mistakes: "{count:With a mistake|With # mistakes}: {names}" | "{count:已启用错误|已启用 # 个错误}：{names}",
        mistakes_on: "Mistakes switched on: {count}." | "已启用 {count} 个错误。",
        plain_lock: "With a plain lock: {names}" | "使用普通的锁：{names}",
        plain_lock_on: "Locks do not fence writes." | "锁不为写入加防护。",
        mistake: "the mistake “{name}”" | "错误“{name}”",
        quorums: "Quorums {phase1} and {phase2}" | "法定人数 {phase1} 与 {phase2}",
        quorums_on: "Quorums: {phase1} and {phase2}." | "法定人数：{phase1} 与 {phase2}。",
        quorums_meet: "{phase1} + {phase2} is more than {nodes}, so every quorum of promises shares a server with every quorum of votes. That overlap is all Paxos needs (Flexible Paxos)." | "{phase1} + {phase2} 大于 {nodes}，所以两个阶段各自达到法定人数的服务器必有交集。Paxos 只需要这一点（Flexible Paxos）。",
        quorums_apart: "{phase1} + {phase2} is no more than {nodes}, so a quorum of promises can miss every server that voted earlier. Agreement may break." | "{phase1} + {phase2} 不超过 {nodes}，所以作出承诺的服务器可能与先前投票的服务器毫无交集，一致性可能被破坏。",
    }
}

catalogue! {
    /// Texts for the bug lab's dialog.
    pub struct LabDialogWords {
        about: "Many of these mistakes come from real articles and programs. Switch some on to restart the run with the same commands, network and seed. Not every mistake breaks every cluster, so guess first, then check." | "这些错误有不少出自真实的文章和程序。启用后，运行会从头开始，命令、网络和种子不变。错误不一定在每个集群中都造成危害：先猜一猜，再检查。",
        captions: "The captions describe the run without these mistakes." | "原有的解说没有考虑这些错误。",

        rivals: "Also, at the start: {list}" | "另外，在开始时：{list}",
        rival: "{node} proposes “{value}”" | "{node} 提出“{value}”",
        rivals_about: "Disagreement needs two different values, and this run proposes fewer than two." | "至少有两个值才可能出现分歧，而此次运行提出的不足两个。",

        quorums: "Quorum sizes" | "法定人数",
        disk: "Skipping disk writes" | "不写入磁盘",
        value: "Picking the value" | "提出哪个值",
        acceptor: "Acceptor rules" | "接受者的规则",
        count: "Counting answers" | "如何计数",
        ballot: "Picking the ballot" | "选用提案编号",
        primary: "Leaders that skip a step" | "领导者遗漏步骤",
        hasty: "Leaders that act too early" | "领导者过早行动",
        lease: "Lease length" | "租约时长",
        command: "Repeated commands" | "重复的命令",
        learner: "Follower rules" | "跟随者的规则",
        sessions: "Session handling" | "会话处理",
        programs: "Client behavior" | "客户端的行为",

        promises_needed: "Promises needed (Q1)" | "需要的承诺数（Q1）",
        votes_needed: "Votes needed (Q2)" | "需要的票数（Q2）",
        wrong_size: "Enter a whole number from 1 to {nodes}." | "请输入 1 到 {nodes} 的整数。",
        half_says: "“{half}” sets the quorum sizes." | "法定人数由“{half}”决定。",
        half_says_already: "“{half}” already sets the quorum sizes. Leave {majority} in both fields, or switch that mistake off." | "“{half}”已决定了法定人数。请在两处都填 {majority}，或关闭这个错误。",

        run_mistake: "Run with this mistake" | "带着这个错误运行",
        run_mistakes: "Run with these mistakes" | "带着这些错误运行",
        run_quorums: "Run with these quorums" | "按这样的法定人数运行",
        run_plain: "Run without mistakes" | "不带错误运行",
        run_plain_lock: "Run with a plain lock" | "用普通的锁运行",
        check: "Guess, then check…" | "先猜，再检查……",
        none: "Switch all off" | "全部关闭",
        to_lab: "Switch on a mistake…" | "启用一个错误……",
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
