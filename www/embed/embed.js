// @ts-check
// Defines the <paxos-playground> element, with frames from the host of this script:
//
//   <script defer src="https://…/www/embed.js"></script>
//
// The build makes this a classic script, so it loads without CORS headers; with them, `import` works too.
import { defineElement } from "./element.js";

defineElement(() => {
  // An imported script has no element, so take its URL from a stack trace.
  const script = document.currentScript;
  const here = script instanceof HTMLScriptElement ? script.src : /\w+:\/\/\S+?\/\w+\.js/.exec(String(new Error().stack))?.[0];
  const { href, origin } = new URL("../embed.html", here);
  return { name: href, origin, shelf: new URL("icon.svg", here).href, open: async (frame, query) => void (frame.src = `${href}?${query}`) };
});
