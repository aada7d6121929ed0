// @ts-check
// The entry point `paxos-playground/markdown-it`. markdown-it.d.ts documents it.
import { replaceFences } from "./fences.js";
import { escaped, markupOf, stillsOf, toHtml } from "./markup.js";
import { dataAddress } from "./pictures.js";

/**
 * Vue must not parse the figure, because it takes `controls` for a switch and drops its value, even under `v-pre`.
 * VuePress fills its feed before Vue runs, and leaves out every tag that is not HTML. So the feed loses the `component`,
 * and keeps the stills that Vue never renders.
 * @param {string} html @param {string} stills
 */
const forVue = (html, stills) =>
  `<component is="div" @vue:mounted="() => import('paxos-playground/element')"><div v-html="${escaped(JSON.stringify(html))}"></div></component><div v-if="false">${stills}</div>`;

/** @param {any} markdown @param {import("./figure.js").Options & { vue?: boolean }} [options] */
export default function markdownItPaxos(markdown, options = {}) {
  replaceFences(markdown, options, (figure, index) => {
    const html = toHtml(markupOf(figure, { isFirst: index === 0 }));
    return options.vue ? forVue(html, stillsOf({ ...figure, names: [] }, dataAddress).map(toHtml).join("")) : html;
  });
}

// A host that loads its plugins with `require()` expects the function itself.
export { markdownItPaxos as "module.exports" };
