//! Progress messages.

use anyhow::Result;
use std::time::Instant;

pub fn heading(text: &str) {
    eprintln!("\n==> {text}");
}

pub fn note(text: &str) {
    eprintln!("    {text}");
}

/// Announces `work` with its usual time on two cores, runs it, and prints the time it took.
pub fn timed<T>(name: &str, usual_seconds: u64, work: impl FnOnce() -> Result<T>) -> Result<T> {
    heading(&format!("{name} (about {})", duration(usual_seconds)));
    let started = Instant::now();
    let result = work()?;
    note(&format!("took {}", duration(started.elapsed().as_secs())));
    Ok(result)
}

pub fn duration(seconds: u64) -> String {
    match seconds {
        1 => "1 second".to_owned(),
        0..100 => format!("{seconds} seconds"),
        _ => format!("{} minutes", (seconds + 30) / 60),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn long_durations_are_rounded_to_minutes() {
        assert_eq!([5, 99, 100, 240].map(super::duration), ["5 seconds", "99 seconds", "2 minutes", "4 minutes"]);
    }
}
