//! The procedure of `docs/guides/rescue.md`, for programs that read `steps` and `way_back`. A test compares the two.
//!
//! It is the same for all files, because files do not show what running servers and their clients hold. None of its
//! commands deletes or overwrites a file.

use super::{Action, Instruction, Recipe};

/// The server does not read a line feed. It then resets the connection, which can cost the answer.
const ASK: &str = r#"printf srvr | nc "$HOST" "$PORT""#;

const CREATE_FOLDERS: &str = r#"(cd "${DATA:?}" && mkdir -p version-2) && (cd "${LOGS:?}" && mkdir -p version-2)"#;

/// ZooKeeper logs even a failed request, and writes a snapshot after at most `snapCount` of them. The first snapshot
/// may still depend on the end of a lost log, so this causes two.
const SAVE_TREE: &str = r#"yes 'delete /no/such/znode' | head -n $((2 * ${SNAP_COUNT:-100000} + 10)) |
  zkCli.sh -server "$HOST:$PORT" 2>&1 | grep -c 'does not exist'"#;

/// The first `mkdir` fails rather than let an older backup be overwritten.
const BACK_UP: &str = r#"mkdir "${BACKUP:?}" "$BACKUP/data" "$BACKUP/datalog" &&
(cd "${DATA:?}" && mkdir -p version-2 && cp -RLp version-2* $(ls myid 2>/dev/null) "$BACKUP/data") &&
{ [ "${LOGS:?}" -ef "$DATA" ] || (cd "$LOGS" && mkdir -p version-2 && cp -RLp version-2* "$BACKUP/datalog"); } &&
(cd "$BACKUP" && find data datalog -type f -exec cksum {} + | LC_ALL=C sort > checksums)"#;

const READ: &str = "paxos-playground data servers --check";

/// If `version-2` is a link, its target moves, so the data stays on its disk.
const DEFINE_SET_ASIDE: &str = r#"aside() (
  cd "$1" && mkdir -p version-2 && dir=$(cd version-2 && pwd -P) &&
  mv "$dir" "$(mktemp -d "${dir%/*}/set-aside-XXXXXX")" && mkdir "$dir"
)
set_aside() { aside "${DATA:?}" && { [ "${LOGS:?}" -ef "$DATA" ] || aside "$LOGS"; }; }"#;

const WRITE_REPAIRED: &str = "paxos-playground data servers --repair repaired";

const INSTALL: &str =
    r#"ls "${REPAIRED:?}"/version-2/snapshot.* && set_aside && cp "$REPAIRED"/version-2/* "$DATA/version-2""#;

const GO_BACK: &str = r#"(cd "${BACKUP:?}" && find data datalog -type f -exec cksum {} + | LC_ALL=C sort | cmp - checksums) &&
{ [ ! -e "$BACKUP/data/myid" ] && [ ! -e "$DATA/myid" ] || cmp "$BACKUP/data/myid" "$DATA/myid"; } &&
ls -d "$BACKUP/data/version-2" && { [ "${LOGS:?}" -ef "$DATA" ] || ls -d "$BACKUP/datalog/version-2"; } &&
set_aside &&
cp -Rp "$BACKUP/data/version-2/." "$DATA/version-2" &&
{ [ "$LOGS" -ef "$DATA" ] || cp -Rp "$BACKUP/datalog/version-2/." "$LOGS/version-2"; }"#;

fn step(action: Action, command: &str) -> Instruction {
    Instruction { command: Some(command.to_owned()), ..action.into() }
}

fn step_with_set_aside(action: Action, command: &str) -> Instruction {
    step(action, &format!("{DEFINE_SET_ASIDE}\n{command}"))
}

fn everywhere(step: impl Into<Instruction>) -> Instruction {
    Instruction { on_every_server: true, ..step.into() }
}

pub(super) fn steps() -> Vec<Instruction> {
    let opening = [
        everywhere(step(Action::Ask, ASK)),
        everywhere(step(Action::CreateFolders, CREATE_FOLDERS)),
        step(Action::SaveTree, SAVE_TREE),
        everywhere(step(Action::BackUp, BACK_UP)),
        step(Action::Choose, READ),
    ];
    let rejoin =
        [Action::Stop.into(), step_with_set_aside(Action::Empty, "set_aside"), Action::Start { after: None }.into()];
    let restore = [
        Action::StopClients.into(),
        everywhere(Action::StopAll),
        everywhere(step(Action::BackUp, BACK_UP)),
        step(Action::WriteRepaired, WRITE_REPAIRED),
        everywhere(Action::Distribute),
        everywhere(step_with_set_aside(Action::Install, INSTALL)),
        everywhere(Action::StartServers { servers: Vec::new() }),
    ];
    let within = |recipe| move |step| Instruction { recipe: Some(recipe), ..step };
    (opening.into_iter())
        .chain(rejoin.map(within(Recipe::Rejoin)))
        .chain(restore.map(within(Recipe::Restore)))
        .chain([Action::RestartClients.into()])
        .collect()
}

pub(super) fn way_back() -> Vec<Instruction> {
    vec![everywhere(step_with_set_aside(Action::Restore, GO_BACK)), Action::RestartClients.into()]
}
