// @ts-check
// Prints rustdoc's types and signatures much as Rust writes them. The text does not depend on where an item is defined.

/** @typedef {import("./crates.mjs").Crate} Crate */
/** @typedef {import("./crates.mjs").Item} Item */

/** @param {string} open @param {string[]} parts @param {string} close */
const enclosed = (open, parts, close = "") => (parts.length > 0 ? open + parts.join(", ") + close : "");
/** Types without a path may be renamed, so their names must not decide an order. @param {string[]} texts */
const sorted = (texts) => texts.toSorted((a, b) => Number(blank(a) > blank(b)) - Number(blank(a) < blank(b)));
/** @param {string} text */
const blank = (text) => text.replaceAll(/~\w+/g, "~");

/** How to print each kind of node. @type {Record<string, (node: any, printer: Printer) => string>} */
const NODES = {
  primitive: (name) => name,
  generic: (name, p) => p.parameter(name),
  lifetime: (name, p) => p.parameter(name),
  outlives: (name, p) => p.parameter(name),
  param: (name, p) => p.parameter(name),
  const: ({ value, expr }, p) => value ?? p.parameter(expr),
  constant: (node, p) => NODES.const(node, p),
  type: (type, p) => p.text(type),
  resolved_path: (path, p) => p.path(path),
  tuple: (types, p) => `(${p.list(types).join(", ")}${types.length === 1 ? "," : ""})`,
  slice: (type, p) => `[${p.text(type)}]`,
  array: ({ type, len }, p) => `[${p.text(type)}; ${p.parameter(len)}]`,
  raw_pointer: ({ is_mutable, type }, p) => `*${is_mutable ? "mut" : "const"} ${p.text(type)}`,
  borrowed_ref: ({ lifetime, is_mutable, type }, p) =>
    `&${p.parameter(lifetime ?? "'_")} `.replace("'_ ", "") + (is_mutable ? "mut " : "") + p.text(type),
  function_pointer: ({ generic_params, sig, header }, p) => `${p.binder(generic_params)}fn${p.call(sig, header)}`,
  impl_trait: (bounds, p) => `impl ${p.bounds(bounds)}`,
  dyn_trait: ({ traits, lifetime }, p) =>
    `dyn ${p.bounds([...traits.map((/** @type {unknown} */ it) => ({ trait_bound: it })), ...(lifetime ? [{ lifetime }] : [])])}`,
  qualified_path: ({ self_type, trait, name, args }, p) => {
    const base = p.text(self_type);
    const isPlain = !trait || (/^\w+$/.test(base) && !p.text(trait.args));
    return `${isPlain ? base : `<${base} as ${p.path(trait)}>`}::${name}${p.text(args)}`;
  },
  angle_bracketed: ({ args, constraints }, p) =>
    enclosed("<", [...p.list(args), ...constraints.map((/** @type {any} */ it) => it.name + p.text(it.args) + p.text(it.binding))], ">"),
  parenthesized: ({ inputs, output }, p) => `(${p.list(inputs).join(", ")})${p.result(output)}`,
  equality: (term, p) => ` = ${p.text(term)}`,
  constraint: (bounds, p) => `: ${p.bounds(bounds)}`,
  trait_bound: ({ generic_params, modifier, trait }, p) => p.binder(generic_params) + (modifier === "maybe" ? "?" : "") + p.path(trait),
  use: (captured, p) => `use<${p.list(captured).join(", ")}>`,
};

export class Printer {
  #crate;
  #name;
  #values;

  /**
   * @param {Crate} crate The crate whose ids the nodes use.
   * @param {(item: Item) => string} name Names one of our types or traits.
   * @param {Map<string, string>} values The text of `Self`, or of an alias's parameters.
   */
  constructor(crate, name, values = new Map()) {
    this.#crate = crate;
    this.#name = name;
    this.#values = values;
  }

  /** @param {any} node @returns {string} */
  text(node) {
    if (!node || typeof node === "string") return node ?? "";
    const [[kind, inner]] = Object.entries(node);
    if (!NODES[kind]) throw new Error(`signature.mjs cannot print this part of rustdoc's JSON: ${JSON.stringify(node)}`);
    return NODES[kind](inner, this);
  }

  /** @param {any[]} nodes */
  list(nodes) {
    return nodes.map((node) => this.text(node));
  }

  /** @param {any[]} bounds */
  bounds(bounds) {
    return sorted(this.list(bounds)).join(" + ");
  }

  /** @param {string} name */
  parameter(name) {
    return this.#values.get(name) ?? name;
  }

  /** @param {any[]} params */
  binder(params) {
    return enclosed("for<", params.map(({ name }) => name), "> ");
  }

  /** @param {any} type */
  result(type) {
    return type && type.tuple?.length !== 0 ? ` -> ${this.text(type)}` : "";
  }

  /** @param {{ id: number, args: any }} path @returns {string} */
  path({ id, args }) {
    const item = this.#crate.find(id);
    if (item?.inner.type_alias) return this.#expand(item, args?.angle_bracketed.args ?? []);
    return (item ? this.#name(item) : this.#crate.foreignName(id)) + this.text(args);
  }

  /** rustdoc expands an alias only while it is private, so we expand all of ours. @param {Item} alias @param {any[]} args */
  #expand(alias, args) {
    const { generics, type } = alias.inner.type_alias;
    const values = new Map();
    const inner = new Printer(alias.crate, this.#name, values);
    const [lifetimes, others] = [this.list(args.filter((it) => it.lifetime)), this.list(args.filter((it) => !it.lifetime))];
    for (const { name, kind } of generics.params) {
      values.set(name, kind.lifetime ? (lifetimes.shift() ?? "'_") : (others.shift() ?? inner.text((kind.type ?? kind.const).default)));
    }
    return inner.text(type);
  }

  /** Prints a function's parameters, result and qualifiers. @param {any} sig @param {any} header */
  call({ inputs, output }, { is_unsafe, is_async, abi }) {
    const types = inputs.map((/** @type {[string, unknown]} */ [name, type]) => (name === "self" ? "self: " : "") + this.text(type));
    const receiver = /^self: (&(?:mut )?)?Self(<.*>)?$/.exec(types[0]);
    if (receiver) types[0] = `${receiver[1] ?? ""}self`;
    const qualifiers = [is_unsafe && " unsafe", is_async && " async", abi !== "Rust" && ` extern ${Object.keys(abi)}`];
    return `(${types.join(", ")})${this.result(output)}${qualifiers.filter(Boolean).join("")}`;
  }

  /** Prints generic parameters without their bounds. @param {any} generics */
  parameters(generics) {
    const texts = written(generics).map(({ name, kind }) => {
      const fallback = this.text((kind.type ?? kind.const)?.default);
      return (kind.const ? `const ${name}: ${this.text(kind.const.type)}` : name) + (fallback && ` = ${fallback}`);
    });
    return enclosed("<", texts, ">");
  }

  /** Prints all bounds as one sorted `where` clause, wherever they were written. @param {any[]} allGenerics */
  conditions(...allGenerics) {
    /** @type {Map<string, any[]>} */
    const bounds = new Map();
    const add = (/** @type {string} */ subject, /** @type {any[]} */ more) => {
      if (more.length > 0) bounds.set(subject, [...(bounds.get(subject) ?? []), ...more]);
    };
    for (const generics of allGenerics) {
      for (const { name, kind } of written(generics)) add(name, kind.type?.bounds ?? kind.lifetime?.outlives ?? []);
      for (const { bound_predicate: it, lifetime_predicate } of generics?.where_predicates ?? []) {
        if (it) add(this.binder(it.generic_params) + this.text(it.type), it.bounds);
        else add(lifetime_predicate.lifetime, lifetime_predicate.outlives);
      }
    }
    return enclosed(" where ", sorted([...bounds].map(([subject, all]) => `${subject}: ${this.bounds(all)}`)));
  }
}

/** rustdoc repeats an `impl Trait` parameter among the generics. @param {any} generics @returns {any[]} */
const written = (generics) => generics?.params.filter((/** @type {any} */ { kind }) => !kind.type?.is_synthetic) ?? [];
