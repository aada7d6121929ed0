//! Progress messages, and the times in them. The only time that is ever announced is the last one on this machine.

use crate::{files, install, processor};
use anyhow::Result;
use std::fmt;
use std::path::PathBuf;
use std::time::{Duration, Instant};

pub fn heading(text: &str) {
    eprintln!("\n==> {text}");
}

pub fn note(text: &str) {
    eprintln!("    {text}");
}

#[derive(Clone, Copy, Default)]
pub struct Times {
    pub clock: Duration,
    pub processor: Option<Duration>,
}

impl fmt::Display for Times {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} on the clock", minutes(self.clock))?;
        self.processor.map_or(Ok(()), |time| write!(f, ", {} of processor time", minutes(time)))
    }
}

/// Formats a time as minutes and seconds.
pub fn minutes(time: Duration) -> String {
    let seconds = (time + Duration::from_millis(500)).as_secs();
    format!("{}:{:02}", seconds / 60, seconds % 60)
}

pub fn measure<T>(work: impl FnOnce() -> T) -> (T, Times) {
    let (started, before) = (Instant::now(), processor::used());
    let result = work();
    let processor = processor::used().zip(before).map(|(after, before)| after.saturating_sub(before));
    (result, Times { clock: started.elapsed(), processor })
}

/// Announces `work`, runs it, and prints its times. Work of different sizes needs different names.
pub fn timed<T>(name: &str, work: impl FnOnce() -> Result<T>) -> Result<T> {
    announce(name);
    let (result, times) = measure(work);
    note(&format!("{name}: {times}"));
    result.inspect(|_| remember(name, times))
}

/// Runs a step of a larger work without an announcement, and prints its times.
pub fn step<T>(name: &str, work: impl FnOnce() -> Result<T>) -> Result<T> {
    let (result, times) = measure(work);
    result.inspect(|_| note(&format!("{name}: {times}")))
}

pub fn announce(name: &str) {
    let last = record(name).and_then(files::read_text).map(|times| format!(" (last time: {times})"));
    heading(&format!("{name}{}", last.unwrap_or_default()));
}

/// Keeps the times for the next announcement. A cache that cannot be written is no reason to fail.
pub fn remember(name: &str, times: Times) {
    let _ = record(name).and_then(|file| files::write(file, times.to_string()));
}

fn record(name: &str) -> Result<PathBuf> {
    let folder = install::cache()?.join("times");
    files::create_folder(&folder)?;
    Ok(folder.join(format!("{:08x}", files::fingerprint(name.as_bytes()))))
}

#[cfg(test)]
mod tests {
    use super::{Duration, Times};

    #[test]
    fn times_are_rounded_to_seconds_and_an_unknown_one_is_left_out() {
        let (clock, processor) = (Duration::from_millis(59_600), Some(Duration::from_secs(4_505)));
        assert_eq!(Times { clock, processor }.to_string(), "1:00 on the clock, 75:05 of processor time");
        assert_eq!(Times { clock, processor: None }.to_string(), "1:00 on the clock");
    }
}
