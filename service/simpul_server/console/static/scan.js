// Lists whose pages each scan a part of Redis, and may be empty without being the last.

import { useEffect, useState } from "./vendor/htm-preact.js";
import { Refusal, get } from "./api.js";
import { EVERY_MS, mustStay } from "./live.js";

// These pauses limit a scan to 50,000 keys a second. A page of cache keys examines 1,000, and a page of locks 5,000.
const PAGE_PAUSE_MS = 20;
const LOCK_PAGE_PAUSE_MS = 100;
const LOCKS_WANTED = 50;
// A longer search is repeated less often.
const REST_PER_PAGE_MS = 400;
const REST_MAX_MS = 60_000;

const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** For an effect: loads the next page after a pause. Returns the effect's cleanup. */
export function afterPause(loadPage) {
  const timer = setTimeout(loadPage, PAGE_PAUSE_MS);
  return () => clearTimeout(timer);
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
  const [search, setSearch] = useState({});
  useEffect(() => {
    let isOpen = true;
    let latest = {};
    const whilePaused = async () => {
      while (isOpen && mustStay()) await sleep(EVERY_MS);
    };
    const searchOnce = async (isRepeat) => {
      for await (const progress of searchLocks(prefix, cursor, latest.locks ?? [])) {
        if (isRepeat) await whilePaused();
        if (!isOpen) return;
        latest = { ...latest, ...progress };
        setSearch(latest);
      }
    };
    const run = async () => {
      for (let isRepeat = false; isOpen; isRepeat = true) {
        try {
          await searchOnce(isRepeat);
        } catch (error) {
          if (!(error instanceof Refusal)) throw error;
          latest = {};
          if (isOpen) setSearch({ error });
        }
        const restMs = Math.min((latest.pages ?? 0) * REST_PER_PAGE_MS, REST_MAX_MS);
        await sleep(Math.max(restMs, EVERY_MS));
        await whilePaused();
      }
    };
    setSearch(latest);
    run();
    return () => {
      isOpen = false;
    };
  }, [prefix, cursor]);
  return search;
}
