// @ts-check
// Lets plain links such as `#failover:3` and `#failover:takeover` drive the page's figures.
import { Figure, endQuiet } from "./figure.js";
import { PIN_STYLE } from "./pin.js";
import { ancestorsOf } from "./surroundings.js";

// The line under a link is a background, because a text decoration would run through the number too.
const LINK_STYLE = `
a[data-paxos-caption] { text-decoration: none !important; border-radius: 3px; padding-block: 1px }
a[data-paxos-caption]::after {
  content: "\\2060" attr(data-paxos-caption); margin-inline: .45em .1em; padding: .1em .45em; border: 1px solid #8b8f96; border-radius: .45em;
  font: 700 .72em/1 system-ui, sans-serif; vertical-align: .12em;
}
@media screen {
  a[data-paxos-caption] { background: linear-gradient(currentColor 0 0) 0 100% / calc(100% - 1.6em) 1px no-repeat }
  a[data-paxos-caption][aria-current] { color: inherit !important; background: #ffc83d4d; box-shadow: 0 0 0 2px #ffc83d4d }
  a[data-paxos-caption][aria-current]::after { color: #fff; background: #1c1f24 }
}
@media (forced-colors: active) { a[data-paxos-caption][aria-current] { outline: 2px solid } }
@media print { a[data-paxos-caption] { color: inherit !important } }`;

// Routers report a click as a change of the address too, and a double click should play only once.
const REPEAT_MILLISECONDS = 400;
/** The start of a fragment that names a page. */
const ROUTE = /^#[/!]/;

/** @type {Set<Figure>} */
const figures = new Set();
/** The figures that have already been matched against the page's address. @type {WeakSet<Figure>} */
const initialized = new WeakSet();
let lastFollowed = { hash: "", time: 0 };
let isStarted = false;
let due = 0;

/** @param {import("./figure.js").Player} player */
export function addFigure(player) {
  const figure = new Figure(player);
  figures.add(figure);
  updateFigures();
  return figure;
}

/** @param {Figure} figure */
export function removeFigure(figure) {
  figures.delete(figure);
  figure.remove();
  updateFigures();
}

/** Looks at the page again soon. A page without a figure that has an id or a pin stays untouched. */
export function updateFigures() {
  due ||= setTimeout(() => {
    due = 0;
    if (!isStarted && [...figures].some((figure) => figure.id || figure.isPinned)) start();
    if (isStarted) update();
  });
}

/** A blog's home page shows several posts, whose figures may share an id. @param {Figure[]} namesakes @param {Element} [link] */
function nearest(namesakes, link) {
  for (const around of link && namesakes.length > 1 ? ancestorsOf(link) : []) {
    const inside = namesakes.find(({ box }) => around.contains(box));
    if (inside) return inside;
  }
  return namesakes[0];
}

/** Docsify keeps the anchor behind its route. @param {string} hash */
function anchorOf(hash) {
  const text = /^#\/.*[?&]id=([^&]+)/.exec(hash)?.[1] ?? hash.slice(1);
  try {
    return decodeURIComponent(text);
  } catch {
    // A stray percent sign is part of the id.
    return text;
  }
}

/** Returns the figure and the caption that a fragment names. @param {string} hash @param {Element} [link] */
function targetOf(hash, link) {
  const text = anchorOf(hash);
  const element = document.getElementById(text);
  /** @param {string} sign */
  const after = (sign) => {
    const named = [...figures].filter(({ id }) => id && text.startsWith(id + sign)).toSorted((one, other) => other.id.length - one.id.length);
    const found = nearest(named.filter(({ id }) => id === named[0].id), link);
    // Chats add their own endings to an address.
    const caption = found && /^(?:[\w-]+|.+)/.exec(text.slice(found.id.length + 1))?.[0];
    return caption ? { figure: found, caption } : undefined;
  };
  // Tools that turn every fragment into a slug replace the colon.
  const slug = element ? undefined : after("-");
  const exact = after(":");
  // The page may have an anchor of its own with this name. An empty one may only be there to satisfy a check of links.
  const isForeign = element && !element.closest("paxos-playground") && (element.hasChildNodes() || !exact?.figure.hasCaption(exact.caption));
  return (isForeign ? undefined : exact) ?? (slug?.figure.hasCaption(slug.caption) ? slug : undefined);
}

/** @param {unknown} link */
function targetOfLink(link) {
  if (!(link instanceof HTMLAnchorElement) || !link.hash) return undefined;
  const page = (/** @type {Location | HTMLAnchorElement} */ { origin, pathname }) => origin + pathname.replace(/(index)?(\.html)?$/, "");
  // mdBook's print.html holds all chapters, but its links still name their files.
  const isInBook = link.origin === location.origin && location.pathname.endsWith("/print.html");
  const isHere = link.getAttribute("href")?.startsWith("#") || page(link) === page(location) || isInBook;
  const route = (/** @type {Location | HTMLAnchorElement} */ { hash }) => hash.split("?")[0];
  const isOtherRoute = ROUTE.test(link.hash) && route(link) !== route(location);
  return isHere && !isOtherRoute ? targetOf(link.hash, link) : undefined;
}

function update() {
  const links = new Map([...figures].map((figure) => [figure, new Map()]));
  for (const link of document.querySelectorAll("a[href*='#']")) {
    const target = targetOfLink(link);
    if (target) links.get(target.figure)?.set(link, target.caption);
  }
  const boxes = [...figures].map((figure) => figure.box);
  for (const [figure, own] of links) figure.setLinks(own, boxes);
  const target = targetOf(location.hash);
  if (target && !initialized.has(target.figure)) target.figure.open(target.caption, !keepsScrollPosition());
  for (const figure of figures) if (figure.id) initialized.add(figure);
}

/** After a reload, the browser returns to where the reader was. */
function keepsScrollPosition() {
  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  return visit?.name === location.href && visit.type !== "navigate" && scrollY > 0;
}

/** @param {string} hash @param {Element} [link] The link that the reader has clicked. */
function follow(hash, link) {
  const [target, time] = [targetOf(hash, link), performance.now()];
  if (!target || (hash === lastFollowed.hash && time - lastFollowed.time < REPEAT_MILLISECONDS)) return;
  lastFollowed = { hash, time };
  if (link) target.figure.play(target.caption);
  else target.figure.open(target.caption, true);
}

/** Whether the address may name a caption. A router needs the fragment to find this page again. */
function isFragmentFree() {
  const { hash } = location;
  if (!hash) return ![...document.links].some((link) => ROUTE.test(link.getAttribute("href") ?? ""));
  return !ROUTE.test(hash) && Boolean(document.getElementById(anchorOf(hash)) ?? targetOf(hash));
}

/** @param {MouseEvent} event */
function clicked(event) {
  const link = event.composedPath().find((it) => it instanceof HTMLAnchorElement);
  if (!(link instanceof HTMLAnchorElement) || !targetOfLink(link)) return;
  if (event.button !== 0 || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
  // A theme's router would load the page again, or scroll to its top.
  event.preventDefault();
  event.stopPropagation();
  follow(link.hash, link);
  if (!isFragmentFree()) return;
  try {
    // The address can then be shared, and Back still leaves the page.
    history.replaceState(history.state, "", location.href.split("#")[0] + link.hash);
  } catch {
    // A sandboxed page may not change its address.
  }
}

function start() {
  isStarted = true;
  // A content security policy refuses a <style>, but not this.
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(LINK_STYLE + PIN_STYLE);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  addEventListener("click", clicked, { capture: true });
  // A router may report the new address before the click arrives here.
  addEventListener("hashchange", () => setTimeout(() => follow(location.hash), 50));
  addEventListener("scroll", () => figures.forEach((figure) => figure.scrolled()), { capture: true, passive: true });
  for (const type of ["wheel", "touchmove", "keydown"]) addEventListener(type, endQuiet, { capture: true, passive: true });
  addEventListener("resize", updateFigures);
  addEventListener("transitionend", updateFigures);
  new ResizeObserver(updateFigures).observe(document.documentElement);
  new MutationObserver(updateFigures).observe(document.documentElement, { childList: true, subtree: true, attributeFilter: ["href"] });
}
