// @ts-check
// Describes what a program can rely on in a crate, in a form that does not depend on where an item is defined.
import { isPublic, kindOf } from "./paths.mjs";

/** @typedef {import("./paths.mjs").Crate} Crate */
/** @typedef {import("./paths.mjs").Item} Item */

const TYPES = ["struct", "enum", "union", "trait", "type_alias"];
/** rustdoc lists these traits, but a program on stable Rust cannot name them. */
const UNSTABLE = ["Freeze", "UnsafeUnpin", "TrivialClone"];

export class Surface {
  /** Each promise, such as a function, with its details, such as the signature. @type {Map<string, string>} */
  promises = new Map();
  /** The members that a program may have listed in full: variants, fields and required items. @type {Map<string, string[]>} */
  closed = new Map();
  /** The public types that paths and signatures lead to. @type {Set<number>} */
  #reached = new Set();
  #crate;
  #names;

  /** @param {Crate} crate @param {Map<string, number>} paths An item is called by its first path here. */
  constructor(crate, paths) {
    this.#crate = crate;
    this.#names = new Map([...paths].toReversed().map(([path, id]) => [id, path]));
    for (const [path, id] of paths) {
      const item = crate.index[id];
      if (item && !TYPES.includes(kindOf(item))) this.#member(path, item);
      else this.promises.set(path, this.#reach(id));
    }
    for (const id of this.#reached) this.#type(this.#name(id), crate.index[id]);
  }

  /** @param {number} id */
  #name(id) {
    const path = this.#crate.paths[id]?.path ?? [];
    return this.#crate.index[id] ? (this.#names.get(id) ?? this.#crate.index[id].name) : `${path[0]}::${path.at(-1)}`;
  }

  /** @param {number} id */
  #reach(id) {
    if (this.#crate.index[id]) this.#reached.add(id);
    return this.#name(id);
  }

  /** @param {number[]} ids */
  #items(ids) {
    return ids.map((id) => this.#crate.index[id]);
  }

  /** Prints any part of a signature. It knows few of rustdoc's keys, so it cannot overlook one. @param {any} part @returns {string} */
  #text(part) {
    if (!part || typeof part !== "object") return part ? String(part) : "";
    if (Array.isArray(part)) return part.map((it) => this.#text(it)).join(", ");
    if ("id" in part) return this.#reach(part.id) + this.#text(part.args);
    if (part.angle_bracketed) return `<${this.#text([...part.angle_bracketed.args, ...part.angle_bracketed.constraints])}>`;
    // An `impl Trait` parameter is repeated among the generics, under a name that depends on the imports.
    if (part.kind?.type?.is_synthetic) return "";
    const entries = Object.entries(part).map(([key, value]) => [key, this.#text(value)]).filter(([, text]) => text);
    return entries.map(([key, text]) => (/^(resolved_path|primitive|generic|type)$/.test(key) ? text : `${key}(${text})`)).join(" ");
  }

  /** Whether a part names a type or trait that is private to the crate. @param {any} part @returns {boolean} */
  #isPrivate(part) {
    if (!part || typeof part !== "object") return false;
    const item = this.#crate.index[part.id];
    return (item && !item.inner.type_alias && !isPublic(item)) || Object.values(part).some((it) => this.#isPrivate(it));
  }

  /** @param {string} path @param {Item} item */
  #member(path, item) {
    const { sig, generics, header, bounds, type, helpers } = item.inner[kindOf(item)];
    const inputs = sig?.inputs.map((/** @type {[string, unknown]} */ [name, input]) => (name === "self" ? { self: input } : input));
    const details = { generics, bounds, type, inputs, output: sig?.output, unsafe: header?.is_unsafe, async: header?.is_async };
    this.promises.set(path, `${kindOf(item)} ${this.#text(details)}`);
    if (header?.is_const) this.promises.set(`${path} as a const fn`, "");
    for (const helper of helpers ?? []) this.promises.set(`#[${helper}] of ${path}`, "");
  }

  /** @param {string} name @param {Item} item */
  #type(name, item) {
    const kind = kindOf(item);
    const { generics, bounds, type, is_unsafe, impls, implementations } = item.inner[kind];
    this.promises.set(`${kind} ${name}`, this.#text({ generics, bounds, type, is_unsafe }));
    if (kind === "struct") this.#fields(name, item);
    if (kind === "enum") this.#variants(name, item);
    if (kind === "trait") this.#trait(name, item);
    for (const block of this.#items(impls ?? implementations ?? [])) this.#impl(block);
  }

  /** @param {string} name @param {Item} item A struct or a variant. */
  #fields(name, item) {
    const { kind } = item.inner[kindOf(item)];
    const all = this.#items(kind.tuple ?? (kind.plain ?? kind.struct)?.fields ?? []);
    const visible = all.filter((field) => item.inner.variant || isPublic(field));
    for (const field of visible) this.promises.set(`${name}.${field.name}`, this.#text(field.inner.struct_field));
    if (visible.length < all.length || item.attrs.includes("non_exhaustive")) return;
    this.promises.set(`the constructor of ${name}`, typeof kind === "string" ? "unit" : kind.tuple ? "tuple" : "braces");
    this.closed.set(`${kindOf(item)} ${name}`, all.map((field) => field.name));
  }

  /** @param {string} name @param {Item} item */
  #variants(name, item) {
    const variants = this.#items(item.inner.enum.variants);
    const canBeCast = variants.every((variant) => variant.inner.variant.kind === "plain");
    let number = -1;
    for (const variant of variants) {
      number = Number(variant.inner.variant.discriminant?.value ?? number + 1);
      this.promises.set(`${name}::${variant.name}`, canBeCast ? `number ${number}` : "");
      this.#fields(`${name}::${variant.name}`, variant);
    }
    if (!item.attrs.includes("non_exhaustive")) this.closed.set(`enum ${name}`, variants.map((variant) => variant.name));
  }

  /** @param {string} name @param {Item} item */
  #trait(name, item) {
    const members = this.#items(item.inner.trait.items);
    for (const member of members) this.#member(`${name}::${member.name}`, member);
    const required = members.filter(({ inner }) => !(inner.function?.has_body || inner.assoc_const?.value || inner.assoc_type?.type));
    this.closed.set(`trait ${name}`, required.map((member) => member.name));
    if (item.inner.trait.is_dyn_compatible) this.promises.set(`dyn ${name}`, "");
  }

  /** @param {Item} block */
  #impl(block) {
    const { trait, for: target, generics, items, blanket_impl, is_negative, is_synthetic } = block.inner.impl;
    if (blanket_impl || is_negative || UNSTABLE.includes(trait?.path) || this.#isPrivate([trait, target])) return;
    const owner = trait ? `<${this.#text(target)} as ${this.#text(trait)}>` : this.#text(target);
    // The order of an auto trait's conditions follows the private fields.
    const conditions = is_synthetic ? generics.where_predicates.map((/** @type {unknown} */ it) => this.#text(it)).toSorted() : generics;
    if (trait) this.promises.set(owner, this.#text(conditions));
    for (const member of this.#items(items).filter((it) => (trait ? it.inner.assoc_type : isPublic(it)))) {
      const path = `${owner}::${member.name}`;
      this.#member(path, member);
      this.promises.set(path, `${this.promises.get(path)} ${this.#text(conditions)}`.trim());
    }
  }
}
