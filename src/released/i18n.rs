//! The texts of the user interface, in English and Simplified Chinese.

#[doc(hidden)]
pub use crate::compat::i18n::*;
pub use paxos_presentation::i18n::Lang;

pub mod actions {
    pub use paxos_presentation::i18n::actions::ActionLabels;
}
pub mod captions {
    pub use paxos_session::chaos::captions::closing_caption;
}
pub mod chaos {
    pub use paxos_presentation::i18n::chaos::ChaosWords;
}
pub mod check {
    #[doc(hidden)]
    pub use crate::compat::i18n_check::*;
    pub use paxos_presentation::i18n::check::CheckerWords;
}
pub mod code {
    pub use paxos_presentation::i18n::code::{code_violation_text, contract_error_text, stall_text, too_slow_text};
}
pub mod comparison {
    pub use paxos_presentation::i18n::comparison::{ComparisonLabels, both_runs, describe_difference, no_messages};
}
pub mod connections {
    pub use paxos_presentation::i18n::connections::{
        ConnectionWords, break_word, command_break, command_fire_of, command_notice, mark_disconnected, no_connection,
        no_such_timer, nothing_to_notice,
    };
}
pub mod dialogs {
    #[doc(hidden)]
    pub use crate::compat::i18n_dialogs::*;
    pub use paxos_presentation::i18n::dialogs::DialogLabels;
}
pub mod facts {
    use super::Lang;
    use crate::scenario::{Expectation, Settings};
    use paxos_presentation::i18n::facts as open;

    /// States one fact without a full stop. If the scenario has a comparison run, says which run the fact is about.
    pub fn clause(lang: Lang, settings: &Settings, fact: &Expectation) -> String {
        open::clause(lang, settings, &fact.to_open())
    }

    /// States each fact in a sentence. Consecutive facts about one of two compared protocols name it only once.
    pub fn sentence(lang: Lang, settings: &Settings, facts: &[Expectation]) -> String {
        let facts: Vec<_> = facts.iter().map(Expectation::to_open).collect();
        open::sentence(lang, settings, &facts)
    }
}
pub mod faults {
    pub use paxos_presentation::i18n::faults::{
        FaultDescription, FaultWords, alter_word, command_name, describe, disk_set, forged_mark, pause_word,
        refusal_text, timer_words,
    };
}
pub mod fill {
    pub use paxos_presentation::i18n::fill::fill;
}
pub mod glossary {
    #[doc(hidden)]
    pub use crate::compat::i18n_glossary::*;
    pub use paxos_presentation::i18n::glossary::{Term, all_terms};
}
pub mod guide {
    pub use paxos_presentation::i18n::guide::GuideWords;
}
pub mod lab {
    #[doc(hidden)]
    pub use crate::compat::i18n_lab::*;
    pub use paxos_presentation::i18n::lab::{LabDialogWords, LabLabels, variant_about, variant_name};
}
pub mod naming {
    use super::Lang;
    use paxos_engine::sim::{CommandError, Refusal};
    use paxos_presentation::i18n::naming as open;

    #[doc(hidden)]
    pub use crate::compat::i18n_naming::*;
    pub use paxos_presentation::i18n::naming::{
        command_name, entry_name, group_list, kind_sign, kind_word, label_title, link_list, link_text, loss_word,
        message_title, message_view_title, node_list, property_name, protocol_title, shortened, trace_title, vote_text,
        with_route, with_thousands_separators,
    };

    /// Explains why a command was refused.
    pub fn refusal_text(lang: Lang, error: &CommandError) -> String {
        open::refusal_text(lang, &Refusal::from_released(error.clone()))
    }
}
pub mod omission {
    pub use paxos_presentation::i18n::omission::Wording;
}
pub mod order {
    pub use paxos_presentation::i18n::order::{OrderWords, order_name, order_verdict};
}
pub mod panels {
    pub use paxos_presentation::i18n::panels::PanelWords;
}
pub mod problems {
    pub use paxos_presentation::i18n::problems::{link_problem_text, problem_text};
}
pub mod sequence {
    pub use paxos_presentation::i18n::sequence::SequenceWords;
}
pub mod sessions {
    pub use paxos_presentation::i18n::sessions::{PromiseWords, broken_text, guarantee_verdict, promise};
}
pub mod sharing {
    pub use paxos_presentation::i18n::sharing::SharingWords;
}
pub mod shell {
    #[doc(hidden)]
    pub use crate::compat::i18n_shell::*;
    pub use paxos_presentation::i18n::shell::{ShellLabels, bilingual, speed_text, words};
}
pub mod spacetime {
    pub use paxos_presentation::i18n::spacetime::SpaceTimeWords;
}
pub mod stage {
    pub use paxos_presentation::i18n::stage::StageWords;
}
pub mod storage {
    pub use paxos_presentation::i18n::storage::StorageWords;
}
pub mod terms {
    pub use paxos_presentation::i18n::terms::term_violation_text;
}
pub mod why {
    #[doc(hidden)]
    pub use crate::compat::i18n_why::*;
    pub use paxos_presentation::i18n::why::{CommonRuleWords, EventWords, StateLabels, WhyWords};
}
