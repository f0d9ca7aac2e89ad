"""Polling a job's status does not download the results of its steps."""

from typing import Any

import pytest
from simpul import current_job
from simpul.api_types import FindRequest
from simpul.testing import SimpulFixture
from simpul.transport.call import Call, Reply, call

from tests.client.worker import drained

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp
RESULT = "a long report"


@pytest.mark.parametrize("step_results", [None, True, False])
def test_find_leaves_out_the_results_of_steps_only_on_request(sp: SimpulFixture, step_results: bool | None) -> None:
    job = sp.task("reports", name="report", keep=3600)(lambda: len(current_job().step("write", str, RESULT))).enqueue()
    sp.drain()
    body = sp._call(call(FindRequest(topic=job.topic, id=job.id, step_results=step_results))).body.decode()
    assert (RESULT in body, '"write"' in body, '"result":13' in body) == (step_results is not False, True, True)


def test_status_downloads_no_results(sp: SimpulFixture, monkeypatch: pytest.MonkeyPatch) -> None:
    has_results: list[bool] = []

    def send(request: Call, **options: Any) -> Reply:
        reply = SimpulFixture._call(sp, request, **options)
        has_results.append(RESULT.encode() in reply.body)
        return reply

    job = sp.task("reports", name="report", keep=3600)(lambda: len(current_job().step("write", str, RESULT))).enqueue()
    sp.drain()
    with monkeypatch.context() as patch:
        patch.setattr(sp, "_call", send)
        statuses = [job.status(), job.status()]
    assert [(status.steps, status.result) for status in statuses] == [({"write": "done"}, len(RESULT))] * 2
    assert has_results == [False, False]


def test_status_finds_a_job_in_a_subscription(sp: SimpulFixture) -> None:
    subscription = sp.topic("reports").subscribe("archive")
    job = sp.enqueue("reports", "report", ())
    assert sp.job(subscription, job.id).status().state == "ready"
