//! Texts for replicated logs. They use these translations in addition to those of the "Why" panel:
//!
//! | English | 中文 |
//! | --- | --- |
//! | slot, entry, no-op | 槽位、条目、空操作 |
//! | leader, candidate, follower | 领导者、候选者、跟随者 |
//! | commit index, window | 进度、窗口 |
//! | snapshot, heartbeat | 快照、心跳 |
//! | lease, grant, round | 租约、授予、轮 |
//! | client, command, reply | 客户端、命令、答复 |

use crate::engine::node::TimerPurpose;
use crate::engine::world::Property;
use crate::i18n::fill::{catalogue, fill};
use crate::i18n::naming::protocol_title;
use crate::i18n::{Lang, sessions};
use crate::session::{EntryView, NodeView, TimerView, View};

catalogue! {
    /// Labels for servers, clients and log entries.
    pub struct LogWords {
        cluster: "{protocol} · {nodes:1 server|# servers} · quorum {quorum} of {voters}" | "{protocol} · {nodes} 台服务器 · 法定人数 {quorum}/{voters}",
        cluster_plain: "{protocol} · {nodes:1 server|# servers}" | "{protocol} · {nodes} 台服务器",
        follows: "follows {ballot}" | "跟随 {ballot}",
        follower: "knows no leader" | "不知道谁是领导者",
        candidate: "asks for {ballot} · {have}/{need}" | "竞选 {ballot} · {have}/{need}",
        leads: "♛ leads {ballot}" | "♛ 以 {ballot} 领导",
        with_lease: "{role} · lease" | "{role} · 租约",
        with_lease_wanted: "{role} · lease?" | "{role} · 租约？",
        with_lease_held: "{role} · has the lease" | "{role} · 持有租约",
        with_lease_asked: "{role} · asks for a lease" | "{role} · 请求租约",
        with_lease_granted: "{role} · granted a lease" | "{role} · 已授租约",
        no_vote: "{role} · has no vote" | "{role} · 无投票权",
        done: "done {commit}/{end}" | "已执行 {commit}/{end}",
        log_empty: "empty log" | "日志为空",
        log_down: "{end} on disk" | "磁盘上 {end} 条",
        spoken_log: "has done {commit} of {end:1 slot|# slots} in its log" | "日志中有 {end} 个槽位，已执行 {commit} 个",
        spoken_log_empty: "its log is empty" | "日志为空",
        spoken_candidate: "asks for promises in {ballot} and has {have} of {need}" | "为 {ballot} 征集承诺，已得 {have}/{need}",
        client_asks: "asks “{operation}”" | "请求“{operation}”",
        spoken_client: "a client that waits for an answer to “{operation}”" | "客户端，正在等待“{operation}”的答复",
        spoken_idle: "a client that waits for nothing" | "客户端，没有在等待答复",
        strip: "The log: what each server has in each slot" | "日志：每台服务器在每个槽位中的内容",
        strip_chosen: "chosen" | "选定",
        strip_signs: "dashed: voted for · filled: done · hatched: in a snapshot · struck out: not on disk" | "虚线框：已投票 · 实底：已执行 · 斜纹：已并入快照 · 划去：磁盘上没有",
        slot: "slot" | "槽位",
        no_op: "no-op" | "空操作",
        cell_empty: "nothing" | "空",
        cell_snapshot: "in the snapshot, in the log no more" | "已并入快照，不再留在日志中",
        cell_voted: "{entry}: voted for in {ballot}, not done yet" | "{entry}：在 {ballot} 中投过票，尚未执行",
        cell_gone: "{entry}: voted for in {ballot}, and not on the disk" | "{entry}：在 {ballot} 中投过票，但磁盘上没有",
        cell_applied: "{entry}: voted for in {ballot}, and done" | "{entry}：在 {ballot} 中投过票，已执行",
        entry_of: "“{operation}”, command {sequence} of {client}" | "“{operation}”（{client} 的第 {sequence} 条命令）",
        row_log: "Log" | "日志",
        row_log_text: "slots {first} to {end}" | "槽位 {first} 至 {end}",
        row_log_one: "slot {first}" | "槽位 {first}",
        row_log_none: "empty" | "空",
        row_log_snapshot: "snapshot below slot {first}" | "槽位 {first} 之前为快照",
        row_log_and: "{snapshot}, then {slots}" | "{snapshot}，之后是{slots}",
        row_role: "Is" | "角色",
        role_follower: "follower" | "跟随者",
        role_candidate: "candidate in {ballot}, promised by {nodes}" | "候选者，提案编号 {ballot}，已得承诺：{nodes}",
        role_leader: "leader of {ballot}" | "领导者，提案编号 {ballot}",
        role_leader_waiting: "leader of {ballot}; {count:1 command waits|# commands wait} for a slot" | "领导者，提案编号 {ballot}；{count} 条命令在等待槽位",
        row_follows: "Follows" | "跟随",
        row_commit: "Has done" | "已执行",
        row_commit_text: "{commit:nothing yet|slot 0|the first # slots}" | "{commit:无|槽位 0|前 # 个槽位}",
        row_store: "Store" | "键值",
        row_voters: "Voters" | "投票者",
        voters_from: "{voters}; from slot {slot} on {later}" | "{voters}；从槽位 {slot} 起为 {later}",
        row_lease: "Lease" | "租约",
        lease_held: "holds one: reads can skip the log" | "持有：读取可以不经过日志",
        lease_asked: "has asked for one, and has none" | "已请求，尚未持有",
        lease_granted: "granted to {leader}" | "已授予 {leader}",
        lease_assumed: "perhaps granted before it restarted" | "重启前也许授予过",
        row_asked: "Commands asked for" | "已请求的命令",
        row_waits: "Waits for" | "等待",
        command: "“{command}” ({number})" | "“{command}”（{number}）",
        row_server: "Asks" | "询问的服务器",
        timer_election: "calls an election at {tick}" | "{tick} 时发起选举",
        timer_election_in: "calls an election in {ticks}" | "{ticks} 拍后发起选举",
        timer_heartbeat: "sends a heartbeat at {tick}" | "{tick} 时发心跳",
        timer_heartbeat_in: "sends a heartbeat in {ticks}" | "{ticks} 拍后发心跳",
        message_commit: "Chosen" | "已选定",
        message_commit_text: "{slot:nothing yet|slot 0|all slots below #}" | "{slot:尚无|槽位 0|槽位 # 之前的全部}",
        message_from: "From slot" | "起始槽位",
        message_votes: "Reports" | "报告",
        message_votes_text: "{count:no votes|its vote in 1 slot|its votes in # slots}" | "{count:没有投票|1 个槽位的投票|# 个槽位的投票}",
        message_snapshot: "Snapshot" | "快照",
        message_snapshot_text: "of all slots below {slot}" | "槽位 {slot} 之前的全部",
        kind_granted: "Grant" | "授予租约",
        timer_lease: "its round of the lease ends at {tick}" | "本轮租约在 {tick} 到期",
        timer_grant: "bound by a lease until {tick}" | "受租约约束到 {tick}",
        timer_lease_in: "a round of its lease, held or asked for, ends in {ticks}" | "本轮租约（已得或请求中）{ticks} 拍后到期",
        timer_grant_in: "bound by a lease for {ticks}" | "还受租约约束 {ticks} 拍",
        timer_retry: "asks again at {tick}" | "{tick} 时再次请求",
        timer_retry_in: "asks again in {ticks}" | "{ticks} 拍后再次请求",
        label_leads: "leads {ballot}" | "以 {ballot} 领导",
        label_applied: "does {entry}" | "执行 {entry}",
        label_snapshot: "snapshot below slot {slot}" | "槽位 {slot} 之前的快照",
        label_answered: "answered" | "得到答复",
        label_asks: "asks {operation}" | "请求 {operation}",
        label_fills: "no-op in slot {slot}" | "槽位 {slot} 空操作",
        label_chosen: "slot {slot}: “{value}” is chosen" | "槽位 {slot} 选定“{value}”",
    }
}

catalogue! {
    /// Explanations of client requests and of faults.
    pub struct LogStepWords {
        answered_before: "{node} answers {client} at once." | "{node} 立即答复 {client}。",
        answered_before_why: "It has already done this client’s command with the number that “{operation}” carries, and only repeats that answer." | "按“{operation}”所带的序号，该客户端的这条命令早已执行：它只重复当时的答复。",
        too_many: "{node} does not take “{operation}” of {client}." | "{node} 不收 {client} 的“{operation}”。",
        too_many_why: "Too many commands wait already. A client that still waits will ask again." | "等待的命令已经太多。仍在等待的客户端会再次请求。",
        asks: "{node} asks {server} for “{operation}”." | "{node} 向 {server} 请求“{operation}”。",
        asks_why: "Its command number {sequence}. If no answer comes in time, it asks again, trying each server in turn." | "这是它的第 {sequence} 条命令。若没有及时得到答复，它会轮流向各台服务器再次请求同一条命令。",
        asks_again: "{node} asks {server} for “{operation}” again." | "{node} 再次请求“{operation}”，这次问 {server}。",
        asks_again_why: "No answer came in time. The command may be done already; its number {sequence} sees to it that it is done only once." | "没有及时得到答复。命令也许已经执行；序号 {sequence} 保证它只执行一次。",
        answered: "{node} has its answer to “{operation}”: {answer}." | "{node} 得到“{operation}”的答复：{answer}。",
        answered_done: "{node} is told that “{operation}” is done." | "{node} 得知“{operation}”已执行。",
        answered_before_it: "Before it, the key held {answer}." | "在此之前，该键的值是{answer}。",
        answered_wiped: "This client lost its disk and numbers its commands from 1 again. If it used this number before, the answer may belong to the older command." | "这个客户端丢失过磁盘，命令序号重新从 1 开始。如果这个序号以前用过，答复可能属于那条旧命令。",
        busy: "{node} does not ask for “{operation}”." | "{node} 没有请求“{operation}”。",
        busy_why: "It still waits for an answer to “{waits}”: a client asks for one thing at a time." | "它还在等待“{waits}”的答复：客户端一次只请求一件事。",
        stale: "{node} does nothing with it." | "{node} 不予处理。",
        stale_why: "The message of {from} belongs to what is over, or was counted before." | "{from} 的这条消息已经过时，或早已计入。",
        stale_connection: "It was no longer using its connection with {from}." | "它已不再使用与 {from} 的连接。",
        answer_nothing: "nothing" | "空",
        chosen_earlier_slot: "A quorum has voted for it in {ballot}." | "法定人数的服务器已在 {ballot} 中投票给它。",
        mistake: "{node} makes a mistake: {mistake}." | "{node} 犯了错误：{mistake}。",
        mistake_why: "The bug lab has switched it on." | "这是错误实验室里打开的错误。",
        unsure: "With what the bug lab has switched on, that is not sure here." | "错误实验室里改动了规则，所以这里不能保证如此。",
        nothing_yet: "Press Space to play, → for a single step, or pick a client and have it ask for something." | "按空格键播放，按 → 走一步；或者点选一个客户端，让它提出请求。",
        crashed_client: "the number of its last command" | "最后一条命令的序号",
        crashed_why: "Its memory is lost: what it led or followed, whom it had heard, its timers. Its disk keeps {kept}. What it has sent travels on." | "它的内存丢失：领导或跟随着谁、收到过什么、定时器。磁盘保留 {kept}。已发出的消息继续传送。",
        crashed_client_why: "What it was waiting for is forgotten. Its disk keeps {kept}. What it has sent travels on." | "它忘记了自己在等什么。磁盘保留 {kept}。已发出的消息继续传送。",
        restarted_client: "It goes on numbering from the number on its disk. What it was waiting for it has forgotten." | "它接着磁盘上的序号往下排。原先在等什么，它已忘记。",
        healed_why: "Messages get through again. What was lost stays lost; whoever waits in vain asks again." | "消息又能通过了。丢失的不会回来；等不到的一方会再次请求。",
    }
}

catalogue! {
    /// Names, definitions and violation texts for the log properties.
    pub struct LogPropertyWords {
        nothing_skipped: "Nothing is skipped" | "不跳过任何槽位",
        nothing_skipped_about: "A server does a slot only after the slot below, or after taking over a state that includes it." | "服务器执行一个槽位之前，已执行前一个槽位，或已采用包含它的状态。",
        fresh_reads: "Reads are fresh" | "读取不会过时",
        fresh_reads_about: "A read sees all that any client had been told before it was asked for." | "在请求读取之前，任何客户端被告知过的一切，读取都看得到。",
        equal_states: "States are equal" | "状态相同",
        equal_states_about: "Servers that have done as much of the log are in the same state." | "执行了同样长的日志的服务器，状态相同。",
        two_states: "{one} and {other} have come to different states by doing {count:the first entry|the first # entries} of the log." | "执行日志的前 {count} 个条目之后，{one} 与 {other} 的状态不同。",
        two_states_of_one: "{one} has done {count:the first entry|the first # entries} of the log more than once, and has come to different states." | "{one} 不止一次执行日志的前 {count} 个条目，得到的状态不同。",
        stale: "{node} answers “{entry}” from the state after {place:no slot|1 slot|# slots}, though a client had been told of slot {told} before that was asked for." | "{node} 依据执行 {place} 个槽位之后的状态答复“{entry}”，而在请求它之前，已有客户端得到槽位 {told} 的答复。",
        skipped: "{node} has done “{entry}” in slot {slot}, but not what stands in slot {below}." | "{node} 执行了槽位 {slot} 的“{entry}”，却没有执行槽位 {below} 的内容。",
    }
}

/// Returns the name of the message that grants a lease.
pub fn granted(lang: Lang) -> &'static str {
    LogWords::of(lang).kind_granted
}

/// Returns the hint shown before the first event.
#[inline(never)]
pub fn nothing_yet(lang: Lang) -> &'static str {
    LogStepWords::of(lang).nothing_yet
}

/// Returns the templates for a server's or client's timer: one with the due tick and one with the remaining time.
#[inline(never)]
pub(crate) fn log_timer_words(lang: Lang, node: &NodeView, timer: &TimerView) -> (&'static str, &'static str) {
    let words = LogWords::of(lang);
    match timer.waits {
        _ if node.client.is_some() => (words.timer_retry, words.timer_retry_in),
        TimerPurpose::Lease => (words.timer_lease, words.timer_lease_in),
        TimerPurpose::Grant => (words.timer_grant, words.timer_grant_in),
        TimerPurpose::Heartbeat => (words.timer_heartbeat, words.timer_heartbeat_in),
        _ => (words.timer_election, words.timer_election_in),
    }
}

/// Returns a log property's name and definition.
pub fn log_property(lang: Lang, property: Property) -> (&'static str, &'static str) {
    let words = LogPropertyWords::of(lang);
    match property {
        Property::NothingSkipped => (words.nothing_skipped, words.nothing_skipped_about),
        Property::FreshReads => (words.fresh_reads, words.fresh_reads_about),
        Property::EqualStates => (words.equal_states, words.equal_states_about),
        Property::Session(promise) => sessions::promise(lang, promise),
        // The other properties have their texts in other catalogues.
        other => (other.word(), ""),
    }
}

/// Returns the text of the chip that summarizes the cluster.
#[inline(never)]
pub fn cluster_text(lang: Lang, view: &View) -> String {
    let words = LogWords::of(lang);
    let protocol = protocol_title(lang, view.protocol);
    let quorums = view.quorum_sizes;
    // A separate chip shows the quorum sizes if they differ between phases.
    let text = if quorums.phase1 == quorums.phase2 { words.cluster } else { words.cluster_plain };
    fill(
        text,
        &[
            ("protocol", &protocol),
            ("nodes", &view.node_count),
            ("quorum", &quorums.phase2),
            ("voters", &view.voter_count),
        ],
    )
}

/// Formats a log entry for use in a sentence.
pub fn entry_text(entry: &EntryView, lang: Lang) -> String {
    let words = LogWords::of(lang);
    match entry {
        EntryView::NoOp => words.no_op.to_owned(),
        EntryView::Command { client, sequence, operation } => {
            fill(words.entry_of, &[("operation", operation), ("client", client), ("sequence", sequence)])
        }
    }
}
