// Administration and listings. test_package.py runs this beside the installed package, with a real node.
import assert from "node:assert/strict";
import { test } from "node:test";

import {
  client,
  durable,
  mockNode,
  range,
  shorten,
  until,
} from "./helpers.mjs";

test("search yields the matches of all pages, reports progress and can be aborted", async (t) => {
  const topic = client(t).sp.topic("searched");
  // Redis scans a hash of up to 512 small fields in one step.
  await topic.publishMany(
    range(600).map((n) => ({
      data: { task: "greet", args: [n ? "Zoë" : "Bob"] },
    })),
  );
  const [calls, progress] = [[], []];
  for await (const { call } of topic.search("zoë", {
    onProgress: (...at) => progress.push(at),
  }))
    calls.push(call);
  assert.deepEqual(calls, Array(599).fill('greet("Zoë")'));
  assert.deepEqual([progress.length > 1, progress.at(-1)], [true, [600, 600]]);
  await assert.rejects(
    topic.search("zoë", { signal: AbortSignal.abort() }).next(),
    { name: "AbortError" },
  );
});

test("search by key finds no longer key", async (t) => {
  const topic = client(t).sp.topic("searched-by-key");
  await topic.publishMany(
    ["m-1", "m-12"].map((key) => ({ data: "order", id: key, key })),
  );
  for (const matches of [
    topic.search({ key: "m-1" }),
    topic.search("order", { key: "m-1" }),
  ]) {
    const ids = [];
    for await (const { id } of matches) ids.push(id);
    assert.deepEqual(ids, ["m-1"]);
  }
});

test("purge and redrive split 1,500 ids, and an error says how many were done", async (t) => {
  const { sp } = client(t);
  const topic = sp.topic("split");
  const messages = [..."abcd"].map((id) => ({
    id,
    data: 1,
    state: "dead",
    published_ms: 1,
    until_ms: Date.now(),
  }));
  await sp.call("/queue/import", { topic: topic.name, messages });
  const around = (first, last) => [first, ...range(1498).map(String), last];
  assert.deepEqual(await topic.redrive(around("a", "b")), {
    redriven: 2,
    left: 2,
    skipped: 0,
    skippedJobs: [],
  });
  assert.equal(await topic.purge(around("a", "b")), 2);
  await assert.rejects(topic.redrive(around("c", "")), {
    code: "field_invalid",
    message: /^1 message.* redriven/,
  });
  await assert.rejects(
    topic.purge(around("d", "")),
    ({ fields }) => fields.purged === 1,
  );
});

for (const [operation, field] of Object.entries({
  purge: "purged",
  redrive: "redriven",
  kick: "kicked",
})) {
  test(`an error of ${operation} says that nothing was changed only if no earlier request had an effect`, async (t) => {
    const claim = "Nothing was changed.";
    const refusal = {
      code: "field_invalid",
      detail: `Refused. ${claim}`,
      action: `Correct it. ${claim}`,
      retry: "no",
    };
    for (const done of [0, 7]) {
      const success = { [field]: done, left: 0 };
      const { address } = await mockNode(t, ({ body }) =>
        body.ids.length > 1 ? [200, success] : [400, refusal],
      );
      const topic = client(t, { urls: address }).sp.topic("t");
      const error = await topic[operation](range(1001).map(String)).catch(
        (thrown) => thrown,
      );
      assert.deepEqual(
        [error.code, error.fields[field] ?? 0],
        ["field_invalid", done],
      );
      for (const text of [
        error.message,
        error.detail,
        error.action,
        error.fields.detail,
        error.fields.action,
      ]) {
        assert.equal(text.includes(claim), done === 0, text);
      }
    }
  });
}

test("kick needs ids, and makes only those messages ready", async (t) => {
  const topic = client(t).sp.topic("kicked");
  await topic.publishMany(
    [..."abc"].map((id) => ({ data: 1, id, delayMs: 3_600_000 })),
  );
  for (const mistake of [undefined, null, "a", {}, { ids: "a" }])
    await assert.rejects(topic.kick(mistake), TypeError);
  assert.equal(
    await topic.kick({ ids: ["a", ...range(1498).map(String), "b"] }),
    2,
  );
  assert.deepEqual(
    [await topic.kick([]), (await topic.counts()).delayed],
    [0, 1],
  );
});

test("redrive continues only for the letters that were left at first", async (t) => {
  const { address, requests } = await mockNode(t, () => [
    200,
    { redriven: 2, left: 4, more: true },
  ]);
  assert.equal(
    (await client(t, { urls: address }).sp.topic("grave").redrive()).redriven,
    6,
  );
  assert.equal(new Set(requests.map(({ body }) => body.request_id)).size, 3);
});

test("calls that miss subscriptions name them once, and keep their results", async (t) => {
  const warnings = [];
  const { sp } = client(t, { log: { warn: (text) => warnings.push(text) } });
  const topic = sp.topic("fanned-out");
  await sp.call("/queue/subscribe", {
    topic: topic.name,
    subscription: "mails",
  });
  await topic.publish(1, { id: "j" });
  await assert.rejects(
    sp.call("/queue/cancel", { topic: topic.name, id: "j" }),
    /'mails'/,
  );
  assert.deepEqual(
    [await topic.pause(), await topic.purge(), await topic.purge()],
    [undefined, 0, 0],
  );
  assert.deepEqual(await topic.redrive(), {
    redriven: 0,
    left: 0,
    skipped: 0,
    skippedJobs: [],
  });
  const operations = warnings.map((text) => /^(\w+).*'mails'/.exec(text)[1]);
  assert.deepEqual(operations, ["pause", "purge", "redrive"]);
});

test("redrive says why it skips a job, and restart takes it", async (t) => {
  const { sp } = client(t);
  const topic = sp.topic("redriven");
  await topic.publish(0, { id: "saga" });
  const delivery = {
    topic: topic.name,
    receipt: (await sp.call("/queue/consume", { topic: topic.name })).receipt,
  };
  await sp.call("/queue/on-failure", {
    ...delivery,
    name: "refund",
    message: { data: 1 },
  });
  await sp.call("/queue/bury", delivery);
  const { skipped, skippedJobs } = await topic.redrive();
  assert.deepEqual(
    [skipped, skippedJobs[0].id, skippedJobs[0].reason],
    [1, "saga", "cleanup_released"],
  );
  assert.deepEqual(await topic.redrive({ restart: true }), {
    redriven: 1,
    left: 0,
    skipped: 0,
    skippedJobs: [],
  });
});

test("rerun repeats a step with its run time, keeps earlier ones, and reports skipped jobs", async (t) => {
  let calls = 0;
  const { job, tasks } = await durable(t, async ({ step, waitFor }) => [
    await step("extract", () => ++calls),
    await step("price", () => ++calls),
    await waitFor("paid"),
  ]);
  await job.signal("paid", "card");
  assert.deepEqual(await job.result(), [1, 2, "card"]);
  const rerun = (options, ids = [job.id]) =>
    tasks.topic.rerun(ids, { step: "price", ...options });
  await assert.rejects(rerun({}, job.id), /ids: give a list/);
  await assert.rejects(
    rerun({ storedBefore: new Date("soon") }),
    /not a valid Date/,
  );
  assert.equal(
    (await rerun({ storedBefore: new Date(2020, 0) }))[0].reason,
    "step_newer",
  );
  assert.deepEqual(
    (await rerun({ dropSignals: ["paid"], dryRun: true }))[0].steps,
    ["price", "paid"],
  );
  const outcomes = await rerun(
    { keepSignals: ["paid"] },
    new Set([...range(100).map(String), job.id]),
  );
  const reasons = outcomes.map(({ reason }) => reason);
  assert.deepEqual(reasons, [...Array(100).fill("unknown"), null]);
  assert.deepEqual(await job.result(), [1, 3, "card"]);
  assert.ok((await job.status()).journal.steps[1].run_ms >= 1);
});

test("pause stops both sides or one, until resume", async (t) => {
  const topic = client(t).sp.topic("paused/é ?");
  const paused = () =>
    topic
      .status()
      .then(({ settings }) => [settings.paused_in, settings.paused_out]);
  await topic.pause({ publish: false });
  await topic.publish(1);
  assert.deepEqual(await paused(), [false, true]);
  await topic.pause();
  await topic.pause({ consume: false });
  assert.deepEqual(await paused(), [true, true]);
  await topic.resume();
  assert.deepEqual(await paused(), [false, false]);
});

test("pause is refused only if one side is true and the other absent", async (t) => {
  for (const [sides, advice] of [
    [{ consume: true }, "publish: false"],
    [{ publish: true, consume: undefined }, "consume: false"],
    [{ publish: true, consume: true }],
    [{}],
  ]) {
    const topic = client(t).sp.topic("paused on both sides");
    if (advice)
      await assert.rejects(
        topic.pause(sides),
        new RegExp(`^TypeError: .*${advice}`),
      );
    else await topic.pause(sides);
    const { settings } = await topic.status();
    await topic.resume();
    assert.deepEqual(
      [Boolean(settings.paused_in), Boolean(settings.paused_out)],
      [!advice, !advice],
    );
  }
});

test("peek, purge and pause concern only their subscription, and purge removes only what it is given", async (t) => {
  const { sp } = client(t);
  const [first, second] = ["first", "second"].map((subscription) =>
    sp.topic("purged", { subscription }),
  );
  for (const subscription of ["first", "second"])
    await sp.call("/queue/subscribe", { topic: "purged", subscription });
  await first.publishMany(range(1200).map((data) => ({ data })));
  await first.pause();
  const [{ id, message }, ...others] = await first.peek("ready", { offset: 3 });
  assert.deepEqual(
    [message.data, others.length, await first.peek("dead")],
    [3, 19, []],
  );
  for (const mistake of [{}, { ids: undefined }, { id }, null, "inflight"])
    await assert.rejects(first.purge(mistake));
  assert.equal(await first.purge({ ids: [] }), 0);
  assert.equal(await first.purge({ ids: [id] }), 1);
  assert.equal(await first.purge(), 1199);
  await first.resume();
  assert.equal((await second.status()).ready, 1200);
});

test("topics, schedules and workers are listed across pages", async (t) => {
  shorten(t, "queue/listings", "PAGE_MAX", 2);
  const { sp } = client(t);
  const names = range(5).map((n) => `listed & ${n}`);
  const busy = sp.topic("busy");
  for (const [index, name] of names.entries()) {
    await sp
      .topic(name)
      .publishMany(range(index + 1).map((data) => ({ data })));
    await busy.schedule(name, index, { cron: "@yearly" });
    busy.worker(() => {});
  }
  const topicNames = async (options) =>
    (await sp.topics("listed &", options)).map(({ topic }) => topic);
  assert.deepEqual(await topicNames({ max: Infinity }), names);
  assert.deepEqual(
    await topicNames({ sort: "depth", max: 3 }),
    names.slice(2).reverse(),
  );
  assert.deepEqual(
    (await busy.schedules()).map(({ name }) => name),
    names,
  );
  await until(async () => (await sp.workers("busy")).length === 5);
  assert.equal(
    (await sp.workers()).filter(({ pid }) => pid === process.pid).length,
    5,
  );
  assert.deepEqual(await sp.workers(names[0]), []);
});

test("a redrive by key takes the first letters of a batch", async (t) => {
  const { sp } = client(t);
  const topic = sp.topic("batch-by-key");
  const post = (path, body) => sp.call(path, { topic: topic.name, ...body });
  const messages = Array.from({ length: 12 }, (_, data) => ({
    data,
    key: "a",
  }));
  await post("/queue/publish", { messages });
  for (let left = messages.length; left > 0; left--) {
    const { receipt } = await post("/queue/consume");
    await post("/queue/bury", { receipt });
  }
  await topic.redrive({ key: "a", max: 3 });
  const { messages: dead } = await post("/queue/peek", { state: "dead" });
  assert.deepEqual(
    dead.map(({ message }) => message.data).sort((a, b) => a - b),
    [3, 4, 5, 6, 7, 8, 9, 10, 11],
  );
});

test("kick, redrive and purge take a key, and rerun without a step sends a kept job again", async (t) => {
  const { sp } = client(t);
  const topic = sp.topic("repaired-by-key");
  const post = (path, body) => sp.call(path, { topic: topic.name, ...body });
  const receipt = async () => ({
    receipt: (await post("/queue/consume")).receipt,
  });
  await topic.configure({ keep_finished_ms: 600_000 });
  for (const key of ["a", "b"]) {
    await topic.publish(1, { id: `${key}1`, key });
    await post("/queue/bury", await receipt());
  }
  await topic.publish(1, { id: "a2", key: "a", delayMs: 600_000 });
  assert.deepEqual(
    [await topic.kick({ key: "b" }), await topic.kick({ key: "a" })],
    [0, 1],
  );
  await post("/queue/ack", await receipt());
  await assert.rejects(topic.redrive({ key: undefined }), TypeError);
  assert.equal(
    (await topic.redrive({ key: "a" })).skippedJobs[0].reason,
    "overtaken",
  );
  assert.equal((await topic.redrive({ key: "a", force: true })).redriven, 1);
  assert.deepEqual(
    [await topic.purge({ key: "a" }), await topic.purge({ key: "nobody" })],
    [1, 0],
  );
  assert.equal((await topic.rerun(["a2"]))[0].reason, null);
  const { ready, dead } = await topic.counts();
  assert.deepEqual([ready, dead], [1, 1]);
});
