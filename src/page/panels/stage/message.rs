//! Renders a message in flight. Its shape and label show its kind, and its colour shows the value that it carries.

use super::figure::{data_value, render_text, value_class};
use crate::drawing::draw::px;
use crate::drawing::hues::DrawnValue;
use crate::drawing::stage::figure::StageText;
use crate::drawing::stage::geometry::Point;
use crate::drawing::stage::shapes::{arrowhead, kind_class, outline, overlay};
use crate::i18n::Lang;
use crate::i18n::connections::ConnectionWords;
use crate::i18n::fill::fill;
use crate::i18n::naming::{message_view_title, with_route};
use crate::i18n::stage::StageWords;
use crate::session::{DeliveryObstacle, MessageView};
use yew::prelude::*;

/// The message's texts are rebuilt only when these properties change.
#[derive(Clone, Properties, PartialEq)]
pub struct MessageMarkProps {
    pub message: MessageView,
    pub value: Option<DrawnValue>,
    /// The factor by which the token is scaled.
    pub scale: f64,
    /// The vector from the sender to the receiver. Omitted, with the arrowhead, if there are many messages.
    pub direction: Option<Point>,
    /// Whether other messages travel right next to this one.
    pub is_bundled: bool,
    /// The lines of the label, if this message carries one, each with the ID of the message that a click selects.
    pub label: Vec<(StageText, u32)>,
    /// The current tick, if the description should include the time until delivery.
    pub now: Option<u64>,
    /// Whether the message is selected.
    pub picked: bool,
    /// Whether this message is the tab stop of its group.
    pub tabbable: bool,
    pub lang: Lang,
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
    let MessageMarkProps { message, picked, .. } = props;
    let (kind, held) = (message.name.label.kind, message.held_since_tick.is_some());
    let class = classes!(
        "message",
        kind_class(kind),
        held.then_some("is-held"),
        message.copy.then_some("is-copy"),
        matches!(message.undeliverable, Some(DeliveryObstacle::LinkCut | DeliveryObstacle::ReceiverDown))
            .then_some("is-doomed"),
        picked.then_some("is-picked"),
    );
    let body = MessageMarkProps { now: None, ..props.clone() };
    // The outer group has no class, which keeps moving it cheap. It stays off-screen until it is first positioned.
    html! {
        <g transform="translate(-999 -999)">
            <g {class}>
                <MessageBody ..body />
                <circle
                    class="hit" r="13" data-value={data_value(props.value.as_ref())} role="button" tabindex={if props.tabbable { "0" } else { "-1" }}
                    data-pick={format!("m{}", message.id)} aria-label={accessible_name(message, props.lang, props.now)} aria-pressed={picked.to_string()}
                />
            </g>
        </g>
    }
}

/// The visible part of a message. Unlike the description, it does not change with every tick.
#[component]
fn MessageBody(props: &MessageMarkProps) -> Html {
    html! {
        <>
            { token(props) }
            for (line, selects) in &props.label {
                <g class="message-label" transform="translate(-999 -999)" data-selects={format!("m{selects}")} aria-hidden="true">
                    { render_text(line, None) }
                </g>
            }
        </>
    }
}

fn token(props: &MessageMarkProps) -> Html {
    let (kind, held) = (props.message.name.label.kind, props.message.held_since_tick.is_some());
    html! {
        <g class={classes!("token", value_class(props.value.as_ref()))} transform={format!("scale({})", px(props.scale))}>
            if props.is_bundled {
                <circle class="bundle-band" r="23" />
            }
            if held || props.picked {
                <circle class="message-ring" r="19" />
            }
            <path class="shape" d={outline(kind)} />
            if let Some(over) = overlay(kind) {
                <path class="cross" d={over} />
            }
            if let Some(direction) = props.direction.filter(|_| !held) {
                <path class="arrowhead" d={arrowhead(direction)} />
            }
            if held {
                <path class="pause" d="M17-27V-11M25-27V-11" />
            }
        </g>
    }
}
