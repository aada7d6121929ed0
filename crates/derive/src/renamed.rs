//! Expands `#[derive(Renamed)]`.

use crate::input::{Case, Directive, directive, implement, node_module};
use proc_macro2::TokenStream;
use quote::quote;
use syn::{DeriveInput, Field, Ident, Result};

const ATTRIBUTE: &str = "renamed";

pub fn expand(input: &DeriveInput) -> Result<TokenStream> {
    let arms = Case::all(input)?.iter().map(relabel_case).collect::<Result<TokenStream>>()?;
    let on_type = directive(&input.attrs, ATTRIBUTE, &["bound", "keep"])?;
    let body = match on_type {
        Some(Directive::Keep) => quote!(::core::clone::Clone::clone(self)),
        _ => quote!(match *self { #arms }),
    };
    let node = node_module();
    let method = quote!(fn renamed(&self, __relabeling: &#node::Relabeling) -> Self { #body });
    Ok(implement(input, on_type, quote!(#node::Renamed), method))
}

fn relabel_case(case: &Case<'_>) -> Result<TokenStream> {
    if let Some(variant) = case.variant {
        // A variant takes no options, so this only reports misplaced ones.
        directive(&variant.attrs, ATTRIBUTE, &[])?;
    }
    let pattern = case.pattern();
    let copy = case.construct(case.bindings().map(relabel_field).collect::<Result<_>>()?);
    Ok(quote!(#pattern => #copy,))
}

fn relabel_field((field, value): (&Field, Ident)) -> Result<TokenStream> {
    let (node, field_type) = (node_module(), &field.ty);
    Ok(match directive(&field.attrs, ATTRIBUTE, &["boxed", "keep", "with"])? {
        Some(Directive::Boxed) => quote!(<#field_type>::new(#node::Renamed::renamed(&**#value, __relabeling))),
        Some(Directive::Keep) => quote!(::core::clone::Clone::clone(#value)),
        Some(Directive::With(function)) => quote!(#function(__relabeling, ::core::clone::Clone::clone(#value))),
        _ => quote!(<#field_type as #node::Renamed>::renamed(#value, __relabeling)),
    })
}
