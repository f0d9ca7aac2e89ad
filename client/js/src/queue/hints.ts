/** Passes on what a node says about the messages that a request has not reached. Results keep their fields. */

import type { Schemas } from "../common/api";
import type { Logger } from "../common/log";

const KNOWN_MAX = 10_000;
const LEAVE_SUBSCRIPTIONS = "To leave them out on purpose, call topic.status() first, which lists them.";
const knownSubscriptions = new WeakMap<Logger, Set<string>>();

interface Addressed {
  topic?: string;
  subscription?: string | null;
}

interface Hints {
  elsewhere?: Schemas["Elsewhere"];
  warning?: string;
}

/** The program has listed or addressed these subscriptions, so it needs no hint about them. */
export function noteSubscriptions(log: Logger, topic: string, subscriptions: readonly string[]): void {
  const known = knownSubscriptions.get(log) ?? new Set();
  knownSubscriptions.set(log, known);
  if (known.size >= KNOWN_MAX) known.clear();
  for (const subscription of subscriptions) known.add(JSON.stringify([topic, subscription]));
}

function namesOnlySubscriptions(elsewhere: Schemas["Elsewhere"]): boolean {
  const { subscriptions, dead_letter_topic, source_topics, withheld } = elsewhere;
  return !dead_letter_topic && !source_topics?.length && !withheld && Boolean(subscriptions?.length);
}

function isKnown(log: Logger, topic: string, elsewhere: Schemas["Elsewhere"]): boolean {
  if (!namesOnlySubscriptions(elsewhere)) return false;
  return elsewhere.subscriptions!.every((name) => knownSubscriptions.get(log)?.has(JSON.stringify([topic, name])));
}

/** A program may know of the other queues and call in a loop, so each hint about them is logged once. */
export function logHints(
  log: Logger,
  operation: string,
  request: Addressed,
  response: Hints,
  { warnsOnce = false } = {},
): void {
  const { topic = "", subscription } = request;
  const { elsewhere, warning } = response;
  if (subscription) noteSubscriptions(log, topic, [subscription]);
  if (elsewhere && !isKnown(log, topic, elsewhere)) {
    const subject = elsewhere.moved_ids ? elsewhere.dead_letter_topic : elsewhere.detail; // that detail names each job
    const advice = namesOnlySubscriptions(elsewhere) ? ` ${LEAVE_SUBSCRIPTIONS}` : "";
    log.warnOnce(`${operation}(): ${elsewhere.detail}${advice}`, `${operation}(): ${subject}`);
  }
  if (!warning) return;
  // A cancel is about one job, and a program may cancel thousands.
  if (warnsOnce || operation === "cancel") log.warnOnce(`${operation}(): ${warning}`);
  else log.warn(`${operation}(): ${warning}`);
}
