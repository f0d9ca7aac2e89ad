"""Batches that are repeated, as by a step that runs again."""

from collections.abc import Callable
from typing import Any

import pytest
from simpul import NoAnswer, Simpul, current_job
from simpul.transport.call import Call

from tests.harness.support import DEADLINE_S


@pytest.fixture
def tasks(sp: Simpul, name: Callable[[], str], monkeypatch: pytest.MonkeyPatch) -> tuple[Any, Any]:
    monkeypatch.setattr("simpul.queue.publishing.PUBLISH_BATCH_MAX", 2)
    topic = sp.topic(name(), keep=60)
    scan = sp.task(topic, name="scan")(lambda photo: photo)
    return scan, sp.task(topic, name="report")(lambda: current_job().batch.total)


@pytest.mark.parametrize("has_member_ids", [False, True])
def test_repeat_completes_an_open_batch_and_then_returns_the_same(
    sp: Simpul, tasks: Any, has_member_ids: bool, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    scan, report = tasks
    calls = [scan.options(id=f"photo-{photo}" if has_member_ids else None).call(photo) for photo in range(5)]

    def fail_second(call: Call, send: Any = sp._call, **options: Any) -> Any:
        if b'"offset"' in call.body and b'"dry_run"' not in call.body:
            raise NoAnswer
        return send(call, **options)

    with monkeypatch.context() as patch, pytest.raises(NoAnswer):
        patch.setattr(sp, "_call", fail_second)
        sp.batch(calls, then=report.call(), id="album")
    completed = sp.batch(calls, then=report.call(), id="album")
    assert [job.is_duplicate for job in completed.jobs] == [True, True, False, False, False]
    with sp.running_workers():
        assert completed.then.result(DEADLINE_S) == 5
    again = sp.batch(calls, then=report.call(), id="album")
    assert (again.id, again.then.id, again.status()) == ("album", completed.then.id, (5, 0, 0))
    assert [job.result(wait=0) for job in again.jobs] == [0, 1, 2, 3, 4]
    assert (sp.topic(scan.topic).status().ready, caplog.text) == (0, "")
    sp.batch(calls[1:], then=report.call(), id="album")
    assert "exists with other calls" in caplog.text


def test_batch_that_loses_members_to_taken_ids_logs_a_warning(
    sp: Simpul, tasks: Any, caplog: pytest.LogCaptureFixture
) -> None:
    scan, report = tasks
    calls = [scan.options(id=id).call(id) for id in "aabc"]
    first = sp.batch(calls, then=report.call())
    assert [(job.id, job.is_duplicate) for job in first.jobs] == [("a", False), ("a", True), ("b", False), ("c", False)]
    assert caplog.text == ""
    assert sp.batch(calls[1:], then=report.call()).status().total == 0
    assert "3 job(s) did not join a batch" in caplog.text
    assert "batch(..., id=...)" in caplog.text
