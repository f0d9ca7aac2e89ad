// The workers that have reported lately, and what each is running.

import { html, useState } from "./vendor/htm-preact.js";
import { get } from "./api.js";
import { JobLink, Name, Problem, Table, TopicLink, duration, useCursor, useLive } from "./parts.js";

const JOBS_SHOWN = 5;

function Running({ worker: { running, subscription }, nowMs }) {
  const line = ({ topic, id, attempt, since_ms }) => html`<div key=${`${topic} ${id}`}><${JobLink} topic=${{ topic, subscription }} id=${id} />
    <small>for ${duration(nowMs - since_ms)}${attempt > 1 && `, attempt\u00a0${attempt}`}</small></div>`;
  if (!running.length) return "nothing";
  return html`${running.slice(0, JOBS_SHOWN).map(line)}
    ${running.length > JOBS_SHOWN && html`<details><summary>${running.length - JOBS_SHOWN} more</summary>${running.slice(JOBS_SHOWN).map(line)}</details>`}`;
}

export function Workers({ names: [chosen = ""] }) {
  const [topic, setTopic] = useState(chosen);
  const [after, pager] = useCursor([topic]);
  const { value, error } = useLive(() => get("/workers", { topic, after }), [topic, after]);
  return html`<form class="filters" onSubmit=${(event) => event.preventDefault()}>
      <label>Topic <input placeholder="all" value=${topic} onInput=${(event) => setTopic(event.target.value)} /></label>
    </form>
    <${Problem} error=${error} />
    ${!error && html`<${Table} label="Workers" rows=${value?.workers} idOf=${(row) => row.name}
      none="No worker has reported. Programs that only consume, without heartbeats, are not listed." columns=${[
      ["Worker", (row) => html`<${Name}>${row.name}<//><small><${Name}>${row.host}<//>${row.pid != null && `, process\u00a0${row.pid}`}</small>`],
      ["Topics", (row) => row.topics.map((name) => html`<div><${TopicLink} topic=${{ topic: name, subscription: row.subscription }} /></div>`)],
      ["Busy", (row) => `${row.running.length}${row.concurrency == null ? "" : `\u00a0of\u00a0${row.concurrency}`}`, true],
      ["Running", (row) => html`<${Running} worker=${row} nowMs=${value.now_ms} />`],
      ["Up for", (row) => duration(value.now_ms - row.started_ms), true],
      ["Last heartbeat", (row) => `${duration(value.now_ms - row.seen_ms)}\u00a0ago`, true],
    ]} />`}
    ${pager(value?.next)}`;
}
