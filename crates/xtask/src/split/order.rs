//! Reorders the functions of an optimized file so that similar ones stand together, which compresses better.

use anyhow::Result;
use std::collections::{HashMap, HashSet};
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, FunctionSection};
use wasmparser::{CodeSectionReader, FunctionSectionReader, Import, Parser, Payload, TypeRef};

/// Functions are compared by their runs of this many bytes.
const RUN_BYTES: usize = 6;
/// A run that more functions contain says nothing about their similarity.
const MAX_HOLDERS: usize = 200;
/// The influence of a function fades over this distance, because gzip looks back only 32 KB.
const FADE_BYTES: f64 = 10_000.0;

struct Order {
    /// The number of imported functions.
    imports: u32,
    /// The old position of each function, in the new order. Positions do not count imports.
    old_positions: Vec<usize>,
    new_positions: Vec<u32>,
}

/// Returns an equivalent module, which is about 5% smaller after gzip.
pub fn by_similarity(wasm: &[u8]) -> Result<Vec<u8>> {
    let (mut imports, mut bodies) = (0, Vec::new());
    for payload in Parser::new(0).parse_all(wasm) {
        match payload? {
            Payload::ImportSection(section) => {
                let is_function = |import: &Import<'_>| matches!(import.ty, TypeRef::Func(_));
                imports = section.into_imports().flatten().filter(is_function).count() as u32;
            }
            Payload::CodeSectionEntry(body) => bodies.push(body.as_bytes()),
            _ => {}
        }
    }
    let old_positions = chain(&bodies);
    let mut new_positions = vec![0; bodies.len()];
    for (new, old) in (0..).zip(&old_positions) {
        new_positions[*old] = new;
    }
    let mut module = wasm_encoder::Module::new();
    Order { imports, old_positions, new_positions }.parse_core_module(&mut module, Parser::new(0), wasm)?;
    Ok(module.finish())
}

/// Returns an order in which each function is the one that has most in common with those just before it.
fn chain(bodies: &[&[u8]]) -> Vec<usize> {
    let mut holders = HashMap::<&[u8], Vec<usize>>::new();
    for (index, body) in bodies.iter().enumerate() {
        body.windows(RUN_BYTES).for_each(|run| holders.entry(run).or_default().push(index));
    }
    holders.values_mut().for_each(Vec::dedup);
    holders.retain(|_, holders| (2..MAX_HOLDERS).contains(&holders.len()));
    let (mut rest, mut scores, mut order) = (Vec::from_iter(0..bodies.len()), vec![0.0_f64; bodies.len()], Vec::new());
    while let Some(best) = (0..rest.len()).max_by(|a, b| scores[rest[*a]].total_cmp(&scores[rest[*b]])) {
        let next = rest.swap_remove(best);
        let (body, mut seen) = (bodies[next], HashSet::new());
        order.push(next);
        let fading = FADE_BYTES / (FADE_BYTES + body.len() as f64);
        rest.iter().for_each(|other| scores[*other] *= fading);
        for others in body.windows(RUN_BYTES).filter_map(|run| holders.get(run).filter(|_| seen.insert(run))) {
            others.iter().for_each(|other| scores[*other] += 1.0 / (others.len() * bodies[*other].len()) as f64);
        }
    }
    order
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

#[cfg(test)]
mod tests {
    #[test]
    fn similar_functions_become_neighbours() {
        let bodies = ["prepare 1", "accepted 1", "prepare 2", "accepted 2"].map(str::as_bytes);
        assert_eq!(super::chain(&bodies), [3, 1, 2, 0]);
    }
}
