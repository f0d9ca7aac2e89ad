"""The statistics of Celery's tasks."""

import pytest

from tests.celery.workers import Project, url_of
from tests.client.worker.test_task_reports import table
from tests.harness.support import DEADLINE_S, wait_until


@pytest.mark.slow
@pytest.mark.parametrize("pool", ["prefork", "gevent"])
def test_celery_worker_reports_results_retries_and_time_limits(nodes, tmp_path, pool):
    project = Project(tmp_path, url_of(nodes))
    calls = ("divide", 1, 1), ("divide", 1, 0), ("third_time", "flaky")
    with project.worker("-P", pool, "-c", "1", "--without-mingle") as worker:
        results = [project.task("noted", "slow", 3600).apply_async(time_limit=0.2)]
        for result in results + [project.task(*call).delay() for call in calls]:
            result.get(DEADLINE_S, propagate=False)
        worker.terminate()
        assert worker.wait(DEADLINE_S) == 0
    expected = {"divide": (1, 1, 0), "third_time": (1, 2, 0), "noted": (0, 1, 0)}
    wait_until(lambda: table(nodes[0], project.prefix + "celery") == expected, "the node to store the last report")
