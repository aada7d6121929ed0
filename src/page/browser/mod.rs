//! Wrappers around the browser's APIs. They know nothing about the open run.

pub mod background;
pub mod clock;
pub mod loader;
pub mod platform;
pub mod storage;
pub mod web_animation;
