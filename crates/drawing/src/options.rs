//! The values of a figure's options. A frame reads them from its address, and the npm package's plugins check them.

use paxos_engine::specs::ProtocolName;
use paxos_i18n::Lang;
use paxos_session::scenario::Scenario;
use paxos_session::views::figure::{host_moment, named_caption};
use std::ops::RangeInclusive;

/// The value of `show` that opens the flow on the chain of an outcome.
const CHAIN: &str = "chain";
const SPEEDS: RangeInclusive<f64> = 0.05..=20.0;
const SPEED_DECIMALS: usize = 12;

/// What a figure shows between its words and its controls.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum FrameView {
    #[default]
    Stage,
    Diagram,
    Log,
    Tree,
    /// The stage, with the explanation of the last step.
    Why,
    /// A panel for each caption.
    Panels,
}

impl FrameView {
    const WORDS: [(&str, Self); 8] = [
        ("stage", Self::Stage),
        ("flow", Self::Diagram),
        ("diagram", Self::Diagram),
        (CHAIN, Self::Diagram),
        ("log", Self::Log),
        ("tree", Self::Tree),
        ("why", Self::Why),
        ("panels", Self::Panels),
    ];

    pub fn from_word(word: &str) -> Option<Self> {
        Self::WORDS.iter().find(|(known, _)| known.eq_ignore_ascii_case(word)).map(|(_, view)| *view)
    }

    /// Returns the view that a figure opens with: that of its `show`, or else that of its scenario's `show` line.
    pub fn opening(asked: Option<Self>, scenario: &Scenario) -> Self {
        let own = || match scenario.settings.presentation.shown.view {
            "both" => Some(Self::Diagram),
            word => Self::from_word(word),
        };
        match asked.or_else(own).filter(|view| view.exists_in(scenario.settings.protocol)) {
            Some(Self::Panels) if scenario.captions().next().is_none() || scenario.settings.beside.is_some() => {
                Self::Diagram
            }
            None if scenario.settings.is_walk_through() => Self::Diagram,
            view => view.unwrap_or_default(),
        }
    }

    /// Returns the value of `show`, or the empty text for the default.
    pub fn word(self) -> &'static str {
        Self::WORDS.iter().skip(1).find(|(_, view)| *view == self).map_or("", |(word, _)| word)
    }

    /// Whether the part of the program that draws the flow draws this view.
    pub fn needs_flow(self) -> bool {
        matches!(self, Self::Diagram | Self::Panels)
    }

    pub fn exists_in(self, protocol: ProtocolName) -> bool {
        match self {
            Self::Log => protocol.keeps_log(),
            Self::Tree => protocol.keeps_tree(),
            Self::Stage | Self::Diagram | Self::Why | Self::Panels => true,
        }
    }

    /// Returns a sentence for the author if the protocol lacks this view.
    pub fn warning(self, protocol: ProtocolName) -> Option<String> {
        let (show, name) = (self.word(), protocol.word());
        (!self.exists_in(protocol)).then(|| format!("show=\"{show}\" is ignored. The protocol {name} has none."))
    }
}

pub fn opens_chain(show: &str) -> bool {
    show.eq_ignore_ascii_case(CHAIN)
}

/// Returns a sentence for the author if an option cannot have this value.
pub fn value_warning(name: &str, text: &str) -> Option<String> {
    let value = text.trim();
    let (is_known, expected) = match name {
        "show" => (FrameView::from_word(value).is_some(), "stage, flow, panels, chain, log, tree or why"),
        "theme" => (matches!(value, "light" | "dark" | "auto"), "light, dark or auto"),
        "lang" => (Lang::from_tag(value).is_some(), "en or zh"),
        "controls" => (matches!(value, "full" | "min" | "none"), "full, min or none"),
        "speed" => (speed(value).is_some(), "a number from 0.05 to 20"),
        "moment" | "end" => (
            named_caption(value).is_some() || host_moment(value).is_ok(),
            "a tick, a moment such as 58+2, caption:3 or caption:NAME",
        ),
        "loop" | "autoplay" | "readonly" | "poster" => (matches!(value, "" | "1" | "true" | "0" | "false"), "1 or 0"),
        _ => return None,
    };
    (!is_known).then(|| format!("{name}=\"{text}\" is ignored. Expected {expected}."))
}

/// Reads a speed such as `0.5` or `2x`.
pub fn speed(text: &str) -> Option<f64> {
    // The standard library's parser of floats would add 11 KB to every download.
    let number = text.trim_end_matches(['x', '×']).trim_start_matches('+');
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let fraction = fraction.get(..SPEED_DECIMALS).unwrap_or(fraction);
    let digits: u64 = [whole, fraction].concat().parse().ok()?;
    Some(digits as f64 / 10_u64.pow(fraction.len() as u32) as f64).filter(|speed| SPEEDS.contains(speed))
}

#[cfg(test)]
mod tests {
    use super::speed;

    #[test]
    fn a_speed_is_a_decimal_number_within_its_limits() {
        for (text, expected) in [("2", 2.0), ("0.05", 0.05), (".5x", 0.5), ("+1.25×", 1.25), ("20.", 20.0)] {
            assert_eq!(speed(text), Some(expected), "{text}");
        }
        assert!(speed("0.3333333333333333333333").is_some_and(|speed| (speed - 1.0 / 3.0).abs() < 1e-9));
        for text in ["", ".", "0", "0.04", "21", "-1", "1.2.3", "fast", "NaN", "inf", "1.五五五五五"] {
            assert_eq!(speed(text), None, "{text}");
        }
    }
}
