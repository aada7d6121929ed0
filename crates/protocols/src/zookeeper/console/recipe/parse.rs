//! Parses the `run` lines that start a recipe.

use super::{RECIPES, Recipe, WORK_TICKS};
use crate::zookeeper::tree::{Text, check_path};

impl Recipe {
    /// Parses a line such as `run lock /lock`. Returns `None` if the first word is not `run`.
    ///
    /// # Errors
    /// Returns a usage message if the arguments are invalid.
    pub fn read(line: &str) -> Option<Result<Recipe, String>> {
        let words: Vec<&str> = line.split_whitespace().collect();
        let (first, rest) = words.split_first()?;
        (*first == "run").then(|| Self::of_words(rest))
    }

    fn of_words(words: &[&str]) -> Result<Recipe, String> {
        let (name, arguments) = words.split_first().unwrap_or((&"", &[]));
        let Some(usage) = RECIPES.iter().find(|usage| usage.split(' ').nth(1) == Some(name)) else {
            return Err(RECIPES.join("\n"));
        };
        let wrong = |word: &str, is: &str| format!("\u{201c}{word}\u{201d} is {is}\n{usage}");
        let path = |text: &str| match check_path(text) {
            Ok(()) if text != "/" => Ok(Text::from(text)),
            _ => Err(wrong(text, "no path of a node that it could make")),
        };
        let count = |text: &str| match text.parse::<u32>() {
            Ok(count) if count > 0 => Ok(count),
            _ => Err(wrong(text, "no number from 1 on")),
        };
        Ok(match (*name, arguments) {
            ("lock", [at, rest @ ..]) if rest.len() <= 2 => Recipe::Lock {
                path: path(at)?,
                ticks: rest.first().map_or(Ok(WORK_TICKS), |ticks| count(ticks))?,
                resource: rest.get(1).map(|resource| path(resource)).transpose()?,
            },
            ("election", [at]) => Recipe::Election { path: path(at)? },
            ("barrier", [at, clients]) => Recipe::Barrier { path: path(at)?, count: count(clients)? as usize },
            ("queue", [at]) => Recipe::Queue { path: path(at)? },
            _ => return Err((*usage).to_owned()),
        })
    }
}
