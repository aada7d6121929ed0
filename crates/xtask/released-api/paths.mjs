// @ts-check
// Lists the paths by which a program can name items. It follows re-exports from crate to crate.
import { isHidden, isPublic, kindOf, suffix } from "./crates.mjs";

/** @typedef {import("./crates.mjs").Item} Item */

/**
 * The end of a path: one of our items, or the name of another project's. `hidden` and `level` cover the whole path.
 * @typedef {{ item?: Item, foreign?: string, hidden: boolean, level: number }} Target
 */

/** @param {{ hidden: boolean, level: number }} way @param {Target} target @returns {Target} */
const through = (way, target) => ({ ...target, hidden: way.hidden || target.hidden, level: Math.max(way.level, target.level) });
/** @param {Item} item @returns {Target} */
const direct = (item) => ({ item, hidden: isHidden(item), level: item.crate.features.level(item) });

/** Returns the name and the target of a module's child, which may be a `use`. @param {Item} child @returns {[string, Target]} */
function follow(child) {
  const { use } = child.inner;
  if (!use) return [child.name + suffix(kindOf(child)), direct(child)];
  const item = child.crate.find(use.id);
  if (item) return [use.name + suffix(kindOf(item)), through(direct(child), direct(item))];
  const definition = child.crate.definition(use.id);
  const foreign = definition ? child.crate.foreignName(use.id) : use.source;
  return [use.name + suffix(definition?.kind ?? ""), through(direct(child), { foreign, hidden: false, level: 0 })];
}

/** Returns the names that a glob would import from a module or an enum. @param {Item} parent @param {Item[]} visiting */
function exportsOf(parent, visiting = []) {
  /** @type {Map<string, Target>} */
  const names = new Map();
  if (visiting.includes(parent)) return names;
  const children = parent.crate.items(parent.inner.module?.items ?? parent.inner.enum.variants);
  for (const glob of children.filter((child) => child.inner.use?.is_glob && isPublic(child))) {
    const [name, source] = follow(glob);
    if (!source.item) names.set(`*${name}`, source);
    else for (const [inner, target] of exportsOf(source.item, [...visiting, parent])) names.set(inner, through(source, target));
  }
  for (const child of children.filter((it) => !it.inner.use?.is_glob)) {
    const [name, target] = follow(child);
    // Even a private item hides the name that a glob brings in.
    if (isPublic(child) || parent.inner.enum) names.set(name, target);
    else names.delete(name);
  }
  return names;
}

/**
 * Returns each public path with its target. Hidden paths, such as forwards, come last.
 * @param {[string, Item][]} roots The top modules, each with the prefix of its paths.
 */
export function publicPaths(roots) {
  /** @type {[string, Target][]} */
  const paths = [];
  const modules = roots.map(([prefix, root]) => ({ prefix, way: direct(root), chain: [root] }));
  for (const { prefix, way, chain } of modules) {
    for (const [name, step] of exportsOf(chain[0])) {
      const target = through(way, step);
      paths.push([prefix + name, target]);
      const { item } = target;
      if (item?.inner.module && !chain.includes(item)) modules.push({ prefix: `${prefix}${name}::`, way: target, chain: [item, ...chain] });
    }
  }
  return new Map(paths.toSorted(([, a], [, b]) => Number(a.hidden) - Number(b.hidden)));
}
