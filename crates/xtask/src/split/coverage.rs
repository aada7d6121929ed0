//! Instruments a module to record which functions run.
//!
//! The module gets a second memory, exported as `coverage`. On entry, function number N sets byte N of it.

use super::module::Module;
use anyhow::Result;
use std::convert::Infallible;
use wasm_encoder::reencode::{Error, Reencode, utils};
use wasm_encoder::{ExportKind, ExportSection, Function, MemArg, MemorySection, MemoryType};
use wasmparser::{ExportSectionReader, FunctionBody, MemorySectionReader, Parser};

const MEMORY_INDEX: u32 = 1;
const PAGE_BYTES: u32 = 65_536;

pub fn instrument(wasm: &[u8]) -> Result<Vec<u8>> {
    let functions = Module::read(wasm)?.own();
    let mut instrumenter = Instrumenter { next_function: functions.start, pages: functions.end.div_ceil(PAGE_BYTES) };
    let mut output = wasm_encoder::Module::new();
    instrumenter.parse_core_module(&mut output, Parser::new(0), wasm)?;
    Ok(output.finish())
}

struct Instrumenter {
    next_function: u32,
    pages: u32,
}

impl Reencode for Instrumenter {
    type Error = Infallible;

    fn parse_memory_section(&mut self, out: &mut MemorySection, section: MemorySectionReader<'_>) -> Result<(), Error> {
        utils::parse_memory_section(self, out, section)?;
        let minimum = self.pages.into();
        out.memory(MemoryType { minimum, maximum: None, memory64: false, shared: false, page_size_log2: None });
        Ok(())
    }

    fn parse_export_section(&mut self, out: &mut ExportSection, section: ExportSectionReader<'_>) -> Result<(), Error> {
        out.export("coverage", ExportKind::Memory, MEMORY_INDEX);
        utils::parse_export_section(self, out, section)
    }

    fn new_function_with_parsed_locals(&mut self, body: &FunctionBody<'_>) -> Result<Function, Error> {
        let mut function = utils::new_function_with_parsed_locals(self, body)?;
        let flag = MemArg { offset: self.next_function.into(), align: 0, memory_index: MEMORY_INDEX };
        function.instructions().i32_const(0).i32_const(1).i32_store8(flag);
        self.next_function += 1;
        Ok(function)
    }
}
