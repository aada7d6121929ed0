// @ts-check
// Installs the service worker (../sw.js) and the manifest, and offers a reload once the host has another build. The
// playground and the file viewer call this when they are idle.

const WORDS = {
  en: { ready: "A new version of the playground is ready.", replaced: "This site has changed.", reload: "Reload", later: "Later" },
  zh: { ready: "Playground 有新版本可用。", replaced: "此网站已变更。", reload: "重新加载", later: "稍后" },
};
/** How often a tab that stays open looks for a new build, and repeats an installation that has failed. */
const CHECK_EVERY_MILLISECONDS = 10 * 60 * 1000;

const here = new URL(import.meta.url);
let isPutOff = false;

export function install() {
  const workers = navigator.serviceWorker;
  // A page inside another site's frame installs nothing.
  if (!workers || parent !== self || Reflect.get(navigator, "connection")?.saveData) return;
  const href = new URL(`manifest.webmanifest${here.search}`, here).href;
  document.head.append(Object.assign(document.createElement("link"), { rel: "manifest", href }));
  const address = new URL("../sw.js", here).href;
  const policy = Reflect.get(globalThis, "trustedTypes")?.createPolicy("paxos-offline", { createScriptURL: () => address });
  const register = () => workers.register(policy?.createScriptURL(address) ?? address);
  const look = () => isPutOff || offerReloadIfOutdated();
  const check = () => {
    look();
    workers.controller?.postMessage("follow the host", []);
    register().then((registration) => registration.update()).catch(() => {});
  };
  // Another tab may have installed a new build.
  workers.addEventListener("controllerchange", look);
  setInterval(check, CHECK_EVERY_MILLISECONDS);
  addEventListener("online", check);
  check();
}

export async function offerReloadIfOutdated() {
  const change = await changeOnHost().catch(() => undefined);
  if (!change || document.getElementById("paxos-update")) return;
  const words = document.documentElement.lang.startsWith("zh") ? WORDS.zh : WORDS.en;
  const note = Object.assign(document.createElement("div"), { id: "paxos-update", role: "status" });
  /** @param {string} textContent @param {string} className @param {() => void} onclick */
  const button = (textContent, className, onclick) => Object.assign(document.createElement("button"), { textContent, className, onclick });
  const putOff = () => {
    isPutOff = true;
    note.remove();
  };
  // The page saves its run as it leaves, so the new build continues it.
  note.append(words[change], button(words.reload, "button primary", () => location.reload()), button(words.later, "button", putOff));
  document.body.append(note);
}

/** @returns {Promise<"ready" | "replaced" | undefined>} */
async function changeOnHost() {
  const response = await fetch(location.href, { cache: "no-store" });
  const build = /\/www\/boot\.css\?v=(\w+)/.exec(await response.text())?.[1];
  if (build) return build === here.searchParams.get("v") ? undefined : "ready";
  // Without HTTPS, a network's login page can answer in place of the host.
  return isSecureContext && (response.ok || response.status === 404) ? "replaced" : undefined;
}
