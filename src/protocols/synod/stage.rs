//! Captions and screen reader descriptions of Synod's nodes.

use super::{Phase, Synod};
use crate::drawing::stage::face::{NodeFace, RoleCaption};
use crate::drawing::stage::protocol::{ClientFaces, Faces};
use crate::engine::node::Kind;
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::i18n::naming::{kind_sign, shortened, vote_text};
use crate::i18n::stage::StageWords;
use crate::session::{MemoryView, NodeView};

impl Faces for Synod {
    fn caption(node: &NodeView, lang: Lang, need: u8) -> Option<RoleCaption> {
        let words = StageWords::of(lang);
        let Some(memory) = &node.memory else {
            return Some(RoleCaption::down(lang));
        };
        if let Some((vote, _)) = &memory.learned {
            let text = fill(words.knows, &[("value", &shortened(vote.value.as_str(), 14))]);
            let short = format!("✓ {}", shortened(vote.value.as_str(), 6));
            return Some(RoleCaption { text, short, sign: "✓".to_owned(), owner: None, class: "role-knows" });
        }
        let (text, short, sign, ballot) = match &memory.phase {
            Phase::Idle => return None,
            Phase::Preparing { ballot, promises, repeats } => {
                let have = promises.len() + usize::from(*repeats);
                let text = fill(words.preparing, &[("ballot", ballot), ("have", &have), ("need", &need)]);
                (text, format!("{have}/{need}"), format!("{have}/{need}"), ballot)
            }
            Phase::Proposing { vote, .. } => {
                let text = fill(words.proposing, &[("value", &shortened(vote.value.as_str(), 14))]);
                (
                    text,
                    format!("“{}”", shortened(vote.value.as_str(), 6)),
                    kind_sign(Kind::Accept).to_owned(),
                    &vote.ballot,
                )
            }
            Phase::BackingOff { ballot, .. } => (words.backing_off.to_owned(), "…".to_owned(), "…".to_owned(), ballot),
        };
        Some(RoleCaption { text, short, sign, owner: Some(ballot.node), class: "role-leads" })
    }

    fn complete_face(face: &mut NodeFace, node: &NodeView, _lang: Lang) {
        face.leads = node.memory.as_ref().and_then(MemoryView::active_ballot);
    }

    fn spoken_state(node: &NodeView, lang: Lang, need: u8) -> Vec<String> {
        let words = StageWords::of(lang);
        let mut parts = vec![voted_text(node, words, lang)];
        if let Some(memory) = &node.memory
            && (memory.phase != Phase::Idle || memory.learned.is_some())
        {
            describe_proposer(memory, words, need, &mut parts);
        }
        parts
    }
}

impl ClientFaces for Synod {}

fn voted_text(node: &NodeView, words: &StageWords, lang: Lang) -> String {
    match &node.disk_vote {
        Some(vote) => fill(words.node_accepted, &[("vote", &vote_text(lang, vote))]),
        None => words.node_accepted_none.to_owned(),
    }
}

/// Appends the proposer's phase and the learned value.
#[inline(never)]
fn describe_proposer(memory: &MemoryView, words: &StageWords, need: u8, parts: &mut Vec<String>) {
    match &memory.phase {
        Phase::Idle => {}
        Phase::Preparing { ballot, promises, repeats } => {
            let have = promises.len() + usize::from(*repeats);
            parts.push(fill(words.node_preparing, &[("ballot", ballot), ("have", &have), ("need", &need)]));
        }
        Phase::Proposing { vote, .. } => {
            parts.push(fill(words.node_proposing, &[("value", &vote.value), ("ballot", &vote.ballot)]));
        }
        Phase::BackingOff { ballot, higher } => {
            parts.push(fill(words.node_backing_off, &[("ballot", ballot), ("higher", higher)]));
        }
    }
    if let Some((vote, _)) = &memory.learned {
        parts.push(fill(words.knows, &[("value", &vote.value)]));
    }
}
