//! The texts of the chains. A step is one sentence of at most twelve words, and makes sense without the picture.

use super::fill::catalogue;

catalogue! {
    pub struct ChainLabels {
        why: "Why" | "为什么",
        outcomes: "Ask why an outcome came about" | "追问结果从何而来",
        no_outcome: "Once something is decided, you can ask why here." | "有了结果之后，可以在这里追问原因。",
        use_flow: "Click an outcome in the flow to ask why." | "点击消息流中的结果，就能追问原因。",
        ask_again: "Ask why again" | "继续追问",
        after_edit: "After your edit" | "修改之后",
        undo: "Undo the edit" | "撤销这次修改",
        outcome: "{title}." | "{title}。",
        ask: "Why?" | "为什么？",
        ask_name: "Why? Show the steps" | "为什么？查看各个步骤",
        reading: "Reading the run …" | "正在读取这次运行…",
        before: "Before, {sentence}" | "原先{sentence}",
        luck: "Luck: its timeout is random." | "运气：超时是随机的。",
        lesson: "Lesson {number}" | "第 {number} 课",
        back: "Back to the previous question" | "回到上一个问题",
        close: "Close the explanation" | "关闭解释",
    }
}

catalogue! {
    /// The line that names the faults without which an outcome would not have come about.
    pub struct CauseLine {
        searching: "Replaying without each fault …" | "正在逐个去掉故障重放…",
        needed: "Needed: " | "必要条件：",
        none: "Needed: no fault or edit" | "必要条件：不需要任何故障或修改",
        comma: ", " | "；",
        and: ", and " | "；",
        or: " or " | "，或 ",
        end: "." | "。",
        untried: ". {count:1 earlier fault or edit was|# earlier faults and edits were} not tried." | "。更早的 {count:1|#} 个故障或修改还没试过。",
        preview: "Without it" | "如果没有它",
        at_tick: "{name} at {tick}" | "{name}（t = {tick}）",
        drop: "the drop of {from}’s {kind} to {node}" | "{from} 发给 {node} 的 {kind} 被丢弃",
        delay: "the delay of {from}’s {kind} to {node}" | "{from} 发给 {node} 的 {kind} 被延迟",
        crash: "{node}’s crash" | "{node} 崩溃",
        restart: "{node}’s restart" | "{node} 重启",
        wipe: "{node}’s wiped disk" | "{node} 的磁盘被清空",
        pause: "{node}’s pause" | "{node} 被暂停",
        isolation: "{node}’s isolation" | "{node} 被隔离",
        timeout: "{node}’s early timeout" | "{node} 提前超时",
        disk: "the latency of {node}’s disk" | "{node} 的磁盘延迟",
        partition: "the partition {groups}" | "网络分区 {groups}",
        cut: "the cut {link}" | "链路 {link} 被切断",
        link_latency: "the latency of {link}" | "链路 {link} 的延迟",
        latency: "the new latency" | "新的网络延迟",
        request: "the request “{value}”" | "请求“{value}”",
        command: "“{command}”" | "“{command}”",
        heal: "Heal all links" | "恢复所有链路",
        restart_all: "Restart {nodes}" | "重启 {nodes}",
        restart_and_heal: "Restart {nodes}, and heal all links" | "重启 {nodes}，并恢复所有链路",
    }
}

catalogue! {
    pub struct ReignWords {
        ballot: "ballot {ballot}" | "编号 {ballot}"
            without Ballot: "its try" | "它的尝试",
        round: "round {round}" | "第 {round} 轮",
        term: "term {round}" | "任期 {round}"
            without Term: "round {round}" | "轮次 {round}",
        epoch: "epoch {round}" | "纪元 {round}",
    }
}

catalogue! {
    /// The nouns that have a plain form. `{kind}` is the usual name of a message.
    pub struct Nouns {
        prepare: "{kind}" | "{kind}"
            without Prepare: "“any vote?”" | "“投过票吗？”",
        promise: "{kind}" | "{kind}"
            without Promise: "answer" | "回答",
        accept: "{kind}" | "{kind}"
            without Accept: "“vote” message" | "“请投”消息",
        accepted: "{kind} reply" | "{kind} 答复"
            without Accept: "“voted” reply" | "“已投”答复",
        chosen: "{kind}" | "{kind}"
            without Chosen: "news of the winner" | "获胜消息",
        reply: "{kind} reply" | "{kind} 答复",
        no_op: "no-op" | "空操作"
            without NoOp: "empty entry" | "空条目",
    }
}

catalogue! {
    pub struct FaultSteps {
        started_with: "{node} started with “{value}”." | "{node} 一开始就有“{value}”。",
        started_with_vote: "{node} started with a vote for “{value}” in {ballot}." | "{node} 一开始就已在 {ballot} 投过“{value}”。"
            without Ballot: "{node} started with a vote for “{value}”." | "{node} 一开始就已投过“{value}”。",
        started_down: "{nodes} {count:is|are} down from the start." | "{nodes} 一开始就已崩溃{count:|}。",
        crashes: "{node} crashes." | "{node} 崩溃了。",
        crashes_too: "{node} crashes, while {nodes} are already down." | "{nodes} 已经崩溃，{node} 也崩溃了。",
        link_takes: "The latency of the link {link} becomes {ticks}." | "链路 {link} 的延迟变为 {ticks}。",
        network_takes: "The network’s latency becomes {ticks}." | "网络延迟变为 {ticks}。",
        disk_takes: "The latency of {node}’s disk becomes {ticks}." | "{node} 的磁盘延迟变为 {ticks}。",
        restarts: "{node} restarts, with only what is on its disk." | "{node} 重启了，只剩下磁盘上的内容。",
        wiped: "{node}’s disk is wiped." | "{node} 的磁盘被清空。",
        paused: "{node} is paused, and handles nothing meanwhile." | "{node} 暂停了，期间什么也不处理。",
        wakes: "{node}’s pause ends." | "{node} 的暂停结束。",
        healed: "Cut links work again." | "切断的链路恢复了。",
        isolated: "{node} is cut off from all others." | "{node} 与其他服务器都断开了。",
        cut_link: "The link {link} is cut." | "链路 {link} 被切断。",
        partition: "The network splits into {groups}." | "网络分区为 {groups}。",
        cut: "Some links are cut: {command}." | "部分链路断了：{command}。",
        severed: "The connection between {node} and {peer} breaks." | "{node} 与 {peer} 的连接断了。",
        forged: "{from}’s {kind} to {node} is forged." | "{from} 发给 {node} 的 {kind} 被篡改。",
        errs: "{node} makes a mistake: {mistake}." | "{node} 犯了一个错误：{mistake}。",
        wiped_vote: "{node}’s disk is wiped, so it forgets its vote for “{value}”." | "{node} 的磁盘被清空，忘了自己投过“{value}”。",
        wiped_promise: "{node}’s disk is wiped, so it forgets its promise to {ballot}." | "{node} 的磁盘被清空，忘了自己对 {ballot} 的承诺。"
            without Ballot: "{node}’s disk is wiped, so it forgets its promise." | "{node} 的磁盘被清空，忘了自己的承诺。"
            without Promise: "{node}’s disk is wiped, so it forgets whom it has answered." | "{node} 的磁盘被清空，忘了自己回答过谁。",
        forgets_vote: "{node} restarts, and has forgotten its vote for “{value}”." | "{node} 重启了，忘了自己投过“{value}”。",
        forgets_promise: "{node} restarts, and has forgotten its promise to {ballot}." | "{node} 重启了，忘了自己对 {ballot} 的承诺。"
            without Ballot: "{node} restarts, and has forgotten its promise." | "{node} 重启了，忘了自己的承诺。"
            without Promise: "{node} restarts, and has forgotten whom it has answered." | "{node} 重启了，忘了自己回答过谁。",
        dropped: "{from}’s {kind} to {node} is dropped" | "{from} 发给 {node} 的 {kind} 被丢弃",
        lost: "{from}’s {kind} to {node} is lost" | "{from} 发给 {node} 的 {kind} 丢失了",
        blocked: "A cut stops {from}’s {kind} to {node}" | "链路中断，{from} 发给 {node} 的 {kind} 未能送达",
        finds_down: "{from}’s {kind} finds {node} down" | "{from} 的 {kind} 到达时，{node} 已经崩溃",
        disconnected: "A closed connection loses {from}’s {kind} to {node}" | "连接关闭，{from} 发给 {node} 的 {kind} 随之丢失",
        discarded: "{node} discards {from}’s forged {kind}" | "{node} 丢弃了 {from} 被篡改的 {kind}",
        delayed: "{from}’s {kind} to {node} is delayed" | "{from} 发给 {node} 的 {kind} 被延迟",
        held: "{from}’s {kind} to {node} is held" | "{from} 发给 {node} 的 {kind} 被扣留",
        late: "{from}’s {kind} has not reached {node} yet" | "{from} 的 {kind} 还没有到达 {node}",
        mishap: "{mishap}." | "{mishap}。",
        breaks_connection: "{mishap}, which breaks their connection." | "{mishap}，双方的连接随之断开。",
        misses_no_op: "{mishap}, so {node} misses {reign}’s no-op." | "{mishap}，所以 {node} 没收到 {reign} 的空操作。"
            without NoOp: "{mishap}, so {node} misses {reign}’s empty entry." | "{mishap}，所以 {node} 没收到 {reign} 的空条目。",
        misses: "{mishap}, so {node} misses “{value}”." | "{mishap}，所以 {node} 没有得到“{value}”。",
    }
}

catalogue! {
    /// What the user did.
    pub struct EditSteps {
        you: "You {deeds}" | "你{deeds}",
        you_did: "You {deeds}." | "你{deeds}。",
        you_did_so: "You {deeds}, so {effect}." | "你{deeds}，所以 {effect}。",
        comma: ", " | "，",
        and: "{others} and {last}" | "{others}，又{last}",
        dropped: "dropped {from}’s {kind} to {node}" | "丢弃了 {from} 发给 {node} 的 {kind}",
        delayed: "delayed {from}’s {kind} to {node}" | "延迟了 {from} 发给 {node} 的 {kind}",
        crashed: "crashed {node}" | "让 {node} 崩溃",
        restarted: "restarted {node}" | "重启了 {node}",
        wiped: "wiped {node}’s disk" | "清空了 {node} 的磁盘",
        paused: "paused {node}" | "暂停了 {node}",
        gave: "gave the command “{command}”" | "下达了命令“{command}”",
        isolated: "cut {node} off" | "隔离了 {node}",
        crashed_leader: "crashed the leader" | "让领导者崩溃",
        isolated_leader: "cut the leader off" | "隔离了领导者",
        forgets_vote: "You {deeds}, so it forgets its vote for “{value}”." | "你{deeds}，它因此忘了投过“{value}”。",
        forgets_promise: "You {deeds}, so it forgets its promise to {ballot}." | "你{deeds}，它因此忘了对 {ballot} 的承诺。"
            without Ballot: "You {deeds}, so it forgets its promise." | "你{deeds}，它因此忘了自己的承诺。"
            without Promise: "You {deeds}, so it forgets whom it has answered." | "你{deeds}，它因此忘了自己回答过谁。",
        never_answers: "{node} never answers it" | "{node} 不会作出回答",
        waits: "{node} just waits" | "{node} 只能一直等",
        never_votes: "{node} never votes for “{value}”" | "{node} 不会投票给“{value}”",
    }
}

catalogue! {
    pub struct VotingSteps {
        begins: "{node} wants “{value}”, but must first ask about earlier votes." | "{node} 想要“{value}”，但得先问之前投过什么票。",
        promises: "{node} promises {reign}." | "{node} 对 {reign} 作出承诺。"
            without Ballot: "{node} promises to refuse older tries." | "{node} 承诺拒绝更旧的尝试。"
            without Promise: "{node} answers." | "{node} 作出回答。",
        reports: "{node}’s promise reports its vote for “{value}”." | "{node} 在承诺中报告自己投过“{value}”。"
            without Promise: "{node}’s answer reports its vote for “{value}”." | "{node} 在回答中报告自己投过“{value}”。",
        refuses: "{node} refuses {ballot}, because it has promised {promised}." | "{node} 已经承诺了 {promised}，所以拒绝 {ballot}。"
            without Promise: "{node} refuses {ballot}, because it has answered {promised}." | "{node} 已经回答了 {promised}，所以拒绝 {ballot}。"
            without Ballot: "{node} refuses the older try." | "{node} 拒绝了更旧的尝试。",
        is_free: "{node} hears of no vote, so it may propose “{value}”." | "{node} 没听说有人投过票，所以可以提议“{value}”。",
        adopts: "{node} must propose “{value}”, the highest vote that it hears of." | "{node} 只能提议“{value}”：报告里这一票编号最大。"
            without Ballot: "{node} must propose “{value}”, the newest vote that it hears of." | "{node} 只能提议“{value}”：报告里这一票最新。",
        gives_up_own: "{node} must propose the reported “{value}”, although it wanted “{own}”." | "{node} 本想要“{own}”，却只能提议报告里的“{value}”。",
        outranks: "{node} hears of “{lower}” too, but must propose “{value}”, whose ballot is higher." | "{node} 也听说了“{lower}”，但只能提议编号更大的“{value}”。"
            without Ballot: "{node} hears of “{lower}” too, but must propose “{value}”, which is newer." | "{node} 也听说了“{lower}”，但只能提议较新的“{value}”。",
        misproposes: "{node} proposes “{value}”, although it should take the reported “{reported}”." | "{node} 本应沿用报告里的“{reported}”，却提议了“{value}”。",
        votes: "{node} votes for “{value}” in {ballot}." | "{node} 在 {ballot} 投票给“{value}”。"
            without Ballot: "{node} votes for “{value}”." | "{node} 投票给“{value}”。",
        unheard: "{node} voted for “{value}”, but {proposer} goes ahead without hearing that." | "{node} 投过“{value}”，但 {proposer} 还没听说就往下走了。",
        scattered: "{nodes} have voted for “{value}”, but in different ballots." | "{nodes} 都投过“{value}”，但编号各不相同。"
            without Ballot: "{nodes} have voted for “{value}”, but in different tries." | "{nodes} 都投过“{value}”，但不是在同一次尝试中。",
        has_too_few: "Only {nodes} {count:votes|vote} for “{value}”, and it needs {need} votes." | "“{value}”需要 {need} 票，却只有 {nodes} {count:投票|投票}给它。",
        voters_down: "{nodes} {count:is|are} down, so {node} never hears of “{value}”." | "{nodes} 已{count:崩溃|崩溃}，所以 {node} 没有听说过“{value}”。",
        chosen: "{nodes} {count:votes|vote} for “{value}” in {ballot}, so it is chosen." | "{nodes} 在 {ballot} {count:投票|投票}给“{value}”，于是它被选定。"
            without Ballot: "{nodes} {count:votes|vote} for “{value}”, so it is chosen." | "{nodes} {count:投票|投票}给“{value}”，于是它被选定。"
            without Chosen: "{nodes} {count:votes|vote} for “{value}” in {ballot}, so it wins." | "{nodes} 在 {ballot} {count:投票|投票}给“{value}”，于是它获胜。"
            without Ballot Chosen: "{nodes} {count:votes|vote} for “{value}”, so it wins." | "{nodes} {count:投票|投票}给“{value}”，于是它获胜。",
        learns: "{node} learns the chosen value." | "{node} 获知了被选定的值。"
            without Chosen: "{node} learns the winner." | "{node} 得知哪个值获胜。",
        many: "{count} servers" | "{count} 台服务器",
        undecided: "No ballot has got enough votes, so nothing is chosen yet." | "哪个编号的票都不够，所以还没有值被选定。"
            without Ballot: "No try has got enough votes, so nothing is chosen yet." | "哪次尝试的票都不够，所以还没有值被选定。"
            without Chosen: "No ballot has got enough votes, so nobody wins." | "哪个编号的票都不够，所以谁也没有获胜。"
            without Ballot Chosen: "No try has got enough votes, so nobody wins." | "哪次尝试的票都不够，所以谁也没有获胜。",
        falls_short: "Ballot {ballot} has {shortage}, so nothing is chosen." | "编号 {ballot} {shortage}，所以没有值被选定。"
            without Ballot: "The last try has {shortage}, so nothing is chosen." | "最后一次尝试{shortage}，所以没有值被选定。"
            without Chosen: "Ballot {ballot} has {shortage}, so nobody wins." | "编号 {ballot} {shortage}，所以谁也没有获胜。"
            without Ballot Chosen: "The last try has {shortage}, so nobody wins." | "最后一次尝试{shortage}，所以谁也没有获胜。",
        not_chosen: "{node}’s “{value}” is not chosen." | "{node} 的“{value}”没有被选定。"
            without Chosen: "{node}’s “{value}” does not win." | "{node} 的“{value}”没有获胜。",
        not_committed: "“{value}” is not committed." | "“{value}”没有被提交。"
            without Commit: "“{value}” is not final." | "“{value}”没有确定。",
        unknown: "No server has counted enough votes to know that “{value}” is chosen." | "各服务器都没数够票，所以谁也不知道“{value}”已被选定。"
            without Chosen: "No server has counted enough votes to know that “{value}” wins." | "各服务器都没数够票，所以谁也不知道“{value}”已获胜。",
    }
}

catalogue! {
    pub struct ElectionSteps {
        relays: "{node} hears of {reign} from {from}, and passes that on to {to}." | "{node} 从 {from} 得知{reign}，又传给了 {to}。",
        stands: "{node} stands for {reign}." | "{node} 以 {reign} 发起竞选。"
            without Ballot: "{node} tries to become the leader." | "{node} 尝试成为领导者。",
        times_out: "{node} hears from no leader in time, and stands for {reign}." | "{node} 迟迟等不到领导者的消息，于是以 {reign} 发起竞选。"
            without Ballot: "{node} hears from no leader in time, and tries to take over." | "{node} 迟迟等不到领导者的消息，于是尝试接任。",
        polls: "{node} asks whether the others would vote for it." | "{node} 先问其他服务器愿不愿意投给自己。",
        loses: "{node} does not win {reign}." | "{node} 没有赢得 {reign}。"
            without Ballot: "{node} does not win the election." | "{node} 没有赢得选举。",
        is_outranked: "The leader {node} hears of {reign}, and steps down." | "领导者 {node} 发现了更高的 {reign}，于是退位。",
        is_behind: "{node} finds that {follower} has a newer history, and gives up." | "{node} 发现 {follower} 的历史更新，于是退位。",
        is_removed: "The leader {node} is no longer a voter, and steps down." | "领导者 {node} 不再是投票者，于是退位。",
        lacks_quorum: "The leader {node} hears from too few servers, and steps down." | "领导者 {node} 能联系上的服务器太少，于是退位。",
        grants: "{node} gives its vote in {reign} to {candidate}." | "{node} 把 {reign} 的一票投给 {candidate}。"
            without Ballot: "{node} gives its vote to {candidate}." | "{node} 把票投给 {candidate}。",
        denies: "{node} refuses {candidate} its vote." | "{node} 拒绝投票给 {candidate}。",
        voted_for: "{node} refuses {candidate}, because it has already voted for {other}." | "{node} 已经投给了 {other}，所以拒绝 {candidate}。",
        voted_for_itself: "{node} refuses {candidate}, because it has already voted for itself." | "{node} 已经投给了自己，所以拒绝 {candidate}。",
        longer_but_older: "{node} refuses {candidate}, whose longer log ends in an older term." | "{node} 拒绝 {candidate}：对方日志虽长，末尾的任期却更旧。"
            without Term: "{node} refuses {candidate}, whose longer log ends in an older round." | "{node} 拒绝 {candidate}：对方日志虽长，末尾的轮次却更旧。",
        older: "{node} refuses {candidate}, whose log ends in an older term." | "{node} 拒绝 {candidate}：对方日志末尾的任期更旧。"
            without Term: "{node} refuses {candidate}, whose log ends in an older round." | "{node} 拒绝 {candidate}：对方日志末尾的轮次更旧。",
        shorter: "{node} refuses {candidate}, whose log is shorter." | "{node} 拒绝 {candidate}：对方的日志更短。",
        has_leader: "{node} refuses {candidate}, because a leader may still be alive." | "{node} 拒绝 {candidate}，因为领导者可能还活着。",
        prefers_newer: "{node} changes its vote to {candidate}, whose history is newer." | "{node} 改投历史较新的 {candidate}。",
        prefers_higher: "{node} changes its vote to {candidate}, whose id is higher." | "{node} 改投序号更大的 {candidate}。",
        rival_lacks: "{node} has the higher id, but lacks “{value}”." | "{node} 的序号更大，却没有“{value}”。",
        rival_is_older: "{node} has the higher id, but its history is older." | "{node} 的序号更大，历史却较旧。",
        rival_is_late: "{node} has the higher id, but its vote comes too late." | "{node} 的序号更大，选票却来得太晚。",
        rivals_down: "{nodes} {count:has the higher id, but is|have higher ids, but are} down." | "{nodes} 的序号更大，但已{count:崩溃|崩溃}。",
        rivals_unreachable: "{nodes} {count:has the higher id, but is|have higher ids, but are} out of reach." | "{nodes} 的序号更大，但{count:联系|联系}不上。",
        slow_round_trip: "A round trip takes about {ticks} ticks, but the timeout is {timeout}." | "一次往返约需 {ticks} 拍，而超时只有 {timeout} 拍。",
        lacks_followers: "The leader {node} can work with only {have:1 voter|# voters}, and needs {need}." | "领导者 {node} 需要 {need} 个投票者，算上自己却只联系得上 {have:1|#} 个。",
        favourite_lacks: "The votes go to {node}, which hears only {have:1 voter|# voters} and needs {need}." | "票都投给了 {node}，可它需要 {need} 个投票者，算上自己却只联系得上 {have:1|#} 个。",
        keeps_leader: "{node} still hears its leader, and refuses {candidate}’s pre-vote." | "{node} 还收得到领导者的消息，所以拒绝了 {candidate} 的预投票。",
        reconfigures: "“{value}” changes the voters to {nodes}." | "“{value}”把投票者改为 {nodes}。",
        was_removed: "“{value}” removes {node}, so it gets no more heartbeats." | "“{value}”移除了 {node}，它从此收不到心跳。",
        leaderless: "No server leads." | "没有领导者。",
        observers: "{nodes} {count:is an observer, and does|are observers, and do} not count for a quorum." | "{nodes} 是{count:观察者|观察者}，不计入法定人数。",
        non_voters: "{nodes} {count:is no voter, and does|are no voters, and do} not count for a quorum." | "{nodes} 不是{count:投票者|投票者}，不计入法定人数。",
        loses_leader: "{node} loses its leader {leader}, and starts an election." | "{node} 失去了领导者 {leader}，于是发起选举。",
        loses_quorum: "{node} is elected, but hears from too few followers, and gives up." | "{node} 虽然当选，但能联系上的跟随者太少，只好放弃。",
        is_named: "{node} is elected, but cannot lead until a quorum has its history." | "{node} 当选了，但要等同步其历史的服务器达到法定人数，才能接任。",
        synchronized: "{follower} has taken {node}’s history." | "{follower} 已经同步了 {node} 的历史。",
        leads: "{node} becomes the leader of {reign}." | "{node} 成为 {reign} 的领导者。"
            without Ballot: "{node} becomes the leader." | "{node} 成为领导者。",
        elected: "{node} wins {reign}, with the support of {nodes}." | "{node} 得到 {nodes} 的支持，赢得 {reign} 的选举。"
            without Ballot: "{node} wins the election, with the support of {nodes}." | "{node} 得到 {nodes} 的支持，赢得选举。",
        unelected: "No candidate has got enough votes to win {reign}." | "候选者的票都不够，谁也没赢得 {reign}。",
        still_leads: "{node} still believes that it leads {reign}." | "{node} 还以为自己是 {reign} 的领导者。"
            without Ballot: "{node} still believes that it leads." | "{node} 还以为自己是领导者。",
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
        appends: "The leader {node} puts “{value}” into its log." | "领导者 {node} 把“{value}”记入日志。",
        takes: "{node} receives “{value}”." | "{node} 收到“{value}”。",
        stores: "{node} stores “{value}”." | "{node} 存下“{value}”。",
        stores_no_op: "{node} stores a no-op of {reign}." | "{node} 存下 {reign} 的空操作。"
            without NoOp: "{node} stores an empty entry of {reign}." | "{node} 存下 {reign} 的空条目。",
        discards: "{node} must discard “{value}” to match its leader’s log." | "为了与领导者的日志一致，{node} 必须丢掉“{value}”。",
        deletes: "{node} deletes “{value}” by mistake, although nothing conflicts with it." | "“{value}”并无冲突，却被 {node} 误删了。",
        stranded: "The leader {node} takes “{value}”, but no other server gets it." | "领导者 {node} 接下了“{value}”，但其他服务器都没有收到。",
        appends_late: "{node} still believes that it leads, and takes “{value}”." | "{node} 仍以为自己是领导者，接下了“{value}”。",
        wakes_and_appends: "{node} wakes, still believes that it leads, and takes “{value}”." | "{node} 醒来后仍以为自己是领导者，接下了“{value}”。",
        unreported: "{node} wins, and no promise reports a vote for “{value}”." | "{node} 当选，收到的承诺里没人报告投过“{value}”。"
            without Promise: "{node} wins, and no answer reports a vote for “{value}”." | "{node} 当选，收到的回答里没人报告投过“{value}”。",
        applies: "{node} applies “{value}” in {slot}." | "{node} 在{slot} 执行“{value}”。",
        must_inherit: "The new leader {node} must propose the reported “{value}”." | "新领导者 {node} 必须提议承诺里报告的“{value}”。"
            without Promise: "The new leader {node} must propose the reported “{value}”." | "新领导者 {node} 必须提议回答里报告的“{value}”。",
        overwritten: "“{value}” has reached only {nodes}, and is overwritten in {reign}: it is lost." | "“{value}”只到了 {nodes}，在{reign} 被覆盖：它丢失了。",
        overwritten_unstored: "“{value}” is on no disk, and is overwritten in {reign}: it is lost." | "“{value}”没有写入任何磁盘，在{reign} 被覆盖：它丢失了。",
        misses_replies: "{count:The reply|The replies} of {nodes} {count:is|are} lost, so {node} cannot tell that “{value}” is committed." | "{nodes} 的{count:答复|答复}{count:丢失|都丢失}了，{node} 不知道“{value}”已经提交。"
            without Commit: "{count:The reply|The replies} of {nodes} {count:is|are} lost, so {node} cannot tell that “{value}” is final." | "{nodes} 的{count:答复|答复}{count:丢失|都丢失}了，{node} 不知道“{value}”已经确定。",
        retry_committed: "The retry of “{value}” is committed, as a new entry." | "重发的“{value}”作为新条目提交了。"
            without Commit: "The retry of “{value}” is final, as a new entry." | "重发的“{value}”作为新条目确定了。",
        installs_outdated: "{node} installs yet another snapshot, but it is out of date: it has {have} entries, and by now there are {all}." | "{node} 又装上一份快照，但它已经过时：里面有 {have} 个条目，而此时已有 {all} 个。",
        installs: "{node} installs a snapshot." | "{node} 安装了一份快照。",
        cannot_commit: "A majority has “{value}”, but copies cannot commit an older term’s entry." | "多数派已有“{value}”，但旧任期的条目不能凭副本数量提交。"
            without Term: "A majority has “{value}”, but copies cannot commit an older round’s entry." | "多数派已有“{value}”，但旧轮次的条目不能凭副本数量提交。"
            without Commit: "A majority has “{value}”, but copies cannot settle an older term’s entry." | "多数派已有“{value}”，但旧任期的条目不能凭副本数量确定。"
            without Term Commit: "A majority has “{value}”, but copies cannot settle an older round’s entry." | "多数派已有“{value}”，但旧轮次的条目不能凭副本数量确定。",
        grants_despite: "{node} has “{value}”, yet votes for {candidate}, whose last term is later." | "{node} 有“{value}”，却投给了 {candidate}：对方最后的任期较新。"
            without Term: "{node} has “{value}”, yet votes for {candidate}, whose last round is later." | "{node} 有“{value}”，却投给了 {candidate}：对方最后的轮次较新。",
        leads_without: "{node} lacks “{value}”, and wins {reign}." | "{node} 没有“{value}”，却赢得了 {reign}。"
            without Ballot: "{node} lacks “{value}”, and wins the election." | "{node} 没有“{value}”，却赢得了选举。",
        inherits: "The new leader {node} keeps “{value}”, which was proposed earlier." | "新领导者 {node} 保留了先前提议的“{value}”。",
        committed: "“{value}” is committed, with {count:a copy|copies} on {nodes}." | "“{value}”已提交，{nodes} 存有{count:副本|副本}。"
            without Commit: "“{value}” is final, with {count:a copy|copies} on {nodes}." | "“{value}”已确定，{nodes} 存有{count:副本|副本}。",
        is_committed: "“{value}” is committed." | "“{value}”已提交。"
            without Commit: "“{value}” is final." | "“{value}”已确定。",
        decides: "{node} decides on “{value}”." | "{node} 决定了“{value}”。",
        receives: "{node} receives {from}’s {kind}." | "{node} 收到 {from} 的 {kind}。",
        timer: "A timer of {node} fires." | "{node} 有定时器到期了。",
        saves: "{node} saves {fields}." | "{node} 保存了 {fields}。",
        breaks: "{node}’s step breaks “{property}”." | "{node} 的这一步破坏了“{property}”。",
        not_linearizable: "No order of the requests explains this reply to {node}." | "请求怎么排序，都解释不了 {node} 得到的这条答复。",
        second_value: "“{value}” is chosen too, which breaks “{property}”." | "“{value}”也被选定了，这破坏了“{property}”。"
            without Chosen: "“{value}” wins too, which breaks “{property}”." | "“{value}”也获胜了，这破坏了“{property}”。",
        second_entry: "“{value}” is committed too, which breaks “{property}”." | "“{value}”也提交了，这破坏了“{property}”。"
            without Commit: "“{value}” is final too, which breaks “{property}”." | "“{value}”也确定了，这破坏了“{property}”。",
    }
}

catalogue! {
    pub struct ClientSteps {
        requests: "{node} requests “{value}”." | "{node} 请求“{value}”。",
        retries: "{node} gets no answer, and sends “{value}” again." | "{node} 没等到答复，于是重发“{value}”。",
        gives_up: "{node} times out on “{value}”: outcome unknown." | "{node} 的“{value}”超时：结果未知。",
        finds_no_leader: "{node} finds no leader for “{value}”, and drops it." | "{node} 找不到能处理“{value}”的领导者，把它丢掉了。",
        is_handing_over: "{node} ignores “{value}”, because it is handing over." | "{node} 正在移交领导权，不理会“{value}”。",
        awaits_heir: "{heir} is behind, so {node} waits before it hands over." | "{heir} 落后了，{node} 先不移交。",
        heir_lacks: "{heir} lacks “{value}”, so {node} waits before it hands over." | "{heir} 没有“{value}”，{node} 先不移交。",
        abandons_transfer: "The transfer takes too long, and {node} gives it up." | "移交拖得太久，{node} 放弃了。",
        is_asked: "{node} is asked for “{value}”." | "{node} 收到对“{value}”的请求。",
        takes_effect: "{client}’s write “{value}” is committed." | "{client} 的写入“{value}”已提交。"
            without Commit: "{client}’s write “{value}” is final." | "{client} 的写入“{value}”已确定。",
        removes: "The leader’s own clean-up, “{value}”, is committed." | "领导者自己的清理操作“{value}”已提交。"
            without Commit: "The leader’s own clean-up, “{value}”, is final." | "领导者自己的清理操作“{value}”已确定。",
        precedes: "{client}’s “{value}” comes first." | "{client} 的“{value}”排在前面。",
        unconfirmed: "{client}’s earlier “{value}” takes effect, but {client} only gets ConnectionLoss." | "{client} 先前的“{value}”生效了，但 {client} 只得到 ConnectionLoss。",
        closes: "{client} closes its session, which deletes “{value}”." | "{client} 关闭了会话，“{value}”随之删除。",
        hands_over: "{node} asks the leader to hand over to {heir}." | "{node} 请领导者把领导权交给 {heir}。",
        makes_version: "{client}’s “{value}” comes first, and makes the version {version}." | "{client} 的“{value}”排在前面，版本因此变成 {version}。",
        sees: "“{value}” is committed after “{earlier}”, and sees that write." | "“{value}”在“{earlier}”之后提交，所以看得到这次写入。"
            without Commit: "“{value}” becomes final after “{earlier}”, and sees that write." | "“{value}”在“{earlier}”之后确定，所以看得到这次写入。",
        replaces: "“{value}” is committed, and replaces “{earlier}”." | "“{value}”已提交，取代了“{earlier}”。"
            without Commit: "“{value}” is final, and replaces “{earlier}”." | "“{value}”已确定，取代了“{earlier}”。",
        rejects: "The leader {node} refuses “{value}”: {error}." | "领导者 {node} 拒绝了“{value}”：{error}。",
        expects_version: "The leader {node} refuses “{value}”, which expects version {version}." | "“{value}”要求版本是 {version}，被领导者 {node} 拒绝了。",
        reads: "{node} answers “{request}” from its own state." | "{node} 用本地状态答复“{request}”。",
        reads_without: "{node} answers from its own state, which lacks the committed “{value}”." | "{node} 用本地状态答复，里面还没有已提交的“{value}”。"
            without Commit: "{node} answers from its own state, which lacks the final “{value}”." | "{node} 用本地状态答复，里面还没有已确定的“{value}”。",
        lags: "{node} has stored “{value}”, but has not heard that it is committed." | "{node} 存有“{value}”，但还不知道它已提交。"
            without Commit: "{node} has stored “{value}”, but has not heard that it is final." | "{node} 存有“{value}”，但还不知道它已确定。",
        disconnected: "{node} loses its connection to {server}." | "{node} 发现与 {server} 的连接已断开。",
        turned_away: "{node} tries to connect to {server}, and fails." | "{node} 试着连接 {server}，没连上。",
        expires: "{node} hears nothing from {client} for too long, and ends its session." | "{node} 太久没有 {client} 的消息，于是结束了它的会话。",
        expires_with: "{node} hears nothing from {client}, ends its session, and deletes “{value}”." | "{node} 一直没有 {client} 的消息，于是结束它的会话，并删除“{value}”。",
        still_owns: "{node}’s session from before its crash still owns “{value}”." | "{node} 崩溃前的会话仍然持有“{value}”。",
        hears_of_expiry: "{node} learns that its session is over." | "{node} 得知自己的会话已经结束。",
        misses_expiry: "{node} has not been told that its session is over." | "{node} 还不知道自己的会话已经结束。",
        watches: "{node} sets {client}’s watch on “{value}”." | "{node} 替 {client} 在“{value}”上设了监听。",
        restores_watch: "{client} reconnects to {node}, and restores a watch that missed the change." | "{client} 连上 {node} 并重新注册监听，发现断开期间已有变更。",
        notified: "{node}’s watch fires, and reports {kind} for “{value}”." | "{node} 的监听触发，报告“{value}”发生了 {kind}。",
        told: "{node} gets the answer “{value}”." | "{node} 得到答复“{value}”。",
        told_about: "{node}’s “{request}” gets the answer “{value}”." | "{node} 的“{request}”得到答复“{value}”。",
        fails: "{node}’s “{request}” fails with {error}." | "{node} 的“{request}”失败了，错误是 {error}。",
        reports: "{node}’s recipe reports: “{value}”." | "{node} 的程序报告：“{value}”。",
        acquires: "{node} is first in line, so it gets “{value}”." | "{node} 排在最前面，所以得到了“{value}”。",
        written: "{node}’s write “{request}” is done." | "{node} 的写入“{request}”已完成。",
        written_over: "{node}’s write “{request}” is done. Before it, {key} was {value}." | "{node} 的写入“{request}”已完成。此前 {key} 的值是 {value}。",
        finds_nothing: "{node}’s read “{request}” finds no value." | "{node} 的“{request}”没有读到值。",
        answered: "{node} gets its answer to “{request}”." | "{node} 收到了“{request}”的答复。",
        done: "{node} gets its answer." | "{node} 得到了答复。",
    }
}

catalogue! {
    /// What has how many, and needs how many.
    pub struct ShortageWords {
        promises: "{have:no promise|1 promise|# promises} and needs {need}" | "{have:没有得到承诺|只得到 1 个承诺|只得到 # 个承诺}，而它需要 {need} 个"
            without Promise: "{have:no answer|1 answer|# answers} and needs {need}" | "{have:没有得到回答|只得到 1 个回答|只得到 # 个回答}，而它需要 {need} 个",
        votes: "{have:no vote|1 vote|# votes} and needs {need}" | "{have:没有得到投票|只得到 1 票|只得到 # 票}，而它需要 {need} 票",
        copies: "{have:no copy|1 copy|# copies} and needs {need}" | "{have:没有副本|只有 1 份副本|只有 # 份副本}，而它需要 {need} 份",
        servers: "{have:no voter|1 voter|# voters} and needs {need}" | "{have:没有投票者|只有 1 个投票者|只有 # 个投票者}，而法定人数是 {need}",
        no_quorum: "There is no quorum: the largest group has {shortage}" | "凑不齐法定人数：最大的一组{shortage}",
        waits_for_copies: "{node} is still waiting: “{value}” has {shortage}" | "{node} 仍在等待：“{value}”{shortage}",
        waits_for_servers: "{node} is still waiting: its side has {shortage}" | "{node} 仍在等待：它这一边{shortage}",
        waits_for_answer: "{node} is still waiting: “{value}” is committed, but no answer arrives" | "{node} 仍在等待：“{value}”已提交，但答复没有送到"
            without Commit: "{node} is still waiting: “{value}” is final, but no answer arrives" | "{node} 仍在等待：“{value}”已确定，但答复没有送到",
        waits_for_attempt: "{node} is still waiting: no attempt at “{value}” has been answered" | "{node} 仍在等待：“{value}”的每次尝试都没有答复",
        cannot_join: "{node} is still looking, although {leader} leads" | "{leader} 已是领导者，{node} 却仍在选举中",
        why_cannot_join: "Why is {node} still looking?" | "为什么 {node} 仍在选举中？",
        falls_behind: "{node} has not caught up: it has applied {have} of {all} entries" | "{node} 还没追上：{all} 个条目只执行了 {have} 个",
        why_falls_behind: "Why does {node} not catch up?" | "为什么 {node} 追不上？",
        why_no_quorum: "Why is there no quorum?" | "为什么凑不齐法定人数？",
        why_waits: "Why is {node} still waiting?" | "为什么 {node} 还在等？",
    }
}

catalogue! {
    /// Each outcome has a short title and a question.
    pub struct OutcomeWords {
        chosen: "“{value}” is chosen" | "“{value}”被选定"
            without Chosen: "“{value}” wins" | "“{value}”获胜",
        why_chosen: "Why is “{value}” chosen?" | "为什么“{value}”被选定？"
            without Chosen: "Why does “{value}” win?" | "为什么“{value}”获胜？",
        committed: "“{value}” is committed" | "“{value}”被提交"
            without Commit: "“{value}” is final" | "“{value}”已确定",
        why_committed: "Why is “{value}” committed?" | "为什么“{value}”被提交？"
            without Commit: "Why is “{value}” final?" | "为什么“{value}”已确定？",
        forced: "“{value}” is chosen in {ballot}" | "“{value}”在 {ballot} 被选定"
            without Ballot: "“{value}” is chosen" | "“{value}”被选定"
            without Chosen: "“{value}” wins in {ballot}" | "“{value}”在 {ballot} 获胜"
            without Ballot Chosen: "“{value}” wins" | "“{value}”获胜",
        why_forced: "Why is “{value}” chosen in {node}’s ballot, when {node} wanted “{own}”?" | "{node} 想要“{own}”，为什么它的提案却选定了“{value}”？"
            without Ballot: "Why is “{value}” chosen in {node}’s try, when {node} wanted “{own}”?" | "{node} 想要“{own}”，为什么它的尝试却选定了“{value}”？"
            without Chosen: "Why does “{value}” win in {node}’s ballot, when {node} wanted “{own}”?" | "{node} 想要“{own}”，为什么它的提案却让“{value}”获胜？"
            without Ballot Chosen: "Why does “{value}” win in {node}’s try, when {node} wanted “{own}”?" | "{node} 想要“{own}”，为什么它的尝试却让“{value}”获胜？",
        leads: "{node} wins {reign}" | "{node} 赢得 {reign}"
            without Ballot: "{node} wins the election" | "{node} 赢得选举",
        why_leads: "Why does {node} win {reign}?" | "为什么 {node} 赢得 {reign}？"
            without Ballot: "Why does {node} win the election?" | "为什么 {node} 能当选？",
        discards: "{node} discards “{value}”" | "{node} 丢掉“{value}”",
        why_discards: "Why must {node} discard “{value}”?" | "为什么 {node} 必须丢掉“{value}”？",
        told: "{node} gets “{value}”" | "{node} 得到“{value}”",
        why_told: "Why does {node} get the answer “{value}”?" | "为什么 {node} 得到答复“{value}”？",
        fails: "{node} gets {error}" | "{node} 遇到 {error}",
        why_fails: "Why does {node} get {error}?" | "为什么 {node} 遇到 {error}？",
        reports: "{node} reports “{value}”" | "{node} 报告“{value}”",
        why_reports: "Why does {node}’s recipe report “{value}”?" | "为什么 {node} 的程序报告“{value}”？",
        gives_up: "{node} times out on “{value}”: outcome unknown" | "{node} 的“{value}”超时：结果未知",
        why_gives_up: "Why does {node} time out?" | "为什么 {node} 会超时？",
        answered: "{node} is answered" | "{node} 得到答复",
        why_answered: "What does {node}’s answer rest on?" | "{node} 得到的答复从何而来？",
        written: "{node}’s write “{request}” is done" | "{node} 的写入“{request}”已完成",
        why_written: "Why is {node}’s write “{request}” done?" | "{node} 的写入“{request}”是怎样完成的？",
        old_value: "Before this write, {key} was {value}." | "这次写入之前，{key} 的值是 {value}。",
        acquires: "{node} gets its turn at “{value}”" | "轮到 {node} 持有“{value}”",
        why_acquires: "Why does {node} get “{value}” now?" | "为什么现在轮到 {node} 持有“{value}”？",
        notified: "{node}’s watch on “{value}” fires" | "{node} 对“{value}”的监听触发了",
        why_notified: "Why does {node}’s watch on “{value}” fire?" | "为什么 {node} 对“{value}”的监听会触发？",
        expires: "{client}’s session expires" | "{client} 的会话过期",
        why_expires: "Why does {client}’s session expire?" | "为什么 {client} 的会话会过期？",
        steps_down: "{node} steps down" | "{node} 退位",
        why_steps_down: "Why does {node} step down?" | "为什么 {node} 退位？",
        loses: "{node} does not win {reign}" | "{node} 没有赢得 {reign}"
            without Ballot: "{node} does not win the election" | "{node} 没有赢得选举",
        why_loses: "Why does {node} not win {reign}?" | "为什么 {node} 没有赢得 {reign}？"
            without Ballot: "Why does {node} not win the election?" | "为什么 {node} 没能当选？",
        not_chosen: "“{value}” is not chosen" | "“{value}”没有被选定"
            without Chosen: "“{value}” does not win" | "“{value}”没有获胜",
        why_not_chosen: "Why is “{value}” not chosen?" | "为什么“{value}”没有被选定？"
            without Chosen: "Why does “{value}” not win?" | "为什么“{value}”没有获胜？",
        not_committed: "“{value}” is not committed" | "“{value}”没有被提交"
            without Commit: "“{value}” is not final" | "“{value}”没有确定",
        why_not_committed: "Why is “{value}” not committed?" | "为什么“{value}”没有提交？"
            without Commit: "Why is “{value}” not final?" | "为什么“{value}”没有确定？",
        inherits: "{node} takes over “{value}”" | "{node} 接手“{value}”",
        why_inherits: "Why does {node} take over “{value}”?" | "为什么 {node} 要接手“{value}”？",
        why_deletes: "Why does {node} delete “{value}”?" | "为什么 {node} 删除了“{value}”？",
        falls_short: "Nothing is chosen: {ballot} has {shortage}" | "没有值被选定：{ballot} {shortage}"
            without Ballot: "Nothing is chosen: the last try has {shortage}" | "没有值被选定：最后一次尝试{shortage}"
            without Chosen: "Nobody wins: {ballot} has {shortage}" | "谁也没有获胜：{ballot} {shortage}"
            without Ballot Chosen: "Nobody wins: the last try has {shortage}" | "谁也没有获胜：最后一次尝试{shortage}",
        breaks: "“{property}” is broken" | "“{property}”被破坏",
        why_not_linearizable: "Why is the store not linearizable?" | "为什么存储不满足线性一致性？",
        why_breaks: "Why is the property “{property}” broken?" | "为什么“{property}”被破坏？",
        undecided: "Nothing is chosen" | "没有值被选定"
            without Chosen: "Nobody wins" | "谁也没有获胜",
        why_undecided: "Why is nothing chosen?" | "为什么没有值被选定？"
            without Chosen: "Why does nobody win?" | "为什么谁也没有获胜？",
        unknown: "Nobody knows of “{value}”" | "没人知道“{value}”",
        why_unknown: "Why does no server know that “{value}” is chosen?" | "为什么没有服务器知道“{value}”已被选定？"
            without Chosen: "Why does no server know that “{value}” wins?" | "为什么没有服务器知道“{value}”已获胜？",
        unelected: "Nobody wins {reign}" | "没人赢得 {reign}",
        why_unelected: "Why has nobody won {reign}?" | "为什么没人赢得 {reign}？",
        still_leads: "{node} still leads" | "{node} 仍在领导",
        why_still_leads: "Why does {node} still believe that it leads?" | "为什么 {node} 还以为自己是领导者？",
        leaderless: "There is no leader" | "没有领导者",
        why_leaderless: "Why is there no leader?" | "为什么没有领导者？",
        why_step: "What led to this?" | "这一步从何而来？",
    }
}
