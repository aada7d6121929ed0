//! Translates ZooKeeper client commands to TLA+ records.

use super::super::text::string;
use crate::protocol::zookeeper::{address, resolve_hosts};
use crate::protocol::{NodeId, Value};
use crate::tree::{Acl, Entry, Id, Kind, Mode, Op, Text, digest, parent_of};
use crate::zookeeper::{Command, Recipe, known};

type Requests = [(NodeId, Value)];

pub(super) fn has_redo(requests: &Requests) -> bool {
    commands(requests).any(|command| matches!(command, Command::Redo(_)))
}

/// Whether any command needs several requests.
pub(super) fn has_errands(requests: &Requests) -> bool {
    let is_recursive = |command| {
        matches!(command, Command::DeleteAll { .. } | Command::Ls { below: true, .. } | Command::SetAclBelow { .. })
    };
    commands(requests).any(is_recursive)
}

/// Whether the model needs the spelling of znode names. It does for an ordered traversal, a prefix query, a barrier, or
/// a queue that contains a znode without a sequence number.
pub(super) fn is_about_texts(requests: &Requests) -> bool {
    let queues: Vec<Text> = recipes(requests).filter(has_order).map(|it| it.path().clone()).collect();
    let is_unnumbered_in_queue =
        |path: &Text| !is_numbered(path) && queues.iter().any(|queue| parent_of(path) == &**queue);
    has_errands(requests)
        || recipes(requests).any(|recipe| matches!(recipe, Recipe::Barrier { .. }))
        || commands(requests).any(|command| matches!(command, Command::GetEphemerals(Some(_))))
        || requests.iter().any(|(_, line)| made(line).iter().any(is_unnumbered_in_queue))
}

fn commands(requests: &Requests) -> impl Iterator<Item = Command> {
    requests.iter().filter_map(|(_, line)| Some(Command::read(line.as_str()).ok()?.0))
}

/// Whether any client runs a recipe.
pub(super) fn has_programs(requests: &Requests) -> bool {
    recipes(requests).next().is_some()
}

fn recipes(requests: &Requests) -> impl Iterator<Item = Recipe> {
    requests.iter().filter_map(|(_, line)| Recipe::read(line.as_str())?.ok())
}

/// Whether the recipe sorts znodes by sequence number.
fn has_order(recipe: &Recipe) -> bool {
    !matches!(recipe, Recipe::Barrier { .. })
}

/// Returns the paths of the non-sequential znodes that a command creates.
fn made(line: &Value) -> Vec<Text> {
    if let Some(Ok(recipe)) = Recipe::read(line.as_str()) {
        let resource = if let Recipe::Lock { resource, .. } = &recipe { resource.clone() } else { None };
        return [recipe.path().clone()].into_iter().chain(resource).collect();
    }
    let of_op = |op: &Op| match op {
        Op::Create { path, sequential: false, .. } => Some(path.clone()),
        _ => None,
    };
    ops_of(line).iter().filter_map(of_op).collect()
}

fn ops_of(line: &Value) -> Vec<Op> {
    match Command::read(line.as_str()) {
        Ok((Command::Write { op, .. }, _)) => vec![op],
        Ok((Command::Multi(ops), _)) => ops,
        _ => Vec::new(),
    }
}

/// Whether the model needs ACLs. Writes to `/zookeeper/config` need them too, because that znode is read-only.
pub(super) fn is_about_rights(requests: &Requests) -> bool {
    let is_restricted = |op: &Op| match op {
        Op::Create { acl, path, .. } => acl != Acl::open().entries() || path.starts_with("/zookeeper/config"),
        Op::SetAcl { .. } => true,
        other => other.path().starts_with("/zookeeper/config"),
    };
    requests.iter().any(|(_, line)| {
        let command = Command::read(line.as_str()).map(|(command, _)| command);
        matches!(command, Ok(Command::GetAcl { .. } | Command::AddAuth { .. } | Command::SetAclBelow { .. }))
            || ops_of(line).iter().any(is_restricted)
    })
}

/// Defines `Addresses`, which pairs each `ip` ID in an ACL with the clients that it matches.
pub(super) fn addresses(requests: &Requests, clients: u8) -> String {
    let mut fitting = Vec::new();
    for op in requests.iter().flat_map(|(_, line)| ops_of(line)) {
        let (Op::Create { acl, .. } | Op::SetAcl { acl, .. }) = op else { continue };
        for entry in acl.iter().filter(|entry| &*entry.id.scheme == "ip" && entry.id.is_valid()) {
            let fits = |client: &NodeId| entry.id.fits(&known(&address(*client), &[]));
            fitting.extend(NodeId::clients(clients).filter(fits).map(|client| {
                format!("[client |-> {}, id |-> {}]", 100 + u32::from(client.number()), id_of(&entry.id))
            }));
        }
    }
    fitting.sort_unstable();
    fitting.dedup();
    format!("Addresses == {{{}}}\n", fitting.join(",\n  "))
}

/// Returns the TLA+ record for a command line.
pub(super) fn of(client: NodeId, line: &Value, about_rights: bool, servers: u8) -> String {
    if let Some(Ok(recipe)) = Recipe::read(line.as_str()) {
        return program(client, &recipe);
    }
    let reads = |does: &str, path: &Text, watch: bool| {
        format!("[does |-> \"{does}\", path |-> {}, watches |-> {}]", path_of(path), truth(watch))
    };
    let alone = |does: &str| format!("[does |-> \"{does}\"]");
    let about = |does: &str, path: &Text| format!("[does |-> \"{does}\", path |-> {}]", path_of(path));
    // The console rejects an invalid command without contacting a server.
    let Ok((command, _)) = Command::read(line.as_str()) else { return alone("nothing") };
    match command {
        Command::Write { op, .. } => part(&op, about_rights),
        Command::Multi(ops) => {
            let parts: Vec<String> = ops.iter().map(|op| part(op, about_rights)).collect();
            format!("[does |-> \"multi\", parts |-> <<{}>>]", parts.join(", "))
        }
        Command::Get { path, watch, .. } => reads("get", &path, watch),
        Command::Stat { path, watch } => reads("stat", &path, watch),
        Command::Ls { path, watch, below, .. } => reads(if below { "ls -R" } else { "ls" }, &path, watch),
        Command::GetAcl { path, .. } => about("getAcl", &path),
        Command::CountBelow(path) => about("getAllChildrenNumber", &path),
        Command::Sync(path) => about("sync", &path),
        Command::GetEphemerals(below) => {
            format!("[does |-> \"getEphemerals\", below |-> {}]", string(below.as_deref().unwrap_or("/")))
        }
        Command::SetAclBelow { path, acl, version } => {
            let (path, acl) = (path_of(&path), entries(&acl));
            format!("[does |-> \"setAcl -R\", path |-> {path}, version |-> {version}, acl |-> {acl}]")
        }
        Command::DeleteAll { path, batch } => {
            let (path, batch) = (path_of(&path), batch.clamp(1, MOST));
            format!("[does |-> \"deleteall\", path |-> {path}, batch |-> {batch}]")
        }
        Command::Redo(number) => format!("[does |-> \"redo\", number |-> {}]", number.min(MOST)),
        Command::AddWatch { path, mode } => {
            let mode = match mode {
                None => "as before",
                Some(Mode::Recursive) => "recursive",
                Some(_) => "persistent",
            };
            format!("[does |-> \"addWatch\", path |-> {}, mode |-> \"{mode}\"]", path_of(&path))
        }
        Command::RemoveWatches { path, only, local } => {
            let only = only.map_or("", |only| if only == 'c' { "child" } else { "data" });
            let (path, local) = (path_of(&path), truth(local));
            format!("[does |-> \"removewatches\", path |-> {path}, only |-> \"{only}\", isLocal |-> {local}]")
        }
        Command::AddAuth { scheme, auth } => match scheme.as_str() {
            "digest" => format!("[does |-> \"show\", id |-> {}]", id_of(&digest(&auth))),
            "ip" => alone("nothing"),
            _ => alone("show nothing"),
        },
        Command::Close => alone("close"),
        Command::Connect => connect(&[]),
        Command::ConnectTo(hosts) => {
            resolve_hosts(&hosts, servers).map_or_else(|_| alone("nothing"), |hosts| connect(&hosts))
        }
        Command::History => alone("nothing"),
    }
}

fn connect(hosts: &[NodeId]) -> String {
    let hosts: Vec<String> = hosts.iter().map(|host| host.number().to_string()).collect();
    format!("[does |-> \"connect\", hosts |-> <<{}>>]", hosts.join(", "))
}

/// A cap that exceeds every count in a model and still fits TLC's integers.
const MOST: usize = 1_000_000;

fn truth(value: bool) -> &'static str {
    if value { "TRUE" } else { "FALSE" }
}

fn program(client: NodeId, recipe: &Recipe) -> String {
    let (is, count, resource) = match recipe {
        Recipe::Lock { resource, .. } => ("lock", 0, resource.as_ref()),
        Recipe::Election { .. } => ("election", 0, None),
        Recipe::Barrier { count, .. } => ("barrier", *count, None),
        Recipe::Queue { .. } => ("queue", 0, None),
    };
    let (path, resource) = (path_of(recipe.path()), resource.map_or("<<>>".to_owned(), |path| path_of(path)));
    format!(
        "[does |-> \"run\", is |-> \"{is}\", name |-> \"{client}\", path |-> {path}, resource |-> {resource}, count |-> {count}]"
    )
}

/// Returns the TLA+ record for one write operation.
fn part(op: &Op, about_rights: bool) -> String {
    let rights = |acl: &[Entry]| if about_rights { format!(", acl |-> {}", entries(acl)) } else { String::new() };
    let data_of = |data: &Option<Text>| data.as_deref().map_or("NoData".to_owned(), string);
    match op {
        Op::Create { path, data, acl, kind, sequential } => {
            let path = if *sequential { unnumbered(path) } else { path_of(path) };
            let kind = match kind {
                Kind::Persistent => "persistent".to_owned(),
                Kind::Ephemeral => "ephemeral".to_owned(),
                Kind::Container => "container".to_owned(),
                Kind::Ttl(ttl) => format!("ttl {ttl}"),
            };
            let (data, is_numbered, rights) = (data_of(data), truth(*sequential), rights(acl));
            format!(
                "[does |-> \"create\", path |-> {path}, data |-> {data}, kind |-> \"{kind}\", isNumbered |-> {is_numbered}{rights}]"
            )
        }
        Op::Delete { path, version } => {
            format!("[does |-> \"delete\", path |-> {}, version |-> {version}]", path_of(path))
        }
        Op::Check { path, version } => {
            format!("[does |-> \"check\", path |-> {}, version |-> {version}]", path_of(path))
        }
        Op::SetData { path, data, version } => {
            let (path, data) = (path_of(path), data_of(data));
            format!("[does |-> \"set\", path |-> {path}, data |-> {data}, version |-> {version}]")
        }
        Op::SetAcl { path, acl, version } => {
            format!("[does |-> \"setAcl\", path |-> {}, version |-> {version}{}]", path_of(path), rights(acl))
        }
    }
}

/// Returns an ACL as a TLA+ set.
fn entries(acl: &[Entry]) -> String {
    let entry = |entry: &Entry| {
        let perms: Vec<String> = entry.perms.to_string().chars().map(|letter| format!("\"{letter}\"")).collect();
        format!("[id |-> {}, perms |-> {{{}}}]", id_of(&entry.id), perms.join(", "))
    };
    format!("{{{}}}", acl.iter().map(entry).collect::<Vec<_>>().join(", "))
}

/// Returns an ACL's ID as a TLA+ string. An invalid ID becomes `"nobody"`.
fn id_of(id: &Id) -> String {
    match &*id.scheme {
        "auth" => "\"auth\"".to_owned(),
        _ if !id.is_valid() => "\"nobody\"".to_owned(),
        scheme => string(&format!("{scheme}:{}", id.id)),
    }
}

/// Returns a path as a TLA+ sequence of names. A ten-digit suffix is treated as a sequence number.
fn path_of(path: &str) -> String {
    let names: Vec<String> = path.split('/').skip(1).filter(|_| path != "/").map(name_of).collect();
    format!("<<{}>>", names.join(", "))
}

fn name_of(name: &str) -> String {
    match name.split_at_checked(name.len().saturating_sub(NUMBER)) {
        Some((text, number)) if is_number(number) => {
            format!("<<{}, {}>>", string(text), number.trim_start_matches('0').parse().unwrap_or(0_u32))
        }
        _ => format!("Plain({})", string(name)),
    }
}

/// Like [`path_of`], for a sequential znode whose number is not assigned yet.
fn unnumbered(path: &str) -> String {
    let (above, name) = path.rsplit_once('/').unwrap_or_default();
    let mut names: Vec<String> = above.split('/').skip(1).map(name_of).collect();
    names.push(format!("Plain({})", string(name)));
    format!("<<{}>>", names.join(", "))
}

/// The number of digits in a sequential znode's suffix.
const NUMBER: usize = 10;

fn is_number(text: &str) -> bool {
    text.len() == NUMBER && text.bytes().all(|byte| byte.is_ascii_digit()) && text.parse::<i32>().is_ok()
}

fn is_numbered(path: &str) -> bool {
    path.get(path.len().saturating_sub(NUMBER)..).is_some_and(is_number)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn splits_paths_into_names_and_sequence_numbers() {
        for (path, names) in [
            ("/", "<<>>"),
            ("/a/b", r#"<<Plain("a"), Plain("b")>>"#),
            ("/lock/n-0000000012", r#"<<Plain("lock"), <<"n-", 12>>>>"#),
            ("/0000000000", r#"<<<<"", 0>>>>"#),
            ("/锁/9999999999", r#"<<Plain("{9501}"), Plain("9999999999")>>"#),
        ] {
            assert_eq!(path_of(path), names);
        }
        for (path, names) in [
            ("/a/n-", r#"<<Plain("a"), Plain("n-")>>"#),
            ("/", r#"<<Plain("")>>"#),
            ("/a0000000001", r#"<<Plain("a0000000001")>>"#),
            ("/a/b0000000003/c", r#"<<Plain("a"), <<"b", 3>>, Plain("c")>>"#),
        ] {
            assert_eq!(unnumbered(path), names);
        }
    }
}
