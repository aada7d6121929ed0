//! The texts about ZooKeeper's files that the page and the command line share.

use paxos_i18n::fill::catalogue;

catalogue! {
    /// Why files could not be opened, and what is wrong with them.
    pub(super) struct DamageWords {
        no_files: "There are no ZooKeeper logs or snapshots here. Their names look like log.100000001 and snapshot.0, and they are in a folder named version-2. Archives must be zip, tar or tar.gz, and not inside another archive."
            | "这里没有 ZooKeeper 的日志或快照。它们的文件名形如 log.100000001 和 snapshot.0，位于 version-2 文件夹中。压缩包须是 zip、tar 或 tar.gz，且不能嵌套。",
        too_many_files: "There are more than {limit} logs and snapshots, or more than 200,000 files in archives. Leave out the oldest ones."
            | "日志和快照超过 {limit} 个，或者压缩包中的文件超过 200,000 个。请去掉最旧的那些。",
        file_too_large: "{path} holds more than {limit}, which is the limit for one file." | "{path} 的内容超过了单个文件的上限 {limit}。",
        too_large: "These files need more than {limit} of memory. Leave out the oldest logs and snapshots, or open one server at a time."
            | "这些文件需要的内存超过 {limit}。请去掉最旧的日志和快照，或者每次只打开一台服务器。",
        unreadable_file: "{path} could not be read: {message}" | "无法读取 {path}：{message}",
        empty: "{name} is empty." | "{name} 是空文件。",
        wrong_header: "{name} does not begin with ZooKeeper’s header." | "{name} 的开头不是 ZooKeeper 的文件头。",
        cut_off: "{name} is cut off or has a damaged end, so nothing in it can be used." | "{name} 被截断或末尾损坏，其中的内容无法使用。",
        snapshot_checksum: "{name} has a wrong checksum, so nothing in it can be trusted." | "{name} 的校验和错误，其中的内容不可信。",
        snapshot_unreadable: "{name} has the right checksum, but its content does not match the lengths that it records." | "{name} 的校验和正确，但内容与其中记录的长度不符。",
        torn: "{name} ends inside the record at byte {offset}, as after a crash or an incomplete copy." | "{name} 的最后一条记录（从第 {offset} 字节开始）不完整，通常是因为崩溃或复制中断。",
        wrong_checksum: "The record at byte {offset} of {name} has a wrong checksum." | "{name} 第 {offset} 字节处的记录校验和错误。",
        broken_record: "The record at byte {offset} of {name} does not end where its length says." | "{name} 第 {offset} 字节处的记录与它声明的长度不符。",
        unreasonable_length: "The record at byte {offset} of {name} claims an unreasonable length of {length} bytes." | "{name} 第 {offset} 字节处的记录声明了不合理的长度：{length} 字节。",
        unreadable_record: "The record at byte {offset} of {name} has the right checksum, but an unknown type or impossible content."
            | "{name} 第 {offset} 字节处的记录校验和正确，但类型未知或内容不合法。",
        whole_up_to: " The log is intact up to {zxid}." | "日志到 {zxid} 为止是完整的。",
        readable_after: " {count:One later transaction|# later transactions} can still be read." | "其后还有 {count} 个事务可以读取。",
        missing: "The logs lack {range}, so later trees may be wrong." | "日志中缺少 {range}，因此之后的树可能不正确。",
        missing_covered: "The logs lack {range}, but a later snapshot makes up for that."
            | "日志中缺少 {range}，但之后的一个快照弥补了这一点。",
        digest_differs: "At {zxid}, the digest in the log first differs from the tree that these files produce."
            | "从 {zxid} 起，日志中的摘要与这些文件生成的树不符。",
        never_committed: "The log holds {range}, which a later leader’s history lacks. Either the cluster never committed {count:it|them}, or {count:it was|they were} lost with other servers’ files."
            | "日志中有 {range}（{count} 个事务），后来的领导者的历史中却没有。要么集群从未提交过，要么随其他服务器的文件一起丢失了。",
        digests_match: "{count:One digest in the logs confirms|# digests in the logs confirm} the replayed tree." | "日志中有 {count} 个摘要证实了重放得到的树。",
        digests_differ: "Not every digest in the logs matches the replayed tree." | "日志中的摘要并非都与重放得到的树相符。",
        no_digests: "No digest could be checked. That needs a snapshot, and a later change in a log of release 3.6 or later." | "没有可以核对的摘要。核对需要一个快照，以及 3.6 或更新版本的日志中在它之后的修改。",
        starts: "ZooKeeper 3.8 would start at {zxid}, from {snapshot}." | "ZooKeeper 3.8 可以启动：从 {snapshot} 恢复到 {zxid}。",
        starts_empty: "ZooKeeper 3.8 would start with an empty tree." | "ZooKeeper 3.8 可以启动，但树是空的。",
        skips: " It would skip {range} without an error, so its tree may differ from the other servers’." | "它会跳过 {range} 而不报错，因此它的树可能与其他服务器不同。",
        drops: " It would ignore the later transactions, which are readable up to {zxid}." | "其后直到 {zxid} 的可读事务都会被忽略。",
        mixes: " The snapshot holds only some of the changes up to {zxid}, so that tree may never have existed." | "快照只包含到 {zxid} 为止的部分修改，因此这棵树可能从未真正存在过。",
        refuses: "ZooKeeper 3.8 would not start. {reason}" | "ZooKeeper 3.8 无法启动。{reason}",
        no_snapshot: "There are logs, but no snapshot that it would find." | "有日志，却没有它能找到的快照。",
        no_whole_snapshot: "It can read none of the snapshots." | "它无法读取任何一个快照。",
        empty_log: "It needs {name}, which is empty. Releases from 3.9.3 on remove an empty last log themselves."
            | "它需要 {name}，而这是一个空文件。3.9.3 及以后的版本会自动删除最后一个空日志。",
        damaged_log: "It needs {name}, which is damaged." | "它需要 {name}，而该文件已损坏。",
        packed_log: "It needs {name}, which is packed." | "它需要 {name}，而该文件是压缩过的。",
        misplaced_log: "It has a dataLogDir, but {name} lies in its dataDir." | "它设置了 dataLogDir，但 {name} 却在 dataDir 中。",
        missing_acl: "It reports “Failed to fetch acls” while it replays {name}, because the snapshot lacks an ACL (ZOOKEEPER-4846). Some other releases start all the same."
            | "它在重放 {name} 时会报“Failed to fetch acls”，因为快照缺少某个 ACL（ZOOKEEPER-4846）。其他一些版本仍能启动。",
        long_record: "{name} has a record of {size}, so it reports “Unreasonable length”." | "{name} 中有一条 {size} 的记录，它会报“Unreasonable length”。",
        epoch_file: "The file {name} holds no number." | "文件 {name} 中没有数字。",
        old_epoch: "Its {name} is {epoch}, but must be at least {needed}." | "它的 {name} 是 {epoch}，但至少应为 {needed}。",
        unknown_snapshot: "No intact snapshot is old enough." | "没有足够早的完整快照。",
        unknown_config: "The first snapshot is missing, so the content of /zookeeper/config is unknown." | "缺少最初的快照，因此 /zookeeper/config 的内容未知。",
        unknown_gap: "The logs lack {range}." | "日志中缺少 {range}。",
        unknown_epoch_end: "The transactions after {zxid} do not fit the tree. The logs lack the end of an epoch, or hold transactions that were never committed."
            | "{zxid} 之后的事务与树对不上。日志缺少某个纪元的末尾，或者含有从未提交的事务。",
        unknown_ends: "This server’s files end at {zxid}." | "这台服务器的文件到 {zxid} 为止。",
        unknown_zxid: "This server’s history has no such zxid." | "这台服务器的历史中没有这个 zxid。",
    }
}

catalogue! {
    /// Transactions, sessions and the differences between servers.
    pub(super) struct HistoryWords {
        range: "{first} to {last}" | "{first} 至 {last}",
        span: "{count:1 transaction|# transactions}, {range}, from {start} to {end} UTC" | "{count} 个事务，{range}，时间从 {start} 到 {end}（UTC）",
        no_transactions: "No transactions" | "没有事务",
        created: "created {path}" | "创建了 {path}",
        changed: "changed {path}" | "修改了 {path}",
        acl: "changed the ACL of {path}" | "修改了 {path} 的 ACL",
        deleted: "deleted {path}" | "删除了 {path}",
        more_changes: "{first}, and made {count:1 more change|# more changes}" | "{first}，另有 {count} 处修改",
        subtree: "{first} and {count:the znode|the # znodes} below it" | "{first} 及其下的 {count} 个 znode",
        only_checked: "changed nothing" | "没有做任何修改",
        opened: "opened the session" | "开启了会话",
        closed: "closed the session" | "关闭了会话",
        expired: "the server ended the session" | "服务器结束了会话",
        with_ephemerals: "{end}, which deleted {count:1 ephemeral znode|# ephemeral znodes}" | "{end}，{count} 个临时节点随之删除",
        refused: "a request failed with {error} (the log does not name its path)" | "请求失败：{error}（日志不记录它的路径）",
        failed_multi: "a multi failed and changed nothing: {error}" | "multi 失败，没有做任何修改：{error}",
        error_code: "error {code}" | "错误码 {code}",
        snapshot: "the tree comes from a snapshot" | "树来自快照",
        first_tree: "the tree of a new server" | "新服务器的初始树",
        same: "{name} has the same history as {main}." | "{name} 与 {main} 的历史相同。",
        same_logs: "{name} has the same history as {main} in its logs, but another tree." | "{name} 与 {main} 日志中的历史相同，树却不同。",
        moments: "This compares the tree of {name} at {zxid} with that of {main} at {other}, so the differences include what changed in between."
            | "这里比较的是 {name} 在 {zxid} 的树和 {main} 在 {other} 的树，所以差异中也包含这两个时刻之间的修改。",
        behind: "{name} is behind {main}: its logs end before {zxid}." | "{name} 落后于 {main}：它的日志在 {zxid} 之前结束。",
        ahead: "{name} is ahead of {main}: only {name} has {zxid} and the later transactions." | "{name} 领先于 {main}：只有它的日志包含 {zxid} 及之后的事务。",
        differs: "The logs of {name} and {main} first differ at {zxid}." | "{name} 与 {main} 的日志从 {zxid} 开始不同。",
        no_logs: "{name} and {main} cannot be compared by their logs, because one has none." | "{name} 和 {main} 中有一台没有日志，因此无法比较日志。",
    }
}

catalogue! {
    /// Typed moments, exports and searches.
    pub(super) struct AnswerWords {
        no_moment: "“{text}” is no zxid or time. Examples are 0x100000019, 09:15:30 in UTC, and 2026-03-02 17:15+08:00."
            | "“{text}”不是 zxid 或时间。例如：0x100000019、09:15:30（UTC）、2026-03-02 17:15+08:00。",
        zone: "The time zone “{zone}” is unknown or has several meanings. Give an offset such as +08:00, or a name such as Asia/Shanghai."
            | "时区“{zone}”未知，或者有多种含义。请写明时差（如 +08:00）或时区名称（如 Asia/Shanghai）。",
        skipped_time: "“{text}” never occurred, because the clocks were put forward." | "“{text}”不存在，因为当时时钟被拨快了。",
        ambiguous: "“{text}” can mean {choices}." | "“{text}”可以指 {choices}。",
        or: " or " | " 或 ",
        no_session: "The files have no session “{text}”, in hex or in decimal." | "无论按十六进制还是十进制，文件中都没有会话“{text}”。",
        doubtful: "The data may be wrong or incomplete. {why}" | "数据可能不正确或不完整。{why}",
        discarded: "A later leader discarded {zxid}, so the cluster did not go on from this moment." | "后来的领导者丢弃了 {zxid}，集群并没有从这一时刻继续下去。",
        earlier_deletion: "A client had already deleted a znode below it at {zxid}, {time} UTC. If that was part of the same deletion, choose an earlier moment."
            | "在此之前，已有客户端在 {zxid}（{time} UTC）删除过其下的 znode。如果那也属于这次删除，请选择更早的时刻。",
        incomplete: "The script is incomplete: it does not restore every znode exactly. The JSON export has them all."
            | "这个脚本不完整：它无法原样恢复每一个 znode。导出的 JSON 含有全部内容。",
        left_out: "{count:This znode is|These # znodes are} left out, because {what}. Nothing can be restored below a missing znode"
            | "脚本不含这 {count} 个 znode，因为{what}。znode 不存在时，其下的内容也无法恢复",
        acl: "zkCli can’t type the ACL, or no file holds it" | "其 ACL 无法用 zkCli 输入，或者任何文件中都没有",
        path: "zkCli can’t type the path" | "其路径无法用 zkCli 输入",
        binary: "zkCli can’t carry binary data" | "二进制数据无法用 zkCli 传入",
        multiline: "zkCli can’t carry line breaks" | "换行符无法用 zkCli 传入",
        unquotable: "zkCli can’t carry a tab, a “!”, a backslash, or some texts with both kinds of quotes"
            | "制表符、“!”、反斜杠，以及某些同时含有两种引号的文本无法用 zkCli 传入",
        large: "zkCli can’t carry more than 1 MB" | "超过 1 MB 的数据无法用 zkCli 传入",
        replaced: "both the data and the ACL have changed since" | "其数据和 ACL 后来都改变了",
        unknown_parent: "No file holds {count:this parent, so it|these # parents, so they} must exist before the script runs"
            | "任何文件中都没有这 {count} 个父节点，因此运行脚本之前它们必须已经存在",
        null_data: "{count:This znode gets|These # znodes get} empty data instead of null, because zkCli takes an ACL only together with data"
            | "这 {count} 个 znode 的数据将是空串而不是 null，因为 zkCli 只能连同数据一起传入 ACL",
        root_data: "The root exists on every server, so its data and ACL are left out" | "每台服务器都已有根节点，因此脚本不含它的数据和 ACL",
        ephemeral: "{count:This ephemeral znode is left out, because it|These # ephemeral znodes are left out, because they} would end with zkCli’s session"
            | "脚本不含这 {count} 个临时节点，因为它们会随 zkCli 的会话一起消失",
        internal: "This subtree belongs to the server, and is left out" | "这棵子树属于服务器自身，脚本不包含它",
        sequence: "The sequence numbers below {count:this znode|these # znodes} start anew, so a new child may sort before a restored one or collide with it"
            | "这 {count} 个 znode 之下的顺序号会重新计数，新的子节点可能排在恢复的子节点之前，或与之重名",
        ancestor: "If {count:this ancestor is missing, it is|these # ancestors are missing, they are} restored too, with data and ACL"
            | "如果这 {count} 个祖先节点不存在，脚本会连同数据和 ACL 一并恢复",
        changed_acl: "{count:This znode has|These # znodes have} another ACL at the end of the files, and the script keeps that"
            | "这 {count} 个 znode 在文件末尾时的 ACL 已经不同，脚本保留末尾时的 ACL",
        overwritten: "other data at this moment" | "此刻是其他数据",
        absent: "not there at this moment" | "此刻不存在",
        load: "{writes:1 write|# writes}, {bytes}" | "{writes} 次写入，{bytes}",
        children: "{count:1 child|# children}" | "{count} 个子节点",
        share: "{size}, {percent}% of the limit" | "{size}，占上限的 {percent}%",
        over: "{size}, {percent}% of the limit: too much for a client with the default settings" | "{size}，占上限的 {percent}%：默认设置的客户端无法读取",
    }
}

catalogue! {
    pub(super) struct AdviceWords {
        title: "What the files of {servers} show" | "{servers} 的文件说明了什么",
        folder: "Folder" | "文件夹",
        holds: "Holds" | "内容",
        taken_as: "Taken as" | "视为",
        ends_at: "Ends at" | "止于",
        snapshots: "{count:1 snapshot|# snapshots}" | "{count} 个快照",
        logs: "{count:1 log|# logs}" | "{count} 个日志",
        nothing: "nothing" | "空",
        voter: "voter {name}" | "投票者 {name}",
        observer: "observer {name}" | "观察者 {name}",
        server: "server {name}" | "服务器 {name}",
        backup: "backup {name}" | "备份 {name}",
        unknown_id: "The myid of {servers} is not among the members that the files record ({ids}). The ensemble may be growing, or a folder may belong to another ensemble."
            | "{servers} 的 myid 不在文件记录的成员（{ids}）之中。集群可能正在扩容，也可能有文件夹属于另一个集群。",
        too_many: "The table has {count} servers, but the files record only {members:1 member|# members}. One server’s snapshots and logs may have been taken for two servers, or a copy for a server."
            | "表中有 {count} 台服务器，但文件只记录了 {members} 个成员。可能是同一台服务器的快照和日志被当成了两台服务器，也可能是某个副本被当成了服务器。",
        same_id: "Several folders have myid {id}: {servers}. The files do not show which one that server uses. If they are different servers, correct the wrong myid." | "{servers} 的 myid 都是 {id}。仅凭文件看不出服务器用的是哪一个。如果它们是不同的服务器，请改正写错的 myid。",
        same_history: "{servers} come from one standalone server. The files do not show which one it uses." | "{servers} 来自同一台单机服务器。仅凭文件看不出它用的是哪一个。",
        set_aside: "{servers} {count:holds|hold} data that no server has. The servers would start without that data. If you have given it up, do not open {count:that folder|those folders}."
            | "{servers}（{count} 个备份）中有任何服务器都没有的数据。服务器启动时不会带上这些数据。如果你已放弃这些数据，请不要打开这些文件夹。",
        no_logs: "{servers} {count:has|have} snapshots but no logs, so the newest changes may be missing. If zoo.cfg has a dataLogDir, open that folder too."
            | "{servers}（{count} 台）只有快照而没有日志，可能缺少最新的修改。如果 zoo.cfg 设置了 dataLogDir，请把那个文件夹也一起打开。",
        unanswered: "What a repair can save depends on the answer." | "修复能保住哪些数据，取决于这些疑问的答案。",
        ahead: "A quorum of the folders lacks {range}, which {server} has. That is normal if you copied running servers one after another. If you stopped them first, they could elect a leader without those transactions."
            | "{server} 含有 {range}，而缺少这些事务的文件夹足以组成法定人数。如果你是从运行中的服务器上逐台复制的，这很正常。如果是先停止再复制的，它们可能选出一个没有这些事务的领导者。",
        not_needed: "Every server would start with these files." | "每台服务器都能用这些文件启动。",
        result: "The repaired folder has the history of {server}: {znodes:1 znode|# znodes} at {zxid}."
            | "修复好的文件夹含有 {server} 的历史：位于 {zxid}，共 {znodes} 个 znode。",
        unsettled: "The files do not settle which history is right." | "仅凭这些文件无法确定哪段历史是对的。",
        risk_alone: "Starting {leader} with these files would lose {loss}" | "用这些文件启动 {leader} 会丢失 {loss}",
        risk_quorum: "In an election among these files, {leader} could win in a quorum with {voters}."
            | "如果用这些文件选举，{leader} 可能与 {voters} 组成法定人数并获胜。",
        risk_loses: " That would lose {loss}" | "那样会丢失 {loss}",
        shut_out: " {servers} could not join, because of a later accepted epoch." | "{servers} 已接受更晚的纪元，将无法加入。",
        diverging: " {servers} could go on with a wrong tree." | "{servers} 可能带着错误的树继续运行。",
        other_members: "members whose files were not given" | "未提供文件的成员",
        unseen: "The files of {count:1 member|# members} of the ensemble{ids} were not given, or list other addresses. They may hold other transactions, or win the election."
            | "集群中有 {count} 个成员{ids}的文件没有提供，或者其中列出的地址不同。它们可能含有别的事务，也可能赢得选举。",
        ids: " ({ids})" | "（{ids}）",
        no_remedy: "These files hold no tree to repair. The missing files may be in dataDir, in dataLogDir, in a backup or on another server."
            | "这些文件里没有可以修复的树。缺少的文件可能在 dataDir、dataLogDir、备份或其他服务器上。",
        do_not_trust: "The logs begin at {zxid}. With snapshot.trust.empty, ZooKeeper would start without the znodes of all earlier transactions."
            | "日志从 {zxid} 才开始。如果设置 snapshot.trust.empty，ZooKeeper 启动后会缺少此前所有事务创建的 znode。",
        only_files: "These are facts about the files. A server that is still running may hold newer data in its memory, and clients may have seen more."
            | "以上只是关于这些文件的事实。仍在运行的服务器的内存中可能有更新的数据，客户端也可能见过更多内容。",
        passes: "These files need no repair. That says nothing about running servers, which may have no quorum, two leaders or different trees."
            | "这些文件不需要修复。这并不说明运行中的服务器的状况：它们仍可能凑不齐法定人数、有两个领导者，或者树各不相同。",
        borrowed: " Its tree starts from a snapshot of {donor}." | "它的树以 {donor} 的一个快照为起点。",
        loses: " It lacks {loss}" | "它缺少 {loss}",
        may_lose: " It may lack {loss}" | "它可能缺少 {loss}",
        uncertain: " The files do not show when the servers’ histories parted, so the changes of {ranges} may survive after all."
            | "这些文件看不出各服务器的历史是何时分叉的，因此 {ranges} 的修改也可能得以保留。",
        lost_transactions: "{count:1 transaction|# transactions}: {ranges}." | "{count} 个事务：{ranges}。",
        lost_changes: "changes that only a server’s tree shows." | "只在某台服务器的树中可见的修改。",
        no_znodes: " No znode is affected." | "没有 znode 受到影响。",
        discarded: " That includes {count:1 transaction that is|# transactions that are} already missing from a later leader’s history."
            | "其中 {count} 个事务不在后来的领导者的历史中。",
        wrong_digests: " The digests in the logs contradict this tree, so more may be missing." | "日志中的摘要与这棵树不符，因此可能还缺少更多内容。",
        not_replayed: " There was not enough memory to replay the repaired files, so this is an estimate." | "内存不足，无法重放修复后的文件，因此这只是估计。",
        choice: "A folder repaired from {server} has {znodes:1 znode|# znodes} at {zxid}."
            | "以 {server} 为来源修复的文件夹：位于 {zxid}，共 {znodes} 个 znode。",
        znodes: " The loss affects {count:1 znode|# znodes}: {paths}." | "有 {count} 个 znode 受到影响：{paths}。",
        unreadable: " No file has a whole record of {count:1 lost transaction|# lost transactions} ({ranges}), so any znode that {count:it|they} changed may be wrong."
            | "其中 {count} 个事务（{ranges}）在任何文件中都没有完整的记录，它们修改过的任何 znode 都可能不正确。",
        and_more: "{list} and {count} more" | "{list} 等（另有 {count} 个）",
        max_buffer: " One of its znodes is so large that servers and clients need a jute.maxbuffer of {bytes}."
            | "其中有一个 znode 很大，服务器和客户端的 jute.maxbuffer 须设为 {bytes}。",
        mended: " {count:One damaged record was|# damaged records were} mended by checksum alone, which is a guess: {ranges}."
            | "有 {count} 条损坏的记录仅凭校验和修补，这只是猜测：{ranges}。",
        damaged: " It holds {count:1 transaction with its damage|# transactions with their damage}, because no file has {count:it|them} whole: {ranges}."
            | "它含有 {count} 个已损坏的事务，因为任何文件中都没有完整的记录：{ranges}。",
        mended_znodes: " {count:This znode|These # znodes} may therefore be wrong: {paths}."
            | "因此这 {count} 个 znode 可能不正确：{paths}。",
        closed_acls: "No file holds the ACL of {count:1 znode, so it gets|# znodes, so they get} “world:anyone:”, which permits nothing: {paths}."
            | "任何文件中都没有 {count} 个 znode 的 ACL，因此它们得到的是不含任何权限的“world:anyone:”：{paths}。",
        timeouts: " No file holds the timeout of {count:1 session that owns|# sessions that own} ephemeral znodes, so it is guessed as {seconds} seconds: {sessions}."
            | "任何文件中都没有 {count} 个持有临时节点的会话的超时时间，因此按 {seconds} 秒计：{sessions}。",
    }
}

catalogue! {
    /// The steps of the guide, for programs.
    pub(super) struct ProcedureWords {
        how_to_run: "Follow the guide “Rescue a ZooKeeper”, which names the variables of the commands. Run paxos-playground in {folder}."
            | "请按照指南“Rescue a ZooKeeper”操作，命令中的变量也在其中说明。paxos-playground 在 {folder} 中运行。",
        back_up: "Back up each server into a new folder, and copy the backups into the folder “servers”."
            | "把每台服务器备份到一个新文件夹，再把这些备份复制到文件夹“servers”中。",
        choose: "Read the backups. A pass is only about the files." | "读取这些备份。检查通过只说明文件没有问题。",
        stop_clients: "Restore: the clients must be stopped." | "恢复：客户端必须已经停止。",
        stop_all: "Restore: every server must be stopped. A running one may hold the only whole copy in its memory, and stopping it loses that copy."
            | "恢复：每一台服务器都必须已经停止。仍在运行的服务器，内存中可能有唯一完整的副本，停止它就会丢失这份副本。",
        write_repaired: "Restore: write the repaired folder, and read what it lacks." | "恢复：写出修复好的文件夹，并查看它缺少什么。",
        distribute: "Restore: copy the repaired folder to every server." | "恢复：把修复好的文件夹复制到每一台服务器上。",
        install: "Restore: on every server, set its files aside and put the repaired ones in place."
            | "恢复：在每一台服务器上，把原有文件移到一旁，换上修复好的文件。",
        start_servers: "Restore: start all servers, and wait until each one serves."
            | "恢复：启动所有服务器，等到每一台都开始服务。",
        restart_clients: "Restart every client." | "重启每一个客户端。",
        go_back: "To go back, run this on each server while all are stopped, and start them again."
            | "如需回退，请在所有服务器都已停止时，在每一台上运行这条命令，然后重新启动它们。",
    }
}

catalogue! {
    pub(super) struct RemarkWords {
        blank: "This server is blank: its folder holds no transaction. It still votes in an election." | "这台服务器是空白的：文件夹中没有任何事务。但它在选举中仍会投票。",
        no_logs: "There are no logs, so any changes after {zxid} are missing. If the server has a dataLogDir, open that folder too."
            | "没有日志，因此 {zxid} 之后的修改全都缺失。如果服务器设置了 dataLogDir，请把那个文件夹也一起打开。",
        lost: "{count:1 transaction is|# transactions are} lost: a later leader’s history lacks {range}. A snapshot shows that the cluster had committed up to {zxid} at least, so that leader had lost part of its files."
            | "丢失了 {count} 个事务：后来的领导者的历史中没有 {range}。快照表明集群至少已经提交到 {zxid}，可见那个领导者丢失了部分文件。",
        at_risk: "The other servers could form a quorum without {range}, and would then discard that for good."
            | "其他服务器可能在没有 {range} 的情况下组成法定人数，那样这些事务就会被永久丢弃。",
        used_twice: "The logs use {range} for two different transactions. ZooKeeper applies both."
            | "日志把 {range} 用在了两批不同的事务上。ZooKeeper 会把两批都应用。",
        abandoned: "{name} also holds {range}, but the server went on without them and used their zxids again. They are not part of the history."
            | "{name} 中还有 {range}，但服务器没有读入它们就继续运行，并重新使用了这些 zxid。它们不属于历史。",
        stray: "{name} begins at {zxid} and belongs to another history, so it was left out." | "{name} 从 {zxid} 开始，属于另一段历史，因此没有计入。",
        without_abandoned: "This answer leaves out {range} in {name} of {server}. The server went on without those records, and used their zxids again."
            | "这个结果不包含 {server} 的 {name} 中的 {range}。服务器没有读入这些记录就继续运行，并重新使用了它们的 zxid。",
        without_stray: "This answer leaves out {name} of {server}, which belongs to another history." | "这个结果不包含 {server} 的 {name}，它属于另一段历史。",
        packed: "ZooKeeper cannot read {name} until it is unpacked." | "{name} 解压之后 ZooKeeper 才能读取。",
        twins: "ZooKeeper takes {name} and {other} for the same log. Which one it reads can depend on the order in which the system lists them."
            | "ZooKeeper 把 {name} 和 {other} 当作同一个日志。读取哪一个，可能取决于系统列出文件的顺序。",
        unlisted: "ZooKeeper ignores a file named {name}. It is read here as the file for {zxid}." | "ZooKeeper 会忽略名为 {name} 的文件。这里把它当作 {zxid} 的文件读取。",
        wrong_zxid: "The name {name} does not fit the file’s content. It is read here as the file for {zxid}, but ZooKeeper goes by the name."
            | "{name} 这个名字与文件内容不符。这里把它当作 {zxid} 的文件读取，而 ZooKeeper 只看名字。",
        wrong_extension: "ZooKeeper skips {name}, because its extension does not match how it is packed." | "{name} 的扩展名与它的压缩方式不符，ZooKeeper 会跳过它。",
        missing_acls: "{name} refers to ACLs that it does not hold. A server that starts from it has a missing or a wrong ACL on {count:1 znode|# znodes} (ZOOKEEPER-4689)."
            | "{name} 引用了它自己没有保存的 ACL。从它启动的服务器上，会有 {count} 个 znode 的 ACL 缺失或错误（ZOOKEEPER-4689）。",
        long_data: "{name} has a znode of {size}. ZooKeeper reports “Unreasonable length” unless jute.maxbuffer is raised."
            | "{name} 中有一个 {size} 的 znode。不调大 jute.maxbuffer，ZooKeeper 就会报“Unreasonable length”。",
        unreadable: "Left out, or read only in part ({message}): {paths}" | "未读取或只读取了一部分（{message}）：{paths}",
        other_format: "Left out, because only zip, tar and gzip are read, and no archive within another. Unpack first: {paths}"
            | "未读取：只支持 zip、tar 和 gzip，也不读取压缩包里的压缩包。请先解压：{paths}",
        encrypted: "Left out as encrypted: {paths}" | "已加密，未读取：{paths}",
        not_opened: "Left out unopened, because there are so many files: {paths}" | "文件太多，以下文件没有打开：{paths}",
        not_zookeeper: "Left out, because {count:it is no log or snapshot|they are no logs or snapshots}: {paths}"
            | "以下 {count} 个文件不是日志或快照，未读取：{paths}",
    }
}
