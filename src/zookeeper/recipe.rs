//! Programs that a client runs by itself: a lock, an election, a barrier, and a queue. They follow the recipes of
//! ZooKeeper's documentation. The lock adds fencing, which neither that recipe nor Curator has.
//!
//! `run lock /lock 60 /data` queues for a lock, works for 60 ticks, writes what came of that, and lets go. Whoever typed the line goes on as before: a program asks beside.
//!
//! A program that loses its connection looks whether what it asked for was done, where that matters: the name of a node that it makes says whose it is. What was under way may still be done
//! later: a second node of its own it deletes, wherever it finds one. When its session is over it begins anew with another. Only a write that was under way is asked for again, as libraries do
//! that retry: what stops it is that each write names the node by which it holds the lock.

use super::{Answer, Read, Request, Says};
use crate::tree::{Acl, Code, Done, Event, Kind, Op, Text, Wish, check_path};

/// How to run one, for each.
pub const RECIPES: [&str; 4] =
    ["run lock PATH [TICKS [RESOURCE]]", "run election PATH", "run barrier PATH CLIENTS", "run queue PATH"];

/// The node of a barrier that is open.
const READY: &str = "ready";

/// For so long a lock is held, if nothing is said.
const WORK_TICKS: u32 = 60;

/// What a program is to do.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Recipe {
    /// Hold a lock for a while, and write to a node meanwhile.
    Lock {
        /// Where the queue is.
        path: Text,
        /// How long the work takes.
        ticks: u32,
        /// The node to write to, if there is one.
        resource: Option<Text>,
    },
    /// Lead while first in the queue and connected, as Curator's `LeaderLatch` does.
    Election {
        /// Where the queue is.
        path: Text,
    },
    /// Wait until so many have come; and leave when all do.
    Barrier {
        /// Where they meet.
        path: Text,
        /// How many.
        count: usize,
    },
    /// Take what others put there, one thing after the other.
    Queue {
        /// Where.
        path: Text,
    },
}

/// The switches of the bug lab that change a program.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash, Debug)]
pub struct Habits {
    /// Who waits watches the whole queue.
    pub herd: bool,
    /// Who writes does not name the lock by which it may.
    pub unfenced: bool,
}

/// What a program does next.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Deed {
    /// It asks for this.
    Ask(Request),
    /// It works for so long.
    Work(u32),
    /// It waits for what it watches.
    Rest,
    /// It is over.
    End,
}

/// Where it stands.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
enum Stage {
    /// It makes the nodes that have to be there: these are left.
    Prepares(Vec<Text>),
    /// It makes its own.
    Joins,
    /// It does not know whether that was made, and looks.
    Searches,
    /// It looks who is there.
    Looks,
    /// It asks whether the node before its own is there still; at a barrier, whether that is open.
    Asks,
    /// It checks that the barrier is open, and leaves no watch that would fire when the barrier closes.
    Confirms,
    /// It opens the barrier, being the last to come.
    Opens,
    /// It waits for what it watches.
    Rests,
    /// It holds the lock, or is behind the barrier.
    Works,
    /// It writes.
    Writes,
    /// It deletes another node of its own, which it knew nothing of.
    Tidies,
    /// It deletes its own node.
    Goes,
    /// It looks whether that was the only one.
    Checks,
    /// It lists the clients that are still at the barrier.
    SeesOff,
    /// It sets a watch on one of those clients.
    Watches,
    /// It waits for that client to leave.
    Lingers,
    /// It closes the barrier behind them.
    Closes,
    /// It reads the first thing of a queue.
    Reads(Text),
    /// It takes it.
    Takes(Text, Text),
    /// It does not know whether it has, and tries once more.
    TakesAgain(Text, Text),
}

/// A program under way.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Program {
    recipe: Recipe,
    habits: Habits,
    /// With what the names of its own nodes begin: nobody else's do.
    mark: Text,
    /// Its own node, by its whole path.
    own: Option<Text>,
    /// It never heard what came of one that it asked for.
    may_have_two: bool,
    stage: Stage,
}

impl Recipe {
    /// Reads `run lock /lock`; nothing, if the line is none of these.
    ///
    /// # Errors
    /// How it is used.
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

    /// Where its clients meet.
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

/// How many have come to a barrier.
fn come(names: &[Text]) -> usize {
    names.iter().filter(|name| &***name != READY).count()
}

/// What a queue goes by: the number that the server has put behind the name.
fn number(name: &str) -> &str {
    name.get(name.len().saturating_sub(10)..).unwrap_or(name)
}

impl Program {
    /// Begins a program. `mark`: whose it is, as no other program's is called.
    pub fn begin(recipe: Recipe, habits: Habits, mark: Text) -> (Self, Deed) {
        let mut needed: Vec<Text> = vec![recipe.path().clone()];
        if let Recipe::Lock { resource, .. } = &recipe {
            needed.extend(resource.clone());
        }
        let mut program = Self { recipe, habits, mark, own: None, may_have_two: false, stage: Stage::Prepares(needed) };
        let first = program.prepare();
        (program, first)
    }

    /// What it is to do.
    pub fn recipe(&self) -> &Recipe {
        &self.recipe
    }

    /// Is a node of the queue its own?
    fn is_marked(&self, name: &str) -> bool {
        name.strip_prefix(&*self.mark).is_some_and(|rest| rest.starts_with('-'))
    }

    fn is_barrier(&self) -> bool {
        matches!(self.recipe, Recipe::Barrier { .. })
    }

    /// Does it hold a lock, or lead?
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

    /// Whoever waits for a queue as a whole is told of each change in it; at a barrier, that it is open.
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

    /// The node that says that a barrier is open. (Were that said by how many there are, who is slow could miss it.)
    fn ready(&self) -> Text {
        format!("{}/{READY}", self.recipe.path()).into()
    }

    fn enter(&mut self, says: &mut impl FnMut(Says)) -> Deed {
        says(Says::Enters);
        self.stage = Stage::Works;
        Deed::Work(WORK_TICKS)
    }

    fn list(&mut self, stage: Stage, watch: bool) -> Deed {
        let path = self.recipe.path().clone();
        self.turn(stage, Request::Read(Read::Children { path, watch }))
    }

    /// What it asked for has an answer.
    pub fn answered(&mut self, answer: Answer, says: &mut impl FnMut(Says)) -> Deed {
        let error = match &answer {
            Answer::Failed(code) | Answer::Done(Done::Failed(Some(code))) => Some(*code),
            _ => None,
        };
        match error {
            Some(Code::ConnectionLoss) => self.ask_again(),
            // What becomes of it then `ended` says.
            Some(Code::SessionExpired) => Deed::Rest,
            _ => self.go_on(answer, error, says),
        }
    }

    /// What it asked for was lost, or its answer. All but one thing can be asked for again: a node with a number would be made twice.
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

    fn go_on(&mut self, answer: Answer, error: Option<Code>, says: &mut impl FnMut(Says)) -> Deed {
        let stage = self.stage.clone();
        match (stage, answer) {
            (Stage::Prepares(needed), _) if matches!(error, None | Some(Code::NodeExists)) => {
                self.stage = Stage::Prepares(needed[1..].to_vec());
                self.prepare()
            }
            (Stage::Joins, Answer::Done(Done::Created(path))) => self.joined(path, says),
            // (By its own name, which nobody else uses.)
            (Stage::Joins, _) if error == Some(Code::NodeExists) => self.look(),
            (Stage::Searches, Answer::Children(names, _)) => match names.iter().find(|name| self.is_marked(name)) {
                Some(name) => self.joined(format!("{}/{name}", self.recipe.path()).into(), says),
                None => self.join(),
            },
            (Stage::Looks, Answer::Children(names, _)) => self.looked(names, says),
            (Stage::Asks | Stage::Confirms, Answer::Exists(_)) if self.is_barrier() => self.enter(says),
            (Stage::Asks, _) if error == Some(Code::NoNode) && self.is_barrier() => self.list(Stage::Looks, false),
            (Stage::Opens, _) if matches!(error, None | Some(Code::NodeExists)) => self.enter(says),
            (Stage::Asks, Answer::Exists(_)) => {
                self.stage = Stage::Rests;
                Deed::Rest
            }
            // It has gone in between.
            (Stage::Asks | Stage::Confirms, _) if error == Some(Code::NoNode) => self.look(),
            (Stage::Writes, answer) => self.wrote(&answer, says),
            (Stage::Tidies, _) => self.look(),
            (Stage::Goes, _) if !self.is_barrier() || matches!(error, None | Some(Code::NoNode)) => self.left(says),
            (Stage::Checks, Answer::Children(names, _)) => self.checked(&names, says),
            (Stage::SeesOff, Answer::Children(names, _)) => self.see_off(names, says),
            (Stage::Watches, Answer::Data(..)) => {
                self.stage = Stage::Lingers;
                Deed::Rest
            }
            (Stage::Watches, _) if error == Some(Code::NoNode) => self.list(Stage::SeesOff, false),
            (Stage::Closes, _) => Deed::End,
            (Stage::Reads(path), Answer::Data(data, _)) => self.take(Stage::Takes(path, data.unwrap_or_default())),
            (Stage::Takes(_, data) | Stage::TakesAgain(_, data), Answer::Done(Done::Ok)) => {
                says(Says::Took(data));
                self.look()
            }
            // By itself, when it heard nothing of that; or by another.
            (Stage::TakesAgain(_, data), _) if error == Some(Code::NoNode) => {
                says(Says::MayHaveTaken(data));
                self.look()
            }
            // Another was quicker.
            (Stage::Reads(_) | Stage::Takes(..), _) if error == Some(Code::NoNode) => self.look(),
            _ => {
                says(Says::GivesUp(error.unwrap_or(Code::RuntimeInconsistency)));
                Deed::End
            }
        }
    }

    /// Leaves a double barrier. The lowest node stays to the end: its owner watches the highest node, and all other
    /// clients watch the lowest. So only the last deletion wakes more than one client.
    fn see_off(&mut self, mut names: Vec<Text>, says: &mut impl FnMut(Says)) -> Deed {
        debug_assert!(names.is_sorted(), "all clients must agree on the lowest node");
        names.retain(|name| &**name != READY);
        let (watched, others) = match names.as_slice() {
            [] => {
                says(Says::Leaves);
                return self.turn(Stage::Closes, delete(self.ready()));
            }
            [lowest, .., highest] if *lowest == self.mark => (highest, names.len() - 1),
            _ if names.contains(&self.mark) => return self.leave(),
            [lowest, ..] => (lowest, names.len()),
        };
        says(Says::SeesOff(others));
        let path = format!("{}/{watched}", self.recipe.path()).into();
        self.turn(Stage::Watches, Request::Read(Read::Data { path, watch: true }))
    }

    fn take(&mut self, stage: Stage) -> Deed {
        let (Stage::Takes(path, _) | Stage::TakesAgain(path, _)) = &stage else { return self.look() };
        let delete = delete(path.clone());
        self.turn(stage, delete)
    }

    fn joined(&mut self, own: Text, says: &mut impl FnMut(Says)) -> Deed {
        says(if self.is_barrier() { Says::Comes(own.clone()) } else { Says::Queues(own.clone()) });
        self.own = Some(own);
        self.look()
    }

    fn looked(&mut self, mut names: Vec<Text>, says: &mut impl FnMut(Says)) -> Deed {
        let path = self.recipe.path().clone();
        names.sort_unstable_by(|one, other| number(one).cmp(number(other)));
        match &self.recipe {
            Recipe::Barrier { count, .. } if come(&names) >= *count => {
                let ready = create(self.ready(), Kind::Persistent, false);
                self.turn(Stage::Opens, ready)
            }
            Recipe::Barrier { .. } => {
                says(Says::Counts(come(&names)));
                self.stage = Stage::Rests;
                Deed::Rest
            }
            Recipe::Queue { .. } => match names.first() {
                Some(first) => {
                    let first: Text = format!("{path}/{first}").into();
                    self.turn(Stage::Reads(first.clone()), Request::Read(Read::Data { path: first, watch: false }))
                }
                None => {
                    says(Says::Empty);
                    self.stage = Stage::Rests;
                    Deed::Rest
                }
            },
            Recipe::Lock { .. } | Recipe::Election { .. } => self.found(&path, &names, says),
        }
    }

    /// Who is first in the queue has it. Everybody else watches the one before, so that one is woken at a time.
    fn found(&mut self, path: &Text, names: &[Text], says: &mut impl FnMut(Says)) -> Deed {
        let is_own = |name: &Text| self.own.as_deref() == Some(&*format!("{path}/{name}"));
        let Some(place) = names.iter().position(is_own) else { return self.join() };
        if let Some(other) = names.iter().find(|name| self.is_marked(name) && !is_own(name)) {
            let other: Text = format!("{path}/{other}").into();
            says(Says::HasTwo(other.clone()));
            return self.turn(Stage::Tidies, delete(other));
        }
        let Some(before) = place.checked_sub(1).and_then(|before| names.get(before)) else {
            says(Says::Has(path.clone()));
            self.stage = Stage::Works;
            return match &self.recipe {
                Recipe::Lock { ticks, .. } => Deed::Work(*ticks),
                _ => Deed::Rest,
            };
        };
        let before: Text = format!("{path}/{before}").into();
        if self.habits.herd {
            says(Says::WaitsForAny(path.clone()));
            self.stage = Stage::Rests;
            return Deed::Rest;
        }
        says(Says::Waits(before.clone()));
        self.turn(Stage::Asks, Request::Read(Read::Exists { path: before, watch: true }))
    }

    /// Its work is done.
    pub fn worked(&mut self) -> Deed {
        match &self.recipe {
            // Its session ended meanwhile.
            _ if self.stage != Stage::Works => Deed::Rest,
            Recipe::Lock { resource: Some(_), .. } => self.write(),
            Recipe::Barrier { .. } => self.list(Stage::SeesOff, false),
            _ => self.leave(),
        }
    }

    /// What came of its work is written. The node by which it has the lock has to be there still: that is one transaction.
    fn write(&mut self) -> Deed {
        let (Recipe::Lock { resource: Some(path), .. }, Some(own)) = (&self.recipe, &self.own) else {
            return self.leave();
        };
        let set = Op::SetData { path: path.clone(), data: self.mark.split('.').next().map(Into::into), version: -1 };
        let wish = match self.habits.unfenced {
            true => Wish::One(set),
            false => Wish::Multi(vec![Op::Check { path: own.clone(), version: -1 }, set]),
        };
        self.turn(Stage::Writes, Request::Write(wish))
    }

    fn wrote(&mut self, answer: &Answer, says: &mut impl FnMut(Says)) -> Deed {
        let Recipe::Lock { resource: Some(path), .. } = &self.recipe else { return Deed::End };
        let failure = match answer {
            // The first part is the fence.
            Answer::Done(Done::Multi(parts)) => match parts.as_slice() {
                [Done::Failed(Some(Code::NoNode)), _] => Some(Says::Fenced(path.clone())),
                [Done::Failed(Some(code)), _] | [_, Done::Failed(Some(code))] => Some(Says::GivesUp(*code)),
                _ => None,
            },
            Answer::Failed(code) | Answer::Done(Done::Failed(Some(code))) => Some(Says::GivesUp(*code)),
            _ => None,
        };
        if let Some(failure) = failure {
            says(failure);
            return Deed::End;
        }
        says(if self.habits.unfenced { Says::WroteUnfenced(path.clone()) } else { Says::Wrote(path.clone()) });
        self.leave()
    }

    fn leave(&mut self) -> Deed {
        let Some(path) = self.own.clone() else { return Deed::End };
        self.turn(Stage::Goes, delete(path))
    }

    fn left(&mut self, says: &mut impl FnMut(Says)) -> Deed {
        if self.is_barrier() {
            return self.list(Stage::SeesOff, false);
        }
        if self.may_have_two {
            return self.list(Stage::Checks, false);
        }
        says(Says::LetsGo(self.recipe.path().clone()));
        Deed::End
    }

    /// All that was asked for before its node was deleted is done by now: what is not in the queue never will be.
    fn checked(&mut self, names: &[Text], says: &mut impl FnMut(Says)) -> Deed {
        self.may_have_two = false;
        let other = names.iter().find(|name| self.is_marked(name));
        let Some(other) = other.map(|name| Text::from(format!("{}/{name}", self.recipe.path()))) else {
            return self.left(says);
        };
        says(Says::HasTwo(other.clone()));
        self.turn(Stage::Goes, delete(other))
    }

    /// It is told of something that is watched: it looks again, if it waited.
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
    pub(crate) fn suspended(&mut self, says: &mut impl FnMut(Says)) -> Deed {
        match &self.recipe {
            Recipe::Election { path } if self.holds() => {
                says(Says::StepsDown(path.clone()));
                self.look()
            }
            _ => Deed::Rest,
        }
    }

    /// Its session is over, and a new one begins. It queues again, but what it was about to write or to take it still tries.
    pub fn ended(&mut self, says: &mut impl FnMut(Says)) -> Deed {
        says(Says::BeginsAnew);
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
