// One message: its state, progress and outcome.

import { html, useState } from "./vendor/htm-preact.js";
import { Action } from "./action.js";
import { parse, post, stringify } from "./api.js";
import { escaped, visibleName } from "./escapes.js";
import { Hints } from "./hints.js";
import { Cancel } from "./cancel.js";
import { failedStepOf, unstoredFailedStepOf } from "./failed-step.js";
import { History, UNFINISHED } from "./history.js";
import { ForSome, RESTART_EFFECT, Redrive, RedriveSome, attemptsOf, describe, failureOf, isMovedLetter, listOf, sourceOf } from "./messages.js";
import { useLive } from "./live.js";
import { Excerpt, JobLink, Json, Link, Name, Problem, Whole, duration, moment, pathOf, plural, preciseDuration, titleOf } from "./parts.js";
import { Published } from "./published.js";
import { originOf } from "./relatives.js";
import { Rerun } from "./rerun.js";
import { checkMessages } from "./shown.js";
import { Timeline, spanOfJob } from "./timeline.js";
import { Traceback, errorFirst } from "./traceback.js";
import { errorOfStep, fateOf, isOpen, missedSignalOf, retryErrorOf, signalsOf, waitsOf } from "./waits.js";

const NOT_SIGNALLED = { duplicate: "it has an earlier signal of this name", late: "its wait has timed out", ended: "it has ended" };
const RELATIONS = /^(parent-(topic|subscription|id)|cleanup-(of|name|cause))$/;
// Only coalescing changes the call of a job.
const CALL_EVERY_MS = 30_000;
// The longest delay, which a job gets for a wait without a timeout.
const DELAY_MS_MAX = 366 * 24 * 60 * 60 * 1000;

const isRedrivable = (job) => listOf(job) === "dead" || isMovedLetter(job, job.state);
/** The journal of any other job has only errors. */
const isDurable = ({ journal }) => Boolean(journal && (journal.scoped || journal.steps.length || journal.signals.length || journal.cleanups || !journal.errors.length));
const isRestartSkipped = (job) => ["parent_undone", "job_restarted"].includes(job.redrive_skip?.reason);

/** Whether the last delivery of a delayed job has failed. It then awaits its retry, although steps may be open. */
function hasLastDeliveryFailed({ journal, delivered_ms, until_ms }) {
  const failedMs = journal.errors.at(-1)?.at_ms ?? -Infinity;
  if (failedMs !== delivered_ms) return failedMs > delivered_ms;
  // Within one millisecond, either may have come first. A suspended job is due when one of its steps is.
  const setsDueTime = (step) => (step.until_ms ? step.until_ms === until_ms : until_ms - delivered_ms >= DELAY_MS_MAX);
  return !journal.steps.filter(isOpen).some(setsDueTime);
}

/** Sentences about the steps that a job is suspended in. */
function suspensionOf(job) {
  return job.journal && !hasLastDeliveryFailed(job) ? waitsOf(job.journal.steps, job.now_ms) : "";
}

function whereIs(job, isRetried) {
  const { state, until_ms, now_ms, delivered_ms, finished_ms, cancelling, ahead, awaits, message } = job;
  switch (state) {
    case "ready":
      return `It is ready${ahead ? `, behind ${plural(ahead, "message")}` : ""}.`;
    case "inflight":
      return `It has run for ${duration(now_ms - delivered_ms)}. ${cancelling ? "It is cancelled, and its worker has not stopped yet." : `Unless its worker responds, the delivery expires in ${duration(until_ms - now_ms)}.`}`;
    case "delayed":
      if (job.misfit && !suspensionOf(job)) return `It waits for a worker whose code fits, and uses no attempt meanwhile. ${fateOf(job.misfit, now_ms)}`;
      return suspensionOf(job) || `It is ${isRetried ? "retried" : "delayed: it can be delivered"} in ${duration(until_ms - now_ms)}.`;
    case "waiting":
      if (awaits) return "It waits for a job of its family.";
      if (ahead == null || (message.headers?.batch && !message.headers["batch-total"])) return "It waits for its batch to end.";
      return message.key ? `It waits behind ${plural(ahead, "message")} of its ordering key.` : `It waits for ${plural(ahead, "cleanup")} to end.`;
    case "dead":
      return `It is a dead letter since ${moment(finished_ms ?? until_ms)}.`;
    default:
      return `It is ${state} since ${moment(finished_ms)}, and kept until ${moment(until_ms)}.`;
  }
}

/** The error after which a job, or one of its steps, awaits its retry. */
function pendingErrorOf(job) {
  if (job.state !== "delayed") return undefined;
  return suspensionOf(job) ? job.journal.steps.filter(isOpen).map(errorOfStep).findLast(Boolean) : retryErrorOf(job);
}

function Status({ job }) {
  const error = pendingErrorOf(job);
  const missedSignal = job.state === "delayed" && missedSignalOf(job.journal);
  const needsAttention = error || missedSignal || job.state === "cancelled" || job.state === "expired";
  const isMoved = isMovedLetter(job, job.state);
  const isDead = job.state === "dead" || isMoved;
  const tone = isDead ? "problem" : needsAttention ? "notice" : "good";
  const isRetried = error && !suspensionOf(job) && !job.misfit;
  const sentences = [
    isMoved && `It died in ${titleOf(sourceOf(job))}, and has moved to this dead-letter topic.`,
    whereIs(job, Boolean(error)),
    (isDead || isRetried) && failedStepOf(job),
    missedSignal,
  ];
  return html`<div role="status" class=${tone}>${escaped(sentences.filter(Boolean).join(" "))}${error && html`<${Excerpt}>${error}<//>`}</div>`;
}

const code = (text) => html`<code><${Whole}>${text}<//></code>`;

function Facts({ about, job }) {
  const { ts, key, priority, headers = {} } = job.message;
  const { value: described } = useLive(() => describe(about, { ids: [job.id] }), [ts], CALL_EVERY_MS);
  const call = described?.messages[0]?.call;
  const parent = { topic: headers["parent-topic"], subscription: headers["parent-subscription"] };
  const { fromMs, toMs } = spanOfJob(job);
  const facts = [
    ["Call", call && code(call)],
    ["Parent", parent.topic && headers["parent-id"] && html`<${JobLink} topic=${parent} id=${headers["parent-id"]} />`],
    ["Cleanup of", headers["cleanup-of"] && html`<${JobLink} topic=${originOf(about, job)} id=${headers["cleanup-of"]} /> (${escaped(headers["cleanup-cause"])})`],
    ["Awaited job", job.awaits && html`<${JobLink} topic=${job.awaits.topic === about.topic ? about : { topic: job.awaits.topic }} id=${job.awaits.id} /> must end before this family goes on. Cancel it if it never will.`],
    ["Published", moment(ts * 1000)],
    ["Duration", job.journal && `${preciseDuration(toMs - fromMs)}, including all waits and attempts`],
    ["Expires", job.expires_ms && moment(job.expires_ms)],
    ["Ordering key", key && code(visibleName(key))],
    ["Priority", priority],
    ["Batch", job.batch && code(job.batch)],
    ["Attempts", attemptsOf(job)],
    ["Last attempt", job.delivered_ms && moment(job.delivered_ms)],
    ["Worker", job.consumer && code(job.consumer)],
    ["Reason", escaped(failureOf(job).reason)],
  ];
  return html`<dl class="facts">${facts.filter(([, value]) => value).map(([title, value]) => html`<dt>${title}</dt><dd>${value}</dd>`)}</dl>`;
}

function SendSignal({ about, id, names, check, onDone }) {
  const send = async ({ name, data }, post) => {
    const { outcome } = await post("/queue/signal", { ...about, id, name, data: parse(data) });
    return outcome === "stored" ? `The signal “${name}” is sent.` : `The job does not get it: ${NOT_SIGNALLED[outcome] ?? outcome}.`;
  };
  return html`<${Action} label="Send signal" question=${`Send a signal to ${id}?`} check=${check} run=${send} onDone=${onDone}>
    <label>Signal <select name="name">${names.map((name) => html`<option value=${name}>${name}</option>`)}</select></label>
    <label>Data as JSON <textarea name="data" required rows="4" defaultValue="null" /></label><//>`;
}

function Actions({ about, job, onDone }) {
  const { id, state, message, journal } = job;
  const signals = UNFINISHED.includes(state) ? [...new Set(journal?.steps.flatMap(signalsOf))] : [];
  const isDead = isRedrivable(job);
  const check = () => checkMessages(about, [job]);
  const copy = async ({ data }, post) => {
    // A copy is no child and no cleanup.
    const headers = message.headers && Object.fromEntries(Object.entries(message.headers).filter(([name]) => !RELATIONS.test(name)));
    // Notes describe the payload, so they may be wrong for an edited one.
    const notes = stringify(parse(data)) === stringify(message.data) ? message.notes : undefined;
    const options = { notes, headers, key: message.key, priority: message.priority, keep_finished_ms: job.keep_finished_ms ?? undefined };
    const published = await post("/queue/publish", { topic: about.topic, data: parse(data), ...options });
    return html`<${Published} topic=${about.topic} id=${published.id} />`;
  };
  const reach = about.subscription ? `, for every subscription of ${about.topic}` : "";
  const copyQuestion = `Publish a new message with this content${reach}? It does not inherit a delay or an expiry. The old one stays where it is.`;
  return html`<div class="actions">
    ${signals.length > 0 && html`<${SendSignal} about=${about} id=${id} names=${signals} check=${check} onDone=${onDone} />`}
    ${isDead && html`<${RedriveSome} about=${about} state=${listOf(job)} rows=${[job]} onDone=${onDone} />`}
    ${isDead && isDurable(job) && html`<${Redrive} danger label="Restart" disabled=${isRestartSkipped(job)} question=${`Run ${id} from its beginning? ${RESTART_EFFECT}`} check=${check} which=${{ ...about, ids: [id], restart: true }} onDone=${onDone} />`}
    ${state === "done" && html`<${Rerun} about=${about} id=${id} finishedMs=${job.finished_ms} onDone=${onDone} />`}
    ${UNFINISHED.includes(state) && html`<${Cancel} about=${about} row=${job} onDone=${onDone} />`}
    <${ForSome} about=${about} state=${listOf(job)} targets=${[{ id, message, state: listOf(job) }]} onDone=${onDone} />
    <${Action} label="Publish a copy" question=${copyQuestion} fields=${[{ name: "data", title: "JSON", value: stringify(message.data, 2), isLong: true }]} run=${copy} />
  </div>`;
}

function redriveEffectOf(job) {
  if (job.redrive_skip) return `would skip this job. ${job.redrive_skip.detail}`;
  return isDurable(job) ? "continues this job where it failed. Finished steps do not run again." : "delivers this message again.";
}

function copyEffectOf(about, job) {
  if (isMovedLetter(job, job.state)) return `adds an ordinary message to this topic. No redrive takes it, so it does not reach ${titleOf(sourceOf(job))}.`;
  const reach = about.subscription ? " in every subscription" : "";
  return `makes a new job${reach}, which does all the work again.${isRedrivable(job) ? " This dead letter stays." : ""}`;
}

/** The ways to run a job again that its page offers, the safest first. */
function Repairs({ about, job }) {
  const isDead = isRedrivable(job);
  if (!isDead && UNFINISHED.includes(job.state)) return null;
  const lines = [
    isDead && ["Redrive", redriveEffectOf(job)],
    job.journal?.steps.length > 0 && !isMovedLetter(job, job.state) && ["Rerun", "at a step of the history, runs that step and the later ones again. It first checks whether it can."],
    job.state === "done" && ["Run again", "runs this job from its beginning, under the same id."],
    isDead && isDurable(job) && ["Restart", isRestartSkipped(job) ? "would skip this job, too." : "runs this job from its beginning. Every step runs again."],
    ["Publish a copy", copyEffectOf(about, job)],
  ];
  return html`<dl class="facts repairs">${lines.filter(Boolean).map(([title, effect]) => html`<dt>${title}</dt><dd>${effect}</dd>`)}</dl>`;
}

const json = (value) => value != null && html`<${Json} value=${value} />`;

function Details({ about, job, onDone }) {
  const { error, traceback } = failureOf(job);
  const parts = [
    ["Result", job.result_dropped ? html`<p>It was not stored, because Redis was nearly full.</p>` : json(job.result)],
    ["Progress", json(job.progress)],
    ["Last error", error && !errorFirst(traceback ?? "").includes(error) && html`<pre class="json"><${Whole}>${error}<//></pre>`],
    ["Traceback", traceback && html`<${Traceback} text=${traceback} />`],
    ["Timeline", (job.journal?.steps.length > 0 || unstoredFailedStepOf(job)) && html`<${Timeline} job=${job} />`],
    ["History", job.journal_dropped ? html`<p>Its steps and signals were deleted when it finished, because Redis was nearly full.</p>` : job.journal && html`<${History} about=${about} job=${job} onDone=${onDone} />`],
    ["Data", html`<${Json} value=${job.message.data} />`],
    ["Headers", json(job.message.headers)],
  ];
  return parts.filter(([, shown]) => shown).map(([title, shown]) => html`<section key=${title} aria-label=${title}><h2>${title}</h2>${shown}</section>`);
}

export function Job({ about, id }) {
  const { value: job, error, reload } = useLive(() => post("/queue/find", { ...about, id }), []);
  const [hasActed, setActed] = useState(false);
  const onDone = () => {
    setActed(true);
    reload();
  };
  const isGone = hasActed && error?.code === "message_unknown";
  const list = job && listOf(job);
  return html`<div><p><${Link} to=${pathOf(about, list ?? "ready")}>Back to <${Name}>${titleOf(about)}<//><//></p>
    <h2>Job <${Whole}>${visibleName(id)}<//></h2>
    ${isGone ? html`<div role="status" class="notice">It is no longer stored in this topic.</div>` : html`<${Problem} error=${error} />`}
    ${job && html`<${Status} job=${job} />
      <${Hints} about=${about} response=${job} />
      <${Actions} about=${about} job=${job} onDone=${onDone} />
      <${Repairs} about=${about} job=${job} />
      <${Facts} about=${about} job=${job} />
      <${Details} about=${about} job=${job} onDone=${onDone} />`}</div>`;
}
