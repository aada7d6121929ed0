// @ts-check
// What a <paxos-playground> shows in place of its frame: its poster or its title, or else an error and its own content.

/** @typedef {import("./embed.d.ts").Failure} Failure */

const ENGLISH = {
  load: "This could not be loaded: ",
  stopped: "The playground has stopped: ",
  scenario: "This scenario cannot be read: ",
  link: "This link cannot be read: ",
  moment: "There is no such moment: ",
  line: "line #: ",
  again: "Try again",
  loading: "Loading …",
  play: "Play",
};
const CHINESE = {
  load: "未能加载：",
  stopped: "Playground 已停止运行：",
  scenario: "无法读取此场景：",
  link: "无法读取此链接：",
  moment: "没有这个时刻：",
  line: "第 # 行：",
  again: "再试一次",
  loading: "正在加载……",
  play: "播放",
};

/** The time in which the frame fades in over the poster. */
const FADE_MILLISECONDS = 200;

// The poster's last row looks like the frame's controls (frame.css). A frame is hidden with opacity, because browsers
// stall frames that have no layout.
const STYLE = `
  div { height: 100%; overflow: auto }
  p { margin: 0 0 .5em }
  label { display: grid; place-content: center; justify-items: center; gap: .8em; padding: 1em; font: 600 1rem system-ui; text-align: center }
  iframe, label, aside { position: absolute; inset: 0; box-sizing: border-box; width: 100%; height: 100%; border: 1px solid #8886; border-radius: 8px }
  iframe[inert] { opacity: 0; pointer-events: none }
  aside { display: flex; flex-direction: column; overflow: hidden; cursor: pointer; --panel: #fff; --line: #e2dfd8; --accent: #3b5bdb; --dim: #5b616a }
  aside.dark { --panel: #1b1e24; --line: #2c3038; --accent: #8fa8ff; --dim: #a6adb6 }
  @media (prefers-color-scheme: dark) { aside.auto { --panel: #1b1e24; --line: #2c3038; --accent: #8fa8ff; --dim: #a6adb6 } }
  aside ::slotted(img), aside img { all: initial !important; flex: 1 1 0 !important; width: 100% !important; min-height: 0 !important; cursor: inherit !important; color-scheme: var(--scheme) !important }
  aside > span { display: flex; align-items: center; gap: 14px; box-sizing: border-box; height: 56px; padding: 0 16px 0 8px; border-top: 1px solid var(--line); background: var(--panel); color: var(--dim); font: 13px system-ui }
  aside button { flex: none; position: relative; width: 40px; height: 40px; border: 0; border-radius: 50%; background: var(--accent); cursor: inherit }
  aside button::before { content: ""; position: absolute; inset: 13px 13px 13px 16px; background: var(--panel); clip-path: polygon(0 0, 100% 50%, 0 100%) }
  aside[aria-busy] { cursor: progress }
  aside[aria-busy] button::before { inset: 11px; border: 2px solid var(--panel); border-top-color: #0000; border-radius: 50%; background: none; clip-path: none; animation: turn 1s linear infinite }
  @keyframes turn { to { rotate: 1turn } }
  @media (prefers-reduced-motion: reduce) { aside[aria-busy] button::before { animation: none } }`;

/** @param {Failure} failure */
export const canRetry = ({ reason }) => reason === "load" || reason === "stopped";

/** @template {keyof HTMLElementTagNameMap} Name @param {Name} name @param {(Node | string)[]} children */
function element(name, ...children) {
  const made = document.createElement(name);
  made.append(...children);
  return made;
}

export class Cover {
  static style = STYLE;

  /** Takes the element's own content. */
  slot = element("slot");
  /** Where the reader has clicked on the poster. A key gives no place. @type {{ x?: number, y?: number } | null} */
  press = null;

  #words = ENGLISH;
  #cause = element("p");
  #fallback = element("div", this.#cause, this.slot);
  #heading = element("span");
  #placeholder = element("label", this.#heading, element("progress"));
  /** Shows a poster that the host has wrapped, as a lightbox does. A slot takes only the element's own children. */
  #copy = element("img");
  #picture = Object.assign(element("slot", this.#copy), { name: "poster" });
  #host;
  #play = element("button");
  #status = element("output");
  #bar = element("span", this.#play, this.#status);
  #poster = element("aside", this.#picture, this.#bar);
  #isWaiting = true;
  #fading = 0;

  /** @param {ShadowRoot} room @param {() => void} changed Called when a poster comes or goes, or is clicked. */
  constructor(room, changed) {
    this.#host = room.host;
    this.#cause.setAttribute("role", "status");
    this.#poster.setAttribute("role", "none");
    room.append(this.#fallback, this.#placeholder, this.#poster);
    room.addEventListener("slotchange", () => (this.#update(), changed()));
    this.#poster.addEventListener("click", (event) => {
      // A slide deck may have scaled the figure.
      const { left, top, width } = this.#poster.getBoundingClientRect();
      const [scale, isOnPicture] = [width / this.#poster.offsetWidth, !event.composedPath().includes(this.#bar)];
      this.press = isOnPicture ? { x: (event.clientX - left) / scale - 1, y: (event.clientY - top) / scale - 1 } : {};
      this.#poster.setAttribute("aria-busy", "true");
      changed();
    });
    this.wait();
  }

  /** @returns {Element | undefined} */
  get poster() {
    return this.#host.querySelector("[slot=poster]") ?? undefined;
  }

  /** The sentence about the last failure. */
  get cause() {
    return this.#cause.firstChild?.textContent?.trim();
  }

  get hasError() {
    return this.#cause.textContent !== "";
  }

  get hasFocus() {
    return this.#play.matches(":focus");
  }

  /** @param {{ language?: string, theme: string, hasControls: boolean }} look */
  restyle({ language, theme, hasControls }) {
    this.#words = language === "zh" ? CHINESE : ENGLISH;
    this.#heading.textContent ||= this.#words.loading;
    this.#status.textContent = this.#words.loading;
    this.#play.setAttribute("aria-label", this.#words.play);
    this.#bar.hidden = !hasControls;
    this.#poster.className = theme;
    this.#poster.style.setProperty("--scheme", ["light", "dark"].includes(theme) ? theme : "light dark");
    this.#update();
  }

  /** @param {string} title */
  setTitle(title) {
    if (title) this.#heading.textContent = title;
  }

  wait() {
    this.#isWaiting = this.slot.hidden = true;
    this.#fallback.hidden = false;
    this.#cause.textContent = "";
    this.#update();
  }

  lift() {
    this.#isWaiting = false;
    this.#fallback.hidden = this.#placeholder.hidden = true;
    this.#cause.textContent = "";
    this.#fading = setTimeout(() => this.#update(), FADE_MILLISECONDS);
  }

  /** @param {Failure} failure @param {boolean} showsContent @param {() => void} retry */
  fail(failure, showsContent, retry) {
    this.#isWaiting = this.#fallback.hidden = false;
    this.slot.hidden = !showsContent;
    const line = failure.line ? this.#words.line.replace("#", String(failure.line)) : "";
    this.#cause.textContent = `${this.#words[failure.reason]}${line}${failure.message} `;
    if (canRetry(failure)) this.#cause.appendChild(element("button", this.#words.again)).addEventListener("click", retry);
    this.#update();
  }

  #update() {
    clearTimeout(this.#fading);
    const { poster } = this;
    const wrapped = poster?.parentElement !== this.#host && (poster?.getAttribute("data-src") ?? poster?.getAttribute("src"));
    if (wrapped) Object.assign(this.#copy, { src: wrapped, alt: poster?.getAttribute("alt") ?? "" });
    this.#poster.hidden = !this.#isWaiting || !poster;
    this.#placeholder.hidden = !this.#isWaiting || !this.#poster.hidden;
    if (!this.press) this.#poster.removeAttribute("aria-busy");
  }
}
