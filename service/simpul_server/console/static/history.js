// The history of a durable job: its steps, waits, children, failed attempts and cleanups in time order.
//
// An event has a `kind`, and perhaps a `name`, a `state`, `details` and its time `atMs`. That of a `step` may have its `lengthMs`.

import { html, useState } from "./vendor/htm-preact.js";
import { escaped } from "./escapes.js";
import { useLive } from "./live.js";
import { JobLink, Json, Link, Problem, Whole, count, duration, moment, pathOf, plural, preciseDuration } from "./parts.js";
import { CHILDREN_SHOWN, childId, loadChildren, loadCleanups, originOf } from "./relatives.js";
import { Rerun } from "./rerun.js";
import { endOf, spanOfJob, spanOfStep } from "./timeline.js";
import { anyOf, childCount, errorOfStep, isOpen } from "./waits.js";

export const UNFINISHED = ["ready", "delayed", "waiting", "inflight"];
const RELATIVES_EVERY_MS = 5000;
const EVENTS_PER_PAGE = 100;
// Other states are grey.
const TONES = {
  success: ["done", "succeeded", "slept", "received"],
  pending: ["ready", "delayed", "waiting", "running", "sleeping", "retrying", "postponed", "unfinished"],
  failure: ["failed", "dead", "cancelled", "expired", "timed out", "vanished", "result dropped"],
};

function State({ state }) {
  const word = state === "inflight" ? "running" : state.replace("_", " ");
  const tone = Object.keys(TONES).find((name) => TONES[name].includes(word)) ?? "";
  return html`<span class=${`state ${tone}`}>${word}</span>`;
}

const code = (text) => text && html`<code><${Whole}>${text}<//></code>`;
const json = (value) => value != null && html`<${Json} value=${value} />`;

/** Links to the children of one step, those that failed first. `found`: from loadChildren. */
function Children({ step, found }) {
  const { topic, stem, published, failures = [] } = step.children;
  const [shown, setShown] = useState(CHILDREN_SHOWN);
  const failed = new Map(isOpen(step) ? [] : failures.map((failure) => [failure.index, failure]));
  const indexes = [...new Set([...failed.keys(), ...Array(published).keys()])];
  const line = (index) => {
    const id = childId(step.children, index);
    const child = isOpen(step) ? found?.get(id) : (failed.get(index) ?? { state: "done" });
    return html`<div class="child"><${JobLink} topic=${{ topic }} id=${id} />
      ${child && html` <${State} state=${child.state} /> ${child.state !== "done" && code(child.error || child.reason)}`}</div>`;
  };
  return html`${indexes.slice(0, shown).map(line)}
    ${indexes.length > CHILDREN_SHOWN && html`<div class="actions">
      ${indexes.length > shown && html`<button onClick=${() => setShown(shown * 10)}>Show more</button>`}
      <${Link} class="button" to=${pathOf({ topic }, "search", `${stem}-`)}>List with states<//></div>`}`;
}

function describeChildren(step, found) {
  const { topic, published, count: total, failures = [] } = step.children;
  const hasFailed = !isOpen(step) && failures.length > 0;
  const summary = [
    `${childCount(total)} in ${topic}`,
    published < total && `${count(published)} enqueued`,
    hasFailed && `${count(failures.length)} failed`,
  ];
  const details = [
    summary.filter(Boolean).join(", "),
    html`<${Children} step=${step} found=${found} />`,
    !isOpen(step) && html`<details><summary>Results</summary>${json(step.result)}</details>`,
  ];
  return { kind: "Children", state: hasFailed ? "failed" : step.state, details };
}

function describeStep(step, hasEnded) {
  const { state, at_ms, until_ms, failure, failed_attempts } = step;
  const attempts = failed_attempts && plural(failed_attempts, "failed attempt");
  const until = isOpen(step) && !hasEnded && until_ms ? `, until ${moment(until_ms)}` : "";
  if (failure) {
    const next = until && `; the next is due at ${moment(until_ms)}`;
    return { kind: "Step", state: failure.final ? "failed" : "retrying", details: [attempts + next, code(errorOfStep(step))] };
  }
  if (state === "done") return { kind: "Step", state, details: [attempts && `after ${attempts}`, json(step.result)] };
  if (state === "sleeping" || state === "slept") return { kind: "Sleep", state, details: [`for ${duration(until_ms - at_ms)}${until}`] };
  const timeout = until_ms ? `, at most ${duration(until_ms - at_ms)}${until}` : "";
  const awaited = `for the signal ${anyOf(step.signals ?? [step.name])}${timeout}`;
  return { kind: "Wait", state, details: [awaited, step.signal && `received “${step.signal}”`] };
}

function stepEvent(step, hasEnded, children) {
  const described = step.children ? describeChildren(step, children) : describeStep(step, hasEnded);
  const state = hasEnded && isOpen(step) ? "interrupted" : described.state;
  return { ...described, state, name: step.name, atMs: step.at_ms, step };
}

/** A failed attempt of the job or of a step, or a rerun. */
function attemptEvent({ kind, name, attempt, at_ms, error, overcome }) {
  if (kind === "rerun") return { kind: "Job", state: "rerun", atMs: at_ms, details: [name ? `from the step “${name}”` : "from the beginning"] };
  if (kind === "misfit") return { kind: "Run", state: "postponed", atMs: at_ms, isRepeatable: true, details: ["the job does not fit the worker's code", code(error)] };
  const subject = kind === "step" ? { kind: `Attempt ${attempt} of`, name } : { kind: `Attempt ${attempt}` };
  return { ...subject, state: "failed", atMs: at_ms, isRepeatable: true, details: [code(error), overcome && "overcome by a later attempt"] };
}

function storedCleanupEvent({ name, at_ms, released, message }, hasEnded) {
  if (!released && !message) return { kind: "Cleanup", name, state: "dropped", atMs: at_ms, details: ["the job has passed its pivot"] };
  const state = hasEnded && !released ? "not run" : "stored";
  return { kind: "Cleanup", name, state, atMs: at_ms, details: [!hasEnded && "runs if the job fails or is cancelled"] };
}

/** Nodes store nothing about a message that has ended and is not kept. */
function explainGoneCleanup({ id, deadLetterTopic: topic }) {
  const advice = "To see outcomes here, give its task the option “keep” (“keepMs” in TypeScript), or a longer one.";
  if (!topic) return `It has probably succeeded, because there is no dead letter. A cleanup that was cancelled or removed looks the same. ${advice}`;
  return html`It is not kept. If it failed, it was <${Link} to=${pathOf({ topic }, "search", id)}>sent to ${topic}<//>. ${advice}`;
}

/** `message`: from loadCleanups. */
function releasedCleanupEvent({ name, id }, queue, message = { state: "released" }) {
  const event = { kind: "Cleanup job", name, atMs: endOf(message) };
  if (message.state === "gone") return { ...event, state: "ended", details: [explainGoneCleanup(message)] };
  const { state, error, reason, movedId, deadLetterTopic } = message;
  const link = html`<${JobLink} topic=${movedId ? { topic: deadLetterTopic } : queue} id=${movedId ?? id} />`;
  const word = { done: "succeeded", dead: "failed", delayed: error ? "retrying" : "delayed" }[state] ?? state;
  return { ...event, state: word, details: [link, state !== "done" && code(error || reason)] };
}

/** An event without a time stays behind all that precede it in `events`. */
function inTimeOrder(events) {
  let latestMs = 0;
  const placed = events.map((event) => {
    latestMs = Math.max(latestMs, event.atMs ?? 0);
    return { ...event, placeMs: event.atMs ?? latestMs };
  });
  return placed.sort((event, other) => event.placeMs - other.placeMs);
}

function eventsOf(job, queue, children, cleanupMessages) {
  const { steps, signals, cleanups = [] } = job.journal;
  const isMoved = Boolean(job.message.headers?.["dead-reason"]);
  const hasEnded = isMoved || !UNFINISHED.includes(job.state);
  const released = cleanups.filter((cleanup) => cleanup.released).toReversed();
  const end = isMoved ? { state: "dead" } : { state: job.state, atMs: endOf(job) };
  const { toMs } = spanOfJob(job);
  const events = [
    { kind: "Job", state: "published", atMs: Math.round(job.message.ts * 1000) },
    !hasEnded && job.state === "inflight" && { kind: `Attempt ${job.attempts}`, state: "running", atMs: job.delivered_ms },
    ...cleanups.map((cleanup) => storedCleanupEvent(cleanup, hasEnded)),
    ...steps.map((step) => ({ ...stepEvent(step, hasEnded, children), ...spanOfStep(step, signals, toMs) })),
    ...signals.map(({ name, at_ms, data }) => ({ kind: "Signal", name, state: "sent", atMs: at_ms, details: [json(data)] })),
    ...(job.history ?? []).filter(({ kind }) => kind !== "signal").map(attemptEvent),
    hasEnded && { kind: "Job", ...end },
    ...released.map((cleanup) => releasedCleanupEvent(cleanup, queue, cleanupMessages?.get(cleanup.id))),
  ];
  return inTimeOrder(events.filter(Boolean));
}

function Event({ event: { kind, name, state, atMs, lengthMs, details = [] }, action }) {
  return html`<li>
    <${State} state=${state} />
    <span class="subject">${kind} ${name && html`<strong><${Whole}>${name}<//></strong>`}</span>
    <span class="length" title="Duration">${lengthMs !== undefined && preciseDuration(lengthMs)}</span>
    <time>${atMs && moment(atMs)}</time>
    <div class="details">${details.filter(Boolean).map((detail) => html`<div>${escaped(detail)}</div>`)}</div>
    ${action && html`<div class="action">${action}</div>`}
  </li>`;
}

function Pager({ page, lastPage, total, onPage }) {
  const button = (label, target) => html`<button disabled=${target === page || target < 0 || target > lastPage} onClick=${() => onPage(target)}>${label}</button>`;
  const first = page * EVENTS_PER_PAGE;
  return html`<nav class="pager" aria-label="Pages of the history">
    ${button("First", 0)}${button("Previous", page - 1)}${button("Next", page + 1)}${button("Last", lastPage)}
    <span aria-live="polite">${count(first + 1)} to ${count(Math.min(first + EVENTS_PER_PAGE, total))} of ${plural(total, "event")}</span>
  </nav>`;
}

export function History({ about, job, onDone }) {
  const queue = originOf(about, job);
  const children = useLive(() => loadChildren(job.journal.steps), [], RELATIVES_EVERY_MS, job.state);
  const cleanups = useLive(() => loadCleanups(queue, job.journal.cleanups ?? []), [], RELATIVES_EVERY_MS, job.state);
  const events = eventsOf(job, queue, children.value, cleanups.value);
  const [chosenPage, setPage] = useState(0);
  const lastPage = Math.ceil(events.length / EVENTS_PER_PAGE) - 1;
  const page = Math.min(chosenPage, lastPage); // a rerun shortens the history
  const shown = events.slice(page * EVENTS_PER_PAGE, (page + 1) * EVENTS_PER_PAGE);
  const keyOf = ({ kind, name, isRepeatable }, position) => (name && !isRepeatable ? `${kind} ${name}` : position);
  const actionOf = ({ step }) => step && html`<${Rerun} about=${about} id=${job.id} step=${step} onDone=${onDone} />`;
  return html`<div><${Problem} error=${children.error ?? cleanups.error} />
    ${lastPage > 0 && html`<${Pager} page=${page} lastPage=${lastPage} total=${events.length} onPage=${setPage} />`}
    <ol class="history">${shown.map((event, position) => html`<${Event} key=${keyOf(event, position)} event=${event} action=${actionOf(event)} />`)}</ol></div>`;
}
