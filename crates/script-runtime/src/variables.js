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
 * @property {(copy: Copy, node: { memory: unknown, disk?: unknown }) => void} check Refuses a copy that has changed.
 */

(function variables(
  /** @type {(cause: string, detail: string, line: number) => never} */ refuse,
  /** @type {Meter} */ meter,
  /** @type {Rewriter} */ { keywords },
) {
  const { String, Object: { assign, create, entries } } = globalThis;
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
    const fields = typeof owner === "function" ? entries(owner) : [];
    for (const read of readers) for (const field of read(owner)) if (field) fields.push(field);
    return fields;
  }

  /** Describes a value in enough detail to notice a change. @param {unknown} value @param {WeakSet<object>} [outer] */
  function describe(value, outer) {
    if (!isObject(value)) return typeof value + String(value);
    if (outer?.has(value)) return typeof value;
    const seen = (outer ?? new WeakSet()).add(value);
    const open = typeof value === "function" ? []
      : value instanceof Map || value instanceof Set ? value.entries() : entries(value);
    let text = "[";
    for (const field of outer ? [...open, ...hiddenFields(value)] : open) {
      text += `${describe(field[0], seen)}:${describe(field[1], seen)},`;
    }
    return `${text}]`;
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

  /** Returns the first line that has this variable or field. @param {string} source @param {string} path */
  function lineOf(source, path) {
    const [name, field] = path.split(".");
    const lines = source.split("\n").map((line) => line.split("//")[0]);
    const hasField = (/** @type {string} */ line) =>
      line.includes(field[0] === "#" ? field : path) || line.includes(`static ${field}`);
    return (field && lines.findIndex(hasField) + 1) || lines.findIndex((line) => line.match(NAMES)?.includes(name)) + 1;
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
    for (const path in initial) initial[path] = describe(initial[path]);
    return {
      names: found.map(([name]) => name),
      functions: found.filter(([, value]) => typeof value === "function").map(([name]) => name),
      evaluate,
      check(copy, node) {
        if (watched.length === 0) return;
        const state = stateOf(copy, watched);
        for (const path in state) {
          const value = state[path];
          // Helpers may keep the current `node` in a variable, to save passing it around.
          if (value === node || describe(value) === initial[path]) continue;
          const isShortcut = path.includes(".") && (value === node.memory || value === node.disk);
          if (!isShortcut) refuse("changing-variable", path, lineOf(script.source, path));
        }
      },
    };
  };
});
