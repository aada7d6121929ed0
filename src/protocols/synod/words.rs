//! Texts for single-decree Paxos.

pub(crate) mod glossary;
pub(crate) mod mistakes;

use crate::i18n::fill::catalogue;

catalogue! {
    /// The protocol's name and the summary of its cluster.
    pub struct SynodWords {
        name: "Synod" | "Synod",
        cluster: "Synod · {nodes} nodes · quorum {quorum} of {nodes}" | "Synod · {nodes} 个节点 · 法定人数 {quorum}/{nodes}",
        cluster_plain: "Synod · {nodes} nodes" | "Synod · {nodes} 个节点",
        cluster_one: "Synod · 1 node" | "Synod · 1 个节点",
    }
}

catalogue! {
    /// Labels for a node's disk and memory.
    pub struct SynodStateWords {
        row_vote: "Accepted" | "接受",
        row_wants: "Wants" | "想要",
        row_leads: "Leads" | "主持",
        row_promises: "Promises" | "已得承诺",
        row_proposes: "Proposes" | "提出",
        row_gave_up: "Gave up" | "放弃",
        row_attempts: "Attempts" | "尝试次数",
        row_learned: "Knows chosen" | "获知决议",
        row_votes: "Votes heard" | "收到的票",
        heard_from: "{vote} from {voters}" | "{vote}（{voters}）",
        semicolon: "; " | "；",
        learned_by_votes: "“{value}”, by votes" | "“{value}”（凭收到的票）",
        learned_from: "“{value}”, told by {node}" | "“{value}”（由 {node} 告知）",
        timer_timeout: "retry at {tick}" | "{tick} 时重试",
        timer_backoff: "back-off until {tick}" | "退避到 {tick}",
        for_higher: "{ballot}, for {higher}" | "{ballot}，让位于 {higher}",
    }
}

catalogue! {
    /// Explanations of steps.
    pub struct SynodStepWords {
        recovered: "{node} is back, with what its disk kept." | "{node} 重启，磁盘上的内容还在。",
        recovered_promise: "It still holds to its promise {promised}; it had not voted. Everything else was only in memory, and is gone." | "它仍然遵守承诺 {promised}；此前没有投过票。其余内容只在内存中，都已丢失。",
        recovered_vote: "It still holds to its promise {promised} and to its vote {vote}. Everything else was only in memory, and is gone." | "它仍然遵守承诺 {promised}，也记得自己的投票 {vote}。其余内容只在内存中，都已丢失。",
        recovered_vote_alone: "Its disk holds the vote {vote}, but no promise." | "它的磁盘上有投票 {vote}，却没有承诺。",

        began: "{node} begins ballot {ballot}." | "{node} 启用提案编号 {ballot}。",
        began_asked: "A client asked it for “{value}”. First it asks every acceptor to promise {ballot}, which is higher than any ballot it has promised itself, and to tell what it voted for." | "客户端请它提出“{value}”。它先请每个接受者承诺 {ballot}（高于它自己承诺过的所有提案编号），并报告投过的票。",
        began_no_quorum: "Ballot {old} got too few promises in time ({promises}). Messages may be lost or acceptors down, so it tries again with a higher ballot." | "提案编号 {old} 没有及时得到足够的承诺（只有 {promises} 个）。也许消息丢了，也许有接受者宕机，所以它用更高的编号重试。",
        began_no_decision: "It proposed in {old} and heard of no decision in time. It starts over with a higher ballot; the promises will tell it what it may propose." | "它在 {old} 中提出了值，却没有及时得知决议。它用更高的提案编号重新开始；收到的承诺会告诉它可以提出什么值。",
        began_backed_off: "Its ballot {old} had given way to {higher}. It has waited a random time so that {higher} could finish, and now tries again, higher." | "它的提案编号 {old} 曾让位于 {higher}。它随机等待了一段时间，好让 {higher} 完成；现在用更高的编号再试。",

        busy: "{node} turns “{asked}” away." | "{node} 不受理“{asked}”。",
        busy_why: "It is still trying to get “{wants}” chosen, and takes one wish at a time." | "它还在争取让“{wants}”被选定，一次只处理一个请求。",
        already_decided: "{node} answers “{learned}”, not “{asked}”." | "{node} 回答的是“{learned}”，而不是“{asked}”。",
        already_decided_same: "{node} answers “{learned}” at once." | "{node} 立即回答“{learned}”。",
        already_decided_why: "It knows that “{learned}” is chosen, and what is chosen stays chosen." | "它知道“{learned}”已被选定，而选定的值永远不会改变。",
        nothing_to_retry: "{node}’s timer runs out, and nothing follows." | "{node} 的定时器到期，没有后续动作。",
        nothing_to_retry_why: "It leads no ballot, so there is nothing to try again." | "它没有在主持任何提案，也就没有什么需要重试。",

        promise_counted: "{node} counts the promise of {from}: {have} of {need}." | "{node} 收到 {from} 的承诺，计为 {have}/{need}。",
        promise_counted_vote: "With it comes a report: {from} has voted {vote}. Unless another reports a higher ballot, “{value}” is what must be proposed." | "承诺中附有报告：{from} 投过 {vote}。除非有人报告编号更高的投票，否则必须提出“{value}”。",
        promise_counted_none: "It reports no vote. Once {need} have promised, their reports include any value that a lower ballot has chosen." | "承诺中没有报告投票。集齐 {need} 个承诺后，更低的提案编号若已选定某个值，它必在报告之中。",
        promise_counted_before: "It had counted this acceptor already, and one acceptor counts once." | "这个接受者已经算过了：同一个接受者只算一次。",
        stale_promise: "{node} ignores a promise for {ballot}." | "{node} 忽略对 {ballot} 的承诺。",
        stale_promise_why: "It does not collect promises for {ballot} any more, and a promise counts only for its own ballot." | "它已不再为 {ballot} 收集承诺，而承诺只对所承诺的提案编号有效。",
        late_promise: "{node} needs no more promises for {ballot}." | "{node} 不再需要对 {ballot} 的承诺。",
        late_promise_why: "A quorum had promised, and the value of {ballot} is settled: one ballot proposes one value." | "承诺早已达到法定人数，{ballot} 的值也已确定：一个提案编号只提出一个值。",

        proposes: "{node} proposes “{value}” in {ballot}." | "{node} 在 {ballot} 中提出“{value}”。",
        proposes_free: "A quorum ({members}) has promised {ballot}, and nobody reported a vote. So nothing was or can still be chosen below {ballot}, and it may propose what it wants." | "{members} 已承诺 {ballot}，达到法定人数，而且没有人报告投过票。因此，编号低于 {ballot} 的提案没有选定、也不可能再选定任何值，它可以提出自己想要的值。",
        proposes_forced: "A quorum ({members}) has promised {ballot}, and {who} reported its vote {vote}, the highest reported. So it must propose “{value}”: if a lower ballot has chosen a value, it is this one. “{wants}” is not proposed in {ballot}." | "{members} 已承诺 {ballot}，达到法定人数；其中 {who} 报告的投票 {vote} 编号最高。所以必须提出“{value}”：更低的编号若已选定某个值，那只能是它。“{wants}”不会在 {ballot} 中提出。",
        proposes_forced_same: "A quorum ({members}) has promised {ballot}, and {who} reported its vote {vote}, the highest reported. So it must propose “{value}”, which is what it wants anyway." | "{members} 已承诺 {ballot}，达到法定人数；其中 {who} 报告的投票 {vote} 编号最高。所以必须提出“{value}”，这恰好也是它想要的值。",

        gives_up: "{node} gives up {ballot}." | "{node} 放弃 {ballot}。",
        gives_up_why: "{from} has promised the higher {higher}, so {ballot} may never get its quorum. It waits a random time before it goes higher, so that {higher} can finish: two that keep outbidding each other may never decide." | "{from} 已承诺更高的 {higher}，{ballot} 可能再也达不到法定人数。它随机等待一段时间，再换更高的提案编号，好让 {higher} 完成：两个不断互相超越的提案者可能永远达不成决议。",
        stale_refusal: "{node} ignores a refusal of {ballot}." | "{node} 忽略对 {ballot} 的拒绝。",
        stale_refusal_why: "It no longer leads {ballot}. It only takes note that {promised} exists, to go above it next time." | "它已不再主持 {ballot}，只记下 {promised} 的存在，下次用更高的提案编号。",

        promised: "{node} promises {ballot}." | "{node} 承诺 {ballot}。",
        promised_first: "It had promised nothing yet. From now on it must take part in no ballot below {ballot}." | "它此前没有承诺过。从现在起，它不得参与编号低于 {ballot} 的提案。",
        promised_higher: "{ballot} is higher than {before}, which it had promised before. From now on it must take part in no ballot below {ballot}." | "{ballot} 高于它此前承诺的 {before}。从现在起，它不得参与编号低于 {ballot} 的提案。",
        promised_reports: "It reports its vote {vote}, since “{value}” may be chosen. Both are on its disk before the answer leaves." | "它报告自己的投票 {vote}，因为“{value}”可能已被选定。承诺和投票都先写入磁盘，再发出回答。",
        promised_blank: "It has no vote to report. The promise is on its disk before the answer leaves." | "它没有投票可以报告。承诺先写入磁盘，再发出回答。",
        already_promised: "{node} has promised {ballot} already, and says nothing." | "{node} 早已承诺 {ballot}，不再回答。",
        already_promised_why: "It has promised or voted in {ballot} before. Only a higher ballot gets a new promise." | "它此前已承诺 {ballot}，或已在其中投票。只有更高的提案编号才能得到新的承诺。",
        refused_promise: "{node} refuses to promise {ballot}." | "{node} 拒绝承诺 {ballot}。",
        refused_vote: "{node} refuses to vote in {ballot}." | "{node} 拒绝在 {ballot} 中投票。",
        refused_why: "It has promised {promised}, which is higher, and so takes part in nothing below. The refusal names {promised}, to tell {from} what to go above." | "它已承诺更高的 {promised}，不再参与编号更低的提案。拒绝中写明 {promised}，好让 {from} 知道要超过哪个提案编号。",
        voted: "{node} accepts “{value}” in {ballot}." | "{node} 在 {ballot} 中接受“{value}”。",
        voted_why: "{ballot} is not below anything it has promised. Its vote is on its disk before the answer leaves: from here on it must never forget it." | "{ballot} 不低于它承诺过的提案编号。投票先写入磁盘，再发出回答：从此它绝不能忘记这一票。",
        voted_replaces: "{ballot} is not below anything it has promised. Its vote {before} gives way: only the highest is remembered, and it is on the disk before the answer leaves." | "{ballot} 不低于它承诺过的提案编号。原来的投票 {before} 被取代：只记住编号最高的一票，并且先写入磁盘，再发出回答。",
        voted_again: "{node} repeats its vote for “{value}” in {ballot}." | "{node} 重复它在 {ballot} 中对“{value}”的投票。",
        voted_again_why: "It has cast this vote before. A vote is a fact, and hearing it again changes nothing." | "这一票它早已投过。投票是事实，多听一遍什么都不会改变。",

        vote_counted: "{node} counts the vote of {from}: {have} of {need}." | "{node} 收到 {from} 的投票，计为 {have}/{need}。",
        vote_counted_why: "“{value}” is chosen once {need} acceptors have voted for it in one and the same ballot, here {ballot}." | "要有 {need} 个接受者在同一个提案编号（这里是 {ballot}）中投票给“{value}”，它才被选定。",
        vote_counted_before: "It had counted this acceptor’s vote already, and one acceptor counts once." | "这个接受者的投票已经算过了：同一个接受者只算一次。",
        vote_late: "{node} hears one more vote for “{value}”, from {from}." | "{node} 又收到 {from} 投给“{value}”的一票。",
        vote_late_why: "It knows the decision already; more votes only confirm it." | "它已经知道决议；更多的票只是再次确认。",
        learned_votes: "{node} knows that “{value}” is chosen." | "{node} 获知“{value}”已被选定。",
        learned_votes_why: "A quorum ({voters}) has voted for it in {ballot}. Every quorum of promises shares an acceptor with this one, so a higher ballot can only propose “{value}” again." | "{voters} 在 {ballot} 中投票给它，达到法定人数。任何一组达到法定人数的承诺者中，都至少有一个投过这一票，所以编号更高的提案只能再次提出“{value}”。",
        learned_told: "{node} learns from {from} that “{value}” is chosen." | "{node} 从 {from} 处获知“{value}”已被选定。",
        learned_told_why: "A quorum has voted for it in {ballot}. What is chosen stays chosen, so it can simply be passed on." | "法定人数的接受者已在 {ballot} 中投票给它。选定的值永远不变，所以直接转告即可。",
        known_already: "{node} knows already that “{value}” is chosen." | "{node} 早就知道“{value}”已被选定。",
        known_already_why: "The message from {from} names the same value; nothing changes." | "{from} 的消息说的是同一个值，什么都没有改变。",
        contradicted: "{node} hears that “{value}” is chosen, but knows “{known}” to be." | "{node} 听说“{value}”被选定，而它知道的是“{known}”。",
        contradicted_why: "Two values are chosen: agreement is broken." | "选定了两个值：一致性被破坏。",

        chosen: "“{value}” is chosen." | "“{value}”被选定。",
        chosen_why: "{voters} voted for it in {ballot}, {have} of {total}: a quorum. Even if nobody knows it yet, no other value can be chosen, unless a disk is lost or a message forged." | "{voters} 在 {ballot} 中投票给它（{have}/{total}），达到法定人数。即使还没有人知道，也不可能再选定别的值，除非磁盘丢失或消息被伪造。",
        released_chosen: "What is chosen stays chosen, so this news is never out of date." | "选定的值不会改变，所以这条消息永不过时。",
        crashed_why: "Its memory is lost: the ballot it led, promises and votes it heard, timers. Its disk keeps {kept}. What it has sent travels on." | "它的内存丢失：正在主持的提案、收到的承诺和投票、定时器。磁盘保留{kept}。已发出的消息继续传送。",
        kept_nothing: "no promise and no vote" | "的是空白：没有承诺，也没有投票",
        kept_promise: "the promise {promised}" | "承诺 {promised}",
        kept_vote: "the promise {promised} and the vote {vote}" | "承诺 {promised} 和投票 {vote}",
        kept_vote_alone: "the vote {vote}, but no promise" | "投票 {vote}，但没有承诺",
        healed_why: "Messages get through again. What was lost stays lost; a proposer that still waits tries again when its timer runs out." | "消息又能通过了。丢失的不会回来；仍在等待的提案者会在定时器到期时重试。",
    }
}

catalogue! {
    /// Explanations for runs in which the protocol's guarantees do not apply.
    pub struct SynodLabWords {
        recovered_promise: "It reads the promise {promised} from its disk. Everything else is gone." | "它从磁盘读回承诺 {promised}。其余内容都已丢失。",
        recovered_vote: "It reads the promise {promised} and the vote {vote} from its disk. Everything else is gone." | "它从磁盘读回承诺 {promised} 和投票 {vote}。其余内容都已丢失。",
        began_asked: "A client asked it for “{value}”. First it asks every acceptor to promise {ballot}, and to tell what it voted for." | "客户端请它提出“{value}”。它先请每个接受者承诺 {ballot}，并报告自己投过的票。",
        already_decided_why: "It takes “{learned}” for chosen." | "它认为“{learned}”已被选定。",
        not_above: "{node} may have used {ballot} before." | "{node} 可能曾用过 {ballot}。",
        not_above_why: "Its own acceptor has promised {promised}, and {ballot} is not above that. It counts its rounds from its memory alone: {mistake}." | "它自己的接受者已承诺 {promised}，而 {ballot} 并不更高。它只凭内存计算轮次：{mistake}。",

        promised_first: "It had promised nothing, as far as it remembers." | "就它所记得的，此前没有承诺过。",
        promised_higher: "{ballot} is higher than {before}, which it had promised before." | "{ballot} 高于它此前承诺的 {before}。",
        promised_lower: "It has promised {before}, which is higher, and should refuse. It promises without looking: {mistake}." | "它已承诺更高的 {before}，本应拒绝。它不检查就承诺：{mistake}。",
        promised_again: "It has promised {ballot} already, and should say nothing. It promises without looking: {mistake}." | "它早已承诺 {ballot}，本不应再回答。它不检查就承诺：{mistake}。",
        reports: "It reports its vote {vote}." | "它报告自己的投票 {vote}。",
        reports_none: "It has no vote to report." | "它没有投票可以报告。",
        promise_written: "It answers only after the promise is on its disk." | "承诺写入磁盘之后，它才会回答。",
        promise_unwritten: "The promise is only in its memory, and a crash takes it: {mistake}." | "承诺只在内存中，崩溃即丢失：{mistake}。",
        stores: "{node} stores “{value}” at once." | "{node} 立即存下“{value}”。",
        stores_why: "The prepare carries it, and it becomes the vote of {node} in {ballot} before anybody has looked at what was reported: {mistake}." | "准备请求带着它；还没有人看过报告，它就成了 {node} 在 {ballot} 中的投票：{mistake}。",
        stores_over: "Its vote {before} is overwritten." | "它原来的投票 {before} 被覆盖。",

        refused_why: "It has promised {promised}, which is higher. The refusal names {promised}, to tell {from} what to go above." | "它已承诺更高的 {promised}。拒绝中写明 {promised}，好让 {from} 知道要超过哪个提案编号。",
        voted_fits: "{ballot} is not below what it has promised, as far as it remembers." | "就它所记得的，{ballot} 不低于它承诺过的提案编号。",
        voted_below: "It has promised {promised}, which is higher, and should refuse. It votes without looking: {mistake}." | "它已承诺更高的 {promised}，本应拒绝。它不检查就投票：{mistake}。",
        voted_replaces: "Its vote {before} gives way." | "它原来的投票 {before} 被取代。",
        voted_keeps: "Its promise stays what it was rather than rise to {ballot}: {mistake}." | "它的承诺保持不变，没有提高到 {ballot}：{mistake}。",

        promise_counted_none: "It reports no vote. {need} are needed." | "承诺中没有报告投票。需要 {need} 个承诺。",
        promise_again_why: "It had counted this acceptor already, and counts it once more: {mistake}." | "这个接受者已经算过了，它又算了一次：{mistake}。",
        promise_stale_why: "That promise is for {ballot} and not for {led}. What {from} has voted for since, it does not tell: {mistake}." | "那个承诺是对 {ballot} 的，而不是对 {led} 的；{from} 此后投过什么，其中并没有说：{mistake}。",
        stale_promise_why: "It is not collecting promises for {ballot}." | "它此刻没有在为 {ballot} 收集承诺。",
        late_promise_why: "It has proposed a value in {ballot}, and settles no other." | "它已在 {ballot} 中提出了值，不再更改。",
        proposes_free: "It takes {members} for a quorum that has promised {ballot}, and has heard of no vote. So it proposes what it wants." | "它认为承诺 {ballot} 的 {members} 已达法定人数，又没有听说任何投票，于是提出自己想要的值。",
        proposes_forced: "It takes {members} for a quorum that has promised {ballot}. {who} reported its vote {vote}, the highest reported, so it proposes “{value}”." | "它认为承诺 {ballot} 的 {members} 已达法定人数。{who} 报告的投票 {vote} 编号最高，所以它提出“{value}”。",
        wrong_own: "{who} reported its vote {vote}, the highest reported: it must propose “{right}”. It proposes what it wants instead: {mistake}." | "{who} 报告的投票 {vote} 编号最高，它必须提出“{right}”。它却提出自己想要的值：{mistake}。",
        wrong_report: "{who} reported its vote {vote}, the highest reported: it must propose “{right}”. It goes by the report {other} of {other_who} instead: {mistake}." | "{who} 报告的投票 {vote} 编号最高，它必须提出“{right}”。它却采用 {other_who} 报告的 {other}：{mistake}。",

        vote_counted_why: "It takes “{value}” for chosen once it has counted {need} votes for it." | "数到 {need} 票，它就认为“{value}”已被选定。",
        vote_again_why: "It had counted this acceptor’s vote already, and counts it once more: {mistake}." | "这个接受者的投票已经算过了，它又算了一次：{mistake}。",
        votes_across_why: "{voters} have voted for “{value}”, but not all of them in {ballot}, and votes of different ballots do not add up: {mistake}." | "{voters} 都投给了“{value}”，但并不都在 {ballot} 中，而不同提案编号的票不能相加：{mistake}。",
        learned: "{node} takes “{value}” for chosen." | "{node} 认为“{value}”已被选定。",
        learned_why: "It has counted {voters} as a quorum that voted for it in {ballot}." | "按它的计数，{voters} 都在 {ballot} 中投票给它，达到法定人数。",
        learned_few_why: "It has counted {need} votes, but {voters} alone cast them." | "它数到了 {need} 票，但投票者只有 {voters}。",
        learned_across_why: "{voters} have voted for it, in one ballot or another." | "{voters} 都投给了它，但不一定在同一个提案编号中。",
        learned_told: "{node} takes “{value}” for chosen: the message from {from} says so." | "{node} 认为“{value}”已被选定：来自 {from} 的消息这样说。",
        learned_told_why: "The message names {ballot}, and a learner believes what it is told." | "消息中写的是 {ballot}，而学习者相信别人的转告。",
        known_already: "{node} takes “{value}” for chosen already." | "{node} 早就认为“{value}”已被选定。",
        contradicted: "{node} hears that “{value}” is chosen, but has taken “{known}” for chosen." | "{node} 听说“{value}”被选定，而它认为选定的是“{known}”。",
        contradicted_why: "At least one of the two is not chosen: no quorum has voted for it in one ballot." | "两者中至少有一个并未被选定：在任何一个提案编号中，投给它的都不足法定人数。",
    }
}

catalogue! {
    /// The pseudocode of single-decree Paxos. Explanations refer to its lines by index.
    pub struct SynodRuleWords {
        rule_request: "when a client asks for v:\n  if I know the decision: answer with it\n  if I want a value already: turn v away\n  want ← v, and begin a ballot" | "当客户端请求 v：\n  若已知决议：以决议作答\n  若已有想要的值：不受理 v\n  想要 ← v，启用一个提案编号",
        rule_begin: "1a. to begin a ballot:\n  b ← a ballot of mine above all seen\n  promises ← ∅, start the timer\n  send Prepare(b) to every acceptor" | "1a. 启用提案编号：\n  b ← 自己的编号，高于所见的一切\n  承诺集 ← ∅，启动定时器\n  向每个接受者发送 Prepare(b)",
        rule_promise: "1b. on Prepare(b):\n  if b > promised:\n    to disk: promised ← b\n    answer Promise(b, my vote)\n  if b = promised: say nothing\n  if b < promised: answer Refuse(promised)" | "1b. 收到 Prepare(b)：\n  若 b > 已承诺：\n    写盘：已承诺 ← b\n    回答 Promise(b, 自己的投票)\n  若 b = 已承诺：不回答\n  若 b < 已承诺：回答 Refuse(已承诺)",
        rule_propose: "2a. on Promise(b, vote):\n  if I no longer collect for b: ignore it\n  add it to the promises; too few: wait\n  v ← value of the highest vote reported\n      if none is: v ← the value I want\n  send Accept(b, v) to every acceptor" | "2a. 收到 Promise(b, 投票)：\n  若已不再为 b 收集承诺：忽略\n  计入承诺集；不足法定人数：等待\n  v ← 报告中编号最高的投票的值\n      若没有：v ← 自己想要的值\n  向每个接受者发送 Accept(b, v)",
        rule_vote: "2b. on Accept(b, v):\n  if b ≥ promised:\n    to disk: promised ← b, vote ← (b, v)\n    answer Accepted(b, v)\n  if b < promised: answer Refuse(promised)" | "2b. 收到 Accept(b, v)：\n  若 b ≥ 已承诺：\n    写盘：已承诺 ← b，投票 ← (b, v)\n    回答 Accepted(b, v)\n  若 b < 已承诺：回答 Refuse(已承诺)",
        rule_learn: "on Accepted(b, v) from a:\n  add a to the voters for (b, v)\n  if they are a quorum:\n    v is chosen; tell all who get no votes" | "收到 a 的 Accepted(b, v)：\n  将 a 计入 (b, v) 的投票者\n  若已达法定人数：\n    v 被选定；转告收不到票的学习者",
        rule_told: "on Chosen(b, v):\n  if I know a decision: ignore it\n  learned ← v, and stop proposing" | "收到 Chosen(b, v)：\n  若已知决议：忽略\n  获知 ← v，停止提案",
        rule_refused: "on Refuse(b, higher):\n  if b is not the ballot I lead: ignore it\n  give b up\n  wait a random time; then go higher" | "收到 Refuse(b, 更高编号)：\n  若 b 不是自己主持的：忽略\n  放弃 b\n  随机等待，再用超过它的提案编号",
        rule_timer: "when my timer runs out:\n  if I still lead or wait: begin a ballot\n  otherwise: nothing" | "当自己的定时器到期：\n  若仍在主持或等待：启用新提案编号\n  否则：什么都不做",
    }
}
