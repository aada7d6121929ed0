//! Selects the size of a test: small by default, larger with `PAXOS_LONG=1`.

pub fn is_long() -> bool {
    std::env::var_os("PAXOS_LONG").is_some()
}

pub fn usual_or_long<T>(usual: T, long: T) -> T {
    if is_long() { long } else { usual }
}

/// `PAXOS_LONG=evidence` selects the size that docs/evidence.md reports, which takes too long for `./dev test long`.
#[allow(dead_code, reason = "the library's tests share this file, and have no such size")]
pub fn usual_long_or_documented<T>(usual: T, long: T, documented: T) -> T {
    let is_documented = std::env::var_os("PAXOS_LONG").is_some_and(|size| size == "evidence");
    if is_documented { documented } else { usual_or_long(usual, long) }
}
