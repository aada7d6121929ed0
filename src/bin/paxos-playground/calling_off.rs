//! Ctrl-C handling. The first press stops the work and prints partial results. The second exits immediately.

use std::process;
use std::sync::Once;
use std::sync::atomic::{AtomicBool, Ordering};

/// The exit status after Ctrl-C. By shell convention, it is 128 + SIGINT.
pub const CALLED_OFF: u8 = 130;

static IS_CALLED_OFF: AtomicBool = AtomicBool::new(false);
static LISTENING: Once = Once::new();

/// Installs the handler behind [`is_called_off`].
pub fn listen() {
    // If that fails, Ctrl-C keeps its default effect and ends the process.
    LISTENING.call_once(|| drop(ctrlc::set_handler(call_off)));
}

fn call_off() {
    if IS_CALLED_OFF.swap(true, Ordering::Relaxed) {
        process::exit(CALLED_OFF.into());
    }
}

/// Whether the user has pressed Ctrl-C.
pub fn is_called_off() -> bool {
    IS_CALLED_OFF.load(Ordering::Relaxed)
}
