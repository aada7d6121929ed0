//! The speeds that the user can choose.

/// The playback speeds as `(numerator, denominator)`, in perceptually even steps. Speed 1 is about nine ticks per
/// second. Speeds above [`MAX_ANIMATED_SPEED`] are for long logs.
pub const SPEEDS: [(u16, u16); 22] = [
    (1, 20),
    (1, 15),
    (1, 10),
    (1, 7),
    (1, 5),
    (1, 4),
    (1, 3),
    (1, 2),
    (2, 3),
    (1, 1),
    (3, 2),
    (2, 1),
    (3, 1),
    (4, 1),
    (5, 1),
    (7, 1),
    (10, 1),
    (15, 1),
    (20, 1),
    (100, 1),
    (1_000, 1),
    (10_000, 1),
];

/// The highest speed that shows individual events. Higher speeds fast-forward.
pub const MAX_ANIMATED_SPEED: f64 = 20.0;

/// The index of speed 1 in [`SPEEDS`].
pub const NORMAL_SPEED: usize = 9;

/// The index of speed ¼, at which the user can hit a message without good reflexes.
pub const AIMING_SPEED: usize = 5;
