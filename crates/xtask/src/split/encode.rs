//! Encodes the core or a part as a WebAssembly file.

use super::CORE;
use super::divide::{Graph, Piece};
use super::linked::Item;
use anyhow::{Context, Result, ensure};
use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{
    CodeSection, ConstExpr, DataSection, ElementSection, Elements, EntityType, ExportKind, ExportSection,
    FunctionSection, GlobalSection, ImportSection, MemorySection, NameMap, NameSection, TableSection, TypeSection,
};
use wasmparser::{BinaryReader, FunctionBody};

/// The module from which a part imports. `www/page/loader.js` fills it with the exports of all loaded files.
const PROGRAM: &str = "program";
/// A data segment spans gaps up to this size, because the header of another segment would take more room.
const MAX_GAP_BYTES: usize = 12;

/// Maps the indices of functions in the whole program to those in one file.
struct Renumber(BTreeMap<u32, u32>);

impl Reencode for Renumber {
    type Error = Infallible;

    fn function_index(&mut self, index: u32) -> Result<u32, Error> {
        Ok(self.0[&index])
    }
}

pub struct Encoder<'a> {
    graph: Graph<'a>,
    parts: &'a [Piece],
    /// The functions that each part imports.
    imports: BTreeMap<&'a str, BTreeSet<u32>>,
    /// Some names contain it, so that the files of two builds cannot link.
    build: u32,
}

impl<'a> Encoder<'a> {
    pub fn new(graph: Graph<'a>, parts: &'a [Piece], build: u32) -> Self {
        let imports_of = |part: &Piece| {
            let used = part.items.keys().flat_map(|item| graph.used_by(*item));
            let missing = used.filter(|item| !part.items.contains_key(item));
            missing.filter_map(|item| if let Item::Function(index) = item { Some(index) } else { None }).collect()
        };
        let imports = parts.iter().map(|part| (part.name, imports_of(part))).collect();
        Self { graph, parts, imports, build }
    }

    fn memory(&self) -> String {
        format!("memory of {:08x}", self.build)
    }

    /// wasm-bindgen's names contain hashes, which would take 7 KB in the core and its glue.
    fn short_import(&self, index: usize) -> String {
        format!("_{:08x}_{index}", self.build)
    }

    /// Renames the core's imports in wasm-bindgen's JavaScript.
    pub fn with_short_imports(&self, glue: &str) -> Result<String> {
        self.graph.module.imports.iter().enumerate().try_fold(glue.to_owned(), |glue, (index, import)| {
            let key = format!(" {}:", import.name);
            ensure!(glue.matches(&key).count() == 1, "the glue does not define {} exactly once", import.name);
            Ok(glue.replace(&key, &format!(" {}:", self.short_import(index))))
        })
    }

    pub fn encode(&self, part: &Piece, keeps_names: bool) -> Result<Vec<u8>> {
        let module = self.graph.module;
        let mut renumber = Renumber(self.imports[part.name].iter().copied().chain(part.functions()).zip(0..).collect());
        let mut types = TypeSection::new();
        for ty in &module.types {
            types.ty().func_type(&renumber.func_type(ty.clone())?);
        }
        let (mut functions, mut code, mut names) = (FunctionSection::new(), CodeSection::new(), NameMap::new());
        for (index, function) in part.functions().filter_map(|index| Some((index, module.function(index)?))) {
            functions.function(module.function_types[index as usize]);
            renumber.parse_function_body(&mut code, FunctionBody::new(BinaryReader::new(&function.body, 0)))?;
            names.append(renumber.0[&index], &function.name);
        }
        let (mut file, mut exports) = (wasm_encoder::Module::new(), self.exports(part, &renumber));
        file.section(&types).section(&self.imports(part, &mut renumber)?).section(&functions);
        if part.name == CORE {
            self.define_state(&mut file, &mut exports, &mut renumber)?;
        }
        file.section(&exports).section(&self.elements(part, &renumber)).section(&code).section(&self.data(part));
        if keeps_names {
            let mut name_section = NameSection::new();
            name_section.functions(&names);
            file.section(&name_section);
        }
        Ok(file.finish())
    }

    fn imports(&self, part: &Piece, renumber: &mut Renumber) -> Result<ImportSection> {
        let (module, mut section) = (self.graph.module, ImportSection::new());
        if part.name == CORE {
            for (index, import) in module.imports.iter().enumerate() {
                section.import(import.module, &self.short_import(index), renumber.entity_type(import.ty)?);
            }
            return Ok(section);
        }
        section.import(PROGRAM, &self.memory(), renumber.memory_type(module.memory.context("there is no memory")?)?);
        for (index, table) in module.tables.iter().enumerate() {
            section.import(PROGRAM, &format!("table {index}"), renumber.table_type(*table)?);
        }
        for (index, global) in module.globals.iter().enumerate() {
            section.import(PROGRAM, &format!("global {index}"), renumber.global_type(global.ty)?);
        }
        for index in &self.imports[part.name] {
            section.import(PROGRAM, &index.to_string(), EntityType::Function(module.function_types[*index as usize]));
        }
        Ok(section)
    }

    /// Defines the tables, the memory and the globals, and exports them along with the program's own exports.
    fn define_state(
        &self,
        file: &mut wasm_encoder::Module,
        exports: &mut ExportSection,
        renumber: &mut Renumber,
    ) -> Result<()> {
        let module = self.graph.module;
        let (mut tables, mut memories, mut globals) = (TableSection::new(), MemorySection::new(), GlobalSection::new());
        for (index, table) in (0..).zip(&module.tables) {
            tables.table(renumber.table_type(*table)?);
            exports.export(&format!("table {index}"), ExportKind::Table, index);
        }
        memories.memory(renumber.memory_type(module.memory.context("there is no memory")?)?);
        exports.export(&self.memory(), ExportKind::Memory, 0);
        for (index, global) in (0..).zip(&module.globals) {
            renumber.parse_global(&mut globals, global.clone())?;
            exports.export(&format!("global {index}"), ExportKind::Global, index);
        }
        file.section(&tables).section(&memories).section(&globals);
        Ok(module.exports.iter().try_for_each(|export| renumber.parse_export(exports, *export))?)
    }

    /// Exports the functions that later parts import.
    fn exports(&self, part: &Piece, renumber: &Renumber) -> ExportSection {
        let later: Vec<_> = self.parts.iter().filter(|other| other.bases.contains(&part.name)).collect();
        let mut section = ExportSection::new();
        for index in part.functions().filter(|index| later.iter().any(|other| self.imports[other.name].contains(index)))
        {
            section.export(&index.to_string(), ExportKind::Func, renumber.0[&index]);
        }
        section
    }

    /// Fills the function table, with one segment for each run of consecutive slots.
    fn elements(&self, part: &Piece, renumber: &Renumber) -> ElementSection {
        let all = self.graph.module.slots.iter();
        let slots: Vec<_> = all.filter(|(slot, _)| part.items.contains_key(&Item::Slot(**slot))).collect();
        let mut section = ElementSection::new();
        for run in slots.chunk_by(|a, b| a.0 + 1 == *b.0) {
            let functions = run.iter().map(|(_, function)| renumber.0[function]).collect();
            section.active(None, &ConstExpr::i32_const(*run[0].0 as i32), Elements::Functions(functions));
        }
        section
    }

    /// The core also gets the bytes that belong to no static. Nobody needs to write zeros.
    fn data(&self, part: &Piece) -> DataSection {
        let Graph { module, linked } = self.graph;
        let bytes = |addresses: &std::ops::Range<u32>| addresses.start as usize..addresses.end as usize;
        let ends = module.data.iter().map(|data| data.address as usize + data.bytes.len());
        let size = ends.chain(linked.statics.iter().map(|one| bytes(&one.addresses).end)).max().unwrap_or_default();
        let mut is_needed = vec![part.name == CORE; size];
        linked.statics.iter().for_each(|one| is_needed[bytes(&one.addresses)].fill(false));
        for item in part.items.keys() {
            if let Item::Static(index) = item {
                is_needed[bytes(&linked.statics[*index].addresses)].fill(true);
            }
        }
        let mut section = DataSection::new();
        for data in &module.data {
            let start = data.address as usize;
            let offsets: Vec<_> =
                (0..data.bytes.len()).filter(|at| is_needed[start + at] && data.bytes[*at] != 0).collect();
            for run in offsets.chunk_by(|a, b| b - a <= MAX_GAP_BYTES) {
                let piece = &data.bytes[run[0]..=run[run.len() - 1]];
                section.active(0, &ConstExpr::i32_const((start + run[0]) as i32), piece.iter().copied());
            }
        }
        section
    }
}
