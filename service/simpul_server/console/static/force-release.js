// The button that ends the holds which a lock's page shows. A later hold has another token, and stays.

import { html } from "./vendor/htm-preact.js";
import { Action, listed } from "./action.js";
import { plural } from "./parts.js";

const namesOf = (holds) => listed(holds.map(({ owner, token }) => `${owner} (token ${token})`), ", ");

/** Whether the hold still existed. */
async function endHold(post, request) {
  try {
    await post("/lock/force-release", request);
    return true;
  } catch (error) {
    if (error.code !== "no_such_hold") throw error;
    return false;
  }
}

export function ForceRelease({ resource, holders, holderCount, onDone }) {
  const release = async ({ reason }, post) => {
    const [released, ended] = [[], []];
    for (const { owner, token } of holders) {
      const existed = await endHold(post, { resource, reason, owner, token });
      (existed ? released : ended).push({ owner, token });
    }
    const sentences = [
      released.length > 0 && `Released: ${namesOf(released)}. A holder learns this when it renews. Until then, only the fencing token stops its writes.`,
      ended.length > 0 && `Not released, because the hold had already ended or was upgraded: ${namesOf(ended)}.`,
    ];
    return sentences.filter(Boolean).join(" ");
  };
  const others = holderCount > holders.length ? ` ${plural(holderCount - holders.length, "further hold", "stay")}.` : "";
  return html`<${Action} label="Force release" danger fields=${[{ name: "reason", title: "Reason, for the history and the audit log", isProse: true }]}
    question=${`Take ${resource} away from ${namesOf(holders)}? A holder may still be working.${others}`} run=${release} onDone=${onDone} />`;
}
