//! Texts of an embedded playground.

use super::fill::catalogue;

catalogue! {
    pub struct FrameWords {
        introduction: "{protocol} on {count:1 server|# servers}." | "{protocol}，{count} 台服务器。",
        press_play: "Press Play to follow every message." | "点击“播放”，观察每一条消息。",
        views: "View" | "视图",
        tree: "Tree" | "节点树",
        more: "More" | "更多",
        again: "Again" | "重播",
        skip: "Skip" | "跳过",
        authors_run: "This is the author’s run." | "现在显示的是作者的运行。",
        own_run: "Back to yours" | "回到你的运行",
        on_stage: "Pick below or in the picture." | "在下方或图中选择。",
    }
}
