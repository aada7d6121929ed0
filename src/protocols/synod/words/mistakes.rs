//! The mistakes that single-decree Paxos introduces.

use crate::engine::node::Variant;
use crate::i18n::Lang;
use crate::i18n::fill::catalogue;

catalogue! {
    /// The name and origin of each mistake.
    pub struct SynodMistakeWords {
        half_quorum: "half is a quorum" | "半数即法定人数",
        half_quorum_who: "Half of the nodes, ⌈n/2⌉, are enough: so says a published article. Of an odd number that is a majority, of an even one it is not." | "⌈n/2⌉ 个节点即可：有一篇已发表的文章这样写。节点数为奇数时，这是过半数；为偶数时则不是。",
        lose_promise: "promises not on disk" | "承诺不写盘",
        lose_promise_who: "A promise is not written to disk: replicas that answer without a sync, which is an option in efficient/epaxos (issue 28)." | "承诺不写入磁盘：有的副本不落盘就回答，例如 efficient/epaxos 把它作为选项（issue 28）。",
        lose_vote: "votes not on disk" | "投票不写盘",
        lose_vote_who: "A vote is not written to disk: replicas that come back with less than they said. Paxos Made Live (5.1) has a procedure against it." | "投票不写入磁盘：副本重启后忘记了说过的话。Paxos Made Live（5.1 节）为此专门设计了处理办法。",
        ignore_promises: "own value in spite of promises" | "不顾报告，只提自己的值",
        ignore_promises_who: "Whoever proposes takes its own value, whatever is reported: a published article never says what the reports are for." | "提案者不管报告了什么，都提出自己的值：有一篇已发表的文章从未说明报告有什么用。",
        any_value: "any reported value" | "任取一个报告的值",
        any_value_who: "The proposer takes some value that is reported, and not the highest ballot’s: “a value reported by an acceptor”, read too quickly." | "提案者任取一个报告的值，而不是编号最高的那个：把“某个接受者报告的值”读得太草率。",
        lowest_ballot_value: "the lowest ballot’s value" | "取编号最低的值",
        lowest_ballot_value_who: "The proposer takes the value of the lowest ballot reported: a comparison turned round, as it stands in published code." | "提案者取报告中编号最低的值：比较写反了，已发表的代码里就有一例。",
        greatest_value: "the greatest value" | "取最大的值",
        greatest_value_who: "The proposer takes the greatest value reported: published code compares values where it should compare ballots." | "提案者取报告中最大的值：有一段已发表的代码比较的是值，而不是提案编号。",
        accept_unchecked: "votes below the promise" | "低于承诺也投票",
        accept_unchecked_who: "An acceptor votes without looking at its promise: there is published code whose accept looks at no number." | "接受者不看承诺就投票：有一段已发表的代码，accept 根本不看提案编号。",
        no_raise: "a vote raises no promise" | "投票不抬高承诺",
        no_raise_who: "A vote leaves the promise where it is: a reading of Paxos Made Simple that M. Brooker warned of in 2021, argued over at apache/cassandra (#1327)." | "投票后承诺不变：M. Brooker 在 2021 年提醒过对 Paxos Made Simple 的这种读法，apache/cassandra（#1327）为此争论过。",
        promise_unchecked: "promises anything" | "不检查就承诺",
        promise_unchecked_who: "An acceptor promises any ballot, also a lower one: published code has this check turned round." | "接受者对任何提案编号都承诺，哪怕更低：有一段已发表的代码把这个检查写反了。",
        duplicate_promise: "promises counted twice" | "承诺重复计数",
        duplicate_promise_who: "Messages are counted, not acceptors: “proposers simply count the number of promise messages”, says the tutorial Neat Algorithms: Paxos." | "数的是消息，而不是接受者：教程 Neat Algorithms: Paxos 说，提案者只需数收到的承诺消息。",
        duplicate_vote: "votes counted twice" | "投票重复计数",
        duplicate_vote_who: "Messages are counted, not acceptors: in jjzhang/booth (#47) the votes came to exceed the number of acceptors." | "数的是消息，而不是接受者：在 jjzhang/booth（#47）中，票数竟超过了接受者的数目。",
        stale_promises: "old promises count" | "旧承诺也算数",
        stale_promises_who: "A promise of an older ballot counts for the present one: luohaha/MyPaxos, issue 18." | "对旧提案编号的承诺计入当前编号：luohaha/MyPaxos，issue 18。",
        votes_across: "votes of all ballots add up" | "不同提案编号的票相加",
        votes_across_who: "Votes for a value, in a log for a slot, count together whatever their ballots: the messages of jjzhang/booth (#47) had no number to tell them apart." | "对一个值（在日志中：对一个槽位）的投票，不论提案编号一律相加：jjzhang/booth（#47）的消息中没有可以区分的编号。",
        ballot_reuse: "a ballot used twice" | "提案编号重复使用",
        ballot_reuse_who: "After a restart a proposer begins a ballot that it has used: suspected of Tencent/phxpaxos (issue 145), which turned out to do it right." | "重启后，提案者再次使用用过的提案编号：有人怀疑 Tencent/phxpaxos 如此（issue 145），后来证实它做得对。",
        prepare_stores: "the prepare stores the value" | "准备请求即存值",
        prepare_stores_who: "The prepare carries a value, and whoever promises stores it at once: so a published article describes the first phase." | "准备请求带着值，承诺者立即存下：有一篇已发表的文章就是这样描述第一阶段的。",
    }
}

#[inline(never)]
pub(crate) fn mistake_words(variant: Variant, lang: Lang) -> Option<(&'static str, &'static str)> {
    let words = SynodMistakeWords::of(lang);
    Some(match variant {
        Variant::HalfQuorum => (words.half_quorum, words.half_quorum_who),
        Variant::LosePromise => (words.lose_promise, words.lose_promise_who),
        Variant::LoseVote => (words.lose_vote, words.lose_vote_who),
        Variant::IgnorePromises => (words.ignore_promises, words.ignore_promises_who),
        Variant::AnyValue => (words.any_value, words.any_value_who),
        Variant::LowestBallotValue => (words.lowest_ballot_value, words.lowest_ballot_value_who),
        Variant::GreatestValue => (words.greatest_value, words.greatest_value_who),
        Variant::AcceptUnchecked => (words.accept_unchecked, words.accept_unchecked_who),
        Variant::NoRaise => (words.no_raise, words.no_raise_who),
        Variant::PromiseUnchecked => (words.promise_unchecked, words.promise_unchecked_who),
        Variant::DuplicatePromise => (words.duplicate_promise, words.duplicate_promise_who),
        Variant::DuplicateVote => (words.duplicate_vote, words.duplicate_vote_who),
        Variant::StalePromises => (words.stale_promises, words.stale_promises_who),
        Variant::VotesAcrossBallots => (words.votes_across, words.votes_across_who),
        Variant::BallotReuse => (words.ballot_reuse, words.ballot_reuse_who),
        Variant::PrepareStoresValue => (words.prepare_stores, words.prepare_stores_who),
        _ => return None,
    })
}
