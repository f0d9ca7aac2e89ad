"""Batches that are repeated, as by a step that runs again."""

from collections.abc import Callable
from typing import Any

import pytest
from simpul import IdTaken, NoAnswer, Simpul, current_job
from simpul.common.exceptions.misfit_errors import is_marked_as_misfit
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


@pytest.mark.parametrize("photos", [[2, 1, 3], [1, 2], [1, 2, 3, 4]], ids=["order", "fewer", "more"])
def test_batch_that_is_repeated_with_other_calls_is_refused(sp: Simpul, tasks: Any, photos: list[int]) -> None:
    scan, report = tasks
    batch = sp.batch(map(scan.call, [1, 2, 3]), then=report.call(), id="album")
    with pytest.raises(ValueError, match="exists with other calls") as refusal:
        sp.batch(map(scan.call, photos), then=report.call(), id="album")
    assert is_marked_as_misfit(refusal.value)
    assert (batch.status().total, sp.topic(scan.topic).status().ready) == (3, 3)


@pytest.mark.parametrize("batch_id", [None, "album"])
def test_batch_whose_final_job_would_overtake_a_call_is_refused(sp: Simpul, tasks: Any, batch_id: str | None) -> None:
    scan, report = tasks
    scan.options(id="c").enqueue("c")
    calls = [scan.options(id=id).call(id) for id in "aabc"]
    with pytest.raises(IdTaken, match="final job would not wait") as refusal:
        sp.batch(calls, then=report.call(), id=batch_id)
    assert (refusal.value.id, sp.topic(scan.topic).status().ready) == ("c", 1)


def test_batch_accepts_the_id_of_a_finished_job_and_an_id_that_it_has_twice(sp: Simpul, tasks: Any) -> None:
    scan, report = tasks
    with sp.running_workers():
        scan.options(id="c").enqueue("c").result(DEADLINE_S)
    batch = sp.batch([scan.options(id=id).call(id) for id in "aabc"], then=report.call())
    assert [(job.id, job.is_duplicate) for job in batch.jobs] == [("a", False), ("a", True), ("b", False), ("c", True)]
