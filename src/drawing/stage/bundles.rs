//! Groups the messages that travel together on one link, and keeps a label beside each moving group.

use super::figure::{Emphasis, MIN_FONT_SIZE, StageText};
use super::geometry::{Detail, Point, Ring, SMALL_STAGE};
use super::lanes::{Lanes, MessageQueues, progress};
use super::message::{kind_name, label};
use super::room::Area;
use super::scope::StageScope;
use crate::drawing::hues::DrawnValue;
use crate::engine::node::Kind;
use crate::i18n::Lang;
use crate::i18n::naming::shortened;
use crate::i18n::protocol::{Outline, kind_style};
use crate::session::value_colors::ValueColors;
use crate::session::{MessageView, View};

/// With more messages in flight, none is labelled.
pub(crate) const MAX_LABELLED_MESSAGES: usize = 48;
/// Messages on one link form a bundle while they are at most this far apart.
const BUNDLE_DISTANCE: f64 = 40.0;
/// The scale of tokens on a stage with enough room.
pub(crate) const TOKEN_SCALE: f64 = 0.7;
/// The position of hidden tokens and labels.
pub(crate) const OFFSCREEN: Point = Point { x: -9999.0, y: -9999.0 };
const LINE_HEIGHT: f64 = 13.5;
/// A label lists at most this many kinds of message below each other.
const MAX_LISTED_KINDS: usize = 4;
/// The distances from a moving token at which its label can go.
const MOVING_GAPS: [f64; 4] = [0.5, 8.0, 16.0, 24.0];
/// The sides of a token on which a label can go.
pub(super) const SIDES: [(f64, f64); 8] =
    [(1.0, 0.0), (-1.0, 0.0), (0.0, 1.0), (0.0, -1.0), (1.0, 1.0), (-1.0, 1.0), (1.0, -1.0), (-1.0, -1.0)];

/// One or more messages with a common label.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Bundle {
    /// Indices into the view's messages. The label moves with the first.
    pub members: Vec<usize>,
    /// The kinds of the messages and, if there is one, a line with the ballot and value. All are centred on the origin.
    pub lines: Vec<StageText>,
    /// The kind that each line names, if the label is a list. Otherwise empty.
    listed: Vec<Kind>,
    /// The half width of the first line, of the first two, and so on.
    half_widths: Vec<f64>,
    /// The direction away from the link's centre line.
    outwards: Point,
    /// Whether other messages travel right next to a member.
    pub is_crowded: bool,
    pub(super) importance: Importance,
    /// Whether the label may be left out to make room, if another label already says the same.
    pub(super) is_optional: bool,
}

/// How much a label says about the run, from most to least.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Importance {
    /// A refusal, or a promise that reports a vote.
    Decisive,
    /// A message with a value, or a list of kinds.
    Informative,
    Routine,
}

impl Importance {
    fn of(message: &MessageView) -> Self {
        let is_refusal = kind_style(message.name.label.kind).outline == Outline::CrossedOctagon;
        match &message.content {
            content if is_refusal || content.reported.is_some() => Self::Decisive,
            content if content.value.is_some() => Self::Informative,
            _ => Self::Routine,
        }
    }
}

/// The position of a label.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct LabelSpot {
    /// The offset of the label's centre from the bundle's first message.
    pub(super) offset: Point,
    /// The number of lines that fit.
    lines: usize,
    /// The index of the message to which a line ties the label, if any.
    pub(super) tied_to: Option<usize>,
}

impl LabelSpot {
    /// Returns a line's offset from the bundle's first message, or `None` if the line is omitted.
    pub fn line(self, index: usize) -> Option<Point> {
        let down = (index as f64 - (self.lines - 1) as f64 / 2.0) * LINE_HEIGHT;
        (index < self.lines).then(|| Point::new(self.offset.x, self.offset.y + down))
    }
}

/// Returns the factor by which tokens are scaled, given the number of messages in flight.
pub(crate) fn token_scale(ring: &Ring, messages: usize) -> f64 {
    if ring.detail != Detail::Full || ring.width < SMALL_STAGE || messages > 60 { 0.5 } else { TOKEN_SCALE }
}

/// Returns the box of a token that is scaled by `scale`, including its arrowhead.
pub(crate) fn token_area(at: Point, scale: f64) -> Area {
    Area::new(at, 19.0 * scale, 19.0 * scale)
}

/// Returns the box of each message's token at `tick`. A message that waits for room in its queue is [`OFFSCREEN`].
#[inline(never)]
pub(crate) fn token_areas(ring: &Ring, view: &View, lanes: &Lanes, tick: u64) -> Vec<Area> {
    let messages = &view.messages;
    let progress = MessageQueues::of(messages, ring).progress(messages, tick as f64, view.manual);
    let area = |(message, part): (&MessageView, f64)| {
        let route = ring.lane(message.name.from, message.name.to, lanes.get(&message.id).copied().unwrap_or(0));
        token_area(if part < 0.0 { OFFSCREEN } else { route.at(part) }, token_scale(ring, messages.len()))
    };
    messages.iter().zip(progress).map(area).collect()
}

/// Bundles the view's messages. A message joins a bundle if it stays near the bundle until the next event.
#[inline(never)]
pub(crate) fn bundles(ring: &Ring, view: &View, scope: StageScope, colors: &ValueColors, lang: Lang) -> Vec<Bundle> {
    let messages = &view.messages;
    if messages.len() > MAX_LABELLED_MESSAGES {
        return Vec::new();
    }
    let ticks = [view.moment.tick, view.next_tick.unwrap_or(view.moment.tick)];
    let together = |one: &MessageView, other: &MessageView| {
        let (from, to) = (one.name.from, one.name.to);
        let length = ring.at(from).distance(ring.at(to)) - ring.radius_of(from) - ring.radius_of(to);
        let apart = |tick: f64| (progress(one, tick, view.manual) - progress(other, tick, view.manual)).abs() * length;
        (from, to) == (other.name.from, other.name.to)
            && ticks.iter().all(|tick| apart(*tick as f64) <= BUNDLE_DISTANCE)
    };
    let mut groups: Vec<Vec<usize>> = Vec::new();
    for (index, message) in messages.iter().enumerate() {
        match groups.iter_mut().find(|group| group.iter().any(|other| together(&messages[*other], message))) {
            Some(group) => group.push(index),
            None => groups.push(vec![index]),
        }
    }
    groups.into_iter().map(|members| Bundle::new(members, view, scope, ring, colors, lang)).collect()
}

/// Like [`bundles`], for messages at rest. A reader now has time to tell them apart, so each kind gets its own label.
#[inline(never)]
pub(crate) fn resting_bundles(
    ring: &Ring,
    view: &View,
    scope: StageScope,
    colors: &ValueColors,
    lang: Lang,
) -> Vec<Bundle> {
    let mut all = Vec::new();
    for mut bundle in bundles(ring, view, scope, colors, lang) {
        // In a manual run, the label already has a line for each kind.
        while let Some(first) = bundle.members.first().filter(|_| !view.manual) {
            let kind = view.messages[*first].name.label.kind;
            let members =
                bundle.members.extract_if(.., |index| view.messages[*index].name.label.kind == kind).collect();
            all.push(Bundle { is_crowded: bundle.is_crowded, ..Bundle::new(members, view, scope, ring, colors, lang) });
        }
        if view.manual {
            all.push(bundle);
        }
    }
    all
}

impl Bundle {
    fn new(members: Vec<usize>, view: &View, scope: StageScope, ring: &Ring, colors: &ValueColors, lang: Lang) -> Self {
        let messages: Vec<&MessageView> = members.iter().map(|index| &view.messages[*index]).collect();
        let (kinds, mut listed) = (count_kinds(&messages), Vec::new());
        let lines: Vec<StageText> = match &messages[0].content.value {
            Some(value) if scope == StageScope::Values => {
                let text = format!("“{}”", shortened(value.as_str(), 10));
                vec![line(text, Emphasis::Strong).naming(Some(DrawnValue::new(value, colors)))]
            }
            // In a manual run the user has to find each message. The newest comes first, in case not all lines fit.
            _ if view.manual && (2..=MAX_LISTED_KINDS).contains(&kinds.len()) => {
                listed.extend(kinds.iter().rev().map(|(kind, _)| *kind));
                kinds.iter().rev().map(|kind| line(counted_name(kind, lang), Emphasis::Strong)).collect()
            }
            _ => {
                let title = line(kinds_text(&kinds, &messages, ring, lang), Emphasis::Strong);
                [title].into_iter().chain(detail_line(&messages, colors, lang)).collect()
            }
        };
        let widest = |count: usize| lines[..count].iter().map(|line| line.area().half_width).fold(0.0, f64::max) + 2.0;
        let half_widths = (1..=lines.len()).map(widest).collect();
        let (from, to) = (ring.at(messages[0].name.from), ring.at(messages[0].name.to));
        let length = from.distance(to).max(1.0);
        let outwards = Point::new((from.y - to.y) / length, (to.x - from.x) / length);
        let least = if listed.is_empty() { Importance::Routine } else { Importance::Informative };
        let importance = messages.iter().map(|message| Importance::of(message)).fold(least, Importance::min);
        // In a manual run, the user finds each message by its label.
        let is_optional = ring.width < SMALL_STAGE && !view.manual && importance != Importance::Decisive;
        Self { is_crowded: members.len() > 1, members, lines, listed, half_widths, outwards, importance, is_optional }
    }

    /// Returns the ID of the message that a click on a line selects. Clicks select the line's messages in turn,
    /// including those that others hide.
    pub fn next_selected(&self, line: usize, messages: &[MessageView], selected: Option<u32>) -> u32 {
        let members = self.members.iter().map(|index| &messages[*index]);
        let named = members.filter(|message| self.listed.get(line).is_none_or(|kind| *kind == message.name.label.kind));
        let ids = named.map(|message| message.id);
        ids.clone().skip_while(|id| Some(*id) != selected).skip(1).chain(ids).next().unwrap_or_default()
    }

    /// Returns the lines that fit, for a first message at `token`.
    pub fn texts(&self, token: Point, spot: Option<LabelSpot>) -> Vec<StageText> {
        let placed = |(index, line): (usize, &StageText)| {
            let offset = spot?.line(index)?;
            Some(StageText { at: Point::new(token.x + offset.x, token.y + offset.y), ..line.clone() })
        };
        self.lines.iter().enumerate().filter_map(placed).collect()
    }

    pub(super) fn area(&self, token: Point, LabelSpot { offset, lines, .. }: LabelSpot) -> Area {
        let middle = Point::new(token.x + offset.x, token.y + offset.y);
        Area::new(middle, self.half_widths[lines - 1], lines as f64 * LINE_HEIGHT / 2.0)
    }

    /// Finds room for this many lines at one of the `gaps` and `sides` of any member, preferably close by and on the
    /// outer side of the link. `rate` takes a spot and that member. It returns an extra cost and the final spot, if the
    /// label fits.
    pub(super) fn best_spot(
        &self,
        tokens: &[Area],
        lines: usize,
        (gaps, sides): (&[f64], &[(f64, f64)]),
        rate: &dyn Fn(LabelSpot, usize) -> Option<(f64, LabelSpot)>,
    ) -> Option<LabelSpot> {
        let first = tokens[self.members[0]].middle;
        let (half_width, half_height) = (self.half_widths[lines - 1], lines as f64 * LINE_HEIGHT / 2.0);
        let mut best: Option<(f64, LabelSpot)> = None;
        for &gap in gaps {
            for (member, token) in self.members.iter().map(|index| (*index, tokens[*index])) {
                for &(x, y) in sides {
                    let is_corner = x.abs() + y.abs() >= 2.0;
                    let reach = token.half_width + gap;
                    let offset = Point::new(
                        token.middle.x - first.x + x * (half_width + if is_corner { gap - 4.0 } else { reach }),
                        token.middle.y - first.y + y * (half_height + reach),
                    );
                    let outwards = x * self.outwards.x + y * self.outwards.y;
                    let cost = gap / 4.0 - if x != 0.0 && y != 0.0 { outwards * 0.4 } else { outwards };
                    let beats = |cost: f64| best.is_none_or(|(least, _)| cost < least);
                    if beats(cost)
                        && let Some((extra, spot)) = rate(LabelSpot { offset, lines, tied_to: None }, member)
                        && beats(cost + extra)
                    {
                        best = Some((cost + extra, spot));
                    }
                }
            }
        }
        best.map(|(_, spot)| spot)
    }
}

fn line(text: String, emphasis: Emphasis) -> StageText {
    StageText::new(Point::new(0.0, 0.0), text, MIN_FONT_SIZE, emphasis)
}

/// Describes the messages that carry a value, if any do, and only if the line is true of them all.
fn detail_line(messages: &[&MessageView], colors: &ValueColors, lang: Lang) -> Option<StageText> {
    let carries = messages.iter().any(|message| message.content.value.is_some());
    let mut described = messages.iter().filter(|message| message.content.value.is_some() == carries);
    let first = described.next()?;
    let text = label(first, lang);
    let value = DrawnValue::of_message(&first.content, colors).filter(|_| text.contains('“'));
    let is_true_of_all = !text.is_empty() && described.all(|other| label(other, lang) == text);
    is_true_of_all.then(|| line(text, Emphasis::Dim).naming(value))
}

fn count_kinds(messages: &[&MessageView]) -> Vec<(Kind, usize)> {
    let mut kinds: Vec<(Kind, usize)> = Vec::new();
    for kind in messages.iter().map(|message| message.name.label.kind) {
        match kinds.iter_mut().find(|(known, _)| *known == kind) {
            Some((_, count)) => *count += 1,
            None => kinds.push((kind, 1)),
        }
    }
    kinds
}

fn counted_name((kind, count): &(Kind, usize), lang: Lang) -> String {
    match count {
        1 => kind_name(*kind, lang),
        _ => format!("{} ×{count}", kind_name(*kind, lang)),
    }
}

/// Names the messages, as in `accept ×2 + heartbeat`. A long list shrinks to one kind and a count: `chosen +2`.
fn kinds_text(kinds: &[(Kind, usize)], messages: &[&MessageView], ring: &Ring, lang: Lang) -> String {
    let name = |kind| counted_name(kind, lang);
    match kinds {
        [one, other] if ring.width >= SMALL_STAGE => format!("{} + {}", name(one), name(other)),
        [(first, _), _, ..] => {
            let carrier = messages.iter().find(|message| message.content.value.is_some());
            format!(
                "{} +{}",
                kind_name(carrier.map_or(*first, |message| message.name.label.kind), lang),
                messages.len() - 1
            )
        }
        single => single.iter().map(name).collect(),
    }
}

/// Places each bundle's label, given the box of each moving message's token. Their motion shows which label is whose,
/// so a label keeps its spot while that is free and does not jump about.
pub(crate) fn update_moving_spots(
    ring: &Ring,
    bundles: &[Bundle],
    tokens: &[Area],
    taken: &[Area],
    spots: &mut [Option<LabelSpot>],
) {
    let mut taken = [tokens, taken].concat();
    for (bundle, spot) in bundles.iter().zip(spots) {
        let token = tokens[bundle.members[0]].middle;
        let is_free = |area: &Area| area.is_free(ring, &taken);
        let kept = spot.filter(|spot| spot.lines <= bundle.lines.len() && is_free(&bundle.area(token, *spot)));
        let rate = |spot, _| is_free(&bundle.area(token, spot)).then_some((0.0, spot));
        *spot = (1..=bundle.lines.len()).rev().find_map(|lines| {
            kept.filter(|kept| kept.lines == lines)
                .or_else(|| bundle.best_spot(tokens, lines, (&MOVING_GAPS, &SIDES), &rate))
        });
        taken.extend(spot.map(|spot| bundle.area(token, spot)));
    }
}
