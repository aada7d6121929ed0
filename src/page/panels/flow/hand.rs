//! Decides what the pointer and the keys do in the flow. Nothing here uses the browser.

use super::{Request, board};
use crate::page::state::model::{Selection, Tool};
use paxos_drawing::flow::{Chart, Fate, Layout, RoundId, Target};
use paxos_drawing::stage::geometry::Point;
use paxos_engine::sim::Command;
use paxos_session::edits::Edit;
use paxos_session::scenario::{EditBudget, EditKind};

/// A press that moves less than this is a click.
const CLICK_SLOP: f64 = 6.0;
/// Half the width of a target.
const MOUSE_REACH: f64 = 12.0;
const FINGER_REACH: f64 = 22.0;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Key {
    Left,
    Right,
    Up,
    Down,
    Enter,
    Delete,
}

impl Key {
    /// Reads the browser's name of a key. Returns `None` if the flow has no use for that key.
    pub fn named(name: &str) -> Option<Self> {
        Some(match name {
            "ArrowLeft" => Self::Left,
            "ArrowRight" => Self::Right,
            "ArrowUp" => Self::Up,
            "ArrowDown" => Self::Down,
            "Enter" => Self::Enter,
            "Delete" | "Backspace" => Self::Delete,
            _ => return None,
        })
    }
}

#[derive(Clone, Copy, PartialEq, Default)]
pub(super) struct Abilities {
    pub edits: bool,
    pub commands: bool,
    /// Whether the user may ask why.
    pub asks: bool,
    pub tool: Tool,
    /// In a puzzle, what is left of its budget.
    pub left: Option<EditBudget>,
    /// The place on a line that a puzzle's hint marks.
    pub hinted: Option<Target>,
}

impl Abilities {
    /// Returns the edit that a click on a message makes. If a puzzle offers two, the card asks which one.
    fn edit_of_click(self, layout: &Layout, id: u32) -> Option<Edit> {
        let Some(left) = &self.left else { return drop_or_restore(&layout.chart, id).filter(|_| self.edits) };
        let mut edits = board::message_edits(&layout.chart, id, left);
        edits.pop().filter(|_| self.edits && edits.is_empty())
    }

    fn only_drops(self) -> bool {
        self.tool == Tool::Drop || self.left.is_some_and(|left| left.kinds().all(|kind| kind == EditKind::Drop))
    }

    pub fn may_drag(self, layout: &Layout, target: Target) -> bool {
        self.edits && self.left.is_none_or(|left| board::may_drag(layout, target, &left))
    }

    fn offers(self, layout: &Layout, target: Target) -> bool {
        self.left.is_none_or(|left| board::offers(layout, target, &left))
    }

    /// An armed tool finds only its own kind of target, and the handles.
    fn wants(self, layout: &Layout, target: &Target) -> bool {
        match self.tool {
            _ if matches!(target, Target::Handle(_)) => true,
            Tool::Drop if self.edits => target.message().is_some(),
            Tool::Cut if self.commands && target.message().is_some() => true,
            tool if self.commands && tool.acts_on_nodes() => match *target {
                // The box of a call is part of its client's line.
                Target::Pin(line) => layout.chart.pin_of_line(line).is_some_and(|(pin, _)| !pin.is_call),
                target => matches!(target, Target::Line(..)),
            },
            _ => self.offers(layout, *target) && (self.asks || !matches!(target, Target::Outcome(_))),
        }
    }

    fn stops(self, layout: &Layout, lane: usize) -> Vec<Target> {
        let stops = layout.stops(lane);
        if self.left.is_none() {
            return stops;
        }
        board::after_arrivals(stops).filter(|target| self.offers(layout, *target)).collect()
    }
}

#[derive(Clone, PartialEq, Debug)]
pub(super) enum Input {
    Down {
        at: Point,
        is_touch: bool,
    },
    Move(Point),
    Up,
    /// A right click.
    Menu(Point),
    Leave,
    /// Escape, or the browser has taken the pointer to scroll.
    Cancel,
    Key {
        key: Key,
        shift: bool,
    },
    /// A button of the card. The close button has no request.
    Choose(Option<Request>),
    /// One of the things that lie under the finger.
    Pick(Target),
}

impl From<Request> for Input {
    fn from(request: Request) -> Self {
        Self::Choose(Some(request))
    }
}

#[derive(Clone, PartialEq, Debug)]
pub(super) enum Output {
    Request(Request),
    /// Opens the rounds of a handle, or closes them.
    Toggle(RoundId),
    /// Scrolls the picture by this much.
    Pan(Point),
}

/// How the user has reached the target.
#[derive(Clone, Copy, PartialEq, Default, Debug)]
pub(super) enum Grip {
    #[default]
    Hover,
    Keys,
    /// By a tap or a click, so the target stays, and its card has buttons.
    Held,
}

#[derive(Clone, PartialEq, Debug)]
struct Press {
    start: Point,
    is_touch: bool,
    target: Option<Target>,
    may_drag: bool,
    is_dragging: bool,
    edit: Option<Edit>,
    /// The tick to which the target is dragged.
    tick: u64,
}

#[derive(Clone, PartialEq, Default, Debug)]
pub(super) struct Hand {
    pub target: Option<Target>,
    pub grip: Grip,
    /// The number of events before the place that the mouse is over, if the picture shows logs.
    position: Option<usize>,
    /// The point at which a click has opened the menu of a line. A head stands for the far end of its line.
    pub menu_point: Option<Point>,
    /// What lies under a finger that may mean several things. The card asks which.
    pub rivals: Vec<Target>,
    press: Option<Press>,
    /// A command that has just moved to this tick, where it gets a new line.
    moved: Option<(Command, u64)>,
    /// The message of the last edit, until the user points at something else.
    edited: Option<u32>,
    /// Whether the target is a command that the user has just moved.
    has_moved_pin: bool,
}

/// Returns the edit that drops a message, or restores it. A message that is lost anyway has none.
pub(super) fn drop_or_restore(chart: &Chart, id: u32) -> Option<Edit> {
    let arrow = chart.arrow(id)?;
    match arrow.fate {
        _ if arrow.is_dropped() => Some(Edit::Restore(id)),
        Fate::Lost { .. } => None,
        Fate::Delivered(_) | Fate::Held { .. } | Fate::Open => Some(Edit::Drop(id)),
    }
}

/// Returns the tick that a drag of the target changes.
fn tick_of(layout: &Layout, target: Target) -> Option<u64> {
    match target {
        Target::Message(id) | Target::Head(id) => {
            let arrow = layout.chart.arrow(id)?;
            (layout.chart.has_delays() && matches!(arrow.fate, Fate::Delivered(_) | Fate::Open))
                .then_some(arrow.due_tick)
        }
        Target::Pin(line) => {
            layout.chart.pin_of_line(line).filter(|(pin, _)| pin.command.awaited().is_none()).map(|it| it.1)
        }
        Target::Line(..) | Target::Handle(_) | Target::Outcome(_) => None,
    }
}

/// Returns the edit that moves the target to a tick. No message arrives before its latency is over.
fn moved_to(layout: &Layout, target: Target, tick: u64) -> Option<Edit> {
    let old = tick_of(layout, target).filter(|old| *old != tick)?;
    match (target, target.message().and_then(|id| layout.chart.arrow(id))) {
        (Target::Pin(line), _) => Some(Edit::Move(line, tick)),
        (_, Some(arrow)) => {
            let ticks = u32::try_from((u64::from(arrow.delay_ticks) + tick).saturating_sub(old)).ok()?;
            (ticks != arrow.delay_ticks).then_some(Edit::Delay(arrow.id, ticks))
        }
        _ => None,
    }
}

impl Hand {
    pub fn is_dragging(&self) -> bool {
        self.press.as_ref().is_some_and(|press| press.is_dragging && press.may_drag)
    }

    /// Returns the edit that the user drags or, by pointing, asks about.
    pub fn tried_edit(&self, layout: &Layout, can: Abilities) -> Option<Edit> {
        // A preview would give a puzzle away.
        match self.target.filter(|_| can.edits && can.left.is_none())? {
            _ if self.is_dragging() => self.press.as_ref()?.edit.clone(),
            Target::Message(id) | Target::Head(id) if can.tool != Tool::Cut => drop_or_restore(&layout.chart, id),
            Target::Pin(line) => {
                layout.chart.pin_of_line(line).filter(|(pin, _)| !pin.is_idle).and(Some(Edit::Remove(line)))
            }
            _ => None,
        }
    }

    /// Whether the user still points at what they have just edited.
    pub fn rests_on_edit(&self) -> bool {
        let is_message = self.edited.is_some() && self.edited == self.target.and_then(Target::message);
        !self.is_dragging() && (is_message || self.has_moved_pin)
    }

    /// Returns the number of events before the moment whose logs the user asks for: with the mouse, a tap or the keys.
    pub fn pointed_position(&self, layout: &Layout) -> Option<usize> {
        let target = self.target.filter(|_| self.grip != Grip::Hover && layout.frame.shows_logs());
        let along = target.and_then(|target| layout.anchor(&target)).map(|at| layout.frame.split(at).0);
        along.map(|along| layout.position_at(along)).or(self.position)
    }

    pub fn dragged_tick(&self) -> Option<u64> {
        self.press.as_ref().filter(|_| self.is_dragging()).map(|press| press.tick)
    }

    /// Returns the class that chooses the pointer's shape, and keeps a finger from scrolling.
    pub fn class(&self) -> Option<&'static str> {
        match self.target? {
            _ if self.is_dragging() => Some("is-dragging"),
            Target::Message(_) | Target::Head(_) | Target::Pin(_) if self.grip == Grip::Held => Some("is-holding"),
            Target::Head(_) | Target::Pin(_) => Some("can-drag"),
            Target::Message(_) | Target::Line(..) | Target::Handle(_) | Target::Outcome(_) => Some("can-click"),
        }
    }

    /// Returns the place of the handle that drags an arrowhead.
    pub fn handle(&self, layout: &Layout) -> Option<Point> {
        let target =
            self.target.filter(|it| matches!(it, Target::Head(_)) || self.grip == Grip::Held || self.is_dragging())?;
        tick_of(layout, target).and(layout.anchor(&Target::Head(target.message()?)))
    }

    /// Keeps the target after the run has changed, if it still exists.
    pub fn find_again(&mut self, layout: &Layout) {
        if let Some((command, tick)) = self.moved.take() {
            let same = layout.chart.pins.iter().filter(|pin| pin.command == command);
            let at_tick = same.filter_map(|pin| layout.chart.pin_of_line(pin.line)).find(|(_, at)| *at == tick);
            self.target = at_tick.map(|(pin, _)| Target::Pin(pin.line));
        }
        self.target.take_if(|target| layout.anchor(target).is_none());
        self.rivals.retain(|target| layout.anchor(target).is_some());
    }

    pub fn handle_input(&mut self, input: Input, layout: &Layout, can: Abilities) -> Vec<Output> {
        match input {
            Input::Move(at) if self.press.is_none() && layout.frame.shows_logs() => {
                let along = layout.frame.split(at).0;
                self.position = (along >= layout.frame.gutter).then(|| layout.position_at(along));
            }
            Input::Leave | Input::Key { .. } => self.position = None,
            _ => {}
        }
        match input {
            Input::Down { at, is_touch } => self.press_at(at, is_touch, layout, can),
            Input::Move(at) if self.press.is_some() => return self.drag_to(at, layout, can),
            Input::Move(_) | Input::Leave if self.grip == Grip::Held || self.press.is_some() => {}
            Input::Move(at) => {
                self.point_at(pointed_at(layout, at, false, can));
                self.grip = Grip::Hover;
            }
            Input::Leave => _ = self.target.take_if(|_| self.grip == Grip::Hover),
            Input::Up => return self.release(layout, can),
            Input::Menu(at) => {
                return self.hold(layout.target_among(at, MOUSE_REACH, &|it| !matches!(it, Target::Outcome(_))));
            }
            Input::Cancel => return self.let_go(),
            Input::Key { key, shift } => return self.press_key(key, shift, layout, can),
            Input::Choose(request) => {
                let mut outputs = self.let_go();
                outputs.extend(request.map(Output::Request));
                return outputs;
            }
            Input::Pick(target) => {
                let at = self.menu_point.unwrap_or(Point::new(0.0, 0.0));
                self.let_go();
                return self.click(Some(target), at, true, layout, can);
            }
        }
        Vec::new()
    }

    fn point_at(&mut self, target: Option<Target>) {
        self.edited.take_if(|id| target.and_then(Target::message) != Some(*id));
        self.has_moved_pin &= target == self.target;
        self.menu_point = None;
        self.rivals.clear();
        self.target = target;
    }

    fn let_go(&mut self) -> Vec<Output> {
        let had_selected = self.grip == Grip::Held && self.target.and_then(Target::message).is_some();
        *self = Self { position: self.position, ..Self::default() };
        Vec::from_iter(had_selected.then_some(Output::Request(Request::Select(None))))
    }

    fn hold(&mut self, target: Option<Target>) -> Vec<Output> {
        let mut outputs = self.let_go();
        if let Some(Target::Handle(round)) = target {
            outputs.push(Output::Toggle(round));
        } else if let Some(target) = target {
            self.target = Some(target);
            self.grip = Grip::Held;
            outputs = vec![Output::Request(Request::Select(target.message().map(Selection::Message)))];
        }
        outputs
    }

    /// A finger drags only what it has tapped before, so that it can scroll everywhere else.
    fn press_at(&mut self, start: Point, is_touch: bool, layout: &Layout, can: Abilities) {
        let held = self.target.filter(|_| self.grip == Grip::Held);
        let is_on_handle = self.handle(layout).is_some_and(|handle| handle.distance(start) <= FINGER_REACH + 4.0);
        let target = held.filter(|_| is_on_handle).or_else(|| pointed_at(layout, start, is_touch, can));
        let is_movable = target.is_some_and(|it| can.may_drag(layout, it) && tick_of(layout, it).is_some());
        let may_drag = is_movable && (!is_touch || target == held);
        self.press = Some(Press { start, is_touch, target, may_drag, is_dragging: false, edit: None, tick: 0 });
    }

    fn drag_to(&mut self, at: Point, layout: &Layout, can: Abilities) -> Vec<Output> {
        let Some(press) = self.press.as_mut().filter(|it| it.is_dragging || it.start.distance(at) > CLICK_SLOP) else {
            return Vec::new();
        };
        let has_begun = !std::mem::replace(&mut press.is_dragging, true);
        let dragged =
            press.target.filter(|_| press.may_drag).and_then(|target| Some((target, tick_of(layout, target)?)));
        let Some((target, tick)) = dragged else {
            let pan = Output::Pan(Point::new(press.start.x - at.x, press.start.y - at.y));
            return if press.is_touch { Vec::new() } else { vec![Output::Request(Request::Pause), pan] };
        };
        let moved = layout.frame.split(at).0 - layout.frame.split(press.start).0;
        press.tick = layout.tick_at(layout.place_of(tick) + moved);
        if let Some((left, arrow)) = can.left.zip(target.message().and_then(|id| layout.chart.arrow(id))) {
            let longest = u64::from(left.ticks(EditKind::Delay).saturating_sub(arrow.delay_ticks));
            press.tick = press.tick.min(tick + longest);
        }
        press.edit = moved_to(layout, target, press.tick);
        self.target = Some(target);
        Vec::from_iter(has_begun.then_some(Output::Request(Request::Pause)))
    }

    fn release(&mut self, layout: &Layout, can: Abilities) -> Vec<Output> {
        let Some(press) = self.press.take() else { return Vec::new() };
        if press.is_dragging {
            return self.make(press.edit, layout);
        }
        if !self.rivals.is_empty() {
            return self.let_go();
        }
        // A tap on what is held, or on a hint's ring, leaves no doubt. Nor does one that closes a card.
        let is_closing = |target: &Target| self.grip == Grip::Held && target.message().is_none();
        let is_plain = |target: &Target| [self.target, can.hinted].contains(&Some(*target)) || is_closing(target);
        let rivals = match press.is_touch && !press.target.as_ref().is_some_and(is_plain) {
            true => layout.rivals_of(press.target, press.start, &|it| can.wants(layout, it)),
            false => Vec::new(),
        };
        if rivals.is_empty() {
            return self.click(press.target, press.start, press.is_touch, layout, can);
        }
        let outputs = self.let_go();
        *self = Self { rivals, grip: Grip::Held, menu_point: Some(press.start), ..Self::default() };
        outputs
    }

    fn click(
        &mut self,
        target: Option<Target>,
        at: Point,
        is_touch: bool,
        layout: &Layout,
        can: Abilities,
    ) -> Vec<Output> {
        let edit = target.and_then(Target::message).and_then(|id| can.edit_of_click(layout, id));
        let along = layout.frame.split(at).0;
        match target {
            Some(target)
                if can.commands
                    && can.tool == Tool::Cut
                    && let Some(cut) = cut_link(layout, target) =>
            {
                vec![cut]
            }
            // A finger covers what it touches, so it sees the preview first, unless a drop is all that it can mean.
            _ if edit.is_some() && (!is_touch || can.only_drops()) => {
                let mut outputs = self.let_go();
                outputs.extend(self.make(edit, layout));
                outputs
            }
            Some(Target::Line(node, tick)) if can.commands && can.tool.acts_on_nodes() => {
                vec![Output::Request(Request::Use(can.tool, Selection::Node(node), tick))]
            }
            Some(Target::Outcome(event)) => {
                let mut outputs = self.let_go();
                outputs.push(Output::Request(Request::AskWhy(event)));
                outputs
            }
            Some(Target::Line(..)) | None if self.grip == Grip::Held => self.let_go(),
            None if can.commands && can.tool != Tool::Select && can.tool != Tool::Deliver => Vec::new(),
            None => vec![seek(layout, along)],
            Some(Target::Line(..)) if !can.commands => vec![seek(layout, along)],
            target => {
                let outputs = self.hold(target);
                let is_line = matches!(target, Some(Target::Line(..)));
                self.menu_point = (is_line && layout.chart.has_columns()).then_some(at);
                outputs
            }
        }
    }

    fn make(&mut self, edit: Option<Edit>, layout: &Layout) -> Vec<Output> {
        match edit {
            Some(Edit::Move(line, tick)) => {
                self.moved = layout.chart.pin_of_line(line).map(|(pin, _)| (pin.command.clone(), tick));
                self.has_moved_pin = true;
            }
            Some(Edit::Drop(id) | Edit::Restore(id) | Edit::Delay(id, _)) => self.edited = Some(id),
            Some(Edit::CrashAfter(_) | Edit::Add(..) | Edit::Remove(_)) | None => {}
        }
        Vec::from_iter(edit.map(|edit| Output::Request(Request::Edit(edit))))
    }

    fn press_key(&mut self, key: Key, shift: bool, layout: &Layout, can: Abilities) -> Vec<Output> {
        let forward = matches!(key, Key::Right | Key::Down);
        let Some(target) = self.target else {
            self.target = (0..layout.chart.lanes.len()).find_map(|lane| can.stops(layout, lane).first().copied());
            self.grip = Grip::Keys;
            return Vec::new();
        };
        let edit = match (key, target) {
            (Key::Enter, Target::Line(node, tick)) if can.commands && can.tool.acts_on_nodes() => {
                return vec![Output::Request(Request::Use(can.tool, Selection::Node(node), tick))];
            }
            (Key::Enter, Target::Handle(round)) => return vec![Output::Toggle(round)],
            (Key::Enter, _) => return self.hold(Some(target)),
            (Key::Delete, Target::Pin(line)) => Some(Edit::Remove(line)),
            (Key::Delete, _) => target.message().and_then(|id| can.edit_of_click(layout, id)),
            (Key::Left | Key::Right, Target::Line(node, tick)) if shift => {
                self.target = Some(Target::Line(node, tick.saturating_add_signed(if forward { 1 } else { -1 })));
                None
            }
            // One tick would use up a puzzle's delay.
            (Key::Left | Key::Right, _) if shift && can.left.is_none() => {
                let tick = tick_of(layout, target).map(|tick| tick.saturating_add_signed(if forward { 1 } else { -1 }));
                tick.and_then(|tick| moved_to(layout, target, tick))
            }
            _ => {
                let next = neighbour(layout, target, matches!(key, Key::Up | Key::Down), forward, can);
                self.point_at(next.or(self.target));
                self.grip = Grip::Keys;
                None
            }
        };
        self.make(edit.filter(|_| can.edits), layout)
    }
}

fn pointed_at(layout: &Layout, at: Point, is_touch: bool, can: Abilities) -> Option<Target> {
    // Where time is squeezed, the hint's ring covers many ticks, and not all of them solve the puzzle.
    let is_on_ring = |target: &Target| layout.anchor(target).is_some_and(|ring| ring.distance(at) <= MOUSE_REACH);
    if can.hinted.as_ref().is_some_and(is_on_ring) {
        return can.hinted;
    }
    layout.target_among(at, if is_touch { FINGER_REACH } else { MOUSE_REACH }, &|it| can.wants(layout, it))
}

/// Cuts or heals the link of a message, as of the tick at which it is sent.
fn cut_link(layout: &Layout, target: Target) -> Option<Output> {
    let arrow = layout.chart.arrow(target.message()?)?;
    let link = Selection::Link(arrow.name.from.min(arrow.name.to), arrow.name.from.max(arrow.name.to));
    Some(Output::Request(Request::Use(Tool::Cut, link, layout.chart.sent_tick(arrow))))
}

pub(super) fn seek(layout: &Layout, along: f64) -> Output {
    Output::Request(Request::Seek { position: layout.position_at(along), tick: layout.tick_at(along) })
}

/// Returns the next stop of the target's lane, or the nearest stop of the next lane.
fn neighbour(layout: &Layout, target: Target, changes_lane: bool, forward: bool, can: Abilities) -> Option<Target> {
    let along = |target: &Target| layout.anchor(target).map_or(0.0, |at| layout.frame.split(at).0);
    let nearest = |stops: &[Target]| {
        let distance = |index: &usize| (along(&stops[*index]) - along(&target)).abs();
        (0..stops.len()).min_by(|one, other| distance(one).total_cmp(&distance(other)))
    };
    let step = |index: usize| index.checked_add_signed(if forward { 1 } else { -1 });
    if changes_lane {
        let lanes = std::iter::successors(step(layout.lane_of(&target)), |lane| step(*lane));
        let mut all = lanes.take_while(|lane| *lane < layout.chart.lanes.len()).map(|lane| can.stops(layout, lane));
        let stops = all.find(|stops| !stops.is_empty())?;
        return stops.get(nearest(&stops)?).copied();
    }
    let stops = can.stops(layout, layout.lane_of(&target));
    let index = stops.iter().position(|stop| *stop == target).and_then(step).or_else(|| nearest(&stops));
    stops.get(index?).copied()
}
