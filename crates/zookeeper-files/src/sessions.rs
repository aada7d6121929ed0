//! The sessions that the logs and snapshots tell of.

use crate::format::record::Record;
use crate::{Kind, SessionId, Step, StepId, Time};
use foldhash::fast::FixedState;
use std::collections::{HashMap, HashSet};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Session {
    pub id: SessionId,
    /// `None` if the session began before the logs do.
    pub begin: Option<StepId>,
    pub ending: Ending,
    /// In milliseconds.
    pub timeout: Option<i32>,
    /// The number of its records.
    pub transactions: usize,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Ending {
    Open,
    /// The client closed the session.
    Closed(StepId),
    /// The server ended the session.
    Expired(StepId),
    /// The snapshot at this step no longer has the session, and the logs lack its end.
    Vanished(StepId),
}

impl Ending {
    pub fn step(self) -> Option<StepId> {
        match self {
            Self::Open => None,
            Self::Closed(step) | Self::Expired(step) | Self::Vanished(step) => Some(step),
        }
    }
}

#[derive(Default)]
pub(crate) struct Sessions {
    /// In order of first appearance.
    pub all: Vec<Session>,
    indices: HashMap<SessionId, usize, FixedState>,
    /// The time of each session's last record.
    last_seen: Vec<Option<Time>>,
}

impl Sessions {
    pub fn get(&self, id: SessionId) -> Option<&Session> {
        self.indices.get(&id).map(|index| &self.all[*index])
    }

    fn index(&mut self, id: SessionId) -> usize {
        *self.indices.entry(id).or_insert_with(|| {
            self.all.push(Session { id, begin: None, ending: Ending::Open, timeout: None, transactions: 0 });
            self.last_seen.push(None);
            self.all.len() - 1
        })
    }

    /// Some clients close with cxid 0, as an expiry does. A session cannot expire long before its timeout.
    pub fn true_kind(&self, record: &Record) -> Kind {
        let is_early = || {
            let index = *self.indices.get(&record.session)?;
            let (silence, timeout) = (record.time.0.checked_sub(self.last_seen[index]?.0)?, self.all[index].timeout?);
            Some((0..i64::from(timeout) / 2).contains(&silence))
        };
        if record.kind == Kind::ExpireSession && is_early() == Some(true) { Kind::CloseSession } else { record.kind }
    }

    pub fn note(&mut self, id: StepId, step: &Step) {
        if step.session == SessionId::SERVER {
            return;
        }
        let index = self.index(step.session);
        self.last_seen[index] = Some(step.time);
        let session = &mut self.all[index];
        session.transactions += 1;
        // A client's close and the server's expiry can both reach the log. The first one counts.
        let has_ended = matches!(session.ending, Ending::Closed(_) | Ending::Expired(_));
        match step.kind {
            Some(Kind::OpenSession { timeout }) if session.begin.is_none() => {
                (session.begin, session.timeout) = (Some(id), Some(timeout));
            }
            Some(Kind::CloseSession) if !has_ended => session.ending = Ending::Closed(id),
            Some(Kind::ExpireSession) if !has_ended => session.ending = Ending::Expired(id),
            _ => {}
        }
    }

    /// Takes over a snapshot's sessions, and returns whether that changed any. The snapshot cannot know the sessions
    /// that began at step `unseen` or later.
    pub fn adopt(
        &mut self,
        listed: &[(SessionId, i32)],
        unseen: StepId,
        step: StepId,
        is_of_earlier_epoch: impl Fn(StepId) -> bool,
    ) -> bool {
        let (count, mut has_changed) = (self.all.len(), false);
        for (id, timeout) in listed {
            let index = self.index(*id);
            let session = &mut self.all[index];
            session.timeout.get_or_insert(*timeout);
            // A deposed leader may have logged an end that was never committed.
            if session.ending.step().is_some_and(|end| end < unseen && is_of_earlier_epoch(end)) {
                (session.ending, has_changed) = (Ending::Open, true);
            }
        }
        has_changed |= self.all.len() > count;
        let listed: HashSet<SessionId> = listed.iter().map(|(id, _)| *id).collect();
        // A session without a timeout is local to one server, or began in a gap. Snapshots need not list it.
        for session in self.all.iter_mut().filter(|session| session.ending == Ending::Open && session.timeout.is_some())
        {
            if !listed.contains(&session.id) && session.begin.is_none_or(|begin| begin < unseen) {
                (session.ending, has_changed) = (Ending::Vanished(step), true);
            }
        }
        has_changed
    }
}
