//! The 64-bit hashes that represent visited states.

/// The hash of a state. The search treats states with equal fingerprints as equal; see [`collision_chance`].
pub type Fingerprint = u64;

/// Mixes the bits of a number with David Stafford's variant 13 of the MurmurHash3 finalizer, as in SplitMix64. The
/// function is a bijection, so it adds no collisions.
pub fn mix(number: u64) -> u64 {
    let number = (number ^ (number >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let number = (number ^ (number >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    number ^ (number >> 31)
}

/// Returns an upper bound on the probability that two of the states share a fingerprint, which would hide part of the
/// state space. For n states there are n (n - 1) / 2 pairs, and each collides with probability 2^-64.
pub fn collision_chance(states: u64) -> f64 {
    let states = states as f64;
    (states * (states - 1.0).max(0.0) / 2.0 / 2.0_f64.powi(64)).min(1.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn flipping_one_input_bit_flips_many_output_bits() {
        for number in 0..1000_u64 {
            for bit in 0..64 {
                let apart = (mix(number) ^ mix(number ^ (1 << bit))).count_ones();
                assert!((8..=56).contains(&apart), "{number} with bit {bit} flipped: {apart} bits differ");
            }
        }
    }

    #[test]
    fn collision_chance_matches_the_birthday_bound() {
        assert_eq!(collision_chance(0), 0.0);
        assert_eq!(collision_chance(1), 0.0);
        // A million states form 5e11 pairs, and there are 1.8e19 fingerprints.
        assert!((collision_chance(1_000_000) - 2.71e-8).abs() < 1e-10);
        assert_eq!(collision_chance(u64::MAX), 1.0);
    }
}
