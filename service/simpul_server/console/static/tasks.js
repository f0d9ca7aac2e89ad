// The outcomes and run times of a topic's tasks.

import { html, useState } from "./vendor/htm-preact.js";
import { get } from "./api.js";
import { useLive } from "./live.js";
import { Link, Name, Table, count, duration, moment, pathOf } from "./parts.js";

export const TASKS_EVERY_MS = 5_000;
const OTHER = "(other)";
const PERIODS = [[15, "15 minutes"], [60, "hour"], [1440, "24 hours"]];

export const loadFailingTasks = () => get("/tasks/failing");

function runTime(value) {
  const ms = Number(Number(value).toPrecision(2));
  if (value == null) return "–";
  if (ms < 1000) return `${ms}\u00a0ms`;
  return ms < 60_000 ? duration(ms) : `${Number((ms / 60_000).toPrecision(2))}\u00a0min`;
}

function failures({ done, failed }) {
  if (!failed) return "0";
  const text = `${count(failed)}\u00a0(${Math.round((100 * failed) / (done + failed)) || "<1"}\u00a0%)`;
  return failed > done ? html`<strong>${text}</strong>` : text;
}

export function Tasks({ about }) {
  const [minutes, setMinutes] = useState(60);
  const { value, error } = useLive(() => get("/tasks", { ...about, minutes }), [minutes], TASKS_EVERY_MS);
  const isNamed = ({ task }) => task && task !== OTHER;
  const name = (row) => (isNamed(row) ? html`<${Link} to=${pathOf(about, "search", row.task)}><${Name}>${row.task}<//><//>` : row.task || "(no task name)");
  const deadLetters = (row) => {
    if (!row.dead) return value.dead_is_exact ? "0" : "none found";
    const [place, ...state] = value.dead_letter_topic ? [{ topic: value.dead_letter_topic }] : [about, "dead"];
    const to = isNamed(row) ? pathOf(place, "search", row.task, ...state) : pathOf(place, ...state);
    return html`<${Link} to=${to}>${!value.dead_is_exact && row.task !== OTHER && "at least "}${count(row.dead)}<//>`;
  };
  return html`<section><h2>Tasks</h2>
    <div class="filters"><label>In the last <select value=${minutes} onChange=${(event) => setMinutes(Number(event.target.value))}>
      ${PERIODS.map(([length, title]) => html`<option value=${length}>${title}</option>`)}</select></label></div>
    <${Table} label="Tasks" rows=${value?.tasks} error=${error} none="No worker has reported a run in this time." idOf=${(row) => row.task} columns=${[
      ["Task", name],
      ["Done", (row) => count(row.done), true],
      ["Failed attempts", failures, true],
      ...(value?.tasks.some((row) => row.misfit) ? [["Runs that did not fit", (row) => count(row.misfit), true]] : []),
      ["Dead letters now", deadLetters, true],
      ["Median run time", (row) => runTime(row.median_ms), true],
      ["95th percentile", (row) => runTime(row.p95_ms), true],
    ]} />
    ${value?.tasks.length > 0 && html`<p class="quiet">Runs that workers have reported since ${moment(value.since_ms)}. A task that kills its worker shows only by its dead letters.
      The percentage leaves out suspended and postponed runs, so it can be high for a healthy durable task.
      ${!value.dead_is_exact && " Not all dead letters were examined."}</p>`}</section>`;
}
