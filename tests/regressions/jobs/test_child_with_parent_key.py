"""By default, a child with its parent's topic and key is an ordinary error, which stores nothing and may be caught."""

from collections.abc import Callable

import pytest

from tests.client.worker.program.shop import Shop, log_at_exit

pytestmark = pytest.mark.slow

PYTHON = """
sp = Simpul(timeout=60)
sp.topic(TOPIC, backoff=0.001)
page = sp.task(TOPIC, name="page")(lambda: "child")
refund = sp.task(TOPIC, name="refund")(lambda: note("refund"))

@sp.task(TOPIC, keep=600)
def fallback():
    job = current_job()
    try:
        result = job.child("page", page.options(key=job.key).call())
    except ValueError:
        result = job.step("page", lambda: "inline")
    job.sleep("nap", 1)
    note(result)

@sp.task(TOPIC, keep=600)
def saga():
    job = current_job()
    job.on_failure("refund", refund.call())
    fixed = job.attempt > 1
    note(job.child("page", page.options(key="acme/pages" if fixed else "acme").call()))

jobs = [task.options(key="acme").enqueue() for task in (fallback, saga)]
with sp.running_workers():
    for job in jobs:
        job.result(60)
"""

TYPESCRIPT = """
import { currentJob, Simpul } from "simpul";

const sp = new Simpul({ timeoutMs: 60_000, log: { warn() {}, error() {} } });
const tasks = sp.tasks(process.env.TOPIC, { keepMs: 600_000 });
await tasks.topic.configure({ backoff_ms: 1 });
tasks.worker({
  page: () => "child",
  refund: () => console.log("refund"),
  async fallback() {
    const { child, step, sleep } = currentJob();
    const result = await child("page", tasks.call("page", [], { key: "acme" })).catch((error) => {
      if (!(error instanceof TypeError)) throw error;
      return step("page", () => "inline");
    });
    await sleep("nap", 1000);
    return result;
  },
  async saga() {
    const { attempt, child, onFailure } = currentJob();
    await onFailure("refund", tasks.call("refund", []));
    return child("page", tasks.call("page", [], { key: attempt > 1 ? "acme/pages" : "acme" }));
  },
});
for (const name of ["fallback", "saga"]) console.log(await (await tasks.enqueue(name, [], { key: "acme" })).result());
await sp.close();
"""


def test_python_job_catches_the_value_error_or_is_retried(shop: Shop) -> None:
    log_at_exit(shop.python(PYTHON, "shop.py"))
    assert shop.ledger() == ["inline", "child"]


def test_typescript_job_catches_the_type_error_or_is_retried(run_javascript: Callable[[str], str]) -> None:
    assert run_javascript(TYPESCRIPT).split() == ["inline", "child"]
