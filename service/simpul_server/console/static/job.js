// One message: its state, progress and outcome.

import { html, useState } from "./vendor/htm-preact.js";
import { parse, post, stringify } from "./api.js";
import { Cancel, ForSome, RESTART_EFFECT, describe, failureOf, listOf, redrive } from "./messages.js";
import { Action, JobLink, Json, Link, Name, Problem, Table, Whole, duration, moment, pathOf, plural, titleOf, useLive } from "./parts.js";
import { anyOf, childCount, errorOfStep, signalsOf, waitsOf } from "./waits.js";

const UNFINISHED = ["ready", "delayed", "waiting", "inflight"];
const NOT_SIGNALLED = { duplicate: "it has an earlier signal of this name", late: "its wait has timed out", ended: "it has ended" };
const RELATIONS = /^(parent-(topic|subscription|id)|cleanup-(of|name|cause))$/;
const CHILDREN_SHOWN = 10;
// Only coalescing changes the call of a job.
const CALL_EVERY_MS = 30_000;

function stateOfStep({ state, signals, signal, failure, children }) {
  if (failure) return failure.final ? "failed" : "retrying";
  if (children && state === "waiting") return `waiting for ${childCount(children.count)}`;
  if (children?.failures?.length) return `${childCount(children.failures.length)} failed`;
  if (signal) return `received “${signal}”`;
  return state === "waiting" && signals ? `waiting for ${anyOf(signals)}` : state.replace("_", " ");
}

function whereIs({ state, until_ms, now_ms, delivered_ms, finished_ms, cancelling, ahead, awaits, journal, message }) {
  switch (state) {
    case "ready":
      return `It is ready${ahead ? `, behind ${plural(ahead, "message")}` : ""}.`;
    case "inflight":
      return `It has run for ${duration(now_ms - delivered_ms)}. ${cancelling ? "It is cancelled, and its worker has not stopped yet." : `Unless its worker responds, the delivery expires in ${duration(until_ms - now_ms)}.`}`;
    case "delayed":
      return waitsOf(journal?.steps, now_ms) || `It is delayed: it can be delivered in ${duration(until_ms - now_ms)}.`;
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

/** The queue in which a job ran. A dead letter may have moved here from another. */
const originOf = (about, { message: { headers = {} } }) => (headers["dead-topic"] ? { topic: headers["dead-topic"], subscription: headers["dead-subscription"] } : about);

const code = (text) => html`<code><${Whole}>${text}<//></code>`;

function Facts({ about, job }) {
  const { ts, key, priority, headers = {} } = job.message;
  const { value: described } = useLive(() => describe(about, { ids: [job.id] }), [ts], CALL_EVERY_MS);
  const call = described?.messages[0]?.call;
  const parent = { topic: headers["parent-topic"], subscription: headers["parent-subscription"] };
  const facts = [
    ["Call", call && code(call)],
    ["Parent", parent.topic && headers["parent-id"] && html`<${JobLink} topic=${parent} id=${headers["parent-id"]} />`],
    ["Cleanup of", headers["cleanup-of"] && html`<${JobLink} topic=${originOf(about, job)} id=${headers["cleanup-of"]} /> (${headers["cleanup-cause"]})`],
    ["Awaited job", job.awaits && html`<${JobLink} topic=${job.awaits.topic === about.topic ? about : { topic: job.awaits.topic }} id=${job.awaits.id} /> must end before this family goes on. Cancel it if it never will.`],
    ["Published", moment(ts * 1000)],
    ["Expires", job.expires_ms && moment(job.expires_ms)],
    ["Ordering key", key && code(key)],
    ["Priority", priority],
    ["Batch", job.batch && code(job.batch)],
    ["Attempts", String(job.attempts ?? 0)],
    ["Last attempt", job.delivered_ms && moment(job.delivered_ms)],
    ["Worker", job.consumer && code(job.consumer)],
    ["Reason", failureOf(job).reason],
  ];
  return html`<dl class="facts">${facts.filter(([, value]) => value).map(([title, value]) => html`<dt>${title}</dt><dd>${value}</dd>`)}</dl>`;
}

function SendSignal({ about, id, names, onDone }) {
  const send = async ({ name, data }) => {
    const { outcome } = await post("/queue/signal", { ...about, id, name, data: parse(data) });
    return outcome === "stored" ? `The signal “${name}” is sent.` : `The job does not get it: ${NOT_SIGNALLED[outcome] ?? outcome}.`;
  };
  return html`<${Action} label="Send signal" question=${`Send a signal to ${id}?`} run=${send} onDone=${onDone}>
    <label>Signal <select name="name">${names.map((name) => html`<option value=${name}>${name}</option>`)}</select></label>
    <label>Data as JSON <textarea name="data" required rows="4" defaultValue="null" /></label><//>`;
}

function Actions({ about, job, onDone }) {
  const { id, state, message, journal } = job;
  const signals = UNFINISHED.includes(state) ? [...new Set(journal?.steps.flatMap(signalsOf))] : [];
  const isDead = listOf(job) === "dead" || (state === "ready" && originOf(about, job) !== about);
  const copy = async ({ data }) => {
    // A copy is no child and no cleanup.
    const headers = message.headers && Object.fromEntries(Object.entries(message.headers).filter(([name]) => !RELATIONS.test(name)));
    const published = await post("/queue/publish", { topic: about.topic, data: parse(data), key: message.key, headers, priority: message.priority });
    return html`Published as <${JobLink} topic=${about} id=${published.id} />.`;
  };
  return html`<div class="actions">
    ${signals.length > 0 && html`<${SendSignal} about=${about} id=${id} names=${signals} onDone=${onDone} />`}
    ${isDead && journal && html`<${Action} label="Restart" question=${`Run ${id} from its beginning? ${RESTART_EFFECT}`} run=${() => redrive({ ...about, ids: [id], restart: true })} onDone=${onDone} />`}
    ${UNFINISHED.includes(state) && html`<${Cancel} about=${about} id=${id} onDone=${onDone} />`}
    <${ForSome} about=${about} state=${listOf(job)} ids=${[id]} onDone=${onDone} />
    <${Action} label="Publish a copy" question="Publish a new message with this content? The old one stays where it is." fields=${[{ name: "data", title: "JSON", value: stringify(message.data, 2), isLong: true }]} run=${copy} />
  </div>`;
}

const table = (label, titles, rows) =>
  rows?.length > 0 && html`<${Table} label=${label} columns=${titles.map((title, at) => [title, ({ cells }) => cells[at]])} rows=${rows.map((cells, id) => ({ id, cells }))} />`;

const json = (value) => value != null && html`<${Json} value=${value} />`;

function Steps({ steps }) {
  const attemptsOf = ({ failed_attempts, state }) => failed_attempts && `${failed_attempts} failed${state === "done" ? ", 1 done" : ""}`;
  const columns = [
    ["Step", (step) => code(step.name)],
    ["State", stateOfStep],
    steps.some(attemptsOf) && ["Attempts", (step) => attemptsOf(step) || ""],
    ["Stored", (step) => moment(step.at_ms)],
    ["Until", (step) => step.until_ms && moment(step.until_ms)],
    ["Result", (step) => (step.failure ? code(errorOfStep(step)) : step.state === "done" && json(step.result))],
  ];
  return html`<${Table} label="Stored results" rows=${steps} idOf=${(step) => step.name} columns=${columns.filter(Boolean)} />`;
}

/** Links to the children of one step, those that failed first. */
function Children({ step: { state, children: { topic, stem, published, failures = [] } } }) {
  const [shown, setShown] = useState(CHILDREN_SHOWN);
  const failed = new Map(state === "done" ? failures.map((failure) => [failure.index, failure]) : []);
  const indexes = [...new Set([...failed.keys(), ...Array(published).keys()])];
  const outcomeOf = (failure) => failure && ` ${[failure.state, failure.error || failure.reason].filter(Boolean).join(": ")}`;
  return html`${indexes.slice(0, shown).map((index) => html`<div><${JobLink} topic=${{ topic }} id=${`${stem}-${index}`} />${outcomeOf(failed.get(index))}</div>`)}
    <div class="actions">${indexes.length > shown && html`<button onClick=${() => setShown(shown * 10)}>Show more</button>`}
      <${Link} class="button" to=${pathOf({ topic }, "search", `${stem}-`)}>List with states<//></div>`;
}

function Details({ about, job }) {
  const { steps = [], cleanups } = job.journal ?? {};
  const held = UNFINISHED.includes(job.state) ? "Runs if the job fails" : "Not run";
  const { error, traceback } = failureOf(job);
  const parts = [
    ["Result", job.result_dropped ? html`<p>It was not stored, because Redis was nearly full.</p>` : json(job.result)],
    ["Progress", json(job.progress)],
    ["Steps", job.journal_dropped ? html`<p>Its steps and signals were deleted when it finished, because Redis was nearly full.</p>` : steps.length > 0 && html`<${Steps} steps=${steps} />`],
    ["Children", table("Child jobs", ["Step", "Topic", "Enqueued", "Jobs"], steps.filter((step) => step.children).map((step) => [code(step.name), code(step.children.topic), `${step.children.published} of ${step.children.count}`, html`<${Children} step=${step} />`]))],
    ["Cleanups", table("Cleanup jobs", ["Cleanup", "Stored", "Job"], cleanups?.map(({ name, at_ms, id, released }) => [code(name), moment(at_ms), released ? html`<${JobLink} topic=${originOf(about, job)} id=${id} />` : held]))],
    ["Signals", table("Received data", ["Signal", "Sent", "Data"], job.journal?.signals.map((signal) => [code(signal.name), moment(signal.at_ms), json(signal.data)]))],
    ["Failed attempts", table("Errors", ["Attempt", "Failed", "Error"], job.journal?.errors.map((failed) => [String(failed.attempt), moment(failed.at_ms), code(failed.error)]))],
    ["Last error", error && html`<pre class="json"><${Whole}>${error}<//></pre>`],
    ["Traceback", traceback && html`<pre class="json lines" tabindex="0">${traceback}</pre>`],
    ["Data", html`<${Json} value=${job.message.data} />`],
    ["Headers", json(job.message.headers)],
  ];
  return parts.filter(([, shown]) => shown).map(([title, shown]) => html`<section key=${title} aria-label=${title}><h2>${title}</h2>${shown}</section>`);
}

export function Job({ about, id }) {
  const { value: job, error, reload } = useLive(() => post("/queue/find", { ...about, id }), []);
  const list = job && listOf(job);
  return html`<div><p><${Link} to=${pathOf(about, list ?? "ready")}>Back to <${Name}>${titleOf(about)}<//><//></p>
    <h2>Job <${Whole}>${id}<//></h2>
    <${Problem} error=${error} />
    ${job && html`<p role="status" class=${job.state === "dead" ? "problem" : "good"}>${whereIs(job)}</p>
      <${Actions} about=${about} job=${job} onDone=${reload} />
      <${Facts} about=${about} job=${job} />
      <${Details} about=${about} job=${job} />`}</div>`;
}
