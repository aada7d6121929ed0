//! Shows the values that a sentence quotes in their own colours.

use paxos_engine::node::Value;
use paxos_presentation::drawing::hues::{DrawnValue, hue_class};
use paxos_session::history::value_colors::ValueColors;
use yew::{Html, classes, html};

fn class_of(text: &str, colors: &ValueColors) -> Option<[&'static str; 2]> {
    let hue = |text: &str| DrawnValue::new(&Value::new(text).ok()?, colors).hue;
    // A colour's name may begin a sentence.
    hue(text).or_else(|| hue(&text.to_ascii_lowercase())).map(hue_class)
}

/// Bold type takes the place of the quotation marks.
pub fn colored(sentence: &str, colors: &ValueColors) -> Html {
    let part = |(index, text): (usize, &str)| match index % 2 {
        0 => text.into(),
        _ => html! { <b class={classes!("value", class_of(text, colors))}>{text.to_owned()}</b> },
    };
    sentence.split(['“', '”']).enumerate().map(part).collect()
}

/// Keeps the quotation marks, because a caption may quote other things too. `plain` renders the rest.
pub fn colored_quotes(text: &str, colors: &ValueColors, plain: &mut dyn FnMut(&str) -> Html) -> Html {
    let value = text.match_indices('“').find_map(|(start, mark)| {
        let (value, _) = text[start + mark.len()..].split_once('”')?;
        Some((start..start + 2 * mark.len() + value.len(), class_of(value, colors)?))
    });
    let Some((quote, class)) = value else { return plain(text) };
    let before = plain(&text[..quote.start]);
    let after = colored_quotes(&text[quote.end..], colors, plain);
    html! { <>{before}<span class={classes!("value", class)}>{text[quote].to_owned()}</span>{after}</> }
}

/// Like [`colored_quotes`], for a text without other markup.
pub fn colored_caption(text: &str, colors: &ValueColors) -> Html {
    colored_quotes(text, colors, &mut |rest| rest.into())
}
