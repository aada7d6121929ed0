//! Sums up all failures of one kind: whether the cluster goes on, and for how long writes pause.

use super::advice::even_layout;
use super::deployment::{Deployment, MAX_VOTERS, layout_text};
use super::failure::{Failure, FailureKind};
use super::table::{Row, harm};
use paxos_engine::sim::Site;
use paxos_i18n::Lang;
use paxos_i18n::fill::fill;
use paxos_i18n::plan::AnswerWords;
use paxos_session::drill::DrillResult;
use serde::{Deserialize, Serialize};

/// etcd's documentation advises no more members than this.
pub(super) const MOST_ETCD_MEMBERS: usize = 7;

/// One failure and its verdict.
pub(super) struct Case<'a> {
    pub failure: Failure,
    pub goes_on: bool,
    /// Its runs and their index in the table, unless the verdict was counted.
    pub row: Option<(usize, &'a Row)>,
}

/// The longest wait of each served client in some runs, in ticks.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Pause {
    pub least: u64,
    /// The mean. Waits cluster around a few values, between which the median of a few runs would jump.
    pub typical: u64,
    pub most: u64,
    pub runs: usize,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Finding {
    pub kind: FailureKind,
    pub name: String,
    pub cases: usize,
    pub cases_available: usize,
    pub runs: usize,
    /// The waits of clients whose leader was lost or cut off from them.
    pub leader_lost: Option<Pause>,
    pub otherwise: Option<Pause>,
    /// The first of those two that is longer than an ordinary write.
    pub shown: Option<Pause>,
    /// The runs in which a client lost its session although the cluster could still serve it.
    pub runs_with_expiry: usize,
    pub runs_with_repeated_elections: usize,
    /// The length of the pause, and the rest of its sentence.
    pub pause: [String; 2],
    pub remark: String,
    pub warnings: Vec<String>,
    /// A layout that would survive this kind of failure.
    pub better_layout: Option<Vec<usize>>,
    /// The index of the row with the worst run.
    pub worst_row: Option<usize>,
}

impl Pause {
    fn of<'a>(runs: impl Iterator<Item = &'a DrillResult>, lost_leader: bool) -> Option<Self> {
        let waits = |run: &DrillResult| -> Vec<u64> {
            let clients = run.clients.iter().filter(|client| client.lost_leader == lost_leader);
            clients.filter_map(|client| Some(client.served?.0)).collect()
        };
        let runs: Vec<_> = runs.map(waits).filter(|waits| !waits.is_empty()).collect();
        let all = runs.concat();
        let (least, most) = (*all.iter().min()?, *all.iter().max()?);
        Some(Self { least, typical: all.iter().sum::<u64>() / all.len() as u64, most, runs: runs.len() })
    }

    /// Returns a text such as `11–22 s`.
    pub(crate) fn range_text(self) -> String {
        let (least, most) = (in_unit_of(self.least, self.most), duration(self.most));
        if least == in_unit_of(self.most, self.most) { most } else { format!("{least}–{most}") }
    }
}

pub fn duration(milliseconds: u64) -> String {
    format!("{}\u{a0}{}", in_unit_of(milliseconds, milliseconds), if milliseconds < 1000 { "ms" } else { "s" })
}

/// Writes a number of milliseconds in the unit that suits `longest`.
fn in_unit_of(milliseconds: u64, longest: u64) -> String {
    match (milliseconds + 50) / 100 {
        _ if longest < 1000 => milliseconds.to_string(),
        tenths if tenths < 100 && tenths % 10 > 0 => format!("{}.{}", tenths / 10, tenths % 10),
        _ => ((milliseconds + 500) / 1000).to_string(),
    }
}

impl Finding {
    /// `cases` must be of one kind, and not empty.
    pub(super) fn new(cases: &[&Case<'_>], deployment: &Deployment, lang: Lang) -> Self {
        let (kind, words) = (cases[0].failure.kind(), AnswerWords::of(lang));
        let rows = || cases.iter().filter_map(|case| case.row);
        let runs: Vec<_> = rows().flat_map(|(_, row)| &row.results).collect();
        let count = |holds: fn(&DrillResult) -> bool| runs.iter().filter(|run| holds(run)).count();
        let mut finding = Self {
            kind,
            name: name(kind, words).to_owned(),
            cases: cases.len(),
            cases_available: cases.iter().filter(|case| case.goes_on).count(),
            runs: runs.len(),
            leader_lost: Pause::of(runs.iter().copied(), true),
            otherwise: Pause::of(runs.iter().copied(), false),
            shown: None,
            runs_with_expiry: count(DrillResult::expires_a_survivor),
            runs_with_repeated_elections: count(|run| run.elections > 1),
            pause: Default::default(),
            remark: String::new(),
            warnings: Vec::new(),
            better_layout: None,
            worst_row: rows().max_by_key(|(_, row)| harm(row.worst())).map(|(index, _)| index),
        };
        match finding.goes_on() {
            true => finding.describe_pause(&runs, deployment, words),
            false => finding.describe_stop(cases, deployment, lang),
        }
        if !runs.is_empty() {
            finding.remark = finding.remark_on(&runs, deployment, words);
            finding.warn_of(&runs, words);
        }
        if let Some(layout) = &finding.better_layout {
            finding.remark = fill(words.would_survive, &[("layout", &layout_text(layout))]);
        }
        finding
    }

    pub fn goes_on(&self) -> bool {
        self.cases_available == self.cases
    }

    fn describe_pause(&mut self, runs: &[&DrillResult], deployment: &Deployment, words: &AnswerWords) {
        let clients = runs.iter().flat_map(|run| &run.clients);
        let Some(slowest) = clients.filter_map(|it| Some(it.write_before.max(it.served?.1))).max() else { return };
        // A write that takes a detour or queues behind another is no pause.
        let quiet = (2 * slowest + 100).min((3 * slowest).max(deployment.settings.timeout_ticks.into()) / 2);
        let [leader_lost, otherwise] = [self.leader_lost, self.otherwise].map(|it| it.filter(|it| it.most > quiet));
        self.shown = leader_lost.or(otherwise);
        let holds_majority = |site: &Site| 2 * deployment.voters_in(*site).len() > deployment.voters.len();
        let condition = match self.kind {
            FailureKind::Server => words.if_leader,
            FailureKind::TwoServers | FailureKind::SiteAndServer => words.if_one_was_leader,
            FailureKind::ReturningSite => words.if_left_out,
            FailureKind::Cut => words.if_cut_from_leader,
            // Such a site goes on by itself, wherever the leader was.
            FailureKind::IsolatedSite if deployment.sites.iter().any(holds_majority) => words.if_cut_from_leader,
            _ => words.if_leader_there,
        };
        let rest = match otherwise {
            _ if leader_lost.is_none() && runs.iter().any(|run| run.leaves_out_a_client()) => {
                words.if_served.to_owned()
            }
            _ if leader_lost.is_none() || self.otherwise.is_none() => String::new(),
            Some(pause) => fill(words.otherwise, &[("condition", &condition), ("pause", &pause.range_text())]),
            None => fill(words.otherwise_none, &[("condition", &condition)]),
        };
        self.pause = [self.shown.map_or_else(|| words.no_pause.to_owned(), Pause::range_text), rest];
    }

    fn describe_stop(&mut self, cases: &[&Case<'_>], deployment: &Deployment, lang: Lang) {
        let (words, stopped) = (AnswerWords::of(lang), self.cases - self.cases_available);
        let places = stopping_places(cases.iter().copied(), lang);
        let rest = match places {
            _ if stopped == self.cases => String::new(),
            Some(places) => fill(words.if_it_is, &[("places", &places)]),
            None => fill(words.in_cases, &[("some", &stopped), ("all", &self.cases)]),
        };
        self.pause = [words.until_repaired.to_owned(), rest];
        let sites = deployment.sites.len();
        if self.kind == FailureKind::SiteAndServer && sites >= 3 && deployment.caveats.groups.is_empty() {
            let layout = even_layout(deployment.voters.len(), sites, 1);
            let most = if deployment.is_etcd() { MOST_ETCD_MEMBERS } else { MAX_VOTERS };
            self.better_layout = (layout.iter().sum::<usize>() <= most).then_some(layout);
        }
    }

    fn in_runs(&self, text: &str, some: usize) -> String {
        fill(text, &[("some", &some), ("all", &self.runs)])
    }

    fn remark_on(&self, runs: &[&DrillResult], deployment: &Deployment, words: &AnswerWords) -> String {
        let (settings, voters) = (&deployment.settings, deployment.voters.len());
        let timeout = duration(settings.timeout_ticks.into());
        match self.kind {
            FailureKind::Server | FailureKind::Site if settings.timing().has_silent_cuts => words.at_once.to_owned(),
            FailureKind::TwoServers => fill(words.voters_left, &[("left", &(voters - 2)), ("voters", &voters)]),
            FailureKind::SiteAndServer => String::new(),
            FailureKind::Cut | FailureKind::ReturningSite => {
                match runs.iter().filter(|run| run.elections > 0).count() {
                    // Only elections with a winner are counted, and without a quorum none has one.
                    0 if !self.goes_on() => String::new(),
                    0 => words.leader_stays.to_owned(),
                    some => self.in_runs(words.new_leader, some),
                }
            }
            _ => fill(words.noticed_after, &[("time", &timeout)]),
        }
    }

    fn warn_of(&mut self, runs: &[&DrillResult], words: &AnswerWords) {
        let left_out = match self.kind {
            FailureKind::IsolatedSite if runs.iter().any(|run| !run.expired.is_empty()) => words.minority_expires,
            FailureKind::IsolatedSite => words.minority_stuck,
            FailureKind::Cut => words.far_end_stuck,
            _ => words.some_stuck,
        };
        self.warnings.extend(runs.iter().any(|run| run.leaves_out_a_client()).then(|| left_out.to_owned()));
        for (text, some) in
            [(words.expiry, self.runs_with_expiry), (words.elections, self.runs_with_repeated_elections)]
        {
            self.warnings.extend((some > 0).then(|| self.in_runs(text, some)));
        }
    }
}

/// Names the single sites or servers whose loss stops the cluster, as in `east or west`.
pub(super) fn stopping_places<'a>(cases: impl Iterator<Item = &'a Case<'a>>, lang: Lang) -> Option<String> {
    let mut names = Vec::new();
    for case in cases.filter(|case| !case.goes_on) {
        let name = match case.failure {
            Failure::Server(server) => lang.name(server).to_string(),
            Failure::Site(site) | Failure::DarkSite(site) | Failure::IsolatedSite(site) => site.name().to_owned(),
            _ => return None,
        };
        if !names.contains(&name) {
            names.push(name);
        }
    }
    (!names.is_empty()).then(|| names.join(AnswerWords::of(lang).or))
}

fn name(kind: FailureKind, words: &AnswerWords) -> &'static str {
    match kind {
        FailureKind::Server => words.kind_server,
        FailureKind::Site => words.kind_site,
        FailureKind::DarkSite => words.kind_dark,
        FailureKind::IsolatedSite => words.kind_isolated,
        FailureKind::Cut => words.kind_cut,
        FailureKind::TwoServers => words.kind_two,
        FailureKind::SiteAndServer => words.kind_both,
        FailureKind::ReturningSite => words.kind_return,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_range_has_one_unit() {
        let text = |(least, most)| Pause { least, typical: 0, most, runs: 1 }.range_text().replace('\u{a0}', " ");
        let ranges = [(30, 640), (420, 2_080), (10_600, 21_500), (9_960, 10_040), (20, 5_000)];
        assert_eq!(ranges.map(text), ["30–640 ms", "0.4–2.1 s", "11–22 s", "10 s", "0–5 s"]);
    }
}
