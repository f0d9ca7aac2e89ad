/** The headers of a bulk call: those that all its messages share. */

import type { Logger } from "../common/log";
import type { Message } from "../tasks/message";

/** The client reads these in every job, so a read is no mistake of the program. */
const READ_BY_CLIENT = ["traceparent", "parent-id", "cleanup-of", "cleanup-cause", "dead-topic"];

/** @internal Until `stopWatching`, it warns when a hook asks for a header that was left out, such as the tenant. */
export function sharedHeaders(messages: Message[], log: Logger): Record<string, string> {
  const { topic, headers } = messages[0]!;
  const isShared = ([name, value]: [string, string]) => messages.every((message) => message.headers[name] === value);
  const shared = Object.fromEntries(Object.entries(headers).filter(isShared));
  const unshared = new Set(messages.flatMap((message) => Object.keys(message.headers)));
  for (const name of [...Object.keys(shared), ...READ_BY_CLIENT]) unshared.delete(name);
  if (unshared.size === 0) return shared;

  const warnIfUnshared = (name: string | symbol) => {
    if (typeof name !== "string" || !unshared.has(name) || !log.isFirst("unshared header", `${topic} ${name}`)) return;
    log.warn(
      `${topic}: the messages of a bulk call do not share the header ${JSON.stringify(name)}, so hooks and ` +
        "currentJob() do not get it. Read `headers` of each message in the function.",
    );
  };
  // Only reads of missing names reach the prototype. If the object itself were a proxy, `structuredClone` would throw.
  const watcher = new Proxy(Object.prototype, {
    get(target, name, receiver): unknown {
      warnIfUnshared(name);
      return Reflect.get(target, name, receiver);
    },
    has(target, name) {
      warnIfUnshared(name);
      return Reflect.has(target, name);
    },
  });
  return Object.setPrototypeOf(shared, watcher) as Record<string, string>;
}

/** @internal Makes the headers a plain object again, because strict comparisons include the prototype. */
export function stopWatching(headers: object): void {
  Object.setPrototypeOf(headers, Object.prototype);
}
