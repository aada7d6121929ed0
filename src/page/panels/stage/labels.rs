//! Keeps the labels of moving messages clear of everything else.
//!
//! A label is a child of its message and moves with it. It needs an animation of its own only to change sides.

use crate::drawing::draw::translate;
use crate::drawing::stage::bundles::{Bundle, LabelSpot, OFFSCREEN, token_area, token_scale, update_moving_spots};
use crate::drawing::stage::geometry::{Point, Ring};
use crate::drawing::stage::links::DrawnLine;
use crate::drawing::stage::resting::{resting_spots, ties};
use crate::drawing::stage::room::Area;
use crate::page::browser::clock::Flow;
use crate::page::browser::platform::elements;
use crate::page::browser::web_animation::{RunningAnimation, Track, animate_along};
use std::rc::Rc;
use web_sys::Element;

/// The labels to place, and the boxes that they must avoid.
#[derive(Default, PartialEq)]
pub(super) struct LabelPlan {
    pub bundles: Vec<Bundle>,
    pub taken: Vec<Area>,
    /// The links that resting labels prefer to keep off.
    pub links: Vec<DrawnLine>,
    /// The crosses that resting labels must not seem to name.
    pub crosses: Vec<Area>,
    /// The fraction of its route by which each resting message is drawn ahead of its progress.
    pub slides: Vec<f64>,
    pub is_playing: bool,
}

impl LabelPlan {
    /// Returns the slide of the message with this index.
    pub fn slide(&self, index: usize) -> f64 {
        self.slides.get(index).copied().unwrap_or(0.0)
    }
}

#[derive(Default)]
pub(super) struct MessageLabels {
    pub plan: Rc<LabelPlan>,
    /// The ID of the first message, the spot and the lines of each bundle.
    ids: Vec<u32>,
    spots: Vec<Option<LabelSpot>>,
    lines: Vec<Vec<AnimatedLine>>,
    /// The path of the lines from resting labels to their messages.
    ties: Option<Element>,
}

struct AnimatedLine {
    element: Element,
    shown: Option<Point>,
    animation: Option<RunningAnimation>,
}

impl MessageLabels {
    /// Finds the labels' elements, and reuses those of `before`. `message` returns the ID and element of the message
    /// with an index.
    pub fn find<'a>(
        root: &Element,
        plan: &Rc<LabelPlan>,
        mut before: Self,
        message: impl Fn(usize) -> (u32, Option<&'a Element>),
    ) -> Self {
        let ties = if plan.is_playing { None } else { root.query_selector(".label-ties").ok().flatten() };
        let mut found = Self { plan: Rc::clone(plan), ties, ..Self::default() };
        for bundle in &plan.bundles {
            let (id, element) = message(bundle.members[0]);
            let kept =
                before.ids.iter().position(|old| *old == id).filter(|at| before.lines[*at].len() == bundle.lines.len());
            found.ids.push(id);
            found
                .spots
                .push(kept.filter(|at| before.plan.bundles[*at].lines == bundle.lines).and_then(|at| before.spots[at]));
            found.lines.push(match kept {
                Some(at) => std::mem::take(&mut before.lines[at]),
                None => {
                    let lines = element.map(|element| elements(element, ".message-label")).unwrap_or_default();
                    lines.into_iter().map(|element| AnimatedLine { element, shown: None, animation: None }).collect()
                }
            });
        }
        found
    }

    /// Places the labels for messages at the positions in `moments`. Several moments are evenly spaced between two
    /// ticks of a flow.
    pub fn place(&mut self, ring: &Ring, moments: &[Vec<Point>], span: Option<(f64, f64, &Flow)>) {
        if self.lines.is_empty() {
            return;
        }
        let place = |places: &Vec<Point>| {
            let scale = token_scale(ring, places.len());
            let tokens: Vec<Area> = places.iter().map(|at| token_area(*at, scale)).collect();
            let LabelPlan { bundles, taken, links, crosses, is_playing, .. } = &*self.plan;
            if *is_playing {
                update_moving_spots(ring, bundles, &tokens, taken, &mut self.spots);
            } else {
                self.spots = resting_spots(ring, bundles, &[tokens.as_slice(), crosses].concat(), taken, links);
                if let Some(path) = &self.ties {
                    // The lines are not animated, so they wait until the messages have come to rest.
                    let data = if moments.len() == 1 { ties(bundles, &tokens, &self.spots) } else { String::new() };
                    drop(path.set_attribute("d", &data));
                }
            }
            self.spots.clone()
        };
        let spots: Vec<_> = moments.iter().map(place).collect();
        for (bundle, lines) in self.lines.iter_mut().enumerate() {
            for (index, line) in lines.iter_mut().enumerate() {
                let offsets = spots.iter().map(|spots| spots[bundle].and_then(|spot| spot.line(index)));
                line.follow(&offsets.map(|offset| offset.unwrap_or(OFFSCREEN)).collect::<Vec<_>>(), span);
            }
        }
    }
}

impl AnimatedLine {
    fn follow(&mut self, points: &[Point], span: Option<(f64, f64, &Flow)>) {
        let first = points[0];
        let span = span.filter(|_| points.iter().any(|point| *point != first));
        self.animation = span
            .and_then(|(from, to, flow)| animate_along(&self.element, &Track { from, to, points, jump: 0.0 }, flow));
        if self.animation.is_none() && self.shown.replace(first) != Some(first) {
            drop(self.element.set_attribute("transform", &translate(first)));
        }
    }
}
