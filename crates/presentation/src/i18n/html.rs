//! Texts that people read before the WebAssembly has arrived. The build reads this file, and writes them into the HTML
//! files (`crates/xtask/src/site/texts.rs`).

#![allow(dead_code, reason = "only the catalogue's test compiles these texts")]

use super::fill::catalogue;

catalogue! {
    struct HtmlWords {
        headline: "How do computers agree?" | "多台计算机如何达成一致？",
        lead: "Messages get lost and servers crash. See how Paxos, Raft and ZooKeeper cope, then try to break them."
            | "消息会丢失，服务器会崩溃。看看 Paxos、Raft 和 ZooKeeper 如何应对，再试着让它们出错。",
        wins_drop: " wins. Drop one message so that " | " 获胜了。丢弃一条消息，让 ",
        wins: " wins." | " 获胜。",
        reading: "Each row is a server, and each arrow is a message. Time runs to the right. Pick an arrow."
            | "每一行是一台服务器，每个箭头是一条消息，时间向右流逝。请选一个箭头。",
        first_wants: "n1 wants " | "n1 想要 ",
        second_wants: "n3 wants " | "n3 想要 ",
        has_two: " wins with 2 of 3 votes" | " 以 3 票中的 2 票获胜",
        votes: "votes for blue" | "投票给 blue",
        gives_in: "gives in" | "让步",
        resume_about: "Pick up where you left off." | "从上次停下的地方接着学。",
        play_about: "A running cluster to break." | "一个正在运行的集群，随你折腾。",
        all_puzzles: "All puzzles" | "全部谜题",
        story: "A guided story" | "带解说的示例",
        last_run: "Your last run" | "你上次的运行",
        article: "How ZooKeeper keeps its copies equal" | "ZooKeeper 如何让副本保持一致",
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
