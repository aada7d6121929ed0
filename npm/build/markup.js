// @ts-check
// Writes a figure's markup: the element, its poster and its stills.
import { lengthOf } from "../../www/embed/options.js";
import { readStrip } from "../../www/embed/printout.js";
import UNPLAYED_STYLE from "../../www/embed/unplayed.css";
import { dataAddress } from "./pictures.js";

/**
 * A node of HTML in the form of hast, which remark uses.
 * @typedef {{ type: "text", value: string } | { type: "element", tagName: string, properties: Record<string, string>, children: Markup[] }} Markup
 */
/** @typedef {import("./figure.js").Figure} Figure */
/** @typedef {import("./pictures.js").Store} Store */

/** The element's default height, its border, and its row of controls. */
const [HEIGHT, BORDER, CONTROLS] = [480, 2, 56];
/** The note appears only if no script has come, so this is the only code that can tell the console. The README has its hash. */
const TELL_CONSOLE = "console.error('Paxos Playground: '+this.textContent)";

/** @param {string} tagName @param {Record<string, string>} properties @param {(Markup | string)[]} children @returns {Markup} */
export function element(tagName, properties, ...children) {
  return { type: "element", tagName, properties, children: children.map((child) => (typeof child === "string" ? { type: "text", value: child } : child)) };
}

/** Some hosts refuse an image without a size. @param {string} svg @param {Store} addressOf */
function stillImage(svg, addressOf) {
  const [width, height] = ["width", "height"].map((side) => new RegExp(` ${side}="(\\d+)`).exec(svg)?.[1] ?? "");
  return element("img", { src: addressOf(svg, "svg"), alt: "", width, height, loading: "lazy", style: "display:block;max-width:100%;height:auto;margin:0 0 .4em" });
}

/**
 * Returns a picture and a text for each caption up to the first question, with the anchors that links name.
 * @param {Figure} figure @param {Store} addressOf
 */
export function stillsOf({ strip, names, attributes: { id } }, addressOf) {
  const anchors = new Map(names.map((name, index) => [String(index + 1), id ? [index + 1, name].filter(Boolean).map((it) => element("a", { id: `${id}:${it}` })) : []]));
  const { title, stills: drawn } = readStrip(strip);
  const stills = drawn.map(({ label, stage, lines }) => {
    const own = anchors.get(label) ?? [];
    anchors.delete(label);
    const picture = stage ? [stillImage(stage, addressOf)] : [];
    return element("p", {}, ...own, ...picture, element("b", {}, label), ...lines.flatMap((line, index) => [index > 0 ? element("br", {}) : " ", line]));
  });
  // The title names the run's mistakes too.
  const heading = title ? [element("p", {}, element("b", {}, title))] : [];
  return [...heading, ...stills, ...[...anchors.values()].flat()];
}

/**
 * Returns the element. Before its script has run, the poster and the summary already have the element's height.
 *
 * A host may copy a post into a feed, a description or an index. So our own words are attributes, which the style sheet
 * shows, unless the markup goes into a finished page.
 * @param {Figure} figure @param {{ isFirst: boolean, addressOf?: Store, isInPage?: boolean }} place
 */
export function markupOf(figure, { isFirst, addressOf = dataAddress, isInPage = false }) {
  /** @type {(tagName: string, words: string, properties?: Record<string, string>) => Markup} */
  const saying = (tagName, words, properties = {}) => (isInPage ? element(tagName, properties, words) : element(tagName, { ...properties, "data-words": words }));
  const { attributes, block, poster, alt, summary, unplayed, isPair } = figure;
  const height = `calc(${lengthOf(attributes.height) || `${HEIGHT}px`} - ${BORDER + CONTROLS}px)`;
  const style = `display:block;box-sizing:content-box;width:calc(100% - 2px);max-width:none;height:${height};margin:0;border:1px solid #8886;border-radius:8px 8px 0 0`;
  const picture = { slot: "poster", src: addressOf(poster, "svg"), alt, width: "720", height: String(HEIGHT - BORDER - CONTROLS), loading: isFirst ? "eager" : "lazy", style };
  const details = element(
    "details",
    { style: `box-sizing:border-box;min-height:${CONTROLS}px;margin:0;padding:12px` },
    saying("summary", summary),
    ...stillsOf(figure, addressOf),
  );
  const scenario = attributes.src ? undefined : { scenario: block.text };
  const own = { ...attributes, style: `display:block;margin-block:1em;${attributes.style ?? ""}`, ...scenario };
  const sheet = isFirst ? [element("link", { rel: "stylesheet", href: addressOf(UNPLAYED_STYLE, "css") })] : [];
  const note = saying("small", unplayed, { style: "display:none", ...(isInPage && { onanimationend: TELL_CONSOLE }) });
  return element("paxos-playground", own, ...sheet, element("img", isPair ? { ...picture, "data-pair": "" } : picture), details, note);
}

/** Braces and line breaks are escaped too, because templates and Markdown may read the result. @param {string} text */
export const escaped = (text) => text.replace(/[&<>"{}\n]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** @param {Markup} node @returns {string} */
export function toHtml(node) {
  if (node.type === "text") return escaped(node.value);
  const start = `<${node.tagName}${Object.entries(node.properties).map(([name, value]) => ` ${name}="${escaped(value)}"`).join("")}>`;
  return ["img", "br", "link"].includes(node.tagName) ? start : `${start}${node.children.map(toHtml).join("")}</${node.tagName}>`;
}
