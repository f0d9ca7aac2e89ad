// The package as programs load it: Node gets the bundle. test_package.py runs this beside the installed package.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { basename, dirname } from "node:path";
import { test } from "node:test";
import { Worker } from "node:worker_threads";

import * as imported from "simpul";

const require = createRequire(import.meta.url);
const namesOf = (module) =>
  Object.keys(module).filter((name) => !["default", "__esModule", "module.exports"].includes(name));

test("loading the client reads only the entry file and the bundle, and does not run simpul/testing", () => {
  const loaded = Object.keys(require.cache).map((file) => `${basename(dirname(file))}/${basename(file)}`);
  assert.deepEqual(loaded, ["bundle/index.js", "bundle/modules.js"]);
  assert.ok(!process.moduleLoadList.includes("NativeModule stream/consumers"));
});

for (const [entry, file] of [
  ["simpul", "index"],
  ["simpul/testing", "testing"],
]) {
  test(`import and require of ${entry} give the same exports, which are those of the unbundled build`, async () => {
    const [module, required] = [await import(entry), require(entry)];
    const names = namesOf(require(`./node_modules/simpul/dist/${file}.js`)).sort();
    assert.deepEqual(namesOf(module).sort(), names);
    assert.deepEqual(namesOf(required).sort(), names);
    for (const name of names) {
      assert.equal(module[name], required[name]);
      assert.equal(required[name].name, name);
    }
    assert.equal(module.default, required);
    assert.equal(required.__esModule, true);
  });
}

test("the bundle runs in strict mode, like the unbundled build", () => {
  assert.ok(!Object.hasOwn(imported.currentJob, "caller")); // only functions of sloppy mode have it
});

test("a mock can replace an export", (t) => {
  t.mock.method(require("simpul"), "currentJob", () => "mocked");
  assert.equal(require("simpul").currentJob(), "mocked");
});

test("objects keep the names of their classes", async () => {
  const sp = new imported.Simpul();
  const worker = sp.topic("names").worker(() => {});
  const objects = [sp.cache, sp.topic("t"), sp.tasks("t"), sp.job("t", "a"), worker];
  await sp.close();
  assert.deepEqual(
    objects.map((object) => object.constructor.name),
    ["Cache", "Topic", "Tasks", "Job", "Worker"],
  );
});

test("a stack trace names the client's methods and the program's caller", async () => {
  async function readUnknownJob() {
    await new imported.Simpul().job("traces", "unknown").status();
  }
  const { stack } = await readUnknownJob().catch((error) => error);
  assert.match(stack, /^SimpulError: /);
  assert.match(stack, /at (async )?Transport\.send \(.*node_modules.simpul.dist.bundle.modules\.js:\d+/);
  assert.match(stack, /at async readUnknownJob/);
});

test("simpul/testing throws the classes that simpul exports", async () => {
  const server = await require("simpul/testing").startServer();
  const error = await server.idle("").catch((thrown) => thrown);
  await server.stop();
  assert.equal(error.constructor, imported.SimpulError);
});

test("a worker thread can load the package", async () => {
  const source = `
    const { Simpul } = require("simpul");
    new Simpul().cache.increment("thread").then((count) => require("node:worker_threads").parentPort.postMessage(count));
  `;
  assert.deepEqual(await once(new Worker(source, { eval: true }), "message"), [1]);
});

test("the client's own thread, which extends deliveries while the loop is blocked, needs no file", async (t) => {
  const server = createServer((_request, response) => response.end());
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close().closeAllConnections());
  const sp = new imported.Simpul(`127.0.0.1:${server.address().port}`);
  sp.context.transport.postWhileBlocked("/queue/extend", [{}], 60_000);
  const [request] = await once(server, "request");
  assert.equal(request.url, "/queue/extend");
});
