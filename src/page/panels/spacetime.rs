//! The released component for the space-time diagram, which now draws the flow.

use super::flow::{FlowPicture, FlowRun, Request};
use crate::page::browser::clock::DisplayClock;
use crate::page::state::model::{HistoryHandle, Selection, Shared};
use paxos_presentation::i18n::Lang;
use paxos_session::View;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct SpaceTimeProps {
    pub view: Shared<View>,
    /// All simulated events, including those after the cursor.
    pub history: HistoryHandle,
    pub lang: Lang,
    pub selection: Option<Selection>,
    pub on_select: Callback<Option<Selection>>,
    /// Seeks to the state after the given number of events.
    pub on_seek: Callback<usize>,
    pub clock: DisplayClock,
}

/// A flow that cannot be edited, and that fills its container.
#[component]
pub fn SpaceTime(props: &SpaceTimeProps) -> Html {
    let (on_select, on_seek) = (props.on_select.clone(), props.on_seek.clone());
    let on_request = move |request| match request {
        Request::Select(selection) => on_select.emit(selection),
        Request::Seek { position, .. } => on_seek.emit(position),
        _ => {}
    };
    html! {
        <FlowPicture run={FlowRun::so_far(&props.history, &props.view)} view={props.view.clone()} lang={props.lang}
            selection={props.selection.clone()} clock={props.clock.clone()} {on_request} />
    }
}
