//! Wrappers around browser APIs. A missing clipboard or an unsupported interface becomes a return value instead of an
//! exception.

use crate::page::state::arrangement::Room;
use js_sys::{Array, Function, Reflect};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Blob, BlobPropertyBag, Document, Element, Event, EventTarget, FocusOptions, HtmlAnchorElement, HtmlElement,
    HtmlInputElement, HtmlTextAreaElement, MediaQueryList, SvgGraphicsElement, SvgTransform, Url, UrlSearchParams,
    Window,
};

#[wasm_bindgen]
extern "C" {
    /// Loads the module of the code editor. Defined in `boot.js`.
    #[wasm_bindgen(js_name = paxosLoadEditor)]
    pub fn load_editor() -> js_sys::Promise;

    #[wasm_bindgen(js_name = paxosSave)]
    fn js_save(how: &str, what: &JsValue, failed: &JsValue);
}

/// Returns the browser window, or `None` outside a page, for example in a worker.
pub fn window() -> Option<Window> {
    web_sys::window()
}

/// Returns the Unix time in milliseconds.
pub fn now() -> f64 {
    js_sys::Date::now()
}

/// Formats a Unix time in milliseconds for a language tag.
pub fn date_text(milliseconds: u64, language: &str) -> String {
    js_sys::Date::new(&JsValue::from(milliseconds as f64)).to_locale_string(language, &JsValue::UNDEFINED).into()
}

pub fn document() -> Option<Document> {
    window()?.document()
}

/// Returns the element into which the app mounts, if the page has one.
pub fn root() -> Option<Element> {
    document()?.get_element_by_id("paxos-app")
}

/// Like [`bring_into_view`], but never scrolls the page around a frame.
pub(crate) fn reveal(id: &str) {
    if is_embedded() { focus(id) } else { bring_into_view(id) }
}

/// Scrolls the element to the top and focuses it, so that keyboard navigation continues from there.
pub fn bring_into_view(id: &str) {
    if let Some(element) = document().and_then(|document| document.get_element_by_id(id)) {
        element.scroll_into_view();
        focus_in_place(id);
    }
}

pub fn scroll_to_top() {
    if let Some(window) = window() {
        window.scroll_to_with_x_and_y(0.0, 0.0);
    }
}

/// Whether the page runs as an embedded frame.
pub fn is_embedded() -> bool {
    root().is_some_and(|root| root.has_attribute("data-embed"))
}

/// A link to another page must not replace a frame's content.
pub fn link_target() -> Option<&'static str> {
    is_embedded().then_some("_blank")
}

/// An event listener that is removed when this is dropped.
pub struct Listener {
    target: EventTarget,
    kind: &'static str,
    captures: bool,
    closure: Closure<dyn FnMut(Event)>,
}

impl Listener {
    pub fn new(target: &EventTarget, kind: &'static str, on_event: impl FnMut(Event) + 'static) -> Self {
        Self::attach(target, kind, false, Closure::new(on_event))
    }

    /// Listens on the window in the capture phase, before any element sees the event.
    pub fn capturing(kind: &'static str, on_event: impl FnMut(Event) + 'static) -> Option<Self> {
        window().map(|window| Self::attach(&window, kind, true, Closure::new(on_event)))
    }

    fn attach(target: &EventTarget, kind: &'static str, captures: bool, closure: Closure<dyn FnMut(Event)>) -> Self {
        let _ = target.add_event_listener_with_callback_and_bool(kind, closure.as_ref().unchecked_ref(), captures);
        Self { target: target.clone(), kind, captures, closure }
    }
}

impl Drop for Listener {
    fn drop(&mut self) {
        let _ = self.target.remove_event_listener_with_callback_and_bool(
            self.kind,
            self.closure.as_ref().unchecked_ref(),
            self.captures,
        );
    }
}

/// A timer that is cancelled when dropped.
pub struct Timeout {
    id: i32,
    _closure: Closure<dyn FnMut()>,
}

impl Timeout {
    pub fn new(milliseconds: i32, then: impl FnOnce() + 'static) -> Option<Self> {
        let closure = Closure::once(then);
        let callback = closure.as_ref().unchecked_ref();
        let id = window()?.set_timeout_with_callback_and_timeout_and_arguments_0(callback, milliseconds).ok()?;
        Some(Self { id, _closure: closure })
    }
}

impl Drop for Timeout {
    fn drop(&mut self) {
        if let Some(window) = window() {
            window.clear_timeout_with_handle(self.id);
        }
    }
}

/// Resolves `page` against the current URL, dropping the query and fragment.
pub fn address_of(page: &str) -> String {
    let here = window().and_then(|window| window.location().href().ok()).unwrap_or_default();
    Url::new_with_base(page, &here).map(|url| url.href()).unwrap_or_else(|_| page.to_owned())
}

/// Returns the URL of the full playground. This is the directory URL, for which web servers serve the index page.
pub fn full_page_url() -> String {
    address_of("./")
}

/// Tells the author of the host page about a mistake, in the console.
pub fn warn(sentence: String) {
    web_sys::console::warn_1(&format!("Paxos Playground: {sentence}").into());
}

/// Returns the value without an ending that an app has added to the address.
pub fn query_parameter(name: &str) -> Option<String> {
    // A frame of the npm package has no address of its own.
    let given = document()?.document_element()?.get_attribute("data-query");
    let search = given.or_else(|| window()?.location().search().ok())?;
    UrlSearchParams::new_with_str(&search)
        .ok()?
        .get(name)
        .map(|value| paxos_session::scenario::link::without_ending(&value).to_owned())
}

/// Returns the user's language tags, most preferred first. The Chinese front page puts its own before them.
pub fn preferred_languages() -> Vec<String> {
    let Some(window) = window() else { return Vec::new() };
    let of_page = window.document().and_then(|document| document.document_element()?.get_attribute("data-bilingual"));
    of_page.into_iter().chain(window.navigator().languages().iter().filter_map(|tag| tag.as_string())).collect()
}

thread_local! {
    /// The reduced-motion media query, cached because every animation frame reads it. The browser keeps its result up
    /// to date.
    static REDUCED_MOTION: Option<MediaQueryList> = media_query("(prefers-reduced-motion: reduce)");
}

pub fn prefers_reduced_motion() -> bool {
    REDUCED_MOTION.with(|list| list.as_ref().is_some_and(MediaQueryList::matches))
}

pub fn media_matches(query: &str) -> bool {
    media_query(query).is_some_and(|list| list.matches())
}

/// Whether the user has asked the browser to download as little as possible.
pub(crate) fn saves_data() -> bool {
    let connection = window().and_then(|window| Reflect::get(&window.navigator(), &"connection".into()).ok());
    connection
        .filter(JsValue::is_object)
        .and_then(|it| Reflect::get(&it, &"saveData".into()).ok())
        .is_some_and(|it| it.is_truthy())
}

/// Whether the window has room for two columns.
pub fn is_wide() -> bool {
    media_matches("(min-width: 900px)")
}

/// Returns the size of an element's type, in pixels.
pub fn font_size(element: &Element) -> Option<f64> {
    let style = web_sys::window()?.get_computed_style(element).ok()??;
    // The standard library's parser of floats would add 11 KB to every download.
    Some(js_sys::parse_float(&style.get_property_value("font-size").ok()?)).filter(|size| size.is_finite())
}

pub fn window_room() -> Room {
    if is_wide() { Room::Wide } else { Room::Narrow }
}

fn media_query(query: &str) -> Option<MediaQueryList> {
    window()?.match_media(query).ok().flatten()
}

/// Returns the first entry of an SVG element's `transform`. Setting it numerically avoids formatting and parsing a
/// string in every frame. The entry is valid until the attribute is overwritten.
pub fn first_transform(element: Element) -> Option<SvgTransform> {
    element.dyn_into::<SvgGraphicsElement>().ok()?.transform().base_val().get_item(0).ok()
}

/// Calls `act` just before the next frame is painted.
pub fn in_next_frame(act: impl FnOnce() + 'static) {
    if let Some(window) = window() {
        let _ = window.request_animation_frame(Closure::once_into_js(act).unchecked_ref());
    }
}

/// Whether the page is hidden. Hidden pages get no animation frames.
pub fn is_hidden() -> bool {
    document().is_none_or(|document| document.hidden())
}

/// Sets the language of the page, for screen readers and fonts.
pub fn set_page_language(tag: &str) {
    if let Some(html) = document().and_then(|document| document.document_element()) {
        let _ = html.set_attribute("lang", tag);
    }
}

/// Sets `data-theme`. `None` removes it, so that the system's theme applies.
pub fn set_page_theme(theme: Option<&str>) {
    let Some(html) = document().and_then(|document| document.document_element()) else { return };
    let _ = match theme {
        Some(theme) => html.set_attribute("data-theme", theme),
        None => html.remove_attribute("data-theme"),
    };
}

pub fn set_page_title(title: &str) {
    if let Some(document) = document() {
        document.set_title(title);
    }
}

/// Returns the text of a `paste` event.
pub(crate) fn pasted_text(event: &Event) -> Option<String> {
    let data = Reflect::get(event, &"clipboardData".into()).ok().filter(JsValue::is_object)?;
    let read = Reflect::get(&data, &"getData".into()).ok()?.dyn_into::<Function>().ok()?;
    read.call1(&data, &"text/plain".into()).ok()?.as_string()
}

/// Calls a global function from `boot.js`, if it exists.
pub fn call_boot(function: &str, argument: &str) {
    if let Ok(function) = Reflect::get(&js_sys::global(), &JsValue::from_str(function))
        && let Some(function) = function.dyn_ref::<Function>()
    {
        let _ = function.call1(&JsValue::UNDEFINED, &JsValue::from_str(argument));
    }
}

/// Focuses the element with this id. An embedded page never takes the focus from its host page.
pub fn focus(id: &str) {
    if let Some(element) = focusable(id) {
        let _ = element.focus();
    }
}

/// Like [`focus`], but the page stays where it is.
pub(crate) fn focus_in_place(id: &str) {
    if let Some(element) = focusable(id) {
        let options = FocusOptions::new();
        options.set_prevent_scroll(true);
        let _ = element.focus_with_options(&options);
    }
}

fn focusable(id: &str) -> Option<HtmlElement> {
    let document = document().filter(|document| !is_embedded() || document.has_focus().unwrap_or_default())?;
    document.get_element_by_id(id)?.dyn_into().ok()
}

/// Focuses the first matching element. Returns whether there is one.
pub fn focus_first(selectors: &str) -> bool {
    let element = document().and_then(|document| document.query_selector(selectors).ok().flatten());
    element.and_then(|element| element.dyn_into::<HtmlElement>().ok()).is_some_and(|element| element.focus().is_ok())
}

/// Whether an element other than the body has the focus.
pub fn has_focus() -> bool {
    let active = document().and_then(|document| document.active_element());
    active.is_some_and(|element| element.tag_name() != "BODY")
}

/// Schedules the callback with a zero timeout, so that it runs after the pending render.
pub fn soon(then: impl FnOnce() + 'static) {
    after(0, then);
}

fn after(milliseconds: i32, then: impl FnOnce() + 'static) {
    if let Some(window) = window() {
        let callback = Closure::once_into_js(then);
        let _ = window.set_timeout_with_callback_and_timeout_and_arguments_0(callback.unchecked_ref(), milliseconds);
    }
}

/// Focuses the first matching input and selects its text. Returns whether that worked.
pub fn focus_field(selectors: &str) -> bool {
    let field = document().and_then(|document| document.query_selector(selectors).ok().flatten());
    let Some(field) = field.and_then(|field| field.dyn_into::<HtmlInputElement>().ok()) else { return false };
    field.select();
    field.focus().is_ok()
}

/// Returns the current text of an input, which may be newer than the last render.
pub fn field_value(id: &str) -> Option<String> {
    Some(document()?.get_element_by_id(id)?.dyn_into::<HtmlInputElement>().ok()?.value())
}

/// Copies `text` to the clipboard and tells the callback whether that succeeded.
pub fn copy(text: &str, then: impl FnOnce(bool) + 'static) {
    let clipboard = window().and_then(|window| Reflect::get(&window.navigator(), &"clipboard".into()).ok());
    let Some(clipboard) = clipboard.and_then(|clipboard| clipboard.dyn_into::<web_sys::Clipboard>().ok()) else {
        then(copy_by_selection(text));
        return;
    };
    // Both handlers share the callback, and exactly one of them runs.
    let then = Rc::new(Cell::new(Some(then)));
    let (done, refused, text_again) = (then.clone(), then, text.to_owned());
    let on_done = Closure::<dyn FnMut(JsValue)>::new(move |_| {
        if let Some(then) = done.take() {
            then(true);
        }
    });
    let on_refused = Closure::<dyn FnMut(JsValue)>::new(move |_| {
        if let Some(then) = refused.take() {
            then(copy_by_selection(&text_again));
        }
    });
    let _ = clipboard.write_text(text).then2(&on_done, &on_refused);
    // This leaks a few dozen bytes per copy, because the promise has no owner that could free the closures.
    on_done.forget();
    on_refused.forget();
}

/// Copies with `execCommand`, for insecure origins and frames without clipboard permission.
fn copy_by_selection(text: &str) -> bool {
    let copied = || -> Option<bool> {
        let document = document()?;
        // The field must be inside any open dialog, because everything outside is inert.
        let place =
            document.query_selector("dialog[open]").ok().flatten().or_else(|| document.body().map(Element::from))?;
        let field = document.create_element("textarea").ok()?.dyn_into::<HtmlTextAreaElement>().ok()?;
        let focused = document.active_element();
        field.set_class_name("copy-field");
        field.set_value(text);
        place.append_child(&field).ok()?;
        field.select();
        let command = Reflect::get(&document, &"execCommand".into()).ok()?.dyn_into::<Function>().ok()?;
        let copied = command.call1(&document, &"copy".into()).ok().and_then(|answer| answer.as_bool());
        field.remove();
        if let Some(focused) = focused.and_then(|element| element.dyn_into::<HtmlElement>().ok()) {
            let _ = focused.focus();
        }
        copied
    };
    copied().unwrap_or(false)
}

/// Downloads `text` as a file with the media type `kind`.
pub fn save_file(name: &str, kind: &str, text: &str) -> bool {
    save_blob(name, kind, &JsValue::from_str(text))
}

/// Downloads exactly these bytes as a file.
pub fn save_bytes(name: &str, bytes: &[u8]) -> bool {
    save_blob(name, "application/octet-stream", &js_sys::Uint8Array::from(bytes))
}

/// How long a download's URL lives. iOS reads it only after the user has confirmed (WebKit bug 211234).
const DOWNLOAD_MILLISECONDS: i32 = 120_000;

fn save_blob(name: &str, kind: &str, content: &JsValue) -> bool {
    let saved = || -> Option<()> {
        let options = BlobPropertyBag::new();
        options.set_type(kind);
        let parts = Array::of1(content);
        let blob = Blob::new_with_str_sequence_and_options(&parts, &options).ok()?;
        let url = Url::create_object_url_with_blob(&blob).ok()?;
        let link = document()?.create_element("a").ok()?.dyn_into::<HtmlAnchorElement>().ok()?;
        link.set_href(&url);
        link.set_download(name);
        link.click();
        after(DOWNLOAD_MILLISECONDS, move || _ = Url::revoke_object_url(&url));
        Some(())
    };
    saved().is_some()
}

/// Calls the function `how` of `saving.js`. On failure, passes the reason to the callback.
pub fn save_with(how: &str, what: &JsValue, failed: impl FnOnce(String) + 'static) {
    let failed = move |why: JsValue| failed(why.as_string().unwrap_or_default());
    js_save(how, what, &Closure::once_into_js(failed));
}

/// Returns a random seed. It has only 32 bits, so that it is easy to type.
pub fn random_seed() -> u64 {
    let mut bytes = [0; 4];
    match getrandom::fill(&mut bytes) {
        Ok(()) => u64::from(u32::from_le_bytes(bytes)),
        // Any seed works, and the user can enter another.
        Err(_) => 1,
    }
}

/// Whether the page's theme, or else the system's, is dark.
pub fn is_dark() -> bool {
    let html = document().and_then(|document| document.document_element());
    match html.and_then(|html| html.get_attribute("data-theme")).as_deref() {
        Some("dark") => true,
        Some("light") => false,
        _ => media_matches("(prefers-color-scheme: dark)"),
    }
}

/// Returns the elements under `root` that match a selector.
pub(crate) fn elements(root: &Element, selector: &str) -> Vec<Element> {
    let Ok(list) = root.query_selector_all(selector) else {
        return Vec::new();
    };
    (0..list.length()).filter_map(|at| list.item(at)?.dyn_into().ok()).collect()
}

/// Navigates to a fragment, as a click on a link would.
pub(crate) fn go_to(fragment: &str) {
    if let Some(window) = window() {
        let _ = window.location().set_hash(fragment);
    }
}
