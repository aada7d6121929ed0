//! Generates the `<iframe>` code that embeds a run, with options and a preview.

use super::choice::choice;
use super::copy_field::CopyField;
use crate::i18n::Lang;
use crate::i18n::dialogs::DialogLabels;
use crate::i18n::panels::PanelWords;
use crate::i18n::sharing::SharingWords;
use crate::page::platform::{self, Listener};
use js_sys::{Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, Event, HtmlInputElement, InputEvent, Window};
use yew::{
    AttrValue, Callback, Html, NodeRef, Properties, TargetCast, UseStateHandle, component, hook, html, use_effect_with,
    use_node_ref, use_state,
};

/// The key that marks messages between frame and host. Key and version must match `frame.js`.
const MESSAGE_KEY: &str = "paxos-playground";
const VERSION: f64 = 1.0;

/// The height in pixels until the frame reports its own.
const INITIAL_HEIGHT: u32 = 480;
const MAX_HEIGHT: u32 = 4_000;

/// The browser's default border would make the frame wider than its column.
const BORDER: &str = "box-sizing: border-box; border: 1px solid #8886; border-radius: 8px";

#[derive(Properties, PartialEq)]
pub struct FrameCodeProps {
    /// The URL fragment that encodes the run, without the `#`.
    pub link: AttrValue,
    pub lang: Lang,
}

/// The frame's options. An empty string omits the parameter, so the default applies.
#[derive(Clone, Copy, PartialEq, Default)]
struct FrameOptions {
    theme: &'static str,
    lang: &'static str,
    controls: &'static str,
    /// The height that the user entered. `None` uses the height that the frame reports.
    height: Option<u32>,
    sandbox: bool,
}

impl FrameOptions {
    fn address(&self, page: &str, link: &str) -> String {
        let all = [("theme", self.theme), ("lang", self.lang), ("controls", self.controls)];
        let asked: Vec<String> =
            all.iter().filter(|(_, value)| !value.is_empty()).map(|(name, value)| format!("{name}={value}")).collect();
        let query = if asked.is_empty() { String::new() } else { format!("?{}", asked.join("&amp;")) };
        format!("{page}{query}#{link}")
    }

    /// Returns the HTML. The sandbox is opt-in, because it makes the page's own files cross-origin.
    fn code(&self, page: &str, link: &str, title: &str, height: u32) -> String {
        let sandbox =
            if self.sandbox { " sandbox=\"allow-scripts allow-popups allow-popups-to-escape-sandbox\"" } else { "" };
        format!(
            "<iframe src=\"{}\" title=\"{title}\" width=\"100%\" height=\"{height}\" style=\"{BORDER}\" loading=\"lazy\" allow=\"clipboard-write\"{sandbox}></iframe>",
            self.address(page, link),
        )
    }
}

#[component]
pub fn FrameCode(props: &FrameCodeProps) -> Html {
    let (words, taking) = (DialogLabels::of(props.lang), SharingWords::of(props.lang));
    let wanted = use_state(FrameOptions::default);
    let frame = use_node_ref();
    let asked = use_reported_height(&frame);
    let height = wanted.height.unwrap_or(asked);
    let page = platform::address_of("embed.html");
    let code = wanted.code(&page, &props.link, words.share_embed_title, height);
    let src = wanted.address(&page, &props.link).replace("&amp;", "&");
    html! {
        <section class="frame-code">
            <CopyField name={words.share_embed} text={code} rows={3} lang={props.lang} />
            <div class="share-options">
                {choices(props.lang, &wanted)}
                {height_field(taking, &wanted, height)}
                {sandbox_box(taking, &wanted)}
            </div>
            if wanted.sandbox {
                <p class="dim">{taking.sandbox_needs}</p>
            }
            <h3>{taking.preview}</h3>
            <iframe ref={frame.clone()} {src} title={taking.preview} height={height.to_string()} loading="lazy" onload={greet(frame)} />
        </section>
    }
}

fn choices(lang: Lang, wanted: &UseStateHandle<FrameOptions>) -> Html {
    let (taking, settings) = (SharingWords::of(lang), PanelWords::of(lang));
    let set = |change: fn(&mut FrameOptions, &'static str)| {
        let wanted = wanted.clone();
        move |value| {
            let mut next = *wanted;
            change(&mut next, value);
            wanted.set(next);
        }
    };
    let themes = [("", taking.as_reader), ("light", settings.theme_light), ("dark", settings.theme_dark)];
    let languages = [("", taking.as_reader), ("en", "English"), ("zh", "简体中文")];
    let controls = [("", taking.controls_full), ("min", taking.controls_min), ("none", taking.controls_none)];
    html! {
        <>
            {choice("frame-theme", taking.colours, &themes, wanted.theme, set(|wanted, theme| wanted.theme = theme))}
            {choice("frame-lang", taking.language, &languages, wanted.lang, set(|wanted, lang| wanted.lang = lang))}
            {choice("frame-controls", taking.controls, &controls, wanted.controls, set(|wanted, controls| wanted.controls = controls))}
        </>
    }
}

fn height_field(taking: &SharingWords, wanted: &UseStateHandle<FrameOptions>, height: u32) -> Html {
    let wanted = wanted.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        let typed = event.target_unchecked_into::<HtmlInputElement>().value();
        let height = typed.parse().ok().map(|height: u32| height.clamp(1, MAX_HEIGHT));
        wanted.set(FrameOptions { height, ..*wanted });
    });
    html! {
        <div class="field">
            <label for="frame-height">{taking.height}</label>
            <input id="frame-height" type="number" min="1" max={MAX_HEIGHT.to_string()} step="10" value={height.to_string()} {oninput} />
        </div>
    }
}

fn sandbox_box(taking: &SharingWords, wanted: &UseStateHandle<FrameOptions>) -> Html {
    let (setter, now) = (wanted.setter(), **wanted);
    let onchange = Callback::from(move |_: Event| setter.set(FrameOptions { sandbox: !now.sandbox, ..now }));
    html! { <label class="frame-sandbox"><input type="checkbox" checked={now.sandbox} {onchange} />{" "}{taking.sandbox}</label> }
}

/// Sends `hello` on load, because the frame reports only to a host that has contacted it.
fn greet(frame: NodeRef) -> Callback<Event> {
    Callback::from(move |_| {
        let hello = Object::new();
        let _ = Reflect::set(&hello, &MESSAGE_KEY.into(), &VERSION.into());
        let _ = Reflect::set(&hello, &"type".into(), &"hello".into());
        let here = platform::window().and_then(|window| window.location().origin().ok());
        if let (Some(window), Some(here)) = (window_of(&frame), here) {
            let _ = window.post_message(&hello, &here);
        }
    })
}

fn window_of(frame: &NodeRef) -> Option<Window> {
    let window = Reflect::get(&frame.cast::<Element>()?.into(), &"contentWindow".into()).ok()?;
    // A checked cast would fail, because `instanceof` does not work across windows.
    (!window.is_null() && !window.is_undefined()).then(|| window.unchecked_into())
}

/// Returns the height that the frame reports.
#[hook]
fn use_reported_height(frame: &NodeRef) -> u32 {
    let height = use_state(|| INITIAL_HEIGHT);
    use_effect_with(frame.clone(), {
        let height = height.setter();
        move |frame| {
            let frame = frame.clone();
            let on_message = move |event: Event| {
                let get = |of: &JsValue, name: &str| Reflect::get(of, &name.into()).unwrap_or_default();
                let is_from_frame =
                    window_of(&frame).is_some_and(|window| get(&event, "source") == JsValue::from(window));
                let asked = get(&get(&event, "data"), "height").as_f64();
                if let Some(asked) = asked.filter(|asked| is_from_frame && *asked >= 1.0) {
                    height.set((asked as u32).min(MAX_HEIGHT));
                }
            };
            let listener = platform::window().map(|window| Listener::new(&window, "message", on_message));
            move || drop(listener)
        }
    });
    *height
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_code_contains_only_the_chosen_options() {
        let plain = FrameOptions::default().code("https://example.org/embed.html", "p1.x", "Run", 480);
        assert_eq!(
            plain,
            "<iframe src=\"https://example.org/embed.html#p1.x\" title=\"Run\" width=\"100%\" height=\"480\" style=\"box-sizing: border-box; border: 1px solid #8886; border-radius: 8px\" loading=\"lazy\" allow=\"clipboard-write\"></iframe>"
        );
        let wanted = FrameOptions { theme: "dark", controls: "min", sandbox: true, ..FrameOptions::default() };
        let code = wanted.code("embed.html", "p1.x", "Run", 300);
        assert!(code.contains("src=\"embed.html?theme=dark&amp;controls=min#p1.x\""), "{code}");
        assert!(code.contains("sandbox=\"allow-scripts allow-popups allow-popups-to-escape-sandbox\""), "{code}");
    }
}
