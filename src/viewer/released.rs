//! The released forms of [`receive`](super::receive). The viewer does not use them.

use super::worker;

/// Reads the listed files, or the example. Returns the reason in each language if that fails.
pub fn open(list: Option<&str>) -> Vec<String> {
    let parse = |list: &str| -> (Vec<(String, u64)>, _) {
        let unanswered = |_| serde_json::from_str(list).map(|files| (files, None));
        serde_json::from_str(list).or_else(unanswered).expect("a list of files")
    };
    let (files, answers) = list.map(parse).unzip();
    worker::read(files.as_deref(), answers.flatten()).err().unwrap_or_default()
}

/// Answers a question. Both are JSON.
pub fn answer(question: &str) -> String {
    worker::ask(serde_json::from_str(question).expect("a question"))
}
