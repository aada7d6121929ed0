// @ts-check
// The scenario editor. It knows nothing of the scenario format, and asks the page about every word.
//
// It lives in a shadow root. There CodeMirror adopts its style sheets, which the content security policy allows.

import { acceptCompletion } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, isolateHistory, toggleLineComment } from "@codemirror/commands";
import { Annotation, Compartment, EditorState, Transaction } from "@codemirror/state";
import { EditorView, highlightActiveLine, keymap, lineNumbers } from "@codemirror/view";
import { language } from "./language.js";
import { marks, setCurrentLine, setProblems } from "./marks.js";
import { theme } from "./theme.js";

/** @typedef {import("./page.d.ts").Ask} Ask */
/** @typedef {import("./page.d.ts").Shown} Shown */

/** Problems appear only after a pause, because a half-typed line is usually invalid. */
const PROBLEMS_AFTER_MILLISECONDS = 700;
/** If playing the text takes longer than this, the stage waits for a pause in typing. */
const INSTANT_MILLISECONDS = 80;

/** Marks a change that the page has made. */
const byPage = Annotation.define();

/**
 * If Chromium replaces coloured text itself, it writes an inline style, which the content security policy reports.
 * @param {InputEvent} event @param {EditorView} view
 */
function typeOverSelection(event, view) {
  if (event.inputType !== "insertText" || !event.data || !event.cancelable || view.state.selection.main.empty) return false;
  view.dispatch(view.state.replaceSelection(event.data), { userEvent: "input.type", scrollIntoView: true });
  return true;
}

class ScenarioEditor {
  #view;
  #ask;
  #label = new Compartment();
  /** @type {Shown | null} */
  #shown = null;
  #typedAt = 0;
  /** How long the page took to play the last text. */
  #cost = 0;
  #sending = 0;
  #reporting = 0;

  /** @param {ShadowRoot} root @param {Ask} ask */
  constructor(root, ask) {
    this.#ask = ask;
    const keys = [{ key: "Tab", run: acceptCompletion }, { key: "Mod-/", run: toggleLineComment }];
    const extensions = [
      [lineNumbers({ domEventHandlers: { click: (_, line) => this.#go(line.from) } }), highlightActiveLine()],
      [history(), keymap.of([...keys, ...defaultKeymap, ...historyKeymap]), EditorView.lineWrapping],
      [language(ask), marks, theme, this.#label.of([])],
      EditorState.languageData.of(() => [{ commentTokens: { line: "#" } }]),
      EditorView.domEventHandlers({ click: () => this.#clicked(), blur: () => this.#flush(), beforeinput: typeOverSelection }),
      EditorView.updateListener.of(({ transactions }) => {
        if (transactions.some((change) => change.docChanged && !change.annotation(byPage))) this.#typed();
      }),
    ];
    this.#view = new EditorView({ root, parent: root, extensions });
  }

  /** @param {Shown} shown */
  show(shown) {
    const [old, view] = [this.#shown, this.#view];
    this.#shown = shown;
    if (old?.rewrites !== shown.rewrites) this.#replaceText(shown.text, old !== null);
    if (old?.label !== shown.label) {
      view.dispatch({ effects: this.#label.reconfigure(EditorView.contentAttributes.of({ "aria-label": shown.label })) });
    }
    if (shown.isValid && this.#isCurrent()) {
      const line = shown.currentLine && view.state.doc.line(Math.min(shown.currentLine, view.state.doc.lines));
      const follows = line && !view.hasFocus && old?.currentLine !== shown.currentLine;
      const scroll = follows ? [EditorView.scrollIntoView(line.from, { yMargin: 48 })] : [];
      view.dispatch({ effects: [setCurrentLine.of(line ? { from: line.from, note: shown.here } : null), ...scroll] });
    }
    clearTimeout(this.#reporting);
    const wait = shown.problems.length > 0 ? this.#typedAt + PROBLEMS_AFTER_MILLISECONDS - Date.now() : 0;
    const report = () => this.#isCurrent() && view.dispatch({ effects: setProblems.of(shown.problems) });
    if (wait > 0) this.#reporting = setTimeout(report, wait);
    else report();
  }

  destroy() {
    clearTimeout(this.#sending);
    clearTimeout(this.#reporting);
    this.#view.destroy();
  }

  /** Whether the page has the text that the author sees. */
  #isCurrent() {
    return this.#shown?.text === this.#view.state.doc.toString();
  }

  /** Replaces only what differs, so that the selection and the scroll position stay. @param {string} text @param {boolean} canUndo */
  #replaceText(text, canUndo) {
    const old = this.#view.state.doc.toString();
    const most = Math.min(old.length, text.length);
    let [from, tail] = [0, 0];
    while (from < most && old[from] === text[from]) from += 1;
    while (tail < most - from && old.at(-1 - tail) === text.at(-1 - tail)) tail += 1;
    const changes = { from, to: old.length - tail, insert: text.slice(from, text.length - tail) };
    const undo = canUndo ? isolateHistory.of("full") : Transaction.addToHistory.of(false);
    this.#view.dispatch({ changes, annotations: [byPage.of(true), undo] });
  }

  #typed() {
    this.#typedAt = Date.now();
    clearTimeout(this.#sending);
    this.#sending = setTimeout(() => this.#flush(), this.#cost < INSTANT_MILLISECONDS ? 0 : Math.min(3 * this.#cost, 1000));
  }

  /** Sends the text, if the page does not have it yet. */
  #flush() {
    if (!this.#sending) return;
    clearTimeout(this.#sending);
    this.#sending = 0;
    const start = performance.now();
    this.#ask("typed", this.#view.state.doc.toString());
    this.#cost = performance.now() - start;
  }

  #clicked() {
    const { empty, head } = this.#view.state.selection.main;
    if (empty) this.#go(head);
  }

  /** @param {number} position */
  #go(position) {
    this.#flush();
    this.#ask("go", String(this.#view.state.doc.lineAt(position).number));
    return false;
  }
}

/** @type {WeakMap<Element, ScenarioEditor>} */
const editors = new WeakMap();

/** @param {Element} host @param {(kind: string, first: string, second: string) => string} page answers in JSON */
export function mount(host, page) {
  const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
  editors.set(host, new ScenarioEditor(root, (kind, first, second = "") => JSON.parse(page(kind, first, second))));
}

/** @param {Element} host @param {string} shown a {@link Shown} in JSON */
export function show(host, shown) {
  editors.get(host)?.show(JSON.parse(shown));
}

/** @param {Element} host */
export function unmount(host) {
  editors.get(host)?.destroy();
  editors.delete(host);
}
