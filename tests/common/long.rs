//! Selects the size of a test: small by default, full with `PAXOS_LONG=1`.

pub fn is_long() -> bool {
    std::env::var_os("PAXOS_LONG").is_some()
}

pub fn usual_or_long<T>(usual: T, long: T) -> T {
    if is_long() { long } else { usual }
}
