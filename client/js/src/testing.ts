/** `simpul/testing`: a throw-away server for tests, without Docker. */

import { spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { mkdtemp } from "node:fs/promises";
import { type IncomingMessage, request } from "node:http";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { inspect, types } from "node:util";

import { advanced, sleep } from "./common/clock";
import { consoleLog, Logger } from "./common/log";
import { checkOptions } from "./common/options";
import { testFailures, UnreportedFailures } from "./common/test-failures";
import { readTopic } from "./queue/settings";
import { suspendBackoffs } from "./steps/waiting/idle-slot";
import { refusalOf } from "./transport/refusals";
import { findAddresses } from "./transport/settings";
import { Transport } from "./transport/transport";

/** Below the range for outgoing connections, and so is a node's second port, which is 10 000 higher. */
const PORTS = [12_000, 22_000] as const;
const PEER_PORT_OFFSET = 10_000;
const ATTEMPTS = 3;
const NOT_FOUND = 127;
const ADVANCE_MS_MAX = 100 * 365 * 86_400_000;
const POLL_MS = 10;
const TIMEOUT_MS = 60_000;

/** Runs the server, and removes it with its folder when stdin closes. That also happens if the tests are killed. */
const SUPERVISOR = `
const [folder, command, ...args] = process.argv.slice(1);
const server = require("node:child_process").spawn(command, args, { stdio: ["ignore", 1, 2] });
const exit = (code) => {
  require("node:fs").rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  process.exit(code);
};
server.on("error", () => exit(${NOT_FOUND})).on("exit", () => exit(0));
process.stdin.on("close", () => server.kill()).resume();
`;

export interface ServerOptions {
  /** The program `simpul` of the service. Default: the one on the PATH. */
  command?: string;
}

export interface TestServer extends AsyncDisposable {
  /** For `new Simpul(url)`. */
  readonly url: string;
  /**
   * Moves the time forward at once, by milliseconds or to a moment: delays and sleeps end, schedules fire, leases and
   * values expire. Nothing is renewed meanwhile, so a lock with a shorter lease is lost. `Date.now()` does not change.
   */
  advance(by: number | Date): Promise<void>;
  /** What time it is for the server. */
  now(): Promise<Date>;
  /**
   * Resolves when no message of the topic is ready or running: each has ended, sleeps, or waits. It needs a worker.
   * With `throwOnFailure`, it then throws the first unreported error of this process's workers for the topic.
   * `Retry`, `nack`, `bury`, cancels and retried steps do not count.
   */
  idle(topic: string, options?: { subscription?: string; throwOnFailure?: boolean }): Promise<void>;
  /** Stops the node and its Redis, and deletes their data. This also happens when the process ends. */
  stop(): Promise<void>;
}

/** Starts one node with an empty Redis on a free port, and resolves when it is ready. */
export async function startServer(options: ServerOptions = {}): Promise<TestServer> {
  checkOptions(options, ["command"]);
  const command = options.command ?? "simpul";
  for (let attempt = 1; ; attempt++) {
    const started = await start(command, await freePort());
    if ("url" in started) return started;
    if (started.code === NOT_FOUND) {
      throw new Error(
        `Cannot run ${command}. Install the service with \`pip install ./client ./\` in a checkout of Simpul, ` +
          "and put its program `simpul` on the PATH or pass its path as `command`.",
      );
    }
    // Another program may have taken the port meanwhile.
    if (attempt === ATTEMPTS) throw new Error(`The test server did not start:\n${started.log}`);
  }
}

async function start(command: string, port: number): Promise<TestServer | { code: number | null; log: string }> {
  const folder = await mkdtemp(join(tmpdir(), "simpul-test-"));
  const args = ["up", "--nodes", "1", "--port", String(port), "--metrics-port", "0", "--data", join(folder, "data")];
  // The settings of the program under test apply neither to the server nor to its supervisor.
  const inherited = Object.entries(process.env).filter(([name]) => !/^(SIMPUL_|NODE_OPTIONS$)/.test(name));
  const env = { ...Object.fromEntries(inherited), XDG_STATE_HOME: folder, SIMPUL_MOVABLE_TIME: "1" };
  const supervisor = spawn(process.execPath, ["-e", SUPERVISOR, folder, command, ...args], { env, detached: true });
  let log = "";
  supervisor.stderr.on("data", (chunk: Buffer) => (log = (log + chunk.toString()).slice(-2000)));
  const closed = new Promise<number | null>((resolve, reject) => supervisor.on("close", resolve).on("error", reject));
  // The server prints its first line when it is ready.
  const ready = new Promise<"ready">((resolve) => supervisor.stdout.on("data", () => resolve("ready")));
  const code = await Promise.race([ready, closed]);
  if (code !== "ready") return { code, log };
  const handles = [supervisor, ...supervisor.stdio] as { ref?(): void; unref?(): void }[];
  handles.forEach((handle) => handle.unref?.()); // in Bun, not every pipe has these methods
  const url = `http://127.0.0.1:${port}`;
  const failures = new UnreportedFailures();
  testFailures.set(url, failures);
  const stop = async () => {
    testFailures.delete(url);
    handles.forEach((handle) => handle.ref?.());
    supervisor.stdin.destroy();
    await closed;
  };
  return { url, ...timeControls(url, failures), stop, [Symbol.asyncDispose]: stop };
}

function timeControls(url: string, failures: UnreportedFailures): Pick<TestServer, "advance" | "now" | "idle"> {
  const transport = new Transport({
    addresses: findAddresses(url),
    credentials: { key: undefined, logins: new Map(), ca: undefined },
    timeoutMs: TIMEOUT_MS,
    maxConnections: 8,
    log: new Logger(consoleLog),
  });
  const now = async () => new Date((await move(url, 0)).now_ms);
  return {
    now,
    async advance(by) {
      const ms = types.isDate(by) ? by.getTime() - (await now()).getTime() : by;
      if (typeof ms !== "number" || !(ms >= 0 && ms <= ADVANCE_MS_MAX)) {
        throw new TypeError(`advance takes milliseconds from 0 to 100 years, or a later Date, and not ${inspect(by)}`);
      }
      await suspendBackoffs();
      advanced.ms += ms; // first, because the jobs that become due may take locks
      if ((await move(url, Math.ceil(ms))).is_done) return;
      throw new Error("The time has moved, but the server has not finished the work that is due. Take smaller steps.");
    },
    async idle(topic, options = {}) {
      checkOptions(options, ["subscription", "throwOnFailure"]);
      const { throwOnFailure, ...others } = options;
      const source = { topic, ...others };
      const isIdle = async () => {
        await suspendBackoffs();
        const { ready, inflight } = await readTopic(transport, source);
        return ready + inflight === 0;
      };
      while (!((await isIdle()) && (await catchUp(url)) && (await isIdle()))) await sleep(POLL_MS);
      if (throwOnFailure) failures.throwFirst(source);
    },
  };
}

/** Whether the background work is done, which wakes parents and cancels children. */
async function catchUp(url: string): Promise<boolean> {
  return (await move(url, 0, true)).is_done;
}

/** It is sent once, because a repeat would move the time again. */
async function move(url: string, ms: number, catch_up?: true): Promise<{ now_ms: number; is_done: boolean }> {
  const sent = request(`${url}/test/advance`, { method: "POST", agent: false }).end(JSON.stringify({ ms, catch_up }));
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  const body = await text(response);
  if (response.statusCode !== 200) throw refusalOf(response.statusCode ?? 0, body, url);
  return JSON.parse(body) as { now_ms: number; is_done: boolean };
}

async function freePort(): Promise<number> {
  for (;;) {
    const port = randomInt(...PORTS);
    if ((await isFree(port)) && (await isFree(port + PEER_PORT_OFFSET))) return port;
  }
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.on("error", (error: NodeJS.ErrnoException) =>
      error.code === "EADDRINUSE" ? resolve(false) : reject(error),
    );
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });
}
