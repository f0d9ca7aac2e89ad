// Which node a client uses: its random order, failover, and the return. test_node_order.py tests Python.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import { test } from "node:test";

import { client, HANG_MS, internals, listen, range } from "./helpers.mjs";

const { INTERRUPTED, TIMED_OUT } = internals("transport/attempt");
const { Nodes } = internals("transport/nodes");
const URLS = ["http://n1", "http://n2", "http://n3"];
const [AVOIDED_MS, SILENT_MS, DEMOTED_MS] = [5_000, 15_000, 600_000];

/** Stops the client's clock, and returns a function that moves it. */
function movableClock(t) {
  let time = 0;
  t.mock.method(internals("common/clock"), "now", () => time);
  return (ms) => (time += ms);
}

/** Does what a client does in the background, and returns the node for the next request. */
function refresh(nodes, { urls = URLS, unreachable = "", readiness = 200 } = {}) {
  const listed = urls.map((url) => ({ url, is_heard: url !== unreachable }));
  const better = nodes.adopt(nodes.choose(), listed) && nodes.betterNode();
  if (better) nodes.onReadiness(better, readiness);
  return nodes.choose();
}

function failOver(nodes) {
  nodes.failed(nodes.choose());
  return nodes.choose();
}

test("the clients of a failed node spread over the others", () => {
  const clients = range(200).map(() => new Nodes(URLS, console));
  assert.equal(new Set(clients.map((nodes) => `${nodes.choose()} ${failOver(nodes)}`)).size, 6);
});

test("a new node gets its share, and no other client moves", () => {
  const clients = range(1000).map(() => new Nodes(URLS, console));
  const routes = clients.map((nodes) => [nodes.choose(), refresh(nodes, { urls: [...URLS, "http://n4"] })]);
  const movedTo = routes.filter(([before, after]) => after !== before).map(([, after]) => after);
  assert.deepEqual([...new Set(movedTo)], ["http://n4"]);
  assert.ok(movedTo.length > 160 && movedTo.length < 340, `${movedTo.length} have moved`);
});

test("a node keeps its place while it is unreachable from the leader", (t) => {
  const advance = movableClock(t);
  for (const nodes of range(50).map(() => new Nodes([URLS[0]], console))) {
    const [first, second] = [refresh(nodes), failOver(nodes)];
    advance(AVOIDED_MS);
    assert.equal(refresh(nodes, { unreachable: first }), second);
    assert.equal(refresh(nodes), first);
  }
});

test("a client returns only after a 200", (t) => {
  const advance = movableClock(t);
  const nodes = new Nodes(URLS, console);
  const [first, second] = [nodes.choose(), failOver(nodes)];
  advance(AVOIDED_MS);
  for (const readiness of [503, 404, 401, 302]) assert.equal(refresh(nodes, { readiness }), second);
  assert.equal(refresh(nodes), first);
});

// `outcomes` are those of all requests to the preferred node.
for (const [outcomes, isNew, hasMoved] of [
  [[200], true, true],
  ...[400, 401, 403, 404, 429, "it closed the connection"].map((closed) => [[closed, 200], true, true]),
  [[403, 403], true, false],
  [[404, 502], true, false],
  [["connection refused", "connection refused"], true, false],
  [[503], true, false],
  [[TIMED_OUT], true, false],
  [[INTERRUPTED], true, false],
  [[403], false, false],
]) {
  test(`a client ${hasMoved ? "moves" : "stays"} after ${outcomes} from a ${isNew ? "new" : "known"} node`, async (t) => {
    const [preferred, current] = URLS;
    const { transport } = client(t, { urls: isNew ? [current] : [current, preferred] }).sp.context;
    transport.nodes.current = current;
    transport.nodes.order.demote(current);
    const paths = [];
    t.mock.method(transport, "getInBackground", async (url, path) => {
      if (url === current) return { status: 200, text: JSON.stringify({ nodes: [{ url: preferred }, { url }] }) };
      const outcome = outcomes[paths.push(path) - 1];
      return typeof outcome === "number" ? { status: outcome } : { reason: outcome };
    });
    await transport.refreshNodes(current, "/cache/put");
    assert.deepEqual(paths, ["/readyz", "/nodes"].slice(0, outcomes.length));
    assert.equal(transport.nodes.choose(), hasMoved ? preferred : current);
  });
}

for (const fail of ["failed", "timedOut"]) {
  test(`a client stays if a request has ${fail} at the first node during the probe`, (t) => {
    const advance = movableClock(t);
    const nodes = new Nodes(URLS, console);
    const [first, , third] = [nodes.choose(), failOver(nodes), failOver(nodes)];
    advance(AVOIDED_MS);
    assert.equal(nodes.betterNode(), first);
    nodes[fail](first);
    nodes.onReadiness(first, 200);
    assert.equal(nodes.choose(), third);
  });
}

test("a node that timed out is last in a failover until it gets its place back", (t) => {
  const advance = movableClock(t);
  const nodes = new Nodes(URLS, console);
  const [first, second, third] = [nodes.choose(), failOver(nodes), failOver(nodes)];
  nodes.timedOut(first);
  advance(SILENT_MS);
  assert.equal(nodes.choose(), third);
  assert.deepEqual([failOver(nodes), failOver(nodes)], [second, first]);
  advance(AVOIDED_MS);
  assert.equal(refresh(nodes), second);
  advance(DEMOTED_MS);
  assert.equal(refresh(nodes), first);
});

test("a client that adopts no list does not move back", (t) => {
  const advance = movableClock(t);
  const nodes = new Nodes(["http://balancer-a", "http://balancer-b"], console);
  const second = failOver(nodes);
  advance(DEMOTED_MS);
  assert.equal(refresh(nodes), second);
});

test("with a mocked Math.random of 0, a client uses the first address that it was given", (t) => {
  t.mock.method(Math, "random", () => 0);
  const nodes = new Nodes(URLS.toReversed(), console);
  assert.deepEqual([nodes.choose(), refresh(nodes)], ["http://n3", "http://n3"]);
});

/** It ends with its standard input. Its probe has no timeout, and its order prefers the node that it learns last. */
const SCRIPT = `
  const dist = "./node_modules/simpul/dist";
  require(dist + "/transport/retry-policy").INACTIVITY_MS = require(dist + "/transport/attempt").CONNECT_MS = Infinity;
  require(dist + "/transport/nodes").Nodes.prototype.isRefreshDue = () => true;
  let rank = 1;
  Math.random = () => (rank /= 2);
  const http = require("node:http");
  const { request } = http;
  if (process.argv[2] === "patched") http.request = (...args) => request(...args);
  new (require("simpul").Simpul)({ urls: process.argv[1] }).call("/any", {});
  process.stdin.resume();
`;

for (const [scheme, module] of [
  ["http", "plain"],
  ["https", "plain"],
  ["http", "patched"],
]) {
  test(`a probe that hangs does not keep a script alive: ${scheme}, ${module} node:http`, async (t) => {
    const silent = createServer().removeAllListeners("connection");
    const probed = once(silent, "connection").then(([socket]) => once(socket, "data"));
    const urls = [`${scheme}://${await listen(t, silent)}`];
    const node = createServer((_, response) => response.end(JSON.stringify({ nodes: urls.map((url) => ({ url })) })));
    urls.push(`http://${await listen(t, node)}`);
    const script = spawn(process.execPath, ["-e", SCRIPT, urls[1], module], { timeout: HANG_MS });
    const exited = once(script, "exit");
    assert.equal(await Promise.race([probed.then(() => "probed"), exited]), "probed");
    script.stdin.end();
    assert.deepEqual(await exited, [0, null]);
  });
}
