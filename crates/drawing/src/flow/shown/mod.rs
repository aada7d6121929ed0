//! Step 1: what the flow shows of a run. Nothing here knows a size, or puts a label into words.
//!
//! `chart` collects the parts that the other modules find. For a log, `log` then groups the messages into rounds, and
//! chooses what each one shows. `marks` has what each protocol contributes.

pub(super) mod arrows;
pub(super) mod bands;
pub(super) mod captions;
pub(super) mod chart;
pub(crate) mod columns;
pub(super) mod label;
pub(super) mod log;
pub mod marks;
pub(super) mod notes;
pub(super) mod partitions;
pub(super) mod pins;
pub(super) mod ribbons;
pub(super) mod round;
pub(super) mod stored;
pub(super) mod wanted;
pub(super) mod znodes;
