"""A worker of 0.6.0 runs the children of a newer parent, and its client reads that parent."""

import json
from pathlib import Path

import pytest
from simpul import JobFailed, Retry, Simpul, current_job

from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import DEADLINE_S, RedisServer, shared_cluster, wait_until

pytestmark = pytest.mark.release

_OLD_PROGRAM = f"""
import json, sys, simpul
assert RELEASE_TREE in simpul.__file__
sp = simpul.Simpul(sys.argv[1], timeout={DEADLINE_S})

@sp.task("photos")
def scan(photo: int) -> int:
    if photo < 0:
        raise simpul.Reject("blurred")
    return simpul.current_job().step("double", lambda: 2 * photo)

parent = sp.job("albums", "j")
before = parent.status().steps
with sp.running_workers():
    print(json.dumps([before, parent.result({DEADLINE_S}), parent.status().steps]))
"""


def test_worker_of_0_6_0_runs_children_and_its_client_reads_their_parent(tmp_path: Path, server: RedisServer) -> None:
    errors = [Retry(0)]

    def list_photos() -> list[int]:
        if errors:
            raise errors.pop()
        return [1, -1, 3]

    with shared_cluster(tmp_path, server.url, 1) as (node,), Simpul(node.url) as sp, Simpul(node.url) as caller:

        @caller.task("photos")
        def scan(photo: int) -> int:
            raise AssertionError("only the old worker runs children")

        @sp.task("albums", keep=3600)
        def publish() -> list[int | str | None]:
            job = current_job()
            calls = [scan.call(photo) for photo in job.retrying().step("list", list_photos)]
            outcomes = job.children("scans", calls, return_failures=True)
            return [outcome.reason if isinstance(outcome, JobFailed) else outcome for outcome in outcomes]

        parent = publish.options(id="j").enqueue()
        with sp.running_workers():
            wait_until(lambda: "scans" in parent.status().steps, "the children")
            before, result, after = json.loads(Release(COMMITS["0.6.0"], tmp_path).run(_OLD_PROGRAM, node.url))
    assert result == [2, "blurred", 6]
    assert (before, after) == ({"list": "done", "scans": "waiting"}, {"list": "done", "scans": "done"})
