// @ts-check
// Translates the page as Chromium does, now and after every change: it merges adjacent texts, and replaces each with
// two <font> elements. Its language puts «guillemets» around every text.
(() => {
  const FORBIDDEN = "font, svg, script, style, textarea, [translate=no]";

  function untranslated() {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const found = [];
    while (walker.nextNode()) found.push(/** @type {Text} */ (walker.currentNode));
    return found.filter((text) => text.data.trim() && !text.parentElement?.closest(FORBIDDEN));
  }

  function translate() {
    for (const text of untranslated()) text.parentNode?.normalize();
    for (const text of untranslated()) {
      const [outer, inner] = [document.createElement("font"), document.createElement("font")];
      inner.textContent = `«${text.data}»`;
      outer.append(inner);
      text.replaceWith(outer);
    }
  }

  Reflect.set(window, "untranslated", untranslated);
  new MutationObserver(() => setTimeout(translate)).observe(document.body, { childList: true, characterData: true, subtree: true });
  translate();
})();
