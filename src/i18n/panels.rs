//! Texts for pop-up panels and notifications.

use super::fill::catalogue;

catalogue! {
    /// Settings, branches, faults, and notices.
    pub struct PanelWords {
        language: "Language" | "语言",
        theme: "Theme" | "主题",
        theme_auto: "Auto" | "自动",
        theme_light: "Light" | "浅色",
        theme_dark: "Dark" | "深色",
        pause_at_captions: "Pause at captions" | "出现解说时暂停",
        keys: "Keys" | "快捷键",
        branch: "Branch {number}" | "分支 {number}",
        branch_first: "The first run" | "最初的运行",
        branch_from: "leaves {parent} at t = {moment}" | "于 t = {moment} 从 {parent} 分出",
        branch_reaches: "up to t = {moment}" | "到 t = {moment} 为止",
        faults_about: "For messages sent from now on." | "对此后发出的消息生效。",
        loss: "Loss" | "丢失率",
        duplication: "Duplication" | "重复率",
        latency_low: "Latency, at least" | "延迟下限",
        latency_high: "Latency, at most" | "延迟上限",
        percent: "%" | "%",
        ticks: "ticks" | "拍",
        heal_all: "Heal all links" | "恢复所有链路",
        nothing_cut: "No link is cut." | "没有链路被切断。",
        cut_count: "{count:1 directed link is|# directed links are} cut." | "有 {count} 条单向链路被切断。",
        seed_is: "Seed {seed}" | "种子 {seed}",
        undone: "Taken back: {command}." | "已撤销：{command}。",
        redone: "Given again: {command}." | "已重做：{command}。",
        branched: "You changed the past: this is a new branch. The old future is kept under “Branches”." | "你改变了过去：这是一个新分支。原来的未来仍保留在“分支”中。",
        nothing_due: "Nothing is due any more: no message is moving, no timer is running. Try a command." | "不会再发生什么：没有消息在途，也没有定时器在计时。可以试着下达一条命令。",
        nothing_commanded: "In this run nothing moves unless commanded, and its commands are all done. Select a message or a node." | "在此次运行中，没有命令就什么都不会发生，而命令已全部执行完。请选择一条消息或一个节点。",
        checked: "A check has come to its end." | "一项检查已经结束。",
        see_checks: "See what it found" | "查看结果",
        opened: "Opened “{title}”." | "已打开“{title}”。",
        go_back: "Back to the run before" | "回到之前的运行",
        file_several: "Drop one file at a time." | "请一次只拖入一个文件。",
        file_too_large: "The file was not opened: it is larger than {count} MB." | "文件未打开：它超过了 {count} MB。",
        file_no_text: "The file could not be read as text. Drop a .paxos or Markdown file saved as UTF-8." | "无法将此文件作为文本读取。请拖入以 UTF-8 保存的 .paxos 或 Markdown 文件。",
        not_kept_browser: "This browser keeps nothing over a reload here. Use “Share” to keep the run." | "此浏览器在这里无法保存内容，重新加载后会丢失。请用“分享”保存此次运行。",
        not_kept_full: "The browser’s storage is full: this run will not survive a reload. Use “Share” to keep it." | "浏览器存储空间已满：重新加载后此次运行会丢失。请用“分享”保存。",
        not_kept_large: "This run has grown too large to be kept over a reload. Use “Share” to save it as a file." | "此次运行太大，无法在重新加载后保留。请用“分享”存为文件。",
    }
}
