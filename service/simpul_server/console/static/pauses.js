// Which topics are paused, and the words for a pause.

import { html } from "./vendor/htm-preact.js";
import { get } from "./api.js";

const PAUSED_LOADED = 100;

const isPaused = (topic) => topic.paused_in || topic.paused_out;

export function pauseOf({ paused_in, paused_out }) {
  if (paused_in && paused_out) return "publishing and deliveries";
  return paused_in ? "publishing" : "deliveries";
}

/** Stands after the name of a topic. */
export function PauseMark({ topic }) {
  if (!topic || !isPaused(topic)) return null;
  return html` <strong>${topic.paused_in && topic.paused_out ? "paused" : `${pauseOf(topic)} paused`}</strong>`;
}

/** The first paused topics and subscriptions whose names begin with `prefix`, and whether there may be more. */
export async function loadPaused(prefix = "") {
  const paused = (await get("/queues", { sort: "paused", prefix, limit: PAUSED_LOADED })).topics.filter(isPaused);
  return { paused, isCut: paused.length === PAUSED_LOADED };
}
