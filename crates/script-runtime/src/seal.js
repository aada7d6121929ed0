// @ts-check
// oxlint-disable no-unused-expressions -- The host evaluates this file, and takes its value.
// Prepares the realm's built-in objects for a stranger's script. The file's value is this function.

(function seal(
  /** @type {(cause: string, detail: string) => never} */ refuse,
  /** @type {Rules} */ rules,
  /** @type {Meter["hooks"]} */ hooks,
  /** @type {(text: string) => void} */ note,
  /** @type {string} */ source,
) {
  /** @type {any} */
  const globals = globalThis;
  const { defineProperty, freeze, getOwnPropertyDescriptor, getOwnPropertyNames, getPrototypeOf, keys } = Object;
  const { ownKeys } = Reflect;

  /** @param {string} name */
  function forbidden(name) {
    const fail = () => refuse("not-repeatable", name);
    return new Proxy(freeze(function () {}.bind(null)), { apply: fail, construct: fail, get: fail });
  }

  /** Lists every object that properties and prototypes lead to. @param {unknown[]} roots @returns {Set<any>} */
  function reachable(roots) {
    const found = new Set(roots);
    for (const owner of /** @type {Set<any>} */ (found)) {
      found.add(getPrototypeOf(owner) ?? owner);
      for (const key of ownKeys(owner)) {
        const { value, get, set } = /** @type {PropertyDescriptor} */ (getOwnPropertyDescriptor(owner, key));
        if (typeof value === "function") methods.push({ owner, key, value });
        if (Object(value) === value) found.add(value);
        else if (get ?? set) found.add(get ?? set).add(set ?? get);
      }
    }
    return found;
  }

  /** Replaces each function as its rule says, under all of its names, or deletes it. */
  function applyRules() {
    const replaced = new WeakMap([[Function.prototype, Function.prototype]]);
    for (const { owner, key, value } of methods) {
      const named = rules.get(owner);
      const rule = named?.[typeof key === "symbol" ? `${key.description}` : key] ?? (key !== "constructor" && named?.["*"]);
      if (!rule || replaced.has(value)) continue;
      const method = rule(value);
      if (method.name !== value.name) Object.defineProperties(method, { name: { value: value.name }, length: { value: value.length } });
      replaced.set(value, frozenLater(method));
    }
    // Some constructors inherit from `Function` or `Error`, and would lead to the original.
    for (const owner of builtIns) {
      const parent = replaced.get(getPrototypeOf(owner));
      if (parent) Object.setPrototypeOf(owner, parent);
    }
    for (const { owner, key, value } of methods) {
      if (replaced.has(value)) defineProperty(owner, key, { value: replaced.get(value) });
      else delete owner[key];
    }
  }

  /**
   * Assigning to an inherited property fails once the prototype is frozen. A setter keeps that working.
   * @param {any} prototype
   * @param {(name: string) => boolean} isWanted
   */
  function keepAssignable(prototype, isWanted) {
    for (const name of getOwnPropertyNames(prototype)) {
      const { value, configurable, writable } = getOwnPropertyDescriptor(prototype, name) ?? {};
      if (!configurable || !writable || !isWanted(name)) continue;
      const { get, set } = {
        get: () => value,
        set(/** @type {unknown} */ value) {
          defineProperty(this, name, { value, writable: true, enumerable: true, configurable: true });
        },
      };
      defineProperty(prototype, name, { get: freeze(get), set: freeze(set) });
    }
  }

  /**
   * Only the original `eval` sees local variables. A script gets it only in a direct call, which `rewrite.js` turns into
   * `0..$direct(eval(…))`.
   * @param {Function} original
   */
  function keepDirectEval(original) {
    const metered = globals.eval;
    const identity = freeze((/** @type {unknown} */ result) => result);
    let next = metered;
    defineProperty(Number.prototype, "$direct", { get: freeze(() => ((next = original), identity)) });
    defineProperty(globals, "eval", { get: freeze(() => [next, (next = metered)][0]) });
    return () => void (next = metered);
  }

  /** @param {any} value @param {WeakMap<object, unknown>} copies @returns {unknown} */
  function clone(value, copies) {
    if (typeof value === "function" || typeof value === "symbol") {
      throw new TypeError(`structuredClone cannot copy a ${typeof value}`);
    }
    if (typeof value !== "object" || value === null) return value;
    if (copies.has(value)) return copies.get(value);
    /** @type {any} */
    const copy = Array.isArray(value) ? [] : value instanceof Map ? new Map() : value instanceof Set ? new Set() : {};
    copies.set(value, copy);
    if (copy instanceof Map) for (const [key, inner] of value) copy.set(clone(key, copies), clone(inner, copies));
    if (copy instanceof Set) for (const inner of value) copy.add(clone(inner, copies));
    hooks.list(value);
    for (const key of keys(value)) {
      const inner = clone(value[key], copies);
      // Assigning to an inherited name, such as `__proto__`, would make no field.
      if (key in copy) {
        defineProperty(copy, key, { value: inner, writable: true, enumerable: true, configurable: true });
      }
      else copy[key] = inner;
    }
    if (Array.isArray(copy)) copy.length = value.length;
    return copy;
  }

  const show = (/** @type {unknown} */ part) => (typeof part === "string" ? part : JSON.stringify(part) ?? String(part));
  const log = (/** @type {unknown[]} */ ...parts) => note(parts.map(show).join(" "));
  /** @param {unknown} holds @param {unknown[]} parts */
  const assert = (holds, ...parts) => void (holds || refuse("assertion", parts.map(show).join(" ")));

  // These accessors keep their values in the context, where they would outlast a call.
  globals.Error.stackTraceLimit = 24;
  delete globals.Error.stackTraceLimit;
  delete globals.Error.prepareStackTrace;

  /** @type {{ owner: any, key: string | symbol, value: Function }[]} */
  const methods = [];
  const builtIns = [...reachable([...rules.keys()])];
  const frozenLater = (/** @type {Function} */ method) => (builtIns.push(method), method);
  const originalEval = globals.eval;
  const errors = getOwnPropertyNames(globals).filter((name) => name.endsWith("Error"));
  const hasText = "".includes.bind(source);
  applyRules();
  const forgetDirectEval = keepDirectEval(originalEval);

  for (const name of ["Object", ...errors]) keepAssignable(globals[name].prototype, () => true);
  // A getter costs a step in each use, so these methods get one only if the script may assign to their name.
  for (const { prototype } of [Array, Function, Map, Set, RegExp]) {
    keepAssignable(prototype, (name) => name !== "constructor" && (hasText(`.${name} = `) || hasText(`.${name}=`)));
  }
  for (const name in hooks) defineProperty(Number.prototype, `$${name}`, { value: freeze(hooks[name]) });
  const console = (globals.console = { assert: freeze(assert) });
  /** @param {string} names @param {Function} method */
  const addToConsole = (names, method) =>
    names.split(" ").forEach((name) => Reflect.set(console, name, freeze(method)));
  addToConsole("log info warn error debug trace table dir group groupCollapsed count", log);
  addToConsole("groupEnd countReset time timeLog timeEnd clear", () => {});
  freeze(console);
  globals.structuredClone = freeze((/** @type {unknown} */ value) => clone(value, new WeakMap()));
  for (const name of ["Date", "performance", "setTimeout", "setInterval"]) globals[name] = forbidden(name);
  globals.Math.random = forbidden("Math.random");
  builtIns.forEach(freeze);
  // A call may be cut short between `$direct` and `eval`, and the next call must not notice.
  return forgetDirectEval;
});
