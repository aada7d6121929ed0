//! `./dev test FILE`: runs one module's tests from an unoptimized incremental build.

use crate::process::{Run, command};
use crate::progress::note;
use anyhow::{Context, Result, ensure};
use std::path::Path;

/// Runs the tests in `name`, which is a file, a folder or a module path. `options` go to the test program.
pub fn run(name: &str, options: &[&str]) -> Result<()> {
    let in_library = format!("src/{}", name.replace("::", "/"));
    let candidates = [name, &in_library, &format!("{in_library}.rs"), &format!("tests/{name}.rs")];
    let path = candidates.iter().find_map(|path| Path::new(path).canonicalize().ok());
    let path = path.with_context(|| format!("no such tests, file or module: {name} (see ./dev help)"))?;
    let path = path.strip_prefix(std::env::current_dir()?).unwrap_or(&path).to_string_lossy();
    let (target, mut module) = locate(&path).with_context(|| format!("{name} has no native tests"))?;
    let cargo = || {
        let mut cargo = command("cargo test --profile dev");
        cargo.args(target.split(' '));
        cargo
    };
    let list = cargo().args(["--", "--list"]).read()?;
    loop {
        let prefix: String = module.iter().flat_map(|part| [part, "::"]).collect();
        let tests = list.lines().filter_map(|line| line.strip_suffix(": test"));
        let tests: Vec<_> = tests.filter(|test| test.starts_with(&prefix)).collect();
        if !tests.is_empty() {
            return cargo().args(["--quiet", "--", "--exact"]).args(tests).args(options).run();
        }
        ensure!(module.len() > 1, "{name} has no tests of its own; try a file in tests/");
        note(&format!("{} has no tests; trying its parent module", module.join("::")));
        module.pop();
    }
}

/// Returns cargo's options for the test program that contains `path`, and the module path inside that program.
fn locate(path: &str) -> Option<(&'static str, Vec<&str>)> {
    let mut parts: Vec<_> = path.trim_end_matches(".rs").split('/').collect();
    parts.pop_if(|last| matches!(*last, "mod" | "lib" | "main" | "all"));
    let (target, root_depth) = match parts[..] {
        ["src", "bin", "paxos-playground", ..] => ("--bin paxos-playground", 3),
        ["src"] | ["src", "page" | "viewer" | "api", ..] => ("--lib --all-features", 1),
        ["src", ..] => ("--lib", 1),
        ["tests", ..] => ("--test all --all-features", 1),
        ["crates", "zookeeper-files", ..] => ("-p paxos-playground-data", parts.len()),
        ["crates", "script-runtime", ..] => ("-p paxos-playground-runtime", parts.len()),
        ["crates", "derive", ..] => ("-p paxos-playground-derive", parts.len()),
        ["crates", "xtask", ..] => ("-p xtask", 3),
        _ => return None,
    };
    Some((target, parts.into_iter().skip(root_depth).collect()))
}

#[cfg(test)]
mod tests {
    use super::locate;

    #[test]
    fn a_path_selects_a_test_program_and_a_module() {
        assert_eq!(locate("src/scenario/link/mod.rs"), Some(("--lib", vec!["scenario", "link"])));
        assert_eq!(locate("src/page/state/mod.rs"), Some(("--lib --all-features", vec!["page", "state"])));
        assert_eq!(locate("tests/seek.rs"), Some(("--test all --all-features", vec!["seek"])));
        assert_eq!(locate("README.md"), None);
    }
}
