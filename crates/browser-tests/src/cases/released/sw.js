// @ts-check
// The service worker, which lets the page work without a network. The build moves it to the top folder, and fills in
// the list of its files.
//
// Each build has its own cache, and a page asks for every file by the id of its own build (?v=…). A static host ignores
// that id and sends whatever it has now, so all code must match the hash that its build recorded.

/** @type {{ id: string, hashes: Record<string, string> }} */
const BUILD = JSON.parse("__FILES__");
const PAGE = "index.html";

/** @type {any} The types of a window and of a worker cannot be loaded together. */
const worker = globalThis;
const home = new URL("./", worker.location.href).href;
/** Other sites may share this origin. @param {string} id */
const cacheName = (id) => `paxos ${home} ${id}`;

/** @param {string} file */
async function download(file) {
  // Some hosts add markup to pages and recompress pictures, so their hashes would not match.
  const response = await (/\.(js|css|wasm)$/.test(file)
    ? fetch(`${home}${file}?v=${BUILD.id}`, { integrity: BUILD.hashes[file], priority: "low" })
    : fetch(file === PAGE ? home : home + file, { cache: "no-cache", priority: "low" }));
  const namesBuild = /^[^/]+\.html$/.test(file);
  const isOurs = response.ok && (!namesBuild || (await response.clone().text()).includes(`?v=${BUILD.id}`));
  if (!isOurs) throw new Error(`${file} does not belong to build ${BUILD.id}`);
  // A navigation refuses a response that was redirected.
  const copy = () => new Response(response.clone().body, { headers: response.headers });
  await (await caches.open(cacheName(BUILD.id))).put(home + file, copy());
  return copy();
}

/** @param {string} file @param {string} id */
const storedCopy = (file, id) => caches.match(home + file, { cacheName: cacheName(id), ignoreVary: true });

/** @param {Request} request @param {string} file @param {string} id the build that asks */
async function respond(request, file, id) {
  const stored = await storedCopy(file, id);
  if (stored) return stored;
  if (id === BUILD.id && file === PAGE) return download(file).catch(() => fetch(request));
  if (id === BUILD.id) return download(file).catch(giveUp);
  // An unknown id is that of a newer build, whose frames and lesson pages come from the network.
  return (await caches.has(cacheName(id))) && (await isOlder(id)) ? Response.error() : fetch(request);
}

/**
 * The manual, the file viewer and frames cannot offer an update, so they come from the host while it answers.
 * @param {Request} request @param {string} file
 */
function respondWithNewest(request, file) {
  return fetch(request).catch(async () => (await storedCopy(file, BUILD.id)) ?? Response.error());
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

worker.addEventListener("install", (/** @type {any} */ event) => event.waitUntil(Promise.all(Object.keys(BUILD.hashes).map(download))));
worker.addEventListener("activate", (/** @type {any} */ event) => event.waitUntil(activate()));
worker.addEventListener("message", (/** @type {MessageEvent} */ { data, ports }) => {
  if (data === "build") ports[0].postMessage(BUILD.id, []);
  if (data === "take over") worker.skipWaiting();
});
worker.addEventListener("fetch", (/** @type {{ request: Request, respondWith: (response: Promise<Response>) => void }} */ event) => {
  const { request } = event;
  const url = new URL(request.url);
  const path = url.origin + url.pathname;
  const file = path.slice(home.length) + (path.endsWith("/") ? PAGE : "");
  const id = request.mode === "navigate" && file === PAGE ? BUILD.id : url.searchParams.get("v");
  const isOurs = request.method === "GET" && path.startsWith(home) && file in BUILD.hashes;
  // With "no-store", the page asks which build the host has now.
  const asksHost = !id && request.cache === "no-store";
  if (isOurs && !asksHost) event.respondWith(id ? respond(request, file, id) : respondWithNewest(request, file));
});
