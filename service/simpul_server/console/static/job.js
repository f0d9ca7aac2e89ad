// One message: its state, progress and outcome.

import { html } from "./vendor/htm-preact.js";
import { parse, post, stringify } from "./api.js";
import { Cancel, ForSome, failureOf } from "./messages.js";
import { Action, JobLink, Json, Link, Name, Problem, Table, Whole, duration, moment, pathOf, plural, titleOf, useLive } from "./parts.js";

const UNFINISHED = ["ready", "delayed", "waiting", "inflight"];

const anyOf = (names) => new Intl.ListFormat("en", { type: "disjunction" }).format(names.map((name) => `“${name}”`));

function stateOfStep({ state, signals, signal }) {
  if (signal) return `received “${signal}”`;
  return state === "waiting" && signals ? `waiting for ${anyOf(signals)}` : state.replace("_", " ");
}

function whyDelayed({ journal, until_ms, now_ms }) {
  const step = journal?.steps.findLast(({ state }) => state === "sleeping" || state === "waiting");
  if (!step) return `It is delayed: it can be delivered in ${duration(until_ms - now_ms)}.`;
  if (step.state === "sleeping") return `It sleeps in the step “${step.name}”, and continues in ${duration(until_ms - now_ms)}.`;
  const signals = step.signals ?? [step.name];
  const which = `${signals.length > 1 ? "one of the signals" : "the signal"} ${anyOf(signals)}`;
  return `It waits for ${which}${step.until_ms ? `, for at most ${duration(step.until_ms - now_ms)}` : ""}.`;
}

function whereIs({ state, until_ms, now_ms, delivered_ms, finished_ms, cancelling, ahead, journal }) {
  switch (state) {
    case "ready":
      return `It is ready${ahead ? `, behind ${plural(ahead, "message")}` : ""}.`;
    case "inflight":
      return `It has run for ${duration(now_ms - delivered_ms)}. ${cancelling ? "It is cancelled, and its worker has not stopped yet." : `Unless its worker responds, the delivery expires in ${duration(until_ms - now_ms)}.`}`;
    case "delayed":
      return whyDelayed({ journal, until_ms, now_ms });
    case "waiting":
      return ahead == null ? "It waits for its batch to end." : `It waits behind ${plural(ahead, "message")} of its ordering key.`;
    case "dead":
      return `It is a dead letter since ${moment(finished_ms ?? until_ms)}.`;
    default:
      return `It is ${state} since ${moment(finished_ms)}, and kept until ${moment(until_ms)}.`;
  }
}

const code = (text) => html`<code><${Whole}>${text}<//></code>`;

function Facts({ job }) {
  const { data, ts, key, priority } = job.message;
  const facts = [
    ["Task", typeof data?.task === "string" && code(data.task)],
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

function Actions({ about, job: { id, state, message }, onDone }) {
  const copy = async ({ data }) => {
    const published = await post("/queue/publish", { topic: about.topic, data: parse(data), key: message.key, headers: message.headers, priority: message.priority });
    return html`Published as <${JobLink} topic=${about} id=${published.id} />.`;
  };
  return html`<div class="actions">
    ${UNFINISHED.includes(state) && html`<${Cancel} about=${about} id=${id} onDone=${onDone} />`}
    <${ForSome} about=${about} state=${state} ids=${[id]} onDone=${onDone} />
    <${Action} label="Publish a copy" question="Publish a new message with this content? The old one stays where it is." fields=${[{ name: "data", title: "JSON", value: stringify(message.data, 2), isLong: true }]} run=${copy} />
  </div>`;
}

const table = (label, titles, rows) =>
  rows?.length > 0 && html`<${Table} label=${label} columns=${titles.map((title, at) => [title, ({ cells }) => cells[at]])} rows=${rows.map((cells, id) => ({ id, cells }))} />`;

function Details({ job }) {
  const { error, traceback } = failureOf(job);
  const json = (value) => value != null && html`<${Json} value=${value} />`;
  const parts = [
    ["Result", job.result_dropped ? html`<p>It was not stored, because Redis was nearly full.</p>` : json(job.result)],
    ["Progress", json(job.progress)],
    ["Steps", job.journal_dropped ? html`<p>Its steps and signals were deleted when it finished, because Redis was nearly full.</p>` : table("Stored results", ["Step", "State", "Stored", "Until", "Result"], job.journal?.steps.map((step) => [code(step.name), stateOfStep(step), moment(step.at_ms), step.until_ms && moment(step.until_ms), json(step.result)]))],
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
  const list = job && (UNFINISHED.includes(job.state) || job.state === "dead" ? job.state : "finished");
  return html`<div><p><${Link} to=${pathOf(about, list ?? "ready")}>Back to <${Name}>${titleOf(about)}<//><//></p>
    <h2>Job <${Whole}>${id}<//></h2>
    <${Problem} error=${error} />
    ${job && html`<p role="status" class=${job.state === "dead" ? "problem" : "good"}>${whereIs(job)}</p>
      <${Actions} about=${about} job=${job} onDone=${reload} />
      <${Facts} job=${job} />
      <${Details} job=${job} />`}</div>`;
}
