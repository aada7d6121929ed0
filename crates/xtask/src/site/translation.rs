//! Sends Yew's changes of the DOM through `translation.js`, which explains why. Yew itself has no hook for that.

use crate::files;
use anyhow::{Context, Result};
use std::path::Path;

pub const SCRIPT: &str = "www/page/translation.js";
/// The programs that render with Yew.
pub const PROGRAMS: [&str; 2] = ["app", "data"];

/// The statements of wasm-bindgen's glue, and their replacements.
const CALLS: [(&str, &str); 3] = [
    ("arg0.insertBefore(arg1, arg2)", "paxosDom.insertBefore(arg0, arg1, arg2)"),
    ("arg0.removeChild(arg1)", "paxosDom.removeChild(arg0, arg1)"),
    (
        "arg0.nodeValue = arg1 === 0 ? undefined : getStringFromWasm0(arg1, arg2)",
        "paxosDom.setText(arg0, getStringFromWasm0(arg1, arg2))",
    ),
];

/// Changes the glue that wasm-bindgen has just written into `folder`.
pub fn connect(folder: &Path, program: &str) -> Result<()> {
    files::edit(&folder.join(format!("{program}.js")), |glue| {
        let mut glue = glue.to_owned();
        for (call, replacement) in CALLS {
            let start = glue.find(call).with_context(|| format!("the glue of {program} no longer has `{call}`"))?;
            glue.replace_range(start..start + call.len(), replacement);
        }
        Ok(files::read_text(SCRIPT)? + &glue)
    })
}
