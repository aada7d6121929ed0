// @ts-check
// oxlint-disable no-unused-expressions -- The host evaluates this file, and takes its value.
// Builds the object `node`, and calls a script's handlers. `lib.rs` describes requests and answers.

/**
 * @typedef {object} Host
 * @property {(value: unknown, report?: { shared?: string }) => string} encode
 * @property {(text: string) => any} decode
 * @property {(text: string) => any} decodeFrozen
 * @property {(value: object) => boolean} isPlain
 * @property {(source: string) => any} compile
 * @property {() => void} refund
 * @property {() => void} extend
 * @property {string} source
 * @property {boolean} hasTask
 */

/**
 * The values of the other files.
 * @typedef {Record<"meter" | "rewriter" | "costs" | "seal" | "slips" | "variables" | "reuse", Function>} Parts
 */

/**
 * `returning` compiles a function that evaluates the script, and then an expression in its scope.
 * @typedef {Outline & { source: string, returning(expression: string): () => any }} Script
 */

(function start(/** @type {Host} */ host, /** @type {Parts} */ parts) {
  const { encode, decode, decodeFrozen, isPlain, compile, source, hasTask } = host;
  // The driver keeps these from before the metering. They are faster, and a script does not pay for them.
  const { Error, Proxy, parseInt, JSON: { stringify }, Object: { assign } } = globalThis;
  const { call: invoke } = Function.prototype;
  const [split, slice] = /** @type {Function[]} */ ([invoke.bind("".split), invoke.bind("".slice)]);
  const matcher = (/** @type {RegExp} */ pattern) => assign(pattern, { exec: pattern.exec });

  const HANDLERS = ["onStart", "onRequest", "onMessage", "onTimer"];
  const MAX_EFFECTS = 1000;
  const MAX_NOTE = 500;
  const MAX_SLOT = 100_000;
  const MAX_KEPT_BYTES = 16 << 10;
  const SLOW_WORK = 150_000;
  const WORD = matcher(/^(?!.*--)[A-Za-z0-9][\w-]{0,39}$/);
  const CLIENT = matcher(/^c[1-9]\d?$/);
  const PLACE = matcher(/\bcode:(\d+):(\d+)/);
  const FRAME = matcher(/\bat (.+) \(code:(\d+):/);
  const INDENT = matcher(/^\s*/);
  const HELPER_LINES = 4;
  const IN_SCRIPT = matcher(/^.*\bcode:/);
  const OPENING = "(function () { ";

  // The script.
  /** The start of a function that holds the script, with the meter's hooks. */
  let code = "";
  /** @type {Outline["mentions"]} */
  let mentions = {};
  /** @type {TopLevel} */
  let topLevel;
  /** @type {Reusable | undefined} */
  let reusable;
  let prepare = () => {};
  /** Why a handler is missing. That matters only once it is called. @type {Record<string, Slip | undefined>} */
  const missing = {};

  // What earlier calls have checked or decoded.
  /** @type {Map<string, object>} */
  const disks = assign(new Map(), { get: Map.prototype.get, set: Map.prototype.set });
  let keptBytes = 0;
  /** @type {Set<unknown>} */
  const words = assign(new Set(), { has: Set.prototype.has, add: Set.prototype.add });

  // The current call.
  let size = 0;
  let isTraced = false;
  let effects = "";
  let count = 0;
  /** @type {Record<string, unknown>} */
  let disk = {};
  /** The first refusal. A script cannot escape it by catching the exception. */
  let refused = "";
  /** The refusal for the place at which a task would have allowed no more work. */
  let overdrawn = "";
  /** @type {Slip | undefined} */
  let guessed;
  /** @type {{ shared?: string }} */
  const aboutMemory = {};

  /** Returns the line and column of the innermost place in the script. @param {unknown} stack */
  function placeIn(stack) {
    const [, line = "0", column = "0"] = PLACE.exec(typeof stack === "string" ? stack : "") ?? [];
    const text = split(code, "\n")[+line - 1];
    return `${line}\t${text ? columnAsWritten(text, +column) : column}`;
  }

  /**
   * Whether the function that runs at this line is short and has several callers.
   * @param {string} name @param {number} line
   */
  function isSharedHelper(name, line) {
    const lines = split(source, "\n");
    const indent = (/** @type {number} */ index) => INDENT.exec(lines[index] ?? "")?.[0].length ?? 0;
    let first = line - 1;
    while (split(lines[first] ?? "", name).length === 1) if (--first < line - HELPER_LINES) return false;
    let last = line - 1;
    while (indent(last) > indent(first)) last++;
    const callers = split(source, `${name}(`).length - split(lines[first] ?? "", `${name}(`).length;
    return last - first <= HELPER_LINES && callers > 1;
  }

  /** Returns the line to quote for an effect. A helper's would be the same for all. @param {string} stack */
  function quotedLine(stack) {
    let line = 0;
    let inHelper = 0;
    for (const frame of split(stack, "\n")) {
      const [, name, place] = FRAME.exec(frame) ?? [];
      if (!name || !place) continue;
      line ||= +place;
      if (name === "<anonymous>") continue;
      if (!isSharedHelper(name, +place)) break;
      inHelper = line;
      line = 0;
    }
    return line || inHelper;
  }

  /** @param {string} place @param {string} cause @param {string} detail */
  const fieldsOf = (place, cause, detail) => `${place}\t${cause}\t${stringify(slice(detail, 0, 200))}`;
  /** @type {typeof fieldsOf} */
  const refusalAt = (place, cause, detail) => `refused\t${fieldsOf(place, cause, detail)}`;
  /** @param {Slip} slip */
  const warningLine = ([cause, detail, line = 0]) => `\nwarning\t${fieldsOf(`${line}\t0`, cause, detail)}`;

  /** @param {string} cause @param {string} detail @param {number} [line] @returns {never} */
  function refuse(cause, detail, line) {
    const error = new Error(cause);
    refused ||= refusalAt(line ? `${line}\t0` : placeIn(error.stack), cause, detail);
    meter.stop();
    throw error;
  }

  /** Reports what may be a slip, or may be meant. @param {Slip} slip */
  const guess = (slip) => (hasTask ? refuse(...slip) : void (guessed ??= slip));

  function onOverdraft() {
    overdrawn ||= refusalAt(placeIn(new Error().stack), "overspent", "");
    host.extend();
  }

  /** @param {unknown} value @param {string} name @param {number} [line] @param {typeof aboutMemory} [report] */
  function data(value, name, line, report) {
    const text = encode(value, report);
    if (text[0] !== "!") return text;
    const tab = text.indexOf("\t");
    return refuse(text.slice(1, tab), name + text.slice(tab + 1), line);
  }

  /** @param {unknown} value */
  const shown = (value) => JSON.stringify(value) ?? String(value);

  /** @param {unknown} name @param {string} cause */
  function word(name, cause) {
    if (words.has(name)) return name;
    if (typeof name !== "string" || !WORD.test(name)) refuse(cause, shown(name));
    if (words.size < 100) words.add(name);
    return name;
  }

  /** @param {string} keyword @param {string} fields */
  function emit(keyword, fields) {
    if (++count > MAX_EFFECTS) refuse("too-many-effects", "");
    effects += `${keyword}\t${isTraced ? quotedLine(`${new Error().stack}`) : 0}\t${fields}\n`;
  }

  /**
   * Most calls find a disk that a recent call has seen. Its parts are frozen, so they can be shared.
   * @param {string} text
   */
  function keepDisk(text) {
    const fields = decodeFrozen(text);
    disks.set(text, fields);
    keptBytes += text.length;
    return fields;
  }

  /** @param {unknown} value @returns {value is object} */
  const isRecord = (value) => typeof value === "object" && value !== null && !Array.isArray(value);
  /** @param {any} value @param {number} most */
  const isWhole = (value, most) => Number.isInteger(value) && value >= 0 && value <= most;
  /** @param {number} to @param {any} message */
  const post = (to, message) => emit("send", `${to}\t${word(message?.type, "bad-type")}\t${data(message, "message")}`);
  const readOnly = () => refuse("disk-read-only", "");
  const DISK_TRAPS = { set: readOnly, deleteProperty: readOnly, defineProperty: readOnly };
  /** @param {any} value */
  const isRequest =
    (value) => typeof value?.client === "string" && CLIENT.test(value.client) && isWhole(value.number, 2 ** 31);
  /**
   * What `node.show` takes. A log that starts at 0 has committed -1 at first.
   * @type {Record<string, (value: any) => boolean>}
   */
  const DRAWN = assign(Object.create(null), {
    role: (/** @type {unknown} */ value) => typeof value === "string",
    term: (/** @type {unknown} */ value) => isWhole(value, Number.MAX_SAFE_INTEGER),
    log: Array.isArray,
    first: (/** @type {unknown} */ value) => isWhole(value, MAX_SLOT),
    commit: (/** @type {unknown} */ value) => value === -1 || isWhole(value, MAX_SLOT),
  });

  const METHODS = {
    /** @param {unknown} fields */
    save(fields) {
      if (!isRecord(fields)) refuse("bad-save", shown(fields));
      const text = data(fields, "node.disk");
      emit("save", `${text}\t${data(assign(disk, decodeFrozen(text)), "node.disk")}`);
    },
    /** @param {number} to @param {unknown} message */
    send(to, message) {
      if (to === 0 || !isWhole(to, size)) refuse("bad-node", shown(to));
      post(to, message);
    },
    /** @param {unknown} message */
    broadcast(message) {
      count += size - 1;
      post(0, message);
    },
    /** @param {unknown} name @param {unknown} length */
    setTimer(name, length) {
      if (length !== undefined && length !== "short") refuse("bad-length", shown(length));
      emit(length ? "set-short" : "set", `${word(name, "bad-timer")}`);
    },
    /** @param {unknown} name */
    cancelTimer: (name) => emit("cancel", `${word(name, "bad-timer")}`),
    /** @param {unknown} value */
    decide(value, slot = 0) {
      if (!isWhole(slot, MAX_SLOT)) refuse("bad-slot", shown(slot));
      emit("decide", `${slot}\t${data(value, "value")}`);
    },
    /** @param {unknown} term */
    lead(term) {
      if (!isWhole(term, Number.MAX_SAFE_INTEGER)) refuse("bad-term", shown(term));
      emit("lead", `${term}`);
    },
    /** @param {any} request @param {unknown} result */
    reply(request, result) {
      // A getter could show the check other values than the answer gets.
      const copy = { client: request?.client, number: request?.number };
      if (!isRequest(copy)) refuse("bad-reply", isRequest(result) ? "" : shown(request));
      emit("reply", `${copy.client}\t${copy.number}\t${data(result, "result")}`);
    },
    /** @param {Record<string, unknown>} fields */
    show(fields) {
      if (!isRecord(fields)) refuse("bad-show", shown(fields));
      for (const name in fields) {
        if (!(name in DRAWN)) refuse("unknown-field", name);
        if (fields[name] != null && !DRAWN[name](fields[name])) refuse("bad-show", `${name}: ${shown(fields[name])}`);
      }
      emit("show", data(fields, "node.show"));
    },
    /** @param {unknown} note */
    note(note) {
      const text = typeof note === "object" ? shown(note) : String(note);
      emit("note", encode(text.length > MAX_NOTE ? `${text.slice(0, MAX_NOTE)}…` : text));
    },
  };
  Object.values(METHODS).forEach(Object.freeze);

  /** @type {unknown} */
  let diskView;
  /** @type {unknown} */
  let firstMemory;
  /** Every call gets this object. Only `memory` can be assigned, and each call replaces that. */
  const node = { id: 0, all: [0], memory: {}, ...METHODS };
  Object.defineProperty(node, "disk", { get: Object.freeze(() => diskView), set: Object.freeze(readOnly), enumerable: true });
  for (const name in METHODS) Object.defineProperty(node, name, { writable: false });
  Object.seal(node);

  /** @type {Meter} */
  const meter = parts.meter(refuse, onOverdraft, host);
  /** @type {Rewriter} */
  const rewriter = parts.rewriter(meter);
  const { columnAsWritten } = rewriter;
  /** @type {Slips} */
  const slips = parts.slips(meter);
  const [findTopLevel, makeReusable] = [parts.variables(meter, rewriter), parts.reuse(meter, isPlain)];
  const resetBuiltIns = parts.seal(refuse, parts.costs(meter, rewriter), meter.hooks, METHODS.note, source);

  /** @param {{ handlers: Handlers }} copy @param {string[]} request */
  function call({ handlers }, { 0: name, 1: id, 3: memory, 4: saved, 5: from, 6: argument }) {
    const handler = handlers[name];
    if (!handler) return missing[name] && guess(missing[name]), `no-handler\t0\t${memory}`;
    effects = "";
    count = 0;
    disk = { ...(disks.get(saved) ?? keepDisk(saved)) };
    diskView = new Proxy(disk, DISK_TRAPS);
    node.id = +id;
    node.all = [];
    for (let other = 1; other <= size; other++) node.all.push(other);
    node.memory = firstMemory = decode(memory);
    const last = decode(argument);
    const result = from === "0" ? handler(node, last)
      : from[0] === "{" ? handler(node, last, decode(from)) : handler(node, +from, last);
    const line = handler.lineNumber;
    if (result instanceof Promise) refuse("async", "", line);
    if (typeof node.memory !== "object" || node.memory === null) refuse("bad-memory", shown(node.memory), line);
    return `${effects}memory\t${line ?? 0}\t${data(node.memory, "node.memory", line, aboutMemory)}`;
  }

  /** @param {string[]} request */
  function callFreshCopy(request) {
    meter.start();
    const copy = topLevel.evaluate();
    const answer = call(copy, request);
    const change = topLevel.changeIn(copy, node, firstMemory);
    if (change) change.isHidden ? guess(change.slip) : refuse(...change.slip);
    // A closure can hide a variable. A second call shows it, but doubles the work, so only a sample gets one.
    if (answer.length % 8 === 0 || request[0] === "onStart") {
      meter.start();
      if (call(copy, request) !== answer) {
        if (change) refuse(...change.slip);
        refuse("changing-variable", "", Reflect.get(Object(copy.handlers[request[0]]), "lineNumber"));
      }
    }
    return answer;
  }

  /** Returns the lines that follow the memory. @param {string} answer */
  function remarks(answer) {
    let lines = guessed ? warningLine(guessed) : "";
    if (aboutMemory.shared) {
      const line = +split(split(answer, "\n").pop(), "\t")[1];
      lines += warningLine(["shared-object", `node.memory${aboutMemory.shared}`, line]);
    }
    const work = (meter.spent() / 10_000) | 0;
    if (work < 2) return lines;
    return `${lines}\nwork\t0\t${work}${hasTask ? "" : `\nexcused\t0\t${meter.excused(work)}`}`;
  }

  /** @param {Reusable} copy @param {string[]} request */
  function callReusable(copy, request) {
    try {
      meter.start();
      copy.reset();
      return call(copy, request);
    } catch (error) {
      // The error may come from the freezing alone.
      if (!refused && error instanceof TypeError) return callFreshCopy(request);
      throw error;
    }
  }

  return {
    /** Returns a refusal, or nothing. */
    load() {
      meter.start();
      code = OPENING + rewriter.rewrite(source);
      ({ mentions } = rewriter.outline());
      let isUnderstood = true;
      try {
        compile(`${code}\n})`);
      } catch {
        // The rewriter knows only part of the grammar. Valid code that it misreads runs without the hooks.
        [code, isUnderstood] = [OPENING + source, false];
      }
      meter.start();
      /** @type {Script} */
      const script =
        { ...rewriter.outline(), source, returning: (expression) => compile(`${code}\n; return ${expression}; })`) };
      const handlers = `{ ${HANDLERS.map((name) => `${name}: typeof ${name} === "function" && ${name}`)} }`;
      const { names, functions } = (topLevel = findTopLevel(script, handlers));
      if (refused || !isUnderstood) return refused;
      meter.start();
      const absent = HANDLERS.filter((name) => !names.includes(name));
      for (const name of absent) {
        missing[name] = slips.ofMissing(name, script, functions, absent.length < HANDLERS.length);
      }
      prepare = () => void (reusable = makeReusable(script, names, handlers));
      return refused;
    },

    /** Makes the calls faster, if it can. This has limits of its own, and exceeding them refuses nothing. */
    optimize: () => (meter.start(), prepare(), ""),

    /** @param {string} text @param {boolean} isHeavy whether this repeats a call that was cut short */
    answer(text, isHeavy) {
      // The steps of a heavy call matter, so they must not depend on what earlier calls have kept.
      if (isHeavy) words.clear();
      if (isHeavy || keptBytes > MAX_KEPT_BYTES) disks.clear(), (keptBytes = 0);
      resetBuiltIns();
      refused = overdrawn = "";
      guessed = aboutMemory.shared = undefined;
      const request = split(text, "\t");
      size = +request[2];
      isTraced = request[7] === "1";
      const answer = reusable ? callReusable(reusable, request) : callFreshCopy(request);
      return refused || answer + remarks(answer);
    },

    /** @param {any} thrown @param {string | undefined} limit the limit that the call has exceeded */
    refusal(thrown, limit) {
      if (refused) return refused;
      if (limit && overdrawn) return overdrawn;
      const wasSlow = meter.spent() > SLOW_WORK;
      meter.start();
      const place = placeIn(thrown?.stack);
      // An interrupt within a built-in has the right line, which saves two more slow runs to find it.
      if (limit === "endless-loop" && wasSlow && !IN_SCRIPT.exec(thrown?.stack)) return refusalAt(place, "overspent", "");
      if (limit) return refusalAt(place, limit, "");
      if (!(thrown instanceof Error)) return refusalAt(place, "exception", shown(thrown));
      if (/call stack size|stack overflow/i.test(thrown.message)) return refusalAt(place, "stack", "");
      const line = split(source, "\n")[parseInt(place) - 1] ?? "";
      const isSyntax = code === "" && thrown instanceof SyntaxError;
      const [cause, detail] = isSyntax ? slips.ofSyntaxError(line, thrown.message)
        : slips.ofException(line, thrown, METHODS, { source, mentions });
      return refusalAt(place, cause, detail);
    },

    idle() {},
  };
});
