//! The screens and their layout. Start with `app`, the root component.

pub mod app;
mod arrangement;
mod caption;
mod commentary;
mod comparison;
mod contents;
mod course;
mod dialogs;
mod dock;
mod editor;
mod exercise;
mod flow;
pub mod frame;
mod greeting;
mod guide;
mod header;
mod keyboard;
mod lecture;
mod live;
mod more;
mod outcome;
mod plan;
mod practice;
mod protocol_switch;
mod puzzle;
mod regions;
mod welcome;
