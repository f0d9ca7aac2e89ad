// What the JavaScript suites share.
import { execFile } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

import { currentJob, Simpul } from "simpul";

/** Only a hang takes this long. */
export const HANG_MS = 60_000;
export const NEVER = new Promise(() => {});
export const KEEP = { keepMs: 600_000 };

/** The client's timeouts for slow nodes, which a busy machine would reach. `withRealTimeouts` restores them. */
const TIMEOUTS = [
  ["cache/shared-reads", "SHARED_MS"],
  ["transport/attempt", "CONNECT_MS"],
  ["transport/retry-policy", "INACTIVITY_MS"],
  ["transport/transport", "CLEANUP_TIMEOUT_MS"],
].map(([file, name]) => [file, name, internals(file)[name]]);
for (const [file, name] of TIMEOUTS) internals(file)[name] = HANG_MS;
internals("worker/fetcher").LAST_RESPONSE_MS = 0; // each worker would wait for it when it stops

export function withRealTimeouts(t) {
  for (const timeout of TIMEOUTS) shorten(t, ...timeout);
}

/** Moves the clock by which the client measures leases, but not that of the nodes. */
export function advanceLeases(ms) {
  internals("common/clock").advanced.ms += ms;
}

/** The fields by which the client recognizes a node's success. A mock adds them to its responses. */
const SIGNS_OF_SUCCESS = {
  "/cache/put": { version: 1 },
  "/lock/acquire": { granted: true },
  "/lock/release": { released: true },
  "/lock/renew": { renewed: true },
  "/queue/ack": { ack: true },
  "/queue/bury": { buried: true },
  "/queue/consume": { message: null },
  "/queue/extend": { extended: true },
  "/queue/heartbeat": { cancelling: [] },
  "/queue/nack": { nack: true },
  "/queue/publish": { id: "published" },
  "/queue/undeliver": { undelivered: 0 },
};

const clients = new Set();

async function closeClients() {
  await Promise.all([...clients].map((sp) => sp.close({ timeoutMs: 0 })));
  clients.clear();
}

/** A client that is closed after the test, and its log. */
export function client(t, options = {}) {
  const log = recordingLog();
  const sp = new Simpul({ log, timeoutMs: HANG_MS, ...options });
  clients.add(sp);
  t.after(closeClients);
  return { sp, log };
}

export function gate() {
  let open;
  const opened = new Promise((resolve) => (open = resolve));
  return { open, opened };
}

export async function until(condition) {
  for (const deadline = performance.now() + HANG_MS; !(await condition()); await sleep(20)) {
    if (performance.now() > deadline) throw new Error(`timed out waiting for ${condition}`);
  }
}

/** Blocks the event loop without using the CPU. */
export function block(ms) {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

/** A module of the client. The bundle has its own copies, so with it a patch would silently have no effect. */
export function internals(file) {
  const load = (name) => createRequire(import.meta.url)(`./node_modules/simpul/dist/${name}.js`);
  if (load("index").Simpul !== Simpul) throw new Error("This suite patches the client: use install_unbundled().");
  return load(file);
}

/** Changes a constant of the client for one test, so that the test does not take as long as the real timeout. */
export function shorten(t, file, name, value) {
  const module = internals(file);
  const before = module[name];
  module[name] = value;
  t.after(() => (module[name] = before));
}

export function range(length) {
  return Array.from({ length }, (_, index) => index);
}

export function recordingLog() {
  const [warnings, errors] = [[], []];
  return { warnings, errors, warn: (line) => warnings.push(line), error: (line) => errors.push(line) };
}

/** Listens on a free port until the test ends, and returns the address. */
export async function listen(t, server) {
  const sockets = [];
  server.on("connection", (socket) => sockets.push(socket.on("error", () => {})));
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(async () => {
    await closeClients(); // first, because they would retry
    server.close();
    sockets.forEach((socket) => socket.destroy());
  });
  return `127.0.0.1:${server.address().port}`;
}

/** An address at which a server of ours has just stopped listening. */
export async function closedAddress() {
  const server = createServer();
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = `127.0.0.1:${server.address().port}`;
  await once(server.close(), "close");
  return address;
}

/** A server that records POSTs. `respond` returns a status and a body for each, and `get` the body for a GET. */
export async function mockNode(t, respond, get = () => ({})) {
  const requests = [];
  const server = createServer({ keepAliveTimeout: 0 }, async (incoming, response) => {
    const { url: path, headers, socket } = incoming;
    const body = JSON.parse((await text(incoming)) || "null");
    if (!body) return response.writeHead(200).end(JSON.stringify(get(path)));
    const request = { path, body, headers, socket, port: socket.remotePort, authorization: headers.authorization };
    requests.push(request);
    const [status, result] = await respond(request);
    const fields = status === 200 ? { ...SIGNS_OF_SUCCESS[path], ...result } : result;
    response.writeHead(status).end(typeof result === "string" ? result : JSON.stringify(fields));
  });
  return { address: await listen(t, server), requests };
}

/** A worker that gets one message from a mock node. `responses` may return a status and a body, by path. */
export async function mockWorker(t, handle, responses = {}, options = {}) {
  const deliveries = [[200, { id: "a", receipt: "r", attempt: 1, message: { data: 1 } }]];
  const { address, requests } = await mockNode(t, async ({ path, body }) => {
    const response = path === "/queue/consume" ? deliveries.pop() : await responses[path]?.(body);
    const step = { name: body.name, state: "done" };
    const success = { ...step, step, suspended: true, steps: [], signals: [], refused: [] };
    return response ?? (body.wait_ms ? NEVER : [200, success]);
  });
  const { sp, log } = client(t, { urls: address });
  const sent = async (path) => {
    await until(() => requests.some((request) => request.path === path));
    return requests.find((request) => request.path === path);
  };
  return { sp, log, requests, sent, worker: sp.topic("t").worker(handle, options) };
}

let topics = 0;

/**
 * One job that runs `run` on a real node, and is retried at once. It starts after this has returned.
 * `others` are further tasks of its topic.
 */
export async function durable(t, run, others = {}) {
  const { sp, log } = client(t);
  const tasks = sp.tasks(`durable ${process.pid} ${++topics}`, KEEP);
  await tasks.topic.configure({ backoff_ms: 1 });
  const job = await tasks.enqueue("run", []);
  const worker = tasks.worker({ run: () => run(currentJob()), ...others }, { visibilityMs: 600_000 });
  const statesOf = ({ journal }) => Object.fromEntries(journal?.steps.map(({ name, state }) => [name, state]) ?? []);
  const steps = async () => statesOf(await job.status());
  const stopsAt = (name) => until(async () => (await steps())[name] === "waiting");
  return { sp, log, tasks, job, worker, steps, stopsAt, events: [] };
}

/** Waits until the garbage collector has freed the target of a WeakRef. */
export function collected(reference) {
  setFlagsFromString("--expose-gc");
  const gc = runInNewContext("gc");
  return until(() => (gc(), reference.deref() === undefined));
}

export function scripted(...responses) {
  return () => responses.shift();
}

/** What a CommonJS program prints. It must exit by itself, with status 0. */
export async function output(source) {
  return (await promisify(execFile)(process.execPath, ["-e", source], { timeout: HANG_MS })).stdout.trim();
}
