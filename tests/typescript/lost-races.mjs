// A step that has lost a race also loses in replays, on Node and on Bun. test_lost_races.py runs this.
import assert from "node:assert/strict";
import { setTimeout as timer } from "node:timers/promises";

import { currentJob, Simpul } from "simpul";

const sp = new Simpul({ timeoutMs: 60_000 });
let topics = 0;

/** Runs one job to its end. Returns its result, and the names in its journal. */
async function finished(run) {
  const tasks = sp.tasks(`races ${process.pid} ${++topics}`, { keepMs: 600_000 });
  tasks.worker({ run: () => run(currentJob(), tasks), notify: () => timer(30) }, { visibilityMs: 600_000 });
  const job = await tasks.enqueue("run", []);
  const result = await job.result();
  return { result, names: (await job.status()).journal.steps.map(({ name }) => name) };
}

const PAUSES = {
  "a sleep": (job) => job.sleep("wait", 30),
  "a wait": (job) => job.waitFor("answer", { timeoutMs: 30 }).catch(() => {}),
  "a child": (job, tasks) => job.child("notify", tasks.call("notify", [])),
  "concurrent sleeps": (job) => Promise.all([job.sleep("first", 30), job.sleep("second", 40)]),
  "a step with a sleep": (job) => job.step("outer", () => job.sleep("inner", 30)),
};

function gate() {
  let open;
  const opened = new Promise((resolve) => (open = resolve));
  return { open, opened };
}

/** In the first run, the quote ends only after the timer. The timer's branch pauses before or after that. */
async function checkLateQuote(title, pause, endsBeforePause) {
  const [begun, decided] = [gate(), gate()];
  let runs = 0;
  const { result } = await finished(async (job, tasks) => {
    const isFirstRun = ++runs === 1;
    const quote = job.step("quote", () => (begun.open(), decided.opened));
    const timeout = begun.opened.then(() => timer(isFirstRun ? 10 : 300, false));
    if (await Promise.race([quote.then(() => true), timeout])) return job.step("accept", () => "accepted");
    void timer(5).then(decided.open);
    if (isFirstRun && endsBeforePause) {
      const stored = gate();
      void quote.then(stored.open);
      await stored.opened;
      await timer(1);
    }
    await pause(job, tasks);
    return job.step("decline", () => "declined");
  });
  assert.equal(
    result,
    "declined",
    `${title}, with a quote that ends ${endsBeforePause ? "before" : "after"} it begins`,
  );
}

/** The pause itself is the rival. */
async function checkSameWinner(title, pause) {
  const winners = new Set();
  await finished(async (job, tasks) => {
    const quote = job.step("quote", () => timer(100, "quote"));
    winners.add(await Promise.race([quote, pause(job, tasks).then(() => "pause")]));
    await job.sleep("rest", 30);
  });
  assert.equal(winners.size, 1, `a race against ${title}`);
}

async function checkLoop() {
  const rounds = [0, 1, 2];
  const { names } = await finished(async (job) => {
    for (const round of rounds) {
      await job.step(`poll ${round}`, () => timer(10));
      await timer(1);
      await job.sleep(`rest ${round}`, 10);
    }
  });
  assert.deepEqual(
    names,
    rounds.flatMap((round) => [`poll ${round}`, `rest ${round}`]),
  );
}

const races = Object.entries(PAUSES).flatMap(([title, pause]) => [
  checkLateQuote(title, pause, false),
  checkLateQuote(title, pause, true),
  checkSameWinner(title, pause),
]);
const outcomes = await Promise.allSettled([...races, checkLoop()]);
await sp.close({ timeoutMs: 0 });
assert.deepEqual(
  outcomes.flatMap(({ reason }) => reason?.message ?? []),
  [],
);
console.log("declined");
