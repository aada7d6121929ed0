// @ts-check
// Describes what a program can rely on in our crates, as facts in the words of the list.
import { isHidden, isPublic, kindOf } from "./crates.mjs";
import { keyOf } from "./list.mjs";
import { Printer } from "./signature.mjs";

/** @typedef {import("./crates.mjs").Item} Item */
/** @typedef {import("./paths.mjs").Target} Target */

/**
 * A fact about today's crates. A *part* is a field, a variant or a required item, which a closed type cannot gain.
 * @typedef {"heading" | "closed" | "part" | "member" | "impl"} Role
 * @typedef {import("./list.mjs").Fact & { role: Role, hidden: boolean }} Found
 * @typedef {{ owner: string, level: number, hidden: boolean, printer: Printer }} Scope
 */

/** rustdoc lists these traits, but a program on stable Rust cannot name them. */
const UNSTABLE = /^std::\w+::(Freeze|UnsafeUnpin|TrivialClone)$/;

/** @param {Item} item */
export const isType = (item) => ["struct", "enum", "union", "trait"].includes(kindOf(item));
/** @param {Item} item */
const isOpen = (item) => item.attrs.includes("non_exhaustive");
/** @param {Item} item */
const levelOf = (item) => item.crate.features.level(item);

export class Surface {
  /** @type {Map<string, Found>} */
  facts = new Map();
  /** The level of each type that has a block in the list. @type {Map<Item, number>} */
  #levels = new Map();
  #names;

  /** @param {Map<string, Target>} paths @param {Item[]} impls @param {import("./names.mjs").Names} names */
  constructor(paths, impls, names) {
    this.#names = names;
    for (const [path, target] of paths) this.#path(path, target);
    for (const item of names.described) {
      const name = names.of(item);
      const level = (name.startsWith("~") ? undefined : this.#levels.get(item)) ?? names.reached.get(item) ?? 0;
      this.#levels.set(item, level);
      if (name.startsWith("~")) this.#declaration(name, item, level);
      this.#members(item);
    }
    for (const block of impls) this.#impl(block);
  }

  /** @param {Omit<Scope, "printer">} scope @param {Role} role @param {string} text @param {string[]} tags */
  #add({ owner, level, hidden }, role, text, tags = []) {
    const key = keyOf(owner, text);
    this.facts.set(key, { owner, key, text, tags, level, role, hidden });
  }

  /** @param {Item} item @param {number} level @returns {Scope} */
  #top(item, level) {
    return { owner: "", level, hidden: false, printer: new Printer(item.crate, (it) => this.#names.of(it)) };
  }

  /** Inside the block of a struct or an enum, that type is called `Self`. @param {Item} type @param {Item} source @param {any} self */
  #inside(type, source, self = undefined) {
    const name = (/** @type {Item} */ it) => (it === type && !type.inner.trait ? "Self" : this.#names.of(it));
    const values = new Map(self ? [["Self", new Printer(source.crate, name).text(self)]] : []);
    return { owner: this.#names.of(type), level: this.#levels.get(type) ?? 0, hidden: false, printer: new Printer(source.crate, name, values) };
  }

  /** @param {string} path @param {Target} target */
  #path(path, { item, foreign, level }) {
    if (!item) return this.#add({ owner: "", level, hidden: false }, "heading", `use ${path} = ${foreign}`);
    const scope = this.#top(item, level);
    if (isType(item)) {
      this.#levels.set(item, Math.min(level, this.#levels.get(item) ?? level));
      const name = this.#names.of(item);
      return name === path ? this.#declaration(path, item, level) : this.#add(scope, "heading", `use ${path} = ${name}`);
    }
    this.#add(scope, "heading", declare(path.replace("()", ""), item, scope.printer), tagsOf(item));
    for (const helper of item.inner.proc_macro?.helpers ?? []) this.#add({ ...scope, owner: path }, "member", `#[${helper}]`);
  }

  /** @param {string} name @param {Item} item @param {number} level */
  #declaration(name, item, level) {
    const scope = this.#top(item, level);
    this.#add(scope, "heading", declare(name, item, scope.printer));
  }

  /** @param {Item} item */
  #members(item) {
    const scope = this.#inside(item, item);
    if (item.inner.enum) this.#variants(scope, item);
    else if (item.inner.trait) this.#trait(scope, item);
    else {
      const { brackets, fields } = shapeOf(item);
      if (!isOpen(item) && fields.every(isPublic)) this.#add(scope, "closed", `closed ${brackets}`.trim());
      this.#fields(scope, "", fields.filter(isPublic));
    }
  }

  /** @param {Scope} scope @param {string} prefix @param {Item[]} fields */
  #fields(scope, prefix, fields) {
    for (const field of fields) this.#add(within(scope, field), "part", `${prefix}.${field.name}: ${scope.printer.text(field.inner.struct_field)}`);
  }

  /** @param {Scope} scope @param {Item} item */
  #variants(scope, item) {
    const variants = item.crate.items(item.inner.enum.variants);
    const canBeCast = variants.every((variant) => variant.inner.variant.kind === "plain");
    if (!isOpen(item)) this.#add(scope, "closed", "closed");
    let number = -1n;
    for (const variant of variants) {
      number = BigInt(variant.inner.variant.discriminant?.value ?? number + 1n);
      const { brackets, fields } = shapeOf(variant);
      const types = fields.map((field) => (brackets === "{}" ? `${field.name}: ` : "") + scope.printer.text(field.inner.struct_field));
      const shape = isOpen(variant) ? " { .. }" : { "": "", "()": `(${types.join(", ")})`, "{}": ` { ${types.toSorted().join(", ")} }` }[brackets];
      const inner = within(scope, variant);
      const level = Math.max(inner.level, ...(isOpen(variant) ? [] : fields.map(levelOf)));
      this.#add({ ...inner, level }, "part", variant.name + shape + (canBeCast ? ` = ${number}` : ""));
      if (isOpen(variant)) this.#fields(inner, variant.name, fields);
    }
  }

  /** @param {Scope} scope @param {Item} item */
  #trait(scope, item) {
    if (item.inner.trait.is_dyn_compatible) this.#add(scope, "impl", "dyn");
    for (const member of item.crate.items(item.inner.trait.items)) {
      const { function: method, assoc_const, assoc_type } = member.inner;
      const isProvided = method?.has_body || assoc_const?.value || assoc_type?.type;
      this.#add(within(scope, member), isProvided ? "member" : "part", declare(member.name, member, scope.printer), isProvided ? ["provided"] : []);
    }
  }

  /** An impl can be in any crate. It counts if a program can reach all types in its head. @param {Item} block */
  #impl(block) {
    const { trait, for: target, generics, items, is_negative } = block.inner.impl;
    /** @type {Item[]} */
    const types = [];
    const collector = new Printer(block.crate, (it) => String(types.push(it)));
    collector.text(target);
    if (is_negative || (trait && UNSTABLE.test(collector.path(trait)))) return;
    if (types.length === 0 || !types.every((type) => this.#names.described.has(type))) return;
    const scope = within(this.#inside(types[0], block, target), block);
    scope.level = Math.max(scope.level, ...types.map((type) => this.#levels.get(type) ?? 0));
    const { printer } = scope;
    const self = printer.text(target);
    const head = trait ? `impl ${printer.path(trait)}${self === "Self" ? "" : ` for ${self}`}` : self;
    if (trait) this.#add(scope, "impl", head + printer.conditions(generics));
    for (const member of block.crate.items(items).filter((it) => (trait ? it.inner.assoc_type : isPublic(it)))) {
      const text = (head === "Self" ? "" : `${head}: `) + declare(member.name, member, printer, trait ? undefined : generics);
      this.#add(within(scope, member), trait ? "impl" : "member", text, tagsOf(member));
    }
  }
}

/** @param {Scope} scope @param {Item} item @returns {Scope} */
const within = (scope, item) => ({ ...scope, level: Math.max(scope.level, levelOf(item)), hidden: scope.hidden || isHidden(item) });
/** @param {Item} item */
const tagsOf = (item) => (item.inner.function?.header.is_const ? ["const"] : []);

/** @param {Item} item A struct, a union or a variant. @returns {{ brackets: "" | "()" | "{}", fields: Item[] }} */
function shapeOf(item) {
  const { kind, fields } = item.inner[kindOf(item)];
  if (typeof kind === "string") return { brackets: "", fields: [] };
  return { brackets: kind?.tuple ? "()" : "{}", fields: item.crate.items(fields ?? kind.tuple ?? (kind.plain ?? kind.struct).fields) };
}

/** @type {Record<string, string>} */
const KEYWORDS = { function: "fn", module: "mod", constant: "const", assoc_const: "const", type_alias: "type", assoc_type: "type", proc_macro: "macro" };

/** Prints an item without its members. @param {string} name @param {Item} item @param {Printer} printer @param {any} outerGenerics */
function declare(name, item, printer, outerGenerics = undefined) {
  const kind = kindOf(item);
  const keyword = KEYWORDS[kind] ?? kind;
  const { generics, sig, header, bounds, type, is_unsafe, is_mutable } = item.inner[kind];
  return [
    `${keyword} ${name}${printer.parameters(generics)}`,
    sig && printer.call(sig, header),
    bounds?.length > 0 && `: ${printer.bounds(bounds)}`,
    type && `${keyword === "type" ? " =" : ":"} ${printer.text(type)}`,
    is_unsafe && " unsafe",
    is_mutable && " mut",
    printer.conditions(outerGenerics, generics),
  ].filter(Boolean).join("");
}
