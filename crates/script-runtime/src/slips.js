// @ts-check
// oxlint-disable no-unused-expressions -- The host evaluates this file, and takes its value.
// Recognizes common slips, whose own symptom would be silence or a puzzling error.

/**
 * @typedef {[cause: string, detail: string, line?: number]} Slip
 * @typedef {Pick<Script, "source" | "mentions">} Written
 * @typedef {object} Slips
 * @property {(line: string, message: string) => Slip} ofSyntaxError
 * @property {(line: string, error: Error, methods: object, script: Written) => Slip} ofException
 * @property {(handler: string, script: Script, functions: string[], hasOthers: boolean) => Slip | undefined} ofMissing
 */

(/** @returns {Slips} */ function slips(/** @type {Meter} */ { spend }) {
  const { min } = Math;
  /** What other frameworks call each handler, in lower case. @type {Record<string, RegExp>} */
  const SYNONYMS = {
    onStart: /^(on|handle)(start(up)?|init(iali[sz]e)?|(re)?boot|restart|recover)$/,
    onRequest: /^(on|handle)(client)?(req(uest)?|propose|command)$/,
    onMessage: /^(on|handle)(message|msg|rec(ei|ie)ve(message)?|recv)$/,
    onTimer: /^(on|handle)(timer|timeout|tick)$/,
  };
  const TYPESCRIPT = [
    /\b(?:abstract|declare|enum|implements|interface|namespace|private|protected|public|readonly) +\w+/,
    /\btype +\w+(?= *[=<])/,
    /(?<=[\w)\]}"] +)(?:as|satisfies) +\w+/,
    /(?<=\b(?:const|let|var) +)\w+ *: *\w*/,
    /\b\w+<\w[\w ,[\]]*>(?=\()/,
    /\b\w+[)\]]*!(?=[.;,)[])/,
  ];
  const ANNOTATION =
    /(?:\b\w+\??|[)}]) *: *(?:any|boolean|number|object|string|unknown|void|[A-Z][a-z]\w*)\b(?!\(|\.[a-z])/;

  const BUILT_INS = `Array BigInt Boolean Error Function JSON Map Math Number Object Promise Reflect RegExp Set String
    Symbol console globalThis`.split(/\s+/);
  /** `@` stands for a built-in. The script assigns to it, lets a call change it, or names its prototype. */
  const PATCH =
    /(?<!\.)@(\.prototype)?(?:\.\w+|\[.*?\]) *[?|]*=(?!=)|(?:assign|definePropert\w+)\(\s*@(\.prototype)? *,|[^=!]= *@(\.prototype) *[;,\n]/;

  /** Returns the name of a built-in that the script seems to change. @param {Written} script */
  function patched({ source, mentions }) {
    for (const name of BUILT_INS) {
      for (const at of mentions[name] ?? []) {
        const found = PATCH.exec(`${source.substring(at - 30, at)}@${source.substr(at + name.length, 60)}`);
        if (found) return name + (found[1] ?? found[2] ?? found[3] ?? "");
      }
    }
  }

  /** The number of letters to insert, delete or replace. @param {string} one @param {string} other */
  function distance(one, other) {
    spend(0, 4 * one.length * other.length);
    let row = [...Array(other.length + 1).keys()];
    for (const letter of one) {
      const next = [row[0] + 1];
      for (let at = 0; at < other.length; at++) {
        next.push(min(next[at] + 1, row[at + 1] + 1, row[at] + +(letter !== other[at])));
      }
      row = next;
    }
    return row[other.length];
  }

  /** @param {string} name @param {string} handler */
  function resembles(name, handler) {
    const plain = name.toLowerCase().replaceAll("_", "");
    // `start` and `restart` are near `onStart` too, but are the names of ordinary helpers.
    if (plain.length > 20 || !/^(o|no|handle)/.test(plain)) return false;
    return SYNONYMS[handler].test(plain) || distance(plain, handler.toLowerCase()) <= 2;
  }

  return {
    ofSyntaxError(line, message) {
      const code = line.slice(0, 300).replace(/"[^"]*"|'[^']*'|`[^`]*`|\/\/.*/g, '""');
      const keyword = /(?:^|[;}])\s*(import|export)\b(?! *:)/.exec(code);
      if (keyword) return ["module", keyword[1]];
      // A field of an object looks like an annotation too, but its colon causes no error.
      const patterns = /'[:?]'|expecting ';'/.test(message) ? [ANNOTATION, ...TYPESCRIPT] : TYPESCRIPT;
      const found = patterns.map((pattern) => pattern.exec(code)).find(Boolean);
      return found ? ["typescript", found[0].trim()] : ["syntax", message];
    },

    ofException(line, error, methods, script) {
      const missing = /^(require|module|exports) is not defined/.exec(error.message)?.[1];
      if (missing) return ["module", missing === "module" ? "module.exports" : missing];
      const called = [...line.matchAll(/\bnode\.(\w+)\(/g)].map(([, name]) => name);
      const unknown = error.message === "not a function" && called.find((name) => !(name in methods));
      if (unknown) {
        const known = Object.keys(methods).join(", ");
        return ["exception", `TypeError: node.${unknown} is not a function; node has ${known}`];
      }
      const isFrozen = error instanceof TypeError && /read-only|not extensible|not configurable/.test(error.message);
      // The error does not name the frozen object, and its line may be the last of a long statement.
      const builtIn = isFrozen && !/disk|node\.\w+ *=[^=]/.test(line) && patched(script);
      if (builtIn) return ["read-only", builtIn];
      return [isFrozen ? "read-only" : "exception", `${error.name}: ${error.message}`];
    },

    ofMissing(handler, { source, mentions }, functions, hasOthers) {
      const lineOf = (/** @type {string} */ name) => source.slice(0, mentions[name][0]).split("\n").length;
      const misspelt = functions.find((name) => mentions[name]?.length === 1 && resembles(name, handler));
      if (misspelt) return ["misspelt-handler", `${misspelt} ${handler}`, lineOf(misspelt)];
      if (!mentions[handler]) return;
      const rest = source.slice(mentions[handler][0] + handler.length);
      const isDefinition = /^\s*(?:[:=]|\([^()]*\)\s*\{\s*[^\s}])/.test(rest);
      // The other handlers may call it, also as in `this["on" + message.type]`.
      const isCalled = mentions[handler].length > 1 || RegExp(`["'\`](on|${handler})["'\`$]`).test(source);
      if (!hasOthers || (isDefinition && !isCalled)) return ["nested-handler", handler, lineOf(handler)];
    },
  };
});
