//! States and messages in a form that both implementations can report. Servers are numbered from 1, and 0 means none.

use std::fmt::Debug;

/// A term and a command. The command of a no-op is empty.
pub type Entry = (u64, String);

#[derive(Default)]
pub struct State {
    pub term: u64,
    pub vote: u64,
    pub leader: u64,
    pub log: Vec<Entry>,
    /// The number of committed entries.
    pub commit: u64,
}

#[derive(Clone, PartialEq, Debug)]
pub enum Content {
    RequestVote {
        term: u64,
        is_pre_vote: bool,
        last_term: u64,
        length: u64,
    },
    Vote {
        term: u64,
        is_pre_vote: bool,
    },
    Append {
        term: u64,
        after: u64,
        previous_term: u64,
        entries: Vec<Entry>,
        commit: u64,
    },
    Appended {
        term: u64,
        length: u64,
    },
    Rejected {
        term: u64,
        after: u64,
    },
    /// A denied vote or pre-vote, or the reply to a request of an older term.
    Refusal,
}

pub struct Mismatch {
    pub subject: &'static str,
    pub ours: String,
    pub theirs: String,
}

pub fn compare<T: PartialEq + Debug>(subject: &'static str, ours: T, theirs: T) -> Result<(), Mismatch> {
    if ours == theirs {
        return Ok(());
    }
    Err(Mismatch { subject, ours: format!("{ours:?}"), theirs: format!("{theirs:?}") })
}

pub fn compare_states(ours: &State, theirs: &State) -> Result<(), Mismatch> {
    compare("terms", ours.term, theirs.term)?;
    compare("votes", ours.vote, theirs.vote)?;
    compare("leaders", ours.leader, theirs.leader)?;
    compare("logs", &ours.log, &theirs.log)?;
    compare("committed entries", ours.commit, theirs.commit)
}
