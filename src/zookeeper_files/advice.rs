//! Puts a rescue plan into words.

use super::sentences::{number, range};
use super::words::AdviceWords;
use paxos_playground_data::{Action, Contradiction, Doubt, Ensemble, Folder, Instruction, Loss, Outcome, Recipe};
use paxos_playground_data::{Refusal, Remark, Rescue, Risk, Server, ServerRole, Unseen, ZxidRange};
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::fill::fill;

/// The length of a list within a sentence. The JSON has the whole lists.
const LISTED: usize = 20;

/// A rescue plan, ready to show.
#[non_exhaustive]
pub struct AdviceText {
    pub title: String,
    /// What the plan took each folder to be. The first row has the headings.
    pub table: Vec<[String; 4]>,
    /// What to know before the steps. Above all, that is what they lose.
    pub warnings: Vec<String>,
    /// Each step, and its command for a POSIX shell.
    pub steps: Vec<(String, Option<String>)>,
    /// The servers whose history can be kept, each with what that leads to.
    pub choices: Vec<(String, String)>,
    /// How to undo the steps.
    pub way_back: Vec<(String, Option<String>)>,
}

/// Returns the plan for the server's whole ensemble, or `None` if the server needs no help.
pub fn advice(lang: Lang, server: &Server) -> Option<AdviceText> {
    server.advice().and(server.rescue()).map(|plan| rescue(lang, plan, std::slice::from_ref(server)))
}

/// `servers` may be more than those of the plan.
pub fn rescue(lang: Lang, plan: &Rescue, servers: &[Server]) -> AdviceText {
    let words = AdviceWords::of(lang);
    let step = |step: &Instruction| (action(lang, step), step.command.clone());
    let title = if plan.contradictions.is_empty() { words.title } else { words.no_plan_title };
    AdviceText {
        title: fill(title, &[("servers", &names(lang, &plan.servers))]),
        table: table(lang, &plan.folders),
        warnings: warnings(lang, plan, servers),
        steps: plan.steps.iter().map(step).collect(),
        choices: plan.choices.iter().map(|one| (one.source.clone(), outcome(lang, words.choice, one, plan))).collect(),
        way_back: plan.way_back.iter().map(step).collect(),
    }
}

fn warnings(lang: Lang, plan: &Rescue, servers: &[Server]) -> Vec<String> {
    let words = AdviceWords::of(lang);
    let lacks_snapshot = |server: &&Server| {
        plan.servers.contains(&server.name)
            && matches!(server.start(), Err(Refusal::NoSnapshot | Refusal::NoWholeSnapshot))
    };
    let first = servers.iter().filter(lacks_snapshot).find_map(|server| server.transactions().next());
    let has_doubts = !plan.contradictions.is_empty();
    let is_hopeless = plan.steps.is_empty() && !has_doubts;
    let rejoining = Vec::from_iter(plan.way_back.iter().filter_map(|step| step.on.clone()));
    let is_rejoin = plan.recipe == Some(Recipe::Rejoin);
    let result = if is_rejoin { words.rejoin_result } else { words.result };
    let risk = plan.risk.as_ref().map(|one| risk(lang, one, plan));
    let folders = plan.folders.chunk_by(|one, other| one.server == other.server);
    let lack_logs = Vec::from_iter(folders.filter_map(|own| match own {
        [only] if only.logs == 0 && only.last.is_some() && only.role != ServerRole::Backup => Some(only.server.clone()),
        _ => None,
    }));
    let warnings = [
        has_doubts.then(|| words.no_plan.to_owned()),
        (!plan.is_needed).then(|| words.not_needed.to_owned()),
        risk.clone().filter(|_| !is_rejoin),
        (!lack_logs.is_empty() && !has_doubts)
            .then(|| fill(words.no_logs, &[("servers", &names(lang, &lack_logs)), ("count", &lack_logs.len())])),
        unseen(lang, &plan.unseen).filter(|_| !has_doubts).map(|text| text + words.unseen_peers),
        is_hopeless.then(|| words.no_remedy.to_owned()),
        first.filter(|_| is_hopeless).map(|first| fill(words.do_not_trust, &[("zxid", &first.zxid)])),
        is_rejoin.then(|| fill(words.rejoin, &[("servers", &names(lang, &rejoining))])),
        risk.filter(|_| is_rejoin).map(|risk| fill(words.if_stopped, &[("risk", &risk)])),
        plan.outcome.as_ref().map(|one| outcome(lang, result, one, plan)),
        (!plan.choices.is_empty() && !has_doubts).then(|| words.unsettled.to_owned()),
    ];
    contradictions(lang, plan).into_iter().chain(warnings.into_iter().flatten()).collect()
}

fn table(lang: Lang, folders: &[Folder]) -> Vec<[String; 4]> {
    let (words, comma) = (AdviceWords::of(lang), lang.pick(", ", "，"));
    let row = |folder: &Folder| {
        let counted = |template, count: usize| (count > 0).then(|| fill(template, &[("count", &count)]));
        let files = [counted(words.snapshots, folder.snapshots), counted(words.logs, folder.logs)];
        let files = files.into_iter().flatten().reduce(|one, other| one + comma + &other);
        let role = match folder.role {
            ServerRole::Voter => words.voter,
            ServerRole::Observer => words.observer,
            ServerRole::Backup => words.backup,
            _ => words.server,
        };
        let id = folder.my_id.map(|id| format!("{comma}myid {id}")).unwrap_or_default();
        let last = folder.last.map(|zxid| zxid.to_string()).unwrap_or_default();
        let files = files.unwrap_or_else(|| words.nothing.to_owned());
        [folder.path.clone(), files, fill(role, &[("name", &folder.server)]) + &id, last]
    };
    let headings = [words.folder, words.holds, words.taken_as, words.ends_at].map(str::to_owned);
    [headings].into_iter().chain(folders.iter().map(row)).collect()
}

/// Names each doubt that keeps a plan from being made.
pub fn contradictions(lang: Lang, plan: &Rescue) -> Vec<String> {
    let words = AdviceWords::of(lang);
    let about = |template, servers: &[String], (name, value): (&str, String)| {
        fill(template, &[("servers", &names(lang, servers)), ("count", &servers.len()), (name, &value)])
    };
    let sentence = |contradiction: &Contradiction| match contradiction {
        Contradiction::UnknownId { servers, members } => {
            about(words.unknown_id, servers, ("ids", list(lang, members.iter().map(u64::to_string))))
        }
        Contradiction::TooManyServers { members, .. } => {
            about(words.too_many, &plan.servers, ("members", members.len().to_string()))
        }
        Contradiction::SameServer { servers, id: Some(id) } => about(words.same_id, servers, ("id", id.to_string())),
        Contradiction::SameServer { servers, .. } => about(words.same_history, servers, Default::default()),
        Contradiction::SetAside { backups } => about(words.set_aside, backups, Default::default()),
        Contradiction::NoLogs { servers } => about(words.no_logs, servers, Default::default()),
        // A later release of the reader may know more doubts.
        other => format!("{other:?}"),
    };
    plan.contradictions.iter().map(sentence).collect()
}

/// Says where and how to run a plan's commands.
pub fn how_to_run(lang: Lang, folder: &str) -> String {
    let words = AdviceWords::of(lang);
    [&fill(words.run_commands, &[("folder", &folder)]), words.variables].join(lang.pick(" ", ""))
}

/// Explains why folders that end at different zxids have no plan.
pub fn uneven_copies(lang: Lang, ensemble: &Ensemble) -> Option<String> {
    let ahead = |server: &Server| {
        server.remarks().into_iter().find_map(|one| if let Remark::Ahead { zxids } = one { Some(zxids) } else { None })
    };
    let (zxids, server) = ensemble.servers.iter().find_map(|server| Some((ahead(server)?, &server.name)))?;
    Some(fill(AdviceWords::of(lang).ahead, &[("server", server), ("range", &range(lang, zxids))]))
}

/// Names the missing members of the ensembles that have no plan. A plan names them itself.
pub fn unseen_members(lang: Lang, ensemble: &Ensemble) -> Vec<String> {
    let servers = ensemble.servers.iter().filter(|server| server.rescue().is_none());
    let mut notes: Vec<String> = servers.filter_map(|server| unseen(lang, server.unseen())).collect();
    notes.dedup();
    notes
}

fn unseen(lang: Lang, unseen: &Unseen) -> Option<String> {
    let (words, ids) = (AdviceWords::of(lang), list(lang, unseen.ids.iter().map(|id| format!("server.{id}"))));
    let ids = if ids.is_empty() { ids } else { fill(words.ids, &[("ids", &ids)]) };
    (unseen.count > 0).then(|| fill(words.unseen, &[("count", &unseen.count), ("ids", &ids)]))
}

/// Says what starting the servers as they are could do.
pub fn risk(lang: Lang, risk: &Risk, plan: &Rescue) -> String {
    let (words, leader) = (AdviceWords::of(lang), &risk.leader);
    let about = |template, servers: &[String]| {
        if servers.is_empty() { String::new() } else { fill(template, &[("servers", &names(lang, servers))]) }
    };
    let lost = |template| {
        if risk.loss.is_empty() {
            String::new()
        } else {
            fill(template, &[("leader", leader), ("loss", &loss(lang, &risk.loss))])
        }
    };
    let start = if plan.servers.len() == 1 {
        lost(words.risk_alone)
    } else {
        let mut voters: Vec<String> = risk.voters.iter().filter(|voter| *voter != leader).cloned().collect();
        voters.extend((plan.unseen.count > 0 || voters.is_empty()).then(|| words.other_members.to_owned()));
        fill(words.risk_quorum, &[("leader", leader), ("voters", &names(lang, &voters))]) + &lost(words.risk_loses)
    };
    (start + &about(words.shut_out, &risk.shut_out) + &about(words.diverging, &risk.diverging)).trim_start().to_owned()
}

fn names(lang: Lang, names: &[String]) -> String {
    list(lang, names.iter().cloned())
}

pub(super) fn list(lang: Lang, items: impl ExactSizeIterator<Item = String>) -> String {
    let rest = items.len().saturating_sub(LISTED);
    let list = items.take(LISTED).collect::<Vec<_>>().join(lang.pick(", ", "、"));
    if rest == 0 { list } else { fill(AdviceWords::of(lang).and_more, &[("list", &list), ("count", &number(rest))]) }
}

fn ranges(lang: Lang, ranges: &[ZxidRange]) -> String {
    list(lang, ranges.iter().map(|one| range(lang, *one)))
}

fn outcome(lang: Lang, template: &str, outcome: &Outcome, plan: &Rescue) -> String {
    let (words, Outcome { source, zxid, znodes, doubt, .. }) = (AdviceWords::of(lang), outcome);
    let text = fill(template, &[("server", source), ("zxid", zxid), ("znodes", &number(*znodes))]);
    let lost = match outcome.loss.is_empty() {
        false if !outcome.loss.uncertain.is_empty() => fill(words.may_lose, &[("loss", &loss(lang, &outcome.loss))]),
        false => fill(words.loses, &[("loss", &loss(lang, &outcome.loss))]),
        true if doubt.is_some() => String::new(),
        true if plan.unseen.count > 0 => words.keeps_given.to_owned(),
        true => words.loses_nothing.to_owned(),
    };
    let doubt = doubt.map(|doubt| if doubt == Doubt::NotReplayed { words.not_replayed } else { words.wrong_digests });
    let replaces = plan.unseen.count > 0 && plan.recipe != Some(Recipe::Rejoin);
    text + &lost + doubt.unwrap_or_default() + if replaces { words.replaces_unseen } else { "" }
}

fn loss(lang: Lang, Loss { transactions, zxids, unreadable, discarded, znodes, uncertain, .. }: &Loss) -> String {
    let words = AdviceWords::of(lang);
    let template = if *transactions == 0 { words.lost_changes } else { words.lost_transactions };
    let counted = |template, count: u64| {
        (count > 0).then(|| fill(template, &[("count", &number(count)), ("paths", &names(lang, znodes))]))
    };
    let mut text = fill(template, &[("count", &number(*transactions)), ("ranges", &ranges(lang, zxids))]);
    text.extend(counted(words.discarded, *discarded));
    text.extend(counted(words.znodes, znodes.len() as u64));
    text.extend(counted(words.unreadable, *unreadable));
    text.extend((znodes.is_empty() && *unreadable == 0).then_some(words.no_znodes));
    text.extend((!uncertain.is_empty()).then(|| fill(words.uncertain, &[("ranges", &ranges(lang, uncertain))])));
    text
}

fn action(lang: Lang, Instruction { action, on, .. }: &Instruction) -> String {
    let (words, server) = (AdviceWords::of(lang), on.as_deref().unwrap_or_default());
    let with_server = |template| fill(template, &[("server", &server)]);
    match action {
        Action::StopAll => words.stop_all.to_owned(),
        Action::BackUp => words.back_up.to_owned(),
        Action::Export { zxid } => fill(words.export, &[("server", &server), ("zxid", zxid)]),
        Action::Choose => words.choose.to_owned(),
        Action::Repair { epoch } => fill(words.repair, &[("epoch", epoch)]),
        Action::Distribute => words.distribute.to_owned(),
        Action::TakeOver { .. } => words.take_over.to_owned(),
        Action::RaiseMaxBuffer { bytes } => fill(words.raise_max_buffer, &[("bytes", bytes)]),
        Action::StartServers { .. } => words.start_servers.to_owned(),
        Action::Verify { node_count } => fill(words.verify, &[("count", node_count)]),
        Action::Stop => with_server(words.stop),
        Action::CheckLeader { not, zxids: ZxidRange(first, last) } => {
            fill(words.check_leader, &[("servers", &names(lang, not)), ("first", first), ("last", last)])
        }
        Action::Empty => with_server(words.empty),
        Action::Start { .. } => with_server(words.start),
        Action::Restore if on.is_none() => words.go_back.to_owned(),
        Action::Restore => with_server(words.go_back_on),
        // A later release of the reader may know more steps.
        other => format!("{other:?}"),
    }
}
