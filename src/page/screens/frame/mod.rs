//! The root component of an embedded playground. It has four rows: the title, the words, one view of the run, and the
//! controls. The answers of an open question take the place of the controls.

mod panels;
mod poster;
mod title;
mod words;

pub use title::view_name;

use super::dialogs::open_dialog;
use super::dock::{dock, shows_strip, use_authors_chain};
use super::flow::{flow, horizon};
use super::guide::{answer_buttons, way_on};
use super::keyboard::use_keyboard;
use super::puzzle::puzzle;
use super::regions::{Regions, use_panel, use_panels, use_regions};
use crate::page::browser::platform;
use crate::page::controls::announcer::Announcer;
use crate::page::controls::double_tap::use_double_tap_guard;
use crate::page::controls::host::Host;
use crate::page::controls::notice::Notices;
use crate::page::controls::transport::{TransportProps, compact_transport};
use crate::page::effects::RunController;
use crate::page::effects::hooks::{in_one_frame, use_playground};
use crate::page::panels::protocol::{LogPanelProps, below_stage, logs};
use crate::page::state::embed::{Controls, Embed, FrameView, Stretch};
use crate::page::state::model::Shared;
use crate::page::state::tour::StopKind;
use crate::page::state::why::WhyAction;
use crate::page::state::{PageState, PauseReason, TourAction, WorkbenchAction};
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::parts::use_part;
use paxos_drawing::fixed::FixedLayout;
use paxos_engine::sim::Moment;
use paxos_i18n::frame::FrameWords;
use paxos_i18n::guide::GuideWords;
use paxos_i18n::shell::ShellLabels;
use paxos_session::part::Part;
use paxos_session::views::figure::Subject;
use paxos_session::{Session, View, part};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct FrameProps {
    pub embed: Embed,
}

#[component]
pub fn Frame(&FrameProps { embed }: &FrameProps) -> Html {
    let (controller, page) = use_playground(Some(embed));
    use_keyboard(&controller, &page);
    use_double_tap_guard();
    use_view_warning(embed.show.unwrap_or_default(), &page);
    let regions = use_regions(&controller, &page);
    let chosen = use_state_eq(|| None);
    let first_view = controller.read(|run| FrameView::opening(embed.show, run.scenario()));
    let is_puzzle = page.offer().shows_puzzle;
    let opening = use_opening_chain(&controller, &page, embed);
    let view = chosen.map_or(first_view, |view| controller.read(|run| FrameView::opening(Some(view), run.scenario())));
    let has_left_panels = panels::use_leaving(&page, view, chosen.setter());
    let view = if has_left_panels { FrameView::Diagram } else { view };
    use_authors_chain(&controller, &page, opening);
    let has_chain = page.workbench.inquiry.chain().is_some() && !is_puzzle && view != FrameView::Panels;
    let view = if has_chain { FrameView::Diagram } else { view };
    // An author's chain stands below the flow, and the reader's next question stays there.
    let has_opened_below = *use_memo(has_chain, |has_chain| *has_chain && page.workbench.inquiry.is_authored());
    let has_dock_below = has_opened_below || has_chain && page.workbench.inquiry.is_authored();
    let chain = words::ChainRow {
        keeps_room: view == FrameView::Diagram && page.offer().asks_why && !has_dock_below,
        steps: (has_chain && !has_dock_below).then(|| dock(&controller, &page)),
    };
    let has_panels = use_panels(&page, view == FrameView::Why || page.workbench.inquiry.consequence().is_some());
    let has_flow = use_part(Part::Flow, matches!(view, FrameView::Diagram | FrameView::Panels));
    use_part(Part::Stage, !is_puzzle && matches!(view, FrameView::Stage | FrameView::Why));
    let why = use_panel(&regions, &page, (view == FrameView::Why && has_panels).then_some(&page.shown));
    let diagram = (view == FrameView::Diagram && has_flow && !shows_strip(&page)).then(|| flow(&regions, &page));
    let is_as_on_poster = view == first_view && matches!(view, FrameView::Stage | FrameView::Diagram);
    let keeps_layout = embed.has_poster && is_as_on_poster && page.shown.beside.is_none() && !has_dock_below;
    let (room, fixed) = poster::use_poster_layout(keeps_layout, view == FrameView::Diagram);
    let choose = {
        let (controller, chosen) = (controller.clone(), chosen.setter());
        Callback::from(move |view| {
            if has_chain {
                controller.dispatch(WorkbenchAction::Why(WhyAction::Close));
            }
            chosen.set(Some(view));
        })
    };
    let views =
        (embed.controls == Controls::Full && !is_puzzle).then(|| title::views(&page, view, first_view, choose.clone()));
    let to_panels =
        (first_view == FrameView::Panels && view != first_view).then(|| choose.reform(|_| FrameView::Panels));
    html! {
        <div class="app frame" data-digest={regions.digest.clone()} data-opens={first_view.word()}>
            <main class="stage-area" aria-label={ShellLabels::of(page.lang).stage}>
                {title::title(&controller, &page, views.clone())}
                if is_puzzle {
                    {puzzle(&regions, &page)}
                } else if view == FrameView::Panels {
                    if has_flow { {panels::panels(&controller, &page, choose.reform(|()| FrameView::Diagram))} }
                } else {
                    {words::words(&regions, &page, chain, to_panels)}
                    <div ref={room} class={classes!("frame-view", view_class(view))}>
                        <ContextProvider<Option<FixedLayout>> context={fixed}>
                            {picture(&regions, &page, view)}{diagram}
                        </ContextProvider<Option<FixedLayout>>>
                        {(*why).clone()}
                    </div>
                    if page.notice.is_some() {
                        <Notices controller={controller.clone()} notice={page.notice.clone()} lang={page.lang} end={Html::default()} />
                    }
                    {regions.overlays(&page)}
                }
            </main>
            <Announcer shown={regions.debounced.clone()} playing={page.playing} notice={page.notice.clone()} lang={page.lang} />
            if has_dock_below {
                {dock(&controller, &page)}
            }
            if !is_puzzle {
                {controls(&controller, &page, embed, views)}
            }
            if page.dialog.is_some() && has_panels {
                {open_dialog(&controller, &page)}
            }
            {in_one_frame(&controller, &page)}
            <Host controller={controller.clone()} shown={page.shown.clone()} playing={page.playing} story={page.story.clone()}
                autoplay={embed.autoplay} />
        </div>
    }
}

/// Returns the chain of `show=chain` while the author's run is where it opened.
#[hook]
fn use_opening_chain(controller: &RunController, page: &PageState, embed: Embed) -> Option<Subject> {
    let Stretch { start, end, .. } = page.stretch;
    let opened_at = *use_memo(page.shown.facts.run, |_| page.shown.view.moment);
    let view = &page.shown.view;
    // A bare tick names its end, at which the run shows the moment of its last event.
    let is_at_end_of =
        |start: Moment| start == Moment::after_tick(view.moment.tick) && view.next_tick != Some(start.tick);
    let is_at_start = view.moment == start.unwrap_or(opened_at) || start.is_some_and(is_at_end_of);
    if !(embed.opens_chain && is_at_start) || page.shown.status.is_stand_in() || words::is_changed(controller, page) {
        return None;
    }
    let question = page.shown.tour.as_ref().and_then(|tour| Some(tour.stops[tour.first_open_question()?].rest));
    Some(Subject::last_outcome(controller.read(Session::outline).history()?, [start, end, question]))
}

fn view_class(view: FrameView) -> &'static str {
    match view {
        FrameView::Stage | FrameView::Diagram | FrameView::Panels => "shows-picture",
        FrameView::Log | FrameView::Tree => "shows-tables",
        FrameView::Why => "shows-picture shows-why",
    }
}

fn picture(regions: &Regions, page: &PageState, view: FrameView) -> Html {
    match (view, &page.shown.beside) {
        (FrameView::Diagram | FrameView::Panels, _) => Html::default(),
        (_, Some(beside)) => regions.both_stages(page, beside, None),
        (FrameView::Stage | FrameView::Why, None) => regions.stage(page, None),
        (FrameView::Log, None) => logs(with_last_logs(regions, page)),
        (FrameView::Tree, None) => below_stage(regions.log_panel(page)),
    }
}

/// Until the reader plays the run, the table shows how it ends.
fn with_last_logs(regions: &Regions, page: &PageState) -> LogPanelProps {
    let props = regions.log_panel(page);
    if !(page.offer().flow.opens_finished && page.shown.view.moment == Moment::default()) {
        return props;
    }
    let outline = regions.controller.read(Session::outline);
    let end = horizon(page).unwrap_or(Moment::END);
    let Some(history) = outline.history() else { return props };
    let (nodes, log) = history.cluster_at(history.moments().partition_point(|moment| *moment <= end));
    let view = Shared::new(View { nodes, log, ..View::clone(&props.view) });
    LogPanelProps { debounced: view.clone(), view, ..props }
}

fn controls(controller: &RunController, page: &PageState, embed: Embed, views: Option<Html>) -> Html {
    let tour = page.shown.tour.as_ref();
    if let Some((tour, question)) = tour.filter(|tour| tour.awaits_answer()).and_then(|it| Some((it, it.asking()?))) {
        let answers = part::questions(|| answer_buttons(controller, page.lang, tour, question));
        return html! { <section class="frame-controls" aria-labelledby="question">{answers}</section> };
    }
    match embed.controls {
        // Without this button, nobody would reach the question.
        Controls::None if tour.is_some() => html! { <div class="frame-controls">{lead(controller, page)}</div> },
        Controls::None => Html::default(),
        _ => compact_transport(&TransportProps::new(controller, page), embed, lead(controller, page), views),
    }
}

/// Renders the button that leads from caption to caption, and starts the run again at its end.
fn lead(controller: &RunController, page: &PageState) -> Option<Html> {
    let shown = &page.shown;
    let is_over = match &shown.tour {
        Some(tour) if tour.stop().kind == StopKind::End => !page.offer().shows_exercise,
        Some(_) => page.rest == Some(PauseReason::Over) && page.stretch.end.is_some(),
        None => page.rest == Some(PauseReason::Over),
    };
    let go_on = controller.callback(|controller| controller.dispatch(TourAction::GoOn));
    let (sign, (label, onclick)) = match &shown.tour {
        _ if is_over => {
            (Icon::Replay, (FrameWords::of(page.lang).again, Some(controller.callback(RunController::play_again))))
        }
        Some(tour) => (Icon::Arrow, part::questions(|| way_on(controller, page.lang, tour))),
        None if shown.facts.captioned && controller.pauses_at_captions() && !page.offer().shows_exercise => {
            (Icon::Arrow, (GuideWords::of(page.lang).go_on, Some(go_on)))
        }
        None => return None,
    };
    let waits = page.rest == Some(PauseReason::Caption);
    Some(html! {
        <button type="button" id="go-on" class={classes!("button", "frame-lead", waits.then_some("go-on"))} onclick={onclick?}>
            <span>{label}</span>{icon(sign)}
        </button>
    })
}

/// Warns the author if the run's protocol lacks the view that the frame should show.
#[hook]
fn use_view_warning(view: FrameView, page: &PageState) {
    // The element starts its frame with the built-in scenario, and loads its own afterwards.
    let protocol = (!page.shown.status.is_stand_in()).then_some(page.shown.view.protocol);
    use_effect_with(protocol, move |protocol| {
        protocol.and_then(|protocol| view.warning(protocol)).into_iter().for_each(platform::warn);
    });
}
