// What is wrong now, what is stuck, and how the last day went.

import { html } from "./vendor/htm-preact.js";
import { get, nameIn, post } from "./api.js";
import { heldFor } from "./locks.js";
import { Chart, Link, Problem, Whole, duration, moment, needsKey, pathOf, pathOfJob, plural, titleOf, useLive } from "./parts.js";

const OLD_MS = 60_000;
const LONG_WAIT_MS = 5_000;
const BLOCKING_MS = 30_000;
const LONG_DELIVERY_MS = 600_000;
const SHOWN = 5;
const RUNNING_CHECKED = 25;

const CHARTS = [
  ["requests_per_s", "Requests per second"],
  ["errors_per_s", "Failed requests per second"],
  ["messages", "Messages in topics"],
  ["dead_letters", "Dead letters"],
  ["lock_waiters", "Requests that wait for a lock here"],
];

const Bold = ({ children }) => html`<strong><${Whole}>${children}<//></strong>`;

function deadLetters(topic) {
  return html`<li><${Bold}>${titleOf(topic)}<//> has ${plural(topic.dead, "dead letter")}.
    <${Link} class="button" to=${pathOf(topic, "dead")}>See why<//></li>`;
}

function whyOld(topic) {
  if (topic.settings.paused_out) return "It is paused.";
  return topic.consumers || topic.inflight ? "Its consumers are too slow." : "Nobody consumes it.";
}

function oldMessages(topic) {
  const why = whyOld(topic);
  return html`<li><${Bold}>${titleOf(topic)}<//> has ${plural(topic.ready, "message")} to deliver. The next one has waited ${duration(topic.oldest_age_ms)}. ${why}
    <${Link} class="button" to=${pathOf(topic, "ready")}>See them<//></li>`;
}

function longDelivery(topic) {
  return html`<li>A consumer of <${Bold}>${titleOf(topic)}<//> has had a message for ${duration(topic.longest_delivery_ms)}. Does it still work on it?
    <${Link} class="button" to=${pathOf(topic, "inflight")}>See who has it<//></li>`;
}

function blockingJob({ topic, job, ranMs, isAheadOfKey }) {
  const others = isAheadOfKey
    ? html`It holds the key <${Bold}>${job.message.key}<//>, and ${plural(topic.waiting, "message", "wait")} behind a key.`
    : `${plural(topic.ready, "message", "wait")} for a free worker.`;
  return html`<li>The job <${Bold}>${job.id}<//> of <${Bold}>${titleOf(topic)}<//> has run for ${duration(ranMs)} on <${Whole}>${job.consumer}<//>. ${others}
    <${Link} class="button" to=${pathOfJob(topic, job.id)}>See the job<//></li>`;
}

function longWait(wait) {
  const holder = wait.held_by[0]?.owner;
  return html`<li><${Bold}>${wait.owner}<//> has waited ${duration(wait.waits_ms)} for <${Bold}>${wait.waits_for}<//>${holder && html`, which <${Whole}>${holder}<//> has held for ${duration(heldFor(wait))}`}.
    <${Link} class="button" to=${["locks", wait.waits_for]}>See the lock<//></li>`;
}

function Faults({ cluster }) {
  if (!cluster) return null;
  const describe = ({ detail, action, page }) => html`${detail} <p>${action}</p><p><a href=${`/${page}`}>Troubleshooting</a></p>`;
  const faults = [
    ...cluster.wrong.map((item) => html`<li><strong>${item.concerns.join(", ")}:</strong> ${describe(item)}</li>`),
    ...(cluster.data_losses ?? []).map((item) => html`<li><strong>${item.is_certain === false ? "Redis restarted" : "Data lost"}, ${moment(item.at_ms)}:</strong> ${describe(item)}</li>`),
    ...(cluster.early_warnings ?? []).map((item) => html`<li><strong>Warning:</strong> ${describe(item)}</li>`),
  ];
  return html`${faults.length > 0 && html`<ul class="faults" role="alert">${faults}</ul>`}
    ${!cluster.wrong.length && html`<p class="good" role="status">Locks, queues and caches work.</p>`}`;
}

function Stuck({ value, error }) {
  if (!value) return html`<${Problem} error=${error} />`;
  const { dead, old, blocking, running, waits } = value;
  const found = [
    ...blocking.map(blockingJob),
    ...dead.topics.filter((item) => item.dead).map(deadLetters),
    ...old.map(oldMessages),
    ...running.map(longDelivery),
    ...waits.waits.filter((item) => item.waits_ms > LONG_WAIT_MS).slice(0, SHOWN).map(longWait),
  ];
  return found.length ? html`<ul class="stuck">${found}</ul>` : html`<p class="quiet">No dead letters, no old messages, no long deliveries, nobody waits long for a lock.</p>`;
}

function Day({ value }) {
  if (!value) return null;
  if (!value.at_ms.length) return html`<p class="quiet">There is a value for each minute. The first one is not over yet.</p>`;
  return html`<div class="charts">${CHARTS.map(([name, title]) => html`<${Chart} key=${name} times=${value.at_ms} lines=${[[title, value[name]]]} />`)}</div>`;
}

/** The job of a topic that has run longest while others wait for it; nothing if there is none. */
async function findBlocking(topic) {
  const isAheadOfKey = (item) => topic.waiting > 0 && item.message.key != null;
  const isAheadOfAll = topic.oldest_age_ms > BLOCKING_MS;
  if (!(topic.longest_delivery_ms > BLOCKING_MS && (topic.waiting || isAheadOfAll))) return undefined;
  const about = { topic: topic.topic, subscription: topic.subscription };
  const [{ messages, now_ms }, { settings }] = await Promise.all([
    post("/queue/peek", { ...about, state: "inflight", max: 100 }),
    get(nameIn("/queue", topic.topic), { subscription: topic.subscription }),
  ]);
  // Consumers that wait beside ready messages are held back by a setting, and of these only `concurrency` is used up by jobs.
  const lacksWorkers = isAheadOfAll && !settings.paused_out && (!topic.consumers || topic.inflight >= (settings.concurrency ?? Infinity));
  const [job] = messages
    .filter((item) => now_ms - item.delivered_ms > BLOCKING_MS && (isAheadOfKey(item) || lacksWorkers))
    .sort((item, other) => item.delivered_ms - other.delivered_ms);
  return job && { topic, job, ranMs: now_ms - job.delivered_ms, isAheadOfKey: isAheadOfKey(job) };
}

async function loadStuck() {
  const [dead, oldest, running, waits] = await Promise.all([
    get("/queues", { sort: "dead", limit: SHOWN }),
    get("/queues", { sort: "oldest", limit: SHOWN }),
    get("/queues", { sort: "running", limit: RUNNING_CHECKED }),
    get("/locks/waits"),
  ]);
  const old = oldest.topics.filter((item) => item.oldest_age_ms > OLD_MS);
  const states = await Promise.all(old.map(({ topic, subscription }) => get(nameIn("/queue", topic), { subscription })));
  const blocking = (await Promise.all(running.topics.map(findBlocking))).filter(Boolean).slice(0, SHOWN);
  const long = running.topics.filter((item) => item.longest_delivery_ms > LONG_DELIVERY_MS && !blocking.some(({ topic }) => topic === item));
  return { dead, waits, blocking, old: states, running: long.slice(0, SHOWN) };
}

export function Now() {
  const cluster = useLive(() => get("/cluster"), []);
  const stuck = useLive(loadStuck, []);
  const day = useLive(() => get("/history"), [], 60_000);
  const warnings = cluster.value?.warnings ?? [];
  if (needsKey(cluster.error)) return html`<${Problem} error=${cluster.error} />`;
  return html`<${Problem} error=${cluster.error} />
    <${Faults} cluster=${cluster.value} />
    <section><h2>Stuck</h2><${Stuck} ...${stuck} /></section>
    ${warnings.length > 0 && html`<details><summary>${plural(warnings.length, "setting")} that may cost data or locks one day</summary><ul>${warnings.map((item) => html`<li>${item}</li>`)}</ul></details>`}
    <section><h2>The last 24 hours of this node</h2><${Problem} error=${day.error} /><${Day} ...${day} /></section>`;
}
