//! Diagram labels and markers for a user's code.

use super::words::ScriptWords;
use super::{Deed, Reason, ScriptNode};
use crate::drawing::diagram::labels::{EventLabel, Tone, label};
use crate::drawing::diagram::layout::Ink;
use crate::drawing::diagram::marks::{Marker, Marks, short_value};
use crate::engine::node::{NodeId, Slot, Value};
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::i18n::naming::shortened;
use crate::session::{EventView, ReasonView};

impl Marks for ScriptNode {
    type OwnReason = Deed;

    fn own_reason(reason: &ReasonView) -> Option<&Deed> {
        if let ReasonView::Script(Reason::Did(deed)) = reason { Some(deed) } else { None }
    }

    fn reason_label(deed: &Deed, _node: Option<NodeId>, lang: Lang) -> Option<EventLabel> {
        let words = ScriptWords::of(lang);
        match deed {
            Deed::Decided(_, value) => label(decides(value, lang), Tone::Good, 2),
            Deed::Led(term) => label(fill(words.label_leads, &[("term", term)]), Tone::Good, 2),
            Deed::Noted(text) => label(shortened(text, 28), Tone::Dim, 4),
            Deed::Saved { fields, .. } => {
                let (name, value) = fields.fields().pop()?;
                let last = shortened(&format!("{name} {}", value.brief()), 22);
                label(fill(words.label_saves, &[("fields", &last)]), Tone::Dim, 5)
            }
            _ => None,
        }
    }

    fn marker(deed: &Deed) -> Option<Marker> {
        match deed {
            Deed::Decided(..) | Deed::Led(_) => Some((0, Ink::Star, None)),
            Deed::Saved { .. } => Some((1, Ink::Filled, None)),
            _ => None,
        }
    }

    fn chosen_text(_event: &EventView, _slot: Slot, value: &Value, lang: Lang) -> String {
        decides(value, lang)
    }
}

fn decides(value: &Value, lang: Lang) -> String {
    fill(ScriptWords::of(lang).label_decides, &[("value", &short_value(value.as_str()))])
}
