//! The menu in the flow's corner, which finds the deciding messages, zooms, and saves the picture.

use super::layers::AllMessagesProps;
use super::{FlowProps, Request};
use crate::page::browser::platform;
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::menu::{Menu, MenuPanel};
use paxos_export::picture::{SvgOptions, spacetime_svg};
use paxos_i18n::flow::FlowLabels;
use paxos_i18n::logs::RoundWords;
use paxos_i18n::spacetime::SpaceTimeWords;
use yew::prelude::*;

/// The lengths of the picture, in viewports. A long run is longer than the first few anyway.
pub(super) const ZOOMS: [f64; 6] = [1.0, 1.6, 2.5, 4.0, 8.0, 16.0];

/// `zoom` is an index into [`ZOOMS`].
pub(super) fn menu(
    props: &FlowProps,
    zoom: &UseStateHandle<usize>,
    has_deciders: bool,
    all_messages: Option<AllMessagesProps>,
) -> Html {
    let is_marked = props.marks_deciders;
    let toggle = props.on_request.reform(move |_| Request::MarkDeciders(!is_marked));
    let history = props.run.history.clone();
    let view = props.view.clone();
    let lang = props.lang;
    let zoom = zoom.clone();
    let panel = move || {
        let words = SpaceTimeWords::of(lang);
        let zoom_to = |name: &'static str, level: Option<usize>| {
            let zoom = zoom.setter();
            let level = level.filter(|level| *level < ZOOMS.len());
            let onclick = move |_| level.into_iter().for_each(|level| zoom.set(level));
            html! { <button type="button" class="menu-item" aria-disabled={level.is_none().then_some("true")} {onclick}>{name}</button> }
        };
        let export = |name: &'static str, act: fn(&str)| {
            let history = history.clone();
            let view = view.clone();
            let onclick = move |_| {
                let options = SvgOptions { lang, dark: platform::is_dark(), per_tick: 6.0 };
                act(&history.read(|history| spacetime_svg(history, &view, &options)));
            };
            html! { <button type="button" class="menu-item" data-closes="" {onclick}>{name}</button> }
        };
        html! {
            <>
                if let Some(AllMessagesProps { is_on, onclick, .. }) = &all_messages {
                    <button type="button" class="menu-item" data-closes="" aria-pressed={is_on.to_string()} {onclick}>
                        {RoundWords::of(lang).all_messages}
                    </button>
                }
                if has_deciders {
                    <button type="button" class="menu-item" data-closes="" aria-pressed={is_marked.to_string()} onclick={toggle.clone()}>
                        {FlowLabels::of(lang).find_deciders}
                    </button>
                }
                {zoom_to(words.zoom_in, Some(*zoom + 1))}
                {zoom_to(words.zoom_out, zoom.checked_sub(1))}
                {export(words.copy_svg, |svg| platform::copy(svg, |_| ()))}
                {export(words.save_svg, |svg| _ = platform::save_file("paxos-flow.svg", "image/svg+xml", svg))}
            </>
        }
    };
    html! {
        <Menu id="flow-menu" name={FlowLabels::of(lang).picture_menu} face={icon(Icon::More)} class="icon-button quiet"
            panel={MenuPanel::new(panel)} />
    }
}
