//! Reads the addresses of statics, and all pointers to statics and functions, from the linker's output.
//!
//! The linker writes this information with `--emit-relocs`. wasm-bindgen drops it but keeps the addresses. The format
//! is described at <https://github.com/WebAssembly/tool-conventions/blob/main/Linking.md>.

use super::module::{constant, function_names, slots_of};
use anyhow::{Context, Result, bail};
use std::collections::BTreeMap;
use std::ops::Range;
use wasmparser::{
    DataKind, KnownCustom, Linking, LinkingSectionReader, Parser, Payload, RelocSectionReader, RelocationEntry,
    RelocationType, SymbolInfo, TypeRef,
};

/// Something that a file can contain.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Item {
    Function(u32),
    /// An entry of the function table. A function pointer is the index of one.
    Slot(u32),
    /// An index into [`Linked::statics`].
    Static(usize),
}

pub struct Static {
    pub addresses: Range<u32>,
    pub points_at: Vec<Item>,
}

/// The program's data as the linker saw it.
#[derive(Default)]
pub struct Linked {
    /// Every static that has a size.
    pub statics: Vec<Static>,
    /// The statics that can change, which a part must not write again, and the targets of pointers outside any static.
    pub roots: Vec<Item>,
    /// The pointers that each function uses, keyed by the function's symbol.
    pub used_by: BTreeMap<String, Vec<Item>>,
    pub slot_count: u32,
}

/// The sections that are needed to resolve relocations.
#[derive(Default)]
struct Sections<'a> {
    /// Each segment's byte range in the data section, and its memory address.
    segments: Vec<(Range<u32>, u32)>,
    /// What a pointer to each symbol needs.
    symbols: Vec<Option<Item>>,
    /// The slot of each function in the table.
    slots: BTreeMap<u32, u32>,
    /// Whether each segment holds only constants.
    is_constant: Vec<bool>,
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
        let mut sections = Sections::read(bytes)?;
        let linking = sections
            .linking
            .take()
            .context("the module has no symbols (linked without --emit-relocs, or stripped?)")?;
        let mut linked =
            Self { slot_count: sections.slots.values().max().map_or(0, |last| last + 1), ..Self::default() };
        let mut symbols = Vec::new();
        for subsection in linking.subsections() {
            match subsection? {
                Linking::SymbolTable(table) => symbols = table.into_iter().collect::<Result<_, _>>()?,
                Linking::SegmentInfo(segments) => {
                    for segment in segments {
                        sections.is_constant.push(segment?.name.starts_with(".rodata"));
                    }
                }
                _ => {}
            }
        }
        sections.symbols = symbols.iter().map(|symbol| linked.add(&sections, symbol)).collect();
        // Give every function an entry, even if it uses no data. A missing entry then means that the linker never saw
        // the function.
        linked.used_by.extend(sections.names.values().map(|name| ((*name).to_owned(), Vec::new())));
        for section in std::mem::take(&mut sections.relocations) {
            for entry in section.entries() {
                linked.relocate(&sections, section.section_index(), entry?)?;
            }
        }
        Ok(linked)
    }

    pub fn statics_at(&self, address: u32) -> impl Iterator<Item = usize> {
        (0..self.statics.len()).filter(move |index| self.statics[*index].addresses.contains(&address))
    }

    fn add(&mut self, sections: &Sections<'_>, symbol: &SymbolInfo<'_>) -> Option<Item> {
        match symbol {
            SymbolInfo::Func { index, .. } => sections.slots.get(index).copied().map(Item::Slot),
            SymbolInfo::Data { symbol: Some(data), .. } if data.size > 0 => {
                // Zero-initialized statics have no segment.
                let start = sections.segments.get(data.index as usize)?.1 + data.offset;
                let item = Item::Static(self.statics.len());
                self.statics.push(Static { addresses: start..start + data.size, points_at: Vec::new() });
                self.roots.extend((!sections.is_constant[data.index as usize]).then_some(item));
                Some(item)
            }
            _ => None,
        }
    }

    fn relocate(&mut self, sections: &Sections<'_>, section: u32, entry: RelocationEntry) -> Result<()> {
        match entry.ty {
            RelocationType::MemoryAddrLeb | RelocationType::MemoryAddrSleb | RelocationType::MemoryAddrI32 => {}
            RelocationType::TableIndexSleb | RelocationType::TableIndexI32 => {}
            RelocationType::MemoryAddrRelSleb
            | RelocationType::TableIndexRelSleb
            | RelocationType::MemoryAddrTlsSleb
            | RelocationType::MemoryAddrLocrelI32 => {
                bail!("unsupported relocation: {:?}", entry.ty)
            }
            _ => return Ok(()),
        }
        let Some(Some(target)) = sections.symbols.get(entry.index as usize).copied() else { return Ok(()) };
        if section == sections.code_section {
            let name = sections.function_at(entry.offset).context("data is used outside of any function")?;
            self.used_by.entry(name.to_owned()).or_default().push(target);
        } else if section == sections.data_section {
            let address = sections.address_of(entry.offset).context("a pointer lies outside the data")?;
            let mut holders = self.statics.iter_mut().filter(|holder| holder.addresses.contains(&address)).peekable();
            if holders.peek().is_none() {
                self.roots.push(target);
            }
            holders.for_each(|holder| holder.points_at.push(target));
        }
        Ok(())
    }
}

impl<'a> Sections<'a> {
    fn read(bytes: &'a [u8]) -> Result<Self> {
        let mut sections = Self::default();
        let mut index = 0;
        for payload in Parser::new(0).parse_all(bytes) {
            let payload = payload?;
            let is_section = payload.as_section().is_some();
            match payload {
                Payload::DataSection(section) => {
                    sections.data_section = index;
                    let start = section.range().start;
                    for data in section {
                        let data = data?;
                        let DataKind::Active { offset_expr, .. } = data.kind else {
                            bail!("passive data is not supported")
                        };
                        let end = data.range.end - start;
                        let first = end - data.data.len();
                        sections.segments.push((first as u32..end as u32, constant(&offset_expr)?));
                    }
                }
                Payload::ImportSection(section) => {
                    for import in section.into_imports() {
                        sections.imported += u32::from(matches!(import?.ty, TypeRef::Func(_)));
                    }
                }
                Payload::ElementSection(section) => {
                    section.into_iter().try_for_each(|element| sections.add_slots(element?))?
                }
                Payload::CodeSectionStart { range, .. } => {
                    sections.code_section = index;
                    sections.code_start = range.start;
                }
                Payload::CodeSectionEntry(body) => {
                    sections.function_ends.push((body.range().end - sections.code_start) as u32)
                }
                Payload::CustomSection(section) => match section.as_known() {
                    KnownCustom::Name(names) => sections.names = function_names(names)?,
                    KnownCustom::Linking(linking) => sections.linking = Some(linking),
                    KnownCustom::Reloc(relocations) => sections.relocations.push(relocations),
                    _ => {}
                },
                _ => {}
            }
            index += u32::from(is_section);
        }
        Ok(sections)
    }

    fn add_slots(&mut self, element: wasmparser::Element<'_>) -> Result<()> {
        self.slots.extend(slots_of(element)?.into_iter().map(|(slot, function)| (function, slot)));
        Ok(())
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
