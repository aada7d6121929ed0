//! Texts for embedding and exporting a run.

use super::fill::catalogue;

catalogue! {
    pub struct SharingWords {
        colours: "Theme" | "主题",
        language: "Language" | "语言",
        as_reader: "Reader’s setting" | "跟随读者设置",
        controls: "Controls" | "控件",
        controls_full: "All" | "全部",
        controls_min: "Playback only" | "仅播放",
        controls_none: "None" | "无",
        height: "Height in pixels" | "高度（像素）",
        sandbox: "In a sandbox" | "放入沙箱",
        sandbox_needs: "A sandboxed frame has no origin of its own. The playground’s server must send “Access-Control-Allow-Origin: *”, and browsers may download its files again on every visit." | "沙箱中的 iframe 没有自己的源（origin）。Playground 所在的服务器必须发送 “Access-Control-Allow-Origin: *”，而且每次访问时浏览器可能都要重新获取文件。",
        preview: "Preview" | "预览",
        formats: "In another format" | "其他格式",
        format: "Format" | "格式",
        up_to_here: "Diagrams and logs stop at this moment, t = {moment}." | "图和日志都截至此刻（t = {moment}）。",
        format_stage: "Picture of this moment (SVG)" | "当前画面（SVG）",
        format_diagram: "Space-time diagram (SVG)" | "时空图（SVG）",
        format_animation: "Animation (SVG)" | "动画（SVG）",
        format_mermaid: "Sequence diagram for Mermaid" | "Mermaid 时序图",
        format_plantuml: "Sequence diagram for PlantUML" | "PlantUML 时序图",
        format_shiviz: "Log for ShiViz" | "ShiViz 日志",
        format_json: "Events as JSON" | "事件（JSON）",
        format_tla: "Model for TLA+" | "TLA+ 模型",
        format_tla_cfg: "TLC configuration for the model" | "该模型的 TLC 配置",
        write: "Generate" | "生成",
        save_png: "Save as a PNG" | "存为 PNG",
    }
}

#[cfg(feature = "page")]
catalogue! {
    pub(crate) struct ShareWords {
        embed: "Embed" | "嵌入",
        picture: "Picture" | "图片",
        file: "File" | "文件",
        copy_link: "Copy link" | "复制链接",
        copy_students_link: "Copy link for students" | "复制学生链接",
        students_link: "Link for students" | "学生链接",
        students_about: "From the start, without your answers, moves or solutions." | "从头开始，不含你的作答、操作和参考解法。",
        own_link: "Link to your run" | "你的运行的链接",
        own_link_about: "With your answers and moves." | "包含你的作答和操作。",
        own_run: "Your run" | "你的运行",
        for_students: "For students" | "给学生",
        scan: "Scan to open" | "扫码打开",
        scan_about: "For a slide or a lecture hall." | "适合幻灯片或课堂投影。",
        no_code: "A QR code holds {count} characters, and this link is longer." | "二维码最多容纳 {count} 个字符，这个链接太长了。",
        code: "QR code" | "二维码",
        show_large: "Show large" | "全屏显示",
        holds: "Holds" | "包含",
        html_frame: "HTML frame" | "HTML 框架",
        markdown_link: "Markdown link" | "Markdown 链接",
        copy_markdown: "Copy Markdown link" | "复制 Markdown 链接",
        markdown_about: "Readers see a link titled “{title}”." | "读者会看到标题为“{title}”的链接。",
        plays: "Plays" | "播放",
        on_click: "On click" | "点击后",
        at_once: "At once" | "自动",
        in_a_loop: "In a loop" | "循环",
        copy_embed: "Copy embed code" | "复制嵌入代码",
        more: "More options" | "更多选项",
        shows: "Shows" | "内容",
        stage: "Stage" | "当前画面",
        diagram: "Diagram" | "时空图",
        animation: "Animation" | "动画",
        save_picture: "Save picture" | "保存图片",
    }
}
