//! Passes the browser's events to the [`Hand`], and carries out what it decides.

use super::Request;
use super::charting::Opened;
use super::hand::{Abilities, Grip, Hand, Input, Key, Output};
use super::viewport::Viewport;
use crate::page::browser::platform::Listener;
use crate::page::state::model::Shared;
use paxos_drawing::flow::Layout;
use paxos_drawing::stage::geometry::Point;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

pub(super) struct Handlers {
    /// The element that takes the pointer's events.
    pub sheet: NodeRef,
    /// The point of the last press.
    pub pressed: Rc<Cell<Option<Point>>>,
    pub onkeydown: Callback<KeyboardEvent>,
    pub onblur: Callback<FocusEvent>,
    pub on_choice: Callback<Input>,
}

/// What the last render knew. The listeners outlive it.
#[derive(Clone)]
struct Context {
    hand: Rc<RefCell<Hand>>,
    pressed: Rc<Cell<Option<Point>>>,
    layout: Shared<Layout>,
    viewport: Viewport,
    abilities: Abilities,
    on_request: Callback<Request>,
    opened: UseStateHandle<Opened>,
    render: UseForceUpdateHandle,
}

impl Context {
    fn send(&self, input: Input) {
        let before = self.hand.borrow().clone();
        let outputs = self.hand.borrow_mut().handle_input(input, &self.layout, self.abilities);
        if *self.hand.borrow() != before {
            self.render.force_update();
        }
        for output in outputs {
            match output {
                Output::Request(request) => self.on_request.emit(request),
                Output::Toggle(round) => self.opened.set(self.opened.setting(round, !self.layout.chart.is_open(round))),
                Output::Pan(by) => {
                    let offset = self.viewport.offset();
                    self.viewport.scroll_to(Point::new(offset.x + by.x, offset.y + by.y));
                }
            }
        }
    }

    fn on_pointer(&self, sheet: &Element, event: &PointerEvent) {
        let area = sheet.get_bounding_client_rect();
        let scale = self.viewport.scale;
        let at = Point::new(
            (f64::from(event.client_x()) - area.x()) / scale,
            (f64::from(event.client_y()) - area.y()) / scale,
        );
        match event.type_().as_str() {
            "pointerdown" if event.button() == 0 && event.is_primary() => {
                drop(sheet.set_pointer_capture(event.pointer_id()));
                self.pressed.set(Some(at));
                self.send(Input::Down { at, is_touch: matches!(event.pointer_type().as_str(), "touch" | "pen") });
            }
            "pointermove" if event.is_primary() => self.send(Input::Move(at)),
            "pointerup" => self.send(Input::Up),
            "pointerleave" => self.send(Input::Leave),
            "pointercancel" => self.send(Input::Cancel),
            "contextmenu" => {
                event.prevent_default();
                self.send(Input::Menu(at));
            }
            // The flow would take the focus, and with it the arrow keys that step through the run.
            "mousedown" => event.prevent_default(),
            _ => {}
        }
    }

    fn on_key(&self, event: &KeyboardEvent) {
        let is_shortcut = event.ctrl_key() || event.meta_key() || event.alt_key();
        let Some(key) = Key::named(&event.key()).filter(|_| !is_shortcut) else { return };
        event.prevent_default();
        self.send(Input::Key { key, shift: event.shift_key() });
        let target = self.hand.borrow().target;
        if let Some(at) = target.and_then(|target| self.layout.anchor(&target)) {
            self.viewport.reveal_point(&self.layout, at);
        }
    }

    /// Escape, or a press elsewhere on the page, ends a drag and closes a card.
    fn on_page_event(&self, event: &Event) {
        let is_busy = self.hand.borrow().is_dragging() || self.hand.borrow().grip == Grip::Held;
        let is_inside = event.target_dyn_into::<Element>().is_some_and(|it| it.matches(".flow *").unwrap_or_default());
        match event.dyn_ref::<KeyboardEvent>() {
            Some(key) if is_busy && key.key() == "Escape" => {
                event.prevent_default();
                event.stop_immediate_propagation();
                self.choose(Input::Choose(None));
            }
            None if is_busy && !is_inside => self.send(Input::Cancel),
            _ => {}
        }
    }

    /// A card that was opened by key hands the focus back, and the keys go on from its target.
    fn choose(&self, input: Input) {
        let root = self.viewport.root.cast::<HtmlElement>();
        let flow = root.as_ref().and_then(|root| root.parent_element());
        let is_by_key = flow.is_some_and(|flow| flow.query_selector(":focus-visible").is_ok_and(|it| it.is_some()));
        let target = self.hand.borrow().target;
        self.send(input);
        if let Some(root) = root.filter(|_| is_by_key) {
            let mut hand = self.hand.borrow_mut();
            hand.target = target;
            hand.grip = Grip::Keys;
            drop(hand);
            drop(root.focus());
        }
    }
}

#[hook]
pub(super) fn use_input(
    hand: &Rc<RefCell<Hand>>,
    layout: &Shared<Layout>,
    viewport: &Viewport,
    abilities: Abilities,
    on_request: &Callback<Request>,
    opened: &UseStateHandle<Opened>,
) -> Handlers {
    let sheet = use_node_ref();
    let render = use_force_update();
    let layout = layout.clone();
    let viewport = viewport.clone();
    let on_request = on_request.clone();
    let opened = opened.clone();
    let pressed = use_memo((), |()| Cell::new(None));
    let context = Context {
        hand: Rc::clone(hand),
        pressed: Rc::clone(&pressed),
        layout,
        viewport,
        abilities,
        on_request,
        opened,
        render,
    };
    let latest = use_mut_ref(|| context.clone());
    latest.replace(context.clone());
    use_effect_with(sheet.clone(), move |sheet| {
        let listeners = sheet.cast::<Element>().map(|sheet| listen(&sheet, &latest));
        move || drop(listeners)
    });
    let on_key = context.clone();
    let on_blur = context.clone();
    let onblur = move |_| {
        if on_blur.hand.borrow().grip == Grip::Keys {
            on_blur.send(Input::Cancel);
        }
    };
    Handlers {
        sheet,
        pressed,
        onkeydown: Callback::from(move |event| on_key.on_key(&event)),
        onblur: Callback::from(onblur),
        on_choice: Callback::from(move |input| context.choose(input)),
    }
}

fn listen(sheet: &Element, latest: &Rc<RefCell<Context>>) -> Vec<Listener> {
    let kinds =
        ["pointerdown", "pointermove", "pointerup", "pointerleave", "pointercancel", "contextmenu", "mousedown"];
    let on_sheet = kinds.map(|kind| {
        let element = sheet.clone();
        let latest = Rc::clone(latest);
        Listener::new(sheet, kind, move |event| {
            let context = latest.borrow().clone();
            context.on_pointer(&element, event.unchecked_ref());
        })
    });
    // A tap would go on as a click, on whatever its card has put under the finger.
    let on_touch_end = Listener::new(sheet, "touchend", |event| {
        if event.cancelable() {
            event.prevent_default();
        }
    });
    let on_page = ["keydown", "pointerdown"].into_iter().filter_map(|kind| {
        let latest = Rc::clone(latest);
        Listener::capturing(kind, move |event| {
            let context = latest.borrow().clone();
            context.on_page_event(&event);
        })
    });
    on_sheet.into_iter().chain([on_touch_end]).chain(on_page).collect()
}
