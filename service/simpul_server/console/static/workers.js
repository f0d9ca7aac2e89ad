// The workers that have reported lately, and what each is running.

import { html, useRef, useState } from "./vendor/htm-preact.js";
import { get, nameIn } from "./api.js";
import { describe } from "./messages.js";
import { escaped } from "./escapes.js";
import { useCursor, useLive } from "./live.js";
import { Call, JobLink, Link, Name, NameFilter, Table, TopicLink, count, duration, pathOfJob } from "./parts.js";

const JOBS_SHOWN = 5;
const CONFLICTS_EVERY_MS = 10_000;
const DESCRIBED_AT_ONCE = 100;
const WORKERS_EVERY_MS = 10_000;
const WORKERS_PER_PAGE = 100;
const PAGES_COUNTED = 3;
const QUEUES_DESCRIBED = 20;

const keyOf = (subscription, { topic, id, since_ms }) => JSON.stringify([topic, subscription, id, since_ms]);

/** The calls of the running jobs, by `keyOf`. Each update reads some of those that are not `known`, the visible ones first. */
async function callsOf(workers, known) {
  const [calls, unknown] = [new Map(), new Map()];
  const jobs = workers.flatMap(({ subscription, running }) => running.map((job, place) => ({ ...job, subscription, place, key: keyOf(subscription, job) })));
  for (const job of jobs.sort((item, other) => item.place - other.place)) {
    const queue = JSON.stringify([job.topic, job.subscription]);
    if (known.has(job.key)) calls.set(job.key, known.get(job.key));
    else unknown.set(queue, [...(unknown.get(queue) ?? []), job].slice(0, DESCRIBED_AT_ONCE));
  }
  // If a read fails, as for a subscription that was just removed, its jobs keep their ids.
  await Promise.allSettled([...unknown.values()].slice(0, QUEUES_DESCRIBED).map(async (some) => {
    const { messages } = await describe({ topic: some[0].topic, subscription: some[0].subscription }, { ids: some.map(({ id }) => id) });
    for (const { id, call } of messages) calls.set(some.find((job) => job.id === id).key, call);
  }));
  return calls;
}

function Running({ worker: { running, subscription }, calls, nowMs }) {
  const link = (job) => {
    const [about, call] = [{ topic: job.topic, subscription }, calls.get(keyOf(subscription, job))];
    return call ? html`<${Link} to=${pathOfJob(about, job.id)}><${Call}>${call}<//><//>` : html`<${JobLink} topic=${about} id=${job.id} />`;
  };
  const line = ({ topic, id, attempt, since_ms }) => html`<div key=${`${topic} ${id}`}>${link({ topic, id, since_ms })}
    <small>for ${duration(nowMs - since_ms)}${attempt > 1 && `, attempt\u00a0${attempt}`}</small></div>`;
  if (!running.length) return "nothing";
  return html`${running.slice(0, JOBS_SHOWN).map(line)}
    ${running.length > JOBS_SHOWN && html`<details><summary>${running.length - JOBS_SHOWN} more</summary>${running.slice(JOBS_SHOWN).map(line)}</details>`}`;
}

/** Compares what `workers` declare but may not apply with the present `settings` of the topic `about`. */
export function SettingConflicts({ about, settings, workers }) {
  const conflicts = workers
    .filter((worker) => worker.subscription === (about.subscription || null))
    .flatMap((worker) => worker.unapplied_settings ?? [])
    .filter(({ topic, setting, value }) => topic === about.topic && value !== (settings[setting] ?? null))
    .map(({ setting, value }) => `${setting} is ${settings[setting] ?? "not set"}, but a worker declares ${value ?? "the default"}.`);
  return conflicts.length > 0 && html`<div class="problem" role="alert">
    <strong>Declared settings of <${TopicLink} topic=${about} /> are not applied.</strong> ${escaped([...new Set(conflicts)].join(" "))}
    <p>Change the settings of the topic, or give the worker's API key queue:read and queue:manage and restart it.</p></div>`;
}

async function loadWorkers(topic) {
  const workers = [];
  let after = "";
  for (let pages = 0; pages < PAGES_COUNTED && after !== null; pages++) {
    const page = await get("/workers", { topic, after, limit: WORKERS_PER_PAGE });
    workers.push(...page.workers);
    after = page.next;
  }
  return { workers, isCut: after !== null };
}

/** The workers of a topic, or of all topics. */
export const useWorkers = (topic) => useLive(() => loadWorkers(topic), [], WORKERS_EVERY_MS);

/** How many of the `listed` workers a queue has, and how many run its jobs. The API's `consumers` counts only waiting requests. */
export function workerCountOf(queue, listed) {
  if (!listed) return "–";
  const own = listed.workers.filter(({ topics, subscription }) => topics.includes(queue.topic) && subscription === (queue.subscription ?? null));
  if (listed.isCut) return own.length ? `at least ${count(own.length)}` : "–";
  // Celery workers and plain consumers are not listed. A waiting request may be the prefetch of a busy one.
  if (!own.length && queue.consumers) return "at least 1";
  if (!own.length) return queue.inflight ? "none idle" : "0";
  const busy = own.filter((worker) => worker.running.some((job) => job.topic === queue.topic));
  return `${count(own.length)}\u00a0(${count(busy.length)}\u00a0busy)`;
}

function ConflictsOfWorkers({ about, workers }) {
  const { value } = useLive(() => get(nameIn("/queue", about.topic), about.subscription ? { subscription: about.subscription } : {}), [], CONFLICTS_EVERY_MS);
  return value && html`<${SettingConflicts} about=${about} settings=${value.settings} workers=${workers} />`;
}

/** The topics for which workers have unapplied settings, each with a unique key. */
const topicsToCompare = (workers = []) => [...new Map(workers.flatMap(({ subscription, unapplied_settings = [] }) =>
  unapplied_settings.map(({ topic }) => [JSON.stringify([topic, subscription]), { topic, subscription }])))];

export function Workers({ names: [chosen = ""] }) {
  const [topic, setTopic] = useState(chosen);
  const [after, pager] = useCursor([topic]);
  const calls = useRef(new Map());
  const { value, error } = useLive(async () => {
    const page = await get("/workers", { topic, after });
    return { ...page, calls: (calls.current = await callsOf(page.workers, calls.current)) };
  }, [topic, after]);
  return html`<div><form class="filters" onSubmit=${(event) => event.preventDefault()}>
      <${NameFilter} label="Topic" placeholder="all" value=${topic} onChange=${setTopic} />
    </form>
    <div>${topicsToCompare(value?.workers).map(([key, about]) => html`<${ConflictsOfWorkers} key=${key} about=${about} workers=${value.workers} />`)}</div>
    <${Table} label="Workers" rows=${value?.workers} error=${error} idOf=${(row) => row.name}
      none="No worker has reported. Programs that only consume, without heartbeats, are not listed." columns=${[
      ["Worker", (row) => html`<${Name}>${row.name}<//><small><${Name}>${row.host}<//>${row.pid != null && `, process\u00a0${row.pid}`}</small>`],
      ["Topics", (row) => row.topics.map((name) => html`<div><${TopicLink} topic=${{ topic: name, subscription: row.subscription }} /></div>`)],
      ["Busy", (row) => `${row.running.length}${row.concurrency == null ? "" : `\u00a0of\u00a0${row.concurrency}`}`, true],
      ["Running", (row) => html`<${Running} worker=${row} calls=${value.calls} nowMs=${value.now_ms} />`],
      ["Up for", (row) => duration(value.now_ms - row.started_ms), true],
      ["Last heartbeat", (row) => `${duration(value.now_ms - row.seen_ms)}\u00a0ago`, true],
    ]} />
    ${pager(value?.next, value?.workers)}</div>`;
}
