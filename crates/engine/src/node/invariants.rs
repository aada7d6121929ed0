//! A helper for checking the invariants of a node.

/// Returns the description of the first violated invariant.
pub fn first_violated(invariants: &[(bool, &'static str)]) -> Option<&'static str> {
    invariants.iter().find(|(is_true, _)| !is_true).map(|(_, description)| *description)
}
