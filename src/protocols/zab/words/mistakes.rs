//! The mistakes that Zab introduces.

use crate::engine::node::Variant;
use crate::i18n::Lang;
use crate::i18n::fill::catalogue;

catalogue! {
    /// The name and origin of each mistake.
    pub struct ZabMistakeWords {
        ack_epoch_unwritten: "an epoch not on disk" | "先确认纪元，后写盘",
        ack_epoch_unwritten_who: "An epoch is acknowledged before it is written down: a crash between the two forgets it, and the server takes part in it anew." | "先确认纪元，后写盘：若在两者之间崩溃，服务器就忘了它，会再次加入。",
        commit_without_quorum: "commits without a quorum" | "不足法定人数即提交",
        commit_without_quorum_who: "A primary commits what it alone has: backups are told after the client, as in asynchronous replication." | "主服务器提交只有自己拥有的事务：先答复客户端，再告诉备份，异步复制就是这样。",
        ack_unwritten: "acknowledges before writing" | "先确认，后写盘",
        ack_unwritten_who: "A follower acknowledges a transaction before its disk has it. ZooKeeper with forceSync=no does so, and is fast." | "跟随者先确认事务，后写盘。ZooKeeper 设为 forceSync=no 时就是这样，因而很快。",
        skip_trunc: "keeps what TRUNC cuts off" | "不理会 TRUNC",
        skip_trunc_who: "A learner keeps what it is told to cut off: what nobody committed stays in its history." | "学习者保留应当截去的内容：没有人提交过的事务留在它的历史里。",
        active_unsynchronized: "active before it is in sync" | "未同步就开始广播",
        active_unsynchronized_who: "A leader broadcasts as soon as a quorum is in its epoch, before any has its history: as if phase 2 were optional." | "法定人数的服务器一加入纪元，领导者就开始广播，而它们还没有领导者的历史：以为第二阶段可有可无。",
        old_epoch_proposal: "takes an old leader’s proposals" | "接受旧领导者的提案",
        old_epoch_proposal_who: "A follower that has left a leader keeps the connection, and takes its proposals whatever their epoch." | "跟随者离开领导者后仍保留连接，不论纪元如何，都接受它的提案。",
        forget_late_joiner: "forgets who is about to join" | "遗漏正在加入者",
        forget_late_joiner_who: "Proposals skip a follower that was sent the history and has yet to acknowledge it: a slip that the authors of ZooKeeper’s specification list." | "已收到历史但尚未确认的跟随者，得不到新的提案：ZooKeeper 规约的作者列出的疏漏之一。",
        epoch_first: "writes the epoch first" | "先写纪元",
        epoch_first_who: "A learner notes that its history is of the new epoch, and only then writes that history: ZOOKEEPER-4643. A crash between the two leaves an old history that passes for a new one." | "学习者先记下自己的历史属于新纪元，然后才写入这段历史：ZOOKEEPER-4643。若在两者之间崩溃，旧历史就会冒充新历史。",
        snapshot_in_memory: "a snapshot in memory only" | "快照只在内存中",
        snapshot_in_memory_who: "A learner takes over the leader’s snapshot, and says that it has it before any disk does." | "学习者采用领导者的快照，还没有写入磁盘就说自己已经有了。",
    }
}

#[inline(never)]
pub(crate) fn mistake_words(variant: Variant, lang: Lang) -> Option<(&'static str, &'static str)> {
    let words = ZabMistakeWords::of(lang);
    Some(match variant {
        Variant::AckEpochUnwritten => (words.ack_epoch_unwritten, words.ack_epoch_unwritten_who),
        Variant::CommitWithoutQuorum => (words.commit_without_quorum, words.commit_without_quorum_who),
        Variant::AckUnwritten => (words.ack_unwritten, words.ack_unwritten_who),
        Variant::SkipTrunc => (words.skip_trunc, words.skip_trunc_who),
        Variant::ActiveUnsynchronized => (words.active_unsynchronized, words.active_unsynchronized_who),
        Variant::OldEpochProposal => (words.old_epoch_proposal, words.old_epoch_proposal_who),
        Variant::ForgetLateJoiner => (words.forget_late_joiner, words.forget_late_joiner_who),
        Variant::EpochFirst => (words.epoch_first, words.epoch_first_who),
        Variant::SnapshotInMemory => (words.snapshot_in_memory, words.snapshot_in_memory_who),
        _ => return None,
    })
}
