// @ts-check
// Hexo and Eleventy make feeds, descriptions and search indexes from a post's HTML. So their plugins leave an empty
// element there, and give it its poster only in the finished page.
import { parse } from "parse5";
import { drawn } from "./figure.js";
import { WITH_PLACES, figuresIn, replaced } from "./html.js";
import { element, markupOf, toHtml } from "./markup.js";

/** Marks such an element. Its value is the poster's language. */
export const WAITS = "data-poster-lang";

/** @param {import("./figure.js").Figure} figure @param {string} language */
export function emptyElement({ attributes, block }, language) {
  return toHtml(element("paxos-playground", { ...attributes, scenario: block.text, [WAITS]: language }));
}

/** @param {string} page @param {import("./pictures.js").Store} [addressOf] */
export function withPosters(page, addressOf) {
  if (!page.includes(WAITS)) return page;
  const found = figuresIn(parse(page, WITH_PLACES)).filter(({ attributes }) => /^[\w-]+$/.test(attributes?.[WAITS] ?? ""));
  return replaced(page, found, (index) => {
    const { [WAITS]: language, ...attributes } = found[index].attributes ?? {};
    return toHtml(markupOf(drawn({ ...found[index], attributes }, language), { isFirst: index === 0, addressOf, isInPage: true }));
  });
}
