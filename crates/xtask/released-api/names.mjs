// @ts-check
// Calls each type what the list calls it, so that moving or renaming a type changes no signature.
import { isPublic } from "./crates.mjs";
import { isType, Surface } from "./surface.mjs";

/** @typedef {import("./crates.mjs").Item} Item */
/** @typedef {import("./list.mjs").Fact} Fact */
/** @typedef {import("./list.mjs").List} List */
/** @typedef {import("./paths.mjs").Target} Target */

/** A type that has no name yet is printed as a number. */
const UNNAMED = /~(\d+)/g;

/**
 * Describes the crates in the list's names. Each round names the types that the round before it has reached.
 * @param {Map<string, Target>} paths @param {Item[]} impls @param {List} list
 */
export function describe(paths, impls, list) {
  const names = new Names(paths, list);
  for (;;) {
    const { facts } = new Surface(paths, impls, names);
    const unfinished = [...facts.values()].filter(({ key, text, hidden }) => text.match(UNNAMED) && (!hidden || list.facts.has(key)));
    names.noteLevels(unfinished);
    if (!names.recognize(unfinished) && !names.invent(unfinished)) return facts;
  }
}

export class Names {
  /** The types whose members a program can use. @type {Set<Item>} */
  described = new Set();
  /** The lowest level at which a signature reaches a type that had no name. @type {Map<Item, number>} */
  reached = new Map();
  /** @type {Map<Item, string>} */
  #names = new Map();
  /** @type {Item[]} */
  #unnamed = [];
  #paths;
  #list;

  /** @param {Map<string, Target>} paths @param {List} list */
  constructor(paths, list) {
    this.#paths = paths;
    this.#list = list;
    for (const [path, { item }] of paths) {
      if (item && isType(item) && this.#hasBlock(path) && !this.#names.has(item)) this.#give(item, path, true);
    }
  }

  /** @param {Item} item */
  of(item) {
    const name = this.#names.get(item);
    if (name) return name;
    if (!this.#unnamed.includes(item)) this.#unnamed.push(item);
    return `~${this.#unnamed.indexOf(item)}`;
  }

  /** @param {Fact[]} facts */
  noteLevels(facts) {
    for (const { text, level } of facts) {
      for (const item of this.#unnamedIn(text)) this.reached.set(item, Math.min(level, this.reached.get(item) ?? level));
    }
  }

  /** Gives each unnamed type the name that the list has in its place. Returns whether it found any. @param {Fact[]} facts */
  recognize(facts) {
    const before = this.#names.size;
    for (const { key, text } of facts) {
      const pattern = new RegExp(`^${text.replaceAll(/[$()*+.?[\\\]^{|}]/g, "\\$&").replaceAll(UNNAMED, "(~?\\w+(?:::\\w+)*)")}$`);
      const listed = pattern.exec(this.#list.facts.get(key)?.[0].text ?? "")?.slice(1) ?? [];
      for (const [index, name] of listed.entries()) {
        const item = this.#unnamedIn(text)[index];
        // A name without a block belongs to a trait that was private. Making it public for a sibling crate offers nothing.
        const isOurs = name.startsWith("~") || this.#hasBlock(name);
        if (isOurs && !this.#names.has(item) && !this.#isTaken(name)) this.#give(item, name, this.#hasBlock(name));
      }
    }
    return this.#names.size > before;
  }

  /** Names the new types that these facts reach. Returns whether there were any. @param {Fact[]} facts */
  invent(facts) {
    const items = new Set(facts.flatMap(({ text }) => this.#unnamedIn(text)));
    for (const item of items) {
      let name = [...this.#paths].find(([, target]) => target.item === item)?.[0];
      for (let count = 1; !name || this.#isTaken(name); count++) name = `~${item.name}${count > 1 ? count : ""}`;
      this.#give(item, name, isPublic(item));
    }
    return items.size > 0;
  }

  /** @param {Item} item @param {string} name @param {boolean} isDescribed */
  #give(item, name, isDescribed) {
    this.#names.set(item, name);
    if (isDescribed) this.described.add(item);
  }

  /** @param {string} text */
  #unnamedIn(text) {
    return [...text.matchAll(UNNAMED)].map(([, index]) => this.#unnamed[Number(index)]);
  }

  /** @param {string} name */
  #hasBlock(name) {
    return /^(struct|enum|union|trait) /.test(this.#list.facts.get(name)?.[0].text ?? "");
  }

  /** @param {string} name */
  #isTaken(name) {
    return [...this.#names.values()].includes(name);
  }
}
