// What the JavaScript suites share.
import { execFile } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";

export function gate() {
  let open;
  const opened = new Promise((resolve) => (open = resolve));
  return { open, opened };
}

export async function until(condition) {
  for (const deadline = performance.now() + 30_000; !(await condition()); await sleep(20)) {
    if (performance.now() > deadline) throw new Error(`timed out waiting for ${condition}`);
  }
}

/** Blocks the event loop without using the CPU. */
export function block(ms) {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

export function internals(file) {
  return createRequire(import.meta.url)(`./node_modules/simpul/dist/${file}.js`);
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
  t.after(() => server.close() && sockets.forEach((socket) => socket.destroy()));
  return `127.0.0.1:${server.address().port}`;
}

/** An address at which a server of ours has just stopped listening. */
export async function closedAddress() {
  let close;
  const address = await listen({ after: (callback) => (close = callback) }, createServer());
  close();
  return address;
}

/** A server that records POSTs. `respond` returns a status and a body for each, and `get` the body for a GET. */
export async function mockNode(t, respond, get = () => ({})) {
  const requests = [];
  const server = createServer({ keepAliveTimeout: 0 }, async (incoming, response) => {
    const { url: path, headers, socket } = incoming;
    const body = JSON.parse((await text(incoming)) || "null");
    if (!body) return response.writeHead(200).end(JSON.stringify(get(path)));
    const request = { path, body, socket, port: socket.remotePort, authorization: headers.authorization };
    requests.push(request);
    const [status, result] = await respond(request);
    response.writeHead(status).end(typeof result === "string" ? result : JSON.stringify(result));
  });
  return { address: await listen(t, server), requests };
}

export function scripted(...responses) {
  return () => responses.shift();
}

/** What a CommonJS program prints. It must exit by itself, with status 0. */
export async function output(source) {
  return (await promisify(execFile)(process.execPath, ["-e", source], { timeout: 40_000 })).stdout.trim();
}
