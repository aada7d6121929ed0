// @ts-check
// Marks the lines that have just run, and shows each problem under its line.

import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, WidgetType } from "@codemirror/view";
import { positionOf } from "./columns.js";

/** @typedef {import("./page.d.ts").Problem} Problem */
/** @typedef {import("@codemirror/state").Text} Text */
/** @typedef {import("@codemirror/view").DecorationSet} DecorationSet */

/** @type {import("@codemirror/state").StateEffectType<{ from: number, note: string, showsNote: boolean }[]>} */
export const setCurrentLines = StateEffect.define();
/** @type {import("@codemirror/state").StateEffectType<Problem[]>} */
export const setProblems = StateEffect.define();

class ProblemNote extends WidgetType {
  /** @param {Problem} problem @param {string} line the text that the problem's columns refer to */
  constructor(problem, line) {
    super();
    this.problem = problem;
    this.line = line;
  }

  /** @override @param {ProblemNote} other */
  eq(other) {
    return this.line === other.line && JSON.stringify(this.problem) === JSON.stringify(other.problem);
  }

  /** @override @param {EditorView} view */
  toDOM(view) {
    const { text, fix, is_error: isError } = this.problem;
    const row = Object.assign(document.createElement("div"), { className: isError ? "problem" : "problem warning" });
    const note = row.appendChild(document.createElement("div"));
    note.append(Object.assign(document.createElement("span"), { textContent: text }));
    if (!fix) return row;
    const button = note.appendChild(Object.assign(document.createElement("button"), { type: "button", textContent: fix.label }));
    button.addEventListener("click", () => {
      const line = view.state.doc.lineAt(view.posAtDOM(row));
      if (line.text !== this.line) return;
      const changes = { from: positionOf(line, fix.columns.start), to: positionOf(line, fix.columns.end), insert: fix.text };
      view.dispatch({ changes, selection: { anchor: changes.from + fix.text.length }, userEvent: "input.fix" });
      view.focus();
    });
    return row;
  }
}

/** @param {Problem[]} problems @param {Text} text */
function problemMarks(problems, text) {
  const ranges = problems.flatMap((problem) => {
    const line = text.line(Math.min(Math.max(problem.line, 1), text.lines));
    const [from, to] = [problem.columns.start, problem.columns.end].map((column) => positionOf(line, column));
    const note = Decoration.widget({ widget: new ProblemNote(problem, line.text), block: true, side: 1 }).range(line.to);
    return from < to ? [Decoration.mark({ class: problem.is_error ? "wrong" : "doubtful" }).range(from, to), note] : [note];
  });
  return Decoration.set(ranges, true);
}

/**
 * Returns a field whose decorations follow the text until `effect` replaces them.
 * @template Value
 * @param {import("@codemirror/state").StateEffectType<Value>} effect
 * @param {(value: Value, text: Text) => DecorationSet} decorate
 */
function field(effect, decorate) {
  return StateField.define({
    create: () => Decoration.none,
    update(decorations, change) {
      for (const one of change.effects) if (one.is(effect)) return decorate(one.value, change.newDoc);
      return decorations.map(change.changes);
    },
    provide: (self) => EditorView.decorations.from(self),
  });
}

export const marks = [
  field(setProblems, problemMarks),
  field(setCurrentLines, (lines) =>
    Decoration.set(
      lines.map(({ from, note, showsNote }) => {
        const attributes = { title: note, ...(showsNote && { "data-note": note }) };
        return Decoration.line({ class: "current", attributes }).range(from);
      }),
      true,
    ),
  ),
];
