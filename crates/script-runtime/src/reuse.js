// @ts-check
// oxlint-disable no-unused-expressions -- The host evaluates this file, and takes its value.
// Evaluates a script only once, if no call can leave a trace in it. That holds if its top level has only functions and
// constants, all of them can be frozen, and no function has a further scope around it.

/** @typedef {{ handlers: Handlers, reset(): void }} Reusable `reset` undoes assignments to the names of functions. */

(function reuse(/** @type {Meter} */ { spend }, /** @type {Host["isPlain"]} */ isPlain) {
  const MAX_VALUES = 1000;
  /** With these words, a script could hide state, or notice that it is frozen. */
  const RISKY = `arguments async class eval using try Function Promise Reflect
    isExtensible isFrozen isSealed getOwnPropertyDescriptor getOwnPropertyDescriptors`.split(/\s+/);
  const PROTOTYPES = [null, Object.prototype, Array.prototype, Function.prototype];
  const { Object: { freeze, getOwnPropertyDescriptor, getPrototypeOf }, Reflect: { ownKeys } } = globalThis;
  const { indexOf } = String.prototype;
  const fileOf = /** @type {Function} */ (getOwnPropertyDescriptor(Function.prototype, "fileName")?.get);

  /** Freezes all that the values lead to, and returns its functions. Gives up at a `Map`, say. @param {any[]} values */
  function freezeAll(values) {
    const [seen, functions] = [new WeakSet(), /** @type {Function[]} */ ([])];
    for (const value of values) {
      if (Object(value) !== value || seen.has(value)) continue;
      if (typeof value === "function" ? fileOf.call(value) !== "code" : !isPlain(value)) return;
      if (!PROTOTYPES.includes(getPrototypeOf(value))) return;
      if (typeof value === "function") functions.push(value);
      for (const key of ownKeys(value)) {
        const field = /** @type {PropertyDescriptor} */ (getOwnPropertyDescriptor(value, key));
        if (!("value" in field) || values.push(field.value) > MAX_VALUES) return;
      }
      seen.add(freeze(value));
    }
    return functions;
  }

  /**
   * Counts the outermost functions. The result is NaN if anything around them could declare a hidden variable.
   * @param {Token[]} tokens @param {Record<number, number>} ends the end of each function, by its start
   * @returns {number}
   */
  function countOutermost(tokens, ends, isTop = true) {
    let [count, end] = [0, 0];
    spend(0, 8 * tokens.length);
    tokens.forEach(({ kind, text, start, inner }, index) => {
      if (start < end) return;
      if (text === "`" || text === "=>" || (text === "{" && tokens[index - 1]?.text === "(")) count = NaN;
      else if (start in ends) [count, end] = [count + 1, ends[start]];
      else if (kind === "keyword" && !(isTop && text === "const")) count = NaN;
      else if (inner) count += countOutermost(inner, ends, false);
    });
    return count;
  }

  /**
   * @param {Script} script
   * @param {string[]} names
   * @param {string} handlers an expression
   * @returns {Reusable | undefined}
   */
  return ({ source, tokens, mentions, returning }, names, handlers) => {
    // A name with an escape or a rare letter may be missing from `names`.
    if (RISKY.some((word) => word in mentions) || /[^\w$,]/.test(`${ownKeys(mentions)}`)) return;
    const declared =
      tokens.filter((_, at) => tokens[at - 1]?.text === "function").map(({ text }) => text)
        .filter((name) => names.includes(name));
    const reset = `function () { ${declared.map((name, index) => `${name} = this[${index}]`)} }.bind([${declared}])`;
    const copy = returning(`{ handlers: ${handlers}, values: [${names}], reset: ${reset} }`)();
    const functions = freezeAll(copy.values);
    /** @type {Record<number, number>} */
    const ends = {};
    for (const text of functions?.map((it) => Function.prototype.toString.call(it)) ?? []) {
      const start = indexOf.call(source, text);
      if (indexOf.call(source, text, start + 1) < 0) ends[start] = start + text.length;
    }
    return countOutermost(tokens, ends) === functions?.length ? copy : undefined;
  };
});
