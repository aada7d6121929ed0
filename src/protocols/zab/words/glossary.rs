//! The technical terms that Zab introduces.

use crate::i18n::glossary::{Term, glossary};

pub(crate) const TERMS: &[Term] = glossary![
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
