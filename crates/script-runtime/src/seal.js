// @ts-check
// oxlint-disable no-unused-expressions -- The host evaluates this file, and takes its value.
// Prepares the realm's built-in objects for a stranger's script. The file's value is this function.

(function seal(
  /** @type {(cause: string, detail: string) => never} */ refuse,
  /** @type {(work: number) => void} */ spend,
  /** @type {(text: string) => void} */ note,
) {
  /** @type {any} */
  const globals = globalThis;

  /** @param {string} name */
  function forbidden(name) {
    const fail = () => refuse("not-repeatable", name);
    return new Proxy(function () {}, { apply: fail, construct: fail, get: fail });
  }

  /** @param {unknown} value */
  const sizeOf = (value) => (typeof value === "string" || Array.isArray(value) ? value.length : 0);

  /**
   * QuickJS counts these methods as one operation, however long they take.
   * @param {any} prototype
   * @param {string} names
   * @param {(length: number, args: unknown[]) => number} cost
   */
  function meter(prototype, names, cost) {
    for (const name of names.split(" ")) {
      const method = prototype[name];
      prototype[name] = function (/** @type {unknown[]} */ ...args) {
        spend(cost(Number(this?.length) || 0, args));
        return Reflect.apply(method, this, args);
      };
    }
  }

  /**
   * Assigning to an inherited property fails once the prototype is frozen. A setter keeps that working.
   * @param {any} prototype
   * @param {string} names
   */
  function keepAssignable(prototype, names) {
    for (const name of names.split(" ")) {
      const value = freeze(prototype[name]);
      Object.defineProperty(prototype, name, {
        get: () => value,
        set(value) {
          Object.defineProperty(this, name, { value, writable: true, enumerable: true, configurable: true });
        },
      });
    }
  }

  /** @type {unknown[]} */
  const unfrozen = [];
  /** @param {unknown} value */
  const freeze = (value) => (unfrozen.push(value), value);

  const show = (/** @type {unknown} */ part) => (typeof part === "string" ? part : JSON.stringify(part) ?? String(part));
  const log = (/** @type {unknown[]} */ ...parts) => note(parts.map(show).join(" "));
  globals.console = { log, info: log, warn: log, error: log, debug: log };

  const arrays = "concat copyWithin fill flat flatMap join reverse slice sort splice toReversed toSorted unshift";
  meter(Array.prototype, arrays, (length, args) => (length + sizeOf(args[0])) / 4);
  const searches = "includes indexOf lastIndexOf replace replaceAll split";
  meter(String.prototype, searches, (length, args) => (length * (1 + sizeOf(args[0]))) / 32);

  // These accessors keep their values in the context, where they would outlast a call.
  globals.Error.stackTraceLimit = 24;
  delete globals.Error.stackTraceLimit;
  delete globals.Error.prepareStackTrace;
  delete globals.queueMicrotask;

  keepAssignable(Object.prototype, "constructor toString valueOf hasOwnProperty");
  keepAssignable(Error.prototype, "name message");

  const stubs = new Set();
  for (const name of ["Date", "performance", "setTimeout", "setInterval"]) stubs.add((globals[name] = forbidden(name)));
  stubs.add((Math.random = /** @type {any} */ (forbidden("Math.random"))));

  // No global name leads to the prototypes of these values.
  const iterators = [[].values(), ""[Symbol.iterator](), new Map().keys(), new Set().keys(), "".matchAll(/./g)];
  const helpers = [globals.Iterator.from({ next() {} }), globals.Iterator.prototype.take.call([].values(), 0)];
  unfrozen.push(globals, iterators, helpers, function* () {}, async function () {}, async function* () {});
  for (const seen = new Set(stubs); unfrozen.length > 0; ) {
    const value = unfrozen.pop();
    if (Object(value) !== value || seen.has(value)) continue;
    seen.add(value);
    unfrozen.push(Object.getPrototypeOf(Object.freeze(value)));
    for (const key of Reflect.ownKeys(Object(value))) {
      const property = Object.getOwnPropertyDescriptor(value, key);
      unfrozen.push(property?.value, property?.get, property?.set);
    }
  }
});
