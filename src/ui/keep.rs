//! What the page opens with, and how the run, the language and the theme outlive a reload.
//!
//! A tab that is loaded again shows what it showed there before ([`tab`]). Else the address's link opens, else the run that this browser
//! kept last ([`browser`]), else the first scenario. As soon as a run that came with the address is changed, its link leaves the address
//! (it would reopen the unchanged run), and the run is kept like any other; one that is only looked at takes no other's place. A link that
//! cannot be opened touches nothing that is kept, and leaves the address once its trouble has been read.
//!
//! (Functions that are never inlined are those that come later: `split/later.txt` knows them by name.)

pub mod browser;
mod tab;

use super::embed::Embed;
use super::i18n::Lang;
use super::platform::{self, Listener, Timeout};
use super::playground::Playground;
use super::store::{Dialog, KeepTrouble, LinkTrouble, Notice, Shown, Theme};
use crate::scenario::first_scenario;
use crate::session::Session;
use std::cell::Cell;
use std::rc::Rc;
use tab::{Left, Place};
use yew::{hook, use_effect_with, use_memo, use_mut_ref};

const LANG_KEY: &str = "paxos-lang";
const THEME_KEY: &str = "paxos-theme";
/// After a command: soon enough for a reload, seldom enough for a row of clicks.
const KEEP_AFTER_MILLISECONDS: i32 = 400;

/// What the page opens with.
pub struct Opening {
    /// The run.
    pub session: Session,
    /// It was kept from before, or is otherwise worth keeping as it is.
    pub kept: bool,
    /// It is the built-in first scenario.
    pub is_first: bool,
    /// What was wrong with the link in the address, or with the kept run.
    pub trouble: Option<LinkTrouble>,
}

/// What the page opens with: what this tab showed here, the address's link, the run kept last, or the first scenario.
pub fn opening(embedded: bool) -> Opening {
    let place = Place::now();
    place.clone().settle();
    let mut trouble = None;
    if place != Place::default() || (!embedded && platform::kept(browser::RUN_KEY).is_some()) {
        platform::load_second();
        match reopened(place, embedded) {
            (Some((session, kept)), trouble) => return Opening { session, kept, is_first: false, trouble },
            (None, found) => trouble = found,
        }
    }
    Opening { session: Session::new(first_scenario()), kept: false, is_first: true, trouble }
}

/// The run that was here, or that the address names, or that was kept last; and whether somebody had changed it.
#[inline(never)]
fn reopened(mut place: Place, embedded: bool) -> (Option<(Session, bool)>, Option<LinkTrouble>) {
    let left = place.left().filter(|_| !embedded);
    let linked = place.link.clone().map(|link| Left { at: 0, changed: false, link });
    let last = browser::last().filter(|_| !embedded).map(|last| Left { at: last.at, changed: true, link: last.link });
    let mut trouble = None;
    for (left, kept_run) in [(left, true), (linked, false), (last, true)] {
        let Some(left) = left else { continue };
        let (session, found) = open_link(&left.link, kept_run);
        trouble = trouble.or(found);
        if let Some(session) = session {
            browser::continue_from(0, left.at);
            if left.changed {
                // From now on it is this tab's, whatever others keep.
                let _ = place.leave(&left);
                place.settle();
            }
            return (Some((session, left.changed)), trouble);
        }
    }
    (None, trouble)
}

/// Opens a link; what is wrong with it, if anything is.
pub fn open_link(link: &str, kept_run: bool) -> (Option<Session>, Option<LinkTrouble>) {
    let trouble = |error| Some(LinkTrouble { link: link.to_owned(), error, kept_run });
    match Session::open(link) {
        Ok(opened) if opened.faithful => (Some(opened.session), None),
        Ok(opened) => (Some(opened.session), trouble(None)),
        Err(error) => (None, trouble(Some(error))),
    }
}

/// The language to begin with: the host's, the one chosen before, or the browser's.
pub fn first_lang(embed: Option<Embed>) -> Lang {
    let asked = embed.and_then(|embed| embed.lang);
    let chosen = || platform::kept(LANG_KEY).and_then(|tag| Lang::from_tag(&tag));
    let preferred = || platform::preferred_languages().iter().find_map(|tag| Lang::from_tag(tag));
    asked.or_else(chosen).or_else(preferred).unwrap_or_default()
}

/// The theme to begin with: the host's, or the one chosen before.
pub fn first_theme(embed: Option<Embed>) -> Theme {
    match embed {
        Some(embed) => embed.theme,
        None => platform::kept(THEME_KEY).and_then(|word| Theme::from_word(&word)).unwrap_or_default(),
    }
}

/// Puts the language on the page, and keeps it once it is not the one that the page began with.
#[hook]
pub fn use_kept_lang(lang: Lang, embedded: bool) {
    let began_with = use_mut_ref(|| lang);
    use_effect_with(lang, move |lang| {
        platform::set_page_language(lang.tag());
        if *began_with.borrow() != *lang && !embedded {
            let _ = platform::keep(LANG_KEY, lang.tag());
            *began_with.borrow_mut() = *lang;
        }
    });
}

/// Puts the theme on the page, and keeps it.
#[hook]
pub fn use_kept_theme(theme: Theme, embedded: bool) {
    use_effect_with(theme, move |theme| {
        platform::set_page_theme((*theme != Theme::Auto).then(|| theme.word()));
        if !embedded {
            match theme {
                Theme::Auto => platform::forget(THEME_KEY),
                theme => drop(platform::keep(THEME_KEY, theme.word())),
            }
        }
    });
}

/// Sees to it that the run is there again.
struct Keeper {
    playground: Playground,
    embedded: bool,
    /// What was kept last, by the number of the change.
    revision: Cell<u64>,
    /// It was said that the run cannot be kept.
    warned: Cell<bool>,
}

/// Keeps the run over a reload, and outside the wasm for boot.js, a moment after each change and when the page is left; and follows the
/// address to where it leads.
#[hook]
pub fn use_kept_run(playground: &Playground, shown: &Rc<Shown>, playing: bool, embedded: bool) {
    let waiting = use_mut_ref(|| None::<Timeout>);
    let keeper = use_memo(playground.clone(), |playground| Keeper {
        playground: playground.clone(),
        embedded,
        revision: Cell::default(),
        warned: Cell::default(),
    });
    use_effect_with((shown.revision, playing), {
        let keeper = keeper.clone();
        move |(revision, playing): &(u64, bool)| {
            // While time passes it is not kept how far it has come; that is done when it stops, or the page is left.
            if *revision > 0 && !*playing {
                waiting.replace(Timeout::new(KEEP_AFTER_MILLISECONDS, move || keep_run(&keeper)));
            }
        }
    });
    use_effect_with((), move |()| {
        let listeners = platform::window().zip(platform::document()).map(|(window, document)| {
            let keep = |keeper: &Rc<Keeper>| {
                let keeper = keeper.clone();
                // (What nobody has touched has nothing to keep, and what would write it down may not be there yet.)
                move |_| {
                    if keeper.playground.shown().revision > keeper.revision.get() {
                        keep_run(&keeper);
                    }
                }
            };
            let go = |keeper: &Rc<Keeper>| {
                let keeper = keeper.clone();
                move |_| arrive(&keeper)
            };
            [
                Listener::new(&window, "pagehide", keep(&keeper)),
                // A tab out of sight may be thrown out of memory without a word.
                Listener::new(&document, "visibilitychange", keep(&keeper)),
                Listener::new(&window, "popstate", go(&keeper)),
                Listener::new(&window, "hashchange", go(&keeper)),
            ]
        });
        move || drop(listeners)
    });
}

fn keep_run(keeper: &Keeper) {
    let playground = &keeper.playground;
    keeper.revision.set(playground.shown().revision);
    let link = playground.link(true, true).ok();
    if let Some(link) = &link {
        platform::call_boot("paxosKeepLink", link);
    }
    if keeper.embedded {
        return;
    }
    let kept = match link.filter(|link| link.len() <= browser::MAX_KEPT_CHARS) {
        Some(link) => keep_link(playground, link),
        None => {
            // Rather nothing than an old run that looks like this one.
            Place::shown().clear();
            let mine = browser::mine(playground);
            browser::retire(|last| mine != 0 && last.at == mine);
            if playground.is_changed() { Err(KeepTrouble::TooLarge) } else { Ok(()) }
        }
    };
    let warned = keeper.warned.replace(kept.is_err());
    if let (Err(trouble), false) = (kept, warned) {
        playground.notify(Notice::NotKept(trouble));
    }
}

/// Keeps the run for this tab, and if somebody has changed it, for those to come.
#[inline(never)]
fn keep_link(playground: &Playground, link: String) -> Result<(), KeepTrouble> {
    let changed = playground.is_changed();
    let in_browser = if changed { browser::keep(playground, &link) } else { Ok(()) };
    let (mut place, here) = (Place::shown(), Place::now());
    let in_tab = place.leave(&Left { at: browser::mine(playground), changed, link });
    if changed && place.link.is_some() && here.is(&Place::shown()) && (in_tab.is_ok() || in_browser.is_ok()) {
        place.link = None;
        place.stand();
    }
    place.settle();
    match in_browser {
        Err(_) if in_tab.is_ok() => Err(KeepTrouble::OnlyHere),
        kept => kept.map_err(KeepTrouble::Browser),
    }
}

/// The browser has gone to another place: somebody put a link into the address, or went back. What was open before stays where it was.
#[inline(never)]
fn arrive(keeper: &Keeper) {
    let (place, playground) = (Place::now(), &keeper.playground);
    if place.is(&Place::shown()) {
        return place.settle();
    }
    let left = place.left().filter(|_| !keeper.embedded);
    let kept_run = left.is_some();
    let linked = || place.link.clone().map(|link| Left { at: 0, changed: false, link });
    let (session, trouble, left) = match left.or_else(linked) {
        Some(left) => {
            let (session, trouble) = open_link(&left.link, kept_run);
            (session, trouble, Some(left))
        }
        None => (Some(Session::new(first_scenario())), None, None),
    };
    if let Some(session) = session {
        if playground.shown().revision > keeper.revision.get() {
            keep_run(keeper);
        }
        place.settle();
        playground.open(session);
        if let Some(left) = left.filter(|left| left.changed) {
            playground.mark_changed();
            browser::continue_from(playground.shown().facts.run, left.at);
        }
    }
    if let Some(trouble) = trouble {
        playground.open_dialog(Dialog::LinkTrouble(Rc::new(trouble)));
    }
}

/// What cannot be opened is let go of when the dialog that shows it closes: a reload does not bring it up again.
pub fn let_go(playground: &Playground, trouble: &LinkTrouble) {
    if trouble.error.is_none() || platform::is_embedded() {
        return;
    }
    if trouble.kept_run {
        // Another version of this page may be able to open it.
        browser::retire(|last| last.link == trouble.link);
    }
    // The address is again that of the run that is shown.
    let mut place = Place::shown();
    if place.left().is_some_and(|left| left.link == trouble.link) {
        place.clear();
    }
    place.link = place.link.filter(|link| *link != trouble.link);
    place.stand();
    place.settle();
    if let Ok(link) = playground.link(true, true) {
        platform::call_boot("paxosKeepLink", &link);
    }
}
