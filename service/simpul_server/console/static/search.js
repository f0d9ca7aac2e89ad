// The search for a text or an ordering key in all messages of a topic.

import { html, useState } from "./vendor/htm-preact.js";
import { post } from "./api.js";
import { Hints } from "./hints.js";
import { MessageTable, STATE_TITLES } from "./messages.js";
import { JobLink, Link, Name, Problem, count, hashOf, pathOf, plural, titleOf } from "./parts.js";
import { useScan } from "./scan.js";

const MATCHES_AT_ONCE = 100;
const START = { rows: [], cursor: "", scanned: 0, wanted: MATCHES_AT_ONCE };

const searchStates = () => ({ ...STATE_TITLES, done: "Done", cancelled: "Cancelled", expired: "Expired" });

/** `onRepeat` is called if the search is that of the present page. */
export function SearchField({ about, text = "", state = "", isKey = false, onRepeat }) {
  const submit = (event) => {
    event.preventDefault();
    const form = Object.fromEntries(new FormData(event.target));
    const wantsKey = "exact" in form;
    const wanted = wantsKey ? form.text : form.text.trim();
    if (wanted === text && form.state === state && wantsKey === isKey) onRepeat();
    else location.hash = hashOf(pathOf(about, wantsKey ? "key" : "search", wanted, ...(form.state ? [form.state] : [])));
  };
  const [chosen, setChosen] = useState(state);
  return html`<form class="key" role="search" onSubmit=${submit}>
    <input type="search" name="text" aria-label="Search jobs" placeholder="Id, key, task, argument, header, error" required pattern=".*\\S.*" defaultValue=${text} />
    <select name="state" aria-label="Search in" value=${chosen} onChange=${(event) => setChosen(event.target.value)}>
      <option value="">All states</option>${Object.entries(searchStates()).map(([name, title]) => html`<option value=${name}>${title}</option>`)}</select>
    <label><input type="checkbox" name="exact" defaultChecked=${isKey} /> Exact key</label>
    <button>Search</button></form>`;
}

function withPage(scan, { messages, cursor, scanned, total, now_ms, elsewhere }) {
  const byId = new Map([...scan.rows, ...messages].map((row) => [row.id, row]));
  return { ...scan, rows: [...byId.values()], cursor, scanned: scan.scanned + scanned, total, nowMs: now_ms, elsewhere };
}

export function Search({ about, text, state, isKey }) {
  const addPage = async (before) => withPage(before, await post("/queue/search", { ...about, [isKey ? "key" : "text"]: text, state, cursor: before.cursor }));
  const { scan, setScan, isDone, isRunning } = useScan(START, addPage, ({ rows }) => rows.length);
  const { rows, scanned, total, error } = scan;
  const restart = () => setScan({ ...START });
  // Random ids contain short texts by chance.
  const rank = ({ id }) => (id === text ? 0 : id.includes(text) ? 2 : 1);
  const sorted = rows.toSorted((row, other) => rank(row) - rank(other) || other.message.ts - row.message.ts);
  const extent = isDone || total == null ? plural(scanned, "message") : `${count(scanned)} of ${plural(Math.max(scanned, total), "message")}`;
  return html`<div><p><${Link} to=${pathOf(about)}>Back to <${Name}>${titleOf(about)}<//><//></p>
    <${SearchField} about=${about} text=${text} state=${state} isKey=${isKey} onRepeat=${restart} />
    <div class="actions">
      ${!isDone && html`<button onClick=${() => setScan({ ...scan, error: undefined, wanted: isRunning ? 0 : rows.length + MATCHES_AT_ONCE })}>${isRunning ? "Stop" : "Continue"}</button>
        <progress aria-label="Messages searched" max=${total || 1} value=${scanned} />`}
      <span role="status">${isDone ? "Searched" : isRunning ? "Searching:" : "Stopped after"} ${extent}, found ${count(rows.length)}.</span>
    </div>
    <${Problem} error=${error} />
    <${Hints} about=${about} response=${scan} />
    ${error && html`<p>If the text is an id, open <${JobLink} topic=${about} id=${text} />.</p>`}
    <${MessageTable} about=${about} label="Matches" rows=${sorted} nowMs=${scan.nowMs} onChange=${restart}
      none=${isDone ? `No message ${isKey ? "has this ordering key" : "contains this text"}. Finished jobs are found only while they are kept, and each subscription has its own search.` : "No match so far."} /></div>`;
}
