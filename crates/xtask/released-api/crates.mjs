// @ts-check
// Joins rustdoc's JSON files of several crates. Each file numbers the items in its own way, and omits foreign ones.
import { Features } from "./features.mjs";

/**
 * The parts of rustdoc's JSON that the check reads. `inner` has one key, the item's kind. `Crate` adds `crate`.
 * @typedef {{ filename: string, begin: number[], end: number[] }} Span
 * @typedef {{ id: number, crate_id: number, name: string, visibility: unknown, attrs: any[], span: Span | null,
 *   inner: Record<string, any>, crate: Crate }} Item
 * @typedef {{ path: string[], kind: string, crate_id: number }} Definition
 * @typedef {{ root: number, index: Record<number, Item>, paths: Record<number, Definition> }} Json
 */

/** @param {Item} item */
export const kindOf = (item) => Object.keys(item.inner)[0];
/** @param {Item} item */
export const isPublic = (item) => item.visibility === "public";
/** @param {Item} item */
export const isHidden = (item) => item.attrs.some((attribute) => attribute.other === "#[doc(hidden)]");
/** A module, a function and a macro can share a name, so a suffix tells them apart. @param {string} kind */
export const suffix = (kind) => (kind === "function" ? "()" : /macro|proc_/.test(kind) ? "!" : "");

/** All files agree on the path of an item's definition, even if that path is private. @param {Definition} definition */
const identity = ({ path, kind }) => path.join("::") + suffix(kind);

/** These names of the standard library need no path. */
const FAMILIAR = new Set(
  `Box Clone Copy Debug Default Display Eq Fn FnMut FnOnce From Hash Into IntoIterator Iterator Option Ord PartialEq
   PartialOrd RefUnwindSafe Send Sized String StructuralPartialEq Sync Unpin UnwindSafe Vec`.split(/\s+/),
);

export class Crate {
  #json;
  #definitions;

  /**
   * @param {Json} json
   * @param {Map<string, Item>} definitions The crates of one workspace share this map, and each adds its items.
   * @param {import("./features.mjs").Builds} builds
   */
  constructor(json, definitions, builds) {
    this.#json = json;
    this.#definitions = definitions;
    // rustdoc repeats each blanket impl for every type. The original is enough.
    const items = Object.values(json.index).filter((item) => item.crate_id === 0 && !item.inner.impl?.blanket_impl);
    for (const item of items) {
      item.crate = this;
      if (json.paths[item.id]) definitions.set(identity(json.paths[item.id]), item);
    }
    this.root = json.index[json.root];
    this.impls = items.filter((item) => item.inner.impl);
    this.features = new Features(items, builds);
  }

  /** Returns the item behind an id of this file, if one of our crates defines it. @param {number} id */
  find(id) {
    const [item, definition] = [this.#json.index[id], this.#json.paths[id]];
    return item?.crate ? item : definition && this.#definitions.get(identity(definition));
  }

  /** Returns the children of one of this crate's items. @param {number[]} ids */
  items(ids) {
    return ids.map((id) => this.#json.index[id]);
  }

  /** @param {number} id */
  definition(id) {
    return this.#json.paths[id];
  }

  /** Names another project's item. It omits private modules, which change between versions. @param {number} id */
  foreignName(id) {
    const { path } = this.definition(id);
    const name = path[path.length - 1];
    if (!["core", "alloc", "std"].includes(path[0])) return `${path[0]}::${name}`;
    return FAMILIAR.has(name) || path.join("::") === "core::result::Result" ? name : `std::${path[1]}::${name}`;
  }
}
