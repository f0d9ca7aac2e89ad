// Nodes, Redis servers, generations and scripts.

import { html } from "./vendor/htm-preact.js";
import { Action } from "./action.js";
import { BASE } from "./base-url.js";
import { get } from "./api.js";
import { useLive } from "./live.js";
import { ACTIONS, Advice, Json, Problem, Table, duration, moment } from "./parts.js";

const byId = (object) => Object.entries(object).map(([id, row]) => ({ id, ...row }));

export function UnfinishedUpgrade({ cluster }) {
  if (!cluster?.unfinished_upgrade) return null;
  const { detail, action, page } = cluster.unfinished_upgrade;
  return html`<div class="notice" role="note">
    <strong>An upgrade is not finished.</strong> ${detail}
    <p><${Advice}>${action}<//></p>
    <p><a href=${BASE + page}>How to finish it</a></p>
  </div>`;
}

/** A rollback names its version too, because "the previous one" changes with every activation. */
function Activate({ scriptSet: { id: version, state }, scripts, onDone }) {
  const isRollback = state === "former";
  const activate = async (_, post) => {
    await post("/scripts/activate", { version });
    return `All nodes run ${version} now.`;
  };
  const action = isRollback ? `Roll all nodes back to ${version}?` : `Activate ${version} on all nodes?`;
  const undoing = scripts.auto_activates && version !== scripts.shipped ? " With SIMPUL_SCRIPTS_AUTO=1, the leader then activates the installed set again." : "";
  return html`<${Action} label=${isRollback ? "Roll back" : "Activate"} danger=${isRollback} question=${action + undoing} run=${activate} onDone=${onDone} />`;
}

function Scripts() {
  const { value, error, reload } = useLive(() => get("/scripts"), []);
  if (!value) return html`<${Problem} error=${error} />`;
  const stage = async (_, post) => `${(await post("/scripts/stage", { version: value.shipped })).version} is loaded into Redis. Activate it next.`;
  return html`<${Problem} error=${error} />
    <${Table} label="Script sets" rows=${byId(value.sets)} none="None." columns=${[
      ["Version", (row) => html`<code>${row.id}</code>`],
      ["State", (row) => row.state],
      ["Staged", (row) => moment(row.staged_at_ms)],
      ["Loaded here", (row) => row.loaded || "yes"],
      [ACTIONS, (row) => row.state !== "active" && html`<${Activate} scriptSet=${row} scripts=${value} onDone=${reload} />`],
    ]} />
    <div class="actions">
      ${!(value.shipped in value.sets) && html`<${Action} label="Stage the scripts of this node" question=${`Load ${value.shipped} into Redis? Nothing runs it yet.`} run=${stage} onDone=${reload} />`}
    </div>`;
}

const SETTLED_STATES = ["primary", "in_sync", "backup"];

function ServerState({ state }) {
  const text = state.replace("_", " ");
  return SETTLED_STATES.includes(state) ? text : html`<strong>${text}</strong>`;
}

function ReplicationGroup({ servers }) {
  return html`<h2>Replication group</h2>
    <${Table} label="Replication group" rows=${servers} none="None." idOf=${(row) => row.address} columns=${[
      ["Server", (row) => row.address],
      ["State", (row) => html`<${ServerState} state=${row.state} />`],
      ["Generation", (row) => row.generation ?? "–", true],
      ["Round", (row) => row.rounds ?? "–", true],
      ["Version", (row) => row.version ?? "–"],
      ["Note", (row) => (row.detail ? html`<${Advice}>${row.detail}<//>` : "–")],
    ]} />`;
}

/** Only the leader has the reports of the nodes, and a new leader has none of a node that is down. */
function lastContactOf(node, cluster) {
  if (node.heard_ms != null) return `${duration(node.heard_ms)} ago`;
  const hasReports = Object.values(cluster.nodes).some((other) => other.heard_ms != null);
  if (hasReports) return "none with this leader";
  if (node.is_unreachable) return html`<strong>unreachable from this node</strong>`;
  return cluster.leader ? "unknown: the leader does not respond" : "unknown: no leader";
}

function redisContactOf(node, cluster) {
  if (node.heard_ms == null || node.heard_ms > cluster.settings.owner_silent_ms) return "unknown";
  return node.reaches_redis ? "yes" : "no";
}

export function Cluster() {
  const { value, error } = useLive(() => get("/cluster"), []);
  if (!value) return error ? html`<${Problem} error=${error} />` : html`<p class="quiet">Loading…</p>`;
  return html`<${UnfinishedUpgrade} cluster=${value} />
    <h2>Nodes</h2>
    <${Table} label="Nodes" rows=${byId(value.nodes)} none="None." columns=${[
      ["Node", (row) => html`<a href=${row.id}>${row.name}</a>${row.id === value.leader && html` <strong>leader</strong>`}`],
      ["Last contact", (row) => lastContactOf(row, value), true],
      ["Reaches Redis", (row) => redisContactOf(row, value)],
      ["Installed scripts", (row) => (row.shipped ? html`<code>${row.shipped}</code>` : "–")],
      ["Generation", (row) => row.generation ?? "–", true],
      ["Partitions", (row) => row.partitions.length, true],
    ]} />
    <h2>Redis</h2>
    <${Table} label="Redis" rows=${Object.entries(value.redis)} none="None." idOf=${([address]) => address} columns=${[
      ["Address", ([address]) => address],
      ["Server", ([, row]) => row?.incarnation ?? "does not respond"],
      ["Accepted", ([, row]) => (row ? (row.is_blessed ? "yes" : "no") : "unknown")],
      ["Replicas", ([, row]) => (row?.replicas ? `${row.replicas}, ${row.in_sync.length} in sync` : (row?.replicas ?? "–")), true],
    ]} />
    ${value.redis_group && html`<${ReplicationGroup} servers=${value.redis_group} />`}
    <h2>Scripts</h2><${Scripts} />
    <h2>Generations</h2>
    <${Table} label="Generations" rows=${value.generations} none="None." idOf=${(row) => row.number} columns=${[
      ["Number", (row) => row.number, true], ["Started", (row) => moment(row.at_ms)], ["Reason", (row) => row.why]]} />
    <details><summary>Settings</summary><${Json} value=${value.settings} /></details>`;
}
