//! Keeps the comments and the indentation of the crate's JavaScript out of the download.

/// Like `include_bytes!`, but applies [`strip`] while compiling.
macro_rules! include_stripped {
    ($file:literal) => {{
        const CODE: &[u8] = include_bytes!($file);
        const STRIPPED: ([u8; CODE.len()], usize) = $crate::strip::strip(CODE);
        const KEPT: [u8; STRIPPED.1] = *STRIPPED.0.first_chunk().unwrap();
        KEPT.as_slice()
    }};
}
pub(crate) use include_stripped;

/// Removes JSDoc, comment lines and indentation, also within strings. Returns a buffer and the length of its text.
pub(crate) const fn strip<const N: usize>(mut code: &[u8]) -> ([u8; N], usize) {
    enum Place {
        LineStart,
        Code,
        Comment,
        Doc,
    }
    let (mut kept, mut length, mut place) = ([0; N], 0, Place::LineStart);
    while let [byte, rest @ ..] = code {
        (place, code) = match (place, code) {
            (Place::Doc, [b'*', b'/', after @ ..]) => (Place::LineStart, after),
            (Place::Comment, [b'\n', ..]) | (Place::LineStart, [b' ' | b'\n', ..]) => (Place::LineStart, rest),
            (Place::Comment, _) | (Place::LineStart, [b'/', b'/', ..]) => (Place::Comment, rest),
            (Place::Doc, _) | (_, [b'/', b'*', b'*', ..]) => (Place::Doc, rest),
            _ => {
                kept[length] = *byte;
                length += 1;
                (if *byte == b'\n' { Place::LineStart } else { Place::Code }, rest)
            }
        };
    }
    (kept, length)
}

#[test]
fn only_code_is_kept() {
    let (kept, length) = strip::<99>(b"// a\n/**\n * b\n */\n  f(/** c */ '//');\n\n  g(2 ** 3);");
    assert_eq!(&kept[..length], b"f('//');\ng(2 ** 3);");
}
