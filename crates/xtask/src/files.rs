//! File operations whose errors name the file.

use anyhow::{Context, Result};
use std::fs;
use std::path::{Path, PathBuf};

/// Returns cargo's target folder.
pub fn target() -> PathBuf {
    std::env::var_os("CARGO_TARGET_DIR").map_or_else(|| "target".into(), PathBuf::from)
}

pub fn read(file: impl AsRef<Path>) -> Result<Vec<u8>> {
    fs::read(&file).with_context(|| format!("cannot read {}", file.as_ref().display()))
}

pub fn read_text(file: impl AsRef<Path>) -> Result<String> {
    fs::read_to_string(&file).with_context(|| format!("cannot read {}", file.as_ref().display()))
}

pub fn write(file: impl AsRef<Path>, content: impl AsRef<[u8]>) -> Result<()> {
    fs::write(&file, content).with_context(|| format!("cannot write {}", file.as_ref().display()))
}

/// Replaces the text of a file with the result of `change`.
pub fn edit(file: &Path, change: impl FnOnce(&str) -> Result<String>) -> Result<()> {
    write(file, change(&read_text(file)?).with_context(|| file.display().to_string())?)
}

pub fn rename(from: &Path, to: &Path) -> Result<()> {
    fs::rename(from, to).with_context(|| format!("cannot move {} to {}", from.display(), to.display()))
}

pub fn create_folder(folder: &Path) -> Result<()> {
    fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))
}

/// Removes a folder if it exists.
pub fn remove_folder(folder: &Path) -> Result<()> {
    if !folder.exists() {
        return Ok(());
    }
    fs::remove_dir_all(folder).with_context(|| format!("cannot remove {}", folder.display()))
}

/// Creates a folder, or empties it if it exists.
pub fn empty_folder(folder: &Path) -> Result<()> {
    remove_folder(folder)?;
    create_folder(folder)
}

/// Copies a file, or a folder with all its content.
pub fn copy(from: &Path, to: &Path) -> Result<()> {
    if !from.is_dir() {
        return write(to, read(from)?);
    }
    create_folder(to)?;
    for entry in fs::read_dir(from)? {
        let name = entry?.file_name();
        copy(&from.join(&name), &to.join(&name))?;
    }
    Ok(())
}

/// Copies a file or folder into `folder`, under its own name.
pub fn copy_into(from: &Path, folder: &Path) -> Result<()> {
    copy(from, &folder.join(from.file_name().context("a copied path has no file name")?))
}

/// Returns the files and folders directly in `folder`, sorted.
pub fn children(folder: &Path) -> Vec<PathBuf> {
    let mut paths: Vec<_> = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path()).collect();
    paths.sort();
    paths
}

/// Returns `path` and all files and folders below it, sorted.
pub fn walk(path: &Path) -> Vec<PathBuf> {
    [path.to_owned()].into_iter().chain(children(path).iter().flat_map(|child| walk(child))).collect()
}

/// Returns the files below `folder` that have this extension, sorted.
pub fn find(folder: impl AsRef<Path>, extension: &str) -> Vec<PathBuf> {
    walk(folder.as_ref()).into_iter().filter(|path| path.extension() == Some(extension.as_ref())).collect()
}

/// Appends `suffix` to the last component of `path`.
pub fn with_suffix(path: &Path, suffix: &str) -> PathBuf {
    let mut name = path.components().as_path().as_os_str().to_owned();
    name.push(suffix);
    name.into()
}

/// Returns the FNV-1a hash of the bytes. The hash is used to tell builds apart.
pub fn fingerprint<'a>(bytes: impl IntoIterator<Item = &'a u8>) -> u32 {
    bytes.into_iter().fold(0x811c_9dc5, |hash, byte| (hash ^ u32::from(*byte)).wrapping_mul(0x0100_0193))
}
