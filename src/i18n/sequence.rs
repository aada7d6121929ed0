//! Texts for sequence diagrams.

use super::fill::catalogue;

catalogue! {
    /// Notes about messages and nodes. Both languages name messages and commands in scenario syntax.
    pub struct SequenceWords {
        reports: "{label}, reports {ballot} “{value}”" | "{label}，报告 {ballot} “{value}”",
        has_promised: "{label}, has promised {ballot}" | "{label}，已承诺 {ballot}",
        copy: " (copy)" | "（副本）",
        no_op: "no-op" | "空操作",
        chosen: "“{value}” is chosen" | "“{value}”被选定",
        chosen_in: "slot {slot}: “{value}” is chosen" | "槽位 {slot}：“{value}”被选定",
        broken: "{property} is broken" | "{property} 被破坏",
        altered: "{label} is altered on its way" | "{label} 在途中被篡改",
        connection_breaks: "the connection breaks" | "连接断开",
        crashes_midway: "crashes in the middle of this step" | "在这一步中途崩溃",
        asks: "asks for “{value}”" | "请求“{value}”",
        proposes: "proposes “{value}”" | "提出“{value}”",
        notices: "its connection with {peer} is gone" | "与 {peer} 的连接已断开",
        stands_still: "stands still until {tick}" | "暂停，直到第 {tick} 拍",
        goes_on: "goes on" | "继续",
        crashes: "crashes" | "崩溃",
        restarts: "restarts" | "重启",
        restarts_wiped: "restarts with a wiped disk" | "清空磁盘后重启",
        no_answers: "has waited long enough for answers" | "等待回答超时",
        backed_off: "has backed off long enough" | "退避结束",
        no_leader: "has waited long enough for a leader" | "等待领导者超时",
        lease_round: "its round of the lease ends" | "本轮租约到期",
        server_silent: "hears nothing of its server" | "收不到服务器的消息",
        session_of: "the session of {client} ends" | "{client} 的会话结束",
        session: "a session ends" | "一个会话结束",
    }
}
