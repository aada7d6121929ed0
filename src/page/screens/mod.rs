//! The screens and their layout. Start with `app`, the root component.

pub mod app;
mod caption;
mod commentary;
mod comparison;
mod course;
mod dialogs;
mod dock;
mod exercise;
mod guide;
mod header;
mod keyboard;
mod lecture;
mod protocol_switch;
mod settings;
