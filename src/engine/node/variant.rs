//! The set of mistakes that the bug lab has switched on.

use super::{InternedText, MAX_CLIENTS, NodeId, Variant};
use std::fmt;

/// A set of enabled mistakes. The default is empty.
///
/// The set also carries the values of the protocols' own settings, called options, a user's code and the sites.
/// Programs build a scenario's settings with struct literals, so that struct cannot get fields for them.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Variants {
    mistakes: u64,
    /// The value of each option, or 0 if the option is not set.
    options: [u8; Self::MAX_OPTIONS],
    pub(crate) code: Option<InternedText>,
    /// The lines `site` and `between`.
    pub(crate) sites: Option<InternedText>,
    /// The number of a server in each client's site, or 0 if there is none.
    pub(crate) near_servers: [u8; MAX_CLIENTS as usize],
}

const _: () = assert!(Variant::ALL.len() <= u64::BITS as usize, "each mistake needs a bit");

impl Variants {
    pub(crate) const MAX_OPTIONS: usize = 16;

    pub fn has(self, variant: Variant) -> bool {
        self.mistakes & Self::bit(variant) != 0
    }

    /// Returns the set with this mistake enabled.
    #[must_use]
    pub fn with(self, variant: Variant) -> Self {
        Self { mistakes: self.mistakes | Self::bit(variant), ..self }
    }

    /// Returns the set with this mistake disabled.
    #[must_use]
    pub fn without(self, variant: Variant) -> Self {
        Self { mistakes: self.mistakes & !Self::bit(variant), ..self }
    }

    /// Replaces the mistakes and keeps the options.
    #[must_use]
    pub fn with_mistakes(self, mistakes: impl IntoIterator<Item = Variant>) -> Self {
        mistakes.into_iter().fold(Self { mistakes: 0, ..self }, Self::with)
    }

    pub(crate) fn option(self, index: usize) -> Option<u8> {
        Some(self.options[index]).filter(|value| *value > 0)
    }

    pub(crate) fn with_option(mut self, index: usize, value: u8) -> Self {
        self.options[index] = value;
        self
    }

    /// Returns the server that a client connects to first: one in its site, or else the one with its own number.
    pub(crate) fn first_server(self, client: NodeId, servers: u8) -> NodeId {
        let near = self.near_servers.get(client.index()).filter(|number| **number <= servers);
        near.and_then(|number| NodeId::new(*number)).unwrap_or_else(|| client.spread_over(servers))
    }

    /// Whether no mistake is enabled.
    pub fn is_empty(self) -> bool {
        self.mistakes == 0
    }

    /// Returns the enabled mistakes in the order of [`Variant::ALL`].
    pub fn iter(self) -> impl Iterator<Item = Variant> {
        Variant::ALL.into_iter().filter(move |variant| self.has(*variant))
    }

    fn bit(variant: Variant) -> u64 {
        1 << (variant as u32)
    }
}

impl FromIterator<Variant> for Variants {
    fn from_iter<I: IntoIterator<Item = Variant>>(variants: I) -> Self {
        Self::default().with_mistakes(variants)
    }
}

impl fmt::Debug for Variants {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mistake_keywords_round_trip() {
        for variant in Variant::ALL {
            assert_eq!(Variant::from_word(variant.word()), Some(variant));
        }
        assert_eq!(Variant::from_word("paxos"), None);
    }

    #[test]
    fn iteration_order_is_independent_of_insertion_order() {
        let set: Variants = [Variant::NoRaise, Variant::HalfQuorum, Variant::NoRaise].into_iter().collect();
        assert_eq!(set.iter().collect::<Vec<_>>(), [Variant::HalfQuorum, Variant::NoRaise]);
        assert!(set.has(Variant::NoRaise) && !set.has(Variant::LoseVote));
        assert!(Variants::default().is_empty() && !set.is_empty());
        assert_eq!(
            set.without(Variant::NoRaise).without(Variant::LoseVote),
            Variants::default().with(Variant::HalfQuorum)
        );
        assert_eq!(Variant::ALL.into_iter().collect::<Variants>().iter().count(), Variant::ALL.len());
    }
}
