// The page of the cache: this node's statistics, and values by key.

import { html, useEffect, useRef, useState } from "./vendor/htm-preact.js";
import { Action } from "./action.js";
import { getMetrics, lacksScope, post } from "./api.js";
import { CacheKeys } from "./cache-keys.js";
import { visibleName } from "./escapes.js";
import { EVERY_MS, useLive } from "./live.js";
import { Doubt, Json, Problem, count, plural } from "./parts.js";
import { replaced } from "./shown.js";

// The node renders all its metrics for each request.
const METRICS_EVERY_MS = 15_000;

const percent = (part, total) => (total ? `${Math.floor((1000 * part) / total) / 10}\u00a0%` : "–");

function figuresOf(metrics) {
  const readsFrom = (source) => metrics.get(`simpul_cache_reads_total{source="${source}"}`);
  const hits = readsFrom("local") + readsFrom("unchanged") + readsFrom("redis");
  const reads = hits + readsFrom("none");
  const skipped = plural(metrics.get("simpul_cache_writes_skipped_total"), "write");
  const held = plural(metrics.get("simpul_near_cache_entries"), "key");
  return [
    ["Hit rate", percent(hits, reads), `${count(hits)} of ${plural(reads, "read")} found a value`],
    ["Near cache hit rate", percent(readsFrom("local"), reads), `${plural(readsFrom("local"), "read")} needed no request to Redis`],
    ["Evicted from Redis", count(metrics.get("simpul_cache_evictions_total")), `${skipped} skipped for lack of memory`],
    ["Evicted from the near cache", count(metrics.get("simpul_near_cache_evictions_total")), `it holds ${held} now`],
  ];
}

function Statistics() {
  const { value, error } = useLive(getMetrics, [], METRICS_EVERY_MS);
  return html`<section aria-label="This node"><h2>This node, since it started</h2>
    ${lacksScope(error) ? html`<p class="quiet">These statistics need an API key with the scope cluster:read.</p>` : html`<${Problem} error=${error} />`}
    ${value && html`<dl class="figures">${figuresOf(value).map(([title, figure, note]) => html`
      <div><dt>${title}</dt><dd><strong>${figure}</strong><small>${note}</small></dd></div>`)}</dl>`}</section>`;
}

function Value({ cacheKey, found, onDone }) {
  const remove = async (_, post) => {
    try {
      await post("/cache/invalidate", { key: cacheKey, if_version: found.version });
      return "It is removed from all nodes.";
    } catch (error) {
      if (error.code !== "version_mismatch") throw error;
      if (Number(error.version) === 0) return "It had already expired or been removed.";
      throw replaced(`${cacheKey} has been overwritten`);
    }
  };
  if (!found.found) return html`<p role="status">There is no value for ${visibleName(cacheKey)}.</p>`;
  return html`<section class="found" role="status"><${Json} value=${found} />
    <${Action} label="Invalidate" danger question=${`Remove ${visibleName(cacheKey)} from all nodes?`} run=${remove} onDone=${onDone} /></section>`;
}

async function invalidateMatching({ all, ...selector }, post) {
  let removed = 0;
  for (;;) {
    const { invalidated, more } = await post("/cache/invalidate", all ? { ...selector, all: true } : selector);
    removed += invalidated;
    if (!more) return `${plural(removed, "value")} removed.`;
  }
}

const SELECTORS = [["tag", "Tag"], ["prefix", "Prefix"]];

/** The value of one key. It is read once, and again after an outage. Another choice makes a new component. */
function Lookup({ cacheKey, onDone }) {
  const [{ found, error }, setOutcome] = useState({});
  const read = () => post("/cache/get", { key: cacheKey, consistency: "strong" }).then((value) => setOutcome({ found: value }), (refusal) => setOutcome({ error: refusal }));
  useEffect(() => {
    if (found || (error && !error.isOutage)) return undefined;
    const timer = setTimeout(read, error ? EVERY_MS : 0);
    return () => clearTimeout(timer);
  }, [found, error]);
  return html`<div><${Doubt} name=${cacheKey} /><${Problem} error=${error} />
    ${found && html`<${Value} cacheKey=${cacheKey} found=${found} onDone=${onDone} />`}</div>`;
}

export function Caches() {
  const [asked, setAsked] = useState({ number: 0 });
  const [changes, setChanges] = useState(0);
  const keyField = useRef();
  const find = (cacheKey) => setAsked(({ number }) => ({ cacheKey, number: number + 1 }));
  const onSubmit = (event) => {
    event.preventDefault();
    find(new FormData(event.target).get("key"));
  };
  const onKey = (cacheKey) => {
    keyField.current.value = cacheKey;
    keyField.current.scrollIntoView({ block: "center" });
    find(cacheKey);
  };
  const refresh = () => {
    setChanges((before) => before + 1);
    if (asked.cacheKey) find(asked.cacheKey);
  };
  return html`<div><${Statistics} />
    <section><h2>Find a value</h2>
    <form class="filters" onSubmit=${onSubmit}><label>Cache key <input name="key" ref=${keyField} required /></label><button>Find</button></form>
    ${asked.cacheKey && html`<${Lookup} key=${asked.number} cacheKey=${asked.cacheKey} onDone=${refresh} />`}</section>
    <${CacheKeys} changes=${changes} onRefresh=${refresh} onKey=${onKey} />
    <h2>Remove many</h2>
    <div class="actions">${SELECTORS.map(([name, title]) => html`<${Action} label=${`Invalidate by ${name}`} danger fields=${[{ name, title }]}
      question=${`Remove all values with this ${name} from all nodes? They are not counted first.`} run=${invalidateMatching} onDone=${refresh}>
      ${name === "prefix" && html`<label class="choice"><input type="checkbox" name="all" /> Allow one or two characters (all: true)<small>Such a prefix may match nearly every key.</small></label>`}<//>`)}</div></div>`;
}
