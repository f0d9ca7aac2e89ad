/** `simpul/testing`: a throw-away server for tests, without Docker. */

import { spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { mkdtemp } from "node:fs/promises";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { checkOptions } from "./options";

/** Below the range for outgoing connections, and so is a node's second port, which is 10 000 higher. */
const PORTS = [12_000, 22_000] as const;
const PEER_PORT_OFFSET = 10_000;
const ATTEMPTS = 3;
const NOT_FOUND = 127;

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
  const env = { ...Object.fromEntries(inherited), XDG_STATE_HOME: folder };
  const supervisor = spawn(process.execPath, ["-e", SUPERVISOR, folder, command, ...args], { env, detached: true });
  let log = "";
  supervisor.stderr.on("data", (chunk: Buffer) => (log = (log + chunk.toString()).slice(-2000)));
  const closed = new Promise<number | null>((resolve, reject) => supervisor.on("close", resolve).on("error", reject));
  // The server prints its first line when it is ready.
  const ready = new Promise<"ready">((resolve) => supervisor.stdout.on("data", () => resolve("ready")));
  const code = await Promise.race([ready, closed]);
  if (code !== "ready") return { code, log };
  const handles = [supervisor, ...supervisor.stdio] as unknown as { ref(): void; unref(): void }[];
  handles.forEach((handle) => handle.unref());
  const stop = async () => {
    handles.forEach((handle) => handle.ref());
    supervisor.stdin.destroy();
    await closed;
  };
  return { url: `http://127.0.0.1:${port}`, stop, [Symbol.asyncDispose]: stop };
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
