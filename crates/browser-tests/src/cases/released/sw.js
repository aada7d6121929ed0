// @ts-check
// The service worker, which lets the page work without a network. The build moves it to the top folder, and fills in
// the list of its files.
//
// Each build has its own cache, and a page asks for every file by the id of its own build (?v=…). A static host ignores
// that id and sends whatever it has now, so each download must match the hash that its build recorded.

/** @type {{ id: string, stored: string[], hashes: Record<string, string> }} `stored` lists what is fetched at once. */
const BUILD = JSON.parse("__FILES__");
const PAGE = "index.html";

/** @type {any} The types of a window and of a worker cannot be loaded together. */
const worker = globalThis;
const home = new URL("./", worker.location.href).href;
/** Other sites may share this origin. @param {string} id */
const cacheName = (id) => `paxos ${home} ${id}`;

/** @param {string} file */
async function download(file) {
  // Some hosts add their own markup to a page, so its hash would not match.
  const response = await (file === PAGE
    ? fetch(home, { cache: "no-cache" })
    : fetch(`${home}${file}?v=${BUILD.id}`, { integrity: BUILD.hashes[file] }));
  const isOurs = response.ok && (file !== PAGE || (await response.clone().text()).includes(`?v=${BUILD.id}`));
  if (!isOurs) throw new Error(`${file} does not belong to build ${BUILD.id}`);
  // A navigation refuses a response that was redirected.
  const copy = () => new Response(response.clone().body, { headers: response.headers });
  await (await caches.open(cacheName(BUILD.id))).put(home + file, copy());
  return copy();
}

/** @param {Request} request @param {string} file @param {string} id the build that asks */
async function respond(request, file, id) {
  const stored = await caches.match(home + file, { cacheName: cacheName(id), ignoreVary: true });
  if (stored) return stored;
  if (id === BUILD.id && file === PAGE) return download(file).catch(() => fetch(request));
  if (id === BUILD.id) return download(file).catch(giveUp);
  // An unknown id is that of a newer build, whose frames and lesson pages come from the network.
  return (await caches.has(cacheName(id))) && (await isOlder(id)) ? Response.error() : fetch(request);
}

/** The host may have a newer build, which the page then offers. */
function giveUp() {
  worker.registration.update().catch(() => {});
  return Response.error();
}

/** Returns the caches of this site, oldest first. */
async function ownCaches() {
  return (await caches.keys()).filter((name) => name.startsWith(cacheName("")));
}

/** @param {string} id */
async function isOlder(id) {
  const names = await ownCaches();
  return names.indexOf(cacheName(id)) < names.indexOf(cacheName(BUILD.id));
}

/** Keeps the previous build, because other tabs may still show it. */
async function activate() {
  const others = (await ownCaches()).filter((name) => name !== cacheName(BUILD.id));
  await Promise.all(others.slice(0, -1).map((name) => caches.delete(name)));
  await worker.clients.claim();
}

worker.addEventListener("install", (/** @type {any} */ event) => event.waitUntil(Promise.all(BUILD.stored.map(download))));
worker.addEventListener("activate", (/** @type {any} */ event) => event.waitUntil(activate()));
worker.addEventListener("message", (/** @type {MessageEvent} */ { data, ports }) => {
  if (data === "build") ports[0].postMessage(BUILD.id, []);
  if (data === "take over") worker.skipWaiting();
});
worker.addEventListener("fetch", (/** @type {{ request: Request, respondWith: (response: Promise<Response>) => void }} */ event) => {
  const { request } = event;
  const url = new URL(request.url);
  const path = url.origin + url.pathname;
  const file = path.slice(home.length) || PAGE;
  const id = request.mode === "navigate" && file === PAGE ? BUILD.id : url.searchParams.get("v");
  const isOurs = request.method === "GET" && path.startsWith(home) && (file === PAGE || file in BUILD.hashes);
  if (isOurs && id) event.respondWith(respond(request, file, id));
});
