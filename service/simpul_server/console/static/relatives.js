// Reads the states of a job's children and cleanups, which are messages of their own.

import { get, nameIn, post } from "./api.js";
import { failureOf } from "./messages.js";
import { lacksScope } from "./api.js";
import { isOpen } from "./waits.js";

export const CHILDREN_SHOWN = 10;
const PEEK_MAX = 100;
const SINGLE_READS_MAX = 10;

/** The queue in which a job ran. A dead letter may have moved here from another. */
export const originOf = (about, { message: { headers = {} } }) =>
  headers["dead-topic"] ? { topic: headers["dead-topic"], subscription: headers["dead-subscription"] } : about;

export const childId = ({ stem }, index) => `${stem}-${index}`;

/** A relative may be in a topic that the API key may not read. That must not hide the states of the others. */
function noneIfForbidden(error) {
  if (!lacksScope(error)) throw error;
  return [];
}

/** The messages with these ids. Their `state` is that of /queue/find, "gone", or "unfinished" if there are many such. */
async function readMessages(queue, ids) {
  const found = new Map(ids.map((id) => [id, { id, state: "gone" }]));
  let offset = 0;
  while (offset !== null && offset < ids.length) {
    const page = await post("/queue/peek", { ...queue, ids, offset, max: PEEK_MAX });
    for (const row of page.messages) found.set(row.id, { ...row, state: row.state ?? (row.reason ? "dead" : "unfinished") });
    offset = page.next;
  }
  const unfinished = [...found.values()].filter(({ state }) => state === "unfinished");
  await Promise.all(unfinished.slice(0, SINGLE_READS_MAX).map(async ({ id }) => {
    try {
      found.set(id, await post("/queue/find", { ...queue, id }));
    } catch (error) {
      if (error.code !== "message_unknown") throw error;
      found.set(id, { id, state: "gone" });
    }
  }));
  return [...found.values()];
}

const byId = (messages) => new Map(messages.map((message) => [message.id, message]));

/** A dead letter that has moved leaves a finished record, or nothing if its job is not kept. */
const mayHaveMoved = ({ state, finished_ms }) => state === "gone" || (state === "dead" && Boolean(finished_ms));

/** The released cleanups by id. One may have moved to its `deadLetterTopic`, as the message `movedId`. */
export async function loadCleanups(queue, cleanups) {
  const ids = cleanups.filter((cleanup) => cleanup.released).map((cleanup) => cleanup.id);
  const messages = await readMessages(queue, ids.toReversed()).catch(noneIfForbidden);
  const candidates = messages.filter(mayHaveMoved);
  if (!candidates.length) return byId(messages);
  const { settings } = await get(nameIn("/queue", queue.topic), { subscription: queue.subscription });
  const topic = settings.dead_letter_topic;
  if (!topic) return byId(messages);
  for (const cleanup of candidates) cleanup.deadLetterTopic = topic;
  for (const cleanup of candidates.slice(0, SINGLE_READS_MAX)) {
    const letters = await post("/queue/search", { topic, text: `${cleanup.id}~` }).then((page) => page.messages, noneIfForbidden);
    const letter = letters.find(({ id }) => id.startsWith(`${cleanup.id}~`));
    if (letter) Object.assign(cleanup, failureOf(letter), { state: "dead", movedId: letter.id });
  }
  return byId(messages);
}

/** The first children of the open steps, by id. The journal has the outcomes of the other steps. */
export async function loadChildren(steps) {
  const firstOf = ({ children }) =>
    Array.from({ length: Math.min(children.published, CHILDREN_SHOWN) }, (_, index) => ({ topic: children.topic, id: childId(children, index) }));
  const wanted = steps.filter((step) => step.children && isOpen(step)).flatMap(firstOf).slice(0, PEEK_MAX);
  const topics = [...new Set(wanted.map((child) => child.topic))];
  const idsIn = (topic) => wanted.filter((child) => child.topic === topic).map((child) => child.id);
  const lists = await Promise.all(topics.map((topic) => readMessages({ topic }, idsIn(topic)).catch(noneIfForbidden)));
  return byId(lists.flat());
}
