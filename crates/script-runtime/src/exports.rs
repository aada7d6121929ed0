//! The interface of the WebAssembly file. The host writes a text into the buffer, and then names its purpose.

use std::cell::RefCell;

thread_local! {
    static BUFFER: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
    static SOURCE: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Gives the buffer this length, and returns its address.
#[unsafe(no_mangle)]
pub extern "C" fn buffer(length: usize) -> *mut u8 {
    BUFFER.with_borrow_mut(|buffer| {
        buffer.resize(length, 0);
        buffer.as_mut_ptr()
    })
}

/// Takes the buffer as the script.
#[unsafe(no_mangle)]
pub extern "C" fn load() {
    SOURCE.set(String::from_utf8_lossy(&BUFFER.take()).into_owned());
}

/// Replaces the request in the buffer with its answer, and returns the answer's length.
#[unsafe(no_mangle)]
pub extern "C" fn answer() -> usize {
    let answer = SOURCE.with_borrow(|source| crate::answer(source, &String::from_utf8_lossy(&BUFFER.take())));
    let length = answer.len();
    BUFFER.set(answer.into_bytes());
    length
}
