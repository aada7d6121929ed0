//! The texts about the steps of a user's code.

use crate::i18n::fill::{catalogue, fill};
use crate::i18n::naming::shortened;
use paxos_engine::node::{Slot, Value};

catalogue! {
    pub struct ScriptWords {
        name: "Your own node" | "自己写节点",
        cluster: "{nodes:1 server|# servers}" | "{nodes} 台服务器",
        message: "Message" | "消息",
        timer: "{name} at t = {tick}" | "{name}，t = {tick} 触发",
        timer_left: "timer in {ticks}" | "{ticks} 后触发定时器",
        row_timers: "Timers" | "定时器",
        term: "term {term}" | "任期 {term}",
        decided: "decided" | "已决定",
        decided_in: "slot {slot}" | "槽位 {slot}",
        primary: "primary" | "主服务器",
        backup: "backup" | "备用服务器",
        coordinator: "coordinator" | "协调者",
        store: "outside store" | "外部存储",
        spoken: "memory {memory}, disk {disk}" | "内存 {memory}，磁盘 {disk}",
        quorum: "{have} of {total} in term {term}" | "任期 {term}：{have}/{total} 台服务器",
        committed: "committed" | "已提交",
        legend: "small number: term · dashed: stored · italic: only in memory · filled: committed" | "小号数字：任期 · 虚线框：已存储 · 斜体：只在内存中 · 实底：已提交",
        cell_stored: "{entry}: stored" | "{entry}：已存储",
        cell_committed: "{entry}: this server takes it for committed" | "{entry}：这台服务器认为它已提交",
        cell_unsaved: "{entry}: in memory, but not on disk" | "{entry}：在内存中，但不在磁盘上",
        label_leads: "leads term {term}" | "领导任期 {term}",
        label_saves: "saves {fields}" | "保存 {fields}",

        starts: "{node} starts" | "{node} 启动",
        restarts: "{node} restarts" | "{node} 重启",
        is_asked: "{node} is asked for “{value}”" | "{node} 收到对“{value}”的请求",
        receives: "{node} gets “{type}” from {from}" | "{node} 收到 {from} 的“{type}”",
        times_out: "{node}’s timer “{name}” fires" | "{node} 的定时器“{name}”触发",
        summary: "{cause}. It {deeds}." | "{cause}，{deeds}。",
        summary_alone: "{cause}." | "{cause}。",
        crashes: "then crashes" | "随即崩溃",
        crashes_before: "crashes before it saves {fields}" | "还没来得及保存 {fields} 就崩溃了",
        sends_nothing: "sends nothing" | "没有发送任何消息",
        short_sends: "sends “{type}”" | "发送“{type}”",
        not_defined: "The code has no function {handler}, so nothing happens." | "代码里没有 {handler} 函数，所以什么也没有发生。",

        saves: "saves {fields}" | "保存 {fields}",
        sends: "sends {message} to {to}" | "向 {to} 发送 {message}",
        broadcasts: "broadcasts {message}" | "广播 {message}",
        sets_timer: "sets the timer “{name}”" | "设置定时器“{name}”",
        sets_short_timer: "sets the short timer “{name}”" | "设置短定时器“{name}”",
        cancels_timer: "cancels the timer “{name}”" | "取消定时器“{name}”",
        decides: "decides “{value}”" | "决定“{value}”",
        decides_in: "decides “{value}” in slot {slot}" | "在槽位 {slot} 决定“{value}”",
        decides_no_op: "decides null (a no-op){slot:| in slot #| in slot #}" | "{slot:|在槽位 # |在槽位 # }决定 null（空操作）",
        leads: "leads term {term}" | "领导任期 {term}",
        notes: "notes: {text}" | "记录：{text}",

        retries_why: "No reply came in time. The request keeps its number ({sequence}), because a server may already have applied it." | "没有及时得到答复。请求沿用原来的序号 {sequence}，因为它可能已经被某台服务器执行过了。",
        result_why: "A read returns the key’s value, and a write returns the value that it replaced." | "读操作返回键的值，写操作返回被它覆盖的值。",
        queues: "{node} queues “{operation}”." | "{node} 把“{operation}”排入队列。",
        queues_why: "A client sends one request at a time." | "客户端一次只发送一个请求。",
        ignores_reply: "{node} ignores a reply from {server}." | "{node} 忽略 {server} 的答复。",
        ignores_reply_why: "It is not waiting for request {sequence}." | "它并没有在等待第 {sequence} 个请求的答复。",

        first_no_op: "A no-op is decided." | "空操作已被决定。",
        first_decision: "“{value}” is decided." | "“{value}”已被决定。",
        first_decision_why: "From now on, no server may decide another value in its place." | "从现在起，任何服务器都不能改为决定别的值。",
        crashed_why: "Its memory and its timers are gone. {kept}" | "它的内存和定时器都没有了。{kept}",
        kept: "Its disk keeps {disk}." | "磁盘上还留着 {disk}。",
        kept_nothing: "Its disk is empty." | "它的磁盘是空的。",
        healed_why: "New messages pass again. Those that were lost stay lost." | "新消息又能通过了，已丢失的消息不会再回来。",
        new_run_note: "Every server runs your JavaScript. It starts as Paxos." | "每台服务器都运行你写的 JavaScript，初始代码是 Paxos。",
        timeouts: "Timeouts in all" | "超时总次数",
        allowed: "{ballots:no timeouts|1 timeout|# timeouts}, {crashes:no crashes|1 crash|# crashes}, {wipes:no wiped disks|1 wiped disk|# wiped disks}" | "{ballots} 次超时，{crashes} 次崩溃，{wipes} 次清空磁盘",
        advice: "Try more timeouts or crashes. Test, beside the code, tries longer runs and checks progress too." | "可以增加超时或崩溃次数。代码旁的“测试”会尝试更长的运行，还会检查进展。",
    }
}

impl ScriptWords {
    /// Describes a decision, with its value cut off at a width. Slot 0 goes unmentioned.
    pub fn decision(&self, value: &Value, slot: Slot, cells: usize) -> String {
        let template = match slot {
            _ if value.is_null() => self.decides_no_op,
            0 => self.decides,
            _ => self.decides_in,
        };
        fill(template, &[("value", &shortened(&value.readable(), cells)), ("slot", &slot)])
    }
}

catalogue! {
    pub(crate) struct MisstepWords {
        decides_first: "{node} decides {value}, the first of the two decisions." | "{node} 决定了{value}，这是两个冲突的决定中的第一个。",
        decides_early: "{node} decides {value} in slot {slot}, although no majority of the logs has it there." | "{node} 在槽位 {slot} 决定了{value}，但在该槽位存有它的日志还不到多数。",
        decides_old: "{node} leads term {term} and decides {value} from term {old}, before a majority stores any entry of term {term}." | "{node} 领导任期 {term}，在多数派存有该任期的条目之前，就决定了任期 {old} 的{value}。",
        mismatch: "{node} now has the same entry as {other} in slot {later}, although their logs differ in slot {slot}." | "{node} 在槽位 {later} 存下了与 {other} 相同的条目，可两者的日志在槽位 {slot} 并不相同。",
        removes: "{node} removes {value} from slot {slot} of its log, an entry that {decider} {is_past:has decided|goes on to decide}." | "{node} 从日志的槽位 {slot} 删掉了{value}，而 {decider} {is_past:已经|随后}决定了这个条目。",
        forgets: "After its crash, {node} no longer has {value} in slot {slot}, an entry that {decider} {is_past:has decided|goes on to decide}." | "崩溃之后，{node} 的槽位 {slot} 里没有了{value}，而 {decider} {is_past:已经|随后}决定了这个条目。",
        leads_without: "{node} leads term {term} without {value} in slot {slot}, an entry that {decider} {is_past:has decided|goes on to decide}." | "{node} 领导任期 {term}，槽位 {slot} 里却没有{value}，而 {decider} {is_past:已经|随后}决定了这个条目。",
        leads_first: "{node} becomes the first of the two leaders of term {term}." | "{node} 成为任期 {term} 的两个领导者中的第一个。",
        invents: "{node} decides {value}." | "{node} 决定了{value}。",
        asserts: "The assertion fails on {node}." | "断言在 {node} 上失败。",
        replies: "{node} answers {client}’s {value} with {result}." | "{node} 用{result}答复了 {client} 的{value}。",
        acknowledges: "{node} tells {client} that {value} is done." | "{node} 告诉 {client}：{value}已完成。",
        overwrites: "{node} tells {client} that {value} has replaced {result}." | "{node} 告诉 {client}：{value}覆盖了{result}。",
        has_write: "{node} gets {value}, but its answer won’t show that." | "{node} 收到了{value}，但它的答复没有体现这次写入。",
        lacks_write: "{node} lacks {value}, both in memory and on disk." | "{node} 的内存和磁盘里都没有{value}。",
        leads_without_write: "{node} becomes the leader without {value}." | "{node} 没有{value}，却成为了领导者。",
        loses_write: "{node} {is_crash:has crashed and lost|drops} {value}, which it had stored." | "{node} {is_crash:崩溃后丢失了|丢弃了}已经存下的{value}。",
        repeats_write: "{node} puts another copy of {value} in its log." | "{node} 又把{value}写进了日志一次。",
        decides_second: "{node} decides {value} in slot {slot}, against the earlier decision." | "{node} 在槽位 {slot} 决定了{value}，与先前的决定冲突。",
        triggers: "{node} sends the {type} on which {other} acts." | "{node} 发出{type}，{other} 随后据此行动。",
        cuts_save: "{node} crashes in the middle of a handler, before it saves {fields}." | "{node} 在处理函数执行到一半时崩溃，还没来得及保存{fields}。",
        leaves_unsaved: "{node} changes {field} in its memory, but not on its disk. A crash later undoes that." | "{node} 修改了内存中的{field}，却没有写入磁盘。之后的崩溃抹掉了这次修改。",
        saves_snapshot: "{node} saves a new snapshot." | "{node} 保存了新的快照。",
        votes: "{node} votes for {first} in term {term}." | "{node} 在任期 {term} 投票给 {first}。",
        clears_vote: "{node} gives up its vote for {first} in term {term}." | "{node} 清除了自己在任期 {term} 投给 {first} 的票。",
        forgets_vote: "{node} crashes, and its disk lacks its vote for {first} in term {term}." | "{node} 崩溃了，磁盘上没有它在任期 {term} 投给 {first} 的票。",
        votes_again: "{node} votes a second time in term {term}, now for {other}." | "{node} 在任期 {term} 再次投票，这次投给 {other}。",
        acts_again: "{node} gets the same {type} from {other} again, and acts on it." | "{node} 再次收到 {other} 的同一条{type}，并照常处理。",
        acts_on_old_term: "{node} is in term {term}, and acts on {other}’s {type} from term {old}." | "{node} 处于任期 {term}，却处理了 {other} 在任期 {old} 发出的{type}。",
        acts_after_restart: "{node} acts on {other}’s {type}, which was sent before {node} restarted." | "{node} 处理了 {other} 的{type}，而这条消息发于 {node} 重启之前。",
        acts_late: "{node} acts on {other}’s {type}, which arrives late." | "{node} 处理了 {other} 迟到的{type}。",
        label_decides: "{node} decides {value}" | "{node} 决定{value}",
        label_leads: "{node} leads term {term}" | "{node} 领导任期 {term}",
        label_mismatch: "the logs differ" | "日志不一致",
        label_asserts: "the assertion fails" | "断言失败",
        label_sends: "{node} sends {type}" | "{node} 发出{type}",
        label_unsaved: "not saved" | "没有保存",
        label_snapshot: "new snapshot" | "新快照",
        label_votes: "vote for {first}" | "投给 {first}",
        label_loses_vote: "the vote is gone" | "投票记录丢失",
        label_votes_again: "vote for {other}" | "投给 {other}",
        label_old: "old {type}" | "旧的{type}",
        label_done: "{value} is done" | "{value}已完成",
        label_overwrites: "{value} replaces {result}" | "{value}覆盖{result}",
        label_has: "{node} gets {value}" | "{node} 收到{value}",
        label_lacks: "{node} lacks {value}" | "{node} 没有{value}",
        label_loses: "{node} loses {value}" | "{node} 丢了{value}",
        label_repeats: "{value} again" | "重复的{value}",
        label_answers: "{node} answers {result}" | "{node} 答复{result}",
        replies_early: "{node} answers {client}’s {value}, although no majority of the logs has that write." | "{node} 答复了 {client} 的{value}，但存有这次写入的日志还不到多数。",
        replies_deposed: "{node} answers {client}’s {value} with {result}, after {other} has won the later term {term}." | "{other} 已经赢得更新的任期 {term}，{node} 仍用{result}答复了 {client} 的{value}。",
    }
}
