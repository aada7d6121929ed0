//! Texts for gestures, hover tips and lecture mode.

use super::fill::catalogue;

catalogue! {
    /// Feedback during a gesture, and the list of gestures in the help.
    pub struct GestureWords {
        pull: "Drag the message off its link to drop it" | "把消息拖离链路即可丢弃",
        will_drop: "Let go to drop {message}" | "松开即丢弃 {message}",
        circle: "Circle some servers to cut them off from the rest" | "圈住部分服务器，把它们与其余服务器隔开",
        will_partition: "Let go to cut off {nodes}" | "松开即隔开 {nodes}",
        will_heal: "Let go to heal every link" | "松开即恢复所有链路",
        done: "Done: {command}." | "已执行：{command}。",
        undo: "Undo this" | "撤销此操作",
        deliver_and_crash: "Deliver, crash before the answer" | "送达，并在答复前崩溃",
        copy_link: "Copy link to this moment" | "复制此刻的链接",
        progress_not_kept: "Your progress lasts only until you leave this page, because the browser’s storage is full or switched off." | "浏览器存储已满或已禁用，一离开本页，学习进度就会丢失。",
        link_copied: "Link copied. It opens this run at t = {moment}." | "链接已复制，打开后会停在 t = {moment}。",
        run_both: "Run both side by side" | "并排对比运行",
        run_both_about: "Compare two runs: “{mistake}” is on in one and off in the other." | "并排运行会对比启用和不启用“{mistake}”的结果。",
        run_both_needs: "Switch on a mistake to compare the run with and without it." | "先启用一个错误，才能对比有无该错误的运行。",
        help: "Mouse and touch" | "鼠标与触摸",
        drag: "Drag" | "拖动",
        drag_message: "Pull a message off its link to drop it" | "把消息拖离链路即可丢弃",
        drag_diagram: "In the flow: delay a message, move a command, or scroll" | "在消息流图中：延迟消息、移动命令或滚动",
        lasso: "Lasso" | "圈选",
        lasso_does: "Circle servers to partition them, or all servers to heal. On a touch screen, start sideways or press and hold first." | "圈住部分服务器形成分区，全部圈住则恢复。触摸时请先横向划动或长按。",
        right_click: "Right-click" | "右键",
        right_click_does: "Open the menu of a server, message or link" | "打开服务器、消息或链路的菜单",
        hover: "Hover" | "悬停",
        hover_does: "See what caused a message or a server’s last step" | "查看消息或服务器上一步的起因",
        cancel: "Cancel a drag or lasso" | "取消拖动或圈选",
    }
}

catalogue! {
    /// Sentences that connect a cause to its effect.
    pub struct CauseWords {
        sent: "{node} sent {message} to {to} because it {cause}." | "{node} {cause}，因此向 {to} 发送了 {message}。",
        sent_at: "{node} sent {message} to {to} at t = {tick}." | "{node} 在 t = {tick} 向 {to} 发送了 {message}。",
        copy: "This is a duplicate of {message}, which {node} sent to {to}." | "这是 {node} 发给 {to} 的 {message} 的副本。",
        step: "At t = {tick}, {node} {cause}." | "t = {tick} 时，{node} {cause}。",
        at: "At t = {tick}: {effect}" | "t = {tick} 时：{effect}",
        received: "received {message} from {from}" | "收到了 {from} 发来的 {message}",
        asked: "was given the request “{value}”" | "接到了请求“{value}”",
        fired: "was woken by its timer" | "的定时器到期",
        noticed: "lost its connection to {peer}" | "与 {peer} 的连接断开",
        restarted: "restarted" | "重启了",
    }
}

catalogue! {
    /// The controls of lecture mode.
    pub struct LectureWords {
        name: "Lecture mode" | "演示模式",
        toggle: "Start or leave lecture mode" | "进入或退出演示模式",
        captions: "Previous or next caption" | "上一条或下一条解说",
        previous: "Previous caption (Page Up)" | "上一条解说（Page Up）",
        next: "Next caption (Page Down)" | "下一条解说（Page Down）",
        black: "Black screen" | "黑屏",
        show: "Show the picture again" | "恢复显示画面",
        leave: "Leave lecture mode (Esc)" | "退出演示模式（Esc）",
    }
}

catalogue! {
    pub struct MomentLabels {
        menu: "This moment" | "此刻",
    }
}
