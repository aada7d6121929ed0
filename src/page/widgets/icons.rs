//! Inline SVG icons. Text symbols such as arrows vary too much between fonts.

use yew::{Html, html};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Icon {
    Start,
    Back,
    Play,
    Pause,
    Step,
    End,
    Replay,
    Undo,
    Redo,
    Down,
    List,
    Branch,
    Bolt,
    Close,
    Check,
    Cross,
    Warning,
    Dice,
    Arrow,
    Plus,
    Scissors,
    Bin,
    Link,
    Code,
    Picture,
    Save,
    Students,
    Large,
    Outside,
    Document,
    Question,
    More,
    Flask,
    Search,
    Cluster,
    Split,
    Flow,
    Piece,
    Book,
    Cards,
    Flag,
    Waves,
    Shield,
    Slides,
    Toolbox,
    Share,
    Bulb,
}

impl Icon {
    fn path(self) -> &'static str {
        match self {
            Icon::Bulb => "M6 11.5c0-2-2-2.5-2-5.5a4 4 0 0 1 8 0c0 3-2 3.5-2 5.5zM6.5 14h3",
            Icon::Start => "M4 3v10M13 3 6.5 8l6.5 5z",
            Icon::Back => "M11.5 3 5 8l6.5 5z",
            Icon::Play => "M4.5 2.5 13 8l-8.5 5.5z",
            Icon::Pause => "M5 3v10M11 3v10",
            Icon::Step => "M4 3l6.5 5L4 13zM12.5 3v10",
            Icon::End => "M12 3v10M3 3l6.5 5L3 13z",
            Icon::Replay => "M2.5 2.5V6H6M3 6a5.3 5.3 0 1 1 0 4",
            Icon::Undo => "M6 3 2.5 6.5 6 10M3 6.5h6.5a3.5 3.5 0 0 1 0 7H7",
            Icon::Redo => "M10 3l3.5 3.5L10 10M13 6.5H6.5a3.5 3.5 0 0 0 0 7H9",
            Icon::Down => "M4 6l4 4 4-4",
            Icon::List => "M2.5 4h.01M2.5 8h.01M2.5 12h.01M6 4h8M6 8h8M6 12h8",
            Icon::Branch => "M4 2v12M4 9c5 0 7-1 7-5.5M8.5 5.5 11 3l2.5 2.5",
            Icon::Bolt => "M9 1.5 3.5 9H8l-1 5.5L12.5 7H8z",
            Icon::Close => "M3.5 3.5l9 9M12.5 3.5l-9 9",
            Icon::Check => "M3 8.5 6.5 12 13 4.5",
            Icon::Cross => "M4 4l8 8M12 4l-8 8",
            Icon::Warning => "M8 2l6.5 12h-13zM8 6.5v3M8 11.8h.01",
            Icon::Dice => "M3 3h10v10H3zM6 6h.01M10 6h.01M8 8h.01M6 10h.01M10 10h.01",
            Icon::Arrow => "M2.5 8h11M9.5 4l4 4-4 4",
            Icon::Plus => {
                "M8 5.3v5.4M5.3 8h5.4M5 2.5h6A2.5 2.5 0 0 1 13.5 5v6a2.5 2.5 0 0 1-2.5 2.5H5A2.5 2.5 0 0 1 2.5 11V5A2.5 2.5 0 0 1 5 2.5z"
            }
            Icon::Scissors => {
                "M5.6 10 12 2.4M10.4 10 4 2.4M4.4 9.6a2 2 0 1 0 0 4 2 2 0 0 0 0-4zM11.6 9.6a2 2 0 1 0 0 4 2 2 0 0 0 0-4z"
            }
            Icon::Bin => "M3 4.8h10M6.4 4.8v-2h3.2v2M4.4 4.8l.6 8.4h6l.6-8.4M6.8 7.4v3.4M9.2 7.4v3.4",
            Icon::Link => {
                "M6.8 9.2a2.6 2.6 0 0 0 3.7 0l2.2-2.2A2.6 2.6 0 0 0 9 3.3l-.7.7M9.2 6.8a2.6 2.6 0 0 0-3.7 0L3.3 9A2.6 2.6 0 0 0 7 12.7l.7-.7"
            }
            Icon::Code => "M5.6 4.8 2.4 8l3.2 3.2M10.4 4.8 13.6 8l-3.2 3.2",
            Icon::Picture => "M2.4 3.2h11.2v9.6H2.4zM2.4 10.8 6 7.2l3.2 3.2 1.6-1.6 2.8 2.8M10.4 5.8v.1",
            Icon::Save => "M8 2.4V10M5.2 7.6 8 10.4l2.8-2.8M3.2 13.2h9.6",
            Icon::Students => "M1.6 6.4 8 3.2l6.4 3.2L8 9.6zM4.4 8v3.2c2 1.8 5.2 1.8 7.2 0V8",
            Icon::Outside => "M6.5 3.5h-3v9h9v-3M9.5 2.5h4v4M13.5 2.5 8 8",
            Icon::Document => "M4 2h5.5l3 3v9H4zM6.3 8h4M6.3 11h4",
            Icon::Question => "M8 1.8a6.2 6.2 0 1 0 .01 0zM6.2 6.4a1.8 1.8 0 1 1 2.6 1.6c-.5.3-.8.6-.8 1.2M8 11.3h.01",
            Icon::Flask => {
                "M5.8 2.2h4.4M6.6 2.2v4L2.9 12.6a.9.9 0 0 0 .8 1.3h8.6a.9.9 0 0 0 .8-1.3L9.4 6.2v-4M4.6 10h6.8"
            }
            Icon::Search => "M7 2.2a4.8 4.8 0 1 0 .01 0zM10.6 10.6 14 14",
            Icon::Cluster => {
                "M8 2.4a1.6 1.6 0 1 0 .01 0zM3.4 10.4a1.6 1.6 0 1 0 .01 0zM12.6 10.4a1.6 1.6 0 1 0 .01 0zM7.2 5.4l-3 5.2M8.8 5.4l3 5.2M5 12h6"
            }
            Icon::Split => "M2.8 3h10.4v10H2.8zM2.8 8.6h10.4",
            Icon::Flow => "M2.5 3h11M2.5 13h11M4.5 3 8 13l3.5-10",
            Icon::Piece => {
                "M3.2 5.2H6c-1.2-3.8 4.4-3.8 3.2 0H12V8c3.2-1 3.2 3.4 0 2.4v3.2H3.2v-3.2c3.2 1 3.2-3.4 0-2.4z"
            }
            Icon::Book => {
                "M8 4.4C6.4 3.2 4.4 3 2.4 3.4v8.8c2-.3 4-.2 5.6 1 1.6-1.2 3.6-1.3 5.6-1V3.4c-2-.4-4-.2-5.6 1zv8.8"
            }
            Icon::Cards => "M2.8 5.6h8v7.6h-8zM5.2 3.2h8v7.6",
            Icon::Flag => "M4 14V2.5h8.5L10.5 5.5l2 3H4",
            Icon::Waves => "M2 8h2.4L6 3.6l3.2 8.8L10.8 8H12M14 8h.01",
            Icon::Shield => "M8 2l5 1.8V8c0 3-2.2 5-5 6-2.8-1-5-3-5-6V3.8zM5.8 8l1.6 1.6 2.8-3",
            Icon::Slides => "M2.4 3.2h11.2v7.6H2.4zM8 10.8v2.8M5.6 13.6h4.8",
            Icon::Toolbox => "M2.4 5.6h11.2v7.2H2.4zM6 5.6V3.2h4v2.4M2.4 8.8h11.2M8 8v2",
            Icon::Share => "M8 10V2.4M5.2 5 8 2.2 10.8 5M4.6 7.5H3v6h10v-6h-1.6",
            Icon::More => "M3 7.5v1M8 7.5v1M13 7.5v1",
            Icon::Large => "M9.6 2.8h3.6v3.6M6.4 13.2H2.8V9.6M13.2 2.8 9.6 6.4M2.8 13.2l3.6-3.6",
        }
    }

    /// Whether the shape is filled instead of outlined.
    fn filled(self) -> bool {
        matches!(self, Icon::Start | Icon::Back | Icon::Play | Icon::Step | Icon::End)
    }
}

/// Renders an icon that screen readers skip, because its parent has the accessible name.
pub fn icon(sign: Icon) -> Html {
    let class = if sign.filled() { "icon icon-filled" } else { "icon" };
    html! {
        <svg {class} viewBox="0 0 16 16" width="16" height="16" aria-hidden="true" focusable="false">
            <path d={sign.path()} />
        </svg>
    }
}
