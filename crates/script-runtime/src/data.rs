//! Converts between JavaScript values and data: JSON with sorted keys, plus `undefined`.

use rquickjs::convert::Coerced;
use rquickjs::{Array, Atom, Ctx, Object, Type, Value};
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

    fn within(self, step: std::fmt::Arguments<'_>) -> Self {
        match self {
            Self::NotData(what, path) => Self::NotData(what, format!("{step}{path}")),
            other => other,
        }
    }
}

/// Returns the value as data, or else `!`, the keyword of a refusal, a tab, the path and what was found there.
pub fn encode(value: Value<'_>) -> rquickjs::Result<String> {
    let mut text = String::with_capacity(128);
    match write(&value, 0, &mut text) {
        Ok(()) => Ok(text),
        Err(Failure::NotData(what, path)) => Ok(format!("!not-data\t{path}: {what}")),
        Err(Failure::TooLarge) => Ok("!too-large\t".to_owned()),
        Err(Failure::Thrown(error)) => Err(error),
    }
}

fn write(value: &Value<'_>, depth: usize, text: &mut String) -> Result<(), Failure> {
    match value.type_of() {
        Type::Undefined => text.push_str("undefined"),
        Type::Null => text.push_str("null"),
        Type::Bool => text.push_str(if value.as_bool() == Some(true) { "true" } else { "false" }),
        Type::Int => drop(write!(text, "{}", value.as_int().unwrap_or_default())),
        Type::Float => match value.get::<Coerced<String>>()?.0 {
            number if value.as_float().is_some_and(f64::is_finite) => text.push_str(&number),
            other => return Err(Failure::not_data(&other)),
        },
        Type::String => write_string(value, text)?,
        Type::Function | Type::Constructor => return Err(Failure::not_data("function")),
        Type::Symbol => return Err(Failure::not_data("Symbol")),
        Type::BigInt => return Err(Failure::not_data("BigInt")),
        _ if depth > MAX_DEPTH => return Err(Failure::not_data("…")),
        _ => match value.as_array() {
            Some(array) => write_array(array, depth, text)?,
            None => write_object(&value.get()?, depth, text)?,
        },
    }
    if text.len() > MAX_BYTES { Err(Failure::TooLarge) } else { Ok(()) }
}

fn write_string(value: &Value<'_>, text: &mut String) -> Result<(), Failure> {
    match value.get::<String>() {
        Ok(plain) if is_plain(&plain) => text.extend(["\"", &plain, "\""]),
        // JSON also escapes unpaired surrogates, which a Rust string cannot hold.
        _ => text.push_str(&value.ctx().json_stringify(value)?.ok_or(Failure::TooLarge)?.to_string()?),
    }
    Ok(())
}

fn is_plain(text: &str) -> bool {
    text.bytes().all(|byte| byte >= b' ' && byte != b'"' && byte != b'\\')
}

fn write_array(array: &Array<'_>, depth: usize, text: &mut String) -> Result<(), Failure> {
    let length: f64 = array.as_object().get("length")?;
    if array.as_object().keys::<Atom<'_>>().len() as f64 != length {
        return Err(Failure::not_data("[ , ]"));
    }
    text.push('[');
    for index in 0..length as usize {
        text.push_str(if index > 0 { "," } else { "" });
        write(&array.get(index)?, depth + 1, text).map_err(|failure| failure.within(format_args!("[{index}]")))?;
    }
    text.push(']');
    Ok(())
}

fn write_object(object: &Object<'_>, depth: usize, text: &mut String) -> Result<(), Failure> {
    // Only `Object.prototype` has no prototype of its own.
    if let Some(class) = object.get_prototype().filter(|prototype| prototype.get_prototype().is_some()) {
        let name = class.get::<_, Object<'_>>("constructor").and_then(|it| it.get::<_, Coerced<String>>("name"));
        return Err(Failure::not_data(&name?.0));
    }
    let mut keys = Vec::new();
    for key in object.keys::<Atom<'_>>() {
        let key = key?;
        keys.push((key.to_string_lossy()?, key));
    }
    keys.sort_unstable_by(|one, other| one.0.cmp(&other.0));
    text.push('{');
    for (index, (name, key)) in keys.into_iter().enumerate() {
        text.push_str(if index > 0 { "," } else { "" });
        match is_plain(&name) && !name.contains(char::REPLACEMENT_CHARACTER) {
            true => text.extend(["\"", &name, "\""]),
            false => write_string(key.to_js_string()?.as_value(), text)?,
        }
        text.push(':');
        write(&object.get(key)?, depth + 1, text).map_err(|failure| failure.within(format_args!(".{name}")))?;
    }
    text.push('}');
    Ok(())
}

pub fn decode<'js>(ctx: Ctx<'js>, text: String) -> rquickjs::Result<Value<'js>> {
    if !text.contains("undefined") {
        return ctx.json_parse(text);
    }
    // Data has no infinite numbers, so one can stand for `undefined` while the JSON is parsed.
    let (mut json, mut is_quoted, mut rest) = (String::with_capacity(text.len()), false, text.as_str());
    while let Some(at) = rest.find(['"', '\\', 'u']) {
        let (before, from) = rest.split_at(at);
        let (taken, written) = match from.as_bytes()[0] {
            b'\\' => (2, &from[..2]),
            b'u' if !is_quoted && from.starts_with("undefined") => ("undefined".len(), "1e999"),
            _ => (1, &from[..1]),
        };
        is_quoted ^= written == "\"";
        json.extend([before, written]);
        rest = &from[taken..];
    }
    restore_undefined(ctx.json_parse(json + rest)?)
}

fn restore_undefined(value: Value<'_>) -> rquickjs::Result<Value<'_>> {
    if value.as_float().is_some_and(f64::is_infinite) {
        return Ok(Value::new_undefined(value.ctx().clone()));
    }
    if let Some(object) = value.as_object() {
        for entry in object.props::<Atom<'_>, Value<'_>>() {
            let (key, inner) = entry?;
            object.set(key, restore_undefined(inner)?)?;
        }
    }
    Ok(value)
}
