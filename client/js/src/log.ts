/** Where the client reports problems that have no caller to throw to. */

/** `console`, pino and winston all fit. */
export interface Log {
  warn(message: string): void;
  /** Receives one entry for each dead letter. Without this method, `warn` does. */
  error?(message: string): void;
}

export const consoleLog: Log = {
  warn: (message) => console.warn(`simpul: ${message}`),
  error: (message) => console.error(`simpul: ${message}`),
};

const REMEMBERED_MAX = 1_000;

export class Logger {
  readonly #log: Log;
  readonly #warned = new Set<string>();

  constructor(log: Log) {
    this.#log = log;
  }

  warn(message: string): void {
    this.#log.warn(message);
  }

  /** For a mistake that the program would repeat with every call. */
  warnOnce(message: string): void {
    if (this.#warned.has(message)) return;
    if (this.#warned.size >= REMEMBERED_MAX) this.#warned.clear();
    this.#warned.add(message);
    this.warn(message);
  }

  error(message: string): void {
    if (this.#log.error) this.#log.error(message);
    else this.warn(message);
  }
}
