// Values of the cache, by key.

import { html, useState } from "./vendor/htm-preact.js";
import { post } from "./api.js";
import { Action, Json, Problem, plural } from "./parts.js";

function Value({ cacheKey, found, onDone }) {
  const remove = async () => {
    await post("/cache/invalidate", { key: cacheKey });
    return "It is removed from all nodes.";
  };
  if (!found.found) return html`<p role="status">There is no value for ${cacheKey}.</p>`;
  return html`<section class="found" role="status"><${Json} value=${found} />
    <${Action} label="Invalidate" danger question=${`Remove ${cacheKey} from all nodes?`} run=${remove} onDone=${onDone} /></section>`;
}

const SELECTORS = [["tag", "Tag"], ["prefix", "Prefix"]];

export function Caches() {
  const [asked, setAsked] = useState({});
  const find = async (cacheKey) => {
    try {
      setAsked({ cacheKey, found: await post("/cache/get", { key: cacheKey, consistency: "strong" }) });
    } catch (error) {
      setAsked({ error });
    }
  };
  const onSubmit = (event) => {
    event.preventDefault();
    find(new FormData(event.target).get("key"));
  };
  return html`<form class="filters" onSubmit=${onSubmit}><label>Cache key <input name="key" required /></label><button>Find</button></form>
    <${Problem} error=${asked.error} />
    ${asked.found && html`<${Value} cacheKey=${asked.cacheKey} found=${asked.found} onDone=${() => find(asked.cacheKey)} />`}
    <h2>Remove many</h2>
    <div class="actions">${SELECTORS.map(([name, title]) => html`<${Action} label=${`Invalidate by ${name}`} danger fields=${[{ name, title }]}
      question=${`Remove all values with this ${name} from all nodes?`}
      run=${async (values) => `${plural((await post("/cache/invalidate", values)).invalidated, "value")} removed.`} />`)}</div>`;
}
