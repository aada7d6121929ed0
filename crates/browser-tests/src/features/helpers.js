// What the scripts of list.rs can call. They ask for no roles, because that would give the page long tasks of its own.
/* oxlint-disable no-unused-vars */

/** The page's probe counts timeouts as work, but no intervals. @template T @param {() => T} find @returns {Promise<T>} */
const until = (find) =>
  new Promise((resolve, reject) => {
    const deadline = performance.now() + 120_000;
    const timer = setInterval(() => {
      const found = find();
      if (!found && performance.now() < deadline) return;
      clearInterval(timer);
      if (found) resolve(found);
      else reject(new Error(`it never came true: ${find}`));
    }, 25);
  });

const idle = () => until(() => Reflect.get(window, "__probe").isIdle());

/** @param {string} selector */
const element = (selector) => until(() => /** @type {HTMLElement} */ (document.querySelector(selector)));

/** @param {string} selector */
const click = async (selector) => (await element(selector)).click();

/** Clicks the last control whose text starts like this, which is in the dialog if one is open. @param {string} text */
async function press(text) {
  const controls = () => [...document.querySelectorAll("button, label, summary")];
  const found = await until(() => controls().findLast((it) => it.textContent.trim().startsWith(text)));
  /** @type {HTMLElement} */ (found).click();
}

/** @param {string} key */
const strike = (key) => document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));

/** @param {string} selector @param {string} value */
async function enter(selector, value) {
  Object.assign(await element(selector), { value }).dispatchEvent(new InputEvent("input", { bubbles: true }));
}

/** @param {string} text */
function paste(text) {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", text);
  document.body.dispatchEvent(new ClipboardEvent("paste", { bubbles: true, clipboardData }));
}

/** Waits until an action has offered its file. @param {() => Promise<void>} action */
async function saved(action) {
  let isSaved = false;
  HTMLAnchorElement.prototype.click = () => void (isSaved = true);
  await action();
  await until(() => isSaved);
}

/** Shows every message, and points at one that can be dropped. */
async function pointAtArrow() {
  await click(".flow-all[aria-pressed=false]");
  await idle();
  const sheet = await element(".flow-sheet");
  sheet.setPointerCapture = () => {};
  const paths = /** @type {SVGPathElement[]} */ ([...sheet.querySelectorAll("path[class^=line-value]")]);
  const [arrows] = paths.toSorted((one, other) => other.getTotalLength() - one.getTotalLength());
  for (let turn = 1; turn < 500; turn += 1) {
    const point = arrows.getPointAtLength(arrows.getTotalLength() * ((turn * 0.618) % 1));
    const { x, y } = point.matrixTransform(arrows.getScreenCTM() ?? undefined);
    if (x < 280 || x > innerWidth - 200) continue;
    const send = (/** @type {string} */ type) => sheet.dispatchEvent(new PointerEvent(type, { clientX: x, clientY: y, isPrimary: true }));
    send("pointermove");
    await idle();
    if (document.querySelector(".flow-card")?.textContent.includes("Without this message")) {
      return Object.assign(window, { dropArrow: () => ["pointerdown", "pointerup"].forEach(send) });
    }
  }
  throw new Error("no arrow offers a drop");
}
