// @ts-check
// Installs the service worker (../sw.js) and the manifest, and offers a new build once that is stored. boot.js loads
// this module when the page is idle, and never in a frame.

const WORDS = {
  en: { ready: "A new version of the playground is ready.", reload: "Reload", later: "Later" },
  zh: { ready: "Playground 有新版本可用。", reload: "重新加载", later: "稍后" },
};
/** How often a tab that stays open asks for a new build. */
const CHECK_EVERY_MILLISECONDS = 60 * 60 * 1000;
const RETRY_EVERY_MILLISECONDS = 5 * 60 * 1000;

export async function install() {
  const href = import.meta.url.replace(/offline\.js(?=\?|$)/, "manifest.webmanifest");
  document.head.append(Object.assign(document.createElement("link"), { rel: "manifest", href }));
  const address = new URL("../sw.js", import.meta.url).href;
  const policy = Reflect.get(globalThis, "trustedTypes")?.createPolicy("paxos-offline", { createScriptURL: () => address });
  const workers = navigator.serviceWorker;
  /** @type {ServiceWorkerRegistration | undefined} */
  let registration;
  const look = () => registration && offerIfNewer(registration);
  const watch = () => registration?.installing?.addEventListener("statechange", look);
  const isInstalled = () => Boolean(registration?.active ?? registration?.waiting ?? registration?.installing);
  // The browser discards a registration whose first installation has failed.
  const register = async () => {
    registration = await workers.register(policy?.createScriptURL(address) ?? address);
    registration.addEventListener("updatefound", watch);
    watch();
    look();
  };
  const check = () => (isInstalled() ? registration?.update() : register())?.catch(() => {});
  // Another tab may accept the new build.
  workers.addEventListener("controllerchange", look);
  setInterval(check, CHECK_EVERY_MILLISECONDS);
  setInterval(() => isInstalled() || check(), RETRY_EVERY_MILLISECONDS);
  addEventListener("online", check);
  await register();
}

/** @param {ServiceWorker} worker @returns {Promise<string>} */
function buildOf(worker) {
  const { port1, port2 } = new MessageChannel();
  worker.postMessage("build", [port2]);
  port1.start();
  return new Promise((resolve) => port1.addEventListener("message", ({ data }) => resolve(data)));
}

/** @param {ServiceWorkerRegistration} registration */
async function offerIfNewer(registration) {
  const newest = registration.waiting ?? registration.active;
  if (!newest || registration.installing) return;
  // A forced reload bypasses the worker, so that page is already the newest build.
  if ((await buildOf(newest)) === new URL(import.meta.url).searchParams.get("v")) registration.waiting?.postMessage("take over", []);
  else if (navigator.serviceWorker.controller) offer(registration);
}

/** @param {ServiceWorkerRegistration} registration */
function offer(registration) {
  if (document.getElementById("paxos-update")) return;
  const words = document.documentElement.lang.startsWith("zh") ? WORDS.zh : WORDS.en;
  const note = Object.assign(document.createElement("div"), { id: "paxos-update", role: "status" });
  /** @param {string} textContent @param {string} className @param {() => void} onclick */
  const button = (textContent, className, onclick) => Object.assign(document.createElement("button"), { textContent, className, onclick });
  note.append(words.ready, button(words.reload, "button primary", () => update(registration)), button(words.later, "button", () => note.remove()));
  document.body.append(note);
}

/** The page saves its run as it leaves, so the new build continues it. @param {ServiceWorkerRegistration} registration */
function update({ waiting }) {
  if (!waiting) {
    location.reload();
    return;
  }
  waiting.addEventListener("statechange", () => waiting.state === "activated" && location.reload());
  waiting.postMessage("take over", []);
}
