//! The technical terms that Multi-Paxos introduces.

use crate::i18n::glossary::{Term, glossary};

pub(crate) const TERMS: &[Term] = glossary![
    ["slots", "slot"] ["槽位"]
        "A numbered place in the log, for one entry. Multi-Paxos decides each slot by itself."
        | "日志中的一个位置，按序号排列，存放一个条目。Multi-Paxos 对每个槽位单独作决定。",
    ["no-ops", "no-op"] ["空操作"]
        "An entry that does nothing. It fills a place in the log for which no command is left."
        | "什么都不做的条目，用来填补日志中没有命令的位置。",
    ["heartbeats", "heartbeat"] ["心跳"]
        "A regular sign of life. A voter that hears none from its leader for a while starts an election."
        | "定期发出、表示自己还在的消息。投票者一段时间收不到领导者的心跳，就会发起选举。",
    ["lease"] ["租约"]
        "A quorum agrees to support no other leader for a while. Until that time runs out, the leader may answer reads by itself."
        | "法定人数的服务器同意在一段时间内不支持别的领导者。到期之前，领导者可以自行答复读取。",
    ["snapshots", "snapshot"] ["快照"]
        "The state that all entries up to some place have led to. It can replace them, which keeps the log short."
        | "到某个位置为止所有条目所形成的状态。它可以取代这些条目，使日志保持简短。",
];
