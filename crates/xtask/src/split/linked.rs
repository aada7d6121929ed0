//! Reads the addresses of statics, and the references to them, from the linker's output.
//!
//! The linker writes this information with `--emit-relocs`. wasm-bindgen drops it but keeps the addresses. The format
//! is described at <https://github.com/WebAssembly/tool-conventions/blob/main/Linking.md>.

use super::module::{constant, function_names};
use anyhow::{Context, Result, bail};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use wasmparser::{
    DataKind, KnownCustom, Linking, LinkingSectionReader, Parser, Payload, RelocSectionReader, RelocationEntry,
    RelocationType, SymbolInfo, TypeRef,
};

#[derive(Debug)]
pub struct Static {
    pub addresses: Range<u32>,
    /// Indices into [`Linked::statics`].
    pub points_at: Vec<usize>,
    /// Addresses that refer to this static but lie outside it, such as a loop's end pointer.
    pub also_at: Vec<u32>,
}

/// The program's data as the linker saw it.
pub struct Linked {
    /// Every static that has a size.
    pub statics: Vec<Static>,
    /// The statics that are referenced by pointers stored outside any static.
    pub roots: Vec<usize>,
    /// The statics that each function uses, keyed by the function's symbol.
    pub used_by: BTreeMap<String, BTreeSet<usize>>,
}

/// The sections that are needed to resolve relocations.
#[derive(Default)]
struct Parts<'a> {
    /// Each segment's byte range in the data section, and its memory address.
    segments: Vec<(Range<u32>, u32)>,
    /// The index of each symbol's static, if it has one.
    symbols: Vec<Option<usize>>,
    linking: Option<LinkingSectionReader<'a>>,
    relocations: Vec<RelocSectionReader<'a>>,
    data_section: u32,
    code_section: u32,
    code_start: usize,
    /// How many functions are imported.
    imported: u32,
    /// The offset in the code section at which each function ends, in ascending order.
    function_ends: Vec<u32>,
    names: BTreeMap<u32, &'a str>,
}

impl Linked {
    pub fn read(bytes: &[u8]) -> Result<Self> {
        let mut parts = Parts::read(bytes)?;
        let linking =
            parts.linking.take().context("the module has no symbols (linked without --emit-relocs, or stripped?)")?;
        let mut linked = Self { statics: Vec::new(), roots: Vec::new(), used_by: BTreeMap::new() };
        for part in linking.subsections() {
            if let Linking::SymbolTable(symbols) = part? {
                for symbol in symbols {
                    let found = parts.addresses_of(&symbol?).map(|place| linked.add(place));
                    parts.symbols.push(found);
                }
            }
        }
        // Give every function an entry, even if it uses no data. A missing entry then means that the linker never saw
        // the function.
        linked.used_by.extend(parts.names.values().map(|name| ((*name).to_owned(), BTreeSet::new())));
        for section in std::mem::take(&mut parts.relocations) {
            for entry in section.entries() {
                linked.relocate(&parts, section.section_index(), entry?)?;
            }
        }
        Ok(linked)
    }

    fn add(&mut self, place: Range<u32>) -> usize {
        self.statics.push(Static { addresses: place, points_at: Vec::new(), also_at: Vec::new() });
        self.statics.len() - 1
    }

    fn relocate(&mut self, parts: &Parts<'_>, section: u32, entry: RelocationEntry) -> Result<()> {
        match entry.ty {
            RelocationType::MemoryAddrLeb | RelocationType::MemoryAddrSleb | RelocationType::MemoryAddrI32 => {}
            RelocationType::MemoryAddrRelSleb
            | RelocationType::MemoryAddrTlsSleb
            | RelocationType::MemoryAddrLocrelI32 => {
                bail!("unsupported relocation: {:?}", entry.ty)
            }
            _ => return Ok(()),
        }
        let Some(Some(target)) = parts.symbols.get(entry.index as usize).copied() else { return Ok(()) };
        let meant = &mut self.statics[target];
        let address = (i64::from(meant.addresses.start) + entry.addend) as u32;
        if !meant.addresses.contains(&address) {
            meant.also_at.push(address);
        }
        if section == parts.code_section {
            let name = parts.function_at(entry.offset).context("data is used outside of any function")?;
            self.used_by.entry(name.to_owned()).or_default().insert(target);
        } else if section == parts.data_section {
            let address = parts.address_of(entry.offset).context("a pointer lies outside the data")?;
            let mut holders = self.statics.iter_mut().filter(|holder| holder.addresses.contains(&address)).peekable();
            if holders.peek().is_none() {
                self.roots.push(target);
            }
            holders.for_each(|holder| holder.points_at.push(target));
        }
        Ok(())
    }
}

impl<'a> Parts<'a> {
    fn read(bytes: &'a [u8]) -> Result<Self> {
        let mut parts = Self::default();
        let mut index = 0;
        for payload in Parser::new(0).parse_all(bytes) {
            let payload = payload?;
            let is_section = payload.as_section().is_some();
            match payload {
                Payload::DataSection(section) => {
                    parts.data_section = index;
                    let start = section.range().start;
                    for data in section {
                        let data = data?;
                        let DataKind::Active { offset_expr, .. } = data.kind else {
                            bail!("passive data is not supported")
                        };
                        let end = data.range.end - start;
                        let first = end - data.data.len();
                        parts.segments.push((first as u32..end as u32, constant(&offset_expr)?));
                    }
                }
                Payload::ImportSection(section) => {
                    for import in section.into_imports() {
                        parts.imported += u32::from(matches!(import?.ty, TypeRef::Func(_)));
                    }
                }
                Payload::CodeSectionStart { range, .. } => {
                    parts.code_section = index;
                    parts.code_start = range.start;
                }
                Payload::CodeSectionEntry(body) => {
                    parts.function_ends.push((body.range().end - parts.code_start) as u32)
                }
                Payload::CustomSection(section) => match section.as_known() {
                    KnownCustom::Name(names) => parts.names = function_names(names)?,
                    KnownCustom::Linking(linking) => parts.linking = Some(linking),
                    KnownCustom::Reloc(relocations) => parts.relocations.push(relocations),
                    _ => {}
                },
                _ => {}
            }
            index += u32::from(is_section);
        }
        Ok(parts)
    }

    /// Returns the addresses of a symbol if it is a non-empty static.
    fn addresses_of(&self, symbol: &SymbolInfo<'_>) -> Option<Range<u32>> {
        let SymbolInfo::Data { symbol: Some(data), .. } = symbol else { return None };
        if data.size == 0 {
            return None;
        }
        let segment = self.segments.get(data.index as usize);
        // Zero-initialized statics have no segment.
        segment.map(|(_, address)| address + data.offset..address + data.offset + data.size)
    }

    /// Returns the symbol of the function at an offset in the code section.
    fn function_at(&self, offset: u32) -> Option<&'a str> {
        let place = self.function_ends.partition_point(|end| *end <= offset);
        self.names.get(&(self.imported + place as u32)).copied()
    }

    /// The address of a byte of the data section.
    fn address_of(&self, offset: u32) -> Option<u32> {
        let (bytes, address) = self.segments.iter().find(|(bytes, _)| bytes.contains(&offset))?;
        Some(address + offset - bytes.start)
    }
}
