// @ts-check
/**
 * Lists the texts on the page's stages that are too small, leave the stage or cover each other, as rendered.
 * @param {number} least The smallest acceptable font size, in pixels.
 * @returns {string[]}
 */
// oxlint-disable-next-line no-unused-vars -- stage.rs appends the call.
function stageDefects(least) {
  return [...document.querySelectorAll(".stage-drawing")].flatMap((stage) => {
    const frame = stage.getBoundingClientRect();
    const all = [...stage.querySelectorAll("text")].map((element) => {
      const { left, right, y, height } = element.getBoundingClientRect();
      const size = parseFloat(getComputedStyle(element).fontSize) * (element.getScreenCTM()?.a ?? 0);
      return { text: element.textContent, left, right, y: y + height / 2, size };
    });
    // Omitted labels wait far outside the stage.
    const texts = all.filter(({ left, right }) => right > left && right > frame.left - 500);
    return texts.flatMap((one, index) => {
      // Some browsers include a text's halo in its box.
      const halo = one.size / 3;
      const covered = texts.slice(0, index).filter((other) =>
        one.left + halo < other.right && other.left + halo < one.right
        && Math.abs(one.y - other.y) < (one.size + other.size) / 2);
      const defects = covered.map((other) => `${one.text} covers ${other.text}`);
      if (one.size < least - 0.05) defects.push(`${one.text} has ${one.size} px`);
      if (one.left < frame.left || one.right > frame.right || one.y < frame.top || one.y > frame.bottom) {
        defects.push(`${one.text} leaves the stage`);
      }
      return defects;
    });
  });
}
