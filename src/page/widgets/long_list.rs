//! Renders a long list over several frames, because building and laying out a thousand rows would block the page.

use super::slices::use_slices;
use crate::page::state::model::Shared;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

const ROWS_PER_TURN: usize = 40;

pub fn long_list(rows: impl Iterator<Item = Html>) -> Html {
    html! { <Rest rows={Shared::new(Vec::from_iter(rows))} start={0} /> }
}

#[derive(Properties, PartialEq)]
struct RestProps {
    rows: Shared<Vec<Html>>,
    start: usize,
}

/// Each turn adds one more of these, so the earlier rows are not compared again.
#[component]
fn Rest(RestProps { rows, start }: &RestProps) -> Html {
    let has_waited = use_memo((), |()| Cell::new(false));
    use_slices(Some(Shared::from(Rc::clone(&has_waited))), |has_waited| {
        has_waited.set(true);
        true
    });
    let end = rows.len().min(start + ROWS_PER_TURN);
    html! {
        <>
            <>{for rows[*start..end].iter().cloned()}</>
            if has_waited.get() && end < rows.len() { <Rest rows={rows.clone()} start={end} /> }
        </>
    }
}
