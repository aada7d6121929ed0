// @ts-check
// The editor's look. The colours are the page's, whose variables reach into the shadow root.

import { EditorView } from "@codemirror/view";

const SANS = 'system-ui, "Noto Sans", "Noto Sans CJK SC", sans-serif';
const hues = Array.from({ length: 11 }, (_, index) => [`.hue-${index + 1}`, { color: `var(--hue-${index + 1})`, fontWeight: "600" }]);

export const theme = EditorView.theme({
  "&": { height: "100%", color: "var(--ink)", fontSize: "var(--code-size)" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.55", scrollbarWidth: "thin" },
  ".cm-content": { padding: "8px 0", caretColor: "var(--accent)" },
  ".cm-line": { padding: "0 12px 0 8px" },
  ".cm-gutters": { border: "0", backgroundColor: "var(--panel)", color: "var(--dim)" },
  ".cm-lineNumbers .cm-gutterElement": { minWidth: "40px", paddingRight: "8px", cursor: "pointer" },
  ".cm-activeLine": { backgroundColor: "transparent" },
  "&.cm-focused .cm-activeLine:not(.current)": { backgroundColor: "color-mix(in srgb, var(--ink) 5%, transparent)" },
  ".cm-line.current": { backgroundColor: "var(--hl)", boxShadow: "inset 3px 0 var(--owner-5)" },
  ".cm-line[data-note]::after": {
    content: "attr(data-note)", display: "block", overflow: "hidden", paddingBottom: "2px", font: `600 12px/1.4 ${SANS}`,
    textAlign: "right", textOverflow: "ellipsis", whiteSpace: "nowrap",
  },
  "&.cm-focused .cm-matchingBracket": { backgroundColor: "var(--accent-soft)", outline: "1px solid var(--edge)" },
  ".keyword": { fontWeight: "700" },
  ".time, .name": { color: "var(--accent)" },
  ".text": { color: "var(--owner-5)" },
  ".comment": { color: "var(--dim)", fontStyle: "italic" },
  ...Object.fromEntries(hues),
  ".wrong": { textDecoration: "underline wavy var(--bad)", textDecorationSkipInk: "none" },
  ".doubtful": { textDecoration: "underline dotted var(--owner-2) 2px", textUnderlineOffset: "3px" },
  ".problem": { padding: "3px 12px 5px 8px", font: `13px/1.4 ${SANS}`, whiteSpace: "normal" },
  ".problem > div": {
    display: "flex", flexWrap: "wrap", alignItems: "center", gap: "4px 10px", padding: "5px 5px 5px 10px", borderRadius: "9px",
    backgroundColor: "var(--bad-soft)", color: "var(--bad)",
  },
  ".warning > div": { backgroundColor: "color-mix(in srgb, var(--owner-2) 12%, var(--panel))", color: "var(--ink)" },
  ".problem span": { flex: "1 1 14em" },
  ".problem button": {
    minHeight: "26px", padding: "0 10px", border: "1px solid var(--line)", borderRadius: "7px", backgroundColor: "var(--panel)",
    color: "var(--ink)", font: "inherit", fontWeight: "600", cursor: "pointer",
  },
  ".cm-tooltip": { border: "1px solid var(--line)", borderRadius: "12px", backgroundColor: "var(--raised)", boxShadow: "var(--shadow)" },
  ".help": { maxWidth: "320px", padding: "7px 12px", font: `13px/1.4 ${SANS}` },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": {
    width: "min(440px, 92vw)", maxWidth: "none", maxHeight: "232px", padding: "4px", boxSizing: "border-box", fontFamily: "var(--mono)",
  },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li": { display: "flex", alignItems: "baseline", padding: "5px 8px", borderRadius: "8px" },
  ".cm-tooltip-autocomplete ul li[aria-selected]": { background: "var(--accent-soft)", color: "var(--ink)" },
  ".cm-completionLabel": { fontWeight: "700" },
  ".cm-completionMatchedText": { color: "var(--accent)", textDecoration: "none" },
  ".cm-completionDetail": { overflow: "hidden", color: "var(--dim)", textOverflow: "ellipsis" },
  ".about": { flex: "1 1 40%", paddingLeft: "14px", color: "var(--dim)", font: `12px/1.3 ${SANS}`, textAlign: "right", whiteSpace: "normal" },
});

/** Indents the rest of a wrapped line, which would otherwise look like a new statement. */
export const hangingLines = EditorView.theme({ ".cm-content .cm-line": { paddingLeft: "calc(8px + 4ch)", textIndent: "-4ch" } });
