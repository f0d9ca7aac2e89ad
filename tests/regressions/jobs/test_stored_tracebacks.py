"""Since 0.14.0, a stored traceback names the failed step. Programs read its lines by their position and form."""

import re
from collections.abc import Callable

import pytest

from tests.client.worker.program.shop import Shop, log_at_exit

pytestmark = pytest.mark.slow

PYTHON = """
from contextlib import suppress
from simpul import JobFailed

sp = Simpul(timeout=60)

def ship(length):
    raise Reject("x" * length)

@sp.task(TOPIC, keep=600)
def order(length):
    current_job().step("ship", ship, length)

jobs = [order.enqueue(length) for length in (5, 9000)]
with sp.running_workers():
    for number, job in enumerate(jobs):
        with suppress(JobFailed):
            job.result(60)
        Path(f"traceback-{number}").write_text(job.status().traceback)
"""

JAVASCRIPT = """
import { currentJob, Reject, Simpul } from "simpul";

const tasks = new Simpul({ timeoutMs: 60_000 }).tasks(process.env.TOPIC, { keepMs: 60_000 });
function ship() {
  throw new Reject("the carrier is down");
}
const worker = tasks.worker({ order: () => currentJob().step("ship", ship) });
const job = await tasks.enqueue("order", []);
await job.result().catch(() => {});
console.log((await job.status()).traceback);
await worker.stop();
"""


def test_python_traceback_has_its_title_then_a_frame_and_ends_with_the_error(shop: Shop) -> None:
    log_at_exit(shop.python(PYTHON, "shop.py"))
    whole, cut = ((shop.folder / f"traceback-{number}").read_text().splitlines() for number in range(2))
    assert whole[0] == "Traceback (most recent call last):"
    assert re.fullmatch(r'  File ".*shop.py", line \d+, in order', whole[1])
    assert whole[-1].endswith("Reject: xxxxx")
    assert cut[-1].endswith("xxxxx")


def test_second_line_of_a_javascript_traceback_is_the_frame_that_threw(run_javascript: Callable[[str], str]) -> None:
    assert run_javascript(JAVASCRIPT).splitlines()[1].startswith("    at ship ")
