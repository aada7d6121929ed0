//! A cluster as a TLA+ module, for TLC to search: for those that are too large for one machine.
//!
//! Each protocol has a module (`synod.tla`). It is the model that [`check`](crate::check) searches: the steps of a [`World`](crate::world::World) and the
//! properties of its ledger, written once more. What differs from scenario to scenario is filled in by the Rust file of the same name.
//! `tests/tla.rs` and its neighbours have TLC search it, and hold against each other what both come to.

mod multipaxos;
mod requests;
mod synod;
mod template;
mod text;
mod zab;
mod zookeeper;

use super::{ExportError, Format, Part, Wish};
use crate::check::{Allowance, Question};
use crate::i18n::omission::Wording;
use crate::protocol::{ProtocolName, Variant};
use crate::scenario::{Settings, allowance_of};
use crate::session::{CheckFrom, Omission, Session};
use std::fmt::Write;

/// The module.
pub(super) const MODULE: Format = Format {
    word: "tla",
    ending: "tla",
    media: "text/plain",
    summary: "the cluster as a TLA+ module, for TLC to search: save it under the module's name",
    shows: Part::Cluster,
    write: write_module,
};

/// What TLC is told of it.
pub(super) const CONFIGURATION: Format = Format {
    word: "tla-cfg",
    ending: "cfg",
    media: "text/plain",
    summary: "the bounds and the properties for that: save them under the same name",
    shows: Part::Cluster,
    write: write_configuration,
};

/// How a protocol is written.
struct Module {
    /// The module's name.
    name: &'static str,
    /// The module, with every mistake: see [`template`].
    template: &'static str,
    /// Is this so, of what the template asks for beside mistakes?
    holds: fn(&Session, &str) -> bool,
    /// The lines for a place of the template.
    insert: fn(&Session, &str) -> String,
    /// The constants of the configuration, of which some say what is allowed.
    constants: fn(&Settings, Allowance) -> Vec<(&'static str, usize)>,
}

/// The module of a session's protocol.
fn module_of(session: &Session) -> &'static Module {
    match session.scenario().settings.protocol {
        ProtocolName::Synod => &synod::MODULE,
        ProtocolName::MultiPaxos => &multipaxos::MODULE,
        ProtocolName::Zab => &zab::MODULE,
        ProtocolName::ZooKeeper => &zookeeper::MODULE,
    }
}

fn write_module(session: &Session, wish: &Wish) -> Result<String, ExportError> {
    let module = module_of(session);
    let title = &session.scenario().title;
    let title = if wish.chinese { title.zh.as_ref().or(title.en.as_ref()) } else { title.en.as_ref() };
    let settings = &session.scenario().settings;
    let holds = |word: &str| match Variant::from_word(word) {
        Some(variant) => settings.variants.has(variant),
        None => (module.holds)(session, word),
    };
    let insert = |word: &str| match word {
        "title" => title.map(|title| text::comment(title) + "\n").unwrap_or_default(),
        // (What modules share is a template too.)
        word => template::fill(&(module.insert)(session, word), holds, |_| String::new()),
    };
    Ok(template::fill(module.template, holds, insert))
}

fn write_configuration(session: &Session, wish: &Wish) -> Result<String, ExportError> {
    let module = module_of(session);
    let definitions = write_module(session, wish)?;
    let settings = &session.scenario().settings;
    let allowance = allowance_of(settings.allow, &session.to_come(CheckFrom::Start));
    let mut text = format!("\\* For {}.tla, which says what each of these is.\n", module.name);
    let mut omissions = session.omissions(CheckFrom::Start, &Question::all_of(settings.protocol), settings.allow);
    // These two are left out only if the search finds nothing, which is for TLC to say.
    omissions.retain(|omission| !matches!(omission, Omission::Run(_) | Omission::Mistake(..)));
    for omission in &omissions {
        let _ = writeln!(text, "\\* Not searched: {}.", Wording::with_keywords(settings.protocol).text(omission));
    }
    text += "CONSTANTS\n";
    for (name, number) in (module.constants)(settings, allowance) {
        let _ = writeln!(text, "  {name} = {number}");
    }
    text += "SPECIFICATION Spec\nVIEW View\n";
    for question in Question::all_of(settings.protocol) {
        let kind = if question == Question::VotingStep { "PROPERTY" } else { "INVARIANT" };
        let name = in_tla(question.word());
        // (A property of what a module does not have is not in it either.)
        if definitions.contains(&format!("\n{name} ==")) {
            let _ = writeln!(text, "{kind} {name}");
        }
    }
    Ok(text)
}

/// What a property is called there: `VotesSafe` for `votes-safe`.
fn in_tla(word: &str) -> String {
    let capitalized = |part: &str| part[..1].to_uppercase() + &part[1..];
    word.split('-').map(capitalized).collect()
}
