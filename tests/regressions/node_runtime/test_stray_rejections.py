"""TypeScript: a step that has failed does not change what Node does with the program's other rejections."""

from collections.abc import Callable

PRELUDE = """
import { setImmediate as nextIteration } from "node:timers/promises";
import * as simpul from "simpul";

let topics = 0;

async function runJob({ currentJob, Simpul }, work) {
  const tasks = new Simpul({ timeoutMs: 60_000 }).tasks(process.env.TOPIC + ++topics, { keepMs: 600_000 });
  const job = await tasks.enqueue("run", []);
  tasks.worker({ run: () => work(currentJob()).catch(() => null) });
  await job.result();
}

await runJob(simpul, (job) => job.step("charge", () => Promise.reject(new Error("declined"))));
"""

REJECT_TWICE = """
process.on("uncaughtException", ({ message }) => console.log(message));
for (const message of ["cause", "consequence"]) void Promise.reject(new Error(message));
await nextIteration();
process.exit();
"""

HANDLE_LATE = """
process.on("unhandledRejection", () => {});
process.on("warning", ({ name }) => console.log(name));
const rejected = Promise.reject(new Error("stray"));
await nextIteration();
rejected.catch(() => {});
await nextIteration();
process.exit();
"""


def test_stray_rejections_are_raised_in_their_order(run_javascript: Callable[[str], str]) -> None:
    assert run_javascript(PRELUDE + REJECT_TWICE).split() == ["cause", "consequence"]


def test_stray_rejection_that_is_handled_late_causes_a_warning(run_javascript: Callable[[str], str]) -> None:
    assert run_javascript(PRELUDE + HANDLE_LATE).split() == ["PromiseRejectionHandledWarning"]
