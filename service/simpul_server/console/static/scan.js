// Lists whose pages each scan a part of Redis, and may be empty without being the last.

import { useEffect, useState } from "./vendor/htm-preact.js";
import { get, hasStaleCursor } from "./api.js";
import { EVERY_MS, mustStay, sleep, usePart } from "./live.js";

// These pauses limit a scan to 50,000 keys a second. A page of cache keys examines 1,000, and a page of locks 5,000.
const PAGE_PAUSE_MS = 20;
const LOCK_PAGE_PAUSE_MS = 100;
const LOCKS_WANTED = 50;
// A longer search is repeated less often.
const REST_PER_PAGE_MS = 400;
const REST_MAX_MS = 60_000;

/**
 * A scan that is not repeated. Its state begins as `start`, which has a `cursor` and the number of rows `wanted`.
 * `addPage(scan)` returns the state after the next page, and `countOf(scan)` the rows so far. It goes on after an outage.
 * After a failover it begins again, so `addPage` must expect rows that it already has.
 */
export function useScan(start, addPage, countOf) {
  const part = usePart([]);
  const [scan, setScan] = useState(start);
  const isDone = scan.cursor === null;
  const isRunning = !isDone && (!scan.error || scan.error.isOutage) && countOf(scan) < scan.wanted;
  useEffect(() => {
    if (!isRunning) return part.stopped();
    // The user may have stopped or restarted the scan meanwhile.
    let isCurrent = true;
    const advance = async () => {
      part.began();
      const afterError = (error) => (hasStaleCursor(error) && scan.cursor ? { ...scan, cursor: "", error: undefined } : { ...scan, error });
      const next = await addPage(scan).then((state) => ({ ...state, error: undefined }), afterError);
      if (!isCurrent) return;
      if (next.error) part.failed(next.error);
      else part.loaded();
      setScan(next);
    };
    const timer = setTimeout(advance, scan.error ? EVERY_MS : PAGE_PAUSE_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [scan]);
  return { scan, setScan, isDone, isRunning };
}

/** Follows the cursor until enough locks are found, and yields its progress. The `earlier` locks stay until it ends. */
async function* searchLocks(prefix, cursor, earlier) {
  const found = new Map();
  for (let pages = 1; ; pages++) {
    const page = await get("/locks", { prefix, cursor });
    cursor = page.cursor;
    for (const lock of page.locks) found.set(lock.resource, lock);
    if (!cursor || found.size >= LOCKS_WANTED) {
      yield { locks: found, forgottenMs: page.forgotten_ms, isSearching: false, next: cursor, pages, endedAt: Date.now() };
      return;
    }
    yield { locks: new Map([...earlier, ...found]), forgottenMs: page.forgotten_ms, isSearching: true };
    await sleep(LOCK_PAGE_PAUSE_MS);
  }
}

/** Searches for locks from `cursor` on, again and again. */
export function useLockSearch(prefix, cursor) {
  const part = usePart([prefix, cursor]);
  const [search, setSearch] = useState({});
  useEffect(() => {
    let isOpen = true;
    let latest = {};
    const whilePaused = async () => {
      while (isOpen && mustStay()) await sleep(EVERY_MS);
    };
    const searchOnce = async (isRepeat) => {
      part.began();
      for await (const progress of searchLocks(prefix, cursor, latest.locks ?? [])) {
        part.discarded();
        if (isRepeat) await whilePaused();
        if (!isOpen) return;
        part.loaded();
        if (progress.isSearching) part.began();
        latest = { ...latest, ...progress, error: undefined };
        setSearch(latest);
      }
    };
    const run = async () => {
      for (let isRepeat = false; isOpen; isRepeat = true) {
        try {
          await searchOnce(isRepeat);
        } catch (error) {
          latest = part.failed(error) ? { ...latest, isSearching: false } : { error };
          if (isOpen) setSearch(latest);
        }
        const restMs = part.error ? 0 : Math.min((latest.pages ?? 0) * REST_PER_PAGE_MS, REST_MAX_MS);
        await sleep(Math.max(restMs, EVERY_MS));
        await whilePaused();
      }
    };
    setSearch(latest);
    run();
    return () => {
      isOpen = false;
    };
  }, [part]);
  return search;
}
