//! A parsed WebAssembly module and its call graph.

use anyhow::{Context, Result, bail, ensure};
use std::collections::{BTreeMap, BTreeSet};
use wasmparser::{
    ConstExpr, DataKind, ElementItems, ElementKind, Export, FuncType, FunctionBody, Global, Import, KnownCustom,
    MemoryType, Name, Operator, Parser, Payload, TableType, TypeRef,
};

/// An active data segment.
#[derive(Clone, Copy)]
pub struct Data<'a> {
    pub address: u32,
    pub bytes: &'a [u8],
}

/// A function that the module defines.
#[derive(Default)]
pub struct Function<'a> {
    pub body: Vec<u8>,
    /// The mangled name.
    pub symbol: &'a str,
    /// The demangled name, without hashes.
    pub name: String,
    /// The targets of direct calls.
    pub calls: BTreeSet<u32>,
    /// The constants that could be pointers.
    pub numbers: BTreeSet<u32>,
}

/// A module as wasm-bindgen writes it: one memory, function pointers in table 0, and only functions as imports.
#[derive(Default)]
pub struct Module<'a> {
    pub types: Vec<FuncType>,
    pub imports: Vec<Import<'a>>,
    /// The type of each function, imported ones first.
    pub function_types: Vec<u32>,
    pub tables: Vec<TableType>,
    pub memory: Option<MemoryType>,
    pub globals: Vec<Global<'a>>,
    pub exports: Vec<Export<'a>>,
    /// The initial content of table 0: the function in each slot.
    pub slots: BTreeMap<u32, u32>,
    pub functions: Vec<Function<'a>>,
    pub data: Vec<Data<'a>>,
    names: BTreeMap<u32, &'a str>,
}

impl<'a> Module<'a> {
    /// Parses a module. Fails if it has no function names or uses a feature that the splitter does not support.
    pub fn read(bytes: &'a [u8]) -> Result<Self> {
        let mut module = Self::default();
        let mut bodies = Vec::new();
        for payload in Parser::new(0).parse_all(bytes) {
            match payload? {
                Payload::CodeSectionEntry(body) => bodies.push(body),
                payload => module.section(payload)?,
            }
        }
        ensure!(!module.names.is_empty(), "the module has no function names (was it stripped?)");
        let exports_table = |export: &Export<'_>| export.kind == wasmparser::ExternalKind::Table && export.index == 0;
        ensure!(!module.exports.iter().any(exports_table), "JavaScript could call any function through the table");
        for (place, body) in bodies.into_iter().enumerate() {
            let index = (module.imports.len() + place) as u32;
            let symbol = module.names.get(&index).copied().unwrap_or_default();
            let function = function(body, symbol).with_context(|| symbol.to_owned())?;
            module.functions.push(function);
        }
        Ok(module)
    }

    fn section(&mut self, payload: Payload<'a>) -> Result<()> {
        match payload {
            Payload::TypeSection(section) => {
                for ty in section.into_iter_err_on_gc_types() {
                    self.types.push(ty?);
                }
            }
            Payload::ImportSection(section) => {
                for import in section.into_imports() {
                    let import = import?;
                    let TypeRef::Func(ty) = import.ty else { bail!("the import {} is not a function", import.name) };
                    self.function_types.push(ty);
                    self.imports.push(import);
                }
            }
            Payload::FunctionSection(section) => {
                for ty in section {
                    self.function_types.push(ty?);
                }
            }
            Payload::TableSection(section) => {
                for table in section {
                    self.tables.push(table?.ty);
                }
            }
            Payload::MemorySection(section) => {
                for memory in section {
                    ensure!(self.memory.replace(memory?).is_none(), "multiple memories are not supported");
                }
            }
            Payload::GlobalSection(section) => self.globals = section.into_iter().collect::<Result<_, _>>()?,
            Payload::ExportSection(section) => self.exports = section.into_iter().collect::<Result<_, _>>()?,
            Payload::ElementSection(section) => {
                for element in section {
                    self.slots.extend(slots_of(element?)?);
                }
            }
            Payload::DataSection(section) => {
                for data in section {
                    let data = data?;
                    let DataKind::Active { memory_index: 0, offset_expr } = data.kind else {
                        bail!("passive data is not supported")
                    };
                    self.data.push(Data { address: constant(&offset_expr)?, bytes: data.data });
                }
            }
            Payload::CustomSection(section) => {
                if let KnownCustom::Name(names) = section.as_known() {
                    self.names = function_names(names)?;
                }
            }
            Payload::TagSection(_) => bail!("exceptions are not supported"),
            Payload::StartSection { .. } => bail!("a start function is not supported"),
            Payload::Version { .. }
            | Payload::DataCountSection { .. }
            | Payload::CodeSectionStart { .. }
            | Payload::End(_) => {}
            other => bail!("unsupported section: {other:?}"),
        }
        Ok(())
    }

    /// Returns the function with this index, or `None` if it is imported.
    pub fn function(&self, index: u32) -> Option<&Function<'a>> {
        self.functions.get((index as usize).checked_sub(self.imports.len())?)
    }

    /// Returns the indices of the functions that are not imported.
    pub fn own(&self) -> std::ops::Range<u32> {
        self.imports.len() as u32..self.function_types.len() as u32
    }

    /// Appends a function to the function table, and returns its slot.
    pub fn add_slot(&mut self, function: u32) -> u32 {
        let slot = self.slots.last_key_value().map_or(1, |(last, _)| last + 1);
        self.slots.insert(slot, function);
        if let Some(table) = self.tables.first_mut() {
            table.initial = table.initial.max(u64::from(slot) + 1);
            table.maximum = Some(table.initial);
        }
        slot
    }
}

fn function<'a>(body: FunctionBody<'a>, symbol: &'a str) -> Result<Function<'a>> {
    let (mut calls, mut numbers) = (BTreeSet::new(), BTreeSet::new());
    let mut operators = body.get_operators_reader()?;
    while !operators.eof() {
        match operators.read()? {
            Operator::Call { function_index } | Operator::ReturnCall { function_index } => {
                calls.insert(function_index);
            }
            Operator::I32Const { value } => {
                numbers.insert(value as u32);
            }
            Operator::RefFunc { .. } => bail!("ref.func is not supported"),
            Operator::MemoryInit { .. } | Operator::DataDrop { .. } => bail!("passive data is not supported"),
            operator => numbers.extend(offset(&operator)),
        }
    }
    // The alternate format omits hashes.
    let name = format!("{:#}", rustc_demangle::demangle(symbol));
    Ok(Function { body: body.as_bytes().to_vec(), symbol, name, calls, numbers })
}

/// Returns the constant offset of a load or store, which may be an absolute address.
fn offset(operator: &Operator<'_>) -> Option<u32> {
    macro_rules! memargs {
        ($($name:ident)*) => { match operator { $(Operator::$name { memarg })|* => Some(memarg.offset as u32), _ => None } };
    }
    memargs!(
        I32Load I64Load F32Load F64Load I32Load8S I32Load8U I32Load16S I32Load16U I64Load8S I64Load8U I64Load16S I64Load16U I64Load32S
        I64Load32U I32Store I64Store F32Store F64Store I32Store8 I32Store16 I64Store8 I64Store16 I64Store32
    )
}

/// Returns the slots that a segment fills, each with its function.
pub fn slots_of(element: wasmparser::Element<'_>) -> Result<Vec<(u32, u32)>> {
    let ElementKind::Active { table_index: None | Some(0), offset_expr } = element.kind else {
        bail!("only active segments of table 0 are supported")
    };
    let ElementItems::Functions(functions) = element.items else { bail!("element expressions are not supported") };
    (constant(&offset_expr)?..).zip(functions).map(|(slot, function)| Ok((slot, function?))).collect()
}

/// Evaluates the offset of a segment.
pub fn constant(expression: &ConstExpr<'_>) -> Result<u32> {
    match expression.get_operators_reader().read()? {
        Operator::I32Const { value } => Ok(value as u32),
        _ => bail!("a segment's offset is not a constant"),
    }
}

/// The names of functions, by index.
pub fn function_names<'a>(names: wasmparser::NameSectionReader<'a>) -> Result<BTreeMap<u32, &'a str>> {
    let mut found = BTreeMap::new();
    for part in names {
        if let Name::Function(map) = part? {
            for naming in map {
                let naming = naming?;
                found.insert(naming.index, naming.name);
            }
        }
    }
    Ok(found)
}
