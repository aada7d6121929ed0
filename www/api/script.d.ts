// Types for the code of a node. For completion in your editor, put this file beside the code, and write:
//
//     /// <reference path="script.d.ts" />
//     /** @type {Paxos.OnMessage} */
//     function onMessage(node, from, message) {}
//
// With the npm package, the first line is `/// <reference types="paxos-playground/script" />`.

declare namespace Paxos {
  /** Runs at the start, and after each crash. */
  type OnStart<N = Node> = (node: N) => void;
  /** A client asks for a value. With `task store`, that is `"x=1"` or `"x?"`. Other tasks have no `request`. */
  type OnRequest<N = Node> = (node: N, value: string, request: Request) => void;
  /** A message arrives from the server with this id. */
  type OnMessage<N = Node, M = Message> = (node: N, from: number, message: M) => void;
  /** A timer fires. */
  type OnTimer<N = Node> = (node: N, name: string) => void;

  /** Holds JSON and `undefined`, up to 16 KB. */
  type Fields = Record<string, any>;

  interface Message extends Fields {
    /** One word of up to 40 letters. */
    type: string;
  }

  /** Names a client's request. It is plain data, so it can be stored and sent. A retry has the same number. */
  interface Request {
    client: string;
    number: number;
  }

  interface Shown {
    role?: string | null;
    term?: number | null;
    log?: readonly unknown[] | null;
    /** The slot of `log[0]`. */
    first?: number | null;
    /** The highest committed slot. */
    commit?: number | null;
  }

  /** Effects happen in order, and a crash can follow any save or send. */
  interface Node<Memory = Fields, Disk = Fields> {
    /** This server's number, from 1. */
    readonly id: number;
    /** Every server's number, including this one's. */
    readonly all: number[];
    /** A crash empties it. */
    memory: Memory;
    /** What was saved. It survives a crash. Its parts are read-only too; `structuredClone` makes a writable copy. */
    readonly disk: Readonly<Disk>;
    /** Writes these fields to the disk, all or none. */
    save(fields: Partial<Disk>): void;
    /** Sends a message, which may be lost, late or repeated. */
    send(to: number, message: Message): void;
    /** Sends to every server, including this one. */
    broadcast(message: Message): void;
    /** Fires once, after one to two timeouts, or a quarter of one if short. */
    setTimer(name: string, length?: "short"): void;
    cancelTimer(name: string): void;
    /** Announces a final decision. A log has one for each slot, and `null` is a no-op there. */
    decide(value: unknown, slot?: number): void;
    /** Announces that this server leads the term. */
    lead(term: number): void;
    /** Answers a client of a store with the value that was read or overwritten, if there was one. */
    reply(request: Request, result?: string | null): void;
    /** Says what to draw, until the next call or crash. */
    show(fields: Shown): void;
    /** Shows a text under Why. */
    note(text: unknown): void;
  }
}

interface Console {
  /** Shows a text under Why, as do the next ten. */
  log(...parts: any[]): void;
  info(...parts: any[]): void;
  warn(...parts: any[]): void;
  error(...parts: any[]): void;
  debug(...parts: any[]): void;
  trace(...parts: any[]): void;
  table(...parts: any[]): void;
  dir(...parts: any[]): void;
  group(...parts: any[]): void;
  groupCollapsed(...parts: any[]): void;
  count(...parts: any[]): void;
  /** Does nothing, like the next five. */
  countReset(label?: string): void;
  time(label?: string): void;
  timeLog(label?: string): void;
  timeEnd(label?: string): void;
  groupEnd(): void;
  clear(): void;
  /** States a property of your own. Test looks for a run that breaks it. */
  assert(holds: unknown, ...message: any[]): void;
}

declare var console: Console;

/** Returns a deep copy that can be changed. */
declare function structuredClone<T>(value: T): { -readonly [Key in keyof T]: T[Key] };
