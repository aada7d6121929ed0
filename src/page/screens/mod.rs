//! The screens and their layout. Start with `app`, the root component.

pub mod app;
mod caption;
mod commentary;
mod comparison;
mod contents;
mod course;
mod dialogs;
mod dock;
mod editor;
mod exercise;
pub mod frame;
mod guide;
mod header;
mod keyboard;
mod lecture;
mod live;
mod plan;
mod protocol_switch;
mod regions;
mod settings;
mod welcome;
