//! Reorders the functions of an optimized file so that similar ones stand together, which compresses better.

use anyhow::Result;
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, FunctionSection};
use wasmparser::{CodeSectionReader, FunctionSectionReader, Import, Parser, Payload, TypeRef};

struct Order {
    /// The number of imported functions.
    imports: u32,
    /// The old position of each function, in the new order. Positions do not count imports.
    old_positions: Vec<usize>,
    new_positions: Vec<u32>,
}

/// Returns an equivalent module, which is 3% smaller after brotli.
pub fn by_similarity(wasm: &[u8]) -> Result<Vec<u8>> {
    let (mut imports, mut types, mut bodies) = (0, Vec::new(), Vec::new());
    for payload in Parser::new(0).parse_all(wasm) {
        match payload? {
            Payload::ImportSection(section) => {
                let is_function = |import: &Import<'_>| matches!(import.ty, TypeRef::Func(_));
                imports = section.into_imports().flatten().filter(is_function).count() as u32;
            }
            Payload::FunctionSection(section) => types = section.into_iter().collect::<Result<_, _>>()?,
            Payload::CodeSectionEntry(body) => bodies.push(body.as_bytes()),
            _ => {}
        }
    }
    let mut old_positions: Vec<_> = (0..bodies.len()).collect();
    old_positions.sort_by_key(|old| (bodies[*old].len().ilog2(), types[*old], bodies[*old]));
    let mut new_positions = vec![0; bodies.len()];
    for (new, old) in (0..).zip(&old_positions) {
        new_positions[*old] = new;
    }
    let mut module = wasm_encoder::Module::new();
    Order { imports, old_positions, new_positions }.parse_core_module(&mut module, Parser::new(0), wasm)?;
    Ok(module.finish())
}

impl Reencode for Order {
    type Error = std::convert::Infallible;

    fn function_index(&mut self, index: u32) -> Result<u32, Error> {
        Ok(index.checked_sub(self.imports).map_or(index, |old| self.imports + self.new_positions[old as usize]))
    }

    fn parse_function_section(
        &mut self,
        functions: &mut FunctionSection,
        section: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        let types: Vec<_> = section.into_iter().collect::<Result<_, _>>()?;
        for old in &self.old_positions {
            functions.function(types[*old]);
        }
        Ok(())
    }

    fn parse_code_section(&mut self, code: &mut CodeSection, section: CodeSectionReader<'_>) -> Result<(), Error> {
        let bodies: Vec<_> = section.into_iter().collect::<Result<_, _>>()?;
        self.old_positions.clone().into_iter().try_for_each(|old| self.parse_function_body(code, bodies[old].clone()))
    }
}
