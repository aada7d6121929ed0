//! Writes `NAME.wasm.bin` beside each WebAssembly file, a quarter smaller than gzip would make it. Static hosts rarely
//! offer anything better than gzip, so `www/page/unpack.js` decodes the file in the page.
//!
//! The file is an xz stream. Its content starts with little-endian 32-bit numbers: the start and the end of the
//! functions' bodies, and the length of each [`Stream`]. The streams follow. They separate the instructions from their
//! operands, because each kind repeats by itself. `www/page/streams.js` joins them again.

use crate::files;
use crate::process::in_parallel;
use anyhow::{Context, Result, ensure};
use lzma_rust2::{CheckType, LzmaOptions, XzOptions, XzWriter};
use std::io::Write;
use std::path::{Path, PathBuf};
use wasm_encoder::Encode;
use wasmparser::{FunctionBody, Parser, Payload};

pub const ENDING: &str = ".bin";

#[derive(Clone, Copy)]
enum Stream {
    Instructions,
    Labels,
    Calls,
    Locals,
    Offsets,
    Constants,
    Verbatim,
    /// Everything outside the functions' bodies.
    Rest,
}

type Streams = [Vec<u8>; Stream::Rest as usize + 1];

const LOCAL_GET: u8 = 0x20;
const LOCAL_TEE: u8 = 0x22;
const I32_CONST: u8 = 0x41;
const I32_ADD: u8 = 0x6a;

// WebAssembly has no instructions with these codes.
/// A constant that the next instruction adds, which makes it an offset.
const ADDED_CONST: u8 = 0xf0;
const LARGE_CONST: u8 = 0xf1;
/// Reads the local of the function's first `local.tee`, which mostly points at its frame on the stack.
const GET_FRAME: u8 = 0xf2;
/// A number of bytes follows, which are in [`Stream::Verbatim`].
const VERBATIM: u8 = 0xf3;
/// Takes the place of the function's size.
const END_OF_FUNCTION: u8 = 0xf4;

/// Returns the stream of an instruction's one number.
fn stream_of(code: u8) -> Option<Stream> {
    Some(match code {
        0x02..=0x04 | 0x23 | 0x24 | I32_CONST => Stream::Instructions, // block, loop, if, global.get, global.set
        0x0c | 0x0d => Stream::Labels,                                 // br, br_if
        0x10 => Stream::Calls,
        LOCAL_GET..=LOCAL_TEE => Stream::Locals,
        ADDED_CONST => Stream::Offsets,
        0x42 | LARGE_CONST => Stream::Constants, // i64.const
        _ => return None,
    })
}

pub fn all(site: &Path) -> Result<()> {
    let mut programs = files::find(site, "wasm");
    programs.sort_by_key(|file| std::cmp::Reverse(file.metadata().map_or(0, |file| file.len())));
    let write = |file: PathBuf| Ok(files::write(files::with_suffix(&file, ENDING), pack(&files::read(&file)?)?)?);
    in_parallel(programs, write).map(drop)
}

fn pack(wasm: &[u8]) -> Result<Vec<u8>> {
    let mut options = XzOptions::with_preset(9);
    options.set_check_sum_type(CheckType::Crc32);
    // The decoder allocates the whole dictionary. Code is not aligned, so positions tell the model nothing.
    let dict_size = u32::try_from(wasm.len().next_power_of_two())?.max(4096);
    options.lzma_options =
        LzmaOptions { dict_size, lc: 4, lp: 0, pb: 0, nice_len: 273, depth_limit: 512, ..options.lzma_options };
    let mut writer = XzWriter::new(Vec::new(), options)?;
    writer.write_all(&separated(wasm)?)?;
    Ok(writer.finish()?)
}

fn separated(wasm: &[u8]) -> Result<Vec<u8>> {
    let mut streams = Streams::default();
    let mut code = None;
    for payload in Parser::new(0).parse_all(wasm) {
        let Payload::CodeSectionEntry(body) = payload? else { continue };
        let mut size = Vec::new();
        body.as_bytes().len().encode(&mut size);
        let start = body.range().start - size.len();
        let code = code.get_or_insert(start..start);
        ensure!(wasm[start..].starts_with(&size) && code.end == start, "the size of a function is padded");
        code.end = body.range().end;
        separate_function(wasm, &body, &mut streams)?;
    }
    let code = code.context("a WebAssembly file has no code")?;
    streams[Stream::Rest as usize] = [&wasm[..code.start], &wasm[code.end..]].concat();
    let header = [code.start, code.end].into_iter().chain(streams.iter().map(Vec::len));
    Ok(header.flat_map(|number| (number as u32).to_le_bytes()).chain(streams.concat()).collect())
}

fn separate_function(wasm: &[u8], body: &FunctionBody<'_>, streams: &mut Streams) -> Result<()> {
    let mut reader = body.get_operators_reader()?;
    put_verbatim(&wasm[body.range().start..reader.original_position()], streams);
    let mut frame = None;
    while !reader.eof() {
        let (_, start) = reader.read_with_offset()?;
        let (instruction, later) = wasm[start..].split_at(reader.original_position() - start);
        let (code, operand) = match instruction {
            [I32_CONST, number @ ..] if later.first() == Some(&I32_ADD) => (ADDED_CONST, number),
            [I32_CONST, number @ ..] if number.len() > 1 => (LARGE_CONST, number),
            [LOCAL_GET, local] if frame == Some(*local) => (GET_FRAME, &[][..]),
            _ => (instruction[0], &instruction[1..]),
        };
        if let [LOCAL_TEE, local] = instruction {
            frame.get_or_insert(*local);
        }
        match (code, stream_of(code), operand) {
            // Loads and stores.
            (0x28..=0x3e, _, [alignment @ 0..=3, offset @ ..]) => {
                streams[Stream::Instructions as usize].extend([code, *alignment]);
                streams[Stream::Offsets as usize].extend(offset);
            }
            (_, stream @ Some(_), _) | (_, stream, []) => {
                streams[Stream::Instructions as usize].push(code);
                streams[stream.unwrap_or(Stream::Instructions) as usize].extend(operand);
            }
            _ => put_verbatim(instruction, streams),
        }
    }
    streams[Stream::Instructions as usize].push(END_OF_FUNCTION);
    Ok(())
}

fn put_verbatim(bytes: &[u8], streams: &mut Streams) {
    for chunk in bytes.chunks(u8::MAX.into()) {
        streams[Stream::Instructions as usize].extend([VERBATIM, chunk.len() as u8]);
        streams[Stream::Verbatim as usize].extend(chunk);
    }
}
