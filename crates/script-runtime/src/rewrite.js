// @ts-check
// oxlint-disable no-unused-expressions -- The host evaluates this file, and takes its value.
// Passes the operands of a script through the hooks of `meter.js`: `a < 1` becomes `0..$read(a) < 1`. A hook returns
// its argument, and is a method of numbers because no variable can hide that. Every token stays in its line.

/**
 * A pair of brackets or a template is one token. It has the text that opens it, and contains further tokens.
 * @typedef {{ kind: string, text: string, start: number, end: number, inner?: Token[] }} Token
 * @typedef {{ tokens: Token[], mentions: Record<string, number[]> }} Outline `mentions` has the positions of each word.
 */

/**
 * @typedef {object} Rewriter
 * @property {(source: string) => string} rewrite
 * @property {() => Outline} outline Describes the text that was rewritten last.
 * @property {(text: string) => string} restore Removes what `rewrite` has inserted.
 * @property {(line: string, column: number) => number} columnAsWritten
 * @property {Set<string>} keywords
 */

(/** @returns {Rewriter} */ function rewriter(/** @type {Meter} */ { spend }) {
  /** A block with more tokens is charged for them, because it may have no branch. */
  const LONG_BLOCK = 200;
  /** Throwing an error takes as long as this many tokens. */
  const THROW = 1000;
  const SHORT_LITERAL = 40;
  const { Function, Object: { create } } = globalThis;

  /** Sets and regular expressions keep their own methods, from before those are metered. @param {string} names */
  const set = (names) => Object.assign(new Set(names.split(/\s+/)), { has: Set.prototype.has });
  const matcher = (/** @type {RegExp} */ pattern) => Object.assign(pattern, { exec: pattern.exec });

  const keywords = set(`break case catch class const continue debugger default delete do else enum export extends
    finally for function if implements import in instanceof interface let new package private protected public return
    static switch throw try typeof var void while with yield`);
  const HEADED = set("if for while with switch catch");
  const BEFORE_BLOCK = set("( => else do try catch finally");
  const READING = set("- * / % ** & | ^ << >> >>> < > <= >= == !=");
  const READING_NEXT = set("=== !== case ~ <<= -= *= /= %= &= |= ^= >>= >>>=");
  const POWERS = set("** **=");
  const SHIFTS = set("<< <<= >> >>=");
  const BEFORE_REFERENCE = set("++ -- typeof delete break continue");
  const AFTER_REFERENCE = set("++ -- => { function = += -= *= /= %= **= &= |= ^= <<= >>= >>>= &&= ||= ??=");
  const AFTER_PATTERN = set("= => { of");
  const SUFFIXES = set("( [ `");

  const GAP = /\s+|\/\/.*|\/\*[^]*?\*\/|<!--.*|-->(?<=(?:^|\n)\s*-->).*/;
  const LITERAL = /"(?:[^"\\]|\\[^])*"|'(?:[^'\\]|\\[^])*'|0[boxBOX]\w+|(?:\d[\d_]*\.?|\.\d)[\d_]*(?:[eE][+-]?[\d_]+|n)?/;
  const NAME = /(?:\\u\{\w+\}|[\w$#\\]|[^\s!-~])+/;
  const SIGN = /\.\.\.|\?\.(?!\d)|=>|\+\+|--|[=!]==|(?:\*\*|<<|>>>?|&&|\|\||\?\?|[-+*/%&|^<>=!])=?|[^]/;
  const TOKEN = matcher(RegExp(`(${GAP.source})|(${LITERAL.source})|(${NAME.source})|${SIGN.source}`, "y"));
  const PATTERN = matcher(/\/(?:\\.|\[(?:\\.|[^\]\\])*\]|[^/\\[])+\/\w*|[^]*/y);
  const TEMPLATE = matcher(/(?:\\[^]|\$(?!\{)|[^`\\$])*(?:(\$\{)|[^]?)/y);
  const BIG_INT = matcher(/BigInt|\b\d\w*n\b/);
  const INSERTED = matcher(/ static\{0\.\.\$private[^}]*\}| 0\.\.\$block\(\d+\);| 0\.\.\$\w+\(|\/\*\$\*\/\)/g);
  /** @type {Token} */
  const NONE = { kind: "sign", text: "", start: 0, end: 0 };

  let source = "";
  let position = 0;
  let hasBigInt = false;
  /** The texts to insert, by position. @type {Record<number, string>} */
  let insertions = {};
  /** @type {Outline} */
  let outline;

  /** @param {RegExp} pattern */
  function take(pattern) {
    spend(2, 74);
    pattern.lastIndex = position;
    const found = /** @type {RegExpExecArray} */ (pattern.exec(source));
    position = pattern.lastIndex;
    return found;
  }

  /** @param {Token} token */
  const isValue = ({ kind }) => kind === "name" || kind === "literal" || kind === "group";
  /** @param {Token} token */
  const isDot = ({ text }) => text === "." || text === "?.";

  /** Tells a division from a regular expression. @param {Token} last the token before the slash @param {number} slash */
  function divides(last, slash) {
    if (last.kind !== "braces") return isValue(last) || last.text === "++" || last.text === "--";
    // Braces may be a block or a value. Only after a value can another operator take the place of the slash.
    spend(source.length / 8, 10);
    try {
      return Boolean(Function(`${source.slice(0, slash)}%${source.slice(slash + 1)}`));
    } catch {
      return false;
    }
  }

  /** Reads tokens up to the closing bracket. @returns {Token[]} */
  function readTokens(isForHead = false) {
    const tokens = [];
    for (let last = NONE; position < source.length; ) {
      const start = position;
      const { 0: text, 1: gap, 2: literal, 3: name } = take(TOKEN);
      if (gap || (text === "await" && last.text === "for")) continue;
      if (text === ")" || text === "]" || text === "}") break;
      /** @type {Token} */
      const token = { kind: literal ? "literal" : "sign", text, start, end: 0 };
      if (name) (outline.mentions[name] ??= []).push(start);
      if (name && isDot(last)) [token.kind, token.text] = ["name", "property"];
      else if (name) {
        const isOf = isForHead && text === "of" && (isValue(last) || last.kind === "braces");
        token.kind = isOf || keywords.has(text) ? "keyword" : "name";
      } else if (text === "{" || SUFFIXES.has(text)) {
        token.kind = text === "{" ? "braces" : HEADED.has(last.text) ? "head" : "group";
        token.inner = text === "`" ? readTemplate() : readTokens(last.text === "for");
      } else if (text[0] === "/" && !divides(last, start)) {
        position = start;
        [token.kind, token.text] = ["literal", take(PATTERN)[0]];
      }
      token.end = position;
      tokens.push((last = token));
    }
    return tokens;
  }

  function readTemplate() {
    const parts = [];
    while (take(TEMPLATE)[1]) parts.push({ ...NONE, text: "${", inner: readTokens() });
    return parts;
  }

  /** Returns the index after an operand such as `new a.b(c)[d]`. @param {Token[]} tokens @param {number} index */
  function endOfOperand(tokens, index) {
    while (tokens[index].text === "new" && index + 1 < tokens.length) index++;
    for (index++; index < tokens.length; index++) {
      if (!isDot(tokens[index - 1]) && !isDot(tokens[index]) && !SUFFIXES.has(tokens[index].text)) break;
    }
    return index;
  }

  /** @param {string} hook @param {Token} first @param {Token} last */
  function wrap(hook, first, last) {
    const isShort = first === last && first.kind === "literal" && first.text.length < SHORT_LITERAL;
    if (isShort && hook !== "code" && first.text[first.text.length - 1] !== "n") return;
    insertions[first.start] = `${insertions[first.start] ?? ""} 0..$${hook}(`;
    insertions[last.end] = `/*$*/)${insertions[last.end] ?? ""}`;
  }

  /** @param {Token[]} tokens @param {number} index */
  function wrapExponent(tokens, index) {
    let end = endOfOperand(tokens, index);
    while (tokens[end]?.text === "**" && isValue(tokens[end + 1] ?? NONE)) end = endOfOperand(tokens, end + 1);
    const { kind, text } = tokens[index - 2] ?? NONE;
    // With a base as small as `10n`, a power costs about as much as a shift.
    wrap(kind === "literal" && text.length <= 3 ? "shift" : "power", tokens[index], tokens[end - 1]);
  }

  /**
   * Wraps the operands among these tokens, but not those in further brackets.
   * @param {Token[]} tokens
   * @param {string} place what the brackets belong to: `for`, `switch`, `index`, `${`, or anything else
   * @param {boolean} isPattern whether `...` collects values, instead of spreading them
   */
  function wrapOperands(tokens, place, isPattern) {
    const isKey = place === "index" || place === "switch";
    for (let index = 0, end = 0, isRead = false; index < tokens.length; index = end) {
      const first = tokens[index];
      const previous = tokens[index - 1] ?? NONE;
      const before = previous.text;
      const isOperand = isValue(first) || first.text === "new";
      // What follows braces may continue a function or an object, whose start is unknown here.
      end = isOperand || first.kind === "braces" ? endOfOperand(tokens, index) : index + 1;
      const after = tokens[end]?.text;
      if (first.text === "+") isRead ||= !isValue(previous);
      else if (!isOperand) isRead = READING.has(first.text) || READING_NEXT.has(first.text);
      if (!isOperand || BEFORE_REFERENCE.has(before) || AFTER_REFERENCE.has(after)) continue;
      if (first.text === "async" || first.text === "await" || first.text[0] === "#") continue;
      if (isValue(previous)) isRead = false;
      const last = tokens[end - 1];
      if (last.kind === "keyword") continue;
      if (POWERS.has(before)) wrapExponent(tokens, index);
      else if (SHIFTS.has(before)) wrap("shift", first, last);
      else if (before === "..." ? !isPattern : before === "in" && place === "for") wrap("list", first, last);
      else if (isRead || isKey || READING.has(after) || (after === "in" && place !== "for")) wrap("read", first, last);
      else if (!hasBigInt) continue;
      else if (before === "+" || before === "+=" || after === "+" || place === "${") wrap("add", first, last);
    }
  }

  /**
   * Lets `variables.js` read the private fields, if these braces declare any.
   * @param {number} start
   * @param {Token[]} inner
   */
  function exposePrivateFields(start, inner) {
    let fields = "";
    for (let index = 0; index < inner.length; index++) {
      const { text } = inner[index];
      const next = text[0] === "#" ? inner[index + 1]?.text : "(";
      if (next !== "(" && next !== "in") fields += `${text} in it&&["${text}",it.${text}],`;
    }
    if (fields) insertions[start + 1] = ` static{0..$private(it=>[${fields}])}${insertions[start + 1] ?? ""}`;
  }

  /**
   * Returns the number of tokens that no block has been charged for.
   * @param {Token[]} tokens @param {string} place @param {boolean} isPattern
   */
  function visit(tokens, place, isPattern) {
    wrapOperands(tokens, place, isPattern);
    let count = tokens.length;
    for (let index = 0, isClass = false; index < tokens.length; index++) {
      const { kind, text, start, inner } = tokens[index];
      isClass ||= text === "extends";
      if (!inner) continue;
      const previous = tokens[index - 1] ?? NONE;
      const owner = previous.kind === "head" ? tokens[index - 2].text : previous.text;
      const isBlock = text === "{" && BEFORE_BLOCK.has(previous.text) && owner !== "switch" && !isClass;
      const isIndex = text === "[" && (isValue(previous) || isDot(previous));
      const isTarget = kind === "head" ? owner === "catch" : AFTER_PATTERN.has(tokens[index + 1]?.text);
      // Before braces, `eval(a)` defines a method.
      const isEval = previous.text === "eval" && text === "(" && tokens[index + 1]?.text !== "{";
      if (isEval && tokens[index - 2]?.text !== "new") wrap("direct", previous, tokens[index]);
      if (isEval && inner.length > 0) wrap("code", inner[0], inner[inner.length - 1]);
      let size = visit(inner, isIndex ? "index" : kind === "head" ? owner : text, !isBlock && (isPattern || isTarget));
      if (isBlock && (owner === "catch" || owner === "finally")) size += THROW;
      if (isBlock && size > LONG_BLOCK) insertions[start + 1] = ` 0..$block(${size});${insertions[start + 1] ?? ""}`;
      else if (!isBlock || previous.kind !== "group") count += size;
      if (text === "{" && outline.mentions.class) exposePrivateFields(start, inner);
      isClass &&= text !== "{";
    }
    return count;
  }

  return {
    keywords,
    rewrite(text) {
      [source, position, insertions] = [text, 0, {}];
      hasBigInt = BIG_INT.exec(text) !== null;
      outline = { tokens: [], mentions: create(null) };
      visit((outline.tokens = readTokens()), "", false);
      let [result, copied] = ["", 0];
      for (const at in insertions) result += text.slice(copied, (copied = +at)) + insertions[at];
      return result + text.slice(copied);
    },
    outline: () => outline,
    restore: (text) => text.replace(INSERTED, ""),
    columnAsWritten(line, column) {
      let inserted = (INSERTED.lastIndex = 0);
      for (let found; (found = INSERTED.exec(line)) && found.index < column; ) {
        inserted += (INSERTED.lastIndex < column ? INSERTED.lastIndex : column - 1) - found.index;
      }
      return column - inserted;
    },
  };
});
