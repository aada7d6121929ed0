//! The one strip that speaks: it holds the caption, or the steps of a chain. A preview of the flow lies over it.

use super::caption::caption;
use super::dock::{dock, shows_dock};
use super::header::verdict_chip;
use super::outcome::outcomes_menu;
use crate::page::effects::RunController;
use crate::page::state::PageState;
use crate::page::state::arrangement::Arrangement;
use crate::page::state::workbench::Picture;
use paxos_i18n::navigation::NavigationWords;
use yew::{Html, classes, html};

/// Whether the page has the strip. A narrator or an exercise leaves it only the chains.
pub fn has_strip(controller: &RunController, page: &PageState, arrangement: Arrangement) -> bool {
    let has_chains = shows_dock(controller, page);
    holds_caption(page) || (arrangement.picture != Picture::Stage && has_chains && page.offer().has_workbench)
}

pub fn holds_caption(page: &PageState) -> bool {
    let offer = page.offer();
    offer.has_workbench && !offer.shows_exercise && page.shown.tour.is_none()
}

pub fn strip(controller: &RunController, page: &PageState, arrangement: Arrangement) -> Html {
    let inquiry = &page.workbench.inquiry;
    let has_chain = inquiry.chain().is_some();
    // The stage has no row of its own for the verdict of a live cluster.
    let has_verdict = page.shown.facts.is_live
        && holds_caption(page)
        && page.offer().shows_run_bar
        && arrangement.picture != Picture::Both;
    let class = classes!(
        "strip",
        has_chain.then_some("has-chain"),
        inquiry.keeps_colors().then_some("is-about-edit"),
        (arrangement.picture != Picture::Stage && shows_dock(controller, page)).then_some("keeps-room"),
        page.shown.view.protocol.keeps_log().then_some("has-logs"),
    );
    html! {
        <section id="strip" tabindex="-1" aria-label={NavigationWords::of(page.lang).strip} {class}>
            if holds_caption(page) { {caption(controller, page)} }
            if has_chain {
                {dock(controller, page)}
            } else {
                <div class="strip-tools">
                    {outcomes_menu(controller, page)}
                    if has_verdict { {verdict_chip(controller, page)} }
                </div>
            }
        </section>
    }
}
