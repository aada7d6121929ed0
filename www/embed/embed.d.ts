/**
 * The `<paxos-playground>` element, defined by `embed.js`:
 *
 *     <script defer src="https://…/www/embed.js"></script>
 *     <paxos-playground src="duel.paxos"></paxos-playground>
 *
 * It shows the file at `src` (relative to the page), or else the run in `link`, or else its own text. `theme` (`light`,
 * `dark`, or `auto` for the system's) and `lang` (`en`, `zh`) follow the page by default. `height` is in pixels
 * (default 480), or `auto` to fit the content. The other attributes are `controls` (`full`, `min`, `none`), `autoplay`,
 * `readonly`, `show` (`stage`, `diagram`, `log`, `tree`), `moment`, `end`, `speed` and `loop`.
 *
 * It fires `ready`, `moved`, `decided`, `broken` and `failed`, with their data in `detail`.
 *
 * Its methods reject with a {@link PlaygroundError}. If the playground did not load or has stopped, the next call loads it again.
 */
export interface PaxosPlaygroundElement extends HTMLElement {
  play(): Promise<State | null>;
  pause(): Promise<State | null>;
  /** Advances one event. Like the other methods, it resolves with the resulting state. */
  step(): Promise<State | null>;
  stepBack(): Promise<State | null>;
  /** Seeks to the end of a tick, or to a moment such as `"58+2"`. */
  seek(moment: number | string): Promise<State | null>;
  /** Shows another scenario. If it is invalid, rejects with a {@link PlaygroundError} and keeps the old one. */
  load(scenario: string): Promise<State | null>;

  addEventListener<Type extends keyof PlaygroundEvents>(
    type: Type,
    listener: (this: PaxosPlaygroundElement, event: CustomEvent<PlaygroundEvents[Type]>) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(type: string, listener: EventListenerOrEventListenerObject | null, options?: boolean | AddEventListenerOptions): void;
}

/** The playback position of a run. */
export interface State {
  /** `"58+2"`: tick 58, after two events of it. */
  moment: string;
  tick: number;
  /** The number of events before this moment. `eventCount` is the number simulated so far. */
  position: number;
  eventCount: number;
  playing: boolean;
}

export interface PlaygroundEvents {
  /** The content is shown, and the element accepts commands. */
  ready: { moment: string; height: number };
  moved: State;
  /** A value was chosen. `slot` is null for a single decision. */
  decided: { slot: number | null; value: string; moment: string };
  /** A property, such as `"agreement"`, was violated. */
  broken: { property: string; moment: string };
  failed: Failure;
}

/** A failure. If the playground has no run to show, the element shows this error above its fallback text. */
export interface Failure {
  /**
   * An invalid scenario, link or moment; a failure to load a file or the playground; or a crash of the playground.
   */
  reason: "scenario" | "link" | "moment" | "load" | "stopped";
  message: string;
  /** The location of a scenario error, starting at 1. */
  line?: number;
  column?: number;
}

/** The `Error` that methods reject with. It has the fields of the failure. */
export interface PlaygroundError extends Error, Failure {}

declare global {
  interface HTMLElementTagNameMap {
    "paxos-playground": PaxosPlaygroundElement;
  }
}
