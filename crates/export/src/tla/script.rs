//! JavaScript has no translation to TLA+, so the export is refused.

impl crate::tla::TlaExport for paxos_protocols::script::ScriptNode {}
