"""A task's own limit of attempts applies to all jobs of a killed worker: running, prefetched and unacknowledged."""

import signal

import pytest
from simpul import JobFailed

from tests.harness.support import DEADLINE_S, START_MOST_S, wait_until
from tests.regressions.features import since

pytestmark = [pytest.mark.slow, since("0.19.0", "a task's own attempts")]

JOBS = 300
FATAL_JOB = 200
PYTHON = f"""
import signal
sp = Simpul()

@sp.task(sp.topic(TOPIC, visibility=2), max_deliveries=int(os.environ["LIMIT"]))
def notify(number):
    if number == "always" or (number == {FATAL_JOB} and current_job().attempt == 1):
        note(current_job().attempt)
        os.kill(os.getpid(), signal.SIGKILL)
"""
JAVASCRIPT = f"""
import {{ currentJob, Simpul }} from "simpul";

const sp = new Simpul();
function notify(number) {{
  if (number === {FATAL_JOB} && currentJob().attempt === 1) process.kill(process.pid, "SIGKILL");
}}
const tasks = {{ notify: {{ maxDeliveries: 9 }} }};
sp.tasks(process.env.TOPIC).worker({{ notify }}, {{ visibilityMs: 2_000, tasks }});
await sp.runWorkers();
"""


@pytest.mark.parametrize("language", ["python", "javascript"])
def test_killed_worker_leaves_no_dead_letter_while_the_task_has_attempts(shop, javascript, language):
    shop.topic.configure(max_deliveries=1)
    shop.topic.publish_many({"task": "notify", "args": [number]} for number in range(JOBS))
    if language == "python":
        worker = shop.start(PYTHON, "--concurrency 1", LIMIT="9")
        assert worker.wait(START_MOST_S) == -signal.SIGKILL
    else:
        assert javascript.run(JAVASCRIPT, TOPIC=shop.topic.name).returncode == -signal.SIGKILL
    wait_until(lambda: shop.topic.status().inflight == 0, "the timeouts of the deliveries")
    assert shop.topic.status().dead == 0


@pytest.mark.parametrize(("of_topic", "of_task"), [(5, 1), (1, 3)])
def test_killed_children_use_up_the_attempts_of_the_task(shop, of_topic, of_task):
    shop.topic.configure(max_deliveries=of_topic, backoff=0.01)
    job = shop.enqueue("notify", "always")
    shop.start(PYTHON, "--processes 1", LIMIT=str(of_task))
    with pytest.raises(JobFailed) as failed:
        job.result(wait=START_MOST_S + DEADLINE_S)
    assert failed.value.reason == "max_deliveries"
    assert shop.ledger() == [str(attempt) for attempt in range(1, of_task + 1)]
