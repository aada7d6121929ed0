//! The query parameters that configure the page when it is embedded in an iframe.

use super::{MAX_ANIMATED_SPEED, NORMAL_SPEED, SPEEDS, Theme};
use paxos_engine::sim::Moment;
use paxos_engine::specs::ProtocolName;
use paxos_presentation::i18n::Lang;
use paxos_session::MAX_TASK_EVENTS;
use paxos_session::scenario::{Scenario, link, parse};
use paxos_session::views::figure::{host_moment, named_caption};
use paxos_session::views::story::CaptionPlace;

/// The controls that a frame has.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Controls {
    /// The playback controls, the choice of a view, and the menus for faults, branches and checks.
    #[default]
    Full,
    /// Only the playback controls.
    Min,
    /// No controls. Keyboard shortcuts still work.
    None,
}

/// What a frame shows between its words and its controls.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum FrameView {
    #[default]
    Stage,
    Diagram,
    Log,
    Tree,
    /// The stage, with the explanation of the last step.
    Why,
}

impl FrameView {
    const WORDS: [(&str, Self); 4] =
        [("stage", Self::Stage), ("diagram", Self::Diagram), ("log", Self::Log), ("tree", Self::Tree)];

    /// Returns the value of `show`, or the empty text for the default.
    pub fn word(self) -> &'static str {
        Self::WORDS.iter().skip(1).find(|(_, view)| *view == self).map_or("", |(word, _)| word)
    }

    pub fn exists_in(self, protocol: ProtocolName) -> bool {
        match self {
            Self::Log => protocol.keeps_log(),
            Self::Tree => protocol.keeps_tree(),
            Self::Stage | Self::Diagram | Self::Why => true,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Embed {
    pub theme: Theme,
    /// `None` uses the user's language.
    pub lang: Option<Lang>,
    pub controls: Controls,
    /// Whether the run plays when it comes into view.
    pub autoplay: bool,
    /// Whether the user can only play the run, and not change it.
    pub read_only: bool,
    pub show: FrameView,
    pub stretch: Stretch,
    /// An index into [`SPEEDS`].
    pub speed: usize,
    /// Whether the frame replaces a poster, whose layout it must keep.
    pub has_poster: bool,
}

/// The part of the run that a frame plays.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Stretch {
    pub start: Option<Moment>,
    pub end: Option<Moment>,
    pub loops: bool,
    /// The names or numbers of the captions that give `start` and `end` in each run.
    pub captions: [Option<&'static str>; 2],
}

impl Embed {
    /// Whether the bug lab is available. The lab needs the Check dialog, which only editable frames with full controls
    /// offer.
    pub fn has_lab(self) -> bool {
        self.controls == Controls::Full && !self.read_only
    }

    /// Reads the query string. An unknown value is ignored, and `warn` gets a sentence about it.
    pub fn from_parameters(parameter: &dyn Fn(&str) -> Option<String>, warn: &dyn Fn(String)) -> Self {
        let query = Query { parameter, warn };
        let controls = [("full", Controls::Full), ("min", Controls::Min), ("none", Controls::None)];
        // A frame reads its address once, so this leaks at most two words.
        let caption = |name| Some(&*named_caption(&parameter(name)?)?.to_owned().leak());
        let moment = |name| {
            let parse =
                |text: &str| if named_caption(text).is_some() { Some(None) } else { host_moment(text).ok().map(Some) };
            query.read(name, "a tick, a moment such as 58+2, caption:3 or caption:NAME", parse).flatten()
        };
        Self {
            theme: query.read("theme", "light, dark or auto", Theme::from_word).unwrap_or_default(),
            lang: query.read("lang", "en or zh", Lang::from_tag),
            controls: query.read("controls", "full, min or none", |word| lookup(&controls, word)).unwrap_or_default(),
            autoplay: query.flag("autoplay"),
            read_only: query.flag("readonly"),
            has_poster: query.flag("poster"),
            show: query
                .read("show", "stage, diagram, log or tree", |it| lookup(&FrameView::WORDS, it))
                .unwrap_or_default(),
            stretch: Stretch {
                start: moment("moment"),
                end: moment("end"),
                loops: query.flag("loop"),
                captions: ["moment", "end"].map(caption),
            },
            speed: query.read("speed", "a number from 0.05 to 20", nearest_speed).unwrap_or(NORMAL_SPEED),
        }
    }
}

struct Query<'a> {
    parameter: &'a dyn Fn(&str) -> Option<String>,
    warn: &'a dyn Fn(String),
}

impl Query<'_> {
    fn read<T>(&self, name: &str, expected: &str, parse: impl Fn(&str) -> Option<T>) -> Option<T> {
        let text = (self.parameter)(name)?;
        let value = parse(text.trim());
        if value.is_none() {
            (self.warn)(format!("{name}=\"{text}\" is ignored. Expected {expected}."));
        }
        value
    }

    fn flag(&self, name: &str) -> bool {
        let words = [("1", true), ("true", true), ("", true), ("0", false), ("false", false)];
        self.read(name, "1 or 0", |word| lookup(&words, word)).unwrap_or_default()
    }
}

fn lookup<T: Copy>(table: &[(&str, T)], word: &str) -> Option<T> {
    table.iter().find(|(known, _)| *known == word).map(|(_, value)| *value)
}

/// Returns the scenario that a request of the host would load. A request is a word, a tab and the word's argument.
pub fn requested_scenario(request: &str) -> Option<Scenario> {
    match request.split_once('\t')? {
        ("scenario", text) => parse(text).ok(),
        ("link", text) => link::decode(text).ok().map(|link| link.scenario),
        _ => None,
    }
}

/// Returns the number of a caption that the run reaches, or else a sentence for the author.
pub fn find_caption(story: Option<&Scenario>, caption: &str) -> Result<usize, String> {
    let Some((story, number)) = story.and_then(|story| Some((story, story.caption_number(caption)?))) else {
        let count = story.map_or(0, |story| story.caption_names().count());
        return Err(format!("there is no caption “{caption}” among the {count} of this run."));
    };
    let too_late = || format!("the caption “{caption}” lies beyond the first {MAX_TASK_EVENTS} events.");
    CaptionPlace::of(story, number).map(|_| number).ok_or_else(too_late)
}

/// Reads a number without a sign. The standard library's parser would add 10 KB to every download.
fn decimal(text: &str) -> Option<f64> {
    let (digits, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let add = |sum: f64, digit: char| Some(sum * 10.0 + f64::from(digit.to_digit(10)?));
    let number = whole.chars().chain(fraction.chars()).try_fold(0.0, add)?;
    Some(number / 10_f64.powi((fraction.len() as i32).checked_sub(exponent.parse().ok()?)?))
}

/// Returns the index of the speed that is closest to the number in `text`.
fn nearest_speed(text: &str) -> Option<usize> {
    let wanted = decimal(text.trim_end_matches(['x', '×']).trim_start_matches('+'))?;
    let distance = |index: &usize| (f64::from(SPEEDS[*index].0) / f64::from(SPEEDS[*index].1) - wanted).abs();
    let nearest = (0..SPEEDS.len()).min_by(|one, other| distance(one).total_cmp(&distance(other)));
    nearest.filter(|_| (0.05..=MAX_ANIMATED_SPEED).contains(&wanted))
}

#[cfg(test)]
impl Embed {
    /// Returns the options of a query string, and the warnings.
    pub fn of_query(query: &str) -> (Self, Vec<String>) {
        let warnings = std::cell::RefCell::new(Vec::new());
        let pairs = || query.split('&').filter_map(|pair| pair.split_once('='));
        let parameter = |name: &str| pairs().find(|(given, _)| *given == name).map(|(_, value)| value.to_owned());
        (Self::from_parameters(&parameter, &|warning| warnings.borrow_mut().push(warning)), warnings.take())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_the_query_parameters() {
        let (plain, _) = Embed::of_query("");
        assert_eq!((plain.theme, plain.lang, plain.controls), (Theme::Auto, None, Controls::Full));
        assert!(!plain.autoplay && !plain.read_only);
        let (all, warnings) = Embed::of_query(
            "theme=dark&lang=zh-CN&controls=min&autoplay=1&readonly=1&show=log&moment=58 2&end=90&loop=&speed=.5",
        );
        assert_eq!((all.theme, all.lang, all.controls), (Theme::Dark, Some(Lang::Zh), Controls::Min));
        assert!(all.autoplay && all.read_only && warnings.is_empty());
        let (start, end) = (Some(Moment { tick: 58, events: 2 }), Some(Moment::after_tick(90)));
        assert_eq!(
            (all.show, all.stretch, SPEEDS[all.speed]),
            (FrameView::Log, Stretch { start, end, loops: true, captions: [None; 2] }, (1, 2))
        );
    }

    #[test]
    fn an_unknown_value_is_ignored_with_a_warning() {
        let (odd, warnings) =
            Embed::of_query("theme=sepia&lang=tlh&controls=some&autoplay=0&show=all&end=soon&speed=99&loop=2");
        assert_eq!((odd, warnings.len()), (Embed::of_query("").0, 7));
        assert_eq!(warnings[3], "show=\"all\" is ignored. Expected stage, diagram, log or tree.");
    }
}
