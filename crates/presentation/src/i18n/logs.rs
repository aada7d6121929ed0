//! Texts for the logs beside the flow, its phases, its connections and its sessions.

use super::fill::catalogue;

catalogue! {
    pub struct LogPanelWords {
        title: "Logs at tick {tick}" | "第 {tick} 拍的日志",
        first_slot: "slot {slot}" | "槽位 {slot}",
        committed: "committed" | "已提交",
        stored: "stored" | "已存储",
        applied: "applied" | "已执行",
        key: "Hollow: stored. Band: committed. Filled: applied. Struck: overwritten." | "空心：已存储。底纹：已提交。实底：已执行。划掉：已被覆盖。",
        terms: "Number: term. Grey: no-op." | "数字：任期。灰色：空操作。",
        ballots: "Number: ballot. Grey: no-op." | "数字：提案编号。灰色：空操作。",
        zxids: "Number: zxid (epoch:count)." | "数字：zxid（纪元:计数）。",
        votes: "votes" | "投票",
        waits_for: "waits for" | "等待",
        open_step: "Show this step in the flow" | "在消息流图中查看这一步",
        all_steps: "All steps" | "全部步骤",
    }
}

catalogue! {
    pub struct PhaseWords {
        no_leader: "no leader" | "没有领导者",
        new_leader: "new leader" | "新领导者",
        election: "election" | "选举",
        discovery: "discovery" | "发现",
        synchronization: "synchronization" | "同步",
        synchronization_briefly: "sync" | "同步",
        broadcast: "broadcast" | "广播",
        replication: "replication" | "复制",
        prepare: "prepare" | "准备",
        accept: "accept" | "接受",
        wins: "{node} wins" | "{node} 当选",
        accepts_epoch: "a quorum accepts {node}’s epoch" | "{node} 的新纪元 获得通过",
        has_history: "a quorum has {node}’s history" | "{node} 的历史 已同步",
        messages: "{count:1 message|# messages}" | "{count} 条消息",
        click_to_open: "Click to see its messages" | "点击查看其中的消息",
    }
}

catalogue! {
    pub struct PeerWords {
        votes_for: "votes for" | "投给",
        synchronizes: "syncs epoch" | "同步 纪元",
        vote: "vote" | "投给",
        vote_in_epoch: "vote (epoch {epoch})" | "（纪元 {epoch}）投给",
        with_last: "{kind}, last" | "{kind}，末条",
        leader_is: "leader is" | "领导者是",
        connection: "connection to {peer}" | "与 {peer} 的连接",
        broken: "broken" | "已断开",
        session: "session" | "会话",
        session_owns: "session, owns" | "会话，拥有",
        disconnected: "disconnected" | "已断开",
        still_alive: "disconnected, still alive" | "已断开，会话仍有效",
        expired: "expired, but {client} has not been told" | "已过期，但 {client} 还不知道",
        expired_briefly: "over" | "过期",
        ephemeral: "ephemeral, owned by" | "临时节点，属于",
        exists: "exists" | "存在",
        shortage: "has {have}, needs {need}" | "只有 {have}，需要 {need}",
        no_answer: "no answer arrives" | "答复没有送到",
        is_down: "is down" | "已停机",
        is_paused: "is paused" | "已暂停",
        is_cut_off: "is cut off" | "被隔离",
        watches: "{client} watches" | "{client} 监视",
    }
}
