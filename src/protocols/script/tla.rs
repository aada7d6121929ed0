//! JavaScript has no translation to TLA+, so the export is refused.

impl crate::export::tla::TlaExport for super::ScriptNode {}
