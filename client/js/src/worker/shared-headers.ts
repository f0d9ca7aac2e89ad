/** The headers of a bulk call: those that all its messages share. */

import type { Logger } from "../common/log";
import type { Message } from "../tasks/message";

/** The headers that Simpul and tracing libraries set. */
const BUILT_IN = /^(trace(parent|state)|baggage|schedule(d-ms)?|batch|(batch|cleanup|dead|parent|sentry|simpul)-.*)$/;

/** The headers of each call that warns when the program reads them. */
const watched = new WeakMap<Message, Message["headers"]>();

/** @internal */
export function sharedHeaders(messages: Message[]): Record<string, string> {
  const isShared = ([name, value]: [string, string]) => messages.every((message) => message.headers[name] === value);
  return Object.fromEntries(Object.entries(messages[0]!.headers).filter(isShared));
}

/**
 * @internal Warns when the program reads the headers of a bulk call, and gets none of those that it has set.
 *
 * They must stay a plain object for comparisons and serializers, so it is unknown which name the program looks up. If
 * the messages share any of the program's headers, it may be that one.
 */
export function warnIfNoneIsShared(call: Message, messages: Message[], log: Logger): void {
  const { topic, headers } = call;
  const allNames = new Set(messages.flatMap((message) => Object.keys(message.headers)));
  const names = [...allNames].filter((name) => !BUILT_IN.test(name)).sort();
  if (names.length === 0 || names.some((name) => Object.hasOwn(headers, name))) return;

  const get = () => {
    const current = watched.get(call);
    if (current === headers && log.isFirst("unshared header", topic)) {
      const quoted = names.map((name) => JSON.stringify(name)).join(" or ");
      log.warn(
        `${topic}: the messages of a bulk call do not share the header ${quoted}, so hooks and currentJob() do not ` +
          "get it. Read `headers` of each message in the function, " +
          "and let hooks skip `job.headers` for this topic.",
      );
    }
    return current;
  };
  watched.set(call, headers);
  Object.defineProperty(call, "headers", { get, set: (value: Message["headers"]) => watched.set(call, value) });
}

/** @internal For the client's own reads, which must not cause that warning. */
export function headersOf(job: Message): Message["headers"] {
  return watched.get(job) ?? job.headers;
}
