//! Texts for the "Why" panel: explanations, pseudocode and state tables.
//!
//! All catalogues use these translations:
//!
//! | English | 中文 |
//! | --- | --- |
//! | proposer, acceptor, learner | 提案者、接受者、学习者 |
//! | ballot | 提案编号（同一段文字中再次提到时，可简称“编号”；别的数字不叫编号，叫序号） |
//! | prepare, promise, refuse | 准备请求、承诺、拒绝 |
//! | accept, vote, accepted | 接受请求、投票（接受者对某提案编号某值的接受）、接受 |
//! | chosen, decision, learned | 选定、决议、获知 |
//! | quorum | 法定人数（majority 才是多数派） |
//! | back off | 退避 |
//! | crash, restart, wipe | 崩溃、重启、清空磁盘 |
//! | link, cut, heal, partition | 链路、切断、恢复、分区 |
//! | drop, hold, release, duplicate, deliver | 丢弃、扣住、放行、复制、送达 |
//! | tick | 拍 |
//! | run, schedule, seed, property, mistake | 运行（一次）、调度、种子、性质（成立、被破坏）、错误 |
//! | server, disk, connection | 服务器（一台）、磁盘（一块）、连接（一条） |

use super::fill::catalogue;

catalogue! {
    /// The panel's headings, hints and punctuation.
    pub struct WhyWords {
        heading: "Why" | "为什么",
        also: "In the same step" | "同一步中还有",
        rule: "The rule" | "规则",
        nothing_yet: "Nothing has happened yet." | "还什么都没有发生。",
        nothing_due_why: "And nothing is due: pick a node and propose a value." | "也不会再发生什么：请点选一个节点，让它提出一个值。",
        manual: "In this run nothing moves unless commanded: pick a message to deliver it, or a node." | "在此次运行中，没有命令就什么都不会发生：请点选一条消息让它送达，或点选一个节点。",
        nothing_yet_why: "Press Space to play, → for a single step, or pick a node and propose a value." | "按空格键播放，按 → 走一步；或者点选一个节点，让它提出一个值。",
        at: "t = {tick}" | "t = {tick}",
        by_command: "by command" | "由命令触发",
        own_proposer: "its own proposer" | "本节点的提案者",
        own_acceptor: "its own acceptor" | "本节点的接受者",
        and: " and " | " 和 ",
        comma: ", " | "、",
        quoted: "“{value}”" | "“{value}”",
        vote: "{ballot} “{value}”" | "{ballot} “{value}”",
        nothing: "–" | "–",
    }
}

catalogue! {
    /// Explanations of steps and violations. They are a separate catalogue so that the first screen does not load them.
    pub struct StepWords {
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
        chosen_second: "{voters} voted for it in {ballot}, {have} of {total}: a quorum. But “{other}” is chosen too." | "{voters} 在 {ballot} 中投票给它（{have}/{total}），达到法定人数。但“{other}”也已被选定。",
        chosen_unsure: "{voters} voted for it in {ballot}, {have} of {total}: a quorum. Normally no other value could be chosen now." | "{voters} 在 {ballot} 中投票给它（{have}/{total}），达到法定人数。正常情况下，此后不可能再选定别的值。",
        condition: "This assumes that no disk is lost and no message is forged." | "前提是磁盘不丢失、消息不被伪造。",
        unsure_wiped: "But a disk was wiped in this run, so that is not guaranteed." | "但此次运行中有磁盘被清空，所以不能保证如此。",
        unsure_forged: "But a forged message arrived in this run, so that is not guaranteed." | "但此次运行中有伪造的消息送达，所以不能保证如此。",
        crashed_after: "It crashed in the middle of the step." | "它在这一步中途崩溃。",
        crashed_after_why: "{count:None of its writes and sends|Its first write or send|Its first # writes and sends} took effect before the crash. Its memory is lost." | "崩溃之前，{count:写盘和发送都还没有发生|完成了第一次写盘或发送|完成了前 # 次写盘和发送}。它的内存丢失。",
        promise_interrupted: "{node} was about to promise {ballot}." | "{node} 正要承诺 {ballot}。",
        vote_interrupted: "{node} was about to vote in {ballot}." | "{node} 正要在 {ballot} 中投票。",
        interrupted_why: "It crashed before it wrote that to disk, and sent no answer." | "它还没有写盘就崩溃了，也没有发出回答。",
        wanted: "Its line says {moment}, and that was over." | "场景中这一行写的是 {moment}，而那时已过。",
        wanted_why: "How far a “run” without a time goes, only the run shows. So the line counts from where that had come to." | "不写时间的“run”会走多远，要运行才知道。因此这一行从它到达之处算起。",

        delivered: "{message} arrives at {to}." | "{message} 到达 {to}。",
        delivered_none: "It changes nothing there." | "它没有引起任何变化。",
        lost_hand: "{message} is dropped." | "{message} 被丢弃。",
        lost_hand_why: "On purpose. The sender cannot count on any message to arrive." | "这是有意为之。发送方不能指望任何一条消息一定到达。",
        lost_network: "{message} is lost." | "{message} 丢失。",
        lost_network_why: "By the network, as drawn from the seed. In a correct protocol, lost messages can cost progress, but never safety." | "是网络丢的，由种子决定。在正确的协议中，丢失消息可能妨碍进展，但绝不会破坏安全。",
        lost_cut: "{message} is lost on a cut link." | "{message} 在切断的链路上丢失。",
        lost_cut_why: "The link from {from} to {to} was cut when it fell due." | "本该到达时，从 {from} 到 {to} 的链路是切断的。",
        lost_down: "{message} finds {to} down." | "{message} 到达时 {to} 已宕机。",
        lost_down_why: "There was nobody to receive it, so it is lost." | "没有接收方，于是它丢失了。",
        duplicated: "{message} is copied." | "{message} 被复制。",
        duplicated_why: "Networks do deliver twice. It changes nothing that counts: each acceptor’s promise and vote count once." | "网络确实可能重复送达。这不影响任何计数：每个接受者的承诺和投票都只算一次。",
        duplicated_command: "Networks do deliver twice. The command’s number shows that both copies belong to one command." | "网络确实可能重复送达。命令的序号表明两份属于同一条命令。",
        held: "{message} is held." | "{message} 被扣住。",
        held_why: "It stays where it is until it is released. To the cluster that is simply a slow network." | "放行之前它停在原处。对集群来说，这只是网络变慢了。",
        released: "{message} goes on." | "{message} 被放行。",
        released_why: "However late this message is, its ballot tells whether it still counts." | "无论这条消息多晚到达，它的提案编号都能说明它是否仍然有效。",
        released_chosen: "What is chosen stays chosen, so this news is never out of date." | "选定的值不会改变，所以这条消息永不过时。",
        released_grant: "It counts only if the leader’s timer for this round of the lease is still running." | "只有领导者这一轮租约的定时器尚未到期，它才算数。",
        released_command: "It carries the number of the client’s command, which tells it apart from a newer one." | "它带有客户端命令的序号，据此可以与更新的命令区分。",
        released_notification: "It carries the round and the vote that {from} had when it was sent. Both may have changed since." | "它带的是 {from} 发送时的轮次和选票，两者此后都可能已经改变。",
        released_on_connection: "Its connection keeps messages in order, but messages on other connections may have overtaken it." | "同一条连接上的消息保持次序，但别的连接上的消息可能已经超过它。",
        released_revalidate: "The leader cannot tell how old it is. If the session still lives, it gives it to {from}, and so takes it away from any server that the client has moved to." | "领导者看不出它是多久以前发出的。只要会话还在，就把会话交给 {from}；即使客户端已转到别的服务器，会话也会从那里被夺走。",
        fired: "{node}’s timer runs out." | "{node} 的定时器到期。",
        fired_why: "It has nothing to decide in this step." | "这一步中，它没有需要决定的事。",
        crashed: "{node} crashes." | "{node} 崩溃。",
        crashed_why: "Its memory is lost: the ballot it led, promises and votes it heard, timers. Its disk keeps {kept}. What it has sent travels on." | "它的内存丢失：正在主持的提案、收到的承诺和投票、定时器。磁盘保留{kept}。已发出的消息继续传送。",
        kept_nothing: "no promise and no vote" | "的是空白：没有承诺，也没有投票",
        kept_promise: "the promise {promised}" | "承诺 {promised}",
        kept_vote: "the promise {promised} and the vote {vote}" | "承诺 {promised} 和投票 {vote}",
        kept_vote_alone: "the vote {vote}, but no promise" | "投票 {vote}，但没有承诺",
        restarted: "{node} starts again." | "{node} 重启。",
        restarted_why: "Its disk is blank: it holds no promise and no vote." | "它的磁盘是空白的：没有承诺，也没有投票。",
        wiped: "{node} loses its disk and starts blank." | "{node} 丢失了磁盘上的一切，从空白重新开始。",
        wiped_why: "Whatever it promised and voted is forgotten, while others may count on it. Paxos guarantees agreement only if acceptors never forget." | "它忘记了自己的承诺和投票，而别人可能正依赖它们。只有接受者永不遗忘，Paxos 才保证一致性。",
        wiped_zab: "Its epochs and its history are gone, but it still votes. A committed transaction can be lost if servers that lack it now form a quorum." | "它的纪元和历史都没有了，却仍有投票权。如果缺少某个已提交事务的服务器现在达到法定人数，该事务就可能丢失。",
        wiped_observer: "An observer counts towards no quorum, so no commit depends on its disk. It can fetch the history from a leader." | "观察者不计入法定人数，所以没有哪次提交依赖它的磁盘。它可以从领导者那里取回历史。",
        wiped_client: "It numbers its commands from 1 again, so servers may take a new command for one that they have already done." | "它重新从 1 开始给命令排序号，所以服务器可能把新命令当作早已执行过的。",
        wiped_session: "It starts without a session. Any session that it had lives on until it expires." | "它启动时没有会话。原先若有会话，那个会话会一直存在到过期为止。",
        cut: "Cut: {links}." | "切断：{links}。",
        cut_why: "What falls due on a cut link is lost. A new proposal can be chosen only if it still reaches a quorum." | "本该经切断的链路到达的消息会丢失。新的提案只有仍能送达法定人数的节点，才可能被选定。",
        healed: "Healed: {links}." | "恢复：{links}。",
        healed_why: "Messages get through again. What was lost stays lost; a proposer that still waits tries again when its timer runs out." | "消息又能通过了。丢失的不会回来；仍在等待的提案者会在定时器到期时重试。",
        healed_connections: "Messages get through again. What was lost stays lost, and a connection that broke has to be opened again." | "消息又能通过了。丢失的不会回来，断开的连接需要重新建立。",
        links_unchanged: "No link changes." | "链路没有变化。",
        links_unchanged_why: "The links were already as this command asks." | "链路本来就是这条命令所要求的状态。",
        partitioned: "The cluster is split: {groups}." | "集群被分区：{groups}。",
        set_loss: "Loss is now {share}." | "丢失率改为 {share}。",
        set_duplication: "Duplication is now {share}." | "重复率改为 {share}。",
        set_latency: "Latency is now {span:1 tick|# ticks}." | "延迟改为 {span} 拍。",
        set_link_latency: "Latency of {link} is now {span:1 tick|# ticks}." | "{link} 的延迟改为 {span} 拍。",
        set_why: "For messages sent from now on." | "对此后发出的消息生效。",
        impossible: "“{command}” was not possible here." | "“{command}”在此处无法执行。",

        broken: "Broken: {property}" | "被破坏：{property}",
        property_agreement: "Agreement" | "一致性",
        property_validity: "Validity" | "有效性",
        property_one_value: "One value per ballot" | "每个提案编号一个值",
        property_votes_safe: "Every vote is safe" | "每一票都安全",
        property_learned_chosen: "Only the chosen is learned" | "只获知已选定的值",
        breach_two_chosen: "Two values are chosen: “{value}” in {ballot} by {voters}, and “{other}” in {other_ballot} by {other_voters}." | "选定了两个值：“{value}”在 {ballot} 中由 {voters} 选定，“{other}”在 {other_ballot} 中由 {other_voters} 选定。",
        breach_never_asked: "“{value}” is chosen in {ballot} by {voters}, but no client ever asked for it." | "“{value}”在 {ballot} 中由 {voters} 选定，但没有任何客户端请求过它。",
        breach_two_values: "In {ballot}, {acceptor} voted for “{value}” and {other_acceptor} for “{other}”: a ballot must have one value." | "在 {ballot} 中，{acceptor} 投给“{value}”，而 {other_acceptor} 投给“{other}”：一个提案编号只能有一个值。",
        breach_unsafe: "{acceptor} voted for “{value}” in {ballot}, though below it, in {below}, another value is or may still be chosen." | "{acceptor} 在 {ballot} 中投给“{value}”，但在更低的 {below} 中，另一个值已被选定，或仍可能被选定。",
        breach_not_chosen: "{node} takes “{value}” for chosen, but no quorum has voted for it in any one ballot." | "{node} 认为“{value}”已被选定，但在任何一个提案编号中，投票给它的都不足法定人数。",
        breach_votes: "Votes for it: {votes}." | "投给它的票：{votes}。",
        breach_no_votes: "Nobody has voted for it." | "没有任何人投票给它。",
        breach_others: "Votes for another value in {below}: {votes}." | "{below} 中投给其他值的票：{votes}。",
        breach_undecided: "Could still vote in {below}: {nodes}." | "仍可能在 {below} 中投票：{nodes}。",
    }
}

catalogue! {
    /// Labels for the state of the selected node or message.
    pub struct StateWords {
        state: "{node} now" | "{node} 的当前状态",
        state_changed: "{node} since the step before" | "{node}：与上一步相比",
        state_pick: "Pick a node on the stage to see its state here." | "在舞台上点选一个节点，这里会显示它的状态。",
        all_nodes: "Every node" | "所有节点",
        disk: "On disk" | "磁盘上",
        disk_note: "survives a crash" | "崩溃后仍在",
        memory: "In memory" | "内存中",
        memory_note: "lost in a crash" | "崩溃即丢失",
        memory_none: "Down: nothing is left in memory." | "已宕机：内存中什么都不剩。",
        memory_blank: "Nothing but a copy of its disk." | "只有磁盘内容的副本。",
        row_promised: "Promised" | "承诺",
        row_vote: "Accepted" | "接受",
        row_wants: "Wants" | "想要",
        row_leads: "Leads" | "主持",
        row_promises: "Promises" | "已得承诺",
        row_proposes: "Proposes" | "提出",
        row_gave_up: "Gave up" | "放弃",
        row_attempts: "Attempts" | "尝试次数",
        row_learned: "Knows chosen" | "获知决议",
        row_votes: "Votes heard" | "收到的票",
        row_timer: "Timer" | "定时器",
        heard_from: "{vote} from {voters}" | "{vote}（{voters}）",
        semicolon: "; " | "；",
        learned_by_votes: "“{value}”, by votes" | "“{value}”（凭收到的票）",
        learned_from: "“{value}”, told by {node}" | "“{value}”（由 {node} 告知）",
        timer_timeout: "retry at {tick}" | "{tick} 时重试",
        timer_backoff: "back-off until {tick}" | "退避到 {tick}",
        for_higher: "{ballot}, for {higher}" | "{ballot}，让位于 {higher}",
        message: "The message picked" | "所选消息",
        message_way: "Way" | "路径",
        message_sent: "Sent" | "发出",
        message_end: "End" | "结局",
        message_due: "Due" | "预计到达",
        message_under_way: "under way" | "途中",
        message_delivered: "delivered at {tick}" | "{tick} 时送达",
        message_reports: "Reports" | "报告",
        message_higher: "Promised instead" | "已承诺",
        message_value: "Value" | "值",
    }
}

catalogue! {
    /// The pseudocode of single-decree Paxos. Explanations refer to its lines by index.
    pub struct RuleWords {
        rule_request: "when a client asks for v:\n  if I know the decision: answer with it\n  if I want a value already: turn v away\n  want ← v, and begin a ballot" | "当客户端请求 v：\n  若已知决议：以决议作答\n  若已有想要的值：不受理 v\n  想要 ← v，启用一个提案编号",
        rule_begin: "1a. to begin a ballot:\n  b ← a ballot of mine above all seen\n  promises ← ∅, start the timer\n  send Prepare(b) to every acceptor" | "1a. 启用提案编号：\n  b ← 自己的编号，高于所见的一切\n  承诺集 ← ∅，启动定时器\n  向每个接受者发送 Prepare(b)",
        rule_promise: "1b. on Prepare(b):\n  if b > promised:\n    to disk: promised ← b\n    answer Promise(b, my vote)\n  if b = promised: say nothing\n  if b < promised: answer Refuse(promised)" | "1b. 收到 Prepare(b)：\n  若 b > 已承诺：\n    写盘：已承诺 ← b\n    回答 Promise(b, 自己的投票)\n  若 b = 已承诺：不回答\n  若 b < 已承诺：回答 Refuse(已承诺)",
        rule_propose: "2a. on Promise(b, vote):\n  if I no longer collect for b: ignore it\n  add it to the promises; too few: wait\n  v ← value of the highest vote reported\n      if none is: v ← the value I want\n  send Accept(b, v) to every acceptor" | "2a. 收到 Promise(b, 投票)：\n  若已不再为 b 收集承诺：忽略\n  计入承诺集；不足法定人数：等待\n  v ← 报告中编号最高的投票的值\n      若没有：v ← 自己想要的值\n  向每个接受者发送 Accept(b, v)",
        rule_vote: "2b. on Accept(b, v):\n  if b ≥ promised:\n    to disk: promised ← b, vote ← (b, v)\n    answer Accepted(b, v)\n  if b < promised: answer Refuse(promised)" | "2b. 收到 Accept(b, v)：\n  若 b ≥ 已承诺：\n    写盘：已承诺 ← b，投票 ← (b, v)\n    回答 Accepted(b, v)\n  若 b < 已承诺：回答 Refuse(已承诺)",
        rule_learn: "on Accepted(b, v) from a:\n  add a to the voters for (b, v)\n  if they are a quorum:\n    v is chosen; tell all who get no votes" | "收到 a 的 Accepted(b, v)：\n  将 a 计入 (b, v) 的投票者\n  若已达法定人数：\n    v 被选定；转告收不到票的学习者",
        rule_told: "on Chosen(b, v):\n  if I know a decision: ignore it\n  learned ← v, and stop proposing" | "收到 Chosen(b, v)：\n  若已知决议：忽略\n  获知 ← v，停止提案",
        rule_refused: "on Refuse(b, higher):\n  if b is not the ballot I lead: ignore it\n  give b up\n  wait a random time; then go higher" | "收到 Refuse(b, 更高编号)：\n  若 b 不是自己主持的：忽略\n  放弃 b\n  随机等待，再用超过它的提案编号",
        rule_timer: "when my timer runs out:\n  if I still lead or wait: begin a ballot\n  otherwise: nothing" | "当自己的定时器到期：\n  若仍在主持或等待：启用新提案编号\n  否则：什么都不做",
        rule_crash: "on a crash:\n  memory ← nothing\n  disk stays: all that was written" | "崩溃时：\n  内存 ← 空\n  磁盘保留：写过的一切",
        rule_restart: "on a restart:\n  take up what the disk holds\n  all else ← blank" | "重启时：\n  读取磁盘上的内容\n  其余 ← 空白",
        rule_network: "the network, at any time, may:\n  lose a message\n  deliver it twice\n  deliver it late\nbut never make one up" | "网络随时可能：\n  丢失消息\n  重复送达\n  迟到送达\n但绝不会伪造消息",
    }
}
