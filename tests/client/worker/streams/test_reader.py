"""How `Job.stream` waits."""

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

import pytest
from simpul import JobCancelled, MessageUnknown, Simpul
from simpul.common import clock

from tests.harness.network.scripted_server import Request, ScriptedServer, json_response, no_timeouts  # noqa: F401 - a fixture
from tests.harness.support import DEADLINE_S, wait_until

ITEM = {"id": "40-1.1", "kind": "value", "step": None, "value": "a"}


@pytest.mark.usefixtures("no_timeouts")
def test_poll_that_a_stopping_node_ends_late_is_repeated_within_its_timeout(monkeypatch: pytest.MonkeyPatch) -> None:
    def respond(_: Request) -> bytes:
        if len(server.requests) > 1:
            return json_response({"items": [ITEM], "end": None})
        monkeypatch.setattr("simpul.transport.retry_policy.steady_s", lambda: clock.steady_s() + 50)
        return json_response({"code": "node_stopping", "detail": "Stopping.", "retry": "later"}, status=503)

    with ScriptedServer(respond) as server, Simpul(server.url, timeout=DEADLINE_S) as sp:
        assert next(sp.job("t", "j").stream(after="1-1.1")).value == "a"
    assert server.requests[1].fields["wait_ms"] <= 10_000


def test_reader_of_an_unknown_job_gets_the_error_of_result(sp: Simpul) -> None:
    with pytest.raises(MessageUnknown, match="as long as `keep`"):
        next(sp.job("t", "unknown").stream())


def test_reader_is_warned_if_the_topic_has_no_worker(
    sp: Simpul, name: Callable[[], str], monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setattr("simpul.tasks.worker_check.CHECK_AFTER_S", 0.01)
    job = sp.enqueue(name(), "talk", keep=600)
    with ThreadPoolExecutor() as pool:
        reading = pool.submit(next, job.stream())
        try:
            wait_until(lambda: "has no worker, so stream() keeps waiting" in caplog.text, "the warning")
        finally:
            job.cancel()
    assert isinstance(reading.exception(), JobCancelled)
