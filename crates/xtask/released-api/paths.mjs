// @ts-check
// Lists the paths by which a program can name the items of a crate.

/**
 * The parts of rustdoc's JSON that the check reads. `inner` has one key, the item's kind.
 * @typedef {{ id: number, name: string, visibility: unknown, attrs: unknown[], inner: Record<string, any> }} Item
 * @typedef {{ root: number, index: Record<number, Item>, paths: Record<number, { path: string[], kind: string }> }} Crate
 */

/** @param {Item} item */
export const kindOf = (item) => Object.keys(item.inner)[0];
/** @param {Item} item */
export const isPublic = (item) => item.visibility === "public";

/** A module, a function and a macro can share a name, so a suffix tells them apart. @param {Crate} crate @param {number} id */
function suffix(crate, id) {
  const kind = crate.index[id] ? kindOf(crate.index[id]) : (crate.paths[id]?.kind ?? "");
  return kind === "function" ? "()" : /macro|proc_/.test(kind) ? "!" : "";
}

/**
 * Returns the names that a glob would import from a module or an enum.
 * @param {Crate} crate @param {number} id @param {number[]} visiting @returns {Map<string, number>}
 */
function exportsOf(crate, id, visiting = []) {
  if (visiting.includes(id)) return new Map();
  const inner = crate.index[id]?.inner;
  if (!inner) return new Map([[`* of ${crate.paths[id].path.join("::")}`, id]]);
  /** @type {Item[]} */
  const items = (inner.module?.items ?? inner.enum.variants).map((/** @type {number} */ child) => crate.index[child]);
  const globs = items.filter((item) => item.inner.use?.is_glob && isPublic(item));
  const names = new Map(globs.flatMap((glob) => [...exportsOf(crate, glob.inner.use.id, [...visiting, id])]));
  for (const item of items.filter((it) => !it.inner.use?.is_glob)) {
    const target = item.inner.use ?? item;
    const name = target.name + suffix(crate, target.id);
    // Even a private item hides the name that a glob brings in.
    if (isPublic(item) || inner.enum) names.set(name, target.id);
    else names.delete(name);
  }
  return names;
}

/** Returns each public path with its item. Forwards come last, so that messages use current names. @param {Crate} crate */
export function publicPaths(crate) {
  /** @type {Map<string, number>} */
  const paths = new Map();
  const modules = [{ prefix: "", chain: [crate.root] }];
  for (const { prefix, chain } of modules) {
    for (const [name, id] of exportsOf(crate, chain[0])) {
      paths.set(prefix + name, id);
      if (crate.index[id]?.inner.module && !chain.includes(id)) modules.push({ prefix: `${prefix}${name}::`, chain: [id, ...chain] });
    }
  }
  const isForward = (/** @type {[string, number]} */ [path, id]) => path.split("::").some((part) => !crate.paths[id]?.path.includes(part));
  return new Map([...paths].toSorted((a, b) => Number(isForward(a)) - Number(isForward(b))));
}
