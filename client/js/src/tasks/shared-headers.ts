/**
 * The headers of a bulk call: those that all its messages share. `shared_headers.py` has the same rules.
 *
 * A hook that reads a tenant from a header must not take a list of two tenants for nobody's. So if it asks for a header
 * in which the messages differ, the call ends before its function starts, and they are grouped by that header.
 */

import { Retry } from "../common/errors";
import type { Message } from "./message";

type Headers = Record<string, string>;

/** @internal Such a header differs for every message, and only serves logs and traces. */
export const TRACING_HEADER = /trace|baggage|b3\b|datadog|newrelic|(request|correlation|causation|span)[-_.]?id/i;

const guards = new WeakMap<object, SharedHeaders>();

/** @internal Undefined unless these are the headers of a bulk call whose messages differ in others. */
export function guardOf(headers: Headers): SharedHeaders | undefined {
  return guards.get(headers);
}

/** @internal */
export class SharedHeaders {
  /** While the hooks start, it also has a getter for each header in which the messages differ. */
  readonly headers: Headers;
  /** The header that a hook has asked for, and in which the messages differ. */
  mixedName: string | undefined;
  private readonly mixedNames: ReadonlySet<string>;

  constructor(messages: Message[]) {
    const isShared = ([name, value]: [string, string]) => messages.every(({ headers }) => headers[name] === value);
    this.headers = Object.fromEntries(Object.entries(messages[0]!.headers).filter(isShared));
    const names = new Set(messages.flatMap(({ headers }) => Object.keys(headers)));
    this.mixedNames = new Set(
      [...names].filter((name) => !Object.hasOwn(this.headers, name) && !TRACING_HEADER.test(name)),
    );
    if (this.mixedNames.size > 0) guards.set(this.headers, this);
  }

  /** Runs the hooks, which must call `begin` just before the function. */
  async guard<Result>(runHooks: (begin: () => void) => Promise<Result>): Promise<Result> {
    for (const name of this.mixedNames) this.addGetter(name);
    try {
      return await runHooks(() => {
        this.removeGetters();
        this.requireUnmixed(); // a hook may have caught the error
      });
    } finally {
      this.removeGetters();
    }
  }

  private requireUnmixed(): void {
    if (this.mixedName === undefined) return;
    throw new Retry(`its messages differ in the header "${this.mixedName}", so they are handled in separate calls`);
  }

  /** The getter is not enumerable, so copies and comparisons of the headers do not call it. */
  private addGetter(name: string): void {
    const get = () => {
      this.mixedName ??= name;
      this.requireUnmixed();
    };
    const set = (value: string) => {
      Object.defineProperty(this.headers, name, { value, writable: true, enumerable: true });
    };
    Object.defineProperty(this.headers, name, { get, set, configurable: true });
  }

  private removeGetters(): void {
    const kept = new Set(Object.keys(this.headers));
    for (const name of this.mixedNames) if (!kept.has(name)) delete this.headers[name];
  }
}
