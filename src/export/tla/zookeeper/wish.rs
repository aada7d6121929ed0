//! What is typed at a client, as the module has it.

use super::super::text::string;
use crate::protocol::zookeeper::{address, resolve_hosts};
use crate::protocol::{NodeId, Value};
use crate::tree::{Acl, Entry, Id, Kind, Mode, Op, Text, digest, parent_of};
use crate::zookeeper::{Command, Recipe, known};

/// What clients ask for.
type Requests = [(NodeId, Value)];

/// Does anybody type `redo`?
pub(super) fn has_redo(requests: &Requests) -> bool {
    commands(requests).any(|command| matches!(command, Command::Redo(_)))
}

/// Does a command take several requests?
pub(super) fn has_errands(requests: &Requests) -> bool {
    let is_errand = |command| {
        matches!(command, Command::DeleteAll { .. } | Command::Ls { below: true, .. } | Command::SetAclBelow { .. })
    };
    commands(requests).any(is_errand)
}

/// Does it matter how names are written? So it does where nodes are gone through in order, where some are asked for by how their paths begin,
/// where clients leave a barrier, and where a node without a number stands in a queue.
pub(super) fn is_about_texts(requests: &Requests) -> bool {
    let queues: Vec<Text> = recipes(requests).filter(has_order).map(|it| it.path().clone()).collect();
    let is_strange = |path: &Text| !is_numbered(path) && queues.iter().any(|queue| parent_of(path) == &**queue);
    has_errands(requests)
        || recipes(requests).any(|recipe| matches!(recipe, Recipe::Barrier { .. }))
        || commands(requests).any(|command| matches!(command, Command::GetEphemerals(Some(_))))
        || requests.iter().any(|(_, line)| made(line).iter().any(is_strange))
}

fn commands(requests: &Requests) -> impl Iterator<Item = Command> {
    requests.iter().filter_map(|(_, line)| Some(Command::read(line.as_str()).ok()?.0))
}

/// Does a client run something by itself?
pub(super) fn has_programs(requests: &Requests) -> bool {
    recipes(requests).next().is_some()
}

fn recipes(requests: &Requests) -> impl Iterator<Item = Recipe> {
    requests.iter().filter_map(|(_, line)| Recipe::read(line.as_str())?.ok())
}

/// Does its program go through what is there in the order of the numbers?
fn has_order(recipe: &Recipe) -> bool {
    !matches!(recipe, Recipe::Barrier { .. })
}

/// The nodes that a line makes, but for those that get a number.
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

/// Is anything said of who may do what? Else everybody may do everything. (How the servers are configured nobody may write.)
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

/// Of each address that is given rights, the clients that come from there.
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

/// What a line wishes or reads.
pub(super) fn of(client: NodeId, line: &Value, about_rights: bool, servers: u8) -> String {
    if let Some(Ok(recipe)) = Recipe::read(line.as_str()) {
        return program(client, &recipe);
    }
    let reads = |does: &str, path: &Text, watch: bool| {
        format!("[does |-> \"{does}\", path |-> {}, watches |-> {}]", path_of(path), truth(watch))
    };
    let alone = |does: &str| format!("[does |-> \"{does}\"]");
    let about = |does: &str, path: &Text| format!("[does |-> \"{does}\", path |-> {}]", path_of(path));
    // (What is no command is answered by the console.)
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

/// More than there ever is of anything, and no more than TLC can count.
const MOST: usize = 1_000_000;

fn truth(is_so: bool) -> &'static str {
    if is_so { "TRUE" } else { "FALSE" }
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

/// One thing that is to be written.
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

/// A list of rights, as a set.
fn entries(acl: &[Entry]) -> String {
    let entry = |entry: &Entry| {
        let perms: Vec<String> = entry.perms.to_string().chars().map(|letter| format!("\"{letter}\"")).collect();
        format!("[id |-> {}, perms |-> {{{}}}]", id_of(&entry.id), perms.join(", "))
    };
    format!("{{{}}}", acl.iter().map(entry).collect::<Vec<_>>().join(", "))
}

/// For whom something is: nobody, if there is no such id.
fn id_of(id: &Id) -> String {
    match &*id.scheme {
        "auth" => "\"auth\"".to_owned(),
        _ if !id.is_valid() => "\"nobody\"".to_owned(),
        scheme => string(&format!("{scheme}:{}", id.id)),
    }
}

/// A path: its names, in order. What looks like the number of a sequential node is one.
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

/// The path of a node that will get its number yet.
fn unnumbered(path: &str) -> String {
    let (above, name) = path.rsplit_once('/').unwrap_or_default();
    let mut names: Vec<String> = above.split('/').skip(1).map(name_of).collect();
    names.push(format!("Plain({})", string(name)));
    format!("<<{}>>", names.join(", "))
}

/// So many digits stand behind the name of a sequential node.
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
    fn a_path_is_its_names_and_numbers() {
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
