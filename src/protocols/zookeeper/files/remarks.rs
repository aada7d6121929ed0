//! Puts into words what is wrong or unusual about a server's files, and which files were left out.

use super::advice::list;
use super::sentences::{finding, number, range, size};
use crate::i18n::Lang;
use crate::i18n::fill::{catalogue, fill};
use paxos_playground_data::{Ensemble, LeftOut, Omission, Remark, Server};

catalogue! {
    struct RemarkWords {
        no_logs: "There are no logs, so any changes after {zxid} are missing. If the server has a dataLogDir, open that folder too."
            | "没有日志，因此 {zxid} 之后的修改全都缺失。如果服务器设置了 dataLogDir，请把那个文件夹也一起打开。",
        lost: "{count:1 transaction is|# transactions are} lost: a later leader’s history lacks {range}. A snapshot shows that the cluster had committed up to {zxid} at least, so that leader had lost part of its files."
            | "丢失了 {count} 个事务：后来的领导者的历史中没有 {range}。快照表明集群至少已经提交到 {zxid}，可见那个领导者丢失了部分文件。",
        at_risk: "Start this server first. The others could form a quorum without {range}, and would then discard that for good."
            | "请先启动这台服务器。其他服务器可能在没有 {range} 的情况下组成法定人数，那样这些事务就会被永久丢弃。",
        used_twice: "The logs use {range} for two different transactions. ZooKeeper applies both."
            | "日志把 {range} 用在了两批不同的事务上。ZooKeeper 会把两批都应用。",
        abandoned: "{name} also holds {range}, but the server went on without them and used their zxids again. They are not part of the history."
            | "{name} 中还有 {range}，但服务器没有读入它们就继续运行，并重新使用了这些 zxid。它们不属于历史。",
        stray: "{name} begins at {zxid} and belongs to another history, so it was left out." | "{name} 从 {zxid} 开始，属于另一段历史，因此没有计入。",
        without_abandoned: "This answer leaves out {range} in {name} of {server}. The server went on without those records, and used their zxids again."
            | "这个结果不包含 {server} 的 {name} 中的 {range}。服务器没有读入这些记录就继续运行，并重新使用了它们的 zxid。",
        without_stray: "This answer leaves out {name} of {server}, which belongs to another history." | "这个结果不包含 {server} 的 {name}，它属于另一段历史。",
        packed: "ZooKeeper cannot read {name} until it is unpacked." | "{name} 解压之后 ZooKeeper 才能读取。",
        twins: "ZooKeeper takes {name} and {other} for the same log. Which one it reads can depend on the order in which the system lists them."
            | "ZooKeeper 把 {name} 和 {other} 当作同一个日志。读取哪一个，可能取决于系统列出文件的顺序。",
        unlisted: "ZooKeeper ignores a file named {name}. It is read here as the file for {zxid}." | "ZooKeeper 会忽略名为 {name} 的文件。这里把它当作 {zxid} 的文件读取。",
        wrong_zxid: "The name {name} does not fit the file’s content. It is read here as the file for {zxid}, but ZooKeeper goes by the name."
            | "{name} 这个名字与文件内容不符。这里把它当作 {zxid} 的文件读取，而 ZooKeeper 只看名字。",
        wrong_extension: "ZooKeeper skips {name}, because its extension does not match how it is packed." | "{name} 的扩展名与它的压缩方式不符，ZooKeeper 会跳过它。",
        long_data: "{name} has a znode of {size}. ZooKeeper reports “Unreasonable length” unless jute.maxbuffer is raised."
            | "{name} 中有一个 {size} 的 znode。不调大 jute.maxbuffer，ZooKeeper 就会报“Unreasonable length”。",
        unreadable: "Left out, or read only in part ({message}): {paths}" | "未读取或只读取了一部分（{message}）：{paths}",
        other_format: "Left out, because only zip, tar and gzip are read, and no archive within another. Unpack first: {paths}"
            | "未读取：只支持 zip、tar 和 gzip，也不读取压缩包里的压缩包。请先解压：{paths}",
        encrypted: "Left out as encrypted: {paths}" | "已加密，未读取：{paths}",
        not_opened: "Left out unopened, because there are so many files: {paths}" | "文件太多，以下文件没有打开：{paths}",
        not_zookeeper: "Left out, because {count:it is no log or snapshot|they are no logs or snapshots}: {paths}"
            | "以下 {count} 个文件不是日志或快照，未读取：{paths}",
    }
}

/// Lists the remarks and the findings. If there are none, the files are intact and the logs have no gaps.
pub fn problems(lang: Lang, server: &Server) -> Vec<String> {
    let findings = server.findings().into_iter().map(|one| finding(lang, &one));
    server.remarks().into_iter().map(|one| remark(lang, one)).chain(findings).collect()
}

fn remark(lang: Lang, remark: Remark<'_>) -> String {
    let words = RemarkWords::of(lang);
    let about = |template, name: &str, zxid| fill(template, &[("name", &name), ("zxid", &zxid)]);
    match remark {
        Remark::NoLogs { after } => about(words.no_logs, "", after),
        Remark::Lost { zxids, committed_to } => fill(
            words.lost,
            &[("count", &number(zxids.count())), ("range", &range(lang, zxids)), ("zxid", &committed_to)],
        ),
        Remark::AtRisk { zxids } => fill(words.at_risk, &[("range", &range(lang, zxids))]),
        Remark::UsedTwice { zxids } => fill(words.used_twice, &[("range", &range(lang, zxids))]),
        Remark::Abandoned { name, zxids } => fill(words.abandoned, &[("name", &name), ("range", &range(lang, zxids))]),
        Remark::Stray { name, first } => about(words.stray, name, first),
        Remark::Packed { name } => fill(words.packed, &[("name", &name)]),
        Remark::Twins { name, other } => fill(words.twins, &[("name", &name), ("other", &other)]),
        Remark::Unlisted { name, zxid } => about(words.unlisted, name, zxid),
        Remark::WrongZxid { name, zxid } => about(words.wrong_zxid, name, zxid),
        Remark::WrongExtension { name } => fill(words.wrong_extension, &[("name", &name)]),
        Remark::LongData { name, bytes } => fill(words.long_data, &[("name", &name), ("size", &size(bytes as u64))]),
        // A later release of the reader may know more remarks.
        other => format!("{other:?}"),
    }
}

/// Names the readable records that are in no server's history, and so in no answer.
pub fn unused_records(lang: Lang, servers: &[&Server]) -> Vec<String> {
    let words = RemarkWords::of(lang);
    let sentence = |server: &Server, remark: Remark<'_>| {
        let (template, name, zxids) = match remark {
            Remark::Abandoned { name, zxids } => (words.without_abandoned, name, range(lang, zxids)),
            Remark::Stray { name, .. } => (words.without_stray, name, String::new()),
            _ => return None,
        };
        Some(fill(template, &[("server", &server.name), ("name", &name), ("range", &zxids)]))
    };
    servers
        .iter()
        .flat_map(|server| server.remarks().into_iter().filter_map(move |one| sentence(server, one)))
        .collect()
}

/// Names the files that were left out, with one sentence for each reason.
pub fn left_out(lang: Lang, ensemble: &Ensemble) -> Vec<String> {
    let (words, files) = (RemarkWords::of(lang), ensemble.left_out().collect::<Vec<_>>());
    let sentence = |files: &[&LeftOut]| {
        let (template, message) = match &files[0].why {
            Omission::Unreadable(message) => (words.unreadable, message.as_str()),
            Omission::OtherFormat => (words.other_format, ""),
            Omission::Encrypted => (words.encrypted, ""),
            Omission::NotOpened => (words.not_opened, ""),
            _ => (words.not_zookeeper, ""),
        };
        let paths = list(lang, files.iter().map(|file| file.path.clone()));
        fill(template, &[("message", &message), ("count", &files.len()), ("paths", &paths)])
    };
    files.chunk_by(|one, other| one.why == other.why).map(sentence).collect()
}
