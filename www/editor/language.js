// @ts-check
// Highlighting, completion and help. The page's parser supplies all three.

import { autocompletion } from "@codemirror/autocomplete";
import { Decoration, ViewPlugin, hoverTooltip } from "@codemirror/view";
import { positionOf } from "./columns.js";

/** @typedef {import("./page.d.ts").Ask} Ask */
/** @typedef {import("@codemirror/view").EditorView} EditorView */

/** A word may have hyphens, but ends at an arrow. */
const WORD = /(?:[^\s"|#>-]|-(?![->]))*$/;

/** @param {Ask} ask @param {(line: number) => boolean} isCode whether a line belongs to a node's code */
export function language(ask, isCode) {
  return [highlighting(ask, isCode), completion(ask, isCode), help(ask, isCode)];
}

/** @param {Ask} ask @param {(line: number) => boolean} isCode */
function highlighting(ask, isCode) {
  /** @param {EditorView} view */
  const decorate = ({ state, viewport }) => {
    const ranges = [];
    for (let at = viewport.from; at <= viewport.to; at = state.doc.lineAt(at).to + 1) {
      const line = state.doc.lineAt(at);
      if (isCode(line.number)) break;
      for (const [start, end, kind] of ask("parts", line.text).filter((part) => part[0] < part[1])) {
        ranges.push(Decoration.mark({ class: kind }).range(positionOf(line, start), positionOf(line, end)));
      }
    }
    return Decoration.set(ranges, true);
  };
  return ViewPlugin.define(
    (view) => ({
      decorations: decorate(view),
      // A value gets its colour only once the page has played the text, which an effect then reports.
      update(update) {
        const isPlayed = update.transactions.some((change) => change.effects.length > 0);
        if (update.docChanged || update.viewportChanged || (isPlayed && update.view.hasFocus)) this.decorations = decorate(view);
      },
    }),
    { decorations: (plugin) => plugin.decorations },
  );
}

/** @param {string} name @param {string} className @param {string} text */
export function element(name, className, text) {
  return Object.assign(document.createElement(name), { className, textContent: text });
}

/** Shows the field `about` of each completion. */
export const aboutColumn = {
  render: (/** @type {object} */ option) => element("span", "about", Reflect.get(option, "about") ?? ""),
  position: 90,
};

/** @param {Ask} ask @param {(line: number) => boolean} isCode */
function completion(ask, isCode) {
  /** @type {import("@codemirror/autocomplete").CompletionSource} */
  const source = ({ state, pos, explicit }) => {
    const line = state.doc.lineAt(pos);
    if (isCode(line.number)) return null;
    const start = state.sliceDoc(line.from, pos);
    const from = pos - (WORD.exec(start)?.[0].length ?? 0);
    const offered = explicit || start.trim() !== "" ? ask("complete", state.sliceDoc(0, from)) : [];
    // Enter should start a new line after a word that is complete.
    if (offered.some(({ word }) => word === state.sliceDoc(from, pos))) return null;
    const options = offered.map(({ word, argument, help: about }, index) => ({
      label: word,
      detail: argument ?? undefined,
      apply: argument ? `${word} ` : word,
      about,
      boost: -index / 100,
    }));
    return { from, options };
  };
  return autocompletion({
    override: [source],
    icons: false,
    activateOnCompletion: (option) => option.detail !== undefined,
    addToOptions: [aboutColumn],
  });
}

/** @param {Ask} ask @param {(line: number) => boolean} isCode */
function help(ask, isCode) {
  return hoverTooltip(({ state }, at) => {
    const line = state.doc.lineAt(at);
    const from = at - (WORD.exec(state.sliceDoc(line.from, at))?.[0].length ?? 0);
    const word = /^[\w-]*\w/.exec(state.sliceDoc(from, line.to))?.[0];
    const text = word && ask("help", state.sliceDoc(line.from, from), word);
    if (!word || !text || isCode(line.number)) return null;
    return { pos: from, end: from + word.length, above: true, create: () => ({ dom: element("div", "help", text) }) };
  });
}
