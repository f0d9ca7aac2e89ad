// The search in all topics and subscriptions, which scans one after the other.

import { html, useState } from "./vendor/htm-preact.js";
import { get, post } from "./api.js";
import { MessageTable } from "./messages.js";
import { Problem, TopicLink, count, plural, titleOf } from "./parts.js";
import { useScan } from "./scan.js";

const MATCHES_AT_ONCE = 100;
// `cursor` is null at the end. `listCursor` is that of the list of topics, and `pageCursor` that of the first of `pending`.
const START = { groups: [], cursor: "", pending: [], listCursor: "", pageCursor: "", searched: 0, wanted: MATCHES_AT_ONCE };

const matchCountOf = ({ groups }) => groups.reduce((sum, { rows }) => sum + rows.length, 0);

async function withMoreTopics(scan) {
  const { topics, cursor } = await get("/queues", { cursor: scan.listCursor });
  return { ...scan, pending: topics.map(({ topic, subscription }) => ({ topic, subscription: subscription ?? undefined })), listCursor: cursor };
}

/** A temporary subscription may have ended since it was listed. */
const searchPage = (request) => post("/queue/search", request).catch((error) => (error.code === "subscription_unknown" ? { messages: [], cursor: null } : Promise.reject(error)));

async function withMoreMatches(scan, wanted) {
  const [about, ...others] = scan.pending;
  const { messages, cursor, now_ms } = await searchPage({ ...about, ...wanted, cursor: scan.pageCursor });
  const earlier = scan.groups.find((group) => group.about === about)?.rows ?? [];
  const rows = [...new Map([...earlier, ...messages].map((row) => [row.id, row])).values()];
  const groups = rows.length ? [...scan.groups.filter((group) => group.about !== about), { about, rows, nowMs: now_ms }] : scan.groups;
  return cursor === null ? { ...scan, groups, pending: others, pageCursor: "", searched: scan.searched + 1 } : { ...scan, groups, pageCursor: cursor };
}

function Matches({ wanted }) {
  const addPage = async (before) => {
    const after = await (before.pending.length ? withMoreMatches(before, wanted) : withMoreTopics(before));
    return after.pending.length || after.listCursor ? after : { ...after, cursor: null };
  };
  const { scan, setScan, isDone, isRunning } = useScan(START, addPage, matchCountOf);
  const found = matchCountOf(scan);
  return html`<div><div class="actions">
      ${!isDone && html`<button onClick=${() => setScan({ ...scan, error: undefined, wanted: isRunning ? 0 : found + MATCHES_AT_ONCE })}>${isRunning ? "Stop" : "Continue"}</button>`}
      <span role="status">${isDone ? "Searched" : isRunning ? "Searching:" : "Stopped after"} ${plural(scan.searched, "topic")}, found ${count(found)}.
        ${isDone && !found && " Finished jobs are found only while they are kept."}</span>
    </div>
    <${Problem} error=${scan.error} />
    ${scan.groups.map(({ about, rows, nowMs }) => html`<section key=${titleOf(about)}><h2><${TopicLink} topic=${about} /></h2>
      <${MessageTable} about=${about} label=${`Matches in ${titleOf(about)}`} rows=${rows} nowMs=${nowMs} onChange=${() => setScan({ ...START })} /></section>`)}</div>`;
}

export function SearchAllTopics() {
  const [search, setSearch] = useState();
  const submit = (event) => {
    event.preventDefault();
    const form = Object.fromEntries(new FormData(event.target));
    const wanted = "exact" in form ? { key: form.text } : { text: form.text.trim() };
    setSearch(form.text.trim() ? { wanted, number: (search?.number ?? 0) + 1 } : undefined);
  };
  return html`<div><h2>Search all topics</h2><form class="key" role="search" onSubmit=${submit}>
      <input type="search" name="text" aria-label="Search all topics" placeholder="Id, key, task, argument, header, error" />
      <label><input type="checkbox" name="exact" /> Exact key</label>
      <button>Search</button></form>
    ${search && html`<${Matches} key=${search.number} wanted=${search.wanted} />`}</div>`;
}
