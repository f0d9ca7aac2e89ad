// Who did what, and which API keys were refused.

import { html, useState } from "./vendor/htm-preact.js";
import { get } from "./api.js";
import { useLive } from "./live.js";
import { Json, Name, Table, moment } from "./parts.js";

const aboutWhat = ({ topic, resource, name, tag, prefix, key_id, version, hidden }) => topic ?? resource ?? name ?? tag ?? prefix ?? key_id ?? version ?? (hidden ? "hidden from this key" : "–");

/** The values of an entry, without the names of its fields. */
const textsOf = (value) => (value?.constructor === Object || Array.isArray(value) ? Object.values(value).flatMap(textsOf) : [String(value ?? "")]);

export function Audit() {
  const { value, error } = useLive(() => get("/audit"), []);
  const [text, setText] = useState("");
  const [outcome, setOutcome] = useState("");
  const hasText = (row) => textsOf(row).some((field) => field.toLowerCase().includes(text.trim().toLowerCase()));
  const rows = value?.entries.filter((row) => (!outcome || row.outcome === outcome) && hasText(row));
  return html`<div><p>Admin actions and refused API keys. The audit log on each node's disk has more.</p>
    <form class="filters" onSubmit=${(event) => event.preventDefault()}>
      <label>Contains <input type="search" placeholder="Action, API key, target, address" value=${text} onInput=${(event) => setText(event.target.value)} /></label>
      <label>Outcome <select value=${outcome} onChange=${(event) => setOutcome(event.target.value)}>
        <option value="">any</option><option value="did">done</option><option value="refused">refused</option><option value="unknown">unknown</option></select></label>
    </form>
    ${value?.silent.length > 0 && html`<p role="alert">${value.silent.join(", ")}: no response, so entries from there are missing.</p>`}
    <${Table} label="Audit" rows=${rows} error=${error} none=${value?.entries.length ? "No entry matches." : "Nothing since the nodes started."} idOf=${(row) => `${row.node} ${row.at} ${row.action}`} columns=${[
      ["When", (row) => moment(Date.parse(row.at))],
      ["Action", (row) => html`${{ refused: "refused ", unknown: "outcome unknown: " }[row.outcome]}<${Name}>${row.action}<//>${row.times > 1 && html`<small>sent ${row.times} times</small>`}`],
      ["API key", (row) => row.key ?? "–"],
      ["Target", (row) => html`<${Name}>${String(aboutWhat(row.about.request ?? row.about))}<//>`],
      ["From", (row) => row.address],
      ["Node", (row) => row.node],
      ["Details", (row) => html`<details><summary class="name">more</summary><${Json} value=${row} /></details>`],
    ]} /></div>`;
}
