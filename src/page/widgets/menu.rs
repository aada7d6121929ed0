//! A button with a pop-up panel. Escape, a click outside, or moving the focus away closes the panel.

use crate::page::browser::platform::{self, Listener};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, Node};
use yew::{AttrValue, Callback, Classes, FocusEvent, Html, KeyboardEvent, Properties};
use yew::{classes, component, html, use_callback, use_effect_with, use_node_ref, use_state};

#[derive(Properties, PartialEq)]
pub struct MenuProps {
    /// The panel's unique element id.
    pub id: AttrValue,
    /// The accessible name of the button and the panel.
    pub name: AttrValue,
    /// The button's content.
    pub face: Html,
    /// The button's classes in addition to `button`.
    #[prop_or_default]
    pub class: Classes,
    #[prop_or_default]
    pub upwards: bool,
    /// The panel's content. A click on an element with `data-closes` closes the panel.
    pub panel: MenuPanel,
}

/// Renders a panel's content only while it is open.
#[derive(Clone)]
pub struct MenuPanel(Rc<dyn Fn() -> Html>);

impl MenuPanel {
    pub fn new(make: impl Fn() -> Html + 'static) -> Self {
        Self(Rc::new(make))
    }
}

/// Closures cannot be compared, so a panel always renders again.
impl PartialEq for MenuPanel {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

#[component]
pub fn Menu(props: &MenuProps) -> Html {
    let open = use_state(|| false);
    let (container, button) = (use_node_ref(), use_node_ref());
    let close = use_callback((open.clone(), button.clone()), |refocus: bool, (open, button)| {
        open.set(false);
        if refocus && let Some(button) = button.cast::<HtmlElement>() {
            let _ = button.focus();
        }
    });
    use_effect_with((*open, container.clone()), {
        let close = close.clone();
        move |(open, container)| {
            let outside = open.then(|| {
                let container = container.clone();
                let target = platform::window()?;
                Some(Listener::new(&target, "pointerdown", move |event| {
                    if !contains(container.get(), event.target()) {
                        close.emit(false);
                    }
                }))
            });
            move || drop(outside)
        }
    });
    let on_button = {
        let open = open.clone();
        Callback::from(move |_| open.set(!*open))
    };
    let on_key = {
        let (close, is_open) = (close.clone(), *open);
        Callback::from(move |event: KeyboardEvent| {
            if is_open && event.key() == "Escape" {
                event.prevent_default();
                event.stop_propagation();
                close.emit(true);
            }
        })
    };
    let on_focus_out = {
        let (close, container) = (close.clone(), container.clone());
        Callback::from(move |event: FocusEvent| {
            // Switching windows or clicking a blank area focuses nothing. That must not close the panel.
            if event.related_target().is_some() && !contains(container.get(), event.related_target()) {
                close.emit(false);
            }
        })
    };
    let on_panel = {
        let close = close.clone();
        Callback::from(move |event: yew::MouseEvent| {
            let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
            if target.is_some_and(|target| target.closest("[data-closes]").ok().flatten().is_some()) {
                close.emit(true);
            }
        })
    };
    html! {
        <div class="menu" ref={container} onkeydown={on_key} onfocusout={on_focus_out}>
            <button ref={button} type="button" class={classes!("button", props.class.clone())} title={props.name.clone()}
                aria-label={props.name.clone()} aria-expanded={open.to_string()}
                aria-controls={open.then(|| props.id.clone())} onclick={on_button}>
                {props.face.clone()}
            </button>
            if *open {
                <div id={props.id.clone()} class={classes!("menu-panel", props.upwards.then_some("menu-up"))} role="group"
                    aria-label={props.name.clone()} onclick={on_panel}>
                    {(props.panel.0)()}
                </div>
            }
        </div>
    }
}

fn contains(container: Option<Node>, target: Option<web_sys::EventTarget>) -> bool {
    let target = target.and_then(|target| target.dyn_into::<Node>().ok());
    container.is_some_and(|container| container.contains(target.as_ref()))
}
