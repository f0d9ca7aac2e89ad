// The ordering keys of a topic that have limits of their own or are paused, and the forms that change that.

import { html, useState } from "./vendor/htm-preact.js";
import { Action } from "./action.js";
import { post } from "./api.js";
import { visibleName } from "./escapes.js";
import { useCursor, useLive } from "./live.js";
import { Name, NameFilter, Table, TopicLink, count, duration, moment, plural, titleOf } from "./parts.js";
import { numberOf } from "./setting-values.js";

const HINTS = {
  key_concurrency: "Messages of this key in flight at a time",
  key_rate: "Deliveries of this key in any window of per_ms",
};
const NAMES = Object.keys(HINTS);
const EVERY_MS = 10_000;

/** The limits that apply to an ordering key: its own, or else those in the topic's `settings`. Also whether it is `paused`. */
export async function limitsOf(about, key, settings) {
  const [own] = (await post("/queue/key-limits", { ...about, key })).limits;
  return { ...Object.fromEntries(NAMES.map((name) => [name, own?.[name] ?? settings[name]])), paused: own?.paused };
}

/** The node refuses a change of a topic that delivers only to its subscriptions. */
function SubscriptionsNote({ about: { topic, subscription }, names = [] }) {
  if (subscription || !names.length) return null;
  const linkTo = (name, at) => html`${at > 0 && ", "}<${TopicLink} topic=${{ topic, subscription: name }} />`;
  return html`<p class="notice">This does not reach the topic's subscriptions. Do it on the page of each: ${names.toSorted().map(linkTo)}.</p>`;
}

/** Changes the limits of the key `limited`, or asks for a key. Only fields that the user has changed are sent. */
export function ChangeKeyLimits({ about, subscriptions, limited, onDone }) {
  const textOf = (name) => String(limited?.[name] ?? "");
  const save = async (values, post) => {
    const key = limited?.key ?? values.key;
    const changed = NAMES.filter((name) => values[name].trim() !== textOf(name));
    if (!changed.length) return "Nothing was changed.";
    const limits = Object.fromEntries(changed.map((name) => [name, numberOf(name, values[name].trim())]));
    await post("/queue/configure-keys", { ...about, limits: [{ key, ...limits }] });
    return `${visibleName(key)}: ${changed.map((name) => `${name} is ${limits[name] ?? "that of the topic"}`).join(", ")}.`;
  };
  const question = limited
    ? `Limits of the key ${visibleName(limited.key)}. An empty field means the setting of ${titleOf(about)}.`
    : `Give an ordering key of ${titleOf(about)} limits of its own. An empty field changes nothing.`;
  return html`<${Action} label=${limited ? "Change limits" : "Limit a key"} question=${question} fields=${limited ? [] : [{ name: "key", title: "Ordering key" }]} run=${save} onDone=${onDone}>
    <div class="settings">${NAMES.map((name) => html`<label key=${name}><code>${name}</code>
      <input name=${name} defaultValue=${textOf(name)} autocomplete="off" /><small>${HINTS[name]}</small></label>`)}</div>
    <${SubscriptionsNote} about=${about} names=${subscriptions} />
  <//>`;
}

export function PauseKey({ about, subscriptions, onDone }) {
  const pause = async (values, post) => {
    const paused_for_ms = numberOf("paused_for_ms", values.duration.trim()) ?? undefined;
    if (paused_for_ms === 0) throw new Error("A pause must last longer than 0 ms.");
    await post("/queue/configure-keys", { ...about, limits: [{ key: values.key, paused: true, paused_for_ms }] });
    return `${visibleName(values.key)} is paused ${paused_for_ms ? `for ${duration(paused_for_ms)}` : "until it is resumed"}.`;
  };
  const question = `Stop the deliveries of one ordering key of ${titleOf(about)}. Its messages wait in order, and use no attempt.`;
  return html`<${Action} label="Pause a key" question=${question} fields=${[{ name: "key", title: "Ordering key" }]} run=${pause} onDone=${onDone}>
    <label>For how long <input name="duration" autocomplete="off" /><small>Such as 30 min. Empty means until it is resumed.</small></label>
    <${SubscriptionsNote} about=${about} names=${subscriptions} />
  <//>`;
}

function ResumeKey({ about, limited: { key }, onDone }) {
  const resume = async (_values, post) => {
    await post("/queue/configure-keys", { ...about, limits: [{ key, paused: false }] });
    return `${visibleName(key)} is resumed.`;
  };
  return html`<${Action} label="Resume" question=${`Deliver the messages of the key ${visibleName(key)} again?`} run=${resume} onDone=${onDone} />`;
}

function pauseOf({ paused, paused_until_ms }) {
  if (!paused) return "–";
  return paused_until_ms ? `until ${moment(paused_until_ms)}` : "until it is resumed";
}

export function KeyLimits({ about, total, changes, onChange }) {
  const [key, setKey] = useState("");
  const [cursor, pager] = useCursor([key]);
  const { value: page, error } = useLive(() => post("/queue/key-limits", { ...about, key: key || undefined, cursor }), [key, cursor], EVERY_MS, changes);
  const rows = page && [...page.limits].sort((first, second) => first.key.localeCompare(second.key));
  const limitColumn = (name) => [name, (row) => (row[name] === null ? "as the topic" : count(row[name])), true];
  return html`<section><h2>Limits of ${plural(total, "key")}</h2>
    <form class="filters" onSubmit=${(event) => event.preventDefault()}>
      <${NameFilter} label="Only the key" value=${key} onChange=${setKey} />
    </form>
    <${Table} label="Limits of keys" rows=${rows} error=${error} idOf=${(row) => row.key} none=${key ? "This key has no limits of its own." : "This page has no keys."} columns=${[
      ["Key", (row) => html`<${Name}>${row.key}<//>`],
      ...NAMES.map(limitColumn),
      ["Paused", pauseOf],
      ["Action", (row) => html`<div class="actions"><${ChangeKeyLimits} about=${about} limited=${row} onDone=${onChange} />
        ${row.paused && html`<${ResumeKey} about=${about} limited=${row} onDone=${onChange} />`}</div>`],
    ]} />
    ${(cursor || page?.cursor) && pager(page?.cursor, rows)}</section>`;
}
