// Checks that the target of an action is still the one that the page showed. A schedule's name and a message's id can be reused.
// A target that is gone passes, because the action itself reports that, or the outcome of its lost response.

import { Refusal, get, post, stringify } from "./api.js";
import { listed } from "./action.js";

export const PEEK_MAX = 100;

export const replaced = (what) => new Refusal({
  title: "Its target has changed, so this attempt did nothing.",
  detail: `${what} since the page showed it.`,
  action: "Go back, and check what is there now.",
}, 409);

/** A later message with the same id has another time of publication. */
export async function checkMessages({ topic, subscription }, rows) {
  const shownTimes = new Map(rows.map(({ id, message }) => [id, Number(message.ts)]));
  const unread = [...shownTimes.keys()];
  while (unread.length) {
    const { messages, next } = await post("/queue/peek", { topic, subscription, ids: unread.slice(0, PEEK_MAX), max: PEEK_MAX });
    const ids = messages.filter(({ id, message }) => Number(message.ts) !== shownTimes.get(id)).map(({ id }) => id);
    if (ids.length) throw replaced(`Another message has been published as ${listed(ids, ", ")}`);
    unread.splice(0, next ?? PEEK_MAX);
  }
}

/** A letter that was redriven since the group was listed may have died again, of another error. */
export async function checkGroup(about, { ids, last_ms }) {
  const { messages } = await post("/queue/peek", { ...about, ids });
  const later = messages.filter(({ until_ms }) => until_ms > last_ms).map(({ id }) => id);
  if (later.length) throw replaced(`${listed(later, ", ")} has been delivered again`);
}

const definitionOf = (schedule) => stringify({ ...schedule, topic: undefined, next_ms: undefined });

export async function checkSchedule(row) {
  const { schedules } = await get("/schedules", { topic: row.topic });
  const present = schedules.find(({ name }) => name === row.name);
  if (present && definitionOf(present) !== definitionOf(row)) throw replaced(`The schedule ${row.name} has been changed`);
}
