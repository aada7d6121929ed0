// @ts-check
// The entry point `paxos-playground/markdown-it`. markdown-it.d.ts documents it.
import { replaceFences } from "./fences.js";
import { markupOf, toHtml } from "./markup.js";

/** Vue must neither compile the figure nor look for a component of its name. @param {string} html */
const forVue = (html) => `<div @vue:mounted="() => import('paxos-playground/element')"><div v-pre>${html}</div></div>`;

/** @param {any} markdown @param {import("./figure.js").Options & { vue?: boolean }} [options] */
export default function markdownItPaxos(markdown, options = {}) {
  replaceFences(markdown, options, (figure, index) => {
    const html = toHtml(markupOf(figure, { isFirst: index === 0 }));
    return options.vue ? forVue(html) : html;
  });
}

// A host that loads its plugins with `require()` expects the function itself.
export { markdownItPaxos as "module.exports" };
