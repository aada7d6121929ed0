//! Expands `#[derive(Canonical)]`.

use crate::input::{Case, Directive, directive, implement, node_module};
use proc_macro2::TokenStream;
use quote::quote;
use syn::{DeriveInput, Error, Field, Ident, Result, Variant};

const ATTRIBUTE: &str = "canonical";

pub fn expand(input: &DeriveInput) -> Result<TokenStream> {
    let mut used_tags = Vec::new();
    let mut arms = Vec::new();
    for case in Case::all(input)? {
        let pattern = case.pattern();
        let tag = case.variant.map(|variant| encode_tag(variant, &mut used_tags)).transpose()?;
        let fields = case.bindings().map(encode_field).collect::<Result<TokenStream>>()?;
        arms.push(quote!(#pattern => { #tag #fields }));
    }
    let node = node_module();
    let method = quote!(fn project(&self, __out: &mut #node::Projection) { match *self { #(#arms)* } });
    Ok(implement(input, directive(&input.attrs, ATTRIBUTE, &["bound"])?, quote!(#node::Canonical), method))
}

fn encode_tag(variant: &Variant, used_tags: &mut Vec<u8>) -> Result<TokenStream> {
    let tag = match directive(&variant.attrs, ATTRIBUTE, &["tag", "untagged"])? {
        Some(Directive::Untagged) => return Ok(quote!()),
        Some(Directive::Tag(tag)) => Some(tag),
        _ => used_tags.last().map_or(Some(0), |previous| previous.checked_add(1)),
    };
    let tag = tag.ok_or_else(|| Error::new_spanned(&variant.ident, "the tag exceeds 255"))?;
    if used_tags.contains(&tag) {
        return Err(Error::new_spanned(&variant.ident, format!("tag {tag} is used twice")));
    }
    used_tags.push(tag);
    Ok(quote!(__out.u8(#tag);))
}

fn encode_field((field, value): (&Field, Ident)) -> Result<TokenStream> {
    let (node, field_type) = (node_module(), &field.ty);
    let project = quote!(<#field_type as #node::Canonical>::project(#value, __out););
    Ok(match directive(&field.attrs, ATTRIBUTE, &["skip", "skip_if", "with"])? {
        Some(Directive::Skip) => quote!(),
        Some(Directive::SkipIf(condition)) => quote!(if !#condition(#value) { #project }),
        Some(Directive::With(function)) => quote!(#function(__out, #value);),
        _ => project,
    })
}
