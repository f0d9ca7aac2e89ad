// What a durable job waits for, in words.

import { count, duration, moment } from "./parts.js";

const WAITS_NAMED = 5;

export const isOpen = ({ state }) => state === "sleeping" || state === "waiting";

/** The signals that would end a step. */
export const signalsOf = (step) => (step.state === "waiting" && !step.children ? (step.signals ?? [step.name]) : []);

export const errorOfStep = ({ failure }) => failure && `${failure.type}: ${failure.error}`;

/** Why a delayed message is retried; nothing if it has not failed. Celery retries with a new message, which has only a counter. */
export function retryErrorOf({ error, message }) {
  const { task, retries } = message.data?.headers ?? {};
  if (error || !task || !(retries > 0)) return error;
  return `This is Celery's retry ${retries}. Its message has no error; see the worker's log.`;
}

/** What becomes of a job that waits for a worker whose code fits it. */
export function fateOf({ until_ms }, nowMs) {
  if (until_ms == null) return "It waits without a limit, because its failure would undo or lose work.";
  return `Without a deploy, it fails in ${duration(Math.max(until_ms - nowMs, 0))}, at ${moment(until_ms)}.`;
}

export const anyOf = (names) => new Intl.ListFormat("en", { type: "disjunction" }).format(names.map((name) => `“${name}”`));

export const childCount = (number) => `${count(number)} ${number === 1 ? "child" : "children"}`;

function waitOf(step, nowMs) {
  const left = duration(step.until_ms - nowMs);
  if (step.children) return `waits for the ${childCount(step.children.count)} of the step “${step.name}”`;
  if (step.failure) return `retries the step “${step.name}” in ${left}, after attempt ${step.failed_attempts} failed`;
  if (step.state === "sleeping") return `sleeps in the step “${step.name}”, and continues in ${left}`;
  const signals = signalsOf(step);
  return `waits for ${signals.length > 1 ? "one of the signals" : "the signal"} ${anyOf(signals)}${step.until_ms ? `, for at most ${left}` : ""}`;
}

/** Sentences about the steps that a delayed job waits in; empty if it is delayed for another reason. */
export function waitsOf(steps = [], nowMs) {
  const open = steps.filter((step) => isOpen(step) && (step.children || !step.until_ms || step.until_ms > nowMs));
  const sentences = open.slice(-WAITS_NAMED).map((step) => `It ${waitOf(step, nowMs)}.`);
  if (open.length > WAITS_NAMED) sentences.push(`Its history shows all ${count(open.length)} calls that it awaits.`);
  return sentences.join(" ");
}

/** A sentence about a signal that an open wait misses, because only one of the two is numbered. */
export function missedSignalOf({ steps = [], signals = [] } = {}) {
  const waits = steps.filter(({ state, children, failure }) => ["waiting", "received", "timed_out"].includes(state) && !children && !failure);
  const awaited = new Set(waits.flatMap((wait) => wait.signals ?? [wait.name]));
  const unread = new Set(signals.map(({ name }) => name).filter((name) => !awaited.has(name)));
  for (const wait of waits.filter(isOpen)) {
    const queue = /^(.+) \(receive \d+\)$/s.exec(wait.name)?.[1];
    if (unread.has(queue)) return `The signal “${queue}” is unread: it was sent with signal(), but receive() gets only the numbered signals of send().`;
    const name = signalsOf(wait).find((signal) => unread.has(`${signal} #1`));
    if (name) return `The signal “${name} #1” is unread: it was sent with send(), but this wait gets only that of signal().`;
  }
  return undefined;
}
