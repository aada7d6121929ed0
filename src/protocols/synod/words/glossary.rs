//! The technical terms that single-decree Paxos introduces.

use crate::i18n::glossary::{Term, glossary};

pub(crate) const TERMS: &[Term] = glossary![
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
];
