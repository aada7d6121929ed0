//! Short definitions of technical terms, which the page offers wherever a term appears.

use super::Lang;

/// A glossary entry.
#[derive(Debug)]
pub struct Term {
    /// The English spellings, longest first. Lowercase letters also match uppercase ones.
    en_forms: &'static [&'static str],
    /// The Chinese spellings.
    zh_forms: &'static [&'static str],
    en: &'static str,
    zh: &'static str,
}

impl Term {
    /// Returns the spellings to look for in texts of this language.
    pub fn forms(&self, lang: Lang) -> &'static [&'static str] {
        lang.pick(self.en_forms, self.zh_forms)
    }

    /// Returns the definition.
    pub fn meaning(&self, lang: Lang) -> &'static str {
        lang.pick(self.en, self.zh)
    }
}

macro_rules! glossary {
    ($([$($en_form:literal),+] [$($zh_form:literal),+] $en:literal | $zh:literal,)*) => {
        &[$(Term { en_forms: &[$($en_form),+], zh_forms: &[$($zh_form),+], en: $en, zh: $zh }),*]
    };
}

/// All terms. If one term contains another, the longer one comes first.
pub const GLOSSARY: &[Term] = glossary![
    ["ballots", "ballot"] ["提案编号", "编号"]
        "One numbered attempt to get a value chosen. 2.n3 is the second round of node n3; the higher number counts for more."
        | "争取选定一个值的一次尝试，以编号区分。2.n3 是节点 n3 的第 2 轮；编号越高，越优先。",
    ["quorums", "quorum", "majority"] ["法定人数", "多数派"]
        "Enough nodes to decide, normally a majority: more than half. Two majorities always share a node, which carries a decision from one to the other."
        | "足以作出决定的节点数，通常是多数派，即超过半数。任何两个多数派都有共同的节点，由它把决定从一方带到另一方。",
    ["1a"] ["1a"]
        "Phase 1a, prepare: a proposer begins a ballot and asks every node to promise it."
        | "阶段 1a，准备：提案者启用一个提案编号，请每个节点承诺。",
    ["1b"] ["1b"]
        "Phase 1b, promise: a node takes part in no lower ballot any more, and tells what it has voted for."
        | "阶段 1b，承诺：节点不再参与编号更低的提案，并报告自己投过的票。",
    ["2a"] ["2a"]
        "Phase 2a, accept: with promises from a quorum, the proposer asks every node to vote for one value."
        | "阶段 2a，接受请求：得到法定人数的承诺后，提案者请每个节点投票给一个值。",
    ["2b"] ["2b"]
        "Phase 2b, accepted: a node votes, unless it has promised a higher ballot."
        | "阶段 2b，接受：节点投票，除非它已承诺更高的提案编号。",
    ["prepares", "prepare"] ["准备请求", "准备"]
        "In Paxos, the first request of a ballot (1a): take part in no lower ballot any more, and tell me what you have voted for."
        | "在 Paxos 中，为一个提案编号发出的第一个请求（1a）：请不再参与编号更低的提案，并报告投过的票。",
    ["promises", "promised", "promise"] ["承诺"]
        "In Paxos, the answer to a prepare (1b): this node takes part in no lower ballot any more. It must be on disk, so that a crash does not undo it."
        | "在 Paxos 中，对准备请求的回答（1b）：该节点不再参与编号更低的提案。承诺必须写入磁盘，崩溃才不会使它失效。",
    ["accept requests", "accept request", "accept"] ["接受请求"]
        "In Paxos, the second request of a ballot (2a): vote for this value."
        | "在 Paxos 中，为一个提案编号发出的第二个请求（2a）：请投票给这个值。",
    ["accepted", "votes", "voted", "vote"] ["投票", "投了票", "投过票"]
        "In Paxos, a node accepts a value in a ballot (2b), and must write that to disk. In a Zab election, a vote names the server that should lead."
        | "在 Paxos 中，节点在某个提案编号中接受一个值（2b），并且必须写入磁盘。在 Zab 的选举中，投票指明应由哪台服务器领导。",
    ["chosen"] ["选定"]
        "A quorum has voted for the value in one ballot, even if nobody knows it yet. Agreement means that no other value is ever chosen in its place."
        | "法定人数的节点在同一个提案编号中投票给这个值，即使还没有人知道。一致性要求同一位置永不选定别的值。",
    ["proposers", "proposer"] ["提案者"]
        "A node that tries to get a value chosen: it begins ballots, and counts promises and votes."
        | "争取让一个值被选定的节点：启用提案编号，清点承诺和投票。",
    ["acceptors", "acceptor"] ["接受者"]
        "A node that promises and votes. It must keep both on its disk."
        | "作出承诺并投票的节点。它必须把两者都保存在磁盘上。",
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
    ["epochs", "epoch"] ["纪元"]
        "One leader’s numbered term under Zab. A server that has accepted an epoch must not follow the leader of an older one."
        | "Zab 中一个领导者的任期，用数字表示。服务器接受一个纪元之后，就不得再跟随更旧纪元的领导者。",
    ["zxids", "zxid"] ["zxid"]
        "The number of a transaction under Zab: its epoch, and its place in that. 2:1 is the first transaction of epoch 2."
        | "Zab 中事务的标识：纪元，加上其中的序号。2:1 是纪元 2 的第一个事务。",
    ["primary"] ["主服务器"]
        "The one server that may broadcast transactions in its epoch."
        | "在一个纪元中唯一可以广播事务的服务器。",
    ["PROPOSALs", "PROPOSAL"] ["PROPOSAL"]
        "The primary sends a transaction: write it to your disk, and answer ACK."
        | "主服务器发出一个事务：请写入磁盘，并回答 ACK。",
    ["ACKs", "ACK"] ["ACK"]
        "“It is on my disk.” The leader may commit a transaction once a quorum has acknowledged it and all before it are committed."
        | "“已写入我的磁盘。”一个事务得到法定人数的确认，且之前的都已提交，领导者就可以提交它。",
    ["COMMIT", "committed"] ["COMMIT", "提交"]
        "The leader declares a transaction final, and servers do it in order. That is safe if a quorum has it on disk and keeps it there."
        | "领导者宣布事务已成定局，各服务器按顺序执行。只要法定人数的服务器已把它写入磁盘且不丢失，这就是安全的。",
    ["NEWLEADER"] ["NEWLEADER"]
        "“You now have the whole history of this epoch.” With a quorum of answers its leader is established."
        | "“你已拥有此纪元的全部历史。”得到法定人数的回答，领导者就确立了。",
    ["UPTODATE"] ["UPTODATE"]
        "“All of that is committed.” The follower does it, and serves clients."
        | "“这些都已提交。”跟随者执行它们，并为客户端服务。",
    ["DIFF"] ["DIFF"]
        "The leader sends a follower only the transactions that it lacks."
        | "领导者只把跟随者缺少的事务发给它。",
    ["TRUNC"] ["TRUNC"]
        "The leader has a follower cut off the end of its log, which the leader lacks or has not committed."
        | "领导者让跟随者截去日志的末尾：这部分领导者没有，或者尚未提交。",
    ["SNAP"] ["SNAP"]
        "The leader sends its whole state: the follower is empty, too far behind, or has a different history."
        | "领导者发送整个状态：跟随者是空的、落后太多，或者历史不同。",
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_term_has_a_short_definition() {
        for term in GLOSSARY {
            for lang in Lang::ALL {
                let text = term.meaning(lang);
                assert!(!text.is_empty() && text.chars().count() <= 150, "{text}");
            }
        }
    }
}
