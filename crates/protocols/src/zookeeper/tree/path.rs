//! Path validation (`PathUtils`). As in Java, the checks and the offsets in error messages use UTF-16 code units.

/// Validates a znode path.
///
/// # Errors
/// Returns the client library's message if the path is invalid.
pub fn check_path(path: &str) -> Result<(), String> {
    if path.is_empty() {
        return Err("Path length must be > 0".to_owned());
    }
    if !path.starts_with('/') {
        return Err("Path must start with / character".to_owned());
    }
    if path.len() > 1 && path.ends_with('/') {
        return Err("Path must not end with / character".to_owned());
    }
    let units: Vec<u16> = path.encode_utf16().collect();
    match (1..units.len()).find_map(|at| Some((at, invalid_unit_reason(&units, at)?))) {
        Some((at, reason)) => Err(format!("Invalid path string \"{path}\" caused by {reason} @{at}")),
        None => Ok(()),
    }
}

/// Checks one UTF-16 code unit of a path against its neighbours. Returns the reason if it is invalid.
fn invalid_unit_reason(units: &[u16], at: usize) -> Option<&'static str> {
    const SLASH: u16 = b'/' as u16;
    const DOT: u16 = b'.' as u16;
    let ends = || units.get(at + 1).is_none_or(|next| *next == SLASH);
    let before = units[at - 1];
    match units[at] {
        0 => Some("null character not allowed"),
        SLASH => (before == SLASH).then_some("empty node name specified"),
        DOT if before == DOT => (units[at - 2] == SLASH && ends()).then_some("relative paths not allowed"),
        DOT => (before == SLASH && ends()).then_some("relative paths not allowed"),
        0x01..=0x1f | 0x7f..=0x9f | 0xd800..=0xf8ff | 0xfff0..=0xffff => Some("invalid character"),
        _ => None,
    }
}

/// Returns the parent's path. The root is returned as the empty string.
pub fn parent_of(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |(parent, _)| parent)
}

/// Returns the last component of a path.
pub fn name_of(path: &str) -> &str {
    path.rsplit_once('/').map_or(path, |(_, name)| name)
}
