// The banner above every page, which says what is wrong and how old the page's data is.

import { html } from "./vendor/htm-preact.js";
import { BASE } from "./base-url.js";
import { needsKey } from "./api.js";
import { useHealth } from "./health.js";
import { Advice, ErrorText, duration, moment } from "./parts.js";

/** What a node says about a fault or a warning. */
export const Finding = ({ detail, action, page }) => html`${detail}
  ${action && html`<p><${Advice}>${action}<//></p>`}
  ${page && html`<p><a href=${BASE + page}>Troubleshooting</a></p>`}`;

function KeyProblem({ error }) {
  if (error.code === "key_missing") return html`<strong>This node needs an API key.</strong> Enter yours at the top of the page.`;
  return html`<${ErrorText} error=${error} /><p>Enter another key at the top of the page.</p>`;
}

export function Banner() {
  const { isWell, error, faults, isSlow, isPaused, loadedAtMs } = useHealth();
  if (isWell) return null;
  const problems = [
    ...faults.map((fault) => html`<strong>${fault.concerns.join(", ")}:</strong> <${Finding} ...${fault} />`),
    error && html`<${needsKey(error) ? KeyProblem : ErrorText} error=${error} />`,
    isSlow && html`<strong>A part of this page is slow to load.</strong> The node has not responded to its request yet.`,
  ].filter(Boolean);
  // The age is outside the alert, or a screen reader would announce it each time it changes.
  return html`<section class=${`banner ${problems.length ? "problem" : "notice"}`} aria-label="Health" tabindex="0">
    ${problems.length > 0 && html`<div role="alert">${problems.map((problem) => html`<div>${problem}</div>`)}</div>`}
    <p>${isPaused && html`<strong>Updates are paused. </strong>`}
      ${loadedAtMs !== undefined && `The data on this page is ${duration(Date.now() - loadedAtMs)} old, from ${moment(loadedAtMs)}.`}</p>
  </section>`;
}
