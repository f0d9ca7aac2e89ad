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
  /** What hooks and `currentJob()` see. */
  readonly headers: Headers;
  /** The header that a hook has asked for, and in which the messages differ. */
  mixedName: string | undefined;
  /** True from the start of the first hook until the function begins. */
  private isGuarded = false;

  constructor(private readonly messages: Message[]) {
    const isShared = ([name, value]: [string, string]) => messages.every(({ headers }) => headers[name] === value);
    const shared = Object.fromEntries(Object.entries(messages[0]!.headers).filter(isShared));
    const isMixed = messages.some(({ headers }) => Object.keys(headers).length > Object.keys(shared).length);
    this.headers = isMixed ? this.guarded(shared) : shared;
    if (isMixed) guards.set(this.headers, this);
  }

  /** Runs the hooks, which must call `begin` just before the function. */
  async guard<Result>(runHooks: (begin: () => void) => Promise<Result>): Promise<Result> {
    this.isGuarded = true;
    try {
      return await runHooks(() => {
        this.isGuarded = false;
        this.requireUnmixed(); // a hook may have caught the error
      });
    } finally {
      this.isGuarded = false;
    }
  }

  private requireUnmixed(): void {
    if (this.mixedName === undefined) return;
    throw new Retry(`its messages differ in the header "${this.mixedName}", so they are handled in separate calls`);
  }

  private guarded(shared: Headers): Headers {
    const check = (name: string | symbol) => {
      if (!this.isGuarded || typeof name !== "string" || name in shared || TRACING_HEADER.test(name)) return;
      if (this.messages.some(({ headers }) => name in headers)) this.mixedName ??= name;
      this.requireUnmixed();
    };
    return new Proxy(shared, {
      get(target, name) {
        check(name);
        return Reflect.get(target, name) as unknown;
      },
      has(target, name) {
        check(name);
        return Reflect.has(target, name);
      },
      getOwnPropertyDescriptor(target, name) {
        check(name);
        return Reflect.getOwnPropertyDescriptor(target, name);
      },
    });
  }
}
