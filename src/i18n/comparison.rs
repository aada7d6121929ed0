//! Texts for comparison runs.

use super::Lang;
use super::fill::catalogue;

catalogue! {
    /// The names of the two runs, and descriptions of their differences.
    pub struct ComparisonLabels {
        with: "With “{mistake}”" | "含“{mistake}”",
        without: "Without “{mistake}”" | "不含“{mistake}”",
        look: "Why, diagram and keys are about this run" | "“为什么”、时空图与按键都针对这次运行",
        both: "Both runs" | "两次运行",
        about: "About: {name}" | "所示运行：{name}",
        same: "Two runs of one script, on one clock. So far they have done the same." | "同一剧本、同一时钟下的两次运行。到目前为止，两侧的行为相同。",
        same_commands: "Two runs of one script, on one clock. As far as both have come, they have done the same commands." | "同一剧本、同一时钟下的两次运行。在双方都已执行到的范围内，命令相同。",
        commands: "They part at t = {tick}. Command number {number} is {one} under {name}, but {two} under {other}." | "两侧从 t = {tick} 起不同。{name} 一侧的第 {number} 条命令是 {one}，{other} 一侧却是 {two}。",
        lost: "They part at t = {tick}. Under {name} this was done by then: {one}. Under {other} no server’s disk had it any more." | "两侧从 t = {tick} 起不同。{name} 一侧当时已执行 {one}；{other} 一侧，却已没有任何服务器的磁盘上还有它。",
        unanswered: "They differ now. Under {name} {client} has its answer to this: {one}. Under {other} it has asked more than once, and still waits." | "此刻两侧不同。{name} 一侧，{client} 已得到 {one} 的答复；{other} 一侧，它已问过不止一次，仍在等待。",
        events: "They part at t = {tick}. {name}: {one} {other}: {two}" | "两侧从 t = {tick} 起不同。{name}：{one}{other}：{two}",
        nothing: "Nothing happens then." | "此时什么也没有发生。",
        no_messages: "Two runs share one script here, and a message, a timer or a connection of one is none of the other’s. Act on nodes and links instead." | "这里两次运行共用一个剧本，一次运行中的消息、定时器和连接，在另一次运行中并不存在。请改为操作节点和链路。",
    }
}

/// Returns the label for a caption that applies to both runs.
#[inline(never)]
pub fn both_runs(lang: Lang) -> &'static str {
    ComparisonLabels::of(lang).both
}

/// Explains why a command cannot name a message when two protocols are compared.
#[inline(never)]
pub fn no_messages(lang: Lang) -> &'static str {
    ComparisonLabels::of(lang).no_messages
}
