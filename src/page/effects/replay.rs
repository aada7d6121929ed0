//! Replays a long link in the background, under a box with its progress and a button to stop it.
//!
//! The box is plain HTML, because a link in the address is replayed before the page is mounted.

use crate::page::browser::background::{self, Urgency};
use crate::page::browser::platform::{self, Listener};
use crate::page::state::replays::Replayed;
use paxos_i18n::Lang;
use paxos_i18n::fill::fill;
use paxos_i18n::naming::with_thousands_separators;
use paxos_i18n::storage::ReplayWords;
use paxos_session::scenario::link::LinkError;
use paxos_session::{LinkReplay, Slice};
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Element;

thread_local! {
    /// Counts the calls of [`cancel`]. A replay ends silently once this has changed.
    static CANCELLATIONS: Cell<u32> = const { Cell::new(0) };
}

/// Ends the replay that is under way, without calling it back.
pub fn cancel() {
    CANCELLATIONS.set(CANCELLATIONS.get() + 1);
}

/// Replays a link in place of any other, and passes the outcome to `then`.
pub fn start(link: String, lang: Lang, then: impl FnOnce(Replayed) + 'static) {
    cancel();
    let cancellations = CANCELLATIONS.get();
    let progress = ProgressBox::show(ReplayWords::of(lang));
    let mut job = Some((LinkReplay::new(&link), link, then));
    background::repeat(Urgency::Awaited, move || {
        let is_stopped = progress.as_ref().is_some_and(|progress| progress.is_stopped.get());
        if CANCELLATIONS.get() != cancellations {
            return true;
        }
        if let Some((Ok(replay), ..)) = &mut job
            && !is_stopped
            && !replay.advance_for_outline(&mut Slice::default())
        {
            progress.iter().for_each(|progress| progress.update(replay.event_count()));
            return false;
        }
        if let Some((replay, link, then)) = job.take() {
            then((link, if is_stopped { Err(LinkError::Stopped) } else { replay.and_then(LinkReplay::finish) }));
        }
        true
    });
}

/// Leaves the document when it is dropped.
struct ProgressBox {
    element: Element,
    count: Element,
    words: &'static ReplayWords,
    is_stopped: Rc<Cell<bool>>,
    _on_stop: Listener,
}

impl ProgressBox {
    fn show(words: &'static ReplayWords) -> Option<Self> {
        let document = platform::document()?;
        let element = document.create_element("div").ok()?;
        element.set_id("paxos-replay");
        let [title, count, button] = ["p", "p", "button"].map(|name| document.create_element(name).ok());
        let (title, count, button) = (title?, count?, button?);
        element.append_with_node_3(&title, &count, &button).ok()?;
        title.set_attribute("role", "status").ok()?;
        title.set_text_content(Some(words.replaying));
        button.set_class_name("button");
        button.set_text_content(Some(words.stop));
        document.body()?.append_child(&element).ok()?;
        let is_stopped = Rc::new(Cell::new(false));
        let flag = Rc::clone(&is_stopped);
        let _on_stop = Listener::new(&button, "click", move |_| flag.set(true));
        Some(Self { element, count, words, is_stopped, _on_stop })
    }

    fn update(&self, events: usize) {
        let text = fill(self.words.events, &[("count", &with_thousands_separators(events as f64))]);
        self.count.set_text_content(Some(&text));
    }
}

impl Drop for ProgressBox {
    fn drop(&mut self) {
        self.element.remove();
    }
}
