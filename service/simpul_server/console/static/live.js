// Keeps the data of a page up to date, and records how old it is.

import { html, useCallback, useEffect, useMemo, useRef, useState } from "./vendor/htm-preact.js";
import { Refusal, hasStaleCursor, needsKey } from "./api.js";

export const EVERY_MS = 2000;
const TICK_MS = 1000;

/** Whether live updates are paused. */
export const live = { isPaused: false };
export const isResting = () => live.isPaused || document.hidden;
// The data behind a confirmation dialog must not change. A dialog exists from the click on, but opens only after the next paint.
export const mustStay = () => isResting() || document.querySelector("dialog") !== null;
export const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** The parts of the present page. */
export const parts = new Set();

/** The state of one part of a page that loads data. The banner reports the failures and the age of all parts. */
class Part {
  /** When the data that it shows was loaded. */
  loadedAtMs;
  /** When its request in flight was sent. */
  pendingSinceMs;
  /** The outage, or the refusal of the API key, that keeps it from loading. */
  error;

  began() {
    this.pendingSinceMs = Date.now();
  }

  /** Its request has ended, and the page does not show the outcome. */
  discarded() {
    this.pendingSinceMs = undefined;
  }

  /** It makes no more requests. */
  stopped() {
    this.pendingSinceMs = undefined;
    if (this.error?.isOutage) this.error = undefined;
  }

  loaded() {
    Object.assign(this, { loadedAtMs: Date.now(), pendingSinceMs: undefined, error: undefined });
  }

  /** Returns whether the part keeps its data, which it does during an outage. Throws errors that are not a `Refusal`. */
  failed(error) {
    this.pendingSinceMs = undefined;
    if (!(error instanceof Refusal)) throw error;
    error.isInBanner = error.isOutage || needsKey(error);
    this.error = error.isInBanner ? error : undefined;
    if (!error.isOutage) this.loadedAtMs = undefined;
    return this.loadedAtMs !== undefined;
  }
}

/** A part of the page, which begins anew when `inputs` change. */
export function usePart(inputs) {
  const part = useMemo(() => new Part(), inputs);
  useEffect(() => {
    parts.add(part);
    return () => parts.delete(part);
  }, [part]);
  return part;
}

/**
 * Loads now and every two seconds. `inputs` are the request's dependencies. `changes` counts the user's modifications.
 * `slowdown` multiplies the interval, and may change between renders. During an outage, the last `value` stays, and the
 * load is repeated every two seconds.
 */
export function useLive(load, inputs, everyMs = EVERY_MS, changes = 0, slowdown = 1) {
  const part = usePart(inputs);
  const [found, setFound] = useState({});
  const latest = useRef();
  const newestRequest = useRef();
  latest.current = { part, load, intervalMs: everyMs * Math.max(slowdown, 1) };
  const refresh = useCallback(async (isUnasked) => {
    const { part, load } = latest.current;
    const request = { sentAtMs: Date.now() };
    newestRequest.current = request;
    part.began();
    const outcome = await load().then((value) => ({ value }), (error) => ({ error }));
    // A response may arrive after a newer request, or after the user has opened a dialog.
    if (request !== newestRequest.current) return;
    if (isUnasked && mustNotChange(part)) return part.discarded();
    if (!outcome.error) part.loaded();
    else if (part.failed(outcome.error)) return;
    setFound({ part, ...outcome });
  }, []);
  const reload = useCallback(() => refresh(false), []);
  useEffect(() => {
    reload();
    const timer = setInterval(() => {
      const intervalMs = part.error?.isOutage ? EVERY_MS : latest.current.intervalMs;
      // The system's clock may be set back.
      const elapsedMs = Math.abs(Date.now() - newestRequest.current.sentAtMs);
      const isDue = elapsedMs > intervalMs - TICK_MS / 2;
      if (isDue && part.pendingSinceMs === undefined && !mustNotChange(part)) refresh(true);
    }, TICK_MS);
    return () => clearInterval(timer);
  }, [part]);
  const known = useRef(changes);
  useEffect(() => {
    if (known.current !== changes) reload();
    known.current = changes;
  }, [changes]);
  const { value, error } = found.part === part ? found : {};
  return { value, error, reload };
}

/** A part that an outage has kept from loading may load behind a dialog, or inside one. */
const mustNotChange = (part) => (part.error && part.loadedAtMs === undefined ? isResting() : mustStay());

function Pager({ cursors, next, isEmpty, error, onMove }) {
  const isFirst = cursors.length === 1;
  const back = () => onMove(cursors.slice(0, -1));
  const isPastTheEnd = isEmpty && !next && !isFirst;
  useEffect(() => {
    if (isPastTheEnd) back();
  }, [isPastTheEnd]);
  useEffect(() => {
    if (hasStaleCursor(error) && !isFirst) onMove([""]);
  }, [error]);
  return html`<nav class="pager" aria-label="Pagination">
    <button disabled=${isFirst} onClick=${back}>Previous</button>
    <button disabled=${!next} onClick=${() => onMove([...cursors, next])}>Next</button>
  </nav>`;
}

/** Cursor-based pagination. `pager` takes the next cursor, and the page's rows and error. It leaves a page that has become empty or stale. */
export function useCursor(inputs) {
  const [cursors, setCursors] = useState([""]);
  useEffect(() => setCursors([""]), inputs);
  const pager = (next, rows, error) => html`<${Pager} cursors=${cursors} next=${next} error=${error} isEmpty=${rows?.length === 0} onMove=${setCursors} />`;
  return [cursors.at(-1), pager];
}
