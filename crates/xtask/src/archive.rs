//! Archives and their checksums.

use crate::files;
use crate::process::{Run, command};
use anyhow::{Context, Result, bail};
use sha2::{Digest, Sha256};
use std::fs::File;
use std::io::Write;
use std::path::Path;
use zip::DateTime;
use zip::write::SimpleFileOptions;

/// Packs the content of `folder`, without the folder itself.
///
/// Files get the date of the last commit. Hosts send that date, and browsers keep an old page unless it changes.
pub fn zip(folder: &Path, archive: &Path) -> Result<()> {
    zip_dated(folder, archive, last_commit()?)
}

fn last_commit() -> Result<DateTime> {
    let text = command("git log -1 --format=%cd --date=format-local:%y,%m,%d,%H,%M,%S").env("TZ", "UTC").read()?;
    let parts: Vec<u8> = text.trim().split(',').map(str::parse).collect::<Result<_, _>>()?;
    let [year, month, day, hour, minute, second] = parts[..] else { bail!("git printed no date: {text}") };
    Ok(DateTime::from_date_and_time(2000 + u16::from(year), month, day, hour, minute, second)?)
}

fn zip_dated(folder: &Path, archive: &Path, date: DateTime) -> Result<()> {
    let options = SimpleFileOptions::default().last_modified_time(date);
    let file = File::create(archive).with_context(|| format!("cannot create {}", archive.display()))?;
    let mut writer = zip::ZipWriter::new(file);
    for file in files::walk(folder).into_iter().filter(|path| path.is_file()) {
        writer.start_file_from_path(file.strip_prefix(folder)?, options)?;
        writer.write_all(&files::read(&file)?)?;
    }
    writer.finish()?;
    Ok(())
}

/// Like [`zip`], but keeps the permission to execute.
pub fn tar_gz(folder: &Path, archive: &Path) -> Result<()> {
    let mut tar = command("tar -czf");
    tar.arg(archive).arg("-C").arg(folder).args(files::children(folder).iter().filter_map(|path| path.file_name()));
    // macOS would add a hidden file of attributes for each file.
    tar.env("COPYFILE_DISABLE", "1").run()
}

/// Lists the files in `folder` in the format that `sha256sum --check` reads.
pub fn checksums(folder: &Path) -> Result<String> {
    let line = |file: &Path| {
        let sum: String = Sha256::digest(files::read(file)?).iter().map(|byte| format!("{byte:02x}")).collect();
        Ok(format!("{sum}  {}\n", file.strip_prefix(folder)?.display()))
    };
    files::children(folder).iter().map(|file| line(file)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::PathBuf;

    fn folder_with(name: &str, content: &[(&str, &str)]) -> Result<PathBuf> {
        let folder = std::env::temp_dir().join(format!("xtask-{name}-{}", std::process::id()));
        files::empty_folder(&folder)?;
        for (file, text) in content {
            files::create_folder(folder.join(file).parent().context("no parent")?)?;
            files::write(folder.join(file), text)?;
        }
        Ok(folder)
    }

    #[test]
    fn a_zip_has_the_content_of_its_folder_at_the_top() -> Result<()> {
        let folder = folder_with("zip", &[("site/index.html", "page"), ("site/www/boot.js", "script")])?;
        let date = DateTime::from_date_and_time(2026, 3, 4, 5, 6, 8)?;
        zip_dated(&folder.join("site"), &folder.join("site.zip"), date)?;
        let mut read = zip::ZipArchive::new(File::open(folder.join("site.zip"))?)?;
        assert_eq!(read.len(), 2);
        assert_eq!(read.by_name("index.html")?.last_modified(), Some(date));
        assert_eq!(std::io::read_to_string(read.by_name("index.html")?)?, "page");
        assert_eq!(std::io::read_to_string(read.by_name("www/boot.js")?)?, "script");
        files::remove_folder(&folder)
    }

    #[test]
    fn checksums_have_the_format_of_sha256sum() -> Result<()> {
        let folder = folder_with("sums", &[("a.zip", "abc")])?;
        assert_eq!(checksums(&folder)?, "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad  a.zip\n");
        files::remove_folder(&folder)
    }
}
