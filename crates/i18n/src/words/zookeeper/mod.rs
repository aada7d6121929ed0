//! Texts for ZooKeeper's tree, sessions and watches. They use these translations in addition to Zab's:
//!
//! | English | 中文 |
//! | --- | --- |
//! | znode, ephemeral, sequential | znode、临时、顺序 |
//! | session, watch, notification | 会话、监听、通知 |
//! | request, reply | 请求、答复 |
//! | to prepare, to apply | 预处理、执行 |

pub mod glossary;
pub mod housekeeping;
pub mod mistakes;
pub mod observed;
pub(crate) mod outputs;
pub mod recipes;
pub mod release;
pub mod subject;

use crate::Lang;
use crate::fill::{catalogue, fill};
use paxos_engine::node::{NodeId, TimerName, TimerPurpose};
use paxos_protocols::zookeeper::Connection;
use paxos_session::RecipeView;

catalogue! {
    /// Labels for the state of clients and of the tree.
    pub struct ZooKeeperWords {
        name: "ZooKeeper" | "ZooKeeper",
        kind_connect: "Connect" | "连接请求",
        kind_connected: "Connected" | "已连接",
        kind_event: "Event" | "事件",
        timer_session: "{client}’s session expires at {tick}" | "{client} 的会话在 {tick} 过期",
        timer_session_in: "{client}’s session expires in {ticks}" | "{client} 的会话 {ticks} 拍后过期",
        timer_begin: "starts at {tick}" | "t = {tick} 时开始",
        timer_begin_in: "starts in {ticks}" | "{ticks} 拍后开始",
        timer_connect: "tries the next server at {tick}" | "t = {tick} 时尝试下一台服务器",
        timer_connect_in: "tries the next server in {ticks}" | "{ticks} 拍后尝试下一台服务器",
        timer_ping: "pings its server at {tick}" | "t = {tick} 时 ping 服务器",
        timer_ping_in: "pings its server in {ticks}" | "{ticks} 拍后 ping 服务器",
        timer_work: "finishes its work at {tick}" | "t = {tick} 时完成工作",
        timer_work_in: "finishes its work in {ticks}" | "{ticks} 拍后完成工作",
        timer_hush: "gives up on its server at {tick}" | "若一直没有消息，t = {tick} 时放弃服务器",
        timer_hush_in: "gives up on its server in {ticks}" | "若一直没有消息，{ticks} 拍后放弃服务器",
        resting: "looks for a server" | "寻找服务器",
        connecting: "connecting to {server}" | "正在连接 {server}",
        connected: "at {server}" | "已连接 {server}",
        over: "session ended" | "会话已结束",
        waits: "waits: “{request}”" | "等待：“{request}”",
        row_session: "Session" | "会话",
        row_session_none: "none yet" | "尚无",
        row_connection: "Connection" | "连接",
        row_waits: "Waiting for" | "等待",
        row_waits_none: "nothing" | "无",
        row_watches: "Watches" | "监听",
        row_watches_text: "{count:none|1 watch|# watches}" | "{count:无|1 项|# 项}",
        row_runs: "Program" | "程序",
        runs_has: "holds {path}" | "持有 {path}",
        runs_waits: "waits at {path}" | "在 {path} 等待",
        row_tree: "Tree" | "树",
        row_tree_text: "{count:empty|1 znode|# znodes}, up to {zxid}" | "{count:空|1 个 znode|# 个 znode}，止于 {zxid}",
    }
}

catalogue! {
    /// Texts for the trees and consoles below the stage.
    pub struct TreePanelWords {
        parts: "View" | "显示内容",
        trees: "Trees" | "树",
        trees_about: "Each server’s tree: one row per znode, one column per server" | "各服务器的树：每行一个 znode，每列一台服务器",
        trees_empty: "The tree is empty. Type “create /a hello” in a client’s console." | "树中还没有客户端创建的 znode。请在客户端的控制台输入“create /a hello”。",
        console: "Console" | "控制台",
        history: "History" | "历史",
        path: "znode" | "znode",
        absent: "absent" | "不存在",
        details: "Show details" | "查看详情",
        no_data: "exists" | "存在",
        node_at: "{path} on {server}" | "{server} 上的 {path}",
        from_start: "present from the start" | "一开始就有",
        data: "Data" | "数据",
        made_by: "Created by" | "创建它的事务",
        set_by: "Data set by" | "最后设置数据的事务",
        children_by: "Children changed by" | "最后改变子节点的事务",
        versions: "Versions (data · children · ACL)" | "版本（数据 · 子节点 · ACL）",
        children: "Children" | "子节点",
        owner: "Ephemeral owner" | "所属会话",
        rights: "ACL" | "ACL",
        watched_by: "Watched here by" | "在此监听的客户端",
        add_client: "Add a client" | "添加客户端",
        console_of: "Console of {client}" | "{client} 的控制台",
        console_lines: "Input and output" | "输入与输出",
        error: "Error" | "错误",
        more_lines: "{count} more lines" | "另有 {count} 行",
        console_empty: "This client’s zkCli: create, get, set, ls, delete, multi, sync … Press Tab to complete; add -w to set a watch." | "这个客户端的 zkCli：create、get、set、ls、delete、multi、sync……Tab 键补全，-w 表示监听。",
        down: "down" | "崩溃",
        session_left: "session: {ticks} ticks left" | "会话剩余 {ticks} 拍",
        waiting: "waiting for “{request}”" | "等待“{request}”",
        type_here: "Next command" | "下一条命令",
        placeholder: "create /a hello" | "create /a hello",
    }
}

catalogue! {
    /// Explanations of the steps of ZooKeeper's servers and clients.
    pub struct ZooKeeperStepWords {
        types: "{node} runs “{line}”." | "{node} 执行“{line}”。",
        types_why: "The console parses the line and sends any requests that the command needs." | "控制台解析这一行；命令需要时才发出请求。",
        too_many: "{node} declines “{line}”." | "{node} 不受理“{line}”。",
        too_many_why: "Too many requests are pending. It sends no more until a reply arrives." | "未完成的请求太多，要等收到答复后才能再发。",
        prints: "{node} prints “{text}”." | "{node} 显示“{text}”。",
        prints_nothing: "{node} prints nothing." | "{node} 没有显示任何内容。",
        prints_why: "The command has finished." | "命令结束。",
        prints_nothing_why: "In zkCli, no output means success." | "在 zkCli 中，没有输出就表示成功。",
        keeps: "{node} queues “{request}” until it is connected." | "{node} 暂存“{request}”，等连接后再发。",
        keeps_why: "If the next connection attempt fails, so does the request." | "如果下一次连接失败，这个请求也会失败。",
        asks: "{node} sends “{request}” to {server}." | "{node} 向 {server} 发送“{request}”。",
        asks_why: "The client library sends requests in order, without waiting for earlier replies." | "客户端库按顺序发送请求，不必等前一个请求的答复。",
        is_answered: "{server} has replied to “{request}”." | "{server} 答复了“{request}”。",
        is_answered_why: "The reply carries {server}’s last zxid, {last}. Servers that have not reached it refuse this session, so the session never sees an older tree." | "答复带着 {server} 最后的 zxid：{last}。落后的服务器会拒绝这个会话，所以会话读到的树不会倒退。",
        is_told: "{node} is notified: {event}." | "{node} 收到通知：{event}。",
        told_watch_why: "It had set a watch. A watch fires only once, unless it was set with addWatch, so the client needs a new one to see the next change." | "它设置过监听。除非用的是 addWatch，否则监听只触发一次；想知道下一次变化，就得重新设置。",
        told_removed_why: "The command removed this watch. Other watches stay." | "命令移除了这个监听。其他监听不受影响。",
        told_connected_why: "Its session is alive, and it can send requests." | "会话有效，可以继续发送请求。",
        told_disconnected_why: "Its session may still be alive. Only a server can tell." | "会话可能仍然有效，但只有服务器才能确定。",
        told_over_why: "This client no longer has a session. Any ephemeral znodes are deleted when the servers close or expire it. “connect” starts a new session." | "这个客户端已没有会话。服务器关闭会话或判定其过期时，才会删除临时节点。输入“connect”可建立新会话。",
        nobody_watches: "{event} arrives, but no watch is waiting for it." | "{event} 到达，但已没有对应的监听。",
        nobody_watches_why: "The watch fired or was removed while this notification was in flight." | "通知还在途中时，监听就已触发或被移除。",
        connects: "{node} tries to connect to {server}." | "{node} 尝试连接 {server}。",
        connects_new: "It asks for a new session." | "它请求建立新会话。",
        connects_again: "A session outlives its connection. The client asks to resume its session and reports the last zxid it saw." | "会话不会随连接断开而结束。客户端请求恢复会话，并报告自己最后看到的 zxid。",
        is_over: "{node} learns that its session has ended." | "{node} 得知自己的会话已结束。",
        is_over_why: "The leader ended the session or has no record of it. In ZooKeeper 3.8, {node} can learn this only from a server; since 3.9.3, a client also times out by itself." | "领导者已结束这个会话，或没有它的记录。在 ZooKeeper 3.8 中，{node} 只能从服务器得知此事；从 3.9.3 起，客户端也会自行判定过期。",
        loses: "{node} loses its connection to {server}." | "{node} 与 {server} 失去连接。",
        loses_failed: "{failed:No request fails|1 request fails|# requests fail} with ConnectionLoss. That error does not say whether a write was applied." | "{failed} 个请求以 ConnectionLoss 失败。这个错误并不说明写入是否已执行。",
        loses_why: "It tries the next server, which can tell whether its session is still alive." | "接着尝试下一台服务器，问问会话是否还有效。",
        loses_no_session: "It has no session yet, and tries again shortly." | "它还没有会话，稍后再试。",
        not_let_in: "{node} could not connect to {server}." | "{node} 未能连接 {server}。",
        attempt_timed_out: "{node} times out connecting to {server}." | "{node} 连接 {server} 超时。",
        attempt_timed_out_why: "ZooKeeper limits each attempt to the session timeout divided by the number of servers. If healthy servers need longer, raise “session”." | "ZooKeeper 把每次尝试的时限定为会话超时时间除以服务器数。如果正常的服务器也来不及答复，请调大“session”。",
        closes_unanswered: "{node} loses its connection to {server} while closing its session." | "{node} 在关闭会话时与 {server} 失去连接。",
        closes_unanswered_why: "A closing client never reconnects with that session. If the request was lost, the ephemeral znodes stay until the session expires." | "正在关闭的客户端不会再用这个会话重连。如果请求已丢失，临时节点会保留到会话过期。",
        tells_server: "{node} pings {server}." | "{node} 向 {server} 发送 ping。",
        tells_server_why: "It has sent nothing for a while. The session stays alive only while the leader keeps hearing that the client is active." | "它有一阵没发消息了。领导者得不断收到客户端活跃的消息，会话才不会过期。",
        hears_server: "{server} has answered the ping." | "{server} 回应了 ping。",
        hears_server_why: "If the server stays silent for too long, {node} tries another one." | "服务器若迟迟没有消息，{node} 就换一台。",

        receives: "{client} asks to connect." | "{client} 请求连接。",
        receives_new: "Opening a session is a transaction. {client} is connected once a quorum has logged it and {node} has applied it." | "建立会话也是事务。记入日志的服务器够法定人数，{node} 也执行之后，{client} 才算连上。",
        receives_again: "Only the leader knows whether its session is still alive." | "会话是否还有效，只有领导者知道。",
        refuses: "{node} refuses {client}’s connection." | "{node} 拒绝 {client} 的连接。",
        refuses_nobody: "A server accepts clients only after it has synchronized with an established leader. Any session that {client} has is unaffected." | "服务器要先与已就任的领导者同步，才接纳客户端。{client} 若有会话，也不受影响。",
        refuses_behind: "{client} has seen {last}, but {node} has only reached {own} and would show it an older tree. {client} must try another server." | "{client} 已看到 {last}，而 {node} 只执行到 {own}，连上后会看到更旧的树。{client} 只能另找服务器。",
        lets_in: "{node} accepts {client}’s connection." | "{node} 接受 {client} 的连接。",
        lets_in_why: "The client’s session is {session}." | "客户端的会话是 {session}。",
        tells_over: "{node} tells {client} that its session has ended." | "{node} 告诉 {client}：会话已结束。",
        tells_over_why: "The session expired, was closed, or is missing from the leader’s history." | "会话已过期、已关闭，或不在领导者的历史中。",
        nobody_waits: "No client here is still waiting for session {session}." | "这里已没有客户端在等待会话 {session}。",
        nobody_waits_why: "The connection that requested it has closed, or an earlier answer has already admitted it." | "发出请求的连接已关闭，或先前的答复已准许它接入。",
        client_gone: "{node} loses its connection to {client}." | "{node} 与 {client} 失去连接。",
        client_gone_why: "Losing a connection does not end a session. Ephemeral znodes stay until the session is closed or expires." | "连接断开不会结束会话。临时节点会保留到会话关闭或过期。",
        closes_all: "{node} disconnects its clients: {clients}." | "{node} 关闭与客户端的连接：{clients}。",
        closes_all_why: "It can’t serve clients without a leader. Disconnecting them does not end their sessions." | "没有领导者，就无法为客户端服务。断开连接不会结束会话。",
        answers_ping: "A ping shows that {client} is alive." | "收到 ping，说明 {client} 仍然活跃。",
        answers_ping_why: "Only the leader tracks session timeouts. Other servers report their active clients when they answer its ping." | "只有领导者为会话计时。其他服务器在回应它的 ping 时报告自己的客户端。",
        passes: "{node} forwards {client}’s “{request}” to {leader}." | "{node} 把 {client} 的“{request}”转发给 {leader}。",
        passes_why: "All writes go through the leader, but {client} gets its reply from {node}." | "凡是写入都交给领导者；答复 {client} 的仍是 {node}。",
        reads: "{node} answers {client}’s “{request}” from its own tree." | "{node} 根据本地的树答复 {client} 的“{request}”。",
        reads_why: "It has applied everything up to {last}, and does not consult other servers." | "它已执行到 {last}，读取时不询问其他服务器。",
        reads_old: "It has only applied up to {last} and its leader is ahead, so {client} may read old data. ZooKeeper allows that. Calling sync first makes the read wait for everything the leader had proposed when the sync arrived." | "它只执行到 {last}，落后于领导者，所以 {client} 可能读到旧数据，这是 ZooKeeper 允许的。若先调用 sync，领导者收到 sync 前提议的事务都执行完，才会读取。",
        reads_behind: "It has only applied up to {last} and another server is ahead, so {client} may read old data." | "它只执行到 {last}，落后于其他服务器，所以 {client} 可能读到旧数据。",
        reads_deposed: "It has only applied up to {last} and doesn’t know that a newer leader is ahead, so {client} may read old data. A sync doesn’t help, because a deposed leader answers it without asking a quorum." | "它只执行到 {last}，还不知道新领导者已有更多提交，所以 {client} 可能读到旧数据。sync 也无济于事，因为已被取代的领导者不询问多数派就会答复。",
        waits: "{client}’s “{request}” has to wait." | "{client} 的“{request}”需要等待。",
        waits_why: "A session’s requests are answered in order, and request {behind} is still pending." | "同一会话的请求按顺序答复，而第 {behind} 个请求还没处理完。",
        asks_sync: "{node} forwards the sync to {leader}." | "{node} 把 sync 转发给 {leader}。",
        asks_sync_why: "{leader}’s answer travels on the same connection as its commits, so all earlier commits arrive first." | "{leader} 的回应与提交消息走同一条连接，所以此前的提交都会先到达。",
        sync_done: "{node} completes {client}’s sync." | "{node} 完成 {client} 的 sync。",
        sync_done_why: "The leader’s answer came on the same connection as its commits, so all earlier commits have arrived." | "领导者的回答与提交走同一条连接，因此此前的提交都已到达。",
        tells_watcher: "{node} notifies {client}: {event}." | "{node} 通知 {client}：{event}。",
        tells_watcher_why: "{client} set a watch. It gets the notification before any reply that shows the change." | "{client} 设置了监听。它总是先收到通知，然后才会在答复中看到这个变化。",
        hears_name: "{client} identifies itself as {name}." | "{client} 表明身份：{name}。",
        hears_name_why: "The identity belongs to this connection and is not logged. The password is checked later: an ACL grants access only if the name and password match its digest." | "身份只属于这条连接，不记入日志。密码以后才查：用户名和密码与 ACL 中的摘要相符，才能访问。",
        watches_again: "{client} sets its one-time watches again." | "{client} 重新设置一次性监听。",
        watches_again_why: "{missed:None of them fires|1 of them fires|# of them fire} immediately. {node} only compares its current tree with the last zxid that {client} saw, so it can miss a znode that was created and then deleted." | "{missed:没有监听|有 1 个监听|有 # 个监听}立即触发。{node} 只把当前的树与 {client} 最后看到的 zxid 比较，因此可能漏掉创建后又被删除的 znode。",
        restores: "{client} sets its persistent watches again." | "{client} 重新设置持久监听。",
        restores_why: "Persistent watches don’t report changes made while the client was disconnected." | "持久监听不会补报客户端断开期间的变化。",
        restores_changed: "{path} has changed since {client}’s last reply. Persistent watches don’t report changes made while the client was disconnected, so it may have missed this one." | "自 {client} 上次收到答复以来，{path} 已有变化。持久监听不会补报断开期间的变化，所以客户端可能错过了它。",

        prepares: "{node} turns “{request}” into transaction {zxid}." | "{node} 把“{request}”转换为事务 {zxid}。",
        prepares_why: "A transaction records the result (such as the full name or new version), not the request. Every server can apply it without further checks." | "事务记录的是结果（如完整的名称、新的版本），而不是请求，所以每台服务器都能直接执行，无需再检查。",
        prepares_depends: "{node} computed this result on top of {depends}, which is not committed yet. Every server must apply {depends} before {zxid}. This is why ZooKeeper needs Zab’s ordering." | "{node} 的结果是在 {depends} 上算出来的，而后者还没提交。每台服务器都必须先执行 {depends}，再执行 {zxid}。ZooKeeper 要靠 Zab 保证顺序，原因就在这里。",
        cannot: "{client}’s “{request}” fails: {error}." | "{client} 的“{request}”失败：{error}。",
        cannot_why: "{node} detects this before proposing. The error still becomes a transaction, {zxid}, which must commit before {client} gets any reply." | "{node} 提议前就发现了错误。错误同样会成为事务（{zxid}），提交之后才能答复 {client}。",
        revalidates: "Session {session} is still alive and resumes on {server}." | "会话 {session} 仍然有效，在 {server} 上恢复。",
        revalidates_why: "Its timeout restarts. From now on, its writes are refused if they arrive through another server." | "会话重新计时。此后它的写入若经别的服务器送来，一律拒绝。",
        revalidates_not: "Session {session} has ended and can’t resume on {server}." | "会话 {session} 已结束，无法在 {server} 上恢复。",
        revalidates_not_why: "The session expired, was closed, or is missing from the leader’s history." | "会话已过期、已关闭，或不在领导者的历史中。",
        hears_of: "The leader hears of activity in {count:1 session|# sessions}." | "领导者得知 {count} 个会话有活动。",
        hears_of_why: "It restarts the timeout of each one that is still alive." | "其中仍然有效的会话重新计时。",
        expires: "{node} expires {client}’s session." | "{node} 判定 {client} 的会话过期。",
        expires_why: "The session timed out, though {node} can’t tell whether {client} is still running. Expiry is a transaction: once it commits, every server deletes the ephemeral znodes at the same point in its history." | "会话已超时，但 {node} 并不知道 {client} 是否还在运行。会话过期也是事务：提交后，各服务器在历史的同一位置删除它的临时节点。",
        sync_asked: "{learner} requests a sync for {client}." | "{learner} 代 {client} 请求 sync。",
        sync_asked_wait: "{last} is still pending, so the leader answers after committing it." | "{last} 尚未提交，领导者提交它之后才回应。",
        sync_asked_now: "No transaction is pending, so the leader answers immediately. It asks no other server, so it would answer even if it had been deposed without knowing." | "没有待提交的事务，领导者立即回应。它不问其他服务器，所以哪怕已被取代还不知情，也照样回应。",
        tells_synced: "{node} answers the sync that {learner} sent for {client}." | "{node} 答复 {learner} 代 {client} 发来的 sync。",
        tells_synced_why: "{zxid} is committed, and that commit reaches {learner} before this answer." | "{zxid} 已提交，提交消息会先于这个回应到达 {learner}。",
        wiped_session: "It starts without a session. Any previous session stays alive until it expires." | "它启动时没有会话。原先若有会话，会一直保留到过期。",
        released_revalidate: "The leader can’t tell how old this request is. If the session is alive, the leader assigns it to {from}, even if the client has since moved to another server." | "领导者无法判断这个请求是何时发出的。只要会话仍然有效，就会把它划归 {from}，即使客户端已转到别的服务器。",
    }
}

catalogue! {
    /// The pseudocode of ZooKeeper. Explanations refer to its lines by index.
    pub struct ZooKeeperRuleWords {
        serve: "for each request of a session, in order:\n  a write: forward it to the leader\n  a sync: catch up with the leader\n  a read: answer from my own tree\n  if a write or sync is pending: wait\n  on applying: notify watchers, then reply" | "按顺序处理会话的每个请求：\n  写入：转发给领导者\n  sync：询问领导者，赶上进度后再答复\n  读取：根据本地的树答复\n  前面的写入或 sync 未完成：等待\n  执行之后：先通知监听者，再答复",
        prepare: "leader: on a write request\n  take the next zxid\n  check the request against the tree\n    and all pending transactions\n  if it is valid: propose the result\n  otherwise: propose the error" | "领导者：收到写请求\n  取下一个 zxid\n  检查请求：对照当前的树\n    以及尚未执行的事务\n  若有效：把结果作为提案\n  否则：把错误作为提案",
        admit: "when a client connects:\n  if I have no leader: disconnect it\n  if it is ahead of me: disconnect it\n  new session: propose it, then accept\n  existing session: accept if it is alive\non losing my leader: disconnect everyone" | "客户端连接时：\n  若自己没有领导者：关闭连接\n  若它见过更新的状态：关闭连接\n  新会话：先提交会话，再接受连接\n  已有会话：仍有效则接受连接\n失去领导者时：关闭全部连接",
        track: "leader: for each session\n  on any activity: restart its timeout\n  on timeout: propose closing it\n  once closed: delete its ephemeral znodes\n  on a reconnect: resume it if it is alive" | "领导者：对每个会话\n  得知有活动：重新计时\n  超时：发起关闭会话的事务\n  关闭后：删除它的临时节点\n  重连时：仍有效则恢复",
        library: "the client library:\n  send requests in order, without waiting\n  when idle for a while: ping\n  on disconnect: fail pending requests\n    and try the next server\n  when a watch fires: notify the program" | "客户端库：\n  按顺序发出请求，不等答复\n  空闲一段时间后：ping\n  连接断开：未完成的请求全部失败\n    并尝试下一台服务器\n  监听触发：通知程序",
    }
}

/// Returns the templates for a client or session timer: one with the due tick and one with the remaining time.
pub fn timer_words(lang: Lang, name: Option<TimerName>, waits: TimerPurpose) -> (&'static str, &'static str) {
    let words = ZooKeeperWords::of(lang);
    let housekeeping = housekeeping::HousekeepingWords::of(lang);
    match (waits, name) {
        (TimerPurpose::Session, _) => (words.timer_session, words.timer_session_in),
        (TimerPurpose::Begin, _) => (words.timer_begin, words.timer_begin_in),
        (TimerPurpose::SessionPing, _) => (words.timer_ping, words.timer_ping_in),
        (_, Some(TimerName::Housekeeping)) => (housekeeping.timer_check, housekeeping.timer_check_in),
        (_, Some(TimerName::Ttl)) => (housekeeping.timer_ttl, housekeeping.timer_ttl_in),
        (TimerPurpose::Work, _) => (words.timer_work, words.timer_work_in),
        (TimerPurpose::SessionSilence, _) => (words.timer_hush, words.timer_hush_in),
        _ => (words.timer_connect, words.timer_connect_in),
    }
}

/// Describes the status of a client's recipe, such as holding or waiting for a lock.
pub fn recipe_status_text(runs: &RecipeView, lang: Lang) -> String {
    let words = ZooKeeperWords::of(lang);
    fill(if runs.holds { words.runs_has } else { words.runs_waits }, &[("path", &runs.path)])
}

/// Describes a client's connection state.
pub fn connection_text(connection: Connection, server: Option<NodeId>, lang: Lang) -> String {
    let words = ZooKeeperWords::of(lang);
    let text = match connection {
        Connection::Resting => words.resting,
        Connection::Connecting => words.connecting,
        Connection::Up => words.connected,
        Connection::Over => words.over,
    };
    fill(text, &[("server", &lang.name(server.unwrap_or(NodeId::FIRST)))])
}

catalogue! {
    /// Captions of clients on the stage, and the short forms of others.
    pub struct ClientCaptionWords {
        watches: "{count:1 watch|# watches}" | "{count} 项监听",
        thinks_holds: "thinks it holds {path}" | "以为仍持有 {path}",
        thinks_holds_short: "thinks it holds it" | "以为仍持有",
        mistaken: "mistaken" | "误判",
        holds: "holds it" | "持有",
        waits: "waits" | "等待",
        resting: "no server" | "无连接",
        connecting: "connecting" | "连接中",
        over: "no session" | "无会话",
    }
}

catalogue! {
    /// ZooKeeper's entries in dialogs.
    pub struct ZooKeeperDialogWords {
        gallery: "ZooKeeper itself" | "ZooKeeper 本身",

        new_run: "A tree of znodes (ZooKeeper)" | "znode 树（ZooKeeper）",
    }
}
