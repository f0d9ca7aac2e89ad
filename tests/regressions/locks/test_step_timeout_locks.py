"""TypeScript: the timeout of a step does not abort the locks that its function requests afterwards."""

from collections.abc import Callable

PROGRAM = """
import { once } from "node:events";
import { currentJob, Simpul } from "simpul";

const sp = new Simpul({ timeoutMs: 60_000 });
const topic = process.env.TOPIC;
const lock = (name) => sp.withLock(`${topic}/${name}`, ({ signal }) => `${name}: ${signal.reason?.name ?? "live"}`);
let hasEnded = false;
let fromCatch, fromTimer;

async function reserve({ signal }) {
  fromTimer = new Promise((resolve) => {
    const timer = setInterval(() => {
      if (!hasEnded) return;
      clearInterval(timer);
      resolve(lock("timer"));
    }, 10);
  });
  try {
    await once(new EventTarget(), "never", { signal });
  } catch {
    await (fromCatch = lock("catch"));
  }
}

const order = () => currentJob().retrying({ attempts: 1, timeoutMs: 10 }).step("reserve", reserve).catch(() => null);
const tasks = sp.tasks(topic, { keepMs: 600_000 });
const job = await tasks.enqueue("order", []);
tasks.worker({ order });
await job.result();
hasEnded = true;
for (const outcome of [fromCatch, fromTimer]) console.log(await outcome);
process.exit();
"""


def test_lock_requested_after_a_step_timeout_is_not_aborted(run_javascript: Callable[[str], str]) -> None:
    assert run_javascript(PROGRAM).splitlines() == ["catch: live", "timer: live"]
