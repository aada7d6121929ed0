// @ts-check
// Highlighting, indentation, completion and help for a node's code.

import { autocompletion, closeBrackets, closeBracketsKeymap } from "@codemirror/autocomplete";
import { javascriptLanguage, localCompletionSource } from "@codemirror/lang-javascript";
import { HighlightStyle, bracketMatching, indentOnInput, syntaxHighlighting } from "@codemirror/language";
import { hoverTooltip, keymap } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { aboutColumn, element } from "./language.js";

/** @typedef {import("./page.d.ts").Ask} Ask */

const classes = HighlightStyle.define([
  { tag: tags.keyword, class: "keyword" },
  { tag: [tags.function(tags.definition(tags.variableName)), tags.function(tags.propertyName)], class: "name" },
  { tag: [tags.string, tags.special(tags.string), tags.regexp, tags.number], class: "text" },
  { tag: tags.comment, class: "comment" },
]);

/** @param {Ask} ask */
export function javascript(ask) {
  return [
    [javascriptLanguage, syntaxHighlighting(classes), indentOnInput(), bracketMatching()],
    [closeBrackets(), keymap.of(closeBracketsKeymap), completion(ask), help(ask)],
  ];
}

/** @param {Ask} ask */
function completion(ask) {
  /** @type {import("@codemirror/autocomplete").CompletionSource} */
  const source = (context) => {
    const typed = context.matchBefore(/\bnode\.\w*/);
    if (!typed) return context.explicit ? localCompletionSource(context) : null;
    const members = ask("members", "");
    // Enter should start a new line after a word that is complete.
    if (members.some(([name]) => typed.text === `node.${name}`)) return null;
    const options = members.map(([label, detail, about], index) => ({ label, detail, about, boost: -index / 100 }));
    return { from: typed.from + "node.".length, options };
  };
  return autocompletion({ override: [source], icons: false, addToOptions: [aboutColumn] });
}

/** @param {Ask} ask */
function help(ask) {
  return hoverTooltip(({ state }, at) => {
    const word = state.wordAt(at);
    if (!word || state.sliceDoc(Math.max(word.from - "node.".length, 0), word.from) !== "node.") return null;
    const [, , about] = ask("members", "").find(([name]) => name === state.sliceDoc(word.from, word.to)) ?? [];
    return about ? { pos: word.from, end: word.to, above: true, create: () => ({ dom: element("div", "help", about) }) } : null;
  });
}
