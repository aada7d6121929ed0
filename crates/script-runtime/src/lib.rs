//! Runs the handlers of a node that is written in JavaScript.
//!
//! [`answer`] is a pure function of a script and a request. The script sees only its arguments: the realm has no I/O,
//! clock or randomness, its built-in objects are frozen, and every call evaluates the script afresh, unless `reuse.js`
//! can freeze that too.
//!
//! Work is counted, never timed. `limits.rs` counts branches, calls and memory. `meter.js` counts the work within one
//! step: that of built-in functions by the rules of `costs.js`, and that of operators by the hooks of `rewrite.js`.
//!
//! The command line links this crate. A browser loads it as a WebAssembly file of its own, so requests and answers are
//! texts. Tabs separate their fields. *Data* is JSON with sorted keys, plus `undefined`.
//!
//! A request has these fields: the handler's name, the node's id, the number of nodes, the memory, the disk, the sender
//! (0 if there is none), the last argument, `1` if the answer should have source lines, and optionally `1` if the
//! script has a task. For the `onRequest` of a store, the sender is the client's request, as data.
//!
//! A released script without a task must keep running. So there a guess about a slip is only a warning, and `meter.js`
//! allows more work within a step.
//!
//! An answer has one line for each effect, in order. Each starts with a keyword and a source line, or 0. For an
//! effect in a short helper with several callers, that is the caller's line:
//!
//! | keyword | further fields |
//! | --- | --- |
//! | `save` | the saved fields, and the whole disk afterwards |
//! | `send` | the receiver (0 for a broadcast), the type and the message |
//! | `set`, `set-short`, `cancel` | the timer's name |
//! | `decide` | the slot and the value |
//! | `lead` | the term |
//! | `reply` | the client's name, the number of its request, and the result |
//! | `show` | the fields to draw |
//! | `note` | the text, as data |
//! | `memory`, or `no-handler` | the memory afterwards; its source line is that of the handler |
//! | `work` | the work of an unusually heavy call, in units of 10,000 operations |
//! | `excused` | the part of that work which a run's limits should ignore |
//! | `warning` | the column, a keyword for the cause, and a detail as data |
//! | `refused` | the same fields; this is then the only line |

mod decode;
mod encode;
#[cfg(target_arch = "wasm32")]
mod exports;
mod limits;
mod realm;
mod strip;

use realm::Realm;
use std::cell::RefCell;

thread_local! {
    /// The realm of the latest script. Building one takes as long as a hundred calls.
    static REALM: RefCell<Option<Realm>> = const { RefCell::new(None) };
}

/// Calls one handler of `source`.
pub fn answer(source: &str, request: &str) -> String {
    let answer = answer_as_written(source, request);
    if answer.ends_with("\tsyntax\t\"unexpected token in expression: ''\"")
        && let Some(line) = unclosed_line(source)
    {
        return format!("refused\t{line}\t0\tsyntax\t\"\"");
    }
    // Unlike an interrupt, `meter.js` knows its line.
    if let Some(place) = answer.strip_suffix("\toverspent\t\"\"").filter(|it| it.starts_with("refused")) {
        return format!("{place}\tendless-loop\t\"\"");
    }
    // Without a loop to mark, another try would only repeat the slow call.
    if !is_endless_loop(&answer) || with_calls_in_loops(source, 1).lines().eq(source.lines()) {
        return answer;
    }
    // An interrupt at a loop's jump is reported above the loop. With two tries and many calls, that is unlikely.
    let retried = [12, 13].map(|calls| answer_as_written(&with_calls_in_loops(source, calls), request));
    let line = |answer: &String| answer.split('\t').nth(1).and_then(|line| line.parse::<u32>().ok());
    retried.into_iter().filter(|it| is_endless_loop(it)).max_by_key(line).unwrap_or(answer)
}

fn answer_as_written(source: &str, request: &str) -> String {
    let has_task = request.split('\t').nth(8) == Some("1");
    let kept = REALM.take().filter(|realm| realm.holds(source, has_task));
    let realm = match kept.map_or_else(|| Realm::load(source, has_task), Ok) {
        Ok(realm) => realm,
        Err(refusal) => return refusal,
    };
    let answer = realm.answer(request);
    // A refused call may have left garbage or pending jobs behind. Shrinking a run repeats a failed assertion often.
    let is_kept = cause(&answer).is_none_or(|cause| cause == "assertion" && realm.is_clean());
    REALM.set(is_kept.then_some(realm));
    answer
}

/// Guesses the first unindented line whose block is still open when the next function starts, or at the end.
fn unclosed_line(source: &str) -> Option<usize> {
    let (mut depth, mut opened) = (0, None);
    for (number, line) in (1..).zip(source.lines()) {
        if depth > 0 && line.starts_with("function") {
            break;
        }
        opened = if depth <= 0 { Some(number) } else { opened };
        let code = line.split("//").next().unwrap_or_default();
        depth += code.matches(['{', '(']).count() as isize - code.matches(['}', ')']).count() as isize;
    }
    opened.filter(|_| depth > 0)
}

fn cause(answer: &str) -> Option<&str> {
    answer.strip_prefix("refused\t")?.split('\t').nth(2)
}

fn is_endless_loop(answer: &str) -> bool {
    cause(answer) == Some("endless-loop")
}

/// Adds calls to the condition of each loop, because QuickJS knows the line of an interrupt only at a call.
fn with_calls_in_loops(source: &str, count: usize) -> String {
    let calls = "Array(), ".repeat(count);
    let marked = source.lines().map(|line| {
        let line = line.replace("while (", "while(").replace("while(", &format!("while({calls}"));
        let Some(start) = line.find("for (").or_else(|| line.find("for(")) else { return line };
        match line[start..].splitn(3, ';').collect::<Vec<_>>()[..] {
            [first, condition, rest] if !first.contains(" of ") && !first.contains(" in ") => {
                let condition = if condition.trim().is_empty() { "true" } else { condition };
                format!("{}{first}; {calls}{condition};{rest}", &line[..start])
            }
            _ => line,
        }
    });
    marked.collect::<Vec<_>>().join("\n")
}
