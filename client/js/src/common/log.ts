/** Where the client reports problems that have no caller to throw to. */

import { Console } from "node:console";

import { traceLines as traceLinesOf } from "./error-text";

/** `console`, pino and winston all fit. */
export interface Log {
  warn(message: string): void;
  /** Receives one entry for each dead letter. Without this method, `warn` does. */
  error?(message: string): void;
  /** Receives the summary of a burst. */
  info?(message: string): void;
}

export const consoleLog: Log = {
  info: (message) => console.info(`simpul: ${message}`),
  warn: (message) => console.warn(`simpul: ${message}`),
  error: (message) => console.error(`simpul: ${message}`),
};

const REMEMBERED_MAX = 1_000;
const CASES_MAX = 50;
/** Control characters, line separators, and the characters that reverse the direction of text. */
const UNPRINTABLE = /[\p{Cc}\u2028\u2029\u202a-\u202e\u2066-\u2069]/gu;
const ESCAPES: Record<string, string> = { "\n": "\\n", "\r": "\\r", "\t": "\\t" };

/**
 * Messages contain users' text, such as ids, keys and names of tasks. So each is written as one line of printable
 * characters. It ends with the first of `traceLines`, and the others follow, indented.
 */
export class Logger {
  readonly #log: Log;
  /** The cases that were reported, by kind of mistake. */
  readonly #reported = new Map<string, Set<string>>();
  #guardCount = 0;

  constructor(log: Log) {
    this.#log = log;
  }

  /**
   * Writes errors of the program's log to standard error instead of throwing them, because they would end a worker's
   * loops. Returns the function that ends this guard.
   */
  guard(): () => void {
    this.#guardCount++;
    return () => void this.#guardCount--;
  }

  info(message: string): void {
    this.#write("info", printable(message));
  }

  warn(message: string, traceLines: string[] = []): void {
    this.#write("warn", entry(message, traceLines));
  }

  /** For a mistake that the program would repeat with every call. */
  warnOnce(message: string, mistake = message): void {
    if (this.isFirst(mistake, "")) this.warn(message);
  }

  /** Whether this case of a mistake is new, and should be reported. After many cases, none is. */
  isFirst(mistake: string, which: string): boolean {
    let cases = this.#reported.get(mistake);
    if (!cases) {
      if (this.#reported.size >= REMEMBERED_MAX) this.#reported.clear();
      this.#reported.set(mistake, (cases = new Set()));
    }
    if (cases.has(which) || cases.size >= CASES_MAX) return false;
    cases.add(which);
    return true;
  }

  error(message: string, traceLines: string[] = []): void {
    if (this.#log.error) this.#write("error", entry(message, traceLines));
    else this.warn(message, traceLines);
  }

  #write(level: keyof Log, line: string): void {
    if (this.#guardCount === 0) return this.#log[level]?.(line);
    try {
      const returned: unknown = this.#log[level]?.(line);
      if (returned instanceof Promise) returned.catch((error) => reportFailure(line, error));
    } catch (error) {
      reportFailure(line, error);
    }
  }
}

/** Uses a console of its own, because the program may have redirected the global one to the log that has failed. */
function reportFailure(line: string, error: unknown): void {
  const failure = entry("The `log` option failed for that entry, and the worker continues:", traceLinesOf(error));
  new Console(process.stderr).error(`simpul: ${line}\nsimpul: ${failure}`);
}

function entry(message: string, [summary, ...frames]: string[]): string {
  return [summary === undefined ? message : `${message} ${summary}`, ...frames].map(printable).join("\n  ");
}

function printable(text: string): string {
  return text.replace(UNPRINTABLE, (char) => ESCAPES[char] ?? `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`);
}
