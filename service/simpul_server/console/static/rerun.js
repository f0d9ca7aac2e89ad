// The dialog that runs a job again from one of its steps, or from its beginning. It first shows what will run again.

import { html, useEffect, useRef, useState } from "./vendor/htm-preact.js";
import { Action } from "./action.js";
import { post } from "./api.js";
import { escaped } from "./escapes.js";
import { withHints } from "./hints.js";
import { Problem, Whole, count, plural } from "./parts.js";

/** Precedes the name of a signal in that of its input, which could otherwise hide a property of the form. */
const SIGNAL_INPUT = "signal:";

const isPossible = (outcome) => outcome && (!outcome.reason || outcome.reason === "has_signals");

function SignalChoice({ name }) {
  return html`<label>Signal “${escaped(name)}”
    <select name=${SIGNAL_INPUT + name} required>
      <option value="">Choose…</option>
      <option value="keep">Keep: the new run receives it</option>
      <option value="drop">Drop: it must be sent again</option>
    </select></label>`;
}

/** Makes the dry run when the dialog opens. */
function Preview({ request, preview: { outcome, error }, onPreview }) {
  useEffect(() => {
    let isShown = true;
    const show = (preview) => isShown && onPreview(preview);
    post("/queue/rerun", { ...request, dry_run: true }).then(({ jobs }) => show({ outcome: jobs[0] }), (refusal) => show({ error: refusal }));
    return () => {
      isShown = false;
      onPreview({});
    };
  }, []);
  if (error) return html`<${Problem} error=${error} />`;
  if (!outcome) return html`<p class="quiet">Checking what would run again…</p>`;
  if (!isPossible(outcome)) return html`<p class="notice">This job cannot be rerun. ${escaped(explain(outcome))}</p>`;
  const { steps, step_count, signals } = outcome;
  if (!step_count && !signals.length) return html`<p><strong>The whole job will run again.</strong> Earlier effects are not undone.</p>`;
  return html`<p><strong>${plural(step_count, "stored step")} will run again, and so will every step that has no stored result yet.</strong> Earlier effects are not undone, and unfinished children of these steps are cancelled. Dead ones can no longer be redriven.</p>
    <ul class="rerun-steps" tabindex="0" aria-label="Stored steps that will run again">
      ${steps.map((name) => html`<li><${Whole}>${name}<//></li>`)}
      ${step_count > steps.length && html`<li>and ${count(step_count - steps.length)} more</li>`}
    </ul>
    ${signals.map((name) => html`<${SignalChoice} key=${name} name=${name} />`)}`;
}

function explain({ reason, detail }) {
  return ["step_missing", "step_newer", "has_signals"].includes(reason) ? "It has changed meanwhile. Check its history again." : detail;
}

/** Without `step`, the job must be done. `finishedMs` is then the time of its end. */
export function Rerun({ about, id, step, finishedMs, onDone }) {
  const [preview, setPreview] = useState({});
  const latestPreview = useRef();
  latestPreview.current = preview;
  // If somebody else reruns the job meanwhile, this request skips it.
  const request = { ...about, ids: [id], step: step?.name, stored_before_ms: (step?.at_ms ?? finishedMs) + 1 };
  const rerun = async (inputs, post) => {
    const chosen = (choice) => latestPreview.current.outcome.signals.filter((name) => inputs[SIGNAL_INPUT + name] === choice);
    const response = await post("/queue/rerun", { ...request, keep_signals: chosen("keep"), drop_signals: chosen("drop") });
    const [outcome] = response.jobs;
    const effect = step ? `The job repeats ${plural(outcome.step_count, "stored step")}, and then runs to its end.` : "The job runs again.";
    const text = outcome.reason ? `The job was not rerun. ${explain(outcome)}` : effect;
    return withHints(text, about, response);
  };
  return html`<${Action} danger label=${step ? "Rerun" : "Run again"} question=${`Run ${id} again from ${step ? `“${step.name}”` : "its beginning"}?`} canConfirm=${isPossible(preview.outcome) ?? false} run=${rerun} onDone=${onDone}>
    <div><${Preview} request=${request} preview=${preview} onPreview=${setPreview} /></div><//>`;
}
