"""TypeScript: a step that has failed does not change what Node does with the program's other rejections."""

import json
from collections.abc import Callable
from pathlib import Path

import pytest

from tests.harness.nodes.releases import COMMITS, Release
from tests.typescript.package import bundle_client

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

REPEAT_SLEEP_IN_OLD_COPY = """
await runJob(oldCopy, async (job) => {
  await job.sleep("tick", 0);
  await job.sleep("tick", 0);
});
"""


def test_stray_rejections_are_raised_in_their_order(run_javascript: Callable[[str], str]) -> None:
    assert run_javascript(PRELUDE + REJECT_TWICE).split() == ["cause", "consequence"]


def test_stray_rejection_that_is_handled_late_causes_a_warning(run_javascript: Callable[[str], str]) -> None:
    assert run_javascript(PRELUDE + HANDLE_LATE).split() == ["PromiseRejectionHandledWarning"]


@pytest.mark.release
def test_stray_rejections_are_raised_beside_a_copy_of_0_12(
    run_javascript: Callable[[str], str], tmp_path: Path
) -> None:
    bundle = tmp_path / "old.cjs"
    bundle_client(Release(COMMITS["0.12.0"], tmp_path).tree, bundle)
    import_old_copy = f"import oldCopy from {json.dumps(bundle.as_uri())};"
    printed = run_javascript(import_old_copy + PRELUDE + REPEAT_SLEEP_IN_OLD_COPY + REJECT_TWICE)
    assert set(printed.split()) == {"cause", "consequence"}
