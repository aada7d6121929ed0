// @ts-check
// oxlint-disable no-unused-expressions -- The host evaluates this file, and takes its value.
// Finds a script's top-level variables, and notices when a call changes one.

/**
 * @typedef {Record<string, Function & { lineNumber?: number } | false>} Handlers
 * @typedef {{ handlers: Handlers, variables(): unknown[] }} Copy One evaluation of the script.
 * @typedef {object} TopLevel
 * @property {string[]} names
 * @property {string[]} functions The names that hold a function.
 * @property {() => Copy} evaluate
 * @property {(copy: Copy, node: Kept, firstMemory: unknown) => Change | undefined} changeIn
 */

/**
 * @typedef {{ memory: unknown, disk?: unknown }} Kept
 * @typedef {{ slip: Slip, isHidden: boolean }} Change
 * @typedef {string | { count: number, open: Record<string, Shape>, hidden: Record<string, Shape> }} Shape
 */

(function variables(/** @type {Meter} */ meter, /** @type {Rewriter} */ { keywords }) {
  /** The kinds of fields, as bits. */
  const [OPEN, HIDDEN] = [1, 2];
  const STEPS_IN_A_FIELD = 10;
  /** Watching more hidden fields than this could exceed a limit that the script itself keeps. */
  const MAX_HIDDEN = 5000;
  const UNWATCHED = "";
  const { String, Array: { isArray }, Object: { assign, create, entries, keys } } = globalThis;
  const { endsWith, slice, split } = String.prototype;
  const matcher = (/** @type {RegExp} */ pattern) => assign(pattern, { exec: pattern.exec });
  const NAMES = matcher(/[\p{ID_Start}_$][\p{ID_Start}\w$]*/gu);
  const NO_VARIABLE = matcher(/^(this|super|arguments|true|false|null)$/);

  /** Only a class can read its private fields, so `rewrite.js` has each hand over a reader. @type {Function[]} */
  let readers = [];
  let isEvaluating = false;
  meter.hooks.private = (reader) => void (isEvaluating && readers.push(reader));

  /** @param {unknown} value @returns {value is object} */
  const isObject = (value) => (typeof value === "object" ? value !== null : typeof value === "function");

  /** Lists private fields, static fields and the properties of a function. @param {object} owner */
  function hiddenFields(owner) {
    const fields = assign(create(null), typeof owner === "function" && owner);
    for (const read of readers) for (const field of read(owner)) if (field) fields[field[0]] = field[1];
    return entries(fields);
  }

  /** @param {object} owner */
  const openFields = (owner) =>
    typeof owner === "function" ? [] : entries(owner instanceof Map || owner instanceof Set ? [...owner] : owner);

  /** Each evaluation makes its own symbols, and NaN equals nothing. @param {unknown} value */
  const describe = (value) => typeof value + String(value);

  /** @param {object} owner */
  const sizeOf = (owner) =>
    isArray(owner) ? owner.length : owner instanceof Map || owner instanceof Set ? owner.size : keys(owner).length;

  /** Looking at hidden fields must not use up the script's steps. @param {unknown[]} fields */
  const refund = (fields) => meter.spend(STEPS_IN_A_FIELD * fields.length, STEPS_IN_A_FIELD * (fields.length + 1));
  let hiddenCount = 0;

  /** @param {unknown} value @param {boolean} isHidden @param {WeakMap<object, Shape>} [outer] @returns {Shape} */
  function shapeOf(value, isHidden, outer) {
    if (!isObject(value)) return describe(value);
    const known = outer?.get(value);
    if (known) return known;
    const size = isHidden ? sizeOf(value) : 0;
    if (hiddenCount + size > MAX_HIDDEN) return UNWATCHED;
    hiddenCount += size;
    const open = openFields(value);
    const shape = { count: open.length, open: create(null), hidden: create(null) };
    const seen = (outer ?? new WeakMap()).set(value, shape);
    if (isHidden) refund(open);
    for (const field of open) shape.open[field[0]] = shapeOf(field[1], isHidden, seen);
    if (outer) for (const field of hiddenFields(value)) shape.hidden[field[0]] = shapeOf(field[1], true, seen);
    return shape;
  }

  /**
   * Helpers may keep the current `node`, its memory or its disk anywhere, to save passing them around.
   * @type {(value: object, wasObject: boolean) => boolean}
   */
  let isShortcut;

  /**
   * Returns the kinds of fields in which a value differs from its shape.
   * @param {unknown} value @param {Shape | undefined} shape @param {number} kind @param {WeakSet<object>} [outer]
   */
  function changes(value, shape, kind, outer) {
    if (shape === UNWATCHED) return 0;
    if (!isObject(value)) return describe(value) === shape ? 0 : kind;
    if (isShortcut(value, kind === OPEN && typeof shape === "object")) return 0;
    if (typeof shape !== "object") return kind;
    if (outer?.has(value)) return 0;
    if (kind === HIDDEN && sizeOf(value) > MAX_HIDDEN) return kind;
    const [seen, open] = [(outer ?? new WeakSet()).add(value), openFields(value)];
    let [found, kept] = [0, 0];
    if (kind === HIDDEN) refund(open);
    for (const field of open) {
      kept += +(field[0] in shape.open);
      found |= changes(field[1], shape.open[field[0]], kind, seen);
    }
    for (const field of outer ? hiddenFields(value) : []) {
      found |= changes(field[1], shape.hidden[field[0]], HIDDEN, seen);
    }
    return kept < shape.count ? found | kind : found;
  }

  /** Names each variable, and each of its hidden fields. @param {Copy} copy @param {string[]} names */
  function stateOf(copy, names) {
    const state = create(null);
    copy.variables().forEach((value, index) => {
      state[names[index]] = value;
      if (isObject(value)) for (const [key, inner] of hiddenFields(value)) state[`${names[index]}.${key}`] = inner;
    });
    return state;
  }

  /** Returns the first line that has this variable or field. @param {Script} script @param {string} path */
  function lineOf({ source, mentions }, path) {
    const [name, field] = split.call(path, /** @type {any} */ ("."));
    const isField = (/** @type {number} */ at) =>
      field[0] === "#" || endsWith.call(source, `${name}.`, at) || endsWith.call(source, "static ", at);
    const at = (field && mentions[field]?.find(isField)) || mentions[name]?.[0];
    return split.call(slice.call(source, 0, at ?? 0), /** @type {any} */ ("\n")).length;
  }

  /** Returns each top-level name with its value. @param {Script} script @returns {[string, unknown][]} */
  function find({ source, returning }) {
    const words = [...new Set(source.match(NAMES))].filter((name) => !keywords.has(name) && !NO_VARIABLE.exec(name));
    const getters = returning(`[${words.map((name) => `() => ${name}`)}]`)();
    return words.flatMap((name, index) => {
      try {
        const value = getters[index]();
        return name in globalThis && Object.is(value, Reflect.get(globalThis, name)) ? [] : [[name, value]];
      } catch {
        return [];
      }
    });
  }

  /**
   * Watching every function would slow each call.
   * @param {Script} script
   * @param {string} name
   * @param {unknown} value
   */
  function mayHoldState({ source, mentions }, name, value) {
    if (typeof value !== "function") return true;
    const isClass = Object.getOwnPropertyDescriptor(value, "prototype")?.writable === false;
    const hasField = (/** @type {number} */ at) => source[at + name.length] === "." || source[at + name.length] === "[";
    return (isClass && "static" in mentions) || mentions[name]?.some(hasField);
  }

  /** @param {Script} script @param {string} handlers an expression @returns {TopLevel} */
  return (script, handlers) => {
    const found = find(script);
    meter.start();
    const watched = found.filter(([name, value]) => mayHoldState(script, name, value)).map(([name]) => name);
    const run = script.returning(`{ handlers: ${handlers}, variables: () => [${watched}] }`);
    function evaluate() {
      readers = [];
      isEvaluating = true;
      const copy = run();
      isEvaluating = false;
      return copy;
    }
    const initial = watched.length > 0 ? stateOf(evaluate(), watched) : {};
    /** @type {Record<string, number>} */
    const kinds = create(null);
    for (const path in initial) {
      // Only a guess says that a variable for a function holds state.
      if (watched.includes(path) && typeof initial[path] !== "function") kinds[path] = OPEN;
      initial[path] = shapeOf(initial[path], !kinds[path]);
    }
    return {
      names: found.map(([name]) => name),
      functions: found.filter(([, value]) => typeof value === "function").map(([name]) => name),
      evaluate,
      changeIn(copy, node, firstMemory) {
        if (watched.length === 0) return;
        // An object of the top level that becomes the memory still starts afresh in every call.
        isShortcut = (value, wasObject) =>
          value === node || value === node.disk || value === firstMemory || (value === node.memory && !wasObject);
        const state = stateOf(copy, watched);
        let hidden;
        for (const path in state) {
          const changed = changes(state[path], initial[path], kinds[path] ?? HIDDEN);
          if (changed & OPEN) return { slip: ["changing-variable", path, lineOf(script, path)], isHidden: false };
          if (changed) hidden ??= path;
        }
        if (hidden) return { slip: ["changing-variable", hidden, lineOf(script, hidden)], isHidden: true };
      },
    };
  };
});
