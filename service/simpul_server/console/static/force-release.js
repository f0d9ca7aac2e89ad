// The button that takes a lock away from its holders.

import { html } from "./vendor/htm-preact.js";
import { Action } from "./action.js";
import { post } from "./api.js";

export function ForceRelease({ resource, onDone }) {
  const release = async ({ reason }) => {
    await post("/lock/force-release", { resource, reason });
    return "The lock is free, and the next in its queue gets it. Its holder learns it when it renews: only the fencing token stops its writes until then.";
  };
  return html`<${Action} label="Force release" danger fields=${[{ name: "reason", title: "Reason, for the history and the audit log" }]}
    question=${`Take ${resource} away from its holders? They may still be working.`} run=${release} onDone=${onDone} />`;
}
