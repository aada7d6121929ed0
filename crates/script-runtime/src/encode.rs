//! Writes a JavaScript value as data: JSON with sorted keys, plus `undefined`.

use rquickjs::atom::PredefinedAtom;
use rquickjs::convert::Coerced;
use rquickjs::function::Opt;
use rquickjs::{Array, Atom, CString, Object, Type, Value, qjs};
use std::collections::BTreeMap;
use std::fmt::Write;

const MAX_BYTES: usize = 16 << 10;
const MAX_DEPTH: usize = 32;

enum Failure {
    /// What is no data, such as `Set`, and the path to it.
    NotData(String, String),
    TooLarge,
    /// A getter or a proxy threw.
    Thrown(rquickjs::Error),
}

impl From<rquickjs::Error> for Failure {
    fn from(error: rquickjs::Error) -> Self {
        Self::Thrown(error)
    }
}

impl Failure {
    fn not_data(what: &str) -> Self {
        Self::NotData(what.to_owned(), String::new())
    }

    fn within(self, step: &str) -> Self {
        match self {
            Self::NotData(what, path) => Self::NotData(what, format!("{step}{path}")),
            other => other,
        }
    }
}

/// Finds an object that occurs twice. Data cannot express that, and has two copies instead.
struct Sharing<'js> {
    /// By address. Holding an object keeps another from taking its address.
    seen: Option<BTreeMap<usize, Value<'js>>>,
    /// The path to its second place.
    path: Option<String>,
}

impl<'js> Sharing<'js> {
    fn visit(&mut self, object: &Value<'js>) {
        let Some(seen) = self.seen.as_mut().filter(|_| self.path.is_none() && !object.is_proxy()) else { return };
        // SAFETY: the value is a live object of its context. It is no proxy, so the test runs no code.
        let (address, is_extensible) = unsafe {
            let (ctx, raw) = (object.ctx().as_raw().as_ptr(), object.as_raw());
            (qjs::JS_VALUE_GET_PTR(raw).addr(), qjs::JS_IsExtensible(ctx, raw) > 0)
        };
        // Nothing can change a frozen object, such as a part of the disk.
        self.path = (is_extensible && seen.insert(address, object.clone()).is_some()).then(String::new);
    }
}

/// Returns the value as data, or else `!`, the keyword of a refusal, a tab, the path and what was found there.
/// If the value has an object twice, sets `report.shared` to its path.
pub fn encode<'js>(value: Value<'js>, Opt(report): Opt<Value<'js>>) -> rquickjs::Result<String> {
    let (mut text, report) = (String::with_capacity(512), report.and_then(Value::into_object));
    let mut sharing = Sharing { seen: report.as_ref().map(|_| BTreeMap::new()), path: None };
    match write(&value, 0, &mut text, &mut sharing) {
        Ok(()) => report.map_or(Ok(()), |report| report.set("shared", sharing.path)).map(|()| text),
        Err(Failure::NotData(what, path)) => Ok(format!("!not-data\t{path}: {what}")),
        Err(Failure::TooLarge) => Ok("!too-large\t".to_owned()),
        Err(Failure::Thrown(error)) => Err(error),
    }
}

/// Writes an element or a field. `step` leads to it from its owner.
fn write_part<'js>(
    part: &Value<'js>,
    step: impl Fn() -> String,
    depth: usize,
    text: &mut String,
    sharing: &mut Sharing<'js>,
) -> Result<(), Failure> {
    let was_found = sharing.path.is_some();
    write(part, depth + 1, text, sharing).map_err(|failure| failure.within(&step()))?;
    if let Some(path) = sharing.path.as_mut().filter(|_| !was_found) {
        path.insert_str(0, &step());
    }
    Ok(())
}

fn write<'js>(value: &Value<'js>, depth: usize, text: &mut String, sharing: &mut Sharing<'js>) -> Result<(), Failure> {
    match value.type_of() {
        Type::Undefined => text.push_str("undefined"),
        Type::Null => text.push_str("null"),
        Type::Bool => text.push_str(if value.as_bool() == Some(true) { "true" } else { "false" }),
        Type::Int => match value.as_int().unwrap_or_default() {
            digit @ 0..10 => text.push(char::from(b'0' + digit as u8)),
            number => drop(write!(text, "{number}")),
        },
        Type::Float => match value.get::<Coerced<String>>()?.0 {
            number if value.as_float().is_some_and(f64::is_finite) => text.push_str(&number),
            other => return Err(Failure::not_data(&other)),
        },
        Type::String => write_string(value, text)?,
        Type::Function | Type::Constructor => return Err(Failure::not_data("function")),
        Type::Symbol => return Err(Failure::not_data("Symbol")),
        Type::BigInt => return Err(Failure::not_data("BigInt")),
        _ if depth > MAX_DEPTH => return Err(Failure::not_data("…")),
        _ => {
            sharing.visit(value);
            match value.as_array() {
                Some(array) => write_array(array, depth, text, sharing)?,
                None => write_object(&value.get()?, depth, text, sharing)?,
            }
        }
    }
    if text.len() > MAX_BYTES { Err(Failure::TooLarge) } else { Ok(()) }
}

fn write_string(value: &Value<'_>, text: &mut String) -> Result<(), Failure> {
    match as_plain(&value.get::<rquickjs::String<'_>>()?.to_cstring()?) {
        Some(plain) => write_quoted(plain, text),
        // JSON also escapes unpaired surrogates, which a Rust string cannot hold.
        None => text.push_str(&value.ctx().json_stringify(value)?.ok_or(Failure::TooLarge)?.to_string()?),
    }
    Ok(())
}

/// Returns the text if it needs no escapes.
fn as_plain<'a>(text: &'a CString<'_>) -> Option<&'a str> {
    let is_plain = text.as_bytes().iter().all(|&byte| byte >= b' ' && byte != b'"' && byte != b'\\');
    str::from_utf8(text.as_bytes()).ok().filter(|_| is_plain)
}

fn write_quoted(plain: &str, text: &mut String) {
    text.push('"');
    text.push_str(plain);
    text.push('"');
}

fn write_array<'js>(
    array: &Array<'js>,
    depth: usize,
    text: &mut String,
    sharing: &mut Sharing<'js>,
) -> Result<(), Failure> {
    let length: f64 = array.as_object().get(PredefinedAtom::Length)?;
    if array.as_object().keys::<Atom<'_>>().len() as f64 != length {
        return Err(Failure::not_data("[ , ]"));
    }
    text.push('[');
    for index in 0..length as usize {
        text.extend((index > 0).then_some(','));
        write_part(&array.get(index)?, || format!("[{index}]"), depth, text, sharing)?;
    }
    text.push(']');
    Ok(())
}

fn write_object<'js>(
    object: &Object<'js>,
    depth: usize,
    text: &mut String,
    sharing: &mut Sharing<'js>,
) -> Result<(), Failure> {
    // Only `Object.prototype` has no prototype of its own.
    if let Some(class) = object.get_prototype().filter(|prototype| prototype.get_prototype().is_some()) {
        let name = class.get::<_, Object<'_>>("constructor").and_then(|it| it.get::<_, Coerced<String>>("name"));
        return Err(Failure::not_data(&name?.0));
    }
    let atoms = object.keys::<Atom<'_>>();
    let mut keys = Vec::with_capacity(atoms.len());
    for key in atoms {
        let key = key?;
        keys.push((key.to_js_string()?.to_cstring()?, key));
    }
    // Keys are short, and mostly differ in their first letter, which makes this faster than comparing slices.
    keys.sort_unstable_by(|one, other| one.0.as_bytes().iter().cmp(other.0.as_bytes()));
    text.push('{');
    for (index, (name, key)) in keys.into_iter().enumerate() {
        text.extend((index > 0).then_some(','));
        match as_plain(&name) {
            Some(plain) => write_quoted(plain, text),
            None => write_string(key.to_js_string()?.as_value(), text)?,
        }
        text.push(':');
        let step = || format!(".{}", String::from_utf8_lossy(name.as_bytes()));
        write_part(&object.get(key)?, step, depth, text, sharing)?;
    }
    text.push('}');
    Ok(())
}
