// The sentence that follows a publish, with links to the new message.

import { html } from "./vendor/htm-preact.js";
import { get, nameIn } from "./api.js";
import { useLive } from "./live.js";
import { JobLink, Link, Name, pathOfJob } from "./parts.js";

/** A topic with subscriptions has a copy of the message in each of them, and none itself. */
export function Published({ topic, id }) {
  const { value, error } = useLive(() => get(nameIn("/queue", topic)), []);
  const subscriptions = Object.keys(value?.subscriptions ?? {}).sort();
  if ((value || error) && !subscriptions.length) return html`Published as <${JobLink} topic=${{ topic }} id=${id} />.`;
  const linkTo = (subscription, at) => html`${at ? ", " : " to "}<${Link} to=${pathOfJob({ topic, subscription }, id)}><${Name}>${subscription}<//><//>`;
  return html`Published as <code><${Name}>${id}<//></code>${subscriptions.map(linkTo)}.`;
}
