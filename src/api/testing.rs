//! *Test*, for the page's worker.

use super::{error, to_js};
use crate::chaos::{NodeTest, TEST_SEED, TestProgress, TestVerdict};
use crate::scenario::{format, parse};
use serde::Serialize;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
pub struct Test {
    test: NodeTest,
    verdict: Option<TestVerdict>,
}

#[derive(Serialize)]
struct TestObject {
    verdict: &'static str,
    runs: f64,
    healed: f64,
    work: f64,
    failure: Option<&'static str>,
    moves: Option<u32>,
    /// The failing scenario.
    text: Option<String>,
}

#[wasm_bindgen]
impl Test {
    /// # Errors
    /// Throws if the scenario is invalid or its protocol keeps a log.
    #[wasm_bindgen(constructor)]
    pub fn new(text: &str) -> Result<Test, JsValue> {
        let test = NodeTest::new(&parse(text).map_err(error)?, TEST_SEED);
        Ok(Self { test: test.ok_or_else(|| error("this protocol has no test"))?, verdict: None })
    }

    /// Does about this much work. Returns true once the test has ended.
    pub fn advance(&mut self, work: u32) -> bool {
        self.verdict = self.test.advance(work.into());
        self.verdict.is_some()
    }

    /// Does nothing, because an unfinished test already has the verdict `stopped`.
    pub fn stop(&self) {}

    /// Returns the result so far.
    ///
    /// # Errors
    /// Throws only if serialization fails.
    pub fn progress(&self) -> Result<JsValue, JsValue> {
        self.result()
    }

    /// # Errors
    /// Throws only if serialization fails.
    pub fn result(&self) -> Result<JsValue, JsValue> {
        let (verdict, finding) = match &self.verdict {
            None => ("stopped", None),
            Some(TestVerdict::FoundNothing) => ("passes", None),
            Some(TestVerdict::Found(finding)) => ("fails", Some(finding)),
        };
        let TestProgress { runs, healed, work } = self.test.progress();
        to_js(&TestObject {
            verdict,
            runs: runs as f64,
            healed: healed as f64,
            work: work as f64,
            failure: finding.map(|it| it.failure.word()),
            moves: finding.map(|it| it.moves as u32),
            text: finding.map(|it| format(&it.scenario)),
        })
    }
}
