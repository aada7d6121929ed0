//! The mistakes that ZooKeeper introduces.

use crate::engine::node::Variant;
use crate::i18n::Lang;
use crate::i18n::fill::catalogue;

catalogue! {
    /// The name and origin of each mistake.
    pub struct ZooKeeperMistakeWords {
        admit_behind: "lets in who has seen more" | "放行见过更新内容的客户端",
        admit_behind_who: "A server lets in a client that has seen more than it has itself. ZooKeeper compares zxids to prevent that." | "客户端见过的内容比服务器自己的还新，服务器却让它连接。ZooKeeper 通过比较 zxid 来避免这种情况。",
        late_event: "answers before it notifies" | "先答复，后通知",
        late_event_who: "A server answers from the new state, and only then tells who watches." | "服务器先按新状态答复，然后才通知监听者。",
        expire_anywhere: "any server ends a session" | "任何服务器都能结束会话",
        expire_anywhere_who: "A server that hears nothing of a session for too long clears up after it by itself. In ZooKeeper only the leader ends sessions, by a transaction." | "服务器太久没有会话的消息，就自行清理它的节点。在 ZooKeeper 中，只有领导者能结束会话，而且要通过事务。",
        retry_lost: "asks again for what was lost" | "丢失后再次请求",
        retry_lost_who: "A client that lost its connection asks again for what had no answer, though it may have been done. ZooKeeper’s documentation warns of that." | "客户端失去连接后，再次请求没有得到答复的操作，而它可能已经执行。ZooKeeper 的文档对此提出过警告。",
        torn_multi: "does a multi in part" | "multi 只执行一部分",
        torn_multi_who: "A leader prepares the parts of a multi one by one, and leaves what can be done where another part cannot." | "领导者逐个预处理 multi 中的操作；其中一个不能执行时，其余的照样执行。",
        close_applied: "clears up what it sees only" | "只清理看得见的节点",
        close_applied_who: "A leader that ends a session looks for what belongs to it in its tree, and not among what is under way." | "领导者结束会话时，只在自己的树中查找属于它的节点，忽略尚未提交的。",
        herd: "watches the whole queue" | "监听整个队列",
        herd_who: "A program that waits for a lock watches the whole queue, not only the one before: each time that one leaves, all wake. ZooKeeper’s recipe warns of this herd." | "等锁的程序监听整个队列，而不只是排在自己前面的那个：每走一个，所有的都被惊动。ZooKeeper 的锁配方对这种羊群效应提出过警告。",
        no_fencing: "unfenced writes" | "无防护的写入",
        no_fencing_who: "Neither ZooKeeper’s Locks recipe nor Curator fences writes. “run lock” adds fencing, and this switch removes it. A plain lock doesn’t stop a holder that slept through the end of its session." | "ZooKeeper 的锁配方和 Curator 都不为写入加防护（fencing）。“run lock”额外加了防护，此开关将它去掉。普通的锁拦不住在暂停期间会话已过期的持有者。",
        skip_sync: "sync asks nobody" | "sync 不询问领导者",
        skip_sync_who: "A server answers sync at once, without asking its leader: the read behind it may be as old as without." | "服务器立即答复 sync，并不询问领导者：其后的读取可能与没有 sync 时一样旧。",
    }
}

#[inline(never)]
pub(crate) fn mistake_words(variant: Variant, lang: Lang) -> Option<(&'static str, &'static str)> {
    let words = ZooKeeperMistakeWords::of(lang);
    Some(match variant {
        Variant::AdmitBehind => (words.admit_behind, words.admit_behind_who),
        Variant::LateEvent => (words.late_event, words.late_event_who),
        Variant::ExpireAnywhere => (words.expire_anywhere, words.expire_anywhere_who),
        Variant::RetryLost => (words.retry_lost, words.retry_lost_who),
        Variant::TornMulti => (words.torn_multi, words.torn_multi_who),
        Variant::CloseApplied => (words.close_applied, words.close_applied_who),
        Variant::Herd => (words.herd, words.herd_who),
        Variant::NoFencing => (words.no_fencing, words.no_fencing_who),
        Variant::SkipSync => (words.skip_sync, words.skip_sync_who),
        _ => return None,
    })
}
