// Each call that takes several keys, ids or messages, with each kind of collection. test_package.py runs this.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";

import { client, range } from "./helpers.mjs";

const COLLECTIONS = {
  array: (items) => items,
  Set: (items) => new Set(items),
  iterator: (items) => items.values(),
};

/** Three names, each of which is a key in the cache and the id of a dead letter. */
async function prepare(sp) {
  const names = range(3).map(() => randomUUID());
  const tasks = sp.tasks(randomUUID());
  const { topic } = tasks;
  for (const id of names) {
    await Promise.all([sp.cache.put(id, 1), topic.publish(1, { id })]);
    const { receipt } = await sp.call("/queue/consume", { topic: topic.name });
    await sp.call("/queue/bury", { topic: topic.name, receipt });
  }
  return { cache: sp.cache, tasks, topic, names };
}

/** Each returns how many things it has affected. */
const CALLS = {
  getMany: async ({ cache, names }, select) => (await cache.getMany(select(names))).size,
  putMany: async ({ cache, names }, select) => {
    await cache.invalidate(names);
    await cache.putMany(select(names.map((key) => [key, 2])));
    return await cache.invalidate(names);
  },
  invalidate: ({ cache, names }, select) => cache.invalidate(select(names)),
  publishMany: async ({ topic, names }, select) =>
    (await topic.publishMany(select(names.map((data) => ({ data }))))).length,
  enqueueMany: async ({ tasks, names }, select) =>
    (await tasks.enqueueMany("run", select(names.map((name) => ({ args: [name] }))))).length,
  kick: async ({ topic, names }, select) => {
    const delayed = names.map((name) => `${name} later`);
    await topic.publishMany(delayed.map((id) => ({ data: 1, id, delayMs: 3_600_000 })));
    return await topic.kick(select(delayed));
  },
  "purge({ ids })": ({ topic, names }, select) => topic.purge({ ids: select(names) }),
  "purge(ids)": ({ topic, names }, select) => topic.purge(select(names)),
  "redrive({ ids })": async ({ topic, names }, select) => (await topic.redrive({ ids: select(names) })).redriven,
  "redrive(ids)": async ({ topic, names }, select) => (await topic.redrive(select(names))).redriven,
};

for (const [kind, collect] of Object.entries(COLLECTIONS)) {
  for (const [title, call] of Object.entries(CALLS)) {
    for (const count of [0, 2]) {
      test(`${title} affects exactly the ${count} items of its ${kind}`, async (t) => {
        const select = (items) => collect(items.slice(0, count));
        assert.equal(await call(await prepare(client(t).sp), select), count);
      });
    }
  }

  test(`withLock takes the names of its ${kind}, unless there are none`, async (t) => {
    const { sp } = client(t);
    const names = [randomUUID(), randomUUID()];
    await sp.withLock(collect(names), async () => {
      for (const name of names) await assert.rejects(sp.acquire(name, { waitMs: 0 }), { code: "lock_held" });
    });
    await assert.rejects(sp.withLock(collect([]), assert.fail), /list of locks is empty/);
  });
}
