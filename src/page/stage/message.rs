//! Renders a message in flight. Its shape shows its kind, its colour the ballot's owner, and its label the ballot and
//! value.

use crate::drawing::palette::message_class;
use crate::drawing::stage::message::label;
use crate::drawing::stage::shapes::{kind_class, outline, overlay};
use crate::engine::node::Kind;
use crate::i18n::Lang;
use crate::i18n::connections::ConnectionWords;
use crate::i18n::fill::fill;
use crate::i18n::naming::{kind_sign, message_view_title, with_route};
use crate::i18n::protocol::kind_style;
use crate::i18n::stage::StageWords;
use crate::page::guide::first_meaning;
use crate::session::{DeliveryObstacle, MessageView};
use yew::prelude::*;

/// The message's texts are rebuilt only when these properties change.
#[derive(Properties, PartialEq)]
pub struct MessageMarkProps {
    pub message: MessageView,
    pub crowd: MessageDetail,
    /// The current tick, if the description should include the time until delivery.
    pub now: Option<u64>,
    /// Whether the message is selected.
    pub picked: bool,
    /// Whether this message is the tab stop of its group.
    pub tabbable: bool,
    pub lang: Lang,
}

/// The level of detail, which depends on the number of messages.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MessageDetail {
    /// Whether there is space for labels.
    pub labels: bool,
    pub small: bool,
}

/// Describes a message for screen readers, such as `Accept 1.n1 “blue” from n1 to n2, due in 6`.
pub fn accessible_name(message: &MessageView, lang: Lang, now: Option<u64>) -> String {
    let words = StageWords::of(lang);
    let mut text = with_route(lang, &message_view_title(lang, message), &message.name);
    for part in status_phrases(message, lang, now) {
        text.push_str(words.separator);
        text.push_str(&part);
    }
    text
}

/// Returns phrases for the message's status: held or due, duplicated, undeliverable.
pub fn status_phrases(message: &MessageView, lang: Lang, now: Option<u64>) -> Vec<String> {
    let words = StageWords::of(lang);
    let mut parts = Vec::new();
    match (message.held_since_tick, now) {
        (Some(_), _) => parts.push(words.held.to_owned()),
        (None, Some(now)) if message.due_tick > now => {
            parts.push(fill(words.due_in, &[("ticks", &(message.due_tick - now))]));
        }
        (None, Some(_)) => parts.push(words.due_now.to_owned()),
        (None, None) => {}
    }
    if message.copy {
        parts.push(words.copy.to_owned());
    }
    match message.undeliverable {
        Some(DeliveryObstacle::LinkCut) => parts.push(words.at_cut.to_owned()),
        Some(DeliveryObstacle::ReceiverDown) => parts.push(fill(words.at_down, &[("to", &message.name.to)])),
        Some(DeliveryObstacle::NotNext) => parts.push(ConnectionWords::of(lang).not_next.to_owned()),
        None => {}
    }
    parts
}

/// A message on the stage. [`motion`](super::motion) positions it.
#[component]
pub fn MessageMark(props: &MessageMarkProps) -> Html {
    let MessageMarkProps { message, crowd, picked, .. } = props;
    let (kind, held) = (message.name.label.kind, message.held_since_tick.is_some());
    let class = classes!(
        "message",
        message_class(&message.name.label),
        kind_class(kind),
        held.then_some("is-held"),
        message.copy.then_some("is-copy"),
        matches!(message.undeliverable, Some(DeliveryObstacle::LinkCut | DeliveryObstacle::ReceiverDown))
            .then_some("is-doomed"),
        picked.then_some("is-picked"),
    );
    // The outer group has no class, which keeps moving it cheap. It stays off-screen until it is first positioned.
    html! {
        <g transform="translate(-999 -999)">
            <g {class}>
                { token(kind, held, *picked, crowd.small) }
                if *picked || crowd.labels {
                    <text class="message-label" y="26">{ label(message, props.lang) }</text>
                }
                <circle
                    class="hit" r="14" role="button" tabindex={if props.tabbable { "0" } else { "-1" }}
                    data-pick={format!("m{}", message.id)} aria-label={accessible_name(message, props.lang, props.now)} aria-pressed={picked.to_string()}
                >
                    <title>{ first_meaning(props.lang, &message_view_title(props.lang, message)) }</title>
                </circle>
            </g>
        </g>
    }
}

fn token(kind: Kind, held: bool, picked: bool, small: bool) -> Html {
    let scale = small.then_some("scale(.62)");
    let sign = kind_style(kind).shows_sign.then(|| kind_sign(kind));
    html! {
        <g class="token" transform={scale}>
            if held || picked {
                <circle class="message-ring" r="19" />
            }
            <path class="shape" d={outline(kind)} />
            if let Some(over) = overlay(kind) {
                <path class="cross" d={over} />
            }
            if let Some(sign) = sign {
                <text class="sign" y="4">{ sign }</text>
            }
            if held {
                <path class="pause" d="M11-18V-9M16-18V-9" />
            }
        </g>
    }
}
