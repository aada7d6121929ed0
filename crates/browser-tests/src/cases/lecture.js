// @ts-check
const LEAST_IN_FLOW = 18;

/**
 * Lists the visible texts of a lecture that are too small, and the panels that hide some of their lines.
 * @param {number} least The smallest acceptable font size outside the flow, in pixels.
 * @returns {string[]}
 */
// oxlint-disable-next-line no-unused-vars -- The cases append the call.
function lectureDefects(least) {
  const defects = [];
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const [text, element] = [texts.currentNode.textContent?.trim(), texts.currentNode.parentElement];
    // Texts for screen readers are one pixel wide.
    if (!text || !element || element.getBoundingClientRect().width <= 1 || element.closest(".announcer")) continue;
    const scale = element instanceof SVGGraphicsElement ? element.closest("svg")?.getScreenCTM()?.a ?? 0 : 1;
    const size = parseFloat(getComputedStyle(element).fontSize) * scale;
    if (size < (element.closest(".flow, .dock, .tools") ? LEAST_IN_FLOW : least) - 0.05) defects.push(`${text} has ${size} px`);
  }
  for (const panel of document.querySelectorAll(".narrator-text, .log-scroll, .trees")) {
    // A table gives up its last line, which is empty while a question is open.
    const spare = Math.max(0, -parseFloat(getComputedStyle(panel.lastElementChild ?? panel).marginBottom));
    if (panel.scrollHeight - spare > panel.clientHeight + 4) defects.push(`${panel.className} is cut off`);
  }
  return defects;
}
