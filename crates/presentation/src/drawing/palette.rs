//! The page's colours as constants, for standalone pictures. The style sheet has those that the page uses.
//!
//! Owner colours are based on Okabe and Ito's colour-blind-safe palette. They are darkened or lightened to reach a text
//! contrast of 4.5:1 on the theme's backgrounds. They serve released programs; our own pictures use `hues` instead.

use paxos_engine::node::NodeId;

/// The number of owner colours. Larger clusters reuse them.
pub const OWNER_COLORS: usize = 8;

/// The colours of one theme.
#[derive(Debug)]
pub struct Palette {
    /// The background of the stage.
    pub bg: &'static str,
    /// The background of panels and nodes.
    pub panel: &'static str,
    /// Primary text.
    pub ink: &'static str,
    /// Secondary text.
    pub dim: &'static str,
    /// Rules and lifelines.
    pub line: &'static str,
    /// The cursor and the selection.
    pub accent: &'static str,
    /// Losses, crashes and violations.
    pub bad: &'static str,
    /// Decisions.
    pub ok: &'static str,
    /// The colours of clients that own data.
    pub owners: [&'static str; OWNER_COLORS],
}

pub const LIGHT: Palette = Palette {
    bg: "#fbfaf7",
    panel: "#ffffff",
    ink: "#1c1f24",
    dim: "#5b616a",
    line: "#e2dfd8",
    accent: "#3b5bdb",
    bad: "#c0262d",
    ok: "#1a7f4b",
    owners: ["#0068a8", "#b84a00", "#00775a", "#a23b78", "#7d5f00", "#3f4fb0", "#5d6068", "#86401f"],
};

pub const DARK: Palette = Palette {
    bg: "#14161a",
    panel: "#1b1e24",
    ink: "#e8e6e1",
    dim: "#a6adb6",
    line: "#2c3038",
    accent: "#8fa8ff",
    bad: "#ff7b7b",
    ok: "#4fd18b",
    owners: ["#56b4e9", "#f0903c", "#2fc59a", "#e58fc0", "#e3c341", "#a3adff", "#b8bcc4", "#d9a07c"],
};

/// Returns the index of a node's colour in [`Palette::owners`]. Returns `None` for clients, which own no ballots.
pub fn owner_color_index(node: NodeId) -> Option<usize> {
    (!node.is_client()).then(|| node.index() % OWNER_COLORS)
}

pub const OWNER_CLASSES: [&str; OWNER_COLORS] =
    ["owner-1", "owner-2", "owner-3", "owner-4", "owner-5", "owner-6", "owner-7", "owner-8"];

/// Returns the index of a client's colour. The first clients get different colours from the first servers.
pub fn client_color_index(client: NodeId) -> usize {
    const INDICES: [usize; OWNER_COLORS] = [4, 5, 3, 7, 6, 2, 1, 0];
    INDICES[client.index() % OWNER_COLORS]
}

/// Returns the CSS class for a client's colour.
pub fn client_class(client: NodeId) -> &'static str {
    OWNER_CLASSES[client_color_index(client)]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::drawing::hues::{DARK_HUES, LIGHT_HUES};

    fn luminance(color: &str) -> f64 {
        let channel = |at: usize| {
            let byte = u8::from_str_radix(&color[at..at + 2], 16).expect("hexadecimal");
            let part = f64::from(byte) / 255.0;
            if part <= 0.04045 { part / 12.92 } else { ((part + 0.055) / 1.055).powf(2.4) }
        };
        0.2126 * channel(1) + 0.7152 * channel(3) + 0.0722 * channel(5)
    }

    fn contrast(one: &str, other: &str) -> f64 {
        let (a, b) = (luminance(one), luminance(other));
        (a.max(b) + 0.05) / (a.min(b) + 0.05)
    }

    #[test]
    fn every_colour_has_enough_contrast_for_text() {
        for (palette, hues) in [(LIGHT, LIGHT_HUES), (DARK, DARK_HUES)] {
            let others = [palette.ink, palette.dim, palette.accent, palette.bad, palette.ok];
            for color in palette.owners.into_iter().chain(others).chain(hues.into_iter().flatten()) {
                for ground in [palette.bg, palette.panel] {
                    let found = contrast(color, ground);
                    assert!(found >= 4.5, "{color} on {ground}: {found:.2}");
                }
            }
        }
    }
}
