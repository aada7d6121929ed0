//! The run taken away: as a link, a text, a scenario, or in another format.

use super::Playground;
use crate::export::{ExportError, Format, Wish};
use crate::scenario::Scenario;
use crate::scenario::link::LinkError;
use crate::session::{LinkOptions, Session};

impl Playground {
    /// The run up to the cursor, in a format that others read.
    ///
    /// # Errors
    /// It does not fit the format.
    pub fn export(&self, format: &Format, look: impl FnOnce(Wish) -> Wish) -> Result<String, ExportError> {
        self.session(|session| format.write(session, &look(Wish::up_to_here(session))))
    }

    /// The run's text.
    pub fn text(&self, all_branches: bool) -> String {
        self.session(|session| session.text(all_branches))
    }

    /// The run's link, without `#`.
    ///
    /// # Errors
    /// The run is too large for a link.
    pub fn link(&self, all_branches: bool, here: bool) -> Result<String, LinkError> {
        self.session(|session| session.link(LinkOptions { all_branches, here }))
    }

    /// The digest of the state shown.
    pub fn digest(&self) -> u64 {
        self.session(|session| session.digest())
    }

    /// The digest of the furthest state of the branch shown.
    pub fn end_digest(&self) -> u64 {
        self.session(|session| session.end_digest())
    }

    /// Looks at the run without changing it.
    pub fn read<R>(&self, look: impl FnOnce(&Session) -> R) -> R {
        look(&self.0.session.0.borrow())
    }

    /// The run as a scenario, with all its branches.
    pub fn scenario(&self) -> Scenario {
        self.session(|session| session.to_scenario(true))
    }
}
