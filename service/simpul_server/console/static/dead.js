// The dead letters of a topic, grouped by their error.

import { html, useMemo } from "./vendor/htm-preact.js";
import { Action } from "./action.js";
import { post } from "./api.js";
import { distinguished } from "./group-names.js";
import { Hints } from "./hints.js";
import { Redrive, purge } from "./messages.js";
import { useLive } from "./live.js";
import { ACTIONS, Link, Problem, Table, Whole, count, moment, pathOfJob, plural } from "./parts.js";
import { checkGroup } from "./shown.js";

// Grouping reads every dead letter, up to 250,000. So more letters are grouped less often.
const EVERY_MS = 30_000;
const LETTERS_PER_INTERVAL = 25_000;
const SLOWDOWN_MAX = 10;

function withDistinctNames(groups) {
  const errors = distinguished(groups.map((group) => group.error));
  const reasons = distinguished(groups.map((group) => group.reason));
  return groups.map((group, at) => ({ ...group, error: errors[at], reason: reasons[at] }));
}

/** It is not cut, because its end may be all that distinguishes it. */
function GroupName({ group: { error, reason } }) {
  const whole = (text) => html`<div class="excerpt whole"><${Whole}>${text}<//></div>`;
  return html`${whole(error || reason)}${error && reason && html`<small>${whole(reason)}</small>`}`;
}

/** A group that is no longer listed is no larger than the last one that is. */
async function countOf(about, name) {
  const { groups, others } = await post("/queue/dead-groups", about);
  return groups.find(({ group }) => group === name)?.count ?? Math.min(others, groups.at(-1)?.count ?? 0);
}

function ForGroup({ about, group, onDone }) {
  // A node lists all ids of a small group.
  const isListed = group.ids.length === group.count;
  const which = isListed ? { ...about, ids: group.ids.toReversed() } : { ...about, group: group.group };
  const later = isListed ? "" : " Any that have joined the group since may be included.";
  const check = () => isListed && checkGroup(about, group);
  // The letters of a redrive whose response was lost may have been delivered again because of it.
  const checkRedrive = ({ isRepeat }) => !isRepeat && check();
  const remove = (_, post, total) => purge(post, { ...which, state: "dead" }, total);
  const recount = isListed ? undefined : () => countOf(about, group.group);
  const them = (total) => `${plural(total, "dead letter")} with errors like “${group.error || group.reason}”${group.error && ` (${group.reason})`}`;
  return html`<div class="actions">
    <${Link} class="button" to=${pathOfJob(about, group.ids[0])}>See one<//>
    <${Redrive} label="Redrive group" question=${`Deliver ${them(group.count)} again?${later}`} which=${which} most=${group.count} check=${checkRedrive} onDone=${onDone} />
    <${Action} label="Remove group" danger question=${(total) => `Remove ${them(total)} permanently?${later}`} total=${group.count} recount=${recount} check=${check} run=${remove} onDone=${onDone} />
  </div>`;
}

export function DeadGroups({ about, total, changes, onChange }) {
  const slowdown = Math.min(total / LETTERS_PER_INTERVAL, SLOWDOWN_MAX);
  const { value, error } = useLive(() => post("/queue/dead-groups", about), [], EVERY_MS, changes, slowdown);
  const groups = useMemo(() => value && withDistinctNames(value.groups), [value]);
  const hints = html`<${Hints} about=${about} response=${value ?? undefined} />`;
  if (!total) return html`<div>${hints}</div>`;
  return html`<div>${hints}<h2>By error</h2>
    <${Problem} error=${error} />
    ${!error && html`<${Table} label="By error" rows=${groups} none="None." idOf=${(group) => group.group} columns=${[
      ["Letters", (group) => html`<strong>${count(group.count)}</strong>`, true],
      ["Error", (group) => html`<${GroupName} group=${group} />`],
      ["Last", (group) => html`${moment(group.last_ms)}${group.count > 1 && html`<small>first\u00a0${moment(group.first_ms)}</small>`}`],
      [ACTIONS, (group) => html`<${ForGroup} about=${about} group=${group} onDone=${onChange} />`],
    ]} />`}
    ${value?.others > 0 && html`<p class="quiet">Smaller groups have ${plural(value.others, "more letter")}.</p>`}
    ${value?.examined < value?.total && html`<p class="quiet">These are the oldest ${count(value.examined)} of ${count(value.total)}.</p>`}</div>`;
}
