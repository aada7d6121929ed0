//! The levels, in which a learner repairs or writes a node until *Test* finds no failure.
//!
//! `NAME.paxos` has the task and the code that learners start with. `NAME.js` is a model solution, which only tests
//! read. Most are stored as edits (see `edits.rs`): a solution edits `paxos.js` or `election.js`, and a task edits its
//! solution. `build.rs` writes out the tasks.

use super::Translated;

#[derive(PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Level {
    /// The file stem. It must not change, because browsers store progress and code under it.
    pub id: &'static str,
    /// The scenario text.
    pub text: &'static str,
    /// The piece of the code at which the editor opens.
    pub start: &'static str,
    /// The sentence that ends the level.
    pub takeaway: Translated,
    /// From a nudge to nearly the code.
    pub hints: &'static [Translated],
    /// The gallery's scenario to offer afterwards.
    pub sequel: Option<&'static str>,
}

macro_rules! levels {
    ($($id:literal, start: $start:literal, $(sequel: $sequel:literal,)? takeaway: $en:literal | $zh:literal,
        hints: [$($hint_en:literal | $hint_zh:literal,)*];)*) => {
        &[$(Level {
            id: $id,
            text: include_str!(concat!(env!("OUT_DIR"), "/", $id, ".paxos")),
            start: $start,
            takeaway: Translated { en: $en, zh: $zh },
            hints: &[$(Translated { en: $hint_en, zh: $hint_zh }),*],
            sequel: [$($sequel)?].first().copied(),
        }),*]
    };
}

/// Returns the levels in order.
pub fn levels() -> &'static [Level] {
    crate::part::course(|| LEVELS)
}

const LEVELS: &[Level] = levels![
    "level-01-majority", start: "function onStart(",
        takeaway: "Two majorities share a server; two halves need not."
            | "两个多数派必有一台共同的服务器，两个“一半”却未必。",
        hints: [
            "Press Test, and watch the run that fails. How many servers does each proposer hear from?"
            | "点“测试”，看看失败的那次运行：每个提案者收到了几台服务器的答复？",
            "Two of four servers are only half. The other two can choose another value, so a majority must be more than half."
            | "四台中的两台只是一半，另外两台可以选定别的值。所以多数派必须超过一半。",
            "In `isMajority`, change `>=` to `>`."
            | "把 `isMajority` 里的 `>=` 改成 `>`。",
        ];
    "level-02-promise", start: "function onPrepare(",
        takeaway: "A promise shuts out older ballots."
            | "承诺把更早的提案挡在门外。",
        hints: [
            "Compare `onAccept` with `onPrepare`. What does `onPrepare` check first?"
            | "对比 `onAccept` 和 `onPrepare`：`onPrepare` 先检查了什么？",
            "`node.disk.promised` is the highest ballot that the acceptor has promised. It must ignore lower ballots, but it may vote in that one."
            | "`node.disk.promised` 是接受者承诺过的最高编号。编号更低的提案必须忽略，编号相等的则可以投票。",
            "Start `onAccept` with `if (ballot < node.disk.promised) return;`."
            | "在 `onAccept` 的开头加上 `if (ballot < node.disk.promised) return;`。",
        ];
    "level-03-value", start: "function chooseValue(",
        takeaway: "Adopt the highest ballot’s value."
            | "沿用编号最高的那一票的值。",
        hints: [
            "A reported value may already be chosen. When is the proposer free to use its own `wish`?"
            | "报告里的值可能已经被选定了。提案者什么时候才能用自己的 `wish`？",
            "Use `wish` only if nobody reports a vote. Otherwise take the value of the vote with the highest ballot."
            | "只有没人报告投票时，才能用 `wish`；否则要沿用编号最高的那一票的值。",
            "If `reported` is empty, return `wish`. Otherwise call `reported.sort((a, b) => b.ballot - a.ballot)`, and return `reported[0].value`."
            | "`reported` 为空就返回 `wish`；否则先调用 `reported.sort((a, b) => b.ballot - a.ballot)`，再返回 `reported[0].value`。",
        ];
    "level-04-crash", start: "function onPrepare(",
        takeaway: "Save first, then answer."
            | "先写磁盘，再答复。",
        hints: [
            "Watch the server that crashes in the failed run. What did it tell the others, and what does it remember afterwards?"
            | "看看失败的运行里崩溃的那台服务器：它对别人说过什么？重启后还记得什么？",
            "Both `promised` and `vote` belong on the disk, and a restart must not reset them. Save before you send, because a crash can come between the two."
            | "`promised` 和 `vote` 都要写入磁盘，重启时也不能重置。要先保存再发送，因为崩溃可能正好发生在两者之间。",
            "Add `promised: 0, vote: null` to the save in `onStart`, and read both from `node.disk`. Above each `node.send`, save: `{ promised: ballot }` in `onPrepare`, and `{ promised: ballot, vote: { ballot, value } }` in `onAccept`."
            | "在 `onStart` 保存的内容里加上 `promised: 0, vote: null`，并改从 `node.disk` 读取它们。在 `node.send` 之前保存：`onPrepare` 保存 `{ promised: ballot }`，`onAccept` 保存 `{ promised: ballot, vote: { ballot, value } }`。",
        ];
    "level-05-count", start: "function startBallot(",
        takeaway: "Count servers in this ballot, not messages."
            | "要数的是答复本次提案的服务器，而不是消息。",
        hints: [
            "`onAccepted` counts votes correctly. What does it do that `onPromise` doesn’t?"
            | "`onAccepted` 的计票是对的。它比 `onPromise` 多做了什么？",
            "There are two mistakes. A promise for another ballot must not count, and two promises from one server must count as one."
            | "这里有两个错误：针对其他编号的承诺不能算；同一台服务器的两个承诺只能算一个。",
            "In `startBallot`, write `promises: {}`. In `onPromise`, return if `ballot !== attempt.ballot`, and replace the `push` with `attempt.promises[from] = vote`."
            | "在 `startBallot` 里改成 `promises: {}`。在 `onPromise` 里，如果 `ballot !== attempt.ballot` 就返回，再把 `push` 那一行换成 `attempt.promises[from] = vote`。",
        ];
    "level-06-retry", start: "function startBallot(",
        takeaway: "Safety needs no clock, but progress does."
            | "安全性不需要时钟，取得进展却需要。",
        hints: [
            "Nobody tells the proposer that its messages were lost or ignored. How can it notice?"
            | "消息丢了或被忽略了，没有人会通知提案者。它怎样才能察觉？",
            "Set a timer whenever a ballot starts. If it fires before a value is chosen, start a higher ballot."
            | "每次发起提案都设置定时器。如果它触发时还没有选定的值，就用更高的编号再来一次。",
            "At the end of `startBallot`, set the timer `retry` with `node.setTimer`. Add `function onTimer(node) { startBallot(node); }`, and cancel the timer in `onChosen`."
            | "在 `startBallot` 末尾用 `node.setTimer` 设置定时器 `retry`，添加 `function onTimer(node) { startBallot(node); }`，再在 `onChosen` 里取消定时器。",
        ];
    "level-07-acceptor", start: "function onPrepare(",
        takeaway: "A vote is also a promise."
            | "投票本身也是一次承诺。",
        hints: [
            "Both functions do three things: they check the ballot, save, and answer."
            | "两个函数都做三件事：检查编号、写入磁盘、答复。",
            "Promise only a ballot above `node.disk.promised`, and vote only in a ballot that isn’t below it. An `accept` can arrive without its `prepare`, so a vote must raise `promised` too."
            | "编号高于 `node.disk.promised` 才承诺，不低于它才投票。没收到 `prepare` 也可能收到 `accept`，所以投票时也要提高 `promised`。",
            "In `onPrepare`, return if `ballot <= node.disk.promised`, save `{ promised: ballot }`, and answer with `node.disk.vote`. In `onAccept`, return if `ballot < node.disk.promised`, save `{ promised: ballot, vote: { ballot, value } }`, and answer."
            | "`onPrepare`：如果 `ballot <= node.disk.promised` 就返回，否则保存 `{ promised: ballot }`，再带上 `node.disk.vote` 答复。`onAccept`：如果 `ballot < node.disk.promised` 就返回，否则保存 `{ promised: ballot, vote: { ballot, value } }`，再答复。",
        ];
    "level-08-proposer", start: "function onRequest(", sequel: "stale-votes",
        takeaway: "One ballot, one value, even after a crash."
            | "一个提案编号只对应一个值，崩溃之后也不例外。",
        hints: [
            "Start with one ballot: send `prepare`, wait for a majority of promises, send `accept`, and wait for a majority of votes. Then let Test show what is missing."
            | "先写出一次提案：发送 `prepare`，等多数派承诺；发送 `accept`，等多数派投票。然后让“测试”告诉你还缺什么。",
            "Never use a ballot twice, even after a crash, and pick its value only once. Count each server once, and only for the current ballot. Adopt the highest reported vote, and retry with a timer."
            | "提案编号绝不能重复使用，崩溃之后也不行；每个编号只挑一次值。每台服务器只算一次，而且只算针对当前编号的答复。沿用报告中编号最高的那一票，并用定时器重试。",
            "To start a ballot, save `round + 1`, use `round * 10 + node.id`, keep `{ ballot, value: null, promises: {}, votes: {} }` in memory, and set the timer. Ignore answers for other ballots, and ignore promises once `value` is set. Fill `promises[from]` and `votes[from]` until `isMajority` is true."
            | "发起提案时，保存 `round + 1`，用 `round * 10 + node.id` 作编号，在内存里记下 `{ ballot, value: null, promises: {}, votes: {} }`，并设置定时器。忽略针对其他编号的答复；`value` 确定后不再理会承诺。把答复记入 `promises[from]` 和 `votes[from]`，直到 `isMajority` 成立。",
        ];
    "level-09-one-vote", start: "function onAsk(",
        takeaway: "One saved vote per term allows one leader."
            | "每个任期只投一票并写入磁盘，领导者就至多只有一个。",
        hints: [
            "Two candidates each got a majority in one term. What did the server in both majorities do?"
            | "两个候选者在同一个任期都得到了多数派的票。同时属于两个多数派的那台服务器做了什么？",
            "A server may vote for only one candidate per term, and must remember that after a crash. `node.disk.votedFor` is `null` until it votes in the term."
            | "每个任期里，一台服务器只能投给一个候选者，崩溃之后也要记得。本任期还没投票时，`node.disk.votedFor` 是 `null`。",
            "In `onAsk`, return if `node.disk.votedFor` is neither `null` nor `from`. Otherwise call `node.save({ votedFor: from })` before you send the vote."
            | "在 `onAsk` 里，如果 `node.disk.votedFor` 既不是 `null` 也不是 `from`，就返回；否则先调用 `node.save({ votedFor: from })`，再发出选票。",
        ];
    "level-10-election", start: "function onStart(",
        takeaway: "Votes make a leader, and heartbeats keep it."
            | "领导者靠选票产生，靠心跳留任。",
        hints: [
            "A server must ask the others before it leads. And once it leads, what stops them from starting another election?"
            | "服务器要先征得其他服务器的同意才能当领导者。当选之后，又靠什么阻止别人发起新的选举？",
            "A candidate starts a new term and needs votes from a majority. Each server saves one vote per term. The leader sends heartbeats on a short timer, and each heartbeat restarts the followers’ election timers."
            | "候选者发起新任期，需要得到多数派的选票。每台服务器每个任期只投一票，并写入磁盘。领导者用短定时器发送心跳，跟随者每收到一次就重设选举定时器。",
            "When `election` fires, save `{ term: node.disk.term + 1, votedFor: node.id }`, broadcast `ask`, and set the timer again. Ignore messages of lower terms. For a higher term, save `{ term, votedFor: null }` and become a follower. Vote as in level 9, and call `node.lead(term)` once `votes[from]` covers a majority. Then cancel `election`, and send heartbeats."
            | "`election` 触发时，保存 `{ term: node.disk.term + 1, votedFor: node.id }`，广播 `ask`，并重设定时器。忽略任期更低的消息；遇到更高的任期，保存 `{ term, votedFor: null }` 并转为跟随者。像第 9 关那样投票，`votes[from]` 凑够多数派后调用 `node.lead(term)`，然后取消 `election`，开始发送心跳。",
        ];
];
