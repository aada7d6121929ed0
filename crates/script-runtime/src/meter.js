// @ts-check
// oxlint-disable no-unused-expressions -- The host evaluates this file, and takes its value.
// Counts the work that QuickJS does not see. It counts only branches and calls, however long each of them takes.

/**
 * @typedef {object} Meter
 * @property {() => void} start Starts a call.
 * @property {() => void} stop Makes all further work fail.
 * @property {() => number} spent
 * @property {(work: number) => number} excused The part of this work that only a task would count against a run.
 * @property {(work: number, steps: number) => void} spend Counts work, and gives back the steps that counting took.
 * @property {(value: unknown) => number} weight The work of reading a primitive. A task refuses a large BigInt.
 * @property {(value: unknown) => number} width The work of listing the keys of a value.
 * @property {WeakSet<object>} proxies They pay for each use. The meter must not inspect one, which would run its traps.
 * @property {Record<string, (value: any) => unknown>} hooks The functions that `rewrite.js` inserts.
 */

(/** @returns {Meter} */ function meter(
  /** @type {(cause: string, detail: string) => never} */ refuse,
  /** @type {() => void} */ onOverdraft,
  /** @type {Host} */ { refund, hasTask },
) {
  /** A unit of work takes about as long as copying four elements of an array. */
  const MAX_WORK = 1_000_000;
  /** Counting takes steps too. They have their own limit, so that the script keeps its million. */
  const MAX_OWN_STEPS = 12_000_000;
  /** Without a task, both limits are this many times higher. A call can then take a few seconds. */
  const OVERDRAFT = hasTask ? 1 : 32;
  const STEPS_IN_AN_INTERRUPT = 10_000;
  const MAX_BITS = 1024n;
  /** The work of multiplying the largest numbers that QuickJS has. */
  const MAX_PRODUCT = 4_000_000;
  const [BIG, HUGE] = [1n << 128n, 1n << MAX_BITS];
  const { Number, Array: { isArray }, Math: { min }, Reflect: { ownKeys } } = globalThis;

  const proxies = new WeakSet();
  let spent = 0;
  let ownSteps = 0;
  let nextRefund = 0;
  let maxWork = MAX_WORK;
  let maxOwnSteps = MAX_OWN_STEPS;
  let refundEvery = STEPS_IN_AN_INTERRUPT;

  function overdraw() {
    if (spent > OVERDRAFT * MAX_WORK || ownSteps > OVERDRAFT * MAX_OWN_STEPS) refuse("overspent", "");
    [maxWork, maxOwnSteps] = [OVERDRAFT * MAX_WORK, OVERDRAFT * MAX_OWN_STEPS];
    // The own steps are estimates. Over so many, a small error would use up the script's million.
    refundEvery = STEPS_IN_AN_INTERRUPT * 0.75;
    onOverdraft();
  }

  function settle() {
    if (spent > maxWork || ownSteps > maxOwnSteps) overdraw();
    for (; nextRefund < ownSteps; nextRefund += refundEvery) refund();
  }

  /** @param {number} work @param {number} steps */
  function spend(work, steps) {
    if ((spent += work) > maxWork || (ownSteps += steps + 3) > nextRefund) settle();
  }

  /** The work of multiplying numbers that have more than `MAX_BITS`. @param {bigint} bits */
  function hugeWork(bits) {
    if (hasTask) refuse("exception", `RangeError: a BigInt may have ${MAX_BITS} bits at most`);
    ownSteps += 4;
    return min((Number(bits) / 512) ** 2, MAX_PRODUCT);
  }

  /** Rounds up to a power of two. @param {bigint} size */
  function bitsOf(size) {
    let bits = 2n * MAX_BITS;
    for (ownSteps += 2; size >> bits; bits *= 2n) ownSteps += 2;
    return bits;
  }

  /** @param {unknown} value */
  function weight(value) {
    ownSteps += 3;
    if (typeof value === "string") return value.length / 64;
    if (typeof value !== "bigint") return 0;
    ownSteps += 3;
    const size = value < 0n ? -value : value;
    if (size < BIG) return 1;
    return size < HUGE ? 16 : hugeWork(bitsOf(size));
  }

  /** @param {unknown} value */
  function width(value) {
    ownSteps += 8;
    if (typeof value === "string") return value.length;
    if (proxies.has(/** @type {object} */ (value))) return 0;
    return value && (typeof value === "object" || typeof value === "function") ? ownKeys(value).length : 0;
  }

  /** @type {Meter["hooks"]} */
  const hooks = {
    /** An operand that is compared, hashed or turned into a number. */
    read(value) {
      if (typeof value !== "number") spend(weight(value), 2);
      else if ((ownSteps += 3) > nextRefund) settle();
      return value;
    },
    /** An operand of `+`, which links long strings without reading them. */
    add(value) {
      if (typeof value === "bigint") spend(weight(value), 0);
      if ((ownSteps += 3) > nextRefund) settle();
      return value;
    },
    /** The right operand of a shift. */
    shift(value) {
      if (typeof value === "bigint" && (value > MAX_BITS || value < -MAX_BITS)) spend(hugeWork(value), 0);
      spend(weight(value), 2);
      return value;
    },
    /** An exponent. The base is unknown here, and may be large. */
    power(value) {
      hooks.shift(value);
      spend(typeof value === "bigint" ? min(Number(value) ** 2 / 4, MAX_PRODUCT) : 0, 3);
      return value;
    },
    /** A value that is spread, or whose keys `for` lists. */
    list(value) {
      spend(isArray(value) && !proxies.has(value) ? value.length / 8 : width(value) / 2, 6);
      return value;
    },
    /** A block of this many tokens. A script can call a hook too, so the number may be anything. */
    block: (tokens) => spend((tokens >>> 0) / 64, 1),
  };

  return {
    start() {
      spent = ownSteps = 0;
      nextRefund = STEPS_IN_AN_INTERRUPT / 10;
      maxWork = MAX_WORK;
      maxOwnSteps = MAX_OWN_STEPS;
      refundEvery = STEPS_IN_AN_INTERRUPT;
    },
    stop: () => void (spent = Infinity),
    spent: () => spent + ownSteps / 32,
    excused: (work) => work - ((work / OVERDRAFT) | 0),
    spend,
    weight,
    width,
    proxies,
    hooks,
  };
});
