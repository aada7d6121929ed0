//! Texts for finding things: the protocol switch, the gallery's search, and the options that Check folds away.

use super::fill::catalogue;

catalogue! {
    pub struct NavigationWords {
        protocol: "{protocol} {servers}: protocols and new runs" | "{protocol} {servers}：协议与新建运行",
        switch_to: "Switch to {protocol}" | "切换到 {protocol}",
        servers: "{count:1 server|# servers}" | "{count} 台服务器",
        acceptors: "{count:1 acceptor|# acceptors}" | "{count} 个接受者",
        cluster_size: "Servers" | "服务器数量",
        give_up: "Clients give up, and do not retry" | "客户端超时即放弃，不重发",
        pictures: "What to show" | "显示内容",
        both: "Both" | "两者",
        strip: "Explanation" | "解说",
        history: "Redo and branches" | "重做与分支",
        make_puzzle: "Drop a message so that the other value is chosen. Then press Share, and Puzzle." | "丢弃一条消息，让另一个值被选定。然后按“分享”，再按“谜题”。",
        ask_why: "This step" | "这一步",
        examples: "Examples" | "示例",
        search: "Search the examples" | "搜索示例",
        found: "{count:No example matches.|1 example matches.|# examples match.}" | "{count:没有匹配的示例。|找到 1 个示例。|找到 # 个示例。}",
        more: "More: bounds, random runs and your guess" | "更多：搜索范围、随机运行和你的猜测",
    }
}

catalogue! {
    /// The name of *Tools*, and one line for each of its items.
    pub struct ToolsMenuWords {
        tools: "Tools" | "工具",
        faults: "Lose, double or slow down messages." | "让消息丢失、重复或变慢。",
        lab: "Switch on a well-known mistake." | "启用一个经典错误。",
        check: "Try every schedule, or random faults." | "穷举调度，或随机制造故障。",
        scenario: "This run as text, with your captions." | "这次运行的文本，可以加上解说。",
        code: "Write your own server in JavaScript." | "用 JavaScript 自己写服务器。",
        lecture: "Large type for a projector." | "适合投影的大字号。",
    }
}

catalogue! {
    pub struct OperateWords {
        operate: "Operate" | "运维",
        plan: "Plan a cluster" | "规划集群",
        files: "ZooKeeper’s files" | "ZooKeeper 的文件",
    }
}

catalogue! {
    pub struct GreetingWords {
        proposed: "let {node} propose “{value}”" | "让 {node} 提议“{value}”",
        sent: "let {node} send “{value}”" | "让 {node} 发送“{value}”",
        after_edit: "After the link’s sender {deed}" | "分享者{deed} 之后",
        linked: "This run was shared as a link." | "这次运行来自分享的链接。",
        watch: "Watch from the start" | "从头观看",
    }
}

catalogue! {
    pub struct LiveWords {
        title: "A live cluster" | "运行中的集群",
        waits: "{count} servers must agree on one value. Nothing happens until you propose one." | "{count} 台服务器要商定一个值。你不提议，就什么都不会发生。",
        offer: "Propose {value}" | "提议 {value}",
        before_choice: "Paused just before “{value}” is chosen. Propose “{rival}” now for a duel, or press Play." | "已暂停：“{value}”眼看就要被选定。现在提议“{rival}”来场对决，或按“播放”继续。",
        won: "“{value}” is chosen. Could the loss of one message have changed that? Try the arrows in the flow." | "“{value}”已被选定。丢一条消息，结果会变吗？点点消息流图里的箭头试试。",
        won_among_many: "“{value}” is chosen. How many lost messages would have changed that? Try the arrows in the flow." | "“{value}”已被选定。要丢几条消息，结果才会变？点点消息流图里的箭头试试。",
        ready: "The servers have elected a leader. Send a request, or crash a server." | "领导者选出来了。发个请求，或者让一台服务器崩溃。",
        turned: "“{value}” is chosen, because of one lost message. With that message, “{rival}” would have been chosen." | "“{value}”被选定，只因丢了一条消息。要是没丢，选定的就是“{rival}”。",
        too_late: "“{value}” comes too late. “{chosen}” is already chosen, and every later ballot must carry that value." | "“{value}”来得太晚。“{chosen}”已被选定，之后的每个提案都必须沿用这个值。",
        earlier: "Propose it earlier" | "提早提议",
        crash_leader: "Crash the leader" | "让领导者崩溃",
        restart: "Restart {node}" | "重启 {node}",
        request: "Let {node} send “{value}”" | "让 {node} 发送“{value}”",
        chosen: "“{value}” is chosen. Paxos decides only once, so no later proposal can change that." | "“{value}”已被选定。Paxos 只决定一次，之后再怎么提议也改不了。",
        again: "New run" | "新建运行",
        story: "Guided story" | "带解说的示例",
        story_about: "{protocol}, one caption at a time." | "跟着解说一步步看 {protocol}。",
        resting: "The cluster has run by itself for a long time, so it has paused." | "集群自己运行了很久，先暂停了。",
        go_on: "Keep running" | "继续运行",
        reply_needs_play: "The request is sent. Its reply waits for the run to go on: press Play." | "请求已发出。按“播放”继续运行，才会有答复。",
        reply_needs_delivery: "The request is sent. Its reply waits for you to deliver the messages." | "请求已发出。要等你送达这些消息，才会有答复。",
        no_leader: "no server leads now" | "目前没有领导者",
    }
}
