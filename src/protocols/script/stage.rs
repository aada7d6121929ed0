//! The heads of nodes that run a user's code. The stage draws their memory and disk as rows.

use super::ScriptNode;
use super::words::ScriptWords;
use crate::drawing::stage::face::RoleCaption;
use crate::drawing::stage::head::{Head, Stance};
use crate::drawing::stage::protocol::{ClientFaces, Faces};
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::session::{CustomState, NodeView};

impl Faces for ScriptNode {
    const HAS_CARDS: bool = true;
    #[cfg(feature = "page")]
    const HIDES_STRAY_MESSAGES: bool = true;

    fn caption(node: &NodeView, lang: Lang, _need: u8) -> Option<RoleCaption> {
        (!node.up).then(|| RoleCaption::down(lang))
    }

    fn head(node: &NodeView, lang: Lang, _need: u8) -> Head {
        let words = ScriptWords::of(lang);
        match node.custom() {
            Some(CustomState { decided: Some((slot, value)), .. }) => {
                let badge =
                    if *slot > 0 { fill(words.decided_in, &[("slot", slot)]) } else { words.decided.to_owned() };
                Head { knows: Some(value.clone()), ..Head::new(Stance::Knows, value.as_str()).with_badge(Some(badge)) }
            }
            Some(CustomState { leads: Some(term), .. }) => {
                Head::new(Stance::Leader, &fill(words.term, &[("term", term)]))
            }
            _ => Head::new(Stance::Follower, ""),
        }
    }

    fn spoken_promise(_node: &NodeView, _lang: Lang) -> Option<String> {
        None
    }

    fn spoken_state(node: &NodeView, lang: Lang, _need: u8) -> Vec<String> {
        let (words, Some(state)) = (ScriptWords::of(lang), node.custom()) else { return Vec::new() };
        let decided = state.decided.as_ref().map(|(_, value)| fill(words.decides, &[("value", value)]));
        let leads = state.leads.map(|term| fill(words.leads, &[("term", &term)]));
        let data = fill(words.spoken, &[("memory", &state.memory.clone().unwrap_or_default()), ("disk", &state.disk)]);
        decided.into_iter().chain(leads).chain([data]).collect()
    }
}

impl ClientFaces for ScriptNode {}
