//! Builds the repaired files in memory, and replays them.

use super::state::State;
use crate::disk::{DiskLog, Origin, Piece, Run};
use crate::format::adler32;
use crate::format::log::{HEADER, PREFIX_BYTES};
use crate::intake::Intake;
use crate::names::file_name;
use crate::reading::Reader;
use crate::{FileEntry, Limits, ReadError, Server, Source, layout};
use std::collections::BTreeMap;
use std::ops::Range;

/// The logs and then the snapshot. Only one log is in memory at a time.
struct Repaired<'a, 'b> {
    reader: &'a mut Reader<'b>,
    logs: Vec<&'a DiskLog>,
    snapshot: Option<usize>,
    built: Option<(usize, Vec<u8>)>,
}

/// ZooKeeper reads a log up to its first flaw.
fn runs(log: &DiskLog) -> impl Iterator<Item = &Run> {
    log.pieces.iter().map_while(Piece::run)
}

/// Returns `None` if the memory does not suffice for a second tree.
pub(super) fn rehearse(state: &State, reader: &mut Reader<'_>) -> Result<Option<Server>, ReadError> {
    let Ok(loaded) = state.disk.load(state.settings) else { return Ok(None) };
    let entry = |path: &str, size| FileEntry { path: file_name(path).to_owned(), size };
    let size = |log| (HEADER.len() + runs(log).map(|run| run.bytes.len()).sum::<usize>()) as u64;
    let logs = loaded.logs.iter().map(|log| entry(&log.path, size(log)));
    let files: Vec<_> = logs.chain(loaded.snapshot.map(|one| entry(&one.path, one.file.size))).collect();
    let limits = Limits { memory_bytes: reader.memory_left() as u64, ..reader.intake.limits };
    let snapshot = loaded.snapshot.map(|snapshot| snapshot.member);
    let mut source = Repaired { reader, logs: loaded.logs, snapshot, built: None };
    let replayed = Intake::new(&files, &mut source, limits).and_then(|intake| {
        let members = intake.members.iter().map(|member| (member.path.as_str(), member.role));
        let files = layout::servers("", &[], members, &BTreeMap::new(), &[])?.pop();
        Reader::new(intake).server(files.unwrap_or_default())
    });
    match replayed {
        Err(ReadError::TooLarge { .. } | ReadError::FileTooLarge { .. }) => Ok(None),
        other => other.map(Some),
    }
}

impl Repaired<'_, '_> {
    fn build(&mut self, log: &DiskLog) -> Option<Vec<u8>> {
        let (mut built, mut open, mut content) = (HEADER.to_vec(), None, Vec::new());
        for run in runs(log) {
            let member = if let Origin::Foreign(member) = run.origin { member } else { log.member };
            if open.replace(member) != Some(member) {
                content = self.reader.log_content(member).ok()?;
            }
            let start = built.len();
            built.extend_from_slice(content.get(run.bytes.clone())?);
            if let Origin::Salvaged(cure) = &run.origin {
                let record = &mut built[start..];
                if let Some(patch) = cure.as_ref().map(|cure| &cure.patch) {
                    let place = record.get_mut(patch.offset - run.bytes.start..)?.get_mut(..patch.bytes.len())?;
                    place.copy_from_slice(&patch.bytes);
                }
                let length = u32::from_be_bytes(*record.get(8..)?.first_chunk()?) as usize;
                let checksum = adler32(record.get(PREFIX_BYTES..)?.get(..length)?);
                record[..8].copy_from_slice(&checksum.to_be_bytes());
            }
        }
        Some(built)
    }
}

impl Source for Repaired<'_, '_> {
    fn read(&mut self, file: usize, range: Range<usize>, bytes: &mut Vec<u8>) -> Result<(), String> {
        const CHANGED: &str = "it has changed";
        let Some(log) = self.logs.get(file).copied() else {
            self.built = None;
            let member = self.snapshot.ok_or(CHANGED)?;
            return self.reader.intake.read_whole(member, bytes).map_err(|_| CHANGED.to_owned());
        };
        let built = self.built.take().filter(|(index, _)| *index == file).map(|(_, built)| built);
        let built = built.or_else(|| self.build(log)).ok_or(CHANGED)?;
        bytes.extend_from_slice(built.get(range).ok_or(CHANGED)?);
        self.built = Some((file, built));
        Ok(())
    }
}
