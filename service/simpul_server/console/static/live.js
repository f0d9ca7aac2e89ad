// Keeps the data of a page up to date.

import { html, useCallback, useEffect, useRef, useState } from "./vendor/htm-preact.js";
import { Refusal } from "./api.js";

export const EVERY_MS = 2000;

/** Whether live updates are paused. */
export const live = { isPaused: false };
// The data behind an open confirmation dialog must not change.
export const mustStay = () => live.isPaused || document.hidden || document.querySelector("dialog[open]") !== null;

/**
 * Loads now and every two seconds. `inputs` are the request's dependencies. `changes` counts the user's modifications.
 * `slowdown` multiplies the interval, and may change between renders.
 */
export function useLive(load, inputs, everyMs = EVERY_MS, changes = 0, slowdown = 1) {
  const [found, setFound] = useState({});
  const latest = useRef();
  const shown = useRef();
  latest.current = { load, slowdown };
  const reload = useCallback(async (isUnasked = false) => {
    const about = shown.current;
    let next;
    try {
      next = { value: await latest.current.load() };
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      next = { error };
    }
    // A response may arrive after the user has navigated away or opened a dialog.
    if (about === shown.current && !(isUnasked && mustStay())) setFound(next);
  }, []);
  useEffect(() => {
    shown.current = {};
    setFound({});
    reload();
    let ticks = 0;
    const timer = setInterval(() => {
      ticks++;
      if (mustStay() || ticks < latest.current.slowdown) return;
      ticks = 0;
      reload(true);
    }, everyMs);
    return () => clearInterval(timer);
  }, inputs);
  const known = useRef(changes);
  useEffect(() => {
    if (known.current !== changes) reload();
    known.current = changes;
  }, [changes]);
  return { ...found, reload };
}

/** Cursor-based pagination. */
export function useCursor(inputs) {
  const [cursors, setCursors] = useState([""]);
  useEffect(() => setCursors([""]), inputs);
  const pager = (next) => html`<nav class="pager" aria-label="Pagination">
    <button disabled=${cursors.length === 1} onClick=${() => setCursors(cursors.slice(0, -1))}>Previous</button>
    <button disabled=${!next} onClick=${() => setCursors([...cursors, next])}>Next</button>
  </nav>`;
  return [cursors.at(-1), pager];
}
