// oxlint-disable no-unused-vars -- The runtime and the cases of `hangs.txt` call these functions.
// A script that finds every built-in, and calls it with huge values.

const sparse = () => Array(2 ** 32 - 1);
const long = () => " ".repeat(1e3).repeat(1e3);
const wide = () => ({ ...Array(2e4).fill(0) });
const endless = () => ({ length: 2 ** 50, raw: sparse(), [Symbol.isConcatSpreadable]: true });

/** Uses up the rest of a call's work at once, so that a metered hang ends sooner. @param {number} work */
const leaveOnly = (work) => 0..$block(64 * (1e6 - work));

/** Returns the global object, and a value of each kind whose prototype has no global name. */
const roots = () => ({
  global: globalThis,
  generator: (function* () {})(),
  asyncGenerator: (async function* () {})(),
  async: async () => {},
  arrayIterator: sparse().keys(),
  stringIterator: ""[Symbol.iterator](),
  mapIterator: new Map().keys(),
  setIterator: new Set().keys(),
  matches: "".matchAll(/./g),
  helper: [].keys().take(1),
  wrapper: Iterator.from({ next() {} }),
  concatenated: Iterator.concat(),
  zipped: Iterator.zip([]),
});

/** @param {string | symbol} key */
const nameOf = (key) => (typeof key === "symbol" ? key.description.replace("Symbol.", "@") : key);
/** @param {string} name */
const keyOf = (name) => (name[0] === "@" ? Symbol[name.slice(1)] : name);

/**
 * Notes `native PATH` or `metered PATH` for each function, and `unfrozen PATH` for what could outlast a call.
 * @param {{ note(text: string): void }} node
 */
function onTimer(node) {
  const refusing = [Date, performance, setTimeout, setInterval, Math.random];
  const others = roots();
  const paths = new Map(Object.entries(roots()).map(([name, value]) => [value, name]));
  for (const [value, path] of paths) {
    const reach = (next, name) => {
      if (Object(next) === next && !paths.has(next) && !refusing.includes(next)) paths.set(next, `${path}.${name}`);
    };
    if (!Object.isFrozen(value) && find(others, path) === value) node.note(`unfrozen ${path}`);
    if (typeof value === "function") node.note(`${isNative(value) ? "native" : "metered"} ${path}`);
    reach(Object.getPrototypeOf(value), "__proto__");
    for (const key of Reflect.ownKeys(value)) {
      const { get, set } = Object.getOwnPropertyDescriptor(value, key);
      if (!Object.isFrozen(get) || !Object.isFrozen(set)) node.note(`unfrozen ${path}.${nameOf(key)}`);
      reach(attempt(() => value[key]), nameOf(key));
    }
  }
}

/** A metered constructor is a proxy, and so has no source either. @param {any} method */
const isNative = (method) => method.lineNumber === undefined;
/** @param {any} start @param {string} path */
const find = (start, path) => path.split(".").reduce((owner, name) => owner[keyOf(name)], start);

/** @param {() => unknown} action */
function attempt(action) {
  try {
    return action();
  } catch {}
}

/**
 * Calls the function at `path`. `from` chooses the argument.
 * @param {unknown} node @param {number} from @param {string} path
 */
function onMessage(node, from, path) {
  const start = roots();
  const receivers = {
    Array: from % 2 ? sparse : endless,
    String: long,
    Iterator: () => sparse().keys(),
    RegExp: () => / *x/g,
    Set: () => new Set([1]),
    Map: () => new Map(),
    Function: () => Math.max,
    Number: () => 1e308,
    BigInt: () => 1n << 1000n,
  };
  const [root, owner, prototype] = path.split(".");
  const self = prototype === "prototype" ? (receivers[owner] ?? endless)() : root === "global" ? globalThis[owner] : start[root];
  // Otherwise, each function that converts its argument would only test `join` again, and cost a new realm.
  const list = Object.defineProperty(sparse(), "toString", { value: () => "1" });
  const argument = [() => list, endless, long, () => 2 ** 31 - 1, () => () => list, () => 0][from - 1]();
  const method = find(start, path);
  // A function may be slow on a long text that it can afford, so a text needs most of the allowance.
  leaveOnly(typeof self === "string" || typeof argument === "string" ? 800_000 : 10_000);
  attempt(() => method.call(self, argument, argument));
  attempt(() => new method(argument, argument));
}
