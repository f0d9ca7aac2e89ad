// The events of a lock, for its page.

import { useEffect, useRef, useState } from "./vendor/htm-preact.js";
import { Refusal, follow, get, nameIn } from "./api.js";
import { EVERY_MS, live, sleep, usePart } from "./live.js";
import { StreamTurn } from "./stream-turn.js";

export const HISTORY_LOADED = 50;
const EVENTS_SHOWN = 100;
const STREAM_ENDED = { title: "New events of this lock are not shown", detail: "The node has stopped or lost Redis. The console reconnects." };

const identityOf = ({ at_ms, event, token, owner }) => `${at_ms} ${event} ${token} ${owner}`;
const isAmong = (events, event) => events.some((other) => identityOf(other) === identityOf(event));

/** The recorded history, followed by the older events that the page has seen. */
function withHistory(seen, recorded) {
  const oldestMs = recorded.at(-1)?.at_ms ?? Infinity;
  return [...recorded, ...seen.filter((event) => event.at_ms <= oldestMs && !isAmong(recorded, event))];
}

/** Newest first. The tab that has the stream gets events at once, and the others poll the recorded history. */
export function useEvents(lock) {
  const part = usePart([lock]);
  const [shown, setShown] = useState({});
  useEffect(() => {
    const end = new AbortController();
    const turn = new StreamTurn(end.signal);
    let events = [];
    const show = (next) => {
      events = next.slice(0, EVENTS_SHOWN);
      part.loaded();
      setShown({ events });
    };
    const readHistory = async () => {
      const { history } = await get(nameIn("/lock", lock), { history: HISTORY_LOADED }, end.signal);
      show(withHistory(events, history.events));
    };
    const stream = async () => {
      const closed = turn.begin();
      const onEvent = async (name, event) => {
        // A stream sends the state when it begins and after a gap. Only the history has the events just before that.
        if (name === "state") {
          turn.onRecording(); // first, because six open streams would leave no connection for the read
          await readHistory();
        } else if (event.event && !isAmong(events, event)) show([event, ...events]);
      };
      try {
        await follow(`/events?lock=${encodeURIComponent(lock)}`, onEvent, AbortSignal.any([end.signal, closed]));
      } catch (error) {
        if (!closed.aborted) throw error;
      }
      if (!closed.aborted) throw new Refusal(STREAM_ENDED, 0);
    };
    const connect = async () => {
      if (turn.isDue || !document.hidden) await readHistory();
      if (turn.isDue) await stream();
    };
    const run = async () => {
      while (!end.signal.aborted) {
        try {
          await connect();
        } catch (error) {
          if (end.signal.aborted) return;
          // The events were complete until now.
          if (!part.error && part.loadedAtMs !== undefined) part.loaded();
          if (!part.failed(error)) setShown({ error });
        }
        do await sleep(EVERY_MS);
        while (live.isPaused);
      }
    };
    run();
    return () => end.abort();
  }, [part]);
  // Events that arrive while updates are paused appear afterwards.
  const beforePause = useRef(shown);
  if (!live.isPaused || !beforePause.current.events) beforePause.current = shown;
  return beforePause.current;
}
