// Decides which tab keeps a stream of events open. A browser has only six connections to a node, for all its tabs.
//
// The tab that was opened or focused last has the stream. Each other tab takes it once in a while, because Redis records
// the events of a lock only for ten minutes after its last watcher.

const TAKEN_EVERY_MS = 300_000;

export class StreamTurn {
  #channel = new BroadcastChannel("simpul-stream");
  #stream = new AbortController();
  #isRecording = false;
  /** When another tab took the stream. Undefined while this tab has it, or wants it. */
  #lostAtMs;

  /** `end` is aborted when the page no longer needs events. */
  constructor(end) {
    this.#channel.onmessage = () => {
      this.#lostAtMs ??= Date.now();
      this.#closeIfLost();
    };
    addEventListener("focus", () => (this.#lostAtMs = undefined), { signal: end });
    end.addEventListener("abort", () => this.#channel.close());
  }

  /** Whether this tab should open a stream now. */
  get isDue() {
    return !this.#isRecording || this.#lostAtMs === undefined || Date.now() - this.#lostAtMs > TAKEN_EVERY_MS;
  }

  /** Makes the other tabs close their streams. Returns a signal that is aborted when this tab must close its own. */
  begin() {
    this.#stream = new AbortController();
    this.#isRecording = false;
    this.#lostAtMs = undefined;
    this.#channel.postMessage("taken");
    return this.#stream.signal;
  }

  /** The node has opened the stream, so events are recorded. Until then, the stream is not closed for another tab. */
  onRecording() {
    this.#isRecording = true;
    this.#closeIfLost();
  }

  #closeIfLost() {
    if (this.#isRecording && this.#lostAtMs !== undefined) this.#stream.abort();
  }
}
