/** The headers of a bulk call: those that all its messages share. */

import type { Message } from "../tasks/message";

/** @internal */
export function sharedHeaders(messages: Message[]): Record<string, string> {
  const isShared = ([name, value]: [string, string]) => messages.every((message) => message.headers[name] === value);
  return Object.fromEntries(Object.entries(messages[0]!.headers).filter(isShared));
}
