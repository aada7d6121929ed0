//! Encodes the second file: the moved functions and data, and the imports from the first file.

use super::choice::Choice;
use super::data::Parts;
use super::first::{
    READY, Renumber, data_section, elements, encoded, function_names, ready_index, ready_name, shared_name, tables,
    types,
};
use super::module::Module;
use anyhow::{Context, Result, anyhow};
use std::collections::BTreeMap;
use wasm_encoder::reencode::{Reencode, RoundtripReencoder};
use wasm_encoder::{CodeSection, EntityType, Function, FunctionSection, ImportSection, StartSection, TypeSection};

/// The module name of all imports.
const FIRST: &str = "first";

pub fn encode(module: &Module<'_>, choice: &Choice, data: &Parts<'_>) -> Result<Vec<u8>> {
    let mut renumber = numbers(choice);
    let start = (choice.shared.len() + choice.moved.len()) as u32;
    let mut types: TypeSection = types(module)?;
    let start_type = types.len();
    types.ty().function([], []);
    let mut functions = FunctionSection::new();
    for index in &choice.moved {
        functions.function(module.function_types[*index as usize]);
    }
    functions.function(start_type);
    let mut out = wasm_encoder::Module::new();
    out.section(&types);
    out.section(&imports(module, choice)?);
    out.section(&functions);
    out.section(&StartSection { function_index: start });
    out.section(&elements(slots(module, choice, &renumber).into_iter()));
    let mut code = CodeSection::new();
    for function in choice.moved.iter().filter_map(|index| module.function(*index)) {
        encoded(renumber.parse_function_body(&mut code, function.body.clone()))
            .with_context(|| function.name.clone())?;
    }
    code.function(&set_ready(module));
    out.section(&code);
    out.section(&data_section(&data.second));
    out.section(&function_names(module, &renumber));
    Ok(out.finish())
}

/// Returns the table slots of the moved functions, including the slots added for stubs.
fn slots(module: &Module<'_>, choice: &Choice, renumber: &Renumber) -> BTreeMap<u32, u32> {
    let own = module.slots.iter().map(|(slot, function)| (*slot, *function));
    let added = choice.stubs.iter().map(|(function, slot)| (*slot, *function));
    let moved = own.chain(added).filter(|(_, function)| choice.moved.contains(function));
    moved.map(|(slot, function)| (slot, renumber.functions[&function])).collect()
}

/// Numbers the imported functions first, then the moved ones.
fn numbers(choice: &Choice) -> Renumber {
    let all = choice.shared.iter().chain(&choice.moved);
    Renumber { functions: all.enumerate().map(|(new, old)| (*old, new as u32)).collect() }
}

fn imports(module: &Module<'_>, choice: &Choice) -> Result<ImportSection> {
    let mut section = ImportSection::new();
    let memory = module.memory.context("the module has no memory")?;
    let memory = RoundtripReencoder.memory_type(memory).map_err(|error| anyhow!("{error}"))?;
    section.import(FIRST, &shared_name('m', 0), EntityType::Memory(memory));
    for (place, table) in tables(module, choice)?.into_iter().enumerate() {
        section.import(FIRST, &shared_name('t', place as u32), EntityType::Table(table));
    }
    for (place, global) in module.globals.iter().enumerate() {
        let ty = RoundtripReencoder.global_type(global.ty).map_err(|error| anyhow!("{error}"))?;
        section.import(FIRST, &shared_name('g', place as u32), EntityType::Global(ty));
    }
    section.import(FIRST, &ready_name(module), EntityType::Global(READY));
    for (place, function) in choice.shared.iter().enumerate() {
        section.import(
            FIRST,
            &shared_name('f', place as u32),
            EntityType::Function(module.function_types[*function as usize]),
        );
    }
    Ok(section)
}

/// Returns the start function, which runs after the table and memory are filled.
fn set_ready(module: &Module<'_>) -> Function {
    let mut function = Function::new([]);
    function.instructions().i32_const(1).global_set(ready_index(module)).end();
    function
}
