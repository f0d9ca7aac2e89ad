// The button that pauses or resumes a topic. It sends only what it changes, so a pause that somebody else has set meanwhile stays.

import { html } from "./vendor/htm-preact.js";
import { Action } from "./action.js";
import { withHints } from "./hints.js";
import { titleOf } from "./parts.js";
import { pauseOf } from "./pauses.js";

const CHANGES = { consume: { consume: true }, publish: { publish: true }, both: { consume: true, publish: true } };

/** Empty if nothing is paused. */
export function pausesInWords({ paused_in, paused_out }, hasSubscriptions) {
  const deliveries = hasSubscriptions ? "Deliveries from its own queue are paused, but not those of its subscriptions." : "Deliveries are paused.";
  return [paused_out && deliveries, paused_in && "Publishing is paused."].filter(Boolean).join(" ");
}

function choicesOf(about, hasSubscriptions) {
  const refusal = about.subscription
    ? `Every publish to ${about.topic} is refused, unless this subscription is temporary: then it misses those messages.`
    : "Publishers are refused.";
  const stop = hasSubscriptions
    ? "Only its own queue stops. Its subscriptions go on delivering: pause each on its page."
    : "Messages wait until it is resumed.";
  return [
    ["consume", "Deliveries only", `Publishers go on. ${stop}`],
    ["publish", "Publishing only", `${refusal} Workers go on.`],
    ["both", "Both", `${refusal} ${stop}`],
  ];
}

export function Pause({ about, settings, hasSubscriptions, onDone }) {
  const change = async (post, changes) => {
    const response = await post("/queue/pause", { ...about, ...changes });
    return withHints(pausesInWords(response.settings, hasSubscriptions) || `${titleOf(about)} is no longer paused.`, about, response);
  };
  if (settings.paused_in || settings.paused_out) {
    const resume = (_, post) => change(post, { ...(settings.paused_in && { publish: false }), ...(settings.paused_out && { consume: false }) });
    return html`<${Action} label="Resume" question=${`Resume ${pauseOf(settings)} of ${titleOf(about)}?`} run=${resume} onDone=${onDone} />`;
  }
  const pause = ({ what }, post) => change(post, CHANGES[what]);
  return html`<${Action} label="Pause" question=${`Pause ${titleOf(about)}? Messages in flight are not affected.`} run=${pause} onDone=${onDone}>
    ${choicesOf(about, hasSubscriptions).map(([name, title, effect], at) => html`<label class="choice">
      <input type="radio" name="what" value=${name} defaultChecked=${at === 0} /> ${title}<small>${effect}</small></label>`)}
  <//>`;
}
