//! Puts the advice for a server into words.

use super::sentences::{number, range};
use crate::i18n::Lang;
use crate::i18n::fill::{catalogue, fill};
use paxos_playground_data::{Action, Advice, Loss, Refusal, Server, ZxidRange};

/// The length of a list within a sentence. The JSON has the whole lists.
const LISTED: usize = 20;

catalogue! {
    struct AdviceWords {
        unseen_peers: "These files come from a member of an ensemble. Open the other servers’ folders together with this one. If they have everything, ZooKeeper’s own remedy is best: back up this server, make sure that the others form a quorum, and start it empty."
            | "这些文件来自集群中的一台服务器。请把其他服务器的文件夹一起打开。如果它们的数据齐全，最好用 ZooKeeper 自己的办法：备份这台服务器，确认其他服务器已组成法定人数，再清空它并启动。",
        no_remedy: "These files hold no remedy. Look for the missing files in dataDir, in dataLogDir, in a backup or on another server."
            | "这些文件里没有补救办法。请到 dataDir、dataLogDir、备份或其他服务器上寻找缺少的文件。",
        do_not_trust: "Do not set snapshot.trust.empty: the logs begin at {zxid}, so ZooKeeper would start without the znodes of all earlier transactions."
            | "不要设置 snapshot.trust.empty：日志从 {zxid} 才开始，ZooKeeper 启动后会缺少此前所有事务创建的 znode。",
        loses_nothing: "This remedy loses no transaction that the files show a trace of. It brings the server to {zxid}."
            | "凡是在文件中留有痕迹的事务，这个办法都不会丢失。完成后服务器位于 {zxid}。",
        loses: "This remedy brings the server to {zxid}, but loses {count:1 transaction|# transactions}: {ranges}."
            | "这个办法能把服务器恢复到 {zxid}，但会丢失 {count} 个事务：{ranges}。",
        start_loses: "Starting the server loses {count:1 transaction|# transactions}: {ranges}." | "直接启动会丢失 {count} 个事务：{ranges}。",
        znodes: " That affects {paths}." | "受影响的 znode 有 {paths}。",
        unreadable: " No file has a whole record of {count:1 lost transaction|# lost transactions}, so any znode that {count:it|they} changed may be wrong."
            | "其中 {count} 个事务在任何文件中都没有完整的记录，它们修改过的任何 znode 都可能不正确。",
        and_more: "{list} and {count} more" | "{list} 等（另有 {count} 个）",
        extract: "Keep {name} as a backup, and unpack it." | "保留 {name} 作为备份，然后解压。",
        back_up: "Stop {server}, and back up its files. Go on only if that worked." | "停止 {server}，备份它的文件。备份成功后再继续。",
        await_quorum: "Make sure that the other servers form a quorum that includes {other}: zkServer.sh status must show {other} as leader or follower. Without {other}, a quorum could discard transactions."
            | "确认其他服务器已组成法定人数，并且其中有 {other}：zkServer.sh status 必须显示 {other} 是 leader 或 follower。缺少 {other} 的法定人数可能会丢弃事务。",
        await_repair: "Repair {other} first, as its own remedy says." | "先按 {other} 的补救办法修复 {other}。",
        empty: "Empty {server}: move its logs, snapshots and epoch files to the backup." | "清空 {server}：把它的日志、快照和纪元文件移到备份中。",
        take_over: "Copy the files of {other}." | "复制 {other} 的文件。",
        move_aside: "Move {name} out of the folder." | "把 {name} 移出文件夹。",
        rename: "Rename {name} to {to}." | "把 {name} 改名为 {to}。",
        copy: "Copy {path}." | "复制 {path}。",
        unpack: "Unpack {name}." | "解压 {name}。",
        mend_header: "Restore the header of {name}." | "恢复 {name} 的文件头。",
        mend: "Restore the record {zxid} in {name}. Its checksum shows what was changed; zkTxnLogToolkit -r would not undo that."
            | "恢复 {name} 中的记录 {zxid}。校验和表明了哪里被改动；zkTxnLogToolkit -r 不会撤销这处改动。",
        recover: "Let ZooKeeper’s toolkit accept the damaged records of {name}, and put its result in place of the log. The records keep their damaged content."
            | "用 ZooKeeper 的工具让 {name} 中损坏的记录通过校验，并用它的输出替换该日志。这些记录的内容仍然是损坏的。",
        cut: "Cut off the damaged end of {name}." | "截去 {name} 损坏的末尾。",
        assemble: "Write {name} again without its damaged parts." | "去掉损坏的部分，重写 {name}。",
        assemble_from: "Write {name} anew, with {ranges} from another file." | "重新写出 {name}，其中的 {ranges} 取自别的文件。",
        write_epoch: "Write {epoch} into {name}." | "把 {epoch} 写入 {name}。",
        raise_max_buffer: "Add -Djute.maxbuffer={bytes} to the Java options of all servers, and of the clients that read the large znode."
            | "在所有服务器以及要读取这个大 znode 的客户端的 Java 选项中加上 -Djute.maxbuffer={bytes}。",
        trust_empty: "Set snapshot.trust.empty=true until the server has written a snapshot. That is safe here, because the logs go back to the first start."
            | "设置 snapshot.trust.empty=true，直到服务器写出快照为止。日志可以追溯到首次启动，所以这样做是安全的。",
        start: "Start {server}." | "启动 {server}。",
        start_after: "Start {server} only when {other} is running, because {other} has more." | "等 {other} 运行起来再启动 {server}，因为 {other} 的数据更多。",
        start_first: "Start {server} before the other servers. A quorum without it could discard transactions."
            | "先于其他服务器启动 {server}。缺少它的法定人数可能会丢弃事务。",
    }
}

/// The advice for a server, ready to show.
#[non_exhaustive]
pub struct AdviceText {
    /// What to know before the steps. Above all, that is what they lose.
    pub warnings: Vec<String>,
    /// Each step, and its command for a POSIX shell in the opened folder.
    pub steps: Vec<(String, Option<String>)>,
}

/// Returns `None` if the server needs no help.
pub fn advice(lang: Lang, server: &Server) -> Option<AdviceText> {
    let (words, advice) = (AdviceWords::of(lang), server.advice()?);
    let lacks_snapshot = matches!(server.start(), Err(Refusal::NoSnapshot | Refusal::NoWholeSnapshot));
    let first = server.transactions().next().filter(|_| lacks_snapshot && advice.steps.is_empty());
    let warnings = [
        advice.has_unseen_peers.then(|| words.unseen_peers.to_owned()),
        advice.steps.is_empty().then(|| words.no_remedy.to_owned()),
        first.map(|first| fill(words.do_not_trust, &[("zxid", &first.zxid)])),
        outcome(lang, advice),
    ];
    let steps = advice.steps.iter().map(|step| (action(lang, &step.action, &server.name), step.command.clone()));
    Some(AdviceText { warnings: warnings.into_iter().flatten().collect(), steps: steps.collect() })
}

pub(super) fn list(lang: Lang, items: impl ExactSizeIterator<Item = String>) -> String {
    let rest = items.len().saturating_sub(LISTED);
    let list = items.take(LISTED).collect::<Vec<_>>().join(lang.pick(", ", "、"));
    if rest == 0 { list } else { fill(AdviceWords::of(lang).and_more, &[("list", &list), ("count", &number(rest))]) }
}

fn ranges(lang: Lang, ranges: &[ZxidRange]) -> String {
    list(lang, ranges.iter().map(|one| range(lang, *one)))
}

fn outcome(lang: Lang, advice: &Advice) -> Option<String> {
    let (words, zxid) = (AdviceWords::of(lang), advice.starts_at?);
    let Loss { transactions, zxids, unreadable, znodes, .. } = &advice.loss;
    let template = match *transactions {
        0 => words.loses_nothing,
        _ if advice.steps.is_empty() => words.start_loses,
        _ => words.loses,
    };
    let mut text =
        fill(template, &[("zxid", &zxid), ("count", &number(*transactions)), ("ranges", &ranges(lang, zxids))]);
    text.extend((!znodes.is_empty()).then(|| fill(words.znodes, &[("paths", &list(lang, znodes.iter().cloned()))])));
    text.extend((*unreadable > 0).then(|| fill(words.unreadable, &[("count", &number(*unreadable))])));
    Some(text)
}

fn action(lang: Lang, action: &Action, server: &str) -> String {
    let words = AdviceWords::of(lang);
    let about = |template, name: &dyn std::fmt::Display| fill(template, &[("name", name)]);
    let with = |template, other: &str| fill(template, &[("server", &server), ("other", &other)]);
    match action {
        Action::Extract { name } => about(words.extract, name),
        Action::BackUp => with(words.back_up, ""),
        Action::AwaitQuorum { server } => with(words.await_quorum, server),
        Action::AwaitRepair { server } => with(words.await_repair, server),
        Action::Empty => with(words.empty, ""),
        Action::TakeOver { server } => with(words.take_over, server),
        Action::MoveAside { name } => about(words.move_aside, name),
        Action::Rename { name, to } => fill(words.rename, &[("name", name), ("to", to)]),
        Action::Copy { path } => fill(words.copy, &[("path", path)]),
        Action::Unpack { name } => about(words.unpack, name),
        Action::Mend { name, zxid: None } => about(words.mend_header, name),
        Action::Mend { name, zxid: Some(zxid) } => fill(words.mend, &[("name", name), ("zxid", zxid)]),
        Action::Recover { name } => about(words.recover, name),
        Action::Cut { name } => about(words.cut, name),
        Action::Assemble { name, takes } if takes.is_empty() => about(words.assemble, name),
        Action::Assemble { name, takes } => {
            fill(words.assemble_from, &[("name", name), ("ranges", &ranges(lang, takes))])
        }
        Action::WriteEpoch { name, epoch } => fill(words.write_epoch, &[("name", name), ("epoch", epoch)]),
        Action::RaiseMaxBuffer { bytes } => fill(words.raise_max_buffer, &[("bytes", bytes)]),
        Action::TrustEmpty => words.trust_empty.to_owned(),
        Action::Start { after: None } => with(words.start, ""),
        Action::Start { after: Some(other) } => with(words.start_after, other),
        Action::StartFirst => with(words.start_first, ""),
        // A later release of the reader may know more steps.
        other => format!("{other:?}"),
    }
}
