// What a response says about the messages that its request has not reached, with links to them.

import { html } from "./vendor/htm-preact.js";
import { escaped } from "./escapes.js";
import { JobLink, TopicLink } from "./parts.js";

const LINKS_MAX = 10;

function linksOf(about, { subscriptions = [], dead_letter_topic: topic, moved_ids = {} }) {
  const links = [
    ...subscriptions.map((subscription) => html`<${TopicLink} topic=${{ topic: about.topic, subscription }} />`),
    topic && html`<${TopicLink} topic=${{ topic }} />`,
    ...Object.values(moved_ids).map((id) => html`<${JobLink} topic=${{ topic }} id=${id} />`),
  ];
  return links.filter(Boolean).slice(0, LINKS_MAX);
}

export function Hints({ about, response: { elsewhere, warning } = {} }) {
  return html`${warning && html`<div class="notice">${escaped(warning)}</div>`}
    ${elsewhere && html`<div class="notice">${escaped(elsewhere.detail)}${linksOf(about, elsewhere).map((link) => html`<p>${link}</p>`)}</div>`}`;
}

/** The outcome of an action, followed by the hints of its response. */
export const withHints = (outcome, about, response) => html`${escaped(outcome)}<${Hints} about=${about} response=${response} />`;
