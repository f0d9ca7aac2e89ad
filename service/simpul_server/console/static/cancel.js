// The button that cancels a job, and what a cancel does to the job's family.

import { html } from "./vendor/htm-preact.js";
import { Action, listed } from "./action.js";
import { post } from "./api.js";
import { escaped } from "./escapes.js";
import { withHints } from "./hints.js";
import { useLive } from "./live.js";
import { Problem, plural } from "./parts.js";
import { checkMessages } from "./shown.js";
import { childCount, isOpen } from "./waits.js";

function effectsOf({ state, journal: { steps = [], cleanups = [] } = {}, message: { headers = {} } }) {
  const held = cleanups.filter((cleanup) => cleanup.message).map(({ name }) => `“${name}”`);
  const groups = steps
    .filter((step) => step.children && isOpen(step))
    .map(({ name, children }) => `“${name}” (${childCount(children.count)} in ${children.topic})`);
  const effects = [
    state === "inflight" && "Its worker is asked to stop. If the job finishes first, it is done, and the cancel has no effect.",
    groups.length > 0 && `The unfinished children of ${listed(groups, ", ")} are cancelled too, and any cleanups that they hold start.`,
    held.length > 0 && html`<strong>This starts ${plural(held.length, "cleanup")} of this job: ${escaped(listed(held.toReversed(), ", then "))}.</strong>`,
    headers["parent-id"] && `Its parent ${headers["parent-id"]} gets a failed child. If the parent then fails, its cleanups start.`,
    headers["cleanup-of"] && `This job is the cleanup “${headers["cleanup-name"]}” of ${headers["cleanup-of"]}. Without it, that work is not undone.`,
  ];
  return effects.filter(Boolean);
}

/** Reads the job when the dialog opens, because the rows of a list have no journal. */
function Effects({ about, id }) {
  const { value: job, error } = useLive(() => post("/queue/find", { ...about, id }), []);
  if (error) return html`<${Problem} error=${error} />`;
  if (!job) return html`<p class="quiet">Checking for cleanups and children…</p>`;
  return effectsOf(job).map((effect) => html`<p>${escaped(effect)}</p>`);
}

export function Cancel({ about, row, onDone }) {
  const { id } = row;
  const cancel = async (_, post) => {
    const { cancelled, state, elsewhere, warning } = await post("/queue/cancel", { ...about, id });
    if (!cancelled) return withHints(`Too late: it is ${state}.`, about, { elsewhere });
    const outcome = state === "cancelling" ? "Its worker is asked to stop. It is not delivered again." : "It is cancelled.";
    return withHints(outcome, about, { warning });
  };
  return html`<${Action} label="Cancel job" danger question=${`Cancel ${id}? It will not be delivered again.`} check=${() => checkMessages(about, [row])} run=${cancel} onDone=${onDone}>
    <div><${Effects} about=${about} id=${id} /></div><//>`;
}
