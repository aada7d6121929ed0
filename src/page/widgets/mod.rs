//! Small parts that any component can use.

pub mod deferred_render;
pub(crate) mod figure;
pub mod glossary;
pub mod icons;
pub(crate) mod long_list;
pub mod markup;
pub mod measure;
pub mod menu;
pub(crate) mod parts;
pub(crate) mod segments;
pub mod site_header;
pub mod slices;
pub mod text_field;
pub mod values;
