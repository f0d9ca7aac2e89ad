// The messages of a topic in one state, and what can be done to them.

import { html, useMemo, useState } from "./vendor/htm-preact.js";
import { Action } from "./action.js";
import { get, nameIn, post, stringify } from "./api.js";
import { escaped } from "./escapes.js";
import { Hints, withHints } from "./hints.js";
import { Cancel } from "./cancel.js";
import { useCursor, useLive } from "./live.js";
import { ACTIONS, Excerpt, JobLink, Json, Name, Problem, Table, TopicLink, count, duration, moment, plural, preciseDuration, titleOf } from "./parts.js";
import { PEEK_MAX, checkMessages } from "./shown.js";
import { errorOfStep, fateOf, retryErrorOf, waitsOf } from "./waits.js";

export const STATE_TITLES = { ready: "Ready", delayed: "Delayed", inflight: "In flight", waiting: "Behind an ordering key", dead: "Dead letters", finished: "Finished" };
const NO_MESSAGES = {
  ready: "No message can be delivered now.",
  delayed: "No message is delayed.",
  inflight: "No message is being worked on.",
  waiting: "No message waits for another one of its ordering key, or for a batch.",
  dead: "No dead letters.",
  finished: "No finished message is kept. A topic keeps them if it has the setting keep_finished_ms.",
};
const TIME_TITLES = { dead: "Died", inflight: "Running for", delayed: "Status", finished: "Ended" };
const PER_REQUEST = 1000;
const PAYLOAD_SHOWN = 500;
const SKIPPED_SHOWN = 5;
// The node sorts finished messages for each request.
const FINISHED_EVERY_MS = 5000;

/** The list that has a message whose state is one of /queue/find. */
export const listOf = ({ state, finished_ms }) => (finished_ms ? "finished" : state);

/** The queue that has sent a message here as a dead letter, if one has. */
export const sourceOf = ({ message: { headers = {} } }) =>
  headers["dead-topic"] && "dead-reason" in headers ? { topic: headers["dead-topic"], subscription: headers["dead-subscription"] } : undefined;

/** In a dead-letter topic, letters are ready, or wait behind their ordering key. */
export const isMovedLetter = (row, state) => ["ready", "waiting"].includes(state) && Boolean(sourceOf(row));

/** A page of /queue/peek with the call of each job. */
export const describe = (about, which) => post("/queue/peek", { ...about, ...which, describe: true });

/** The beginning of a value as JSON in one line, with spaces at which it can wrap. */
const previewOf = (data) => stringify(data).slice(0, PAYLOAD_SHOWN + 1)
  .replace(/"(?:[^"\\]|\\.)*"?|\[]|{}|([[{,:])|([\]}])/g, (token, opening, closing) => (opening ? `${token} ` : closing ? ` ${token}` : token));

/** A job's call, or a message's data in one line or wrapped over several. It opens to the whole message. */
function Payload({ row: { call, message }, isWrapped }) {
  const [isOpen, setOpen] = useState(false);
  const text = useMemo(() => escaped(call) ?? previewOf(message.data), [message]);
  const isCut = call ? call.endsWith("…") : text.length > PAYLOAD_SHOWN;
  return html`<details onToggle=${(event) => setOpen(event.target.open)}><summary class=${`payload${call ? " call" : ""}${call || isWrapped ? " wrapped" : ""}`}>${isCut ? html`${text.slice(0, PAYLOAD_SHOWN - 1)}… <u>Show all</u>` : text}</summary>
    ${isOpen && html`<${Json} value=${message} />`}</details>`;
}

/** Redrives up to `most` dead letters. It stops there, because they may die again meanwhile. */
export async function redrive(post, which, most) {
  let done = 0;
  const warnings = new Set();
  for (;;) {
    const { redriven, left, more, skipped = 0, skipped_jobs, warning, elsewhere } = await post("/queue/redrive", which.ids ? which : { ...which, max: Math.min(most - done, PER_REQUEST) });
    done += redriven;
    if (warning) warnings.add(warning);
    if ((which.ids && !more) || !redriven || done + skipped >= most) {
      return html`${plural(done, "message")} will be delivered again. ${plural(left, "dead letter")} left.
        <${Hints} about=${which} response=${{ elsewhere, warning: [...warnings].join(" ") }} />
        ${skipped > 0 && html`<div class="problem"><strong>${plural(skipped, "job")} skipped.</strong>
          ${skipped_jobs.slice(0, SKIPPED_SHOWN).map(({ id, detail }) => html`<p><${JobLink} topic=${which} id=${id} />: ${detail}</p>`)}
          ${skipped > SKIPPED_SHOWN && html`<p>And ${plural(skipped - SKIPPED_SHOWN, "other")}.</p>`}</div>`}`;
    }
  }
}

export const RESTART_EFFECT = "Stored steps and signals are forgotten, so every step runs again, with new children.";
const FORCE_EFFECT = "Includes overtaken letters, which may undo newer work of their ordering key, and letters of unread signals.";
const FORCIBLE = ["overtaken", "order_unknown", "unread_signals"];

/** The dialog offers a restart, unless `which` already asks for one. */
export const Redrive = ({ which, most, ...action }) => html`<${Action} run=${({ restart, force }, post) => redrive(post, { ...which, ...(restart && { restart: true }), ...(force && { force: true }) }, most)} ...${action}>
  ${!which.restart && html`<label class="choice"><input type="checkbox" name="restart" /> Restart durable jobs<small>${RESTART_EFFECT}</small></label>`}
  <label class="choice"><input type="checkbox" name="force" /> Force<small>${FORCE_EFFECT}</small></label><//>`;

/** Removes messages until about `most` are gone. It stops there, because others may come meanwhile. */
async function purgePages(post, which, most) {
  let removed = 0;
  let firstResponse;
  for (;;) {
    const response = await post("/queue/purge", which);
    firstResponse ??= response;
    removed += response.purged;
    if (!response.more) return { removed, firstResponse };
    if (removed >= most) return { removed, firstResponse, hasMore: !which.ids };
  }
}

export async function purge(post, which, most = Infinity) {
  const { removed, firstResponse, hasMore } = await purgePages(post, which, most);
  return withHints(`${plural(removed, "message")} removed.${hasMore ? " There are more than the page had counted, and the rest stay." : ""}`, which, firstResponse);
}

/** Removes those of the messages that are still in the state in which the page showed them. `targets`: the `id` and `state` of each. */
async function purgeShown(post, about, targets) {
  const resting = targets.filter(({ state }) => state !== "inflight");
  let total = 0;
  let hinting;
  for (const state of new Set(resting.map((target) => target.state))) {
    const ids = resting.filter((target) => target.state === state).map(({ id }) => id);
    const { removed, firstResponse } = await purgePages(post, { ...about, state, ids }, Infinity);
    total += removed;
    if (firstResponse.elsewhere) hinting = firstResponse;
  }
  const sentences = [
    `${plural(total, "message")} removed.`,
    total < resting.length && `${plural(resting.length - total, "message")} had changed state or ended since the page was loaded.`,
    resting.length < targets.length && `${plural(targets.length - resting.length, "message", "stay")}: what is in flight can only be cancelled.`,
  ];
  return withHints(sentences.filter(Boolean).join(" "), about, hinting);
}

/** For the id of each of the first delayed messages, or of those in `ids`: whether it is a job that waits in a step. */
async function readSuspended(post, about, ids) {
  const suspended = new Map(ids?.map((id) => [id, false]));
  let offset = 0;
  while (offset < (ids?.length ?? PER_REQUEST)) {
    const which = ids ? { ids: ids.slice(offset, offset + PEEK_MAX) } : { state: "delayed", offset };
    const { messages, next, now_ms } = await post("/queue/peek", { ...about, ...which, max: PEEK_MAX, describe: true });
    for (const row of messages) suspended.set(row.id, waitsOf(row.waits, now_ms) !== "");
    if (next == null) break;
    offset = ids ? offset + next : next;
  }
  return [...suspended].slice(0, PER_REQUEST);
}

/** The attempts so far, with the limit if the message has its own. */
export const attemptsOf = ({ attempts = 0, max_deliveries }) => (max_deliveries ? `${attempts} of ${max_deliveries}` : String(attempts));

const KICK_LIMIT = "This does not end a job's sleep, a step's backoff, or a wait for a signal or for children.";

/** A kicked job that waits in a step runs up to that step, and is suspended again. So these are counted separately. */
async function kick(post, about, chosen) {
  const messages = await readSuspended(post, about, chosen);
  const kickThose = async (areSuspended) => {
    const ids = messages.filter(([, isSuspended]) => isSuspended === areSuspended).map(([id]) => id);
    return (await post("/queue/kick", { ...about, ids })).kicked;
  };
  const ended = `Ended the delay of ${plural(await kickThose(false), "message")}.`;
  const suspended = await kickThose(true);
  return suspended ? `${ended} ${plural(suspended, "job")} will go on sleeping or waiting, after a check by a worker.` : ended;
}

/** Why it failed. A dead letter that another topic sent here has that in its headers. */
export const failureOf = ({ reason, error, traceback, waits, message: { headers = {} } }) => ({
  reason: reason ?? headers["dead-reason"],
  error: waits?.map(errorOfStep).findLast(Boolean) ?? error ?? headers["dead-error"],
  traceback: traceback ?? headers["dead-traceback"],
});

const Failure = ({ reason, error }) => html`<${Excerpt}>${error || reason}<//>${error && reason && html`<small><${Excerpt}>${reason}<//></small>`}`;

const removalNote = (state) => (state === "dead" || state === "finished" ? "" : " Unlike a cancel, this does not start a job's cleanups.");

const SOURCES_SHOWN = 5;
const namesOf = (ids) => (ids.length === 1 ? ids[0] : plural(ids.length, "message"));

function sourcesOf(letters) {
  const titles = [...new Set(letters.map((row) => titleOf(sourceOf(row))))];
  const hidden = titles.length - SOURCES_SHOWN;
  return titles.slice(0, SOURCES_SHOWN).join(", ") + (hidden > 0 ? ` and ${hidden} more` : "");
}

/** The button that redrives these rows of a list, which are all dead or all moved letters. It needs a row that is not known to be skipped, or that force would take. */
export function RedriveSome({ about, state, rows, suffix = "", onDone }) {
  const ids = rows.map((row) => row.id);
  const question = state === "dead" ? `Deliver ${namesOf(ids)} again?` : `Send ${namesOf(ids)} back to ${sourcesOf(rows)}?`;
  return html`<${Redrive} label=${`Redrive${suffix}`} question=${question} which=${{ ...about, ids }} check=${() => checkMessages(about, rows)} onDone=${onDone} disabled=${rows.every(({ redrive_skip }) => redrive_skip && !FORCIBLE.includes(redrive_skip.reason))} />`;
}

/** The other buttons for these `targets`, each an `id`, its `message` and its `state`. `state`: the one that they share, if any. `suffix` ends each label. */
export function ForSome({ about, state, targets, suffix = "", onDone }) {
  const ids = targets.map(({ id }) => id);
  const them = namesOf(ids);
  const shared = { check: () => checkMessages(about, targets), onDone, disabled: !ids.length };
  return html`
    ${state === "delayed" && html`<${Action} label=${`Deliver${suffix} now`} question=${`Make ${them} ready now? ${KICK_LIMIT}`} run=${(_, post) => kick(post, about, ids)} ...${shared} />`}
    ${state !== "inflight" && html`<${Action} label=${`Remove${suffix}`} danger question=${`Remove ${them} permanently?${removalNote(state)}`} run=${(_, post) => purgeShown(post, about, targets)} ...${shared} />`}`;
}

/** What the buttons for a whole list act on. If the page shows all of it, that is exactly its `ids`. Otherwise it is the state. */
function scopeOf(about, state, total, ids) {
  const noun = state === "dead" ? "dead letter" : `${state} message`;
  if (ids) return { them: `the ${plural(ids.length, noun)} of ${titleOf(about)} on this page`, later: "" };
  const counted = total == null ? "" : ` The page counted ${count(total)}.`;
  return { them: `all ${noun}s of ${titleOf(about)}`, later: `${counted} Any that have arrived since are included.` };
}

/** `counts`: of the topic's messages by state. `letters`: the moved letters that the page shows. `rows`: given if it shows the whole list. */
function ForAll({ about, state, counts, letters, rows, onDone }) {
  const ids = rows?.map((row) => row.id);
  const shared = { check: rows && (() => checkMessages(about, rows)), onDone };
  const total = ids?.length ?? counts?.[state];
  const { them, later } = scopeOf(about, state, total, ids);
  const sendBack = `Send every dead letter in ${titleOf(about)} back to the topic in which it died? That includes ${sourcesOf(letters)}, and any other topic whose letters are here when you confirm.`;
  const redriveQuestion = ids ? `Deliver ${them} again?` : `Deliver the oldest ${plural(total ?? 0, "dead letter")} of ${titleOf(about)} again?`;
  const kickQuestion = `Deliver ${them} now?${later}${ids ? "" : ` This takes the first ${count(PER_REQUEST)}.`} ${KICK_LIMIT}`;
  const purgeQuestion = (counted) => `Remove ${them} permanently?${scopeOf(about, state, counted, ids).later} This cannot be undone.${removalNote(state)}`;
  const purgeAll = (_, post, counted) => (ids ? purgeShown(post, about, ids.map((id) => ({ id, state }))) : purge(post, { ...about, state }, counted));
  const recount = ids ? undefined : async () => (await get(nameIn("/queue", about.topic), { subscription: about.subscription }))[state];
  return html`
    ${state === "dead" && html`<${Redrive} label="Redrive all" question=${redriveQuestion} which=${{ ...about, ids }} most=${total} ...${shared} disabled=${!total} />`}
    ${counts && letters.length > 0 && html`<${Redrive} label="Redrive all" question=${sendBack} which=${about} most=${counts.ready + counts.waiting + counts.dead} onDone=${onDone} />`}
    ${state === "delayed" && html`<${Action} label="Deliver all now" question=${kickQuestion} run=${(_, post) => kick(post, about, ids)} ...${shared} />`}
    <${Action} label="Purge" danger question=${purgeQuestion} total=${total ?? 0} recount=${recount} run=${purgeAll} ...${shared} disabled=${total === 0} />`;
}

function timeOf(state, row, nowMs) {
  if (state === "dead") return moment(row.until_ms);
  if (state === "finished") return html`${moment(row.finished_ms)}<small>${row.state}</small>`;
  if (state === "inflight") return html`${duration(nowMs - row.delivered_ms)}<small>on <${Name}>${row.consumer}<//></small>`;
  if (state !== "delayed") return moment(row.message.ts * 1000);
  if (row.misfit) return html`<div class="wait">It waits for code that fits. ${fateOf(row.misfit, nowMs)}</div>`;
  const waits = waitsOf(row.waits, nowMs);
  if (waits) return html`<div class="wait">${escaped(waits)}</div>`;
  const retryError = retryErrorOf(row);
  const due = `${retryError ? "Retry" : "Due"}\u00a0in\u00a0${duration(row.until_ms - nowMs)}`;
  // An error that the node knows has its own column.
  return retryError && !row.error ? html`${due}<small class="wait">${escaped(retryError)}</small>` : due;
}

function stateOf(row, nowMs) {
  const title = { inflight: "In flight", dead: "Dead letter" }[row.state] ?? row.state[0].toUpperCase() + row.state.slice(1);
  return html`<strong>${title}</strong><div>${row.finished_ms ? moment(row.finished_ms) : timeOf(row.state, row, nowMs)}</div>`;
}

/** The last run, and the time since the publication. Only a job that is done has certainly run until its end. */
function durationOf({ state, delivered_ms, finished_ms, message }) {
  const since = (ms) => preciseDuration(finished_ms - ms);
  return finished_ms && html`<span title="From its last delivery to its end">${state === "done" && delivered_ms ? since(delivered_ms) : "–"}</span>
    <small title="From its publication to its end">${since(message.ts * 1000)}\u00a0in\u00a0total</small>`;
}

/** Messages with their buttons; `children` are further buttons. Without `state`, each row has its own. */
export function MessageTable({ about, state, label, rows, nowMs, none, onChange, children }) {
  const [chosen, setChosen] = useState([]);
  const shown = rows?.map((row) => row.id) ?? [];
  // Only what the user can see is acted on.
  const selected = shown.filter((id) => chosen.includes(id));
  const box = (label, ids) => html`<input type="checkbox" aria-label=${label} checked=${ids.every((id) => selected.includes(id))}
    onChange=${(event) => setChosen(event.target.checked ? [...selected, ...ids] : selected.filter((id) => !ids.includes(id)))} />`;
  const onDone = () => {
    setChosen([]);
    onChange();
  };
  const isResting = state !== "inflight";
  const hasAny = (field) => rows?.some(field);
  const states = new Set(rows?.filter((row) => !selected.length || selected.includes(row.id)).map(listOf));
  const commonState = state ?? (states.size === 1 ? [...states][0] : undefined);
  const canRedrive = (row) => commonState === "dead" || isMovedLetter(row, state ?? row.state);
  const redrivable = rows?.filter((row) => selected.includes(row.id) && canRedrive(row));
  const targets = rows?.filter((row) => selected.includes(row.id)).map((row) => ({ id: row.id, message: row.message, state: state ?? listOf(row) }));
  const columns = [
    isResting && [box("Select all of this page", shown), (row) => box(`Select ${row.id}`, [row.id])],
    ["Message", (row) => html`<${JobLink} topic=${about} id=${row.id} />
      <${Payload} row=${row} isWrapped=${state === "dead" || !state} />`],
    hasAny(sourceOf) && ["Died in", (row) => (sourceOf(row) ? html`<${TopicLink} topic=${sourceOf(row)} />` : "–")],
    hasAny((row) => row.message.key) && ["Ordering key", (row) => html`<${Name}>${row.message.key}<//>`],
    state ? [TIME_TITLES[state] ?? "Published", (row) => timeOf(state, row, nowMs)] : ["State", (row) => stateOf(row, nowMs)],
    hasAny((row) => row.finished_ms) && ["Duration", durationOf, true],
    hasAny((row) => row.attempts) && ["Attempts", attemptsOf, true],
    hasAny((row) => failureOf(row).error || failureOf(row).reason) && ["Error", (row) => html`<${Failure} ...${failureOf(row)} />`],
    !isResting && [ACTIONS, (row) => html`<div class="actions"><${Cancel} about=${about} row=${row} onDone=${onDone} /></div>`],
  ];
  return html`${isResting && shown.length > 0 && html`<div class="actions">
      ${hasAny(canRedrive) && html`<${RedriveSome} about=${about} state=${commonState} rows=${redrivable} suffix=" selected" onDone=${onDone} />`}
      <${ForSome} about=${about} state=${commonState} targets=${targets} suffix=" selected" onDone=${onDone} />${children}
    </div>`}
    <${Table} label=${label} rows=${rows} none=${none} columns=${columns.filter(Boolean)} />`;
}

export function Messages({ about, state, counts, changes, onChange }) {
  const [offset, pager] = useCursor([]);
  const isFinished = state === "finished";
  const load = () => describe(about, { state, offset: Number(offset), newest_first: isFinished });
  const { value, error } = useLive(load, [offset], isFinished ? FINISHED_EVERY_MS : undefined, changes);
  const letters = value?.messages.filter((row) => isMovedLetter(row, state)) ?? [];
  const isWholeList = value && !Number(offset) && value.next == null;
  return html`<div><h2>${STATE_TITLES[state]}</h2>
    <${Problem} error=${error} />
    ${!error && html`<${MessageTable} about=${about} state=${state} label=${STATE_TITLES[state]} rows=${value?.messages} nowMs=${value?.now_ms} none=${NO_MESSAGES[state]} onChange=${onChange}>
      <${ForAll} about=${about} state=${state} counts=${counts} letters=${letters} rows=${isWholeList ? value.messages : undefined} onDone=${onChange} /><//>`}
    ${pager(value?.next, value?.messages)}</div>`;
}
