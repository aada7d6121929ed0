//! Reads data. Unlike `JSON.parse`, this knows `undefined`, and freezes an object while building it, which is cheaper.

use rquickjs::{Array, Ctx, Error, Object, Result, Value, qjs};

pub fn decode(text: rquickjs::String<'_>) -> Result<Value<'_>> {
    read(text, false)
}

pub fn decode_frozen(text: rquickjs::String<'_>) -> Result<Value<'_>> {
    read(text, true)
}

fn read(text: rquickjs::String<'_>, is_frozen: bool) -> Result<Value<'_>> {
    let (ctx, text) = (text.ctx().clone(), text.to_cstring()?);
    Reader { ctx, rest: text.as_bytes(), is_frozen }.value()
}

/// Data has no spaces between its tokens.
struct Reader<'js, 'a> {
    ctx: Ctx<'js>,
    rest: &'a [u8],
    is_frozen: bool,
}

impl<'js, 'a> Reader<'js, 'a> {
    fn skip(&mut self, sign: u8) -> bool {
        let is_next = self.rest.first() == Some(&sign);
        self.rest = &self.rest[usize::from(is_next)..];
        is_next
    }

    /// Takes a primitive. If it is a string of ASCII without escapes, also returns its content.
    fn token(&mut self) -> (&'a [u8], Option<&'a [u8]>) {
        let text = self.rest;
        let mut is_simple = text.first() == Some(&b'"');
        let mut end = 1;
        if is_simple {
            while let Some(&byte) = text.get(end).filter(|&&byte| byte != b'"') {
                is_simple &= byte != b'\\' && byte.is_ascii();
                end += 1 + usize::from(byte == b'\\');
            }
            end += 1;
        } else {
            end = text.iter().position(|byte| matches!(byte, b',' | b']' | b'}')).unwrap_or(text.len());
        }
        let (token, rest) = text.split_at(end.min(text.len()));
        self.rest = rest;
        (token, is_simple.then(|| &text[1..end - 1]))
    }

    fn value(&mut self) -> Result<Value<'js>> {
        if self.skip(b'{') {
            return self.object();
        }
        if self.skip(b'[') {
            return self.array();
        }
        let ctx = self.ctx.clone();
        Ok(match self.token() {
            (_, Some(content)) => rquickjs::String::from_str(ctx, str::from_utf8(content)?)?.into_value(),
            (b"undefined", _) => Value::new_undefined(ctx),
            (b"null", _) => Value::new_null(ctx),
            (b"true", _) => Value::new_bool(ctx, true),
            (b"false", _) => Value::new_bool(ctx, false),
            (digits, _) if (1..10).contains(&digits.len()) && digits.iter().all(u8::is_ascii_digit) => {
                Value::new_int(ctx, digits.iter().fold(0, |number, digit| 10 * number + i32::from(digit - b'0')))
            }
            (other, _) => ctx.json_parse(other)?,
        })
    }

    fn array(&mut self) -> Result<Value<'js>> {
        let (array, mut index) = (Array::new(self.ctx.clone())?.into_value(), 0);
        let ctx = self.ctx.as_raw().as_ptr();
        while !self.skip(b']') {
            let value = self.value()?;
            // SAFETY: the context is alive, and the atom is a new one of it.
            unsafe { self.define(&array, qjs::JS_NewAtomUInt32(ctx, index), &value)? };
            index += 1;
            self.skip(b',');
        }
        if self.is_frozen {
            // SAFETY: the array belongs to this context.
            checked(unsafe { qjs::JS_FreezeObject(ctx, array.as_raw()) })?;
        }
        Ok(array)
    }

    fn object(&mut self) -> Result<Value<'js>> {
        let object = Object::new(self.ctx.clone())?.into_value();
        let ctx = self.ctx.as_raw().as_ptr();
        while !self.skip(b'}') {
            let (key, content) = self.token();
            self.skip(b':');
            let value = self.value()?;
            // SAFETY: the context, the text and the parsed key are alive, and the atom is a new one of this context.
            unsafe {
                let atom = match content {
                    Some(name) => qjs::JS_NewAtomLen(ctx, name.as_ptr().cast(), name.len() as _),
                    None => qjs::JS_ValueToAtom(ctx, self.ctx.json_parse(key)?.as_raw()),
                };
                self.define(&object, atom, &value)?;
            }
            self.skip(b',');
        }
        if self.is_frozen {
            // SAFETY: the object belongs to this context.
            checked(unsafe { qjs::JS_PreventExtensions(ctx, object.as_raw()) })?;
        }
        Ok(object)
    }

    /// # Safety
    /// `key` is null, or an atom of this context that the caller hands over.
    unsafe fn define(&self, owner: &Value<'js>, key: qjs::JSAtom, value: &Value<'js>) -> Result<()> {
        if key == qjs::JS_ATOM_NULL {
            return Err(Error::Exception);
        }
        let flags = if self.is_frozen { qjs::JS_PROP_ENUMERABLE } else { qjs::JS_PROP_C_W_E };
        let ctx = self.ctx.as_raw().as_ptr();
        // SAFETY: both values belong to this context, and the property gets a reference of its own.
        unsafe {
            let value = qjs::JS_DupValue(ctx, value.as_raw());
            let status = qjs::JS_DefinePropertyValue(ctx, owner.as_raw(), key, value, flags as _);
            qjs::JS_FreeAtom(ctx, key);
            checked(status)
        }
    }
}

fn checked(status: std::ffi::c_int) -> Result<()> {
    if status < 0 { Err(Error::Exception) } else { Ok(()) }
}
