// @ts-check
// Shortens a picture that becomes part of a page, without changing how it looks. Its paints become classes, and
// whatever it draws several times is written once. The input is the output of crates/export/src/picture/svg.rs.

/** @typedef {{ name: string, attributes: Record<string, string>, children: (Tag | string)[] }} Tag */

const PAINT = /^(fill|stroke(-.*)?|opacity|font-.*|text-anchor)$/;
const DARK_RULE = /\[(?:fill|stroke)='(#\w+)'\]\{\w+:(#\w+)\}/g;
const BOLD_RULE = /\[font-weight\]\{font-weight:(\d+)\}/;
/** A path whose points all follow from the first one. It has the same text wherever it stands. */
const MOVABLE = /^M([-\d.]+) ([-\d.]+)([^A-Y]+)$/;
const POLYLINE = /M[-\d.]+ [-\d.]+(L[-\d.]+ [-\d.]+)+(?=[A-Za-z]|$)/g;
/** A reference takes about this many bytes, and so does the id that it names. */
const REFERENCE_BYTES = 30;

/** @param {string} svg */
export function compacted(svg) {
  const root = parsed(svg);
  const sheet = styleSheetOf(root);
  sheet.children = [withClasses(root, sheet.children.join(""))];
  const shared = { name: "defs", attributes: {}, children: [] };
  shareGroups(root, shared);
  root.children.push(shared);
  shareShapes(root, shared);
  return written(root);
}

/** @param {string} svg */
function parsed(svg) {
  /** @type {Tag[]} */
  const open = [{ name: "", attributes: {}, children: [] }];
  for (const [, closes, name, pairs, isEmpty, text] of svg.trim().matchAll(/<(\/?)(\w+)([^>]*?)(\/?)>|([^<]+)/g)) {
    if (text) open[0].children.push(text);
    else if (closes) open.shift();
    else {
      const tag = { name, attributes: Object.fromEntries([...pairs.matchAll(/([\w-]+)="([^"]*)"/g)].map(([, key, value]) => [key, value])), children: [] };
      open[0].children.push(tag);
      if (!isEmpty) open.unshift(tag);
    }
  }
  return /** @type {Tag} */ (open[0].children[0]);
}

/** @param {Tag | string} node @returns {string} */
function written(node) {
  if (typeof node === "string") return node;
  const pairs = Object.entries(node.attributes).map(([key, value]) => ` ${key}='${key === "d" ? shortPath(value) : value.replaceAll("'", "&apos;")}'`);
  const start = node.name + pairs.join("");
  return node.children.length > 0 ? `<${start}>${node.children.map(written).join("")}</${node.name}>` : `<${start}/>`;
}

/** Lines become relative. An arc's flags need no spaces, and neither does a minus sign. @param {string} data */
function shortPath(data) {
  const relative = data.replace(POLYLINE, (points) => {
    const [x, y, ...others] = (points.match(/[-\d.]+/g) ?? []).map(Number);
    const steps = others.map((it, index) => Math.round(10 * (it - [x, y, ...others][index])) / 10);
    return `M${x} ${y}l${steps.join(" ")}`;
  });
  return relative.replace(/([aA][\d.]+ [\d.]+ 0 [01]) ([01]) ?/g, "$1$2").replaceAll(" -", "-");
}

/** @param {Tag} tag @returns {Tag[]} */
const tagsIn = (tag) => [tag, ...tag.children.flatMap((child) => (typeof child === "string" ? [] : tagsIn(child)))];

/** @param {Tag} root */
function styleSheetOf(root) {
  const own = tagsIn(root).find(({ name }) => name === "style");
  const sheet = own ?? { name: "style", attributes: {}, children: [] };
  if (!own) root.children.push(sheet);
  return sheet;
}

/** Returns short names, which differ from the classes and ids that pictures have. @param {number} index */
const nameOf = (index) => index.toString(36).replace(/^\d/, "_$&").toUpperCase();

/**
 * Moves the paints of shapes and texts into classes. Returns the style sheet, whose rules for those attributes have
 * moved too. A group keeps its attributes, because the sheet looks for some.
 * @param {Tag} root @param {string} rules
 */
function withClasses(root, rules) {
  const darkTwins = new Map([...rules.matchAll(DARK_RULE)].map(([, light, dark]) => [light, dark]));
  const variableOf = (/** @type {string} */ color) => `--${[...darkTwins.keys()].indexOf(color)}`;
  const bold = BOLD_RULE.exec(rules)?.[1];
  /** @type {(key: string, value: string) => string} */
  const declaration = (key, value) => {
    if (darkTwins.has(value)) return `${key}:var(${variableOf(value)})`;
    return `${key}:${key === "font-size" ? `${value}px` : key === "font-weight" ? (bold ?? value) : value}`;
  };
  /** @type {Map<string, string>} */
  const classes = new Map();
  for (const { name, attributes } of tagsIn(root)) {
    const paints = Object.entries(attributes).filter(([key]) => PAINT.test(key) && !(name === "g" && key === "opacity"));
    if (paints.length === 0) continue;
    const style = paints.map(([key, value]) => declaration(key, value)).join(";");
    if (!classes.has(style)) classes.set(style, nameOf(classes.size + 10));
    for (const [key] of paints) delete attributes[key];
    attributes.class = [attributes.class, classes.get(style)].filter(Boolean).join(" ");
  }
  const colors = (/** @type {0 | 1} */ twin) => `:root{${[...darkTwins].map((pair) => `${variableOf(pair[0])}:${pair[twin]}`).join(";")}}`;
  const themes = darkTwins.size > 0 ? `${colors(0)}@media(prefers-color-scheme:dark){${colors(1)}}` : "";
  const own = rules.replace(DARK_RULE, "").replace(BOLD_RULE, "").replaceAll("\n", "");
  return own + themes + [...classes].map(([style, name]) => `.${name}{${style}}`).join("");
}

/**
 * Returns the sets of equal tags for which references save room.
 * @param {Tag[]} tags @param {(tag: Tag) => string} textOf @param {number} referenceBytes
 */
function repeats(tags, textOf, referenceBytes) {
  /** @type {Map<string, Tag[]>} */
  const sets = new Map();
  for (const tag of tags) {
    const text = textOf(tag);
    (sets.get(text) ?? sets.set(text, []).get(text))?.push(tag);
  }
  return [...sets].filter(([text, same]) => text.length * (same.length - 1) > referenceBytes * (same.length + 1)).map(([, same]) => same);
}

/** Adds a tag to those that others refer to, and returns its address. @param {Tag} shared @param {Tag} tag */
function share(shared, tag) {
  const id = nameOf(shared.children.length + 10);
  shared.children.push({ ...tag, attributes: { ...tag.attributes, id } });
  return `#${id}`;
}

/** A server looks the same in several layouts. @param {Tag} root @param {Tag} shared */
function shareGroups(root, shared) {
  const innermost = tagsIn(root).filter((tag) => tag.name === "g" && tagsIn(tag).filter(({ name }) => name === "g").length === 1);
  for (const same of repeats(innermost, ({ children }) => children.map(written).join(""), REFERENCE_BYTES)) {
    const href = share(shared, { name: "g", attributes: {}, children: same[0].children });
    for (const group of same) group.children = [{ name: "use", attributes: { href }, children: [] }];
  }
}

/** @param {Tag} root @param {Tag} shared */
function shareShapes(root, shared) {
  const shapes = tagsIn(root).filter(({ name }) => name === "path" || name === "text");
  for (const same of repeats(shapes, written, REFERENCE_BYTES)) {
    const href = share(shared, same[0]);
    for (const tag of same) Object.assign(tag, { name: "use", attributes: { href }, children: [] });
  }
  const movable = tagsIn(root).filter(({ name, attributes }) => name === "path" && MOVABLE.test(attributes.d) && !attributes.transform);
  const outlineOf = (/** @type {Tag} */ path) => path.attributes.d.replace(MOVABLE, "M0 0$3");
  for (const same of repeats(movable, outlineOf, REFERENCE_BYTES)) {
    const href = share(shared, { name: "path", attributes: { d: outlineOf(same[0]) }, children: [] });
    for (const path of same) {
      const { d, ...others } = path.attributes;
      const [, x, y] = MOVABLE.exec(d) ?? [];
      Object.assign(path, { name: "use", attributes: { ...others, href, x, y } });
    }
  }
}
