//! Chooses how much memory a search may take on this device.

use crate::page::browser::platform;

/// WebAssembly has 2 GB in some browsers.
const MAX_MEGABYTES: u32 = 1_300;
/// A phone's browser ends a tab long before the device is full.
const MEGABYTES_PER_GIGABYTE: f64 = 170.0;
/// Safari and Firefox do not tell how much memory the device has.
const GIGABYTES_OF_A_PHONE: f64 = 2.0;
const GIGABYTES_OF_A_COMPUTER: f64 = 8.0;

pub fn limit_megabytes() -> u32 {
    let navigator = platform::window().map(|window| window.navigator());
    let told = navigator.and_then(|it| js_sys::Reflect::get(&it, &"deviceMemory".into()).ok()?.as_f64());
    limit_for(told, platform::media_matches("(pointer: coarse)"))
}

fn limit_for(gigabytes: Option<f64>, is_touched: bool) -> u32 {
    let gigabytes = match (gigabytes, is_touched) {
        // Other apps and the system take most of a large phone's memory.
        (Some(told), true) => told.min(2.0 * GIGABYTES_OF_A_PHONE),
        (Some(told), false) => told,
        (None, true) => GIGABYTES_OF_A_PHONE,
        (None, false) => GIGABYTES_OF_A_COMPUTER,
    };
    ((gigabytes * MEGABYTES_PER_GIGABYTE) as u32).min(MAX_MEGABYTES)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_small_device_gets_a_small_limit() {
        let devices = [(Some(32.0), false), (None, false), (Some(4.0), false), (Some(8.0), true), (None, true)];
        assert_eq!(devices.map(|(told, is_touched)| limit_for(told, is_touched)), [1_300, 1_300, 680, 680, 340]);
    }
}
