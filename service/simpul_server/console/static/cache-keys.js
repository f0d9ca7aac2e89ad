// The keys of the cache that begin with a prefix.

import { html, useState } from "./vendor/htm-preact.js";
import { get, lacksScope } from "./api.js";
import { visibleName } from "./escapes.js";
import { NameFilter, Problem, Whole, count, plural } from "./parts.js";
import { useScan } from "./scan.js";

const KEYS_AT_ONCE = 100;
const PREFIXES_SHOWN = 12;
const START = { keys: [], cursor: "", wanted: KEYS_AT_ONCE };

/** The most frequent longer prefixes, each up to the next separator, with the number of its keys. */
function longerPrefixes(prefix, keys) {
  const counts = new Map();
  for (const key of keys) {
    const [segment] = /^.+?[:/.]/s.exec(key.slice(prefix.length)) ?? [];
    if (segment) counts.set(prefix + segment, (counts.get(prefix + segment) ?? 0) + 1);
  }
  const shared = [...counts].filter(([, number]) => number > 1);
  return shared.sort(([, number], [, other]) => other - number).slice(0, PREFIXES_SHOWN);
}

function KeyList({ prefix, onPrefix, onKey }) {
  const addPage = async (scan) => {
    const page = await get("/cache-keys", { prefix, cursor: scan.cursor });
    return { ...scan, keys: [...new Set([...scan.keys, ...page.keys])].sort(), cursor: page.cursor };
  };
  const { scan: { keys, cursor, wanted, error }, setScan, isDone, isRunning } = useScan(START, addPage, (scan) => scan.keys.length);
  if (lacksScope(error)) return html`<p class="quiet">Enter a prefix that your API key may read, with its scope cache:read.</p>`;
  const shown = keys.slice(0, wanted);
  const hasMore = !isDone || shown.length < keys.length;
  const showMore = () => setScan({ ...START, keys, cursor, wanted: shown.length + KEYS_AT_ONCE });
  return html`<div><${Problem} error=${error} />
    <p class="quiet">${isRunning && !error && "Searching Redis… "}Found ${plural(keys.length, "key")}${isDone ? "." : " so far; there may be more."}
      ${shown.length < keys.length && ` ${count(shown.length)} are shown.`}</p>
    <div class="actions prefixes">${longerPrefixes(prefix, keys).map(([longer, number]) => html`
      <button onClick=${() => onPrefix(longer)}><code>${visibleName(longer)}</code> (${count(number)}${!isDone && "+"})</button>`)}</div>
    <ul class="keys" aria-label="Listed keys">${shown.map((key) => html`
      <li key=${key}><button onClick=${() => onKey(key)}><code><${Whole}>${visibleName(key)}<//></code></button></li>`)}</ul>
    ${hasMore && html`<button disabled=${isRunning} onClick=${showMore}>Show more</button>`}</div>`;
}

/** The list is not polled, because it scans Redis. It is read again when `changes` changes. */
export function CacheKeys({ changes, onRefresh, onKey }) {
  const [prefix, setPrefix] = useState("");
  const refresh = (event) => {
    event.preventDefault();
    onRefresh();
  };
  return html`<section><h2>Keys</h2>
    <form class="filters" onSubmit=${refresh}>
      <${NameFilter} label="Begins with" value=${prefix} onChange=${setPrefix} /><button>Refresh</button>
    </form>
    <${KeyList} key=${`${changes} ${prefix}`} prefix=${prefix} onPrefix=${setPrefix} onKey=${onKey} /></section>`;
}
