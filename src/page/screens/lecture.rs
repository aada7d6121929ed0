//! Lecture mode fills a projector with the picture and its sentence. The layout is in `lecture.css`.

use super::course;
use super::keyboard::takes_text;
use crate::page::browser::platform::{self, Listener};
use crate::page::controls::transport::Readout;
use crate::page::effects::RunController;
use crate::page::state::route::Screen;
use crate::page::state::{PageAction, PageState, TourAction};
use crate::page::widgets::icons::{Icon, icon};
use js_sys::{Function, Promise, Reflect};
use paxos_i18n::Lang;
use paxos_i18n::gestures::LectureWords;
use paxos_session::part;
use wasm_bindgen::prelude::*;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
struct LectureProps {
    controller: RunController,
    screen: Screen,
    lang: Lang,
    time: Html,
}

/// Renders the lecturer's controls. The page is in lecture mode for as long as they are mounted.
pub fn lecture(controller: &RunController, page: &PageState) -> Html {
    let time = html! { <Readout clock={controller.clock()} shown={page.shown.clone()} playing={page.playing} lang={page.lang} /> };
    html! { <Lecture {time} controller={controller.clone()} screen={page.screen} lang={page.lang} /> }
}

/// Starts lecture mode from a header that has no settings menu.
pub fn lecture_button(controller: &RunController, lang: Lang) -> Html {
    let onclick = controller.callback(|controller| controller.dispatch(PageAction::Lecture(true)));
    html! { <button type="button" class="button quiet start-lecture" {onclick}>{LectureWords::of(lang).name}</button> }
}

#[component]
fn Lecture(props: &LectureProps) -> Html {
    let words = LectureWords::of(props.lang);
    let screen = props.screen;
    let black = use_state_eq(|| false);
    use_effect_with(props.controller.clone(), |controller| {
        let projection = LectureScreen::enter(controller.clone());
        move || drop(projection)
    });
    use_effect_with((props.controller.clone(), black.clone(), screen), move |(controller, black, _)| {
        let (controller, black) = (controller.clone(), black.clone());
        if *black {
            controller.pause();
        }
        let keys =
            Listener::capturing("keydown", move |event| on_key(&controller, screen, &black, event.unchecked_ref()));
        move || drop(keys)
    });
    let turns = |key| props.controller.callback(move |controller| turn_page(controller, screen, key));
    let toggle_black = {
        let black = black.clone();
        Callback::from(move |_| black.set(!*black))
    };
    html! {
        <nav class="lecture-bar" aria-label={words.name}>
            if screen.has_stage() {
                <h1 class="visually-hidden">{words.name}</h1>
                {props.time.clone()}
                {button(words.previous, icon(Icon::Back), turns("PageUp"))}
                {button(words.next, icon(Icon::Play), turns("PageDown"))}
            }
            {button(words.black, "B".into(), toggle_black.clone())}
            {button(words.leave, icon(Icon::Close), props.controller.callback(leave))}
            if *black {
                <button type="button" class="lecture-black" aria-label={words.show} onclick={toggle_black} />
            }
        </nav>
    }
}

fn button(name: &'static str, face: Html, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="button icon-button quiet" title={name} aria-label={name} {onclick}>{face}</button> }
}

fn leave(controller: &RunController) {
    controller.dispatch(PageAction::Lecture(false));
}

/// Moves by one caption. At the end of a lesson, the course opens the next one.
fn turn_page(controller: &RunController, screen: Screen, key: &str) {
    match key {
        _ if screen.narrated().is_some_and(|screen| part::course(|| course::on_key(controller, screen, key))) => {}
        "PageUp" => controller.dispatch(TourAction::GoBack),
        _ => controller.dispatch(TourAction::GoOn),
    }
}

fn on_key(controller: &RunController, screen: Screen, black: &UseStateHandle<bool>, event: &KeyboardEvent) {
    let is_taken = |target: Element| takes_text(&target) || target.closest("dialog").is_ok_and(|found| found.is_some());
    if event.ctrl_key() || event.meta_key() || event.alt_key() || event.target_dyn_into().is_some_and(is_taken) {
        return;
    }
    match event.key().as_str() {
        "Shift" => return,
        _ if **black => black.set(false),
        // Presentation remotes send either B or a period.
        "b" | "B" | "." => black.set(true),
        key @ ("PageDown" | "PageUp") if screen.has_stage() => turn_page(controller, screen, key),
        // The page's own shortcuts work only next to a stage.
        "Escape" | "l" | "L" if !screen.has_stage() => leave(controller),
        _ => return,
    }
    event.prevent_default();
    event.stop_immediate_propagation();
}

/// Keeps the page in large type and in full screen until it is dropped.
struct LectureScreen {
    page: Element,
    _on_exit: Listener,
}

impl LectureScreen {
    fn enter(controller: RunController) -> Option<Self> {
        let page = platform::document()?.document_element()?;
        let _ = page.set_attribute("data-large-type", "");
        try_call(&page, "requestFullscreen");
        platform::focus("stage");
        // In full screen, the browser keeps Escape for itself.
        let _on_exit = Listener::new(&page, "fullscreenchange", move |_| {
            if platform::document().is_some_and(|document| document.fullscreen_element().is_none()) {
                leave(&controller);
            }
        });
        Some(Self { page, _on_exit })
    }
}

impl Drop for LectureScreen {
    fn drop(&mut self) {
        let _ = self.page.remove_attribute("data-large-type");
        if let Some(document) = platform::document().filter(|document| document.fullscreen_element().is_some()) {
            try_call(&document, "exitFullscreen");
        }
        platform::soon(|| platform::focus("stage"));
    }
}

/// Calls a full screen method, which phones may lack and frames may refuse. Lecture mode then fills only the window.
/// The bindings in `web_sys` would leave a refusal as an unhandled rejection.
fn try_call(target: &JsValue, method: &str) {
    let method = Reflect::get(target, &method.into()).and_then(JsCast::dyn_into::<Function>);
    if let Ok(promise) = method.and_then(|method| method.call0(target)).and_then(JsCast::dyn_into::<Promise>) {
        let ignore = Closure::<dyn FnMut(JsValue)>::new(|_| ());
        let _ = promise.catch(&ignore);
        ignore.forget();
    }
}
