//! Texts that people read before the WebAssembly has arrived. The build reads this file, and writes them into the HTML
//! files (`crates/xtask/src/site/texts.rs`).

#![allow(dead_code, reason = "only the catalogue's test compiles these texts")]

use super::fill::catalogue;

catalogue! {
    struct HtmlWords {
        headline: "How do computers agree?" | "多台计算机如何达成一致？",
        lead: "Messages get lost and servers crash, yet every client must get the same answer. Watch how Paxos, Raft and ZooKeeper manage it, then try to break them."
            | "消息会丢失，服务器会崩溃，但每个客户端都必须得到同一个答案。看看 Paxos、Raft 和 ZooKeeper 如何做到，再试着让它们出错。",
        resume_about: "Pick up where you left off." | "从上次停下的地方接着学。",
        play_about: "A running cluster. Drop messages, crash servers and rewind time." | "一个正在运行的集群：丢弃消息、让服务器崩溃、回到过去。",
        story: "Or watch a guided story" | "或者看一段带解说的示例",
        last_run: "Or open your last run" | "或者打开你上次的运行",
        dare: "Can you make three computers disagree?" | "你能让三台计算机产生分歧吗？",
        dare_about: "A puzzle. You deliver every message, and you may wipe one disk." | "一道谜题：每条消息都由你投递，你还可以清空一块磁盘。",
        article: "How ZooKeeper keeps its copies equal" | "ZooKeeper 如何让副本保持一致",
        article_about: "A ten-minute read." | "十分钟读完。",
        plan_about: "See which outages your layout survives." | "看看你的部署方案能扛住哪些故障。",
        loading: "Loading …" | "正在加载……",
        slow: "This is taking a while. Please check your connection, then reload the page." | "加载时间过长。请检查网络连接，然后重新加载页面。",
        offline: "Part of the page could not be downloaded. Your run is kept. Please check your connection."
            | "页面的一部分未能下载。你的运行仍然保留。请检查网络连接。",
        retry: "Retry" | "重试",
        hide: "Hide" | "隐藏",
        outdated: "The site was updated. Reload the page to continue." | "网站已更新。请重新加载页面后继续。",
        reload: "Reload" | "重新加载",
        from_file: "Browsers don’t run this page straight from a file. Put its folder on a web server, or run “python3 -m http.server” in the folder and open localhost:8000."
            | "浏览器不允许直接从文件运行此页面。请把它所在的文件夹放到网页服务器上，或在该文件夹中运行“python3 -m http.server”，再打开 localhost:8000。",
        in_sandbox: "This frame cannot load. Either add “allow-same-origin” to its sandbox, or have the playground’s server send “Access-Control-Allow-Origin: *”."
            | "此 iframe 无法加载：它的 sandbox 没有 “allow-same-origin”，而 Playground 所在的服务器也没有发送 “Access-Control-Allow-Origin: *”。两者至少需要满足一项。",
    }
}
