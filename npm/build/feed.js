// @ts-check
// A feed reader runs no script, so a feed gets only the stills of each figure, with the author's captions.
import { parseFragment } from "parse5";
import { drawn } from "./figure.js";
import { SCRIPT_TAG } from "./hosted.js";
import { WITH_PLACES, figuresIn, replaced, textOf } from "./html.js";
import { WAITS } from "./late.js";
import { element, stillsOf, toHtml } from "./markup.js";
import { dataAddress, rootFrom } from "./pictures.js";

/**
 * `path` is the feed's within the site. `isCut` says whether a summary ends inside a block.
 * @typedef {{ path: string, pictures: import("./pictures.js").Pictures, isCut?: (text: string) => boolean }} Feed
 */

/** The names of the files that may be feeds. */
export const FEED_NAME = /\.(xml|rss|atom|json)$/i;
/** The groups are the start tag, its name, and the content. */
const XML_ENTRY = /(<(description|summary|content|content:encoded)(?: [^>]*)?(?<!\/)>)([^]*?)(?=<\/\2>)/g;
/** The groups are the key and the value. */
const JSON_ENTRY = /("(?:content_html|summary)"\s*:\s*)("(?:\\.|[^"\\])*")/g;
/** A summary that is cut to a fixed length may end inside an element's start tag. */
const CUT_TAG = /<paxos-playground[^>]*$/;

const isJsonFeed = (/** @type {string} */ text) => /^\s*\{[^]*"version"\s*:\s*"https:\\?\/\\?\/jsonfeed\.org/.test(text);
export const isFeed = (/** @type {string} */ text) => isJsonFeed(text) || /^\s*(<[?!][^>]*>\s*)*<(rss|feed|rdf:RDF)[\s>]/.test(text);

/** @param {string} text a feed in XML or JSON; any other file stays as it is @param {Feed} feed */
export function withStills(text, { path, pictures, isCut = () => false }) {
  if (!text.includes("paxos") || !isFeed(text)) return text;
  const self = /<(?:atom:)?link [^>]*rel="self"[^>]*>/.exec(text)?.[0] ?? "";
  const own = (/href="(http[^"]+)"/.exec(self) ?? /"feed_url"\s*:\s*"(http[^"]+)"/.exec(text))?.[1];
  // A feed reader needs absolute addresses.
  const addressOf = own && URL.canParse(own) ? pictures.storeAt(new URL(`./${rootFrom(path)}`, own).href) : dataAddress;
  const language = /(<language>|xml:lang="|"language"\s*:\s*")zh/.test(text) ? "zh" : "en";

  /** @param {import("./html.js").Found} block @param {string} html */
  const stills = (block, html) => {
    try {
      return isCut(block.text) ? "" : toHtml(element("div", {}, ...stillsOf(drawn(block, block.attributes?.[WAITS] ?? language), addressOf)));
    } catch (error) {
      if (!(error instanceof Error && "line" in error)) throw error;
      // The post's own page reports what is wrong with the scenario.
      return html.slice(block.node.sourceCodeLocation?.startOffset, block.node.sourceCodeLocation?.endOffset);
    }
  };
  /** @param {string} entry */
  const changed = (entry) => {
    const html = entry.replace(SCRIPT_TAG, "").replace(CUT_TAG, "");
    const blocks = html.includes("paxos") ? figuresIn(parseFragment(html, WITH_PLACES)) : [];
    return replaced(html, blocks, (index) => stills(blocks[index], html));
  };
  return isJsonFeed(text) ? inJson(text, changed) : inXml(text, changed);
}

/** @param {string} json @param {(html: string) => string} change */
function inJson(json, change) {
  return json.replace(JSON_ENTRY, (_, key, value) => key + JSON.stringify(change(JSON.parse(value))));
}

/** @param {string} xml @param {(html: string) => string} change */
function inXml(xml, change) {
  return xml.replace(XML_ENTRY, (whole, start, _, content) => {
    const verbatim = /^\s*<!\[CDATA\[([^]*)\]\]>\s*$/.exec(content)?.[1].replaceAll("]]><![CDATA[", "");
    const html = verbatim ?? (content.includes("<") ? "" : textOf(parseFragment(content)));
    const changed = change(html);
    return changed === html ? whole : start + changed.replace(/[&<>]/g, (sign) => `&#${sign.charCodeAt(0)};`);
  });
}
