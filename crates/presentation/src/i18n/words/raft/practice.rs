//! The texts of Raft's practice cards: the misconceptions and the two kinds of card.

use crate::i18n::fill::catalogue;

catalogue! {
    pub(crate) struct RaftPracticeWords {
        longer_wins: "A long log can make up for an old last term" | "日志够长，就能弥补最后任期较旧",
        anybody_wins: "A server can win whatever its log" | "不管日志如何，服务器都能当选",
        only_newest_wins: "Only the newest log can win" | "只有最新的日志才能当选",
        any_term_counts: "A follower obeys a leader of any term" | "跟随者服从任何任期的领导者",
        no_check: "A follower accepts without checking the entry before" | "跟随者不检查前一个条目就接受",
        keeps_tail: "The entries after a conflict stay" | "冲突之后的条目会保留",
        never_deletes: "A follower never gives up an entry" | "跟随者从不放弃已有的条目",
        always_deletes: "Every append deletes what comes after it" | "每个追加请求都会删除它之后的条目",
        election_question: "Here are five Raft logs. Pick every server that could win the next election." | "下面是五份 Raft 日志。选出所有可能赢得下一次选举的服务器。",
        election_legend: "Each box is an entry, and its number is its term. A winner needs three votes, counting its own." | "每个方格是一个条目，数字是它的任期。当选需要三票，自己的一票也算。",
        election_reason: "A server can win if at least two other logs are no newer than its own." | "只要另有至少两份日志不比它的新，这台服务器就可能当选。",
        all_vote: "Could win. All would vote for it." | "可能当选。所有服务器都会投给它。",
        some_vote: "Could win. {nodes} would vote for it." | "可能当选。{nodes} 会投给它。",
        few_vote: "Can’t win. Only {nodes} would vote for it." | "无法当选。只有 {nodes} 会投给它。",
        none_votes: "Can’t win. Every other log is newer." | "无法当选。其他日志都比它新。",
        wins: "{node} has a majority, and leads term {term}." | "{node} 得到了多数票，成为任期 {term} 的领导者。",
        loses: "Everyone has answered, and {node} has no majority in term {term}." | "所有服务器都已答复，{node} 在任期 {term} 没有得到多数票。",
        append_question: "{node} receives this append. What does it do?" | "{node} 收到这个追加请求。它会怎么做？",
        append_legend: "Each box is an entry, and its number is its term. The small number below it is its slot." | "每个方格是一个条目，数字是它的任期，下方的小数字是它的槽位。",
        in_term: "is in term {term}, and has this log:" | "处于任期 {term}，日志如下：",
        append: "sends this in term {term}. The entry before it is slot {slot}, with term {previous}." | "在任期 {term} 发来以下条目。前一个条目是槽位 {slot}，任期为 {previous}。",
        accepts: "It accepts. Its log is then:" | "接受。之后的日志是：",
        rejects: "It refuses the append." | "拒绝这个追加请求。",
        has_accepted: "{node} has accepted the append. Its entries have the terms {log}." | "{node} 接受了追加请求。它各条目的任期是 {log}。",
        has_rejected: "{node} has refused the append. Its entries still have the terms {log}." | "{node} 拒绝了追加请求。它各条目的任期仍是 {log}。",
        because_term: "The append is from term {term}, and {node} is already in term {own}." | "追加请求来自任期 {term}，而 {node} 已经进入任期 {own}。",
        because_short: "{node} has no entry in slot {slot}." | "{node} 的槽位 {slot} 上没有条目。",
        because_other: "{node}’s entry in slot {slot} has term {found}, and the append expects {previous}." | "{node} 槽位 {slot} 上的条目任期是 {found}，而追加请求要求的是 {previous}。",
        because_conflict: "Slot {slot} matches, and slot {conflict} conflicts. So {node} deletes its entries from slot {conflict} on." | "槽位 {slot} 相符，槽位 {conflict} 冲突，所以 {node} 删除从槽位 {conflict} 起的条目。",
        because_new: "Slot {slot} matches, and nothing conflicts. {node} adds what it lacks." | "槽位 {slot} 相符，也没有冲突。{node} 补上自己缺少的条目。",
        because_known: "Slot {slot} matches, and {node} already has what the append carries. Nothing conflicts, so nothing goes." | "槽位 {slot} 相符，请求中的条目 {node} 也都已经有了。没有冲突，所以什么都不删。",
    }
}
