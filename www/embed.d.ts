/**
 * `<paxos-playground>`, the element that `embed.js` makes known to a page:
 *
 *     <script defer src="https://…/www/embed.js"></script>
 *     <paxos-playground src="duel.paxos"></paxos-playground>
 *
 * It shows the first of these that it has: the file that `src` names (an address, relative to the page), the run of a `link`, the
 * scenario that stands in it. Other attributes: `theme` (`light`, `dark`, `auto`: as the reader's system; left out: as the page),
 * `lang` (`en`, `zh`; left out: as the page), `controls` (`full`, `min`, `none`), `autoplay`, `readonly`, `moment`, and `height` in
 * pixels (480), or `auto`: grows to what it needs.
 *
 * Its events are `ready`, `moved`, `decided`, `broken` and `failed`; what each tells is its `detail`.
 *
 * Its methods reject with a {@link PlaygroundError}. If the playground did not load or has stopped, the next call loads it again.
 */
export interface PaxosPlaygroundElement extends HTMLElement {
  play(): Promise<State | null>;
  pause(): Promise<State | null>;
  /** One event forward. This and the next two resolve with the state that they lead to. */
  step(): Promise<State | null>;
  stepBack(): Promise<State | null>;
  /** Goes to a moment: a tick, with all that happens in it, or `"58+2"`. */
  seek(moment: number | string): Promise<State | null>;
  /** Shows another scenario. Rejects with a {@link PlaygroundError} if it cannot be read; then the old one stays. */
  load(scenario: string): Promise<State | null>;

  addEventListener<Type extends keyof PlaygroundEvents>(
    type: Type,
    listener: (this: PaxosPlaygroundElement, event: CustomEvent<PlaygroundEvents[Type]>) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(type: string, listener: EventListenerOrEventListenerObject | null, options?: boolean | AddEventListenerOptions): void;
}

/** Where a run stands. */
export interface State {
  /** `"58+2"`: tick 58, after two events of it. */
  moment: string;
  tick: number;
  /** How many events lie before this moment, and how many have been simulated. */
  position: number;
  eventCount: number;
  playing: boolean;
}

export interface PlaygroundEvents {
  /** It shows what it is to show, and can be commanded. */
  ready: { moment: string; height: number };
  moved: State;
  /** A value is chosen: of a log, in this slot. */
  decided: { slot: number | null; value: string; moment: string };
  /** A property, such as `"agreement"`, holds no longer. */
  broken: { property: string; moment: string };
  failed: Failure;
}

/** Why something cannot be shown. If the playground has nothing else to show, the text in the element is, with this cause. */
export interface Failure {
  /**
   * The scenario or the link cannot be read; there is no such moment; a file or the playground could not be loaded; the playground
   * has stopped.
   */
  reason: "scenario" | "link" | "moment" | "load" | "stopped";
  message: string;
  /** Of a scenario: from 1. */
  line?: number;
  column?: number;
}

/** What a method rejects with: an `Error` that has the fields of the failure. */
export interface PlaygroundError extends Error, Failure {}

declare global {
  interface HTMLElementTagNameMap {
    "paxos-playground": PaxosPlaygroundElement;
  }
}
