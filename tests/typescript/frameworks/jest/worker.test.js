const { currentJob, Simpul } = require("simpul");

test("a worker runs a durable job with a lock under jsdom", async () => {
  expect(navigator.userAgent).toContain("jsdom");
  const sp = new Simpul();
  const tasks = sp.tasks("jsdom", { keepMs: 3_600_000 });
  tasks.worker({
    async double(number) {
      const job = currentJob();
      const doubled = await job.step("double", () => sp.withLock("jsdom", { ttlMs: 60_000 }, async () => 2 * number));
      await job.sleep("pause", 1);
      return { doubled };
    },
  });
  try {
    const job = await tasks.enqueue("double", [21]);
    expect(await job.result()).toEqual({ doubled: 42 });
  } finally {
    await sp.close();
  }
}, 60_000);
