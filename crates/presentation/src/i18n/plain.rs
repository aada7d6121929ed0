//! The plain words that stand in for the terms of a `plain` line.

use super::Lang;
use super::fill::catalogue;
use paxos_session::scenario::{PlainTerms, Term};

catalogue! {
    /// The labels of a picture in plain words.
    pub struct PlainWords {
        any_vote: "any vote?" | "投过票吗？",
        no_vote: "no vote" | "没投过",
        yes: "yes," | "投过",
        vote: "vote" | "请投",
        voted: "voted" | "已投",
        wants: "wants" | "想要",
        tries: "tries" | "再试",
        again: "again" | "一次",
        votes: "votes" | "投给",
        gives_in: "gives in:" | "让步：",
        promises: "promises" | "承诺",
        refuses: "refuses" | "拒绝",
        message: "Drop “{name}” from {from} to {to}" | "丢弃从 {from} 到 {to} 的“{name}”",
    }
}

/// A phrase and its replacement. Earlier rows go first, so a phrase stands above the words that it contains.
type Rewording = (Term, &'static str, &'static str);

const ENGLISH: &[Rewording] = &[
    (Term::Ballot, "refuses {ballot}, because it has promised {promised}", "refuses the older try"),
    (Term::Ballot, "promises {reign}", "promises to refuse older tries"),
    (Term::Ballot, "Ballot {ballot}", "The last try"),
    (Term::Ballot, " in {ballot}", ""),
    (Term::Ballot, "whose ballot is higher", "which is newer"),
    (Term::Ballot, "ballots", "tries"),
    (Term::Ballot, "ballot", "try"),
    (Term::Promise, "promises to refuse older tries", "answers"),
    (Term::Promise, "promises", "answers"),
    (Term::Promise, "promise", "answer"),
    (Term::Chosen, "chosen?", "the winner?"),
    (Term::Chosen, "Nothing is chosen", "Nobody wins"),
    (Term::Chosen, "nothing is chosen yet", "nobody wins"),
    (Term::Chosen, "nothing is chosen", "nobody wins"),
    (Term::Chosen, "is not chosen", "does not win"),
    (Term::Chosen, "is chosen", "wins"),
    (Term::Chosen, "chosen value", "winner"),
    (Term::Chosen, "chosen", "winner"),
    (Term::Prepare, "prepare", "question"),
    (Term::Accept, "accepted reply", "vote"),
    (Term::Accept, "accepted", "voted for"),
    (Term::Accept, "accept", "call to vote"),
    (Term::Term, "term", "round"),
    (Term::Term, "Term", "Round"),
    (Term::Log, "log", "list"),
    (Term::Commit, "committed", "final"),
    (Term::Commit, "commits", "settles"),
    (Term::Commit, "commit", "settle"),
    (Term::NoOp, "A no-op", "An empty entry"),
    (Term::NoOp, "a no-op", "an empty entry"),
    (Term::NoOp, "no-op", "empty entry"),
    (Term::Session, "session", "login"),
];

const CHINESE: &[Rewording] = &[
    (Term::Ballot, "拒绝 {ballot}，因为它已经承诺了 {promised}", "拒绝了更旧的尝试"),
    (Term::Ballot, "对 {reign} 作出承诺", "承诺拒绝更旧的尝试"),
    (Term::Ballot, "编号 {ballot} ", "最后一次尝试"),
    (Term::Ballot, "在 {ballot} ", ""),
    (Term::Ballot, "的编号更高", "更新"),
    (Term::Ballot, "编号最高", "最新"),
    (Term::Ballot, "编号", "尝试"),
    (Term::Promise, "承诺拒绝更旧的尝试", "作出回答"),
    (Term::Promise, "承诺", "回答"),
    (Term::Chosen, "还没有值被选定", "谁也没有获胜"),
    (Term::Chosen, "没有值被选定", "谁也没有获胜"),
    (Term::Chosen, "已被选定", "获胜"),
    (Term::Chosen, "被选定", "获胜"),
    (Term::Chosen, "选定", "获胜"),
    (Term::Prepare, "准备请求", "询问"),
    (Term::Prepare, "准备", "询问"),
    (Term::Accept, "已接受", "已投票"),
    (Term::Accept, "接受请求", "投票请求"),
    (Term::Accept, "接受", "投票"),
    (Term::Term, "任期", "轮次"),
    (Term::Log, "日志", "清单"),
    (Term::Commit, "被提交", "确定"),
    (Term::Commit, "提交", "确定"),
    (Term::NoOp, "空操作", "空条目"),
    (Term::Session, "会话", "登录"),
];

/// Replaces the terms in a text or a template. What stands in quotation marks is a user's value, and stays.
pub fn reworded(text: &str, terms: PlainTerms, lang: Lang) -> String {
    if terms.is_empty() {
        return text.to_owned();
    }
    let mut plain = String::new();
    for piece in text.split_inclusive(['“', '”']) {
        let mut piece = piece.to_owned();
        if !piece.ends_with('”') {
            for (_, phrase, replacement) in lang.pick(ENGLISH, CHINESE).iter().filter(|row| terms.has(row.0)) {
                piece = replace_phrase(&piece, phrase, replacement);
            }
        }
        plain += &piece;
    }
    plain
}

/// Leaves the phrase alone within a longer word, and as the name of a placeholder.
fn replace_phrase(text: &str, phrase: &str, replacement: &str) -> String {
    let is_letter = |letter: char| letter.is_ascii_alphanumeric();
    let mut result = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once(phrase) {
        let joins_before = phrase.starts_with(is_letter) && before.ends_with(|it| is_letter(it) || it == '{');
        let joins_after = phrase.ends_with(is_letter) && after.starts_with(is_letter);
        result += before;
        result += if joins_before || joins_after { phrase } else { replacement };
        rest = after;
    }
    result + rest
}

#[cfg(test)]
mod tests {
    use super::*;
    use paxos_session::scenario::parse;

    fn check(line: &str, text: &str, expected: &str) {
        let terms = parse(&format!("paxos 1\n{line}")).expect(line).settings.plain_terms();
        assert_eq!(reworded(text, terms, Lang::En), expected);
    }

    #[test]
    fn only_the_listed_terms_are_replaced() {
        check("plain ballot", "They vote in {ballot}, so it is chosen.", "They vote, so it is chosen.");
        check("plain chosen", "They vote in {ballot}, so it is chosen.", "They vote in {ballot}, so it wins.");
    }

    #[test]
    fn values_placeholders_and_longer_words_stay() {
        check("plain term log", "“long term” is logged in term {term}", "“long term” is logged in round {term}");
    }
}
