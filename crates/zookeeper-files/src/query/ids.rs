//! Reads a typed zxid, time or session id. Digits alone can be hex, decimal or a time since 1970, so the files decide.

use super::{TimeZones, clock};
use crate::{Server, SessionId, Step, Time, Zxid};
use std::fmt;

/// A moment that the user has named.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Point {
    Zxid(Zxid),
    Time(Time),
}

impl fmt::Display for Point {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Zxid(zxid) => zxid.fmt(out),
            Self::Time(time) => write!(out, "{time} UTC"),
        }
    }
}

/// Why a typed text has no single meaning.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Misread {
    NoMoment,
    /// The time zone is unknown, or its abbreviation has several meanings.
    Zone(String),
    /// The zone's clocks skipped this time.
    SkippedTime,
    Ambiguous(Vec<Point>),
    NoSession,
    /// The files have a session for the digits in hex, and another for them in decimal.
    TwoSessions(SessionId, SessionId),
}

pub struct Reader<'a> {
    servers: &'a [&'a Server],
    zones: TimeZones<'a>,
}

impl<'a> Reader<'a> {
    pub fn new(servers: &'a [&'a Server], zones: TimeZones<'a>) -> Self {
        Self { servers, zones }
    }

    /// Reads a zxid or a time. Digits that fit the files in no way are hex.
    ///
    /// # Errors
    /// The text is neither, or it fits the files in several ways.
    pub fn point(&self, text: &str) -> Result<Point, Misread> {
        let text = text.trim();
        let Ok(number) = text.parse::<u64>() else {
            let time = || clock::read(text, self.span(|step| step.time), self.zones).map(Point::Time);
            return Zxid::parse(text).map(Point::Zxid).map_or_else(time, Ok);
        };
        let mut zxids: Vec<Zxid> = Zxid::parse(text).into_iter().chain([Zxid(number)]).collect();
        zxids.dedup();
        let (first, last) = self.span(|step| step.time);
        // Milliseconds or seconds since 1970.
        let times = [1, 1_000].into_iter().filter_map(|unit| i64::try_from(number).ok()?.checked_mul(unit).map(Time));
        let times = times.filter(|time| (first..=last).contains(time) && number >= 1_000_000_000).map(Point::Time);
        let fitting = zxids.iter().copied().filter(|zxid| self.has(*zxid)).map(Point::Zxid).chain(times);
        match fitting.collect::<Vec<_>>()[..] {
            [] => Ok(self.nearest(&zxids, number)),
            [point] => Ok(point),
            ref several => Err(Misread::Ambiguous(several.to_vec())),
        }
    }

    /// Chooses the meaning of a number that lies outside the files: a zxid of their epochs, or a time within a year.
    fn nearest(&self, zxids: &[Zxid], number: u64) -> Point {
        const YEAR: u64 = 365 * 24 * 3_600_000;
        let ((first, last), (_, end)) = (self.span(|step| step.zxid), self.span(|step| step.time));
        let time = Time(number.cast_signed());
        match zxids.iter().find(|zxid| (first.epoch()..=last.epoch()).contains(&zxid.epoch())) {
            None if time.0.abs_diff(end.0) < YEAR => Point::Time(time),
            zxid => Point::Zxid(*zxid.unwrap_or(&zxids[0])),
        }
    }

    /// Whether a server's history has the zxid, or has a gap where it belongs.
    fn has(&self, zxid: Zxid) -> bool {
        self.servers.iter().any(|server| {
            let Some(step) = server.step_at(zxid) else { return false };
            let (before, next) = (server.steps[step].zxid, server.steps.get(step + 1));
            before == zxid || next.and_then(|next| before.gap_before(next.zxid)).is_some_and(|gap| gap.contains(zxid))
        })
    }

    fn span<T: Ord + Default>(&self, key: impl Fn(&Step) -> T) -> (T, T) {
        let first = self.servers.iter().filter_map(|server| server.steps.first()).map(&key).min();
        let last = self.servers.iter().filter_map(|server| server.steps.last()).map(&key).max();
        (first.unwrap_or_default(), last.unwrap_or_default())
    }

    /// Reads a session id in hex or decimal. Java prints it as a negative number if the `myid` is over 127.
    ///
    /// # Errors
    /// The files have no such session, or one for each way to read the digits.
    pub fn session(&self, text: &str) -> Result<SessionId, Misread> {
        let text = text.trim();
        let is_known = |id: &SessionId| {
            *id == SessionId::SERVER || self.servers.iter().any(|server| server.session(*id).is_some())
        };
        let decimal = text.parse::<u64>().ok().or_else(|| text.parse().ok().map(i64::cast_unsigned));
        match [Zxid::parse(text).map(|hex| hex.0), decimal].map(|id| id.map(SessionId).filter(is_known)) {
            [Some(hex), Some(decimal)] if hex != decimal => Err(Misread::TwoSessions(hex, decimal)),
            [hex, decimal] => hex.or(decimal).ok_or(Misread::NoSession),
        }
    }
}
