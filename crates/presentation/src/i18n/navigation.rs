//! Texts for finding things: the protocol switch, the gallery's search, and the options that Check folds away.

use super::fill::catalogue;

catalogue! {
    pub struct NavigationWords {
        protocol: "Protocol on the stage" | "图中的协议",
        switch_to: "Switch to {protocol}" | "切换到 {protocol}",
        search: "Search the scenarios" | "搜索场景",
        found: "{count:No scenario matches.|1 scenario matches.|# scenarios match.}" | "{count:没有匹配的场景。|找到 1 个场景。|找到 # 个场景。}",
        more: "More: bounds, random runs and your guess" | "更多：搜索范围、随机运行和你的猜测",
    }
}

catalogue! {
    pub struct LiveWords {
        title: "A live cluster" | "运行中的集群",
        waits: "The cluster starts with your first action." | "你一操作，集群就开始运行。",
        try_this: "Try this:" | "试一试：",
        crash_leader: "Crash the leader" | "让领导者崩溃",
        crash: "Crash {node}" | "让 {node} 崩溃",
        restart: "Restart {node}" | "重启 {node}",
        propose: "Let {node} propose “{value}”" | "让 {node} 提议“{value}”",
        request: "Let {node} send “{value}”" | "让 {node} 发送“{value}”",
        chosen: "“{value}” is chosen. Paxos decides only once, so no later proposal can change that." | "“{value}”已被选定。Paxos 只做一次决定，之后的任何提案都改变不了它。",
        rewind: "Go back, and crash n1" | "回到过去，让 n1 崩溃",
        again: "Start again" | "重新开始",
        story: "Guided story" | "带解说的示例",
        resting: "The cluster has run by itself for a long time, so it has paused." | "集群已经自行运行了很久，所以暂停了。",
        go_on: "Keep running" | "继续运行",
        reply_needs_play: "The request is sent. Its reply waits for the run to go on: press Play." | "请求已发出。运行继续之后才会有答复：请按“播放”。",
        reply_needs_delivery: "The request is sent. Its reply waits for you to deliver the messages." | "请求已发出。要等你送达这些消息，才会有答复。",
        no_leader: "no server leads now" | "目前没有领导者",
    }
}
