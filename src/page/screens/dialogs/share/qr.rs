//! Draws an address as a QR code.

use crate::i18n::Lang;
use crate::i18n::sharing::ShareWords;
use qrcodegen::{QrCode, QrCodeEcc};
use std::fmt::Write;
use yew::{Html, html};

/// The capacity of the largest QR code.
pub const MAX_BYTES: usize = 2_953;
/// The empty border that the standard requires, in modules.
const QUIET_ZONE: i32 = 4;

/// Returns `None` if the address is longer than [`MAX_BYTES`].
pub fn render(address: &str, lang: Lang) -> Option<Html> {
    // A screen shows the code undamaged, so large modules help more than error correction.
    let code = QrCode::encode_text(address, QrCodeEcc::Low).ok()?;
    let side = code.size() + 2 * QUIET_ZONE;
    Some(html! {
        <svg class="qr" viewBox={format!("-{QUIET_ZONE} -{QUIET_ZONE} {side} {side}")} shape-rendering="crispEdges"
            role="img" aria-label={ShareWords::of(lang).code}>
            <path d={path(&code)} />
        </svg>
    })
}

/// Returns one rectangle for each row of adjacent dark modules.
fn path(code: &QrCode) -> String {
    let mut path = String::new();
    for y in 0..code.size() {
        // Modules outside the code count as light.
        for x in (0..code.size()).filter(|x| code.get_module(*x, y) && !code.get_module(x - 1, y)) {
            let width = (x..).take_while(|x| code.get_module(*x, y)).count();
            let _ = write!(path, "M{x} {y}h{width}v1h-{width}z");
        }
    }
    path
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_stated_limit_is_the_real_one() {
        let fits = |bytes| render(&"a".repeat(bytes), Lang::En).is_some();
        assert_eq!([MAX_BYTES, MAX_BYTES + 1].map(fits), [true, false]);
    }
}
