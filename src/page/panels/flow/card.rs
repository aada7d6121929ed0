//! The card that describes what the user points at, says what an edit would change, and offers buttons.

use super::hand::{Grip, Hand, Output, drop_or_restore, seek};
use super::viewport::Viewport;
use super::{FlowProps, Request};
use crate::page::browser::platform;
use crate::page::state::model::{Shared, Tool};
use crate::page::widgets::icons::{Icon, icon};
use paxos_engine::node::{NodeId, Value};
use paxos_presentation::drawing::draw::px;
use paxos_presentation::drawing::flow::{Layout, Target};
use paxos_presentation::drawing::hues::{DrawnValue, hue_class};
use paxos_presentation::drawing::stage::geometry::Point;
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::actions::ActionLabels;
use paxos_presentation::i18n::fill::fill;
use paxos_presentation::i18n::flow::{FlowLabels, PreviewWords, preview_sentence};
use paxos_presentation::i18n::naming::command_name;
use paxos_session::Session;
use paxos_session::edits::{Consequence, Edit};
use paxos_session::views::value_colors::ValueColors;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The room that a card keeps from the window's edge, in pixels.
const EDGE: f64 = 8.0;
/// The height of the labels above the first lane, which a card leaves free if it can.
const FLAG_ROWS: f64 = 58.0;

#[derive(Clone, PartialEq, Default)]
pub(super) struct Card {
    /// What the edit would change. Values are in quotation marks.
    pub sentence: Option<String>,
    /// What the target is, and how to act on it.
    pub notes: Vec<String>,
    pub buttons: Vec<CardButton>,
    /// A server's line gets a list of commands beside the pointer.
    is_menu: bool,
    colors: ValueColors,
}

#[derive(Clone, PartialEq)]
pub(super) struct CardButton {
    sign: Icon,
    name: &'static str,
    request: Request,
}

/// Where a card belongs, in the page's pixels within the viewport.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct CardPlace {
    target: Point,
    lanes_top: f64,
}

/// Says what the loss of a message would change, if the run can be edited.
pub(crate) fn loss_preview(session: &Session, id: u32, lang: Lang) -> Option<String> {
    let consequence = session.previewer()?.preview(&Edit::Drop(id))?;
    let protocol = session.scenario().settings.protocol;
    Some(preview_sentence(lang, PreviewWords::of(lang).without, &consequence, protocol.keeps_log()))
}

/// `dragged` has the run as the drag would make it. `consequence` is known once the drag has been replayed.
#[hook]
pub(super) fn use_card(
    props: &FlowProps,
    hand: &Hand,
    layout: &Shared<Layout>,
    dragged: &Layout,
    consequence: Option<Option<Consequence>>,
) -> Option<Shared<Card>> {
    let drag = hand.is_dragging().then(|| (hand.dragged_edit().cloned(), consequence.is_some()));
    let of = (hand.target, hand.grip, drag, layout.clone(), props.takes_commands, props.lang);
    let card = use_memo(of, |(target, grip, drag, layout, ..)| {
        let writer = Writer { props, layout, grip: *grip, words: FlowLabels::of(props.lang) };
        let card = match (drag, (*target)?) {
            (Some((edit, _)), target) => match consequence {
                Some(consequence) => writer.of_drag(target, edit.as_ref(), consequence, dragged),
                None => Card { notes: vec![writer.words.cancel.to_owned()], ..Card::default() },
            },
            (None, target @ (Target::Message(id) | Target::Head(id))) => writer.of_message(id, target)?,
            (None, Target::Pin(line)) => writer.of_pin(line)?,
            (None, Target::Line(node, tick)) => writer.of_line(node, tick)?,
            (None, Target::Outcome(_)) => Card { notes: vec![writer.words.click_to_ask.to_owned()], ..Card::default() },
            (None, Target::Fold(from, to)) => {
                let name = fill(writer.words.bracket, &[("from", &from), ("to", &(to - 1))]);
                Card { notes: writer.notes(name, Some(writer.words.click_to_fold)), ..Card::default() }
            }
        };
        Some(Shared::new(Card { colors: props.run.history.read(|history| history.value_colors()), ..card }))
    });
    (*card).clone()
}

struct Writer<'a> {
    props: &'a FlowProps,
    layout: &'a Layout,
    grip: Grip,
    words: &'static FlowLabels,
}

impl Writer<'_> {
    fn sentence(&self, premise: &str, consequence: Option<Consequence>) -> Option<String> {
        Some(preview_sentence(self.props.lang, premise, &consequence?, self.props.view.protocol.keeps_log()))
    }

    fn preview(&self, premise: &str, edit: &Edit) -> Option<String> {
        self.sentence(premise, self.props.run.previewer.as_ref()?.preview(edit))
    }

    /// Only a mouse gets the hint. The other ways have buttons or keys.
    fn notes(&self, name: String, hint: Option<&str>) -> Vec<String> {
        [name].into_iter().chain(hint.filter(|_| self.grip == Grip::Hover).map(str::to_owned)).collect()
    }

    fn button(&self, sign: Icon, name: &'static str, edit: Option<Edit>) -> Option<CardButton> {
        edit.filter(|_| self.grip == Grip::Held && self.props.run.previewer.is_some()).map(|edit| CardButton {
            sign,
            name,
            request: Request::Edit(edit),
        })
    }

    fn of_message(&self, id: u32, target: Target) -> Option<Card> {
        let words = self.words;
        let premises = PreviewWords::of(self.props.lang);
        let arrow = self.layout.chart.arrow(id)?;
        let edit = drop_or_restore(self.layout, id).filter(|_| self.props.run.previewer.is_some());
        let is_dropped = matches!(edit, Some(Edit::Restore(_)));
        let premise = if is_dropped { premises.with } else { premises.without };
        let hint = if is_dropped { words.click_to_restore } else { words.click_to_drop };
        let sign = if is_dropped { Icon::Undo } else { Icon::Bin };
        let name = if is_dropped { words.restore } else { words.drop_it };
        let route =
            fill(words.route, &[("message", &arrow.title()), ("from", &arrow.name.from), ("to", &arrow.name.to)]);
        let hint = if target == Target::Head(id) { words.drag_to_delay } else { hint };
        let mut notes = self.notes(route, edit.as_ref().map(|_| hint));
        if self.grip == Grip::Held && matches!(edit, Some(Edit::Drop(_))) {
            notes.push(words.drag_handle.to_owned());
        }
        if arrow.delay_ticks > 0 {
            notes.insert(1, fill(words.late, &[("ticks", &arrow.delay_ticks)]));
        }
        let sentence = edit.as_ref().and_then(|edit| self.preview(premise, edit));
        Some(Card { sentence, notes, buttons: Vec::from_iter(self.button(sign, name, edit)), ..Card::default() })
    }

    fn of_pin(&self, line: usize) -> Option<Card> {
        let words = self.words;
        let (pin, tick) = self.layout.chart.pin_of_line(line)?;
        let name = command_name(self.props.lang, &pin.command);
        let waits = pin.command.awaited().is_some();
        let sentence = match pin.is_idle {
            true => Some(if waits { words.never_sent } else { words.impossible }.to_owned()),
            false => self.preview(PreviewWords::of(self.props.lang).removed, &Edit::Remove(line)),
        };
        let name = if waits { name } else { fill(words.at_tick, &[("subject", &name), ("tick", &tick)]) };
        let notes = self.notes(name, self.props.run.previewer.as_ref().filter(|_| !waits).map(|_| words.drag_to_move));
        let buttons = Vec::from_iter(self.button(Icon::Bin, words.remove, Some(Edit::Remove(line))));
        Some(Card { sentence, notes, buttons, ..Card::default() })
    }

    /// A mouse that only passes over a line gets no card.
    fn of_line(&self, node: NodeId, tick: u64) -> Option<Card> {
        let words = self.words;
        let notes = vec![fill(words.at_tick, &[("subject", &node), ("tick", &tick)])];
        if self.grip != Grip::Held {
            return (self.grip == Grip::Keys).then(|| Card { notes, ..Card::default() });
        }
        let state = self.props.run.history.read(|history| {
            let position = history.moments().partition_point(|moment| moment.tick < tick.max(1));
            history.nodes_at(position).into_iter().find(|it| it.id == node)
        })?;
        let propose = if self.props.view.has_built_in_clients() { words.request_here } else { words.propose_here };
        let tool = |sign, name, tool| CardButton { sign, name, request: Request::Use(tool, node, tick) };
        let mut buttons = Vec::new();
        if self.props.takes_commands {
            buttons.extend(state.up.then(|| tool(Icon::Plus, propose, Tool::Propose)));
            buttons.push(tool(Icon::Bolt, if state.up { words.crash_here } else { words.restart_here }, Tool::Crash));
            buttons.push(tool(
                Icon::Scissors,
                if state.isolated { words.rejoin_here } else { words.cut_here },
                Tool::Cut,
            ));
        }
        if let Output::Request(go) = seek(self.layout, self.layout.place_of(tick)) {
            buttons.push(CardButton { sign: Icon::Arrow, name: words.go_here, request: go });
        }
        // A frame shows the flow in place of the stage, which has the node's menu.
        if !platform::is_embedded() {
            buttons.push(CardButton { sign: Icon::More, name: words.more, request: Request::Inspect(node, tick) });
        }
        Some(Card { notes, buttons, is_menu: true, ..Card::default() })
    }

    fn of_drag(&self, target: Target, edit: Option<&Edit>, consequence: Option<Consequence>, edited: &Layout) -> Card {
        let words = self.words;
        let premises = PreviewWords::of(self.props.lang);
        let arrow = target.message().and_then(|id| edited.chart.arrow(id));
        let sentence = match (edit, arrow) {
            (Some(_), _) if consequence.is_none() => Some(words.impossible.to_owned()),
            (Some(Edit::Move(_, tick)), _) => self.sentence(&fill(premises.moved, &[("tick", tick)]), consequence),
            (_, Some(arrow)) => self.sentence(&fill(premises.arriving, &[("tick", &arrow.due_tick)]), consequence),
            _ => None,
        };
        let late = arrow.map(|arrow| fill(words.late, &[("ticks", &arrow.delay_ticks)]));
        Card { sentence, notes: late.into_iter().chain([words.cancel.to_owned()]).collect(), ..Card::default() }
    }
}

pub(super) fn place(hand: &Hand, layout: &Layout, viewport: &Viewport) -> Option<CardPlace> {
    let at = layout.anchor(&hand.target?);
    let offset = viewport.offset();
    let scale = viewport.scale;
    let at = at.unwrap_or(Point::new(offset.x + viewport.size.0 / 2.0, offset.y));
    let top = (layout.frame.lanes_start() - offset.y).max(0.0);
    Some(CardPlace { target: Point::new((at.x - offset.x) * scale, (at.y - offset.y) * scale), lanes_top: top * scale })
}

#[derive(Properties, PartialEq)]
pub(super) struct CardBoxProps {
    pub card: Option<Shared<Card>>,
    pub place: Option<CardPlace>,
    pub on_choice: Callback<Option<Request>>,
    pub lang: Lang,
}

/// The outer element always exists, so that screen readers announce each new card.
#[component]
pub(super) fn CardBox(CardBoxProps { card, place, on_choice, lang }: &CardBoxProps) -> Html {
    let element = use_node_ref();
    use_effect_with((card.clone(), *place, element.clone()), |(card, place, element)| {
        if let (Some(card), Some(place), Some(element)) = (card, place, element.cast::<HtmlElement>()) {
            position(&element, *place, card.is_menu);
        }
    });
    use_effect_with((card.clone(), element.clone()), |(_, element)| focus_first_button(element));
    let content = card.as_ref().map(|card| {
        let button = |CardButton { sign, name, request }: &CardButton| {
            let request = request.clone();
            let is_harsh = *sign == Icon::Bin;
            let class = if card.is_menu { classes!("menu-item") } else { classes!("button", is_harsh.then_some("is-harsh")) };
            html! { <button type="button" {class} onclick={on_choice.reform(move |_| Some(request.clone()))}>{icon(*sign)}{*name}</button> }
        };
        html! {
            <div ref={element} class={classes!("flow-card", card.is_menu.then_some("is-menu"), (!card.buttons.is_empty()).then_some("has-buttons"))}>
                <div class="flow-card-text">
                    if let Some(sentence) = &card.sentence { <p class="flow-preview">{colored(sentence, &card.colors)}</p> }
                    <p class="flow-notes">{card.notes.join(" · ")}</p>
                </div>
                {for card.buttons.iter().map(button)}
                if !card.buttons.is_empty() && !card.is_menu {
                    <button type="button" class="button quiet icon-button" aria-label={ActionLabels::of(*lang).close}
                        onclick={on_choice.reform(|_| None)}>{icon(Icon::Close)}</button>
                }
            </div>
        }
    });
    html! { <div aria-live="polite">{content}</div> }
}

/// Puts a card above the lanes, where it covers no arrow, and a menu beside its point. Both stay in the window.
fn position(card: &HtmlElement, CardPlace { target: at, lanes_top }: CardPlace, is_menu: bool) {
    let Some(flow) = card.offset_parent().map(|flow| flow.get_bounding_client_rect()) else { return };
    let width = f64::from(card.offset_width());
    let height = f64::from(card.offset_height());
    let left = if is_menu { at.x + 12.0 } else { at.x - width / 2.0 };
    let top = if is_menu { (at.y - 16.0).min(flow.height() - height - EDGE) } else { lanes_top - FLAG_ROWS - height };
    let place = [("--left", left.min(flow.width() - width - EDGE).max(EDGE)), ("--top", top.max(EDGE - flow.top()))];
    for (name, pixels) in place {
        drop(card.style().set_property(name, &format!("{}px", px(pixels))));
    }
}

/// Moves the focus into a card that the keyboard has opened.
fn focus_first_button(card: &NodeRef) {
    let flow = card.cast::<HtmlElement>().and_then(|card| card.closest(".flow").ok()?);
    let find = |selectors: &str| flow.as_ref()?.query_selector(selectors).ok().flatten();
    if let Some(button) = find(".flow-scroll:focus").and_then(|_| find(".flow-card button")) {
        drop(wasm_bindgen::JsCast::unchecked_into::<HtmlElement>(button).focus());
    }
}

/// Shows each quoted value in its own colour.
pub(crate) fn colored(sentence: &str, colors: &ValueColors) -> Html {
    let part = |(index, text): (usize, &str)| {
        let hue = Value::new(text).ok().and_then(|value| DrawnValue::new(&value, colors).hue);
        if index % 2 == 0 {
            text.into()
        } else {
            html! { <b class={classes!(hue.map(hue_class))}>{text.to_owned()}</b> }
        }
    };
    sentence.split(['“', '”']).enumerate().map(part).collect()
}
