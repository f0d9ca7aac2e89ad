// The delayed jobs that hold the slots of an ordering key, and what they wait for.

import { html } from "./vendor/htm-preact.js";
import { post } from "./api.js";
import { escaped } from "./escapes.js";
import { describe } from "./messages.js";
import { JobLink, Link, Whole, duration, pathOf, plural } from "./parts.js";
import { waitsOf } from "./waits.js";

const SHOWN = 3;
const PEEK_MAX = 100;
const PAGES_MAX = 5;

function waitOf(job, nowMs) {
  return waitsOf(job.waits, nowMs) || `It is delivered again in ${duration(Math.max(job.until_ms - nowMs, 0))}.`;
}

/** The first holders of a key that has `slots` slots. No index lists them, so this reads the first delayed messages. */
export async function findKeyHolders(about, key, slots) {
  const ids = [];
  let offset = 0;
  for (let page = 0; page < PAGES_MAX && offset != null && ids.length < Math.min(slots, SHOWN); page++) {
    const { messages, next } = await post("/queue/peek", { ...about, state: "delayed", offset, max: PEEK_MAX });
    // A message that was published with a delay has no slot yet.
    ids.push(...messages.filter((job) => job.message.key === key && job.delivered_ms).map((job) => job.id));
    offset = next;
  }
  if (!ids.length) return [];
  const { messages, now_ms } = await describe(about, { ids: ids.slice(0, SHOWN) });
  return messages.map((job) => ({ id: job.id, wait: waitOf(job, now_ms) }));
}

export function KeyHolders({ topic, orderingKey, holders }) {
  return html`<p>The key <strong><${Whole}>${orderingKey}<//></strong> has ${plural(topic.keyLimits.key_concurrency, "slot")}.
      ${holders.map(({ id, wait }) => html`<br /><${JobLink} topic=${topic} id=${id} /> holds a slot. ${escaped(wait)}`)}</p>
    <p>With the setting <code>key_hold=while_running</code>, <${Link} to=${pathOf(topic, "delayed")}>delayed jobs<//> free their slots, and later jobs of their key pass them.</p>`;
}
