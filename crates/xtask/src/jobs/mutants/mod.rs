//! `./dev mutants`: checks that the native tests notice a seeded sample of cargo-mutants' changes to the protocols'
//! rules and the properties.
//!
//! cargo-mutants would compile the crate once for each mutant, which takes hours. So [`sample`] only asks it for the
//! mutants, [`workspace`] compiles all of them into one copy of the crates, and [`suite`] switches on one at a time.

mod sample;
mod suite;
mod workspace;

use crate::progress::timed;
use anyhow::{Context, Result, bail};
use sample::Mutant;
use suite::{Suite, Verdict};
use workspace::Workspace;

const DEFAULT_COUNT: usize = 150;
const DEFAULT_SEED: u64 = 1;
/// The number of mutants drawn for each one that is wanted, because many do not compile.
const DRAWS_PER_MUTANT: usize = 2;

pub fn run(options: &[&str]) -> Result<()> {
    let (count, seed) = parse_options(options)?;
    let mut drawn = sample::shuffled(seed)?;
    let total = drawn.len();
    drawn.truncate(count * DRAWS_PER_MUTANT);
    let workspace = Workspace::new()?;
    let mutants = timed(&format!("finding {count} mutants that compile"), || workspace.insert_viable(&drawn, count))?;
    let programs = timed("building the tests", || workspace.build_tests())?;
    let suite = timed("recording which tests reach which mutants", || Suite::record(&workspace, &programs))?;
    let verdicts = timed(&format!("trying {count} mutants"), || suite.try_all(&mutants))?;
    let skipped = mutants.last().map_or(0, |last| last.number + 1 - mutants.len());
    println!("\nSeed {seed}: {} of {total} mutants, after skipping {skipped} that do not compile.", mutants.len());
    report(&mutants, &verdicts);
    Ok(())
}

fn parse_options(options: &[&str]) -> Result<(usize, u64)> {
    let (mut count, mut seed) = (DEFAULT_COUNT, DEFAULT_SEED);
    for option in options.chunks(2) {
        match option {
            ["--count", value] => count = value.parse::<u16>().context("--count needs a whole number")?.into(),
            ["--seed", value] => seed = value.parse().context("--seed needs a whole number")?,
            _ => bail!("usage: ./dev mutants [--count N] [--seed N]"),
        }
    }
    Ok((count, seed))
}

fn report(mutants: &[&Mutant], verdicts: &[Verdict]) {
    let survivors: Vec<_> = mutants.iter().zip(verdicts).filter(|(_, verdict)| verdict.survives()).collect();
    println!("{} caught, {} survived.", mutants.len() - survivors.len(), survivors.len());
    for (mutant, verdict) in survivors {
        println!("  {mutant}: {verdict}");
    }
}

#[cfg(test)]
mod tests {
    use super::parse_options;

    #[test]
    fn options_set_the_count_and_the_seed() {
        assert_eq!(parse_options(&[]).ok(), Some((150, 1)));
        assert_eq!(parse_options(&["--seed", "7", "--count", "3"]).ok(), Some((3, 7)));
        assert!(parse_options(&["--seed"]).is_err() && parse_options(&["--count", "x"]).is_err());
    }
}
