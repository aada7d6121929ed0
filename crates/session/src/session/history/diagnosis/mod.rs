//! Finds the step at which a run went wrong, which may come long before the violation.

pub(super) mod script;
