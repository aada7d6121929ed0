/**
 * The JavaScript API of Paxos Playground. It plays scenarios, executes commands and returns views as plain objects.
 *
 * Nodes (`"n1"`), ballots (`"2.n3"`), moments (`"58+2"`: after two events of tick 58) and messages
 * (`"n1->n3 accept 2.n1"`, followed by `" #2"` for the second one with that name) are strings in scenario syntax.
 * Every failure throws an `Error`; see {@link PlaygroundError}.
 */

/**
 * Loads the WebAssembly once, with the runtime for `protocol script`. If that fails, the next call tries again.
 * With the npm package this call is optional: it compiles in the background what the first run would compile itself.
 */
export function load(): Promise<{ Playground: typeof Playground }>;

/**
 * Returns the URL of an `<iframe>` that shows a link. `page` is the URL of the hosted page. It defaults to the site
 * that serves this module, and is required with the npm package.
 */
export function frameAddress(link: string, parameters?: FrameParameters, page?: string): string;

/** The query parameters of a frame. */
export interface FrameParameters {
  theme?: "light" | "dark" | "auto";
  lang?: "en" | "zh";
  controls?: "full" | "min" | "none";
  /** Starts playing as soon as the frame is visible. */
  autoplay?: "1";
  /** Prevents changes to the run. */
  readonly?: "1";
}

/** The error that the API throws. */
export interface PlaygroundError extends Error {
  /** The line of a syntax error, or of the failed command among several. Starts at 1. */
  line?: number;
  /** The column in that line, in characters. Starts at 1. */
  column?: number;
  /** Why the command is not possible now. */
  reason?: RefusalReason;
}

/** A run. It occupies WebAssembly memory until `free()`. With a hosted page's module, await `load()` first. */
export class Playground {
  /** Creates a run at the start of a scenario. @throws {PlaygroundError} with `line` and `column`. */
  constructor(text: string);
  /**
   * Replays a link (a URL or its fragment) or a short address such as `#duel/58-2`, and moves the cursor to its moment.
   * @throws {PlaygroundError}
   */
  static open(link: string): Playground;

  /**
   * Executes a scenario line (`"drop n1->n3 accept 2.n1"`), several lines or a command object at the cursor.
   * A command in the past starts a new branch. If any command fails, the run is unchanged.
   * @throws {PlaygroundError} with `reason` if a command is not possible now, and its position if there are several.
   */
  execute(command: string | Command): void;
  /** Plays the run for this number of ticks. Returns false if no further event is scheduled. */
  advance(ticks: number): boolean;
  /** Moves forward by one event. Returns false if no event is scheduled. */
  step(): boolean;
  /** Moves back by one event. Returns false at the start. */
  stepBack(): boolean;
  /** Moves the cursor to the end of a tick, or to a moment such as `"58+2"`. */
  seek(moment: number | string): void;
  /**
   * Undoes the last command. Returns false if there is none.
   * @throws {PlaygroundError} with `reason` if another branch shares the command and the run would exceed a size limit.
   */
  undo(): boolean;
  /** Redoes the last undone command. Returns false if there is none. */
  redo(): boolean;

  /** Returns the state at the cursor. */
  view(): View;
  /** Returns all events of the current branch, or of the comparison run if `beside` is true. */
  events(beside?: boolean): RunEvent[];
  /** Says why each outcome of the current branch came about, as far as it has been played. */
  why(lang?: "en" | "zh"): Why;
  /** Returns the scenario's expectations and their results, including those of the comparison run. */
  expectations(): Expectation[];
  /** Returns the questions of the current branch, including those after the cursor. Plays a copy to judge them. */
  questions(): Question[];
  /**
   * Records the learner's answer in the run's text and link. Both numbers count from 0.
   * Returns false if there is no such answer or the question is answered already.
   */
  answer(question: number, answer: number): boolean;
  /** Returns the state of the exercise at the cursor, or null if the scenario has no `ask … moves` line. */
  exercise(): Exercise | null;
  /** Returns the run as scenario text. */
  text(allBranches?: boolean): string;
  /**
   * Returns the run so far as a URL fragment, without `#`. It opens at the start, or at the cursor if `here` is true.
   * @throws {PlaygroundError} if the run is too large.
   */
  link(here?: boolean, allBranches?: boolean): string;
  /** Exports the run up to the cursor. @throws {PlaygroundError} if the format is unknown or the run does not fit. */
  export(format: ExportFormat, options?: ExportOptions): string;
  /** Releases the run's memory. The object cannot be used afterwards. */
  free(): void;
}

/** Renders an SVG from `export()` as a PNG at twice its size. Works only in browsers. Rejects an animation. */
export function png(svg: string): Promise<Png>;

/** A `Blob`, if the environment declares that type. */
export type Png = typeof globalThis extends { Blob: { prototype: infer Known } } ? Known : unknown;

/** The result of `why()`. The wording and the choice of its steps are not fixed. */
export interface Why {
  /** One for each outcome, in the order of time. */
  chains: Chain[];
  /** The number of earlier outcomes that are left out. */
  omitted: number;
  /** The number of events that the chains cover. */
  events: number;
}

/** An outcome, and at most four steps that it rests on. */
export interface Chain {
  outcome: string;
  question: string;
  moment: string;
  /** In the order of time. `messages` are those that the step counted or missed. */
  steps: { text: string; moment: string; node: string; messages: string[] }[];
}

/** The options of `export()`. */
export interface ExportOptions {
  /** The first tick to include, or a moment such as `"58+2"`. Defaults to the start. */
  from?: number | string;
  /** The last tick or moment to include. A format that shows one moment shows this one. Defaults to the cursor. */
  to?: number | string;
  /** Uses the dark theme, if the format has colours. */
  dark?: boolean;
  /** Defaults to `"en"`. */
  lang?: "en" | "zh";
}

/** A scenario command as an object. `crashingAfter` crashes the node after that number of writes and sends. */
export type Command =
  | { command: NodeCommand; node: string }
  | { command: MessageCommand; message: string }
  /** `message` is yet to be sent, so it has no ballot: `"n1->n2 accept"`. `by` is in ticks. */
  | { command: "lose"; message: string }
  | { command: "delay"; message: string; by: number }
  /** A client asks the server `to` first. With `once`, it gives up when it would retry. */
  | { command: "propose"; node: string; value: string; to?: string; once?: boolean; crashingAfter?: number }
  | { command: "deliver"; message: string; crashingAfter?: number }
  /** `timer` is a keyword such as `"ping"`. It defaults to the timer that is due first. */
  | { command: "fire"; node: string; timer?: string; crashingAfter?: number }
  /** The node notices that its connection to the node `lost` has closed. */
  | { command: "notice"; node: string; lost: string; crashingAfter?: number }
  /** `to` is the length of the pause in ticks, such as `"300"`. */
  | { command: "pause"; node: string; to: string }
  /** `link` is `"n1->n2"`, or `"n1--n2"` for both directions. */
  | { command: "cut"; link: string }
  /** Without `link`, heals all network links. */
  | { command: "heal"; link?: string }
  /** Breaks a connection, such as `"n1--n2"`. */
  | { command: "break"; link: string }
  | { command: "partition"; groups: string[][] }
  /** `to` is a percentage such as `"10%"`, or for latency a range such as `"8..12"`. */
  | { command: "set"; setting: "duplication"; to: string }
  | { command: "set"; setting: "loss" | "latency"; to: string; link?: string }
  /** Sets the disk latency of one server or of all. The scenario must have the setting `disk`. */
  | { command: "set"; setting: "disk"; to: string; node?: string };

// The rest of this file is generated from the Rust types:
// UPDATE_TYPES=1 cargo test -p paxos-api --all-features typescript

/** The formats of `export()`. */
export type ExportFormat =
  /** an SVG image of the cluster at one moment */
  | "stage"
  /** an SVG image of the flow of messages */
  | "diagram"
  /** an animated SVG image of the run */
  | "animation"
  /** an SVG image of the cluster at each caption */
  | "strip"
  /** an SVG image with the logs or the votes at each caption */
  | "panels"
  /** an SVG image of the table of logs at one moment */
  | "log"
  /** an SVG image of the flow as a phone shows it */
  | "upright"
  /** a Mermaid sequence diagram for Markdown */
  | "mermaid"
  /** a PlantUML sequence diagram */
  | "plantuml"
  /** a ShiViz log with vector clocks */
  | "shiviz"
  /** all events as JSON */
  | "json"
  /** a TLA+ module of the cluster for TLC (name the file after the module) */
  | "tla"
  /** the TLC configuration for that module (use the same base name) */
  | "tla-cfg";

/** Why a command is not possible now. */
export type RefusalReason =
  | "against-rules" | "already-cut" | "already-held" | "bound-by-lease" | "code-refused"
  | "disks-at-once" | "false-step" | "link-cut" | "message-of-two" | "mid-command"
  | "named-twice" | "needs-setting" | "no-connection" | "no-leader" | "no-proposer"
  | "no-such-message" | "no-such-node" | "no-such-timer" | "no-timer" | "node-down"
  | "node-up" | "not-asked" | "not-cut" | "not-held" | "not-next"
  | "nothing-cut" | "nothing-to-alter" | "nothing-to-notice" | "on-connection" | "paused"
  | "refused" | "self-link" | "text-full" | "too-many-branches" | "too-many-commands"
  | "too-many-events" | "too-many-messages";

/** A possible answer to a question. */
export interface Answer {
  text: Translated;
  /** The thing on the stage that stands for the answer. */
  target: AnswerTarget | null;
  holds: boolean;
  /** What is true when the answer is judged. */
  reason: Translated;
  /** The mistake that would make the answer right. */
  mistake: string | null;
}

export type AnswerTarget =
  | { kind: "value", value: string }
  | { kind: "node", node: string }
  | { kind: "message", message: string };

/** A vote and the acceptor that cast it. */
export interface CastVoteView {
  acceptor: string;
  slot: number | null;
  ballot: string;
  value: string;
}

/**
 * One server's content of a slot.
 * - `snapshot`: a snapshot has replaced the entry.
 * - `vote`: a vote or a transaction on disk. `applied` is true once the server has applied it.
 * - `late`: a transaction that the disk has not written yet.
 * - `gone`: the entry was truncated, lost with the disk, or never written because of a mistake.
 *
 * For a transaction, `ballot` is the epoch and its primary, and `counter` numbers it within the epoch, from 1.
 */
export type CellView =
  | { kind: "empty" }
  | { kind: "snapshot" }
  | { kind: "vote", ballot: string, counter: number | null, entry: EntryView, applied: boolean }
  | { kind: "late", ballot: string, counter: number | null, entry: EntryView, applied: boolean }
  | { kind: "gone", ballot: string, counter: number | null, entry: EntryView };

/**
 * A chosen value. Under atomic broadcast, this is a delivered transaction: `ballot` is its epoch and primary, and
 * `voters` are the servers that ever had it on disk.
 */
export interface ChosenView {
  slot: number | null;
  ballot: string;
  /** In a log, the operation is followed by the client and its sequence number: `"x=1 #c1.2"`. */
  value: string;
  voters: Array<string>;
}

/** A client of a replicated log. */
export interface ClientView {
  /** The number of requests that the client has made. */
  asked: number;
  /** The request that has no reply yet. */
  waitsFor: { sequence: number, operation: string } | null;
  /** The server that the client sends requests to, or null while the client is down. */
  server: string | null;
}

/** An entry that a server applied, or confirmed to a client, in the slot `place`. */
export interface DeliveryView {
  server: string;
  place: number;
  zxid: string | null;
  value: string;
}

/** A difference between a run and its comparison run. */
export interface DifferenceView {
  tick: number;
  /**
   * - `command`: the applied commands differ at index `number`, counted from 0 without no-ops.
   * - `lost`: one run has lost a command that the other run has applied.
   * - `unanswered`: in one run, a client still waits for an answer that it has in the other run.
   * - `event`: the first events that differ. Null means that the run has no more events.
   * - `leader`: different servers won election `number`, counted from 0.
   * - `elections`: one run has elected a leader at least two more times than the other.
   * - `reply`: a client got different answers to the same request.
   * - `delay`: a client got the same answer at ticks that are more than a timeout apart.
   *
   * `inBeside` is true if the loss or the wait is in the comparison run.
   */
  what:
    | { kind: "command", number: number, here: DoneView, beside: DoneView }
    | { kind: "lost", inBeside: boolean, entry: EntryView, doneSlot: number, lostSlot: number }
    | { kind: "unanswered", inBeside: boolean, client: string, entry: EntryView, doneSlot: number }
    | { kind: "event", here: RunEvent | null, beside: RunEvent | null }
    | { kind: "leader", number: number, here: ElectedLeaderView, beside: ElectedLeaderView }
    | { kind: "elections", here: number, beside: number }
    | { kind: "reply", client: string, entry: EntryView, here: string | null, beside: string | null }
    | { kind: "delay", client: string, entry: EntryView, here: number, beside: number };
}

/** An applied log entry and its slot. */
export interface DoneView {
  slot: number;
  entry: EntryView;
}

/** The winner of an election. */
export interface ElectedLeaderView {
  server: string;
  /** The last chosen command, if the server won without having it on disk. */
  lacked: DoneView | null;
}

/** A vote in a Zab election: the candidate, and how recent its history is. */
export interface ElectionVoteView {
  leader: string;
  epoch: number;
  /** An epoch and a counter, such as `"2:1"`. */
  zxid: string;
}

/** A log entry: a no-op that fills a gap, or a client's command. In the log of a user's code, `client` is empty. */
export type EntryView = { kind: "no-op" } | { kind: "command", client: string, sequence: number, operation: string };

/** The epochs on a server's disk. */
export interface EpochsView {
  /** `acceptedEpoch`: the server ignores lower epochs. */
  accepted: number;
  /** `currentEpoch`: the epoch that the server's history belongs to. */
  current: number;
  /** The zxid of the last transaction, or `"0:0"` if there is none. */
  last: string;
}

/** The state of an exercise at the cursor. */
export interface Exercise {
  line: number;
  text: Translated;
  /** Whether the cursor has reached the `ask` line. Earlier moves are refused. */
  started: boolean;
  goals: Array<Goal>;
  /** The learner's commands in the current branch. */
  moves: Array<string>;
  /** The number of moves that are enough, or null for `moves none`. */
  movesAllowed: number | null;
  solved: boolean;
  /** Whether a goal failed when its time came. */
  missed: boolean;
}

/** An expectation of the scenario and its result. */
export interface Expectation {
  line: number;
  text: string;
  /** Null until the run reaches this line. */
  held: boolean | null;
  /** Whether the expectation is about the comparison run. */
  beside: boolean;
}

/** An `expect` line of an exercise. */
export interface Goal {
  line: number;
  text: string;
  /** Whether the goal holds and is not waiting for its time. */
  met: boolean;
  /** What is true at the goal's time or, until then, at the cursor. */
  reason: Translated;
}

/** A Zab leader's record of one follower or observer. */
export interface LearnerView {
  node: string;
  progress: "connected" | "informed" | "in-epoch" | "syncing" | "synced" | "up-to-date";
  /** The end of the learner's history, while `progress` is `"in-epoch"`. */
  zxid: string | null;
}

/**
 * A leader's lease is `asked` for and then `held`. A server that has `granted` a lease to the leader of `ballot`
 * makes no promise to other nodes. `ballot` is null if a restart erased it.
 */
export type LeaseView = { kind: "held" } | { kind: "asked" } | { kind: "granted", ballot: string | null };

/** The servers' logs. For a long log, only the last slots are listed. */
export interface LogView {
  /** The first listed slot. */
  from: number;
  slots: Array<SlotView>;
}

/** A message in flight. */
export interface MessageView {
  name: string;
  from: string;
  to: string;
  kind: MessageKind;
  /**
   * The ballot, or the epoch and its leader. Requests and replies have the sequence number and the client
   * (`"3.c1"`). Election notifications have the round and the candidate.
   */
  ballot: string;
  /** The log slot, or the counter of the zxid, if the message has one. */
  slot: number | null;
  /** The value carried. For a promise, this is the value of the reported vote. */
  value: string | null;
  sentTick: number;
  dueTick: number;
  held: boolean;
  copy: boolean;
  /** Why the message cannot be delivered now. */
  undeliverable: "link-cut" | "receiver-down" | "not-next" | null;
}

/** A node or a client. */
export interface NodeView {
  id: string;
  up: boolean;
  /** The promise and the vote that survive a crash. For a log, the votes are in `View.log`. */
  disk: { promised: string | null, accepted: { ballot: string, value: string } | null };
  /** The proposer's phase. This field and the next three are null if the node is down or the protocol has a log. */
  phase: "idle" | "preparing" | "proposing" | "backing-off" | null;
  /** The ballot that the node is leading. */
  leads: string | null;
  /** The value that the node was asked to propose. */
  wants: string | null;
  learned: string | null;
  server: ServerView | null;
  client: AnyClientView | null;
  /** The tick at which the node's next timer fires. */
  timerDueTick: number | null;
  /** With `protocol script`, the state of the code. */
  code?:
    | { 
/**
 * `node.memory` as JSON, in which `undefined` may stand for a value. Null while the node is down.
 */
memory: string | null, 
/**
 * `node.disk`, in the same form.
 */
disk: string, 
/**
 * The latest term that the node has led since it started.
 */
term: number | null };
}

/**
 * The evidence that a property is violated.
 * - `two-chosen`, `never-asked`, `two-values`: the votes show two chosen values, a chosen value that no client
 *   requested, or two values in one ballot.
 * - `unsafe`: the first vote was unsafe. In the ballot `below`, another value is chosen, or the `undecided`
 *   acceptors could still choose one.
 * - `not-chosen`: the node learned a value that is not chosen.
 * - `never-broadcast`: a delivered transaction was never broadcast.
 * - `reordered`, `diverged`: two deliveries differ in one slot. In `reordered`, one server also delivered the
 *   other's transaction in another slot.
 * - `without-predecessor`: a transaction was delivered without the one that its primary broadcast just before.
 * - `epochs-reversed`: the second delivery has a lower epoch than the first.
 * - `not-delivered`: a primary broadcast without having delivered `missed`, from an earlier epoch.
 * - `two-primaries`: an epoch was established twice.
 * - `no-quorum`: only the servers in `loggedBy` ever had the delivered transaction on disk.
 * - `done-twice`: a request was applied twice.
 * - `overwritten`: another entry replaced one that was confirmed to a client.
 * - `forgotten`: a later primary's history ends before an entry that was confirmed to a client.
 * - `lost`: `leader` and a quorum lack a confirmed entry. `leader` is null if no server has the entry, or if none
 *   applied it after its client had sent it.
 * - `skipped`: a server applied an entry without the previous slot.
 * - `stale`: a read returned an outdated value. It saw `place` slots, and began when `toldCount` were acknowledged.
 * - `two-states`: two servers reached different states after applying the log up to `place`.
 * - `out-of-order`: the second request was sent before the first, or is the same request.
 * - `older`, `late-event`: a client saw the zxid `before`, and then an older state or an earlier change.
 * - `torn`: a multi was applied only in part.
 * - `outlives`: a session ended and left some of its state behind.
 * - `two-leaders`: two elections were won in one term.
 * - `incomplete-leader`: `leader` won `term` without an entry that was committed earlier.
 * - `two-applied`: two servers applied different entries in one slot.
 * - `logs-differ`: two logs have an entry of the same slot and term, but differ up to that entry.
 * - `two-decided`, `never-requested`: a script decided two values in one slot, or a value that nobody requested.
 * - `refused`: a script broke its contract. `line` counts from the line after `code`, and is 0 if it is unknown.
 */
export type ProofView =
  | { kind: "two-chosen" }
  | { kind: "never-asked" }
  | { kind: "two-values" }
  | { kind: "unsafe", below: string, undecided: Array<string> }
  | { kind: "not-chosen", node: string, slot: number | null, value: string }
  | { kind: "never-broadcast", delivery: DeliveryView }
  | { kind: "reordered", deliveries: [DeliveryView, DeliveryView] }
  | { kind: "diverged", deliveries: [DeliveryView, DeliveryView] }
  | { kind: "without-predecessor", delivery: DeliveryView, missed: TransactionView }
  | { kind: "epochs-reversed", deliveries: [DeliveryView, DeliveryView] }
  | { kind: "not-delivered", primary: string, broadcast: TransactionView, deliveredCount: number, missed: DeliveryView }
  | { kind: "two-primaries", epoch: number, primaries: [string, string] }
  | { kind: "no-quorum", delivery: DeliveryView, loggedBy: Array<string> }
  | { kind: "done-twice", deliveries: [DeliveryView, DeliveryView] }
  | { kind: "overwritten", answered: DeliveryView, delivery: DeliveryView }
  | { kind: "forgotten", answered: DeliveryView, primary: string, epoch: number, historyCount: number }
  | { kind: "lost", answered: DeliveryView, leader: string | null }
  | { kind: "skipped", delivery: DeliveryView }
  | { kind: "stale", server: string, value: string, place: number, toldCount: number }
  | { kind: "two-states", servers: [string, string], place: number }
  | { kind: "out-of-order", deliveries: [DeliveryView, DeliveryView] }
  | { kind: "older", client: string, shown: string, before: string }
  | { kind: "late-event", client: string, change: string, before: string }
  | { kind: "torn", delivery: DeliveryView }
  | { kind: "outlives", delivery: DeliveryView }
  | { kind: "two-leaders", term: number, leaders: [string, string] }
  | { kind: "incomplete-leader", leader: string, term: number, slot: number, value: string }
  | { kind: "two-applied", slot: number, servers: [string, string], values: [string, string] }
  | { kind: "logs-differ", slot: number, term: number, servers: [string, string] }
  | { kind: "two-decided", slot: number, servers: [string, string], values: [string, string] }
  | { kind: "never-requested", slot: number, server: string, value: string }
  | { kind: "refused", server: string, rule: string, line: number, message: string };

/** A safety property and whether it holds at the cursor. */
export interface PropertyView {
  name: PropertyName;
  holds: boolean;
  /** The votes that prove the violation, if any. For `learned-chosen`, these are the votes for the learned value. */
  votes: Array<CastVoteView>;
  /** The rest of the evidence, or null if the property holds. */
  proof: ProofView | null;
}

/** An `ask` line and its judged answers. */
export interface Question {
  /** The number to pass to `answer()`, from 0. */
  number: number;
  line: number;
  text: Translated;
  askedAt: string;
  decidedAt: string;
  answers: Array<Answer>;
  /** The index of the right answer, or null unless exactly one is right. */
  right: number | null;
  /** The index of the learner's answer. */
  picked: number | null;
}

/** One event of a run. Nodes, moments, messages and commands are strings in scenario syntax. */
export interface RunEvent {
  /** The moment right after the event. */
  moment: string;
  kind:
    | "proposed" | "delivered" | "lost" | "duplicated" | "altered"
    | "held" | "released" | "fired" | "noticed" | "broken"
    | "paused" | "woke" | "cued" | "crashed" | "restarted"
    | "wiped" | "rewired" | "set" | "impossible";
  node: string | null;
  message: string | null;
  /** The proposed value, the cause of a loss, the copy, the timer or the command, depending on `kind`. */
  detail: string | null;
  /** Whether a command caused the event. */
  commanded: boolean;
  /** The messages sent during the event. */
  sent: Array<string>;
  /** The messages sent on a closed connection before the sender noticed. They never arrive. */
  vanished: Array<string>;
  newlyChosen: Array<{ slot: number | null, ballot: string, value: string }>;
  newlyBroken: Array<PropertyName>;
}

/** A server of a replicated log. Slots start at 0. */
export interface ServerView {
  /** Null while the server is down. */
  role: RoleView | null;
  /** The ballot, or the epoch and its leader (`"2.n3"`), that the server follows or leads. */
  leader: string | null;
  /** The first slot of the log on disk. Earlier slots are in a snapshot. */
  first: number;
  /** The slot after the last vote or transaction on disk. */
  end: number;
  /** The server has applied all slots below this one. While it is down, this is the end of its snapshot. */
  commit: number;
  /** The state after the applied commands. A data tree lists the data of its first 1,000 nodes by path. */
  store: Array<{ key: string, value: string }>;
  epochs: EpochsView | null;
  /**
   * The term on disk, if the protocol has terms. A ballot such as `"2.n3"` then names a term and its candidate or
   * leader, and the node's `promised` is its vote in this term.
   */
  term?: number;
  /** If the membership can change, each known set of voters and the slot from which it applies. */
  voters: Array<{ from: number, voters: Array<string> }>;
  /** With the setting `lease`, the lease that the server holds, has requested or has granted. */
  lease: LeaseView | null;
}

/** A position in the log. */
export interface SlotView {
  slot: number;
  /** The entry that is chosen or delivered in this slot. */
  chosen: EntryView | null;
  /** Each server's content of this slot, starting with n1. */
  servers: Array<CellView>;
}

/** A transaction that a primary broadcast. */
export interface TransactionView {
  zxid: string | null;
  value: string;
}

/** A text in English and Chinese. A missing translation falls back to the other language. */
export interface Translated {
  en: string;
  zh: string;
}

/** The state at the cursor. Fields that do not apply to the run's protocol are null or empty. */
export interface View {
  moment: string;
  tick: number;
  /** The number of events before the cursor. */
  position: number;
  /** The number of events simulated so far. */
  eventCount: number;
  /** The latest moment simulated so far. */
  frontier: string;
  /** The tick of the next scheduled event. */
  nextTick: number | null;
  protocol: ProtocolName;
  /** All nodes in numerical order, followed by all clients. */
  nodes: Array<NodeView>;
  /** The messages in flight, in the order in which they were sent. */
  messages: Array<MessageView>;
  /** The one-way network links that are cut, such as `"n1->n2"`. */
  cuts: Array<string>;
  /** The connections that are open at both ends, such as `"n1--n2"`. */
  connections: Array<string>;
  log: LogView | null;
  /** The chosen values, judged by every vote ever cast. For a log, only the last slots are listed. */
  chosen: Array<ChosenView>;
  properties: Array<PropertyView>;
  /** The enabled mistakes, such as `"no-raise"`. */
  variants: Array<string>;
  /** The numbers of acceptors that must promise and vote. */
  quorums: { promises: number, votes: number };
  network: { loss: string, duplication: string, latency: string };
  /** The current caption. `runChanged` means that an earlier command may have made the caption untrue. */
  caption: { en: string, zh: string, runChanged: boolean } | null;
  /** The index of the current branch, starting at 0. */
  branch: number;
  branchCount: number;
  seed: string;
  /** A hash of the state in 16 hexadecimal digits. It is the same on every machine. */
  digest: string;
  /** The comparison run after all events of the same tick, if the scenario has the setting `beside`. */
  beside: View | null;
  /** The first difference from the comparison run, if the runs have diverged by now. */
  difference: DifferenceView | null;
  /** Like `difference`, but with up to one entry each for leaders, the log and replies, earliest first. */
  differences?: Array<DifferenceView>;
}

/** A ZooKeeper client. */
export interface ZooKeeperClientView {
  session: string | null;
  /** The last lines of the client's console. */
  console: Array<string>;
  /** The number of requests that the client has made. */
  asked: number;
  /** The request that has no reply yet. */
  waitsFor: { sequence: number, operation: string } | null;
  /** The server that the client sends requests to, or null while the client is down. */
  server: string | null;
}

/**
 * A server's role. A `candidate` lists the servers that have promised. A `leader` counts the commands that are
 * `waiting` for a slot. A `pre-candidate` lists the servers that would vote for it.
 * Zab has its own roles. `observes` is true for a server that never votes.
 * - `looking`: the server is in an election. The servers in `agreeing` cast the same vote.
 * - `learning`: the server follows or observes a leader. `epoch` is null until the leader announces it.
 * - `leading`: `ballot` is the epoch and the leader, and `withIt` lists the supporters in this stage, including
 *   the leader. `outstanding` counts the uncommitted transactions.
 */
export type RoleView =
  | { kind: "follower" }
  | { kind: "candidate", ballot: string, promises: Array<string> }
  | { kind: "leader", ballot: string, waiting: number }
  | { kind: "pre-candidate", ballot: string, promises: Array<string> }
  | { kind: "looking", round: number, vote: ElectionVoteView, agreeing: Array<string>, observes: boolean }
  | { kind: "learning", leader: string, epoch: number | null, progress: "discovery" | "synchronization" | "synchronized" | "up-to-date", observes: boolean }
  | { kind: "leading", ballot: string | null, stage: "discovery" | "synchronization" | "broadcast", withIt: Array<string>, learners: Array<LearnerView>, outstanding: number };

type AnyClientView = ClientView | ZooKeeperClientView;

type ProtocolName = "multipaxos" | "raft" | "script" | "synod" | "zab" | "zookeeper";

type MessageKind =
  | "accept" | "accepted" | "ack" | "ackepoch" | "alive"
  | "append" | "appended" | "chosen" | "commit" | "connect"
  | "connected" | "deny" | "diff" | "event" | "fetch"
  | "followerinfo" | "granted" | "heartbeat" | "inform" | "install"
  | "leaderinfo" | "message" | "newleader" | "notification" | "outdated"
  | "ping" | "prepare" | "prevote" | "promise" | "proposal"
  | "refuse" | "reject" | "reply" | "request" | "requestprevote"
  | "requestvote" | "revalidate" | "snap" | "sync" | "timeoutnow"
  | "trunc" | "uptodate" | "vote";

type PropertyName =
  | "agreement" | "answered-kept" | "contract" | "delivery-agreement" | "done-once"
  | "election-safety" | "equal-states" | "event-first" | "fresh-reads" | "global-primary-order"
  | "integrity" | "leader-completeness" | "learned-chosen" | "local-primary-order" | "log-matching"
  | "multi-whole" | "never-older" | "nothing-outlives" | "nothing-skipped" | "one-leader"
  | "one-primary" | "one-value-per-ballot" | "primary-integrity" | "quorum-logged" | "session-order"
  | "state-machine-safety" | "total-order" | "validity" | "votes-safe";

type NodeCommand = "crash" | "isolate" | "restart" | "wipe";
type MessageCommand = "alter" | "drop" | "duplicate" | "hold" | "release";

// Keeps the types without `export` private.
export {};
