//! The card that describes what the user points at, says what an edit would change, and offers buttons.

mod puzzle;
mod rivals;

use super::Move;
use super::charting::Charted;
use super::hand::{Grip, Hand, Input, Output, drop_or_restore, seek};
use super::preview::Prospect;
use super::viewport::Viewport;
use super::{FlowProps, Request};
use crate::page::browser::platform;
use crate::page::state::Dialog;
use crate::page::state::model::{Selection, Shared, Tool};
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::parts::use_part;
use crate::page::widgets::values::colored;
use paxos_drawing::draw::px;
use paxos_drawing::flow::{Arrow, Chart, Layout, Narrator, Target};
use paxos_drawing::stage::geometry::Point;
use paxos_drawing::stage::message::kind_name;
use paxos_engine::node::{NodeId, Role};
use paxos_engine::sim::Command;
use paxos_i18n::Lang;
use paxos_i18n::actions::ActionLabels;
use paxos_i18n::cast::CastWords;
use paxos_i18n::fate::FateWords;
use paxos_i18n::fill::fill;
use paxos_i18n::flow::{FlowLabels, PreviewWords, fixity_sentence, preview_sentence};
use paxos_i18n::logs::RoundWords;
use paxos_i18n::naming::command_name;
use paxos_session::edits::Edit;
use paxos_session::history::value_colors::ValueColors;
use paxos_session::part::Part;
use paxos_session::{Session, Slice, part};
use web_sys::HtmlElement;
use yew::prelude::*;

/// The room that a card keeps from the window's edge, in pixels.
const EDGE: f64 = 8.0;
const MAX_MENU_SLICES: usize = 64;
/// The height of the labels above the first lane, which a card leaves free if it can.
const FLAG_ROWS: f64 = 58.0;

#[derive(Clone, PartialEq, Default)]
pub(super) struct Card {
    /// What the edit would change. Values are in quotation marks.
    pub sentence: Option<String>,
    /// What the target is, and how to act on it.
    pub notes: Vec<String>,
    pub buttons: Vec<CardButton>,
    /// What the picture shows at the target, for a screen reader.
    spoken: Option<String>,
    /// A server's line gets a list of commands beside the pointer.
    is_menu: bool,
    is_luck: bool,
    colors: ValueColors,
}

#[derive(Clone, PartialEq)]
pub(super) struct CardButton {
    sign: Icon,
    name: AttrValue,
    input: Input,
}

/// Where a card belongs, in the page's pixels within the viewport.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct CardPlace {
    target: Point,
    lanes_top: f64,
}

/// Says what the loss of a message would change, if the run can be edited.
pub(crate) fn loss_preview(session: &Session, id: u32, lang: Lang) -> Option<String> {
    let trial = session.trial(&Edit::Drop(id)).ok()?;
    // The stage's menu does not render again, so it says nothing if the rest of the run would take long.
    let consequence = (0..MAX_MENU_SLICES).find_map(|_| trial.advance(&mut Slice::default()))?;
    let protocol = session.scenario().settings.protocol;
    Some(preview_sentence(lang, PreviewWords::of(lang).without, &consequence, protocol.keeps_log()))
}

impl Card {
    /// Whether an open chain should keep its place in the dock. The pointer often just rests where it has clicked.
    pub fn yields(&self, hand: &Hand) -> bool {
        self.buttons.is_empty() && !hand.is_dragging() && (self.sentence.is_none() || hand.rests_on_edit())
    }
}

/// `dragged` has the run as the drag would make it. `prospect` belongs to the hand's [edit](Hand::tried_edit).
#[hook]
pub(super) fn use_card(
    props: &FlowProps,
    hand: &Hand,
    charted: &Charted,
    dragged: &Shared<Layout>,
    prospect: Option<Prospect>,
) -> Option<Shared<Card>> {
    let Charted { layout, chart, .. } = charted;
    let speaks = use_part(Part::Panels, hand.grip == Grip::Keys) && hand.grip == Grip::Keys;
    let drag = hand.dragged_tick().map(|tick| (tick, dragged.clone()));
    let of =
        (hand.target, hand.grip, drag, layout.clone(), prospect, props.offer.takes_commands, props.tool, props.lang);
    let card =
        use_memo((of, hand.rivals.clone(), speaks), |((target, grip, drag, layout, prospect, ..), rivals, _)| {
            let writer = Writer { props, layout, grip: *grip, prospect, words: FlowLabels::of(props.lang) };
            if !rivals.is_empty() {
                return Some(Shared::new(writer.of_rivals(rivals)));
            }
            let card = match (drag, (*target)?) {
                (drag, target) if let Some(card) = writer.in_puzzle(target, drag.as_ref().map(|(tick, _)| *tick)) => {
                    card
                }
                (Some((tick, dragged)), target) => writer.of_drag(target, *tick, dragged),
                (None, target @ (Target::Message(id) | Target::Head(id))) => writer.of_message(id, target)?,
                (None, Target::Pin(line)) => writer.of_pin(line)?,
                (None, Target::Line(node, tick)) => writer.of_line(node, tick)?,
                (None, Target::Outcome(_)) => {
                    Card { notes: vec![writer.words.click_to_ask.to_owned()], ..Card::default() }
                }
                (None, Target::Handle(round)) => {
                    let words = RoundWords::of(props.lang);
                    let hint = if layout.chart.is_open(round) { words.click_to_close } else { words.click_to_open };
                    Card { notes: writer.notes(layout.chart.handle_title(round)?, Some(hint)), ..Card::default() }
                }
            };
            let is_luck = matches!(prospect, Some(Prospect::Known(consequence, _)) if consequence.is_luck);
            let colors = props.run.history.read(|history| history.value_colors());
            let spoken = target.filter(|_| speaks).and_then(|target| part::panels(|| writer.spoken(chart, target)));
            Some(Shared::new(Card { colors, is_luck, spoken, ..card }))
        });
    (*card).clone()
}

struct Writer<'a> {
    props: &'a FlowProps,
    layout: &'a Layout,
    grip: Grip,
    prospect: &'a Option<Prospect>,
    words: &'static FlowLabels,
}

impl Writer<'_> {
    fn sentence(&self, premise: &str) -> Option<String> {
        Some(match self.prospect.as_ref()? {
            Prospect::Impossible => self.words.impossible.to_owned(),
            Prospect::Playing => self.words.playing_on.to_owned(),
            Prospect::Known(consequence, _) => {
                preview_sentence(self.props.lang, premise, consequence, self.props.view.protocol.keeps_log())
            }
        })
    }

    fn spoken(&self, chart: &Chart, target: Target) -> Option<String> {
        self.props.run.history.read(|history| {
            let narrator = Narrator::new(chart, history);
            match target {
                Target::Message(id) | Target::Head(id) => narrator.fate_of(id),
                // In a puzzle, the keys stop right after an arrival.
                Target::Line(node, tick) => {
                    Some(narrator.deeds_at(node, tick.saturating_sub(self.props.board.is_some().into())))
                }
                Target::Pin(_) | Target::Handle(_) | Target::Outcome(_) => None,
            }
        })
    }

    fn route(&self, arrow: &Arrow) -> String {
        let [from, to] = [arrow.name.from, arrow.name.to].map(|node| self.props.lang.name(node));
        fill(self.words.route, &[("message", &self.layout.chart.title(arrow)), ("from", &from), ("to", &to)])
    }

    /// Columns have no time axis.
    fn at_tick(&self, subject: String, tick: u64) -> String {
        match self.layout.chart.has_columns() {
            true => subject,
            false => fill(self.words.at_tick, &[("subject", &subject), ("tick", &tick)]),
        }
    }

    /// Only a mouse gets the hint. The other ways have buttons or keys.
    fn notes(&self, name: String, hint: Option<&str>) -> Vec<String> {
        [name].into_iter().chain(hint.filter(|_| self.grip == Grip::Hover).map(str::to_owned)).collect()
    }

    fn button(&self, sign: Icon, name: &'static str, edit: Option<Edit>) -> Option<CardButton> {
        edit.filter(|_| self.grip == Grip::Held && self.props.run.previewer.is_some()).map(|edit| CardButton {
            sign,
            name: name.into(),
            input: Request::Edit(edit).into(),
        })
    }

    fn of_message(&self, id: u32, target: Target) -> Option<Card> {
        let words = self.words;
        let premises = PreviewWords::of(self.props.lang);
        let arrow = self.layout.chart.arrow(id)?;
        let edit = drop_or_restore(&self.layout.chart, id).filter(|_| self.props.run.previewer.is_some());
        let is_dropped = matches!(edit, Some(Edit::Restore(_)));
        let premise = if is_dropped { premises.with } else { premises.without };
        let hint = if is_dropped { words.click_to_restore } else { words.click_to_drop };
        let sign = if is_dropped { Icon::Undo } else { Icon::Bin };
        let name = if is_dropped { words.restore } else { words.drop_it };
        let hint = match target {
            _ if self.props.tool == Tool::Cut => words.click_to_cut,
            Target::Head(_) if self.layout.chart.has_delays() => words.drag_to_delay,
            _ => hint,
        };
        let mut notes = self.notes(self.route(arrow), edit.as_ref().map(|_| hint));
        if self.grip == Grip::Held && matches!(edit, Some(Edit::Drop(_))) && self.layout.chart.has_delays() {
            notes.push(words.drag_handle.to_owned());
        }
        if arrow.delay_ticks > 0 {
            notes.insert(1, fill(words.late, &[("ticks", &arrow.delay_ticks)]));
        }
        notes.extend(self.props.run.fixity.map(|it| fixity_sentence(self.props.lang, it)));
        let sentence = self.sentence(premise);
        let moves = self.moves(Selection::Message(id), self.layout.chart.sent_tick(arrow));
        let may_crash =
            self.props.offer.takes_commands && self.layout.chart.has_delays() && !arrow.name.from.is_client();
        let crash = (may_crash && matches!(edit, Some(Edit::Drop(_)))).then_some(Edit::CrashAfter(id));
        notes.extend(
            crash
                .as_ref()
                .filter(|_| self.grip == Grip::Hover && moves.is_none())
                .map(|_| words.more_by_menu.to_owned()),
        );
        let edits = [self.button(sign, name, edit), self.button(Icon::Bolt, words.crash_after, crash)];
        let buttons = moves.unwrap_or_else(|| edits.into_iter().flatten().collect());
        Some(Card { sentence, notes, buttons, ..Card::default() })
    }

    /// Returns `None` outside an exercise.
    fn moves(&self, target: Selection, tick: u64) -> Option<Vec<CardButton>> {
        let button = |Move { name, tick, commands }| {
            let sign = match commands.first() {
                Some(Command::Drop(_)) => Icon::Bin,
                Some(Command::Hold(_) | Command::Pause { .. }) => Icon::Pause,
                Some(Command::Cut(_) | Command::Isolate(_)) => Icon::Scissors,
                Some(Command::Crash(_) | Command::Wipe(_)) => Icon::Bolt,
                Some(Command::Propose { .. }) => Icon::Plus,
                _ => Icon::Replay,
            };
            CardButton { sign, name: name.into(), input: Request::Give(tick, commands).into() }
        };
        let moves = self.props.moves.as_ref().filter(|_| self.grip == Grip::Held)?;
        Some(moves.emit((target, tick)).into_iter().map(button).collect())
    }

    fn of_pin(&self, line: usize) -> Option<Card> {
        let words = self.words;
        let (pin, tick) = self.layout.chart.pin_of_line(line)?;
        let name = command_name(self.props.lang, &pin.command);
        let waits = pin.command.awaited().is_some();
        let sentence = match pin.is_idle {
            true => Some(if waits { words.never_sent } else { words.impossible }.to_owned()),
            false => self.sentence(PreviewWords::of(self.props.lang).removed),
        };
        let name = if waits { name } else { self.at_tick(name, tick) };
        let notes = self.notes(name, self.props.run.previewer.as_ref().filter(|_| !waits).map(|_| words.drag_to_move));
        let mut buttons = Vec::from_iter(self.button(Icon::Bin, words.remove, Some(Edit::Remove(line))));
        if pin.is_call && self.grip == Grip::Held && self.props.inquiry.is_some() {
            let event = self
                .props
                .run
                .history
                .read(|history| history.commands().iter().find(|it| it.line == line).map(|it| it.event))?;
            buttons.push(CardButton {
                sign: Icon::Arrow,
                name: FateWords::of(self.props.lang).follow.into(),
                input: Request::AskWhy(event).into(),
            });
        }
        Some(Card { sentence, notes, buttons, ..Card::default() })
    }

    /// A mouse that only passes over a line gets no card.
    fn of_line(&self, node: NodeId, tick: u64) -> Option<Card> {
        let words = self.words;
        let notes = vec![self.at_tick(self.props.lang.name(node).to_string(), tick)];
        if self.grip != Grip::Held {
            return (self.grip == Grip::Keys).then(|| Card { notes, ..Card::default() });
        }
        let state = self.props.run.history.read(|history| {
            let position = history.moments().partition_point(|moment| moment.tick < tick.max(1));
            history.nodes_at(position).into_iter().find(|it| it.id == node)
        })?;
        let cast = CastWords::of(self.props.lang);
        let propose = match &self.props.view {
            view if view.has_columns() => cast.propose_here,
            view if view.has_built_in_clients() => words.request_here,
            _ => words.propose_here,
        };
        let tool = |sign, name: &'static str, tool| CardButton {
            sign,
            name: name.into(),
            input: Request::Use(tool, Selection::Node(node), tick).into(),
        };
        let mut buttons = Vec::new();
        if let Some(moves) = self.moves(Selection::Node(node), tick) {
            buttons = moves;
        } else if self.props.offer.takes_commands {
            buttons.extend(self.props.next_steps.iter().flat_map(|steps| steps.emit(node)).map(|step| {
                CardButton {
                    sign: Icon::Arrow,
                    name: fill(
                        if step.is_late { cast.deliver_late } else { cast.send },
                        &[("kind", &kind_name(step.line.kind, self.props.lang))],
                    )
                    .into(),
                    input: Request::Open(Dialog::Step(step.into())).into(),
                }
            }));
            buttons.extend((state.up && state.is(Role::Proposer)).then(|| tool(Icon::Plus, propose, Tool::Propose)));
            let follows = state.up && state.server.as_ref().is_some_and(|server| server.leads().is_none());
            let timeout = Edit::Add(tick, Command::Fire { node, timer: None, crash_after: None });
            buttons.extend(self.button(
                Icon::Replay,
                words.time_out_here,
                (follows && self.layout.chart.has_delays()).then_some(timeout),
            ));
            buttons.push(tool(Icon::Bolt, if state.up { words.crash_here } else { words.restart_here }, Tool::Crash));
            buttons.push(tool(
                Icon::Scissors,
                if state.isolated { words.rejoin_here } else { words.cut_here },
                Tool::Cut,
            ));
        }
        if let (Output::Request(go), false) =
            (seek(self.layout, self.layout.place_of(tick)), self.props.offer.hides_cursor)
        {
            buttons.push(CardButton { sign: Icon::Arrow, name: words.go_here.into(), input: go.into() });
        }
        if self.props.may_rename {
            let name = cast.rename.into();
            buttons.push(CardButton { sign: Icon::Document, name, input: Request::Open(Dialog::Rename(node)).into() });
        }
        // A frame shows the flow in place of the stage, which has the node's menu.
        if !self.props.offer.is_in_frame {
            buttons.push(CardButton {
                sign: Icon::More,
                name: words.more.into(),
                input: Request::Inspect(node, tick).into(),
            });
        }
        Some(Card { notes, buttons, is_menu: true, ..Card::default() })
    }

    fn of_drag(&self, target: Target, tick: u64, edited: &Layout) -> Card {
        let words = self.words;
        let premises = PreviewWords::of(self.props.lang);
        let arrow = target.message().and_then(|id| edited.chart.arrow(id));
        let premise = match arrow {
            Some(arrow) => fill(premises.arriving, &[("tick", &arrow.due_tick)]),
            None => fill(premises.moved, &[("tick", &tick)]),
        };
        let late = arrow.map(|arrow| fill(words.late, &[("ticks", &arrow.delay_ticks)]));
        let notes = late.into_iter().chain([words.cancel.to_owned()]).collect();
        Card { sentence: self.sentence(&premise), notes, ..Card::default() }
    }
}

pub(super) fn place(hand: &Hand, layout: &Layout, viewport: &Viewport) -> Option<CardPlace> {
    let at = if hand.menu_point.is_some() { hand.menu_point } else { layout.anchor(&hand.target?) };
    let offset = viewport.offset();
    let scale = viewport.scale;
    let at = at.unwrap_or(Point::new(offset.x + viewport.size.0 / 2.0, offset.y));
    let frame = &layout.frame;
    let tier_top = frame.breadth * frame.tier_of(frame.split(at).0) as f64;
    let top = (tier_top + frame.lanes_start() - offset.y).max(0.0);
    Some(CardPlace { target: Point::new((at.x - offset.x) * scale, (at.y - offset.y) * scale), lanes_top: top * scale })
}

#[derive(Properties, PartialEq)]
pub(super) struct CardBoxProps {
    pub card: Option<Shared<Card>>,
    pub place: Option<CardPlace>,
    pub on_choice: Callback<Input>,
    pub lang: Lang,
    /// Whether the card takes the dock's place, unless it is a menu.
    pub is_docked: bool,
    /// A hidden card is still read out.
    pub is_hidden: bool,
}

/// The outer element always exists, so that screen readers announce each new card.
#[component]
pub(super) fn CardBox(CardBoxProps { card, place, on_choice, lang, is_docked, is_hidden }: &CardBoxProps) -> Html {
    let element = use_node_ref();
    let is_docked = *is_docked && card.as_ref().is_some_and(|card| !card.is_menu);
    use_effect_with((card.clone(), *place, element.clone(), is_docked), |(card, place, element, is_docked)| {
        match (card, place, element.cast::<HtmlElement>()) {
            (.., Some(element)) if *is_docked => lay_over_dock(&element),
            (Some(card), Some(place), Some(element)) => position(&element, *place, card.is_menu),
            _ => {}
        }
    });
    use_effect_with((card.clone(), element.clone()), |(_, element)| focus_first_button(element));
    let content = card.as_ref().map(|card| {
        let button = |(index, CardButton { sign, name, input }): (usize, &CardButton)| {
            let input = input.clone();
            let is_harsh = *sign == Icon::Bin;
            let is_second = index == 1 && card.buttons[0].sign == Icon::Bin && card.buttons.len() == 2;
            let class = if card.is_menu { classes!("menu-item") } else { classes!("button", is_harsh.then_some("is-harsh"), is_second.then_some("is-second")) };
            html! { <button type="button" {class} onclick={on_choice.reform(move |_| input.clone())}>{icon(*sign)}{name}</button> }
        };
        let class = classes!(
            "flow-card",
            card.is_menu.then_some("is-menu"),
            (!card.buttons.is_empty()).then_some("has-buttons"),
            is_docked.then_some("is-docked"),
            is_hidden.then_some("is-hidden"),
        );
        html! {
            <div ref={element} {class} data-name={card.sentence.as_ref().map(|_| FlowLabels::of(*lang).preview)}>
                <div class="flow-card-text">
                    if let Some(sentence) = &card.sentence {
                        <p class="flow-preview">
                            {card.is_luck.then(|| icon(Icon::Dice))}{colored(sentence, &card.colors)}
                            if card.is_luck { {" "}<small>{PreviewWords::of(*lang).luck_about}</small> }
                        </p>
                    }
                    <p class="flow-notes">{card.notes.join(" · ")}</p>
                    if let Some(spoken) = &card.spoken { <p class="visually-hidden">{spoken.clone()}</p> }
                </div>
                {for card.buttons.iter().enumerate().map(button)}
                if !card.buttons.is_empty() && !card.is_menu {
                    <button type="button" class="button quiet icon-button" aria-label={ActionLabels::of(*lang).close}
                        onclick={on_choice.reform(|_| Input::Choose(None))}>{icon(Icon::Close)}</button>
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
    set_lengths(card, &place);
}

/// The card stays within the flow for the keyboard's sake, so it only lies over the dock.
fn lay_over_dock(card: &HtmlElement) {
    let dock = platform::document()
        .and_then(|document| document.get_element_by_id("strip").or_else(|| document.get_element_by_id("dock")));
    let Some(dock) = dock.map(|dock| dock.get_bounding_client_rect()) else { return };
    set_lengths(
        card,
        &[("--left", dock.x()), ("--top", dock.y()), ("--width", dock.width()), ("--height", dock.height())],
    );
}

fn set_lengths(card: &HtmlElement, lengths: &[(&str, f64)]) {
    for &(name, pixels) in lengths {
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
