// @ts-check
/**
 * Lists the parts of a frame that a reader cannot see in full.
 * @param {number} nodes How many servers and clients the stage should show.
 * @returns {string[]}
 */
// oxlint-disable-next-line no-unused-vars -- frame.rs appends the call.
function frameDefects(nodes) {
  /** @param {string} selector */
  const all = (selector) => [...document.querySelectorAll(selector)];
  /** @param {string} selector @param {string} row @param {number} count */
  const outside = (selector, row, count) => {
    const [parts, room] = [all(selector), all(row)[0].getBoundingClientRect()];
    const cut = parts.filter((part) => {
      const { left, right, top, bottom } = part.getBoundingClientRect();
      const isInRow = left >= room.left - 1 && right <= room.right + 1 && top >= room.top - 1 && bottom <= room.bottom + 1;
      return !isInRow || right <= left || right > innerWidth + 1 || bottom > innerHeight + 1;
    });
    const missing = parts.length < count ? [`${selector} has ${parts.length} of ${count} parts`] : [];
    return [...missing, ...cut.map((part) => `${selector} “${part.textContent}” leaves ${row}`)];
  };
  const scrolling = all("html, .frame-text, .answer").filter((it) => it.scrollHeight > it.clientHeight + 1 || it.scrollWidth > it.clientWidth + 1);
  return [
    ...outside(".node-hit", ".frame-view", nodes),
    ...outside(".nodes text", ".frame-view", nodes),
    ...outside(".candidate.is-ringed circle", ".frame-view", 5),
    ...outside(".answer", ".frame-controls", 5),
    ...outside("#question", ".frame-words", 1),
    ...scrolling.map((it) => `${it.className || it.localName} scrolls`),
  ];
}
