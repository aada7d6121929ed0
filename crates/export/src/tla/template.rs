//! A line-based template language. A line that starts with [`DIRECTIVE_PREFIX`] is a directive and is not copied to the
//! output.
//!
//! | directive | effect |
//! | --- | --- |
//! | `if no-raise !lose-vote` | Includes the next lines if all conditions hold. `!` negates a condition. |
//! | `else if …`, `else` | Includes the next lines if no earlier branch was taken and the conditions hold. |
//! | `end` | Ends the innermost `if`. |
//! | `insert title` | Inserts generated text. |

/// The prefix of a directive. TLA+ treats it as a comment.
const DIRECTIVE_PREFIX: &str = "\\*: ";

/// The state of an open `if` block.
struct Conditional {
    /// Whether any branch has been taken.
    branch_taken: bool,
    /// Whether the current branch is included in the output.
    writes: bool,
}

impl Conditional {
    /// Starts an `else` or `else if` branch.
    fn next_branch(&mut self, holds: bool) {
        self.writes = holds && !self.branch_taken;
        self.branch_taken |= holds;
    }
}

/// Expands a template. `holds` evaluates a condition, and `insert` returns the text for an `insert` directive.
pub(super) fn fill(template: &str, holds: impl Fn(&str) -> bool, insert: impl Fn(&str) -> String) -> String {
    let all_hold = |condition: &str| {
        condition.split(' ').all(|word| match word.strip_prefix('!') {
            Some(word) => !holds(word),
            None => holds(word),
        })
    };
    let (mut open_blocks, mut text): (Vec<Conditional>, String) = (Vec::new(), String::new());
    for line in template.lines() {
        let directive = line.strip_prefix(DIRECTIVE_PREFIX);
        if let Some(condition) = directive.and_then(|directive| directive.strip_prefix("if ")) {
            let holds = all_hold(condition);
            open_blocks.push(Conditional { branch_taken: holds, writes: holds });
        } else if let (Some(directive), Some(block)) =
            (directive.filter(|directive| directive.starts_with("else")), open_blocks.last_mut())
        {
            block.next_branch(directive.strip_prefix("else if ").is_none_or(all_hold));
        } else if directive == Some("end") {
            open_blocks.pop();
        } else if open_blocks.iter().all(|block| block.writes) {
            match directive.and_then(|directive| directive.strip_prefix("insert ")) {
                Some(word) => text += &insert(word),
                None => text = text + line + "\n",
            }
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEMPLATE: &str = "\
first
\\*: if a
a
\\*: if b
a and b
\\*: else
a alone
\\*: end
\\*: else if b !c
b without c
\\*: else
neither
\\*: end
\\*: insert last
";

    #[test]
    fn lines_are_written_where_their_condition_holds() {
        let cases = [
            ("", "neither\n"),
            ("a", "a\na alone\n"),
            ("ab", "a\na and b\n"),
            ("b", "b without c\n"),
            ("bc", "neither\n"),
            ("abc", "a\na and b\n"),
        ];
        for (on, expected) in cases {
            let filled = fill(TEMPLATE, |word| on.contains(word), |word| format!("the {word}\n"));
            assert_eq!(filled, format!("first\n{expected}the last\n"), "with “{on}”");
        }
    }
}
