//! Small parts that any component can use.

pub mod deferred_render;
pub mod glossary;
pub mod icons;
pub mod markup;
pub mod measure;
pub mod menu;

impl yew::html::ImplicitClone for crate::i18n::Lang {}
pub(crate) mod segments;
