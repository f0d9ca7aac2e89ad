"""What the guide to jobs says about starting a cancelled job again."""

import threading
from collections.abc import Callable

import pytest
from simpul import IdTaken, JobCancelled, Simpul, current_job

from tests.harness.support import DEADLINE_S, wait_until


@pytest.mark.slow
def test_cancelled_job_keeps_its_id_and_a_new_id_with_its_key_waits_for_it(
    sp: Simpul, name: Callable[[], str], caplog: pytest.LogCaptureFixture
) -> None:
    may_stop, events = threading.Event(), list[str]()

    @sp.task(sp.topic(name(), keep=600), concurrency=2)
    def render(version: str) -> None:
        events.append(f"{version} starts")
        if version == "old":
            may_stop.wait(DEADLINE_S)
            wait_until(current_job().check, "the cancel")

    old = render.options(id="page-7", key="page-7").enqueue("old")
    with sp.running_workers():
        try:
            wait_until(lambda: events, "the old job")
            assert old.cancel()
            with pytest.raises(IdTaken, match="cancelled"):
                render.options(id="page-7", key="page-7").enqueue("same id")
            new = render.options(id="page-7-again", key="page-7").enqueue("new")
            assert not new.is_duplicate
            assert sp.topic(old.topic).status().waiting == 1
        finally:
            may_stop.set()
        new.result(DEADLINE_S)
    with pytest.raises(JobCancelled):
        old.result(DEADLINE_S)
    assert events == ["old starts", "new starts"]
    assert caplog.messages == []
