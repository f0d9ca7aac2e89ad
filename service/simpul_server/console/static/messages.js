// The messages of a topic in one state, and what can be done to them.

import { html, useState } from "./vendor/htm-preact.js";
import { post, stringify } from "./api.js";
import { Action, Excerpt, JobLink, Json, Name, Problem, Table, duration, moment, plural, titleOf, useCursor, useLive } from "./parts.js";

export const STATE_TITLES = { ready: "Ready", delayed: "Delayed", inflight: "In flight", waiting: "Behind an ordering key", dead: "Dead letters", finished: "Finished" };
const NO_MESSAGES = {
  ready: "No message can be delivered now.",
  delayed: "No message is delayed.",
  inflight: "No message is being worked on.",
  waiting: "No message waits for another one of its ordering key, or for a batch.",
  dead: "No dead letters.",
  finished: "No finished message is kept. A topic keeps them if it has the setting keep_finished_ms.",
};
const TIME_TITLES = { dead: "Died", inflight: "Running for", delayed: "Due", finished: "Ended" };
const PER_REQUEST = 1000;
const PAYLOAD_SHOWN = 500;
// A search reads up to 10 pages of 100 messages, so it is repeated rarely.
const SEARCH = { pageSize: 100, pages: 10, enough: 20, everyMs: 30_000 };

/** The name of a job's task. Celery has it in the headers of its envelope. */
function taskOf({ message: { data } }) {
  const task = data?.task ?? data?.headers?.task;
  return typeof task === "string" ? task : undefined;
}

/** Like /queue/peek, but only the jobs whose task contains `text`. The page may be empty and still have a `next`. */
async function searchByTask(request, text) {
  const messages = [];
  let page = { next: request.offset };
  for (let read = 0; read < SEARCH.pages && page.next != null && messages.length < SEARCH.enough; read++) {
    page = await post("/queue/peek", { ...request, offset: page.next, max: SEARCH.pageSize });
    messages.push(...page.messages.filter((row) => taskOf(row)?.toLowerCase().includes(text.toLowerCase())));
  }
  return { ...page, messages };
}

/** A message's data in one line, or wrapped over several. It opens to the whole message. */
function Payload({ message, isWrapped }) {
  const text = stringify(message.data, 1).replace(/\n */g, " ");
  return html`<details><summary class=${isWrapped ? "payload wrapped" : "payload"}>${text.slice(0, PAYLOAD_SHOWN)}${text.length > PAYLOAD_SHOWN && html`… <u>Show all</u>`}</summary>
    <${Json} value=${message} /></details>`;
}

function TaskFilter({ onChange }) {
  const submit = (event) => {
    event.preventDefault();
    onChange(new FormData(event.target).get("task").trim());
  };
  return html`<form class="key" onSubmit=${submit}><label>Task <input name="task" placeholder="all" /></label><button>Filter</button></form>`;
}

/** Redrives up to `most` dead letters. It stops there, because they may die again meanwhile. */
export async function redrive(which, most) {
  let done = 0;
  for (;;) {
    const { redriven, left } = await post("/queue/redrive", which.ids ? which : { ...which, max: Math.min(most - done, PER_REQUEST) });
    done += redriven;
    if (which.ids || !redriven || done >= most) return `${plural(done, "message")} will be delivered again. ${plural(left, "dead letter")} left.`;
  }
}

/** Removes messages until about `most` are gone. It stops there, because others may come meanwhile. */
export async function purge(which, most = Infinity) {
  let done = 0;
  for (;;) {
    const { purged, more, inflight = [] } = await post("/queue/purge", which);
    done += purged;
    const running = inflight.length ? ` ${plural(inflight.length, "message", "stay")}: what is in flight can only be cancelled.` : "";
    if (!more || done >= most) return `${plural(done, "message")} removed.${running}`;
  }
}

const kick = async (which) => `${plural((await post("/queue/kick", which)).kicked, "message")} can be delivered now.`;

/** Why it failed. A dead letter that another topic sent here has that in its headers. */
export const failureOf = ({ reason, error, traceback, message: { headers = {} } }) => ({
  reason: reason ?? headers["dead-reason"],
  error: error ?? headers["dead-error"],
  traceback: traceback ?? headers["dead-traceback"],
});

export const Failure = ({ reason, error }) => html`<${Excerpt}>${error || reason}<//>${error && reason && html`<small><${Excerpt}>${reason}<//></small>`}`;

/** The buttons for the messages with these `ids`, all in one state. `suffix` ends each label. */
export function ForSome({ about, state, ids, suffix = "", onDone }) {
  const which = { ...about, ids };
  const them = ids.length === 1 ? ids[0] : plural(ids.length, "message");
  const shared = { onDone, disabled: !ids.length };
  return html`
    ${state === "dead" && html`<${Action} label=${`Redrive${suffix}`} question=${`Deliver ${them} again?`} run=${() => redrive(which)} ...${shared} />`}
    ${state === "delayed" && html`<${Action} label=${`Deliver${suffix} now`} question=${`Make ${them} ready now?`} run=${() => kick(which)} ...${shared} />`}
    ${state !== "inflight" && html`<${Action} label=${`Remove${suffix}`} danger question=${`Remove ${them} permanently?`} run=${() => purge(which)} ...${shared} />`}`;
}

export function Cancel({ about, id, onDone }) {
  const cancel = async () => {
    const { cancelled, state } = await post("/queue/cancel", { ...about, id });
    if (!cancelled) return `Too late: it is ${state}.`;
    return state === "cancelling" ? "Its worker is asked to stop. It is not delivered again." : "It is cancelled.";
  };
  return html`<${Action} label="Cancel job" danger question=${`Cancel ${id}? It will not be delivered again.`} run=${cancel} onDone=${onDone} />`;
}

function ForAll({ about, state, total, onDone }) {
  const all = total == null ? "all finished messages" : `${plural(total, state === "dead" ? "dead letter" : `${state} message`)}`;
  return html`
    ${state === "dead" && html`<${Action} label="Redrive all" question=${`Deliver ${all} of ${titleOf(about)} again?`} run=${() => redrive(about, total)} onDone=${onDone} disabled=${!total} />`}
    ${state === "delayed" && html`<${Action} label="Deliver all now" question=${`Deliver the delayed messages of ${titleOf(about)} now, up to ${PER_REQUEST} at a time?`} run=${() => kick(about)} onDone=${onDone} />`}
    <${Action} label="Purge" danger question=${`Remove ${all} of ${titleOf(about)} permanently? This cannot be undone.`} run=${() => purge({ ...about, state }, total)} onDone=${onDone} disabled=${total === 0} />`;
}

function timeOf(state, row, nowMs) {
  if (state === "dead") return moment(row.until_ms);
  if (state === "finished") return html`${moment(row.finished_ms)}<small>${row.state}</small>`;
  if (state === "inflight") return html`${duration(nowMs - row.delivered_ms)}<small>on <${Name}>${row.consumer}<//></small>`;
  return state === "delayed" ? `in\u00a0${duration(row.until_ms - nowMs)}` : moment(row.message.ts * 1000);
}

export function Messages({ about, state, total, changes, onChange }) {
  const [task, setTask] = useState("");
  const [offset, pager] = useCursor([task]);
  const [chosen, setChosen] = useState([]);
  const request = { ...about, state, offset: Number(offset) };
  const load = () => (task ? searchByTask(request, task) : post("/queue/peek", request));
  const { value, error } = useLive(load, [offset, task], task ? SEARCH.everyMs : undefined, changes);
  const noMatch = `No job of such a task${value?.next ? " so far. Next searches further" : offset ? " in the rest" : ""}.`;
  const shown = value?.messages.map((row) => row.id) ?? [];
  // Only what the user can see is acted on.
  const selected = shown.filter((id) => chosen.includes(id));
  const box = (label, ids) => html`<input type="checkbox" aria-label=${label} checked=${ids.every((id) => selected.includes(id))}
    onChange=${(event) => setChosen(event.target.checked ? [...selected, ...ids] : selected.filter((id) => !ids.includes(id)))} />`;
  const onDone = () => {
    setChosen([]);
    onChange();
  };
  const isResting = state !== "inflight";
  const hasAny = (field) => value?.messages.some(field);
  const columns = [
    isResting && [box("Select all of this page", shown), (row) => box(`Select ${row.id}`, [row.id])],
    ["Message", (row) => html`<${JobLink} topic=${about} id=${row.id} />
      <${Payload} message=${row.message} isWrapped=${state === "dead"} />`],
    hasAny(taskOf) && ["Task", (row) => html`<${Name}>${taskOf(row)}<//>`],
    state !== "dead" && hasAny((row) => row.message.key) && ["Ordering key", (row) => html`<${Name}>${row.message.key}<//>`],
    [TIME_TITLES[state] ?? "Published", (row) => timeOf(state, row, value.now_ms)],
    hasAny((row) => row.attempts) && ["Attempts", (row) => row.attempts ?? 0, true],
    hasAny((row) => failureOf(row).error || failureOf(row).reason) && ["Error", (row) => html`<${Failure} ...${failureOf(row)} />`],
    !isResting && ["", (row) => html`<div class="actions"><${Cancel} about=${about} id=${row.id} onDone=${onDone} /></div>`],
  ];
  return html`<div><h2>${STATE_TITLES[state]}</h2>
    <${TaskFilter} onChange=${setTask} />
    ${isResting && shown.length > 0 && html`<div class="actions">
      <${ForSome} about=${about} state=${state} ids=${selected} suffix=" selected" onDone=${onDone} />
      ${!task && html`<${ForAll} about=${about} state=${state} total=${total} onDone=${onDone} />`}
    </div>`}
    <${Problem} error=${error} />
    ${!error && html`<${Table} label=${STATE_TITLES[state]} rows=${value?.messages} none=${task ? noMatch : NO_MESSAGES[state]} columns=${columns.filter(Boolean)} />`}
    ${pager(value?.next)}</div>`;
}
