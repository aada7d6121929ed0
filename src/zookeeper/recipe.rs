//! Programs that a client runs by itself: a lock, an election, a barrier and a queue. They follow the recipes in
//! ZooKeeper's documentation. The lock adds fencing, which neither that recipe nor Curator has.
//!
//! `run lock /lock 60 /data` acquires a lock, works for 60 ticks, writes to `/data` and releases the lock. A program
//! runs in the background, so the user can keep entering commands.
//!
//! After a connection loss, a program cannot know whether its znode was created, so it searches for its unique name
//! prefix. The lost request may still take effect later. The program therefore deletes any second znode of its own.
//!
//! When its session expires, a program restarts with a new session. It still retries a write that was in flight, as
//! retrying client libraries do. Fencing makes that retry fail, because each write checks that the lock's znode exists.

use super::{Answer, Read, Request, Says};
use crate::tree::{Acl, Code, Done, Event, Kind, Op, Text, Wish, check_path};

/// The usage line of each recipe.
pub const RECIPES: [&str; 4] =
    ["run lock PATH [TICKS [RESOURCE]]", "run election PATH", "run barrier PATH CLIENTS", "run queue PATH"];

/// The name of the znode that marks a barrier as open.
const READY: &str = "ready";

/// The default time for which a client holds a lock or works inside a barrier.
const WORK_TICKS: u32 = 60;

/// A recipe and its arguments.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Recipe {
    /// Hold a lock for a while, and optionally write to a znode before releasing it.
    Lock {
        /// The parent of the contenders' znodes.
        path: Text,
        /// The duration of the work.
        ticks: u32,
        /// The znode that the lock protects.
        resource: Option<Text>,
    },
    /// Lead while first in the queue and connected, as Curator's `LeaderLatch` does.
    Election {
        /// The parent of the candidates' znodes.
        path: Text,
    },
    /// Enter a double barrier once `count` clients have arrived, and leave it together with them.
    Barrier { path: Text, count: usize },
    /// Consume the children of `path` in sequence order.
    Queue { path: Text },
}

/// The mistakes that affect recipes.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash, Debug)]
pub struct Habits {
    /// Waiting clients watch the whole queue instead of their predecessor.
    pub herd: bool,
    /// The lock holder writes without checking that its lock znode still exists.
    pub unfenced: bool,
}

/// The next action of a program.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Deed {
    /// Send this request.
    Ask(Request),
    /// Work for this number of ticks.
    Work(u32),
    /// Do nothing until the next input, such as a watch event.
    Rest,
    /// The program has finished.
    End,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
enum Stage {
    /// Creating the required persistent znodes. Holds the remaining paths.
    Prepares(Vec<Text>),
    /// Creating the program's own znode.
    Joins,
    /// Checking whether the program's znode was created before the connection was lost.
    Searches,
    /// Listing the children of the recipe's znode.
    Looks,
    /// Checking whether the predecessor still exists, or whether the barrier is open.
    Asks,
    /// Confirming that the barrier is open, without leaving a watch that would fire when it closes.
    Confirms,
    /// Opening the barrier as the last client to arrive.
    Opens,
    /// Waiting for a watch event.
    Rests,
    /// Holding the lock, leading, or working inside the barrier.
    Works,
    /// Writing to the protected znode.
    Writes,
    /// Deleting a duplicate znode that a lost request created.
    Tidies,
    /// Deleting the program's own znode.
    Goes,
    /// Checking that no duplicate znode remains.
    Checks,
    /// Listing the clients that are still inside the barrier.
    SeesOff,
    /// Setting a watch on one of those clients.
    Watches,
    /// Waiting for the watched client to leave.
    Lingers,
    /// Closing the barrier after all clients have left.
    Closes,
    /// Reading the queue's first item, which is at this path.
    Reads(Text),
    /// Deleting the item with this path and data.
    Takes(Text, Text),
    /// Retrying a deletion whose outcome is unknown.
    TakesAgain(Text, Text),
}

/// The state machine of a running recipe.
///
/// Run digests include this type's `Debug` output. Renaming a struct, field or variant that appears in that output
/// breaks existing links.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Program {
    recipe: Recipe,
    habits: Habits,
    /// The unique name prefix of this program's znodes.
    mark: Text,
    /// The full path of the program's own znode.
    own: Option<Text>,
    /// Whether a create request got no reply, so that a duplicate znode may exist.
    may_have_two: bool,
    stage: Stage,
}

impl Recipe {
    /// Parses a line such as `run lock /lock`. Returns `None` if the first word is not `run`.
    ///
    /// # Errors
    /// Returns a usage message if the arguments are invalid.
    pub fn read(line: &str) -> Option<Result<Recipe, String>> {
        let words: Vec<&str> = line.split_whitespace().collect();
        let (first, rest) = words.split_first()?;
        (*first == "run").then(|| Self::of_words(rest))
    }

    fn of_words(words: &[&str]) -> Result<Recipe, String> {
        let (name, arguments) = words.split_first().unwrap_or((&"", &[]));
        let Some(usage) = RECIPES.iter().find(|usage| usage.split(' ').nth(1) == Some(name)) else {
            return Err(RECIPES.join("\n"));
        };
        let wrong = |word: &str, is: &str| format!("\u{201c}{word}\u{201d} is {is}\n{usage}");
        let path = |text: &str| match check_path(text) {
            Ok(()) if text != "/" => Ok(Text::from(text)),
            _ => Err(wrong(text, "no path of a node that it could make")),
        };
        let count = |text: &str| match text.parse::<u32>() {
            Ok(count) if count > 0 => Ok(count),
            _ => Err(wrong(text, "no number from 1 on")),
        };
        Ok(match (*name, arguments) {
            ("lock", [at, rest @ ..]) if rest.len() <= 2 => Recipe::Lock {
                path: path(at)?,
                ticks: rest.first().map_or(Ok(WORK_TICKS), |ticks| count(ticks))?,
                resource: rest.get(1).map(|resource| path(resource)).transpose()?,
            },
            ("election", [at]) => Recipe::Election { path: path(at)? },
            ("barrier", [at, clients]) => Recipe::Barrier { path: path(at)?, count: count(clients)? as usize },
            ("queue", [at]) => Recipe::Queue { path: path(at)? },
            _ => return Err((*usage).to_owned()),
        })
    }

    /// Returns the znode under which the clients coordinate.
    pub fn path(&self) -> &Text {
        match self {
            Recipe::Lock { path, .. }
            | Recipe::Election { path }
            | Recipe::Barrier { path, .. }
            | Recipe::Queue { path } => path,
        }
    }
}

fn create(path: Text, kind: Kind, sequential: bool) -> Request {
    let acl = Acl::open().entries().to_vec();
    Request::Write(Wish::One(Op::Create { path, data: None, acl, kind, sequential }))
}

fn delete(path: Text) -> Request {
    Request::Write(Wish::One(Op::Delete { path, version: -1 }))
}

/// Returns the number of clients that have arrived at a barrier.
fn come(names: &[Text]) -> usize {
    names.iter().filter(|name| &***name != READY).count()
}

/// Returns the sequence number at the end of a name, which orders a queue.
fn number(name: &str) -> &str {
    name.get(name.len().saturating_sub(10)..).unwrap_or(name)
}

impl Program {
    /// Starts a program and returns its first action. `mark` is a znode name prefix that no other program may use.
    pub fn begin(recipe: Recipe, habits: Habits, mark: Text) -> (Self, Deed) {
        let mut needed: Vec<Text> = vec![recipe.path().clone()];
        if let Recipe::Lock { resource, .. } = &recipe {
            needed.extend(resource.clone());
        }
        let mut program = Self { recipe, habits, mark, own: None, may_have_two: false, stage: Stage::Prepares(needed) };
        let first = program.prepare();
        (program, first)
    }

    pub fn recipe(&self) -> &Recipe {
        &self.recipe
    }

    /// Whether this program created the sequential znode `name`.
    fn is_marked(&self, name: &str) -> bool {
        name.strip_prefix(&*self.mark).is_some_and(|rest| rest.starts_with('-'))
    }

    fn is_barrier(&self) -> bool {
        matches!(self.recipe, Recipe::Barrier { .. })
    }

    /// Whether the client believes that it holds the lock, leads, or is inside the barrier.
    pub fn holds(&self) -> bool {
        matches!(self.stage, Stage::Works | Stage::Writes)
    }

    fn turn(&mut self, stage: Stage, request: Request) -> Deed {
        self.stage = stage;
        Deed::Ask(request)
    }

    fn prepare(&mut self) -> Deed {
        let Stage::Prepares(needed) = &self.stage else { return Deed::End };
        match needed.first().cloned() {
            Some(path) => Deed::Ask(create(path, Kind::Persistent, false)),
            None => self.join(),
        }
    }

    fn join(&mut self) -> Deed {
        let path = self.recipe.path();
        match &self.recipe {
            Recipe::Queue { .. } => self.look(),
            Recipe::Barrier { .. } => {
                let own: Text = format!("{path}/{}", self.mark).into();
                self.own = Some(own.clone());
                self.turn(Stage::Joins, create(own, Kind::Ephemeral, false))
            }
            Recipe::Lock { .. } | Recipe::Election { .. } => {
                let own = format!("{path}/{}-", self.mark).into();
                self.turn(Stage::Joins, create(own, Kind::Ephemeral, true))
            }
        }
    }

    /// Checks whether the program can proceed. A barrier watches its `ready` znode. A queue consumer, or a contender
    /// with the herd mistake, watches all children.
    fn look(&mut self) -> Deed {
        match self.recipe {
            Recipe::Barrier { .. } => {
                let path = self.ready();
                self.turn(Stage::Asks, Request::Read(Read::Exists { path, watch: true }))
            }
            Recipe::Queue { .. } => self.list(Stage::Looks, true),
            Recipe::Lock { .. } | Recipe::Election { .. } => self.list(Stage::Looks, self.habits.herd),
        }
    }

    /// Returns the path of the znode that marks the barrier as open. If clients only counted the children, a slow
    /// client could miss the moment when all were present.
    fn ready(&self) -> Text {
        format!("{}/{READY}", self.recipe.path()).into()
    }

    fn enter(&mut self, report: &mut impl FnMut(Says)) -> Deed {
        report(Says::Enters);
        self.stage = Stage::Works;
        Deed::Work(WORK_TICKS)
    }

    fn list(&mut self, stage: Stage, watch: bool) -> Deed {
        let path = self.recipe.path().clone();
        self.turn(stage, Request::Read(Read::Children { path, watch }))
    }

    /// Handles the reply to the program's last request.
    pub fn answered(&mut self, answer: Answer, report: &mut impl FnMut(Says)) -> Deed {
        let error = match &answer {
            Answer::Failed(code) | Answer::Done(Done::Failed(Some(code))) => Some(*code),
            _ => None,
        };
        match error {
            Some(Code::ConnectionLoss) => self.ask_again(),
            // The client restarts the program with a new session.
            Some(Code::SessionExpired) => Deed::Rest,
            _ => self.go_on(answer, error, report),
        }
    }

    /// Retries after a connection loss. Every request is safe to repeat except a sequential create, which would make a
    /// second znode.
    fn ask_again(&mut self) -> Deed {
        match self.stage.clone() {
            Stage::Prepares(_) => self.prepare(),
            Stage::Joins => {
                self.may_have_two = true;
                self.list(Stage::Searches, false)
            }
            Stage::Searches => self.list(Stage::Searches, false),
            Stage::Writes => self.write(),
            Stage::Goes => self.leave(),
            Stage::SeesOff | Stage::Watches => self.list(Stage::SeesOff, false),
            Stage::Checks => self.list(Stage::Checks, false),
            Stage::Takes(path, data) | Stage::TakesAgain(path, data) => self.take(Stage::TakesAgain(path, data)),
            Stage::Looks | Stage::Asks | Stage::Confirms | Stage::Opens | Stage::Tidies | Stage::Reads(_) => {
                self.look()
            }
            Stage::Rests | Stage::Works | Stage::Lingers => Deed::Rest,
            Stage::Closes => Deed::End,
        }
    }

    fn go_on(&mut self, answer: Answer, error: Option<Code>, report: &mut impl FnMut(Says)) -> Deed {
        let stage = self.stage.clone();
        match (stage, answer) {
            (Stage::Prepares(needed), _) if matches!(error, None | Some(Code::NodeExists)) => {
                self.stage = Stage::Prepares(needed[1..].to_vec());
                self.prepare()
            }
            (Stage::Joins, Answer::Done(Done::Created(path))) => self.joined(path, report),
            // The name is unique, so an earlier attempt of this program created the znode.
            (Stage::Joins, _) if error == Some(Code::NodeExists) => self.look(),
            (Stage::Searches, Answer::Children(names, _)) => match names.iter().find(|name| self.is_marked(name)) {
                Some(name) => self.joined(format!("{}/{name}", self.recipe.path()).into(), report),
                None => self.join(),
            },
            (Stage::Looks, Answer::Children(names, _)) => self.looked(names, report),
            (Stage::Asks | Stage::Confirms, Answer::Exists(_)) if self.is_barrier() => self.enter(report),
            (Stage::Asks, _) if error == Some(Code::NoNode) && self.is_barrier() => self.list(Stage::Looks, false),
            (Stage::Opens, _) if matches!(error, None | Some(Code::NodeExists)) => self.enter(report),
            (Stage::Asks, Answer::Exists(_)) => {
                self.stage = Stage::Rests;
                Deed::Rest
            }
            // The znode was deleted in the meantime.
            (Stage::Asks | Stage::Confirms, _) if error == Some(Code::NoNode) => self.look(),
            (Stage::Writes, answer) => self.wrote(&answer, report),
            (Stage::Tidies, _) => self.look(),
            (Stage::Goes, _) if !self.is_barrier() || matches!(error, None | Some(Code::NoNode)) => self.left(report),
            (Stage::Checks, Answer::Children(names, _)) => self.checked(&names, report),
            (Stage::SeesOff, Answer::Children(names, _)) => self.see_off(names, report),
            (Stage::Watches, Answer::Data(..)) => {
                self.stage = Stage::Lingers;
                Deed::Rest
            }
            (Stage::Watches, _) if error == Some(Code::NoNode) => self.list(Stage::SeesOff, false),
            (Stage::Closes, _) => Deed::End,
            (Stage::Reads(path), Answer::Data(data, _)) => self.take(Stage::Takes(path, data.unwrap_or_default())),
            (Stage::Takes(_, data) | Stage::TakesAgain(_, data), Answer::Done(Done::Ok)) => {
                report(Says::Took(data));
                self.look()
            }
            // Either the unanswered first attempt or another client deleted the item.
            (Stage::TakesAgain(_, data), _) if error == Some(Code::NoNode) => {
                report(Says::MayHaveTaken(data));
                self.look()
            }
            // Another client took the item first.
            (Stage::Reads(_) | Stage::Takes(..), _) if error == Some(Code::NoNode) => self.look(),
            _ => {
                report(Says::GivesUp(error.unwrap_or(Code::RuntimeInconsistency)));
                Deed::End
            }
        }
    }

    /// Leaves a double barrier. The lowest node stays to the end: its owner watches the highest node, and all other
    /// clients watch the lowest. So only the last deletion wakes more than one client.
    fn see_off(&mut self, mut names: Vec<Text>, report: &mut impl FnMut(Says)) -> Deed {
        debug_assert!(names.is_sorted(), "all clients must agree on the lowest node");
        names.retain(|name| &**name != READY);
        let (watched, others) = match names.as_slice() {
            [] => {
                report(Says::Leaves);
                return self.turn(Stage::Closes, delete(self.ready()));
            }
            [lowest, .., highest] if *lowest == self.mark => (highest, names.len() - 1),
            _ if names.contains(&self.mark) => return self.leave(),
            [lowest, ..] => (lowest, names.len()),
        };
        report(Says::SeesOff(others));
        let path = format!("{}/{watched}", self.recipe.path()).into();
        self.turn(Stage::Watches, Request::Read(Read::Data { path, watch: true }))
    }

    fn take(&mut self, stage: Stage) -> Deed {
        let (Stage::Takes(path, _) | Stage::TakesAgain(path, _)) = &stage else { return self.look() };
        let delete = delete(path.clone());
        self.turn(stage, delete)
    }

    fn joined(&mut self, own: Text, report: &mut impl FnMut(Says)) -> Deed {
        report(if self.is_barrier() { Says::Comes(own.clone()) } else { Says::Queues(own.clone()) });
        self.own = Some(own);
        self.look()
    }

    fn looked(&mut self, mut names: Vec<Text>, report: &mut impl FnMut(Says)) -> Deed {
        let path = self.recipe.path().clone();
        names.sort_unstable_by(|one, other| number(one).cmp(number(other)));
        match &self.recipe {
            Recipe::Barrier { count, .. } if come(&names) >= *count => {
                let ready = create(self.ready(), Kind::Persistent, false);
                self.turn(Stage::Opens, ready)
            }
            Recipe::Barrier { .. } => {
                report(Says::Counts(come(&names)));
                self.stage = Stage::Rests;
                Deed::Rest
            }
            Recipe::Queue { .. } => match names.first() {
                Some(first) => {
                    let first: Text = format!("{path}/{first}").into();
                    self.turn(Stage::Reads(first.clone()), Request::Read(Read::Data { path: first, watch: false }))
                }
                None => {
                    report(Says::Empty);
                    self.stage = Stage::Rests;
                    Deed::Rest
                }
            },
            Recipe::Lock { .. } | Recipe::Election { .. } => self.found(&path, &names, report),
        }
    }

    /// Acquires the lock or the leadership if the program is first in the queue. Otherwise watches the predecessor, so
    /// that a deletion wakes only one client.
    fn found(&mut self, path: &Text, names: &[Text], report: &mut impl FnMut(Says)) -> Deed {
        let is_own = |name: &Text| self.own.as_deref() == Some(&*format!("{path}/{name}"));
        let Some(place) = names.iter().position(is_own) else { return self.join() };
        if let Some(other) = names.iter().find(|name| self.is_marked(name) && !is_own(name)) {
            let other: Text = format!("{path}/{other}").into();
            report(Says::HasTwo(other.clone()));
            return self.turn(Stage::Tidies, delete(other));
        }
        let Some(before) = place.checked_sub(1).and_then(|before| names.get(before)) else {
            report(Says::Has(path.clone()));
            self.stage = Stage::Works;
            return match &self.recipe {
                Recipe::Lock { ticks, .. } => Deed::Work(*ticks),
                _ => Deed::Rest,
            };
        };
        let before: Text = format!("{path}/{before}").into();
        if self.habits.herd {
            report(Says::WaitsForAny(path.clone()));
            self.stage = Stage::Rests;
            return Deed::Rest;
        }
        report(Says::Waits(before.clone()));
        self.turn(Stage::Asks, Request::Read(Read::Exists { path: before, watch: true }))
    }

    /// Continues the program after its work has finished.
    pub fn worked(&mut self) -> Deed {
        match &self.recipe {
            // The session expired during the work.
            _ if self.stage != Stage::Works => Deed::Rest,
            Recipe::Lock { resource: Some(_), .. } => self.write(),
            Recipe::Barrier { .. } => self.list(Stage::SeesOff, false),
            _ => self.leave(),
        }
    }

    /// Writes to the protected znode. The same transaction checks that the lock's znode still exists.
    fn write(&mut self) -> Deed {
        let (Recipe::Lock { resource: Some(path), .. }, Some(own)) = (&self.recipe, &self.own) else {
            return self.leave();
        };
        let set = Op::SetData { path: path.clone(), data: self.mark.split('.').next().map(Into::into), version: -1 };
        let request = match self.habits.unfenced {
            true => Wish::One(set),
            false => Wish::Multi(vec![Op::Check { path: own.clone(), version: -1 }, set]),
        };
        self.turn(Stage::Writes, Request::Write(request))
    }

    fn wrote(&mut self, answer: &Answer, report: &mut impl FnMut(Says)) -> Deed {
        let Recipe::Lock { resource: Some(path), .. } = &self.recipe else { return Deed::End };
        let failure = match answer {
            // The first operation is the fencing check.
            Answer::Done(Done::Multi(parts)) => match parts.as_slice() {
                [Done::Failed(Some(Code::NoNode)), _] => Some(Says::Fenced(path.clone())),
                [Done::Failed(Some(code)), _] | [_, Done::Failed(Some(code))] => Some(Says::GivesUp(*code)),
                _ => None,
            },
            Answer::Failed(code) | Answer::Done(Done::Failed(Some(code))) => Some(Says::GivesUp(*code)),
            _ => None,
        };
        if let Some(failure) = failure {
            report(failure);
            return Deed::End;
        }
        report(if self.habits.unfenced { Says::WroteUnfenced(path.clone()) } else { Says::Wrote(path.clone()) });
        self.leave()
    }

    fn leave(&mut self) -> Deed {
        let Some(path) = self.own.clone() else { return Deed::End };
        self.turn(Stage::Goes, delete(path))
    }

    fn left(&mut self, report: &mut impl FnMut(Says)) -> Deed {
        if self.is_barrier() {
            return self.list(Stage::SeesOff, false);
        }
        if self.may_have_two {
            return self.list(Stage::Checks, false);
        }
        report(Says::LetsGo(self.recipe.path().clone()));
        Deed::End
    }

    /// Deletes a remaining duplicate znode, if there is one. All earlier requests have completed by now, so no further
    /// duplicate can appear.
    fn checked(&mut self, names: &[Text], report: &mut impl FnMut(Says)) -> Deed {
        self.may_have_two = false;
        let other = names.iter().find(|name| self.is_marked(name));
        let Some(other) = other.map(|name| Text::from(format!("{}/{name}", self.recipe.path()))) else {
            return self.left(report);
        };
        report(Says::HasTwo(other.clone()));
        self.turn(Stage::Goes, delete(other))
    }

    /// Handles a watch event. A waiting program checks again whether it can proceed.
    pub fn notified(&mut self, event: &Event) -> Deed {
        let path = self.recipe.path();
        let concerns = event.path == *path || event.path.starts_with(&format!("{path}/"));
        match self.stage {
            Stage::Rests if concerns && self.is_barrier() => {
                self.turn(Stage::Confirms, Request::Read(Read::Exists { path: self.ready(), watch: false }))
            }
            Stage::Rests if concerns => self.look(),
            Stage::Lingers if concerns => self.list(Stage::SeesOff, false),
            _ => Deed::Rest,
        }
    }

    /// The connection is lost. An elected client stops leading at once, because its session may expire unnoticed. It
    /// checks the queue again once it has reconnected.
    pub(crate) fn suspended(&mut self, report: &mut impl FnMut(Says)) -> Deed {
        match &self.recipe {
            Recipe::Election { path } if self.holds() => {
                report(Says::StepsDown(path.clone()));
                self.look()
            }
            _ => Deed::Rest,
        }
    }

    /// Restarts the program in a new session. A write or a dequeue that was in flight is retried instead.
    pub fn ended(&mut self, report: &mut impl FnMut(Says)) -> Deed {
        report(Says::BeginsAnew);
        match self.stage.clone() {
            Stage::Prepares(_) => self.prepare(),
            Stage::Writes => self.write(),
            Stage::Takes(path, data) | Stage::TakesAgain(path, data) => self.take(Stage::TakesAgain(path, data)),
            _ => {
                (self.own, self.may_have_two) = (None, false);
                self.join()
            }
        }
    }
}
