// A bar for each step, sleep and wait of a durable job, on one time axis.

import { html } from "./vendor/htm-preact.js";
import { escaped } from "./escapes.js";
import { unstoredFailedStepOf } from "./failed-step.js";
import { UNITS, preciseDuration } from "./parts.js";
import { isOpen } from "./waits.js";

const TICKS_MAX = 4;
const [SECOND, MINUTE, HOUR, DAY] = [1000, 60_000, 3_600_000, 86_400_000];
const TICK_INTERVALS_MS = [
  ...[1, 2, 5, 10, 20, 50, 100, 200, 500],
  ...[SECOND, MINUTE].flatMap((unit) => [1, 2, 5, 10, 15, 30].map((factor) => factor * unit)),
  ...[1, 2, 3, 6, 12].map((factor) => factor * HOUR),
];

export const endOf = ({ state, finished_ms, until_ms }) => finished_ms ?? (state === "dead" ? until_ms : undefined);

/** From a job's publication to its end, or until now. A move to another topic publishes a job anew, after its steps. */
export function spanOfJob(job) {
  const publishedMs = Math.round(job.message.ts * 1000);
  const steps = job.journal?.steps ?? [];
  const endMs = job.message.headers?.["dead-reason"] ? publishedMs : (endOf(job) ?? job.now_ms);
  return {
    fromMs: Math.min(publishedMs, ...steps.map(({ at_ms, run_ms = 0 }) => at_ms - run_ms)),
    toMs: Math.max(publishedMs, endMs, ...steps.map(({ at_ms }) => at_ms)),
  };
}

/** `lengthMs` is missing for a step that was stored without its run time. `endMs`: of the job's span. */
export function spanOfStep(step, signals, endMs) {
  const { state, at_ms, until_ms, run_ms } = step;
  if (state === "done" || step.failure?.final) return { fromMs: at_ms - (run_ms ?? 0), lengthMs: run_ms };
  const signal = state === "received" ? signals.find(({ name }) => name === (step.signal ?? step.name)) : undefined;
  const toMs = Math.min(signal?.at_ms ?? until_ms ?? endMs, endMs);
  return { fromMs: at_ms, lengthMs: Math.max(toMs - at_ms, 0) };
}

function kindOf(step) {
  if (step.failure || (step.children?.failures && !isOpen(step))) return "failed";
  return step.state === "done" && !step.children ? "step" : "wait";
}

/** Round times since the job's beginning, each with its label. */
function ticksOf(totalMs) {
  const shortestMs = totalMs / TICKS_MAX;
  const intervalMs = TICK_INTERVALS_MS.find((ms) => ms >= shortestMs) ?? Math.ceil(shortestMs / DAY) * DAY;
  const [unit, unitMs] = UNITS.find(([, ms]) => intervalMs >= ms) ?? ["ms", 1];
  const times = Array.from({ length: Math.ceil(totalMs / intervalMs) }, (_, number) => number * intervalMs);
  return times.map((ms) => ({ ms, label: ms ? `${ms / unitMs}\u00a0${unit}` : "0" }));
}

function Row({ step, fromMs, lengthMs, axis }) {
  const isTimed = lengthMs !== undefined;
  const description = `${kindOf(step)}, ${isTimed ? "began" : "ended"} after ${preciseDuration(fromMs - axis.fromMs)}`;
  const place = { left: axis.shareOf(fromMs - axis.fromMs), width: axis.shareOf(lengthMs ?? 0) };
  return html`<li class="lane">
    <span class=${step.nested ? "label nested" : "label"}>${escaped(step.name)}</span>
    <span class="track"><span class=${`bar is-${kindOf(step)} ${isTimed ? "" : "untimed"}`} style=${place} role="img" title=${escaped(description)} aria-label=${description} /></span>
    <span class="number">${isTimed ? preciseDuration(lengthMs) : "–"}</span>
  </li>`;
}

export function Timeline({ job }) {
  const { steps = [], signals = [] } = job.journal ?? {};
  const { fromMs, toMs } = spanOfJob(job);
  const totalMs = Math.max(toMs - fromMs, 1);
  const axis = { fromMs, shareOf: (ms) => `${(100 * ms) / totalMs}%` };
  const rows = steps.map((step) => ({ step, ...spanOfStep(step, signals, toMs) })).sort((row, other) => row.fromMs - other.fromMs);
  const failedName = unstoredFailedStepOf(job);
  if (failedName) rows.push({ step: { name: failedName, failure: { final: true } }, fromMs: toMs });
  const hasUntimed = rows.some(({ lengthMs }) => lengthMs === undefined);
  return html`<div class="timeline" tabindex="0" role="group" aria-label="Steps by their start">
      <div class="lane axis" aria-hidden="true">
        <span class="track">${ticksOf(totalMs).map(({ ms, label }) => html`<span style=${{ left: axis.shareOf(ms) }}>${label}</span>`)}</span>
      </div>
      <ol>${rows.map((row) => html`<${Row} key=${row.step.name} ...${row} axis=${axis} />`)}</ol>
    </div>
    <p class="legend">
      <span><span class="bar is-step" /> step</span>
      <span><span class="bar is-wait" /> sleep, wait or children</span>
      <span><span class="bar is-failed" /> failure or backoff</span>
      ${hasUntimed && html`<span><span class="bar is-step untimed" /> end of a step without a stored run time</span>`}
    </p>`;
}
