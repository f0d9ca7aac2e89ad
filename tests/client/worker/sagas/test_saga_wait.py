"""The setting `saga_wait`, and cleanups that enqueue into a full topic, in the Python clients."""

import asyncio
import io
from collections.abc import Callable
from contextlib import suppress

import pytest
from simpul import AsyncSimpul, JobFailed, Reject, TopicFull, current_job
from simpul.testing import SimpulFixture

from tests.client.worker import drained

movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


def run_trip(sp: SimpulFixture, ledger: list[str], cleanup: Callable[[], object]) -> None:
    """A job of `trips` falls back after its child has failed. The child has this cleanup."""
    free_room = sp.task("hotels", name="free_room")(cleanup)
    sp.task("trips", name="note")(lambda: ledger.append("note"))

    @sp.task("hotels")
    def hotel() -> None:
        current_job().on_failure("free room", free_room.call())
        raise Reject("no room")

    @sp.task("trips")
    def trip() -> None:
        with suppress(JobFailed):
            current_job().child("hotel", hotel.call())
        ledger.append("fallback")

    trip.enqueue()
    sp.drain(retry=True)


def test_parent_with_never_falls_back_while_the_cleanup_of_its_child_sleeps(sp: SimpulFixture) -> None:
    ledger: list[str] = []
    sp.topic("trips", saga_wait="never")
    run_trip(sp, ledger, lambda: current_job().sleep("a day", 86_400))
    assert ledger == ["fallback"]


@pytest.mark.parametrize("method", ["enqueue", "without hooks", "publish_many", "async"])
def test_cleanup_enqueues_into_the_topic_that_its_parent_fills(
    sp: SimpulFixture, asp: AsyncSimpul, method: str
) -> None:
    ledger: list[str] = []
    trips = sp.topic("trips", max_length=1)

    def enqueue_note() -> None:
        if method == "publish_many":
            trips.publish_many([{"task": "note"}])
        elif method == "async":
            asyncio.run(asp.enqueue("trips", "note"))
        else:
            sp.enqueue("trips", "note", run_hooks=method == "enqueue")

    def cleanup() -> None:
        enqueue_note()
        with pytest.raises(TopicFull):
            enqueue_note()
        ledger.append("cleanup")

    run_trip(sp, ledger, cleanup)
    assert ledger == ["cleanup", "note", "fallback"]


def test_export_and_import_keep_saga_wait(sp: SimpulFixture) -> None:
    file, source, copy = io.BytesIO(), sp.topic("trips", saga_wait="always"), sp.topic("copy")
    source.publish(1)
    source.export_to(file)
    copy.import_from(io.BytesIO(file.getvalue()))
    assert copy.status().settings["saga_wait"] == "always"
