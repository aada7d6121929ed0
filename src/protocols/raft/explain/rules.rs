//! The blocks of pseudocode for Raft, each with its sections in the dissertation.

use crate::engine::node::Variant;
use crate::explain::rules::Pseudocode;
use crate::i18n::Lang;
use crate::i18n::fill::catalogue;

catalogue! {
    struct RaftRuleWords {
        terms: "on any message (§3.3):\n  higher term: adopt it, become follower\n  lower term: refuse the request\n  from the term’s leader: follow it" | "收到任何消息（§3.3）：\n  任期更高：进入该任期，成为跟随者\n  任期更低：拒绝请求\n  来自本任期的领导者：跟随它",
        elect: "a voter, on election timeout (§3.4):\n  term ← term + 1, vote for itself\n  request votes and count them\n  with a majority: become leader\n  append a no-op" | "投票者在选举超时后（§3.4）：\n  任期 ← 任期 + 1，投票给自己\n  请求选票并计票\n  得到多数票：成为领导者\n  追加空操作",
        vote: "on RequestVote (§3.4, §3.6.1):\n  voted for another in this term: deny\n  own log is more up to date: deny\n  else write the vote, then grant it" | "收到投票请求（§3.4、§3.6.1）：\n  本任期已投给别人：拒绝\n  自己的日志较新：拒绝\n  否则先写入磁盘，再投票",
        pre_vote: "before an election (§9.6):\n  ask for pre-votes, keep the term\n  voter has a leader or newer log: deny\n  else grant, and write nothing\n  with a majority: start the election" | "选举之前（§9.6）：\n  请求预投票，任期不变\n  投票者有领导者或日志较新：拒绝\n  否则同意，不写磁盘\n  得到多数票：发起选举",
        stability: "within an election timeout (§4.2.3, §6.2):\n  heard from a leader: back no candidate\n  otherwise: free to back one\n  leader reached a majority: go on\n  leader reached fewer: step down" | "一个选举超时之内（§4.2.3、§6.2）：\n  收到过领导者的消息：不支持候选者\n  没有收到：可以支持\n  领导者联系上多数派：继续\n  领导者联系不上多数派：退位",
        replicate: "the leader, for each follower (§3.5):\n  send entries from nextIndex on\n  accepted: raise matchIndex\n  rejected: lower nextIndex, retry" | "领导者对每个跟随者（§3.5）：\n  从 nextIndex 起发送条目\n  被接受：提高 matchIndex\n  被拒绝：降低 nextIndex 后重试",
        append: "on AppendEntries (§3.5):\n  previous entry is not in log: reject\n  conflict: delete from there on\n  write the new entries\n  acknowledge" | "收到追加请求（§3.5）：\n  日志中没有前一个条目：拒绝\n  有冲突：从冲突处起删除\n  写入新条目\n  确认",
        commit: "when a majority has an entry (§3.6.2):\n  of an older term: wait\n  of this term: it is committed,\n    and so is every entry before it" | "多数派拥有某个条目时（§3.6.2）：\n  属于旧任期：等待\n  属于本任期：它已提交，\n    之前的所有条目也已提交",
        apply: "for each committed entry, in order (§6.3):\n  command was applied before: skip it\n  else apply it, store the reply\n  the leader replies to the client" | "依次处理已提交的条目（§6.3）：\n  命令执行过：跳过\n  否则执行，并保存答复\n  领导者答复客户端",
        snapshot: "snapshots (§5.1):\n  replace applied entries with the state\n  follower needs those: send the state\n  follower installs it" | "快照（§5.1）：\n  用状态取代已执行的条目\n  跟随者需要这些条目：发送状态\n  跟随者安装快照",
        request: "on a client’s command (§6.2, §6.3):\n  not the leader: forward it once\n  applied before: repeat the reply\n  in progress, or no room: ignore it\n  else append it to the log" | "收到客户端命令（§6.2、§6.3）：\n  不是领导者：转发一次\n  执行过：重复答复\n  正在处理或积压过多：忽略\n  否则追加到日志",
        read: "the leader, on a read (§6.4):\n  wait for a commit in this term\n  no lease: hear from a majority\n  answer from the applied state" | "领导者收到读取（§6.4）：\n  等本任期有条目提交\n  没有租约：等多数派回应\n  按已执行的状态答复",
        lease: "the leader’s lease (§6.4.1):\n  start a timer, send heartbeats\n  a majority replies: the lease holds\n  the timer fires: the round is over" | "领导者的租约（§6.4.1）：\n  启动定时器，发送心跳\n  多数派回应：租约生效\n  定时器到期：本轮结束",
        members: "to add or remove one voter (§4.1, §4.2):\n  wait for commits and for catch-up\n  append the change\n  use the latest voters in the log\n  own removal committed: step down\n  send nothing to a removed server\n  changes nothing: reply “refused”" | "增删一个投票者（§4.1、§4.2）：\n  等待提交，等新成员追上日志\n  追加变更条目\n  采用日志中最新的投票者\n  移除自己的条目已提交：退位\n  不再向被移除的服务器发送消息\n  没有任何改变：答复“refused”",
        transfer: "to hand over to another voter (§3.10):\n  stop taking commands\n  target has the log: send TimeoutNow\n  target starts an election\n  after a timeout: carry on leading" | "向另一个投票者移交（§3.10）：\n  停止接收命令\n  目标已有全部日志：通知立即竞选\n  目标发起选举\n  超时：继续领导",
    }
}

#[derive(Clone, Copy)]
pub(super) enum RaftRule {
    Terms,
    Elect,
    Vote,
    PreVote,
    Stability,
    Replicate,
    Append,
    Commit,
    Apply,
    Snapshot,
    Request,
    Read,
    Lease,
    Members,
    Transfer,
}

impl Pseudocode for RaftRule {
    fn text(self, lang: Lang) -> &'static str {
        let words = RaftRuleWords::of(lang);
        match self {
            RaftRule::Terms => words.terms,
            RaftRule::Elect => words.elect,
            RaftRule::Vote => words.vote,
            RaftRule::PreVote => words.pre_vote,
            RaftRule::Stability => words.stability,
            RaftRule::Replicate => words.replicate,
            RaftRule::Append => words.append,
            RaftRule::Commit => words.commit,
            RaftRule::Apply => words.apply,
            RaftRule::Snapshot => words.snapshot,
            RaftRule::Request => words.request,
            RaftRule::Read => words.read,
            RaftRule::Lease => words.lease,
            RaftRule::Members => words.members,
            RaftRule::Transfer => words.transfer,
        }
    }
}

/// Returns the lines that a mistake breaks, each as a rule and an index.
pub(super) fn broken_by(mistake: Variant) -> &'static [(RaftRule, u8)] {
    use RaftRule::*;
    match mistake {
        Variant::CommitOldTerm => &[(Commit, 1)],
        Variant::VoteTwice => &[(Vote, 1)],
        Variant::VoteAnyLog | Variant::VoteLongerLog => &[(Vote, 2)],
        Variant::VoteUnwritten | Variant::TermUnwritten => &[(Vote, 3)],
        Variant::StaleVotes => &[(Elect, 2)],
        Variant::TruncateAlways => &[(Append, 2)],
        Variant::EarlyChange => &[(Members, 1)],
        Variant::EarlyRead => &[(Read, 1)],
        Variant::ReadUnconfirmed => &[(Read, 2)],
        Variant::ApplyTwice => &[(Apply, 1), (Request, 2)],
        Variant::NoLeaseMargin => &[(Lease, 3)],
        _ => &[],
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn rules_fit_the_panel() {
        crate::explain::rules::assert_rules_fit(super::RaftRuleWords::all());
    }
}
