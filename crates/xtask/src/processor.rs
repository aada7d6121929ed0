//! Measures processor time: user and system time, on all cores.
//!
//! Steps overlap, so each thread keeps an account of its own. The account includes the programs and the threads that
//! it has waited for.

use std::cell::Cell;
use std::io;
use std::process::{Child, ExitStatus};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

thread_local! {
    /// The time of the programs and threads that worked for this thread.
    static DELEGATED: Cell<Duration> = const { Cell::new(Duration::ZERO) };
}

/// Returns this thread's account so far, or `None` on Windows.
pub fn used() -> Option<Duration> {
    Some(system::of_thread()? + DELEGATED.get())
}

/// Adds the time of a program or of another thread to this thread's account.
pub fn add(time: Option<Duration>) {
    DELEGATED.set(DELEGATED.get() + time.unwrap_or_default());
}

/// Waits for a program, and adds its time to this thread's account.
pub fn wait(child: &mut Child) -> io::Result<ExitStatus> {
    let started = Instant::now();
    loop {
        if let Some(status) = collect(|| child.try_wait())? {
            return Ok(status);
        }
        std::thread::sleep((started.elapsed() / 20).clamp(Duration::from_millis(1), Duration::from_millis(50)));
    }
}

/// The system keeps only one sum for all children, which grows when we collect one. So threads collect in turns, and
/// `collect_ended` must not block.
fn collect<T>(collect_ended: impl FnOnce() -> T) -> T {
    static TURN: Mutex<()> = Mutex::new(());
    let _turn = TURN.lock().unwrap_or_else(PoisonError::into_inner);
    let before = system::of_children();
    let result = collect_ended();
    add(system::of_children().zip(before).map(|(after, before)| after.saturating_sub(before)));
    result
}

/// Makes this process inherit the descendants that outlive their parents, as a browser's processes do. Only Linux can.
pub fn adopt_orphans() {
    #[cfg(target_os = "linux")]
    let _ = nix::sys::prctl::set_child_subreaper(true);
}

/// Adds the time of the orphans that have ended. No other thread may be waiting for a program.
pub fn collect_orphans() {
    #[cfg(target_os = "linux")]
    collect(|| {
        use nix::sys::wait::{WaitPidFlag, waitpid};
        while waitpid(None, Some(WaitPidFlag::WNOHANG)).is_ok_and(|status| status.pid().is_some()) {}
    });
}

#[cfg(unix)]
mod system {
    use nix::sys::resource::{UsageWho, getrusage};
    use nix::sys::time::TimeValLike;
    use nix::time::ClockId;
    use std::time::Duration;

    pub fn of_thread() -> Option<Duration> {
        ClockId::CLOCK_THREAD_CPUTIME_ID.now().ok().map(Duration::from)
    }

    pub fn of_children() -> Option<Duration> {
        let usage = getrusage(UsageWho::RUSAGE_CHILDREN).ok()?;
        (usage.user_time() + usage.system_time()).num_microseconds().try_into().ok().map(Duration::from_micros)
    }
}

#[cfg(not(unix))]
mod system {
    pub fn of_thread() -> Option<std::time::Duration> {
        None
    }

    pub use of_thread as of_children;
}

#[cfg(all(test, unix))]
mod tests {
    use super::used;
    use crate::process::{Run, command, in_parallel};
    use std::sync::Barrier;
    use std::time::Duration;

    /// The system ends the loop after about two seconds of processor time, however fast the machine is.
    #[test]
    fn a_program_counts_for_the_thread_that_ran_it_and_for_its_parent() {
        let (ended, most_of_a_second) = (Barrier::new(2), Duration::from_millis(900));
        let accounts = in_parallel(["ulimit -c 0; ulimit -t 2; while :; do :; done", ":"], |script| {
            command("sh -c").arg(script).probe();
            ended.wait();
            Ok(used().unwrap())
        });
        let accounts = accounts.unwrap();
        assert!(accounts[0] > most_of_a_second && accounts[1] < most_of_a_second, "{accounts:?}");
        assert!(used().unwrap() >= accounts[0] + accounts[1]);
    }
}
