//! Follows the hard and symbolic links within one archive.

use super::Omission;
use super::archive::Stored;
use crate::names;
use std::collections::{BTreeMap, BTreeSet};

/// The number at which Linux gives up too.
const MAX_HOPS: usize = 40;

/// The members of an archive, by their paths within it.
#[derive(Default)]
pub(super) struct Links {
    pub files: BTreeMap<String, Stored>,
    pub folders: BTreeSet<String>,
    /// A target above the archive's root is `None`.
    targets: BTreeMap<String, Option<String>>,
}

impl Links {
    pub fn add(&mut self, path: String, target: &str, is_hard: bool) {
        let from = if is_hard || target.starts_with('/') { "" } else { names::folder(&path) };
        let target = normalized(&names::join(from, target));
        // tar stores a file that it was given twice as a link to itself.
        if !is_hard || target.as_ref() != Some(&path) {
            self.targets.insert(path, target);
        }
    }

    pub fn len(&self) -> usize {
        self.files.len() + self.folders.len() + self.targets.len()
    }

    /// Returns each link with its file. A link to a folder adds nothing, because that is read under its own name.
    pub fn resolved(&self) -> impl Iterator<Item = (&str, Stored)> {
        self.targets.keys().filter_map(|path| {
            let stored = match self.follow(path) {
                Some(target) if self.is_folder(&target) => return None,
                target => target.and_then(|target| self.files.get(&target)).cloned(),
            };
            let why = Omission::Unreadable("the link’s target is not in the archive".to_owned());
            Some((path.as_str(), stored.unwrap_or(Stored { size: 0, content: Err(why) })))
        })
    }

    fn follow(&self, path: &str) -> Option<String> {
        let mut path = path.to_owned();
        for _ in 0..MAX_HOPS {
            let mut ends = path.match_indices('/').map(|(end, _)| end).chain([path.len()]);
            let Some((end, target)) = ends.find_map(|end| Some((end, self.targets.get(&path[..end])?))) else {
                return Some(path);
            };
            path = normalized(&format!("{}{}", target.as_ref()?, &path[end..]))?;
        }
        None
    }

    /// An archive need not list its folders.
    fn is_folder(&self, path: &str) -> bool {
        let inside = names::join(path, "");
        let first = self.files.range(inside.clone()..).next();
        self.folders.contains(path) || first.is_some_and(|(file, _)| file.starts_with(&inside))
    }
}

fn normalized(path: &str) -> Option<String> {
    let mut parts = Vec::new();
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." => parts.truncate(parts.len().checked_sub(1)?),
            name => parts.push(name),
        }
    }
    Some(parts.join("/"))
}
