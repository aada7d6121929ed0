//! Measures a process of the command line.

use super::Cost;
use super::inputs::Inputs;
use anyhow::{Result, ensure};
use std::process::{Command, Stdio};
use wait4::Wait4;

/// A verdict such as a violation is a result too. Status 2 means that the input was refused.
const STATUSES_WITH_RESULT: [i32; 3] = [0, 1, 3];
const REFUSAL: i32 = 2;

/// A line that starts with `!` must be refused.
pub fn measure(inputs: &Inputs, line: &str) -> Result<Cost> {
    let wanted = inputs.command(&inputs.filled(line.trim_start_matches('!')));
    // On Linux, a process starts with the peak memory of its parent, so a small one stands between.
    let mut parent = Command::new(std::env::current_exe()?);
    parent.arg("usage").arg(wanted.get_program()).args(wanted.get_args()).current_dir(&inputs.folder);
    let (status, processor_seconds, peak_bytes): (Option<i32>, _, _) =
        serde_json::from_slice(&parent.output()?.stdout)?;
    let expected = if line.starts_with('!') { &[REFUSAL][..] } else { &STATUSES_WITH_RESULT };
    ensure!(status.is_some_and(|status| expected.contains(&status)), "{wanted:?} has ended with {status:?}");
    Ok(Cost { processor_seconds, peak_bytes, longest_task_milliseconds: None })
}

/// `e2e usage PROGRAM ARGUMENT…`: prints the program's status, processor seconds and peak bytes.
pub fn print_usage() -> Result<()> {
    let mut words = std::env::args_os().skip(2);
    let mut command = Command::new(words.next().unwrap_or_default());
    let ended = command.args(words).stdout(Stdio::null()).stderr(Stdio::null()).spawn()?.wait4()?;
    let seconds = (ended.rusage.utime + ended.rusage.stime).as_secs_f64();
    println!("{}", serde_json::json!([ended.status.code(), seconds, ended.rusage.maxrss]));
    Ok(())
}
