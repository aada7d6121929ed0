//! The query parameters that configure the page when it is embedded in an iframe.

use super::Theme;
use crate::i18n::Lang;

/// The controls that a frame shows next to the stage.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Controls {
    /// The playback controls, the space-time diagram and the "Why" panel.
    #[default]
    Full,
    /// Only the playback controls.
    Min,
    /// Only the stage. Keyboard shortcuts still work.
    None,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Embed {
    /// `theme=light|dark|auto`.
    pub theme: Theme,
    /// `lang=en|zh`. `None` uses the user's language.
    pub lang: Option<Lang>,
    /// `controls=full|min|none`.
    pub controls: Controls,
    /// `autoplay=1`: plays when it comes into view.
    pub autoplay: bool,
    /// `readonly=1`: the user can play the run but not change it.
    pub read_only: bool,
}

impl Embed {
    /// Whether the bug lab is available. The lab needs the Check dialog, which only editable frames with full controls
    /// offer.
    pub fn has_lab(self) -> bool {
        self.controls == Controls::Full && !self.read_only
    }

    /// Reads the query string and ignores unknown values.
    pub fn from_parameters(parameter: impl Fn(&str) -> Option<String>) -> Self {
        let flag = |name| matches!(parameter(name).as_deref(), Some("1" | "true" | ""));
        Self {
            theme: parameter("theme").and_then(|word| Theme::from_word(&word)).unwrap_or_default(),
            lang: parameter("lang").and_then(|tag| Lang::from_tag(&tag)),
            controls: match parameter("controls").as_deref() {
                Some("min") => Controls::Min,
                Some("none") => Controls::None,
                _ => Controls::Full,
            },
            autoplay: flag("autoplay"),
            read_only: flag("readonly"),
        }
    }
}

/// Whether the user can resume paused playback. An embedded page without controls has no button for that.
pub fn can_continue(embed: Option<Embed>) -> bool {
    embed.is_none_or(|embed| embed.controls != Controls::None)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(pairs: &[(&str, &str)]) -> Embed {
        Embed::from_parameters(|name| {
            pairs.iter().find(|(given, _)| *given == name).map(|(_, value)| (*value).to_owned())
        })
    }

    #[test]
    fn parses_the_query_parameters() {
        let plain = parsed(&[]);
        assert_eq!((plain.theme, plain.lang, plain.controls), (Theme::Auto, None, Controls::Full));
        assert!(!plain.autoplay && !plain.read_only);
        let all =
            parsed(&[("theme", "dark"), ("lang", "zh-CN"), ("controls", "min"), ("autoplay", "1"), ("readonly", "1")]);
        assert_eq!((all.theme, all.lang, all.controls), (Theme::Dark, Some(Lang::Zh), Controls::Min));
        assert!(all.autoplay && all.read_only);
        let odd = parsed(&[("theme", "sepia"), ("lang", "tlh"), ("controls", "some"), ("autoplay", "0")]);
        assert_eq!(odd, plain);
    }
}
