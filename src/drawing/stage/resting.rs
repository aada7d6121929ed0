//! Places the labels of messages while the run is paused. A label lies next to its message, or has a line to it.

use super::bundles::{Bundle, Importance, LabelSpot, SIDES};
use super::geometry::{Point, Ring};
use super::links::DrawnLine;
use super::room::Area;

/// The distances from a token at which its label can go. The least one clears the arrowhead and the pause mark.
const GAPS: [f64; 6] = [4.5, 8.0, 14.0, 24.0, 36.0, 50.0];
/// The directions between the [`SIDES`]. Trying them during playback would take too long.
const SLANTS: [(f64, f64); 8] =
    [(1.0, 0.4), (-1.0, 0.4), (1.0, -0.4), (-1.0, -0.4), (0.5, 1.0), (-0.5, 1.0), (0.5, -1.0), (-0.5, -1.0)];
/// A label that is farther from its token needs a line to it.
const MAX_UNTIED_GAP: f64 = 9.0;
/// The distance from a label with a line to any token.
const MIN_TIED_GAP: f64 = 5.0;
/// A label without a line is nearer to its own messages than to any other by this much.
const NEARER_BY: f64 = 6.0;
/// The cost of a line, in the unit of [`Bundle::best_spot`], where 4 pixels of distance cost 1.
const TIE_COST: f64 = 1.5;
/// The distance from a repeated label to every other text and message.
const SPARE_GAP: f64 = 14.0;

/// Places each bundle's label. `tokens` has the box of each message's token, followed by those of any crosses.
///
/// The most important labels are placed first. If a label would cover something or seem to belong to another message,
/// it drops rows of text from the bottom until it fits. On a small stage, a label that repeats another comes last, and
/// is drawn only where there is plenty of room.
#[inline(never)]
pub(crate) fn resting_spots(
    ring: &Ring,
    bundles: &[Bundle],
    tokens: &[Area],
    taken: &[Area],
    links: &[DrawnLine],
) -> Vec<Option<LabelSpot>> {
    let mut room = Room { ring, tokens, links, taken: [tokens, taken].concat() };
    let mut spots: Vec<Option<LabelSpot>> = vec![None; bundles.len()];
    let mut repeats = Vec::new();
    for importance in [Importance::Decisive, Importance::Informative, Importance::Routine] {
        for (index, bundle) in bundles.iter().enumerate().filter(|(_, bundle)| bundle.importance == importance) {
            let mut others = bundles.iter().zip(&spots);
            if bundle.is_optional && others.any(|(other, spot)| spot.is_some() && other.lines == bundle.lines) {
                repeats.push(index);
            } else {
                spots[index] = room.claim(bundle);
            }
        }
    }
    for index in repeats {
        spots[index] = room.claim_spare(&bundles[index]);
    }
    spots
}

/// Returns path data for the lines from the labels to their messages.
#[inline(never)]
pub(crate) fn ties(bundles: &[Bundle], tokens: &[Area], spots: &[Option<LabelSpot>]) -> String {
    let tie = |(bundle, spot): (&Bundle, &Option<LabelSpot>)| {
        let (area, token) = (bundle.area(tokens[bundle.members[0]].middle, (*spot)?), tokens[(*spot)?.tied_to?]);
        Some(area.line_to_circle(token.middle, 0.75 * token.half_width))
    };
    bundles.iter().zip(spots).filter_map(tie).collect()
}

struct Room<'a> {
    ring: &'a Ring,
    tokens: &'a [Area],
    links: &'a [DrawnLine],
    /// The tokens, followed by everything else that a label must not cover.
    taken: Vec<Area>,
}

impl Room<'_> {
    fn claim(&mut self, bundle: &Bundle) -> Option<LabelSpot> {
        let spot = (1..=bundle.lines.len()).rev().find_map(|lines| {
            // A routine message shows its details only if they fit right beside it.
            let (count, may_tie) = match bundle.importance {
                Importance::Routine if lines > 1 => (2, false),
                Importance::Routine => (4, true),
                Importance::Decisive | Importance::Informative => (GAPS.len(), true),
            };
            let rate =
                |spot, member| self.rate(bundle, spot, member).filter(|(_, spot)| may_tie || spot.tied_to.is_none());
            bundle.best_spot(self.tokens, lines, (&GAPS[..count], [SIDES, SLANTS].as_flattened()), &rate)
        })?;
        let area = bundle.area(self.tokens[bundle.members[0]].middle, spot);
        if let Some(token) = spot.tied_to.map(|member| self.tokens[member]) {
            self.taken.extend(area.boxes_to_circle(token.middle, token.half_width));
        }
        // The margin keeps two labels from reading as one.
        self.taken.push(area.padded(2.5));
        Some(spot)
    }

    /// Claims a spot for the whole label right beside its message, if nothing else is near.
    fn claim_spare(&mut self, bundle: &Bundle) -> Option<LabelSpot> {
        let area = |spot| bundle.area(self.tokens[bundle.members[0]].middle, spot);
        let is_spare = |spot: LabelSpot| {
            let mut others = self.taken.iter().enumerate().filter(|(index, _)| !bundle.members.contains(index));
            !others.any(|(_, other)| other.meets(&area(spot).padded(SPARE_GAP)))
        };
        // Any cost means that the label crosses a link or needs a line.
        let rate =
            |spot, member| self.rate(bundle, spot, member).filter(|(cost, spot)| *cost == 0.0 && is_spare(*spot));
        let spot = bundle.best_spot(self.tokens, bundle.lines.len(), (&GAPS[..2], &SIDES), &rate)?;
        self.taken.push(area(spot));
        Some(spot)
    }

    /// Moves a spot beside the message `member` into the stage, ties it to that message if necessary, and returns its
    /// cost. Returns `None` if the label or its line would cover something.
    fn rate(&self, bundle: &Bundle, mut spot: LabelSpot, member: usize) -> Option<(f64, LabelSpot)> {
        let (first, token) = (self.tokens[bundle.members[0]].middle, self.tokens[member]);
        let area = bundle.area(first, spot).moved_inside(self.ring);
        if !area.is_free(self.ring, &self.taken) {
            return None;
        }
        let gap = area.distance(token.middle) - token.half_width;
        let is_tied = gap > MAX_UNTIED_GAP || !self.is_nearest(bundle, &area);
        // Even with a line, a label that touches another token seems to name that.
        let touches_other =
            || self.tokens.iter().any(|other| *other != token && other.meets(&area.padded(MIN_TIED_GAP)));
        if is_tied && (gap < MIN_TIED_GAP || touches_other() || !self.has_clear_line(&area, token)) {
            return None;
        }
        let crossed: f64 =
            self.links.iter().filter(|link| area.is_crossed_by(link.segment)).map(|link| link.weight).sum();
        spot.offset = Point::new(area.middle.x - first.x, area.middle.y - first.y);
        spot.tied_to = is_tied.then_some(member);
        Some((crossed + if is_tied { TIE_COST } else { 0.0 }, spot))
    }

    /// Whether a reader would take a label in this box to be about the bundle, rather than about another message.
    fn is_nearest(&self, bundle: &Bundle, area: &Area) -> bool {
        // A label that spans several tokens belongs to the one at its centre.
        let remoteness = |token: &Area| area.distance(token.middle) + area.middle.distance(token.middle) / 4.0;
        let own = bundle.members.iter().map(|index| remoteness(&self.tokens[*index])).fold(f64::INFINITY, f64::min);
        let mut others = self.tokens.iter().enumerate().filter(|(index, _)| !bundle.members.contains(index));
        others.all(|(_, token)| remoteness(token) >= own + NEARER_BY)
    }

    fn has_clear_line(&self, area: &Area, token: Area) -> bool {
        let servers = &self.ring.places[..usize::from(self.ring.nodes)];
        // The box of a token already has a margin, unlike that of a text.
        let (tokens, texts) = self.taken.split_at(self.tokens.len());
        area.boxes_to_circle(token.middle, token.half_width).all(|step| {
            servers.iter().all(|at| step.distance(*at) > self.ring.radius)
                && tokens.iter().all(|other| *other == token || other.distance(step.middle) > 0.0)
                && !texts.iter().any(|other| other.meets(&step))
        })
    }
}
