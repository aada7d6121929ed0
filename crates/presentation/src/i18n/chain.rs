//! The texts of the chains. A step is one sentence of at most twelve words, and makes sense without the picture.

use super::fill::catalogue;

catalogue! {
    pub struct ChainLabels {
        why: "Why" | "为什么",
        outcomes: "Ask why an outcome came about" | "追问某个结果的原因",
        no_outcome: "Once something is decided, you can ask why here." | "有了结果之后，可以在这里追问原因。",
        use_flow: "Click an outcome in the flow to ask why." | "点击消息流中的某个结果，即可追问原因。",
        ask_again: "Ask why again" | "继续追问",
        after_edit: "After your edit" | "修改之后",
        undo: "Undo the edit" | "撤销这次修改",
        outcome: "{title}." | "{title}。",
        ask: "Why?" | "为什么？",
        ask_name: "Why? Show the steps" | "为什么？查看各个步骤",
        reading: "Reading the run …" | "正在读取这次运行…",
        before: "Before, {sentence}" | "原先{sentence}",
        luck: "Luck: its timeout is random." | "运气：它的超时是随机的。",
        lesson: "Lesson {number}" | "第 {number} 课",
        back: "Back to the previous question" | "回到上一个问题",
        close: "Close the explanation" | "关闭解释",
    }
}

catalogue! {
    pub struct ReignWords {
        ballot: "ballot {ballot}" | "编号 {ballot}",
        round: "round {round}" | "第 {round} 轮",
        term: "term {round}" | "任期 {round}",
        epoch: "epoch {round}" | "纪元 {round}",
    }
}

catalogue! {
    pub struct FaultSteps {
        crashes: "{node} crashes." | "{node} 崩溃了。",
        restarts: "{node} restarts, with only what is on its disk." | "{node} 重启了，只剩下磁盘上的内容。",
        wiped: "{node}’s disk is wiped." | "{node} 的磁盘被清空。",
        paused: "{node} is paused, and handles nothing meanwhile." | "{node} 被暂停，期间什么也不处理。",
        isolated: "{node} is cut off from all others." | "{node} 与其他所有节点隔离。",
        cut_link: "The link {link} is cut." | "链路 {link} 被切断。",
        partition: "The network splits into {groups}." | "网络分裂为 {groups}。",
        cut: "Some links are cut: {command}." | "一些链路被切断：{command}。",
        severed: "The connection between {node} and {peer} breaks." | "{node} 与 {peer} 之间的连接断开。",
        forged: "{from}’s {kind} to {node} is forged." | "{from} 发给 {node} 的 {kind} 被篡改。",
        errs: "{node} makes a mistake: {mistake}." | "{node} 犯了一个错误：{mistake}。",
        wiped_vote: "{node}’s disk is wiped, so it forgets its vote for “{value}”." | "{node} 的磁盘被清空，忘了自己投过“{value}”。",
        wiped_promise: "{node}’s disk is wiped, so it forgets its promise to {ballot}." | "{node} 的磁盘被清空，忘了自己对 {ballot} 的承诺。",
        forgets_vote: "{node} restarts, and has forgotten its vote for “{value}”." | "{node} 重启了，忘了自己投过“{value}”。",
        forgets_promise: "{node} restarts, and has forgotten its promise to {ballot}." | "{node} 重启了，忘了自己对 {ballot} 的承诺。",
        dropped: "{from}’s {kind} to {node} is dropped" | "{from} 发给 {node} 的 {kind} 被丢弃",
        lost: "{from}’s {kind} to {node} is lost" | "{from} 发给 {node} 的 {kind} 丢失了",
        blocked: "A cut stops {from}’s {kind} to {node}" | "链路中断，挡住了 {from} 发给 {node} 的 {kind}",
        finds_down: "{from}’s {kind} finds {node} down" | "{from} 的 {kind} 到达时，{node} 已经崩溃",
        disconnected: "A closed connection loses {from}’s {kind} to {node}" | "连接关闭，{from} 发给 {node} 的 {kind} 随之丢失",
        discarded: "{node} discards {from}’s forged {kind}" | "{node} 丢弃了 {from} 被篡改的 {kind}",
        delayed: "{from}’s {kind} to {node} is delayed" | "{from} 发给 {node} 的 {kind} 被延迟",
        held: "{from}’s {kind} to {node} is held" | "{from} 发给 {node} 的 {kind} 被扣留",
        late: "{from}’s {kind} has not reached {node} yet" | "{from} 的 {kind} 还没有到达 {node}",
        mishap: "{mishap}." | "{mishap}。",
        misses_no_op: "{mishap}, so {node} misses {reign}’s no-op." | "{mishap}，所以 {node} 没有得到 {reign} 的空操作。",
        reply: "{kind} reply" | "{kind} 回复",
        misses: "{mishap}, so {node} misses “{value}”." | "{mishap}，所以 {node} 没有得到“{value}”。",
    }
}

catalogue! {
    pub struct VotingSteps {
        begins: "{node} wants “{value}”, but must first ask about earlier votes." | "{node} 想要“{value}”，但必须先询问之前的投票。",
        promises: "{node} promises {reign}." | "{node} 对 {reign} 作出承诺。",
        reports: "{node}’s promise reports its vote for “{value}”." | "{node} 在承诺中报告自己投过“{value}”。",
        refuses: "{node} refuses {ballot}, because it has promised {promised}." | "{node} 拒绝 {ballot}，因为它已经承诺了 {promised}。",
        is_free: "{node} hears of no vote, so it may propose “{value}”." | "{node} 没有听说任何投票，所以可以提议“{value}”。",
        adopts: "{node} must propose “{value}”, the highest vote that it hears of." | "{node} 必须提议“{value}”，这是它听说的编号最高的投票。",
        gives_up_own: "{node} must propose the reported “{value}”, although it wanted “{own}”." | "{node} 本想要“{own}”，却必须提议被报告的“{value}”。",
        outranks: "{node} hears of “{lower}” in {lower_ballot}, but must propose {ballot}’s “{value}”." | "{node} 听说了 {lower_ballot} 的“{lower}”，但必须提议编号更高的 {ballot} 的“{value}”。",
        votes: "{node} votes for “{value}” in {ballot}." | "{node} 在 {ballot} 投票给“{value}”。",
        unheard: "{node} voted for “{value}”, but {proposer} goes ahead without hearing that." | "{node} 投过“{value}”，但 {proposer} 没听到这个消息就继续了。",
        scattered: "{nodes} have voted for “{value}”, but in different ballots." | "{nodes} 都投过“{value}”，但编号各不相同。",
        chosen: "{nodes} {count:votes|vote} for “{value}” in {ballot}, so it is chosen." | "{nodes} 在 {ballot} {count:投票|投票}给“{value}”，于是它被选定。",
        learns: "{node} learns the chosen value." | "{node} 获知了被选定的值。",
        many: "{count} servers" | "{count} 台服务器",
        undecided: "No ballot has got enough votes, so nothing is chosen yet." | "没有哪个编号得到足够的票，所以还没有值被选定。",
        unknown: "No server has counted enough votes to know that “{value}” won." | "没有哪台服务器数到足够的票，所以谁也不知道“{value}”已被选定。",
    }
}

catalogue! {
    pub struct ElectionSteps {
        stands: "{node} stands for {reign}." | "{node} 竞选 {reign}。",
        times_out: "{node} hears from no leader in time, and stands for {reign}." | "{node} 没有及时听到领导者的消息，于是竞选 {reign}。",
        grants: "{node} gives its vote in {reign} to {candidate}." | "{node} 把 {reign} 的一票投给 {candidate}。",
        denies: "{node} refuses {candidate} its vote." | "{node} 拒绝投票给 {candidate}。",
        voted_for: "{node} refuses {candidate}, because it has already voted for {other}." | "{node} 拒绝 {candidate}，因为它已经投给了 {other}。",
        voted_for_itself: "{node} refuses {candidate}, because it has already voted for itself." | "{node} 拒绝 {candidate}，因为它已经投给了自己。",
        longer_but_older: "{node} refuses {candidate}, whose longer log ends in an older term." | "{node} 拒绝 {candidate}：后者的日志虽然更长，最后的任期却更旧。",
        older: "{node} refuses {candidate}, whose log ends in an older term." | "{node} 拒绝 {candidate}：后者日志最后的任期更旧。",
        shorter: "{node} refuses {candidate}, whose log is shorter." | "{node} 拒绝 {candidate}：后者的日志更短。",
        has_leader: "{node} refuses {candidate}, because a leader may still be alive." | "{node} 拒绝 {candidate}，因为领导者可能还活着。",
        prefers_newer: "{node} changes its vote to {candidate}, whose history is newer." | "{node} 改投 {candidate}，因为后者的历史更新。",
        prefers_higher: "{node} changes its vote to {candidate}, whose id is higher." | "{node} 改投 {candidate}，因为后者的 ID 更大。",
        loses_leader: "{node} loses its leader {leader}, and starts an election." | "{node} 失去了领导者 {leader}，于是发起选举。",
        loses_quorum: "{node} hears from too few followers, and stops leading." | "{node} 听到的跟随者太少，于是不再领导。",
        is_named: "{node} is elected, but cannot lead until a quorum has its history." | "{node} 当选，但要等法定人数取得它的历史后才能领导。",
        synchronized: "{follower} has taken {node}’s history." | "{follower} 已经取得 {node} 的历史。",
        leads: "{node} becomes the leader of {reign}." | "{node} 成为 {reign} 的领导者。",
        elected: "{node} wins {reign}, with the support of {nodes}." | "在 {nodes} 的支持下，{node} 赢得 {reign}。",
        unelected: "No candidate has got enough votes to win {reign}." | "没有哪个候选者得到足够的票来赢得 {reign}。",
        still_leads: "{node} still believes that it leads {reign}." | "{node} 仍然认为自己在领导 {reign}。",
    }
}

catalogue! {
    /// For a failing run that the checker has found.
    pub struct FailureLabels {
        explain: "Show why" | "查看原因",
    }
}

catalogue! {
    /// Each continues [`ChainLabels::before`].
    pub struct VerdictSteps {
        was_free: "it was free to propose “{value}”." | "它可以提议“{value}”。",
        had_to: "it had to propose “{value}”." | "它必须提议“{value}”。",
        granted: "it voted for {candidate}." | "它投给了 {candidate}。",
        denied: "it refused {candidate}." | "它拒绝了 {candidate}。",
    }
}

catalogue! {
    pub struct LogSteps {
        appends: "The leader {node} puts “{value}” into its log." | "领导者 {node} 把“{value}”写入自己的日志。",
        takes: "{node} receives “{value}”." | "{node} 收到“{value}”。",
        stores: "{node} stores “{value}”." | "{node} 存下“{value}”。",
        stores_no_op: "{node} stores a no-op of {reign}." | "{node} 存下 {reign} 的一个空操作。",
        discards: "{node} must discard “{value}” to match its leader’s log." | "为了与领导者的日志一致，{node} 必须丢掉“{value}”。",
        installs: "{node} installs a snapshot." | "{node} 安装了一份快照。",
        cannot_commit: "A majority has “{value}”, but copies cannot commit an older term’s entry." | "多数派已有“{value}”，但旧任期的条目不能凭副本数量提交。",
        grants_despite: "{node} has “{value}”, yet votes for {candidate}, whose last term is later." | "{node} 有“{value}”，却投给了 {candidate}，因为后者最后的任期更新。",
        leads_without: "{node} lacks “{value}”, and wins {reign}." | "{node} 没有“{value}”，却赢得了 {reign}。",
        inherits: "The new leader {node} keeps “{value}”, which was proposed earlier." | "新的领导者 {node} 保留了先前提议的“{value}”。",
        committed: "“{value}” is committed, with {count:a copy|copies} on {nodes}." | "“{value}”已提交，{nodes} 存有{count:副本|副本}。",
        is_committed: "“{value}” is committed." | "“{value}”已提交。",
        decides: "{node} decides on “{value}”." | "{node} 决定了“{value}”。",
        requests: "{node} requests “{value}”." | "{node} 请求“{value}”。",
        is_asked: "{node} is asked for “{value}”." | "{node} 收到对“{value}”的请求。",
        reads: "{node} answers the read from its own state." | "{node} 用自己的状态回答这次读取。",
        reads_without: "{node} answers from its own state, without having applied “{value}”." | "{node} 用自己的状态作答，而它还没有执行“{value}”。",
        lags: "{node} has stored “{value}”, but has not heard that it is committed." | "{node} 存有“{value}”，但还不知道它已提交。",
        disconnected: "{node} loses its connection to {server}." | "{node} 与 {server} 的连接断开。",
        expires: "{node} hears nothing from {client} for too long, and ends its session." | "{node} 太久没有 {client} 的消息，于是结束了它的会话。",
        hears_of_expiry: "{node} learns that its session is over." | "{node} 得知自己的会话已经结束。",
        misses_expiry: "{node} has not been told that its session is over." | "{node} 还不知道自己的会话已经结束。",
        told: "{node} gets the answer “{value}”." | "{node} 得到答复“{value}”。",
        finds_nothing: "{node}’s read “{value}” finds no value." | "{node} 的读取“{value}”没有读到值。",
        answered: "{node} gets its answer to “{value}”." | "{node} 得到了对“{value}”的答复。",
        done: "{node} gets its answer." | "{node} 得到了答复。",
        receives: "{node} receives {from}’s {kind}." | "{node} 收到 {from} 的 {kind}。",
        timer: "A timer of {node} fires." | "{node} 的一个定时器触发。",
        saves: "{node} saves {fields}." | "{node} 保存了 {fields}。",
        breaks: "{node}’s step breaks “{property}”." | "{node} 的这一步破坏了“{property}”。",
        not_linearizable: "No order of the requests explains this reply to {node}." | "请求无论怎样排序，都解释不了给 {node} 的这条回复。",
        second_value: "“{value}” is {chosen} too, which breaks “{property}”." | "“{value}”也{chosen}了，这破坏了“{property}”。",
    }
}

catalogue! {
    /// Each outcome has a short title and a question.
    pub struct OutcomeWords {
        chosen: "“{value}” is {chosen}" | "“{value}”{chosen}",
        why_chosen: "Why is “{value}” {chosen}?" | "为什么“{value}”{chosen}？",
        forced: "“{value}” is chosen in {ballot}" | "“{value}”在 {ballot} 被选定",
        why_forced: "Why is “{value}” chosen in {node}’s ballot, when {node} wanted “{own}”?" | "{node} 想要的是“{own}”，为什么它的提案选定了“{value}”？",
        leads: "{node} wins {reign}" | "{node} 赢得 {reign}",
        why_leads: "Why does {node} win {reign}?" | "为什么 {node} 赢得 {reign}？",
        discards: "{node} discards “{value}”" | "{node} 丢掉“{value}”",
        why_discards: "Why is “{value}” overwritten on {node}?" | "为什么 {node} 上的“{value}”被覆盖？",
        told: "{node} gets “{value}”" | "{node} 得到“{value}”",
        why_told: "Why does {node} get the answer “{value}”?" | "为什么 {node} 得到答复“{value}”？",
        answered: "{node} is answered" | "{node} 得到答复",
        why_answered: "What does {node}’s answer rest on?" | "{node} 得到的答复从何而来？",
        breaks: "“{property}” is broken" | "“{property}”被破坏",
        why_not_linearizable: "Why is the store not linearizable?" | "为什么存储不满足线性一致性？",
        why_breaks: "Why is the property “{property}” broken?" | "为什么“{property}”被破坏？",
        undecided: "Nothing is chosen" | "没有值被选定",
        why_undecided: "Why is nothing chosen?" | "为什么没有值被选定？",
        unknown: "Nobody knows of “{value}”" | "没人知道“{value}”",
        why_unknown: "Why does no server know that “{value}” is chosen?" | "为什么没有服务器知道“{value}”已被选定？",
        unelected: "Nobody wins {reign}" | "没人赢得 {reign}",
        why_unelected: "Why has nobody won {reign}?" | "为什么没人赢得 {reign}？",
        still_leads: "{node} still leads" | "{node} 仍在领导",
        why_still_leads: "Why does {node} still believe that it leads?" | "为什么 {node} 仍然认为自己是领导者？",
        why_step: "What led to this?" | "这一步从何而来？",
    }
}
