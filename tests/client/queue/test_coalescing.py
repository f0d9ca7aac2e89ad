"""Coalescing through the blocking and the async client."""

import asyncio
import io
import time
from collections.abc import Callable

import pytest
from simpul import AsyncSimpul, Simpul
from simpul.errors import FieldInvalid

Name = Callable[[], str]


def test_enqueue_returns_the_waiting_job_of_its_task_and_key(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())

    @sp.task(topic)
    def reindex(version: int) -> None: ...

    task = reindex.options(key="doc", coalesce=True, delay=600, max_delay=900)
    first, second = task.enqueue(1), task.enqueue(2)
    assert (second.id, second.is_duplicate) == (first.id, False)
    assert topic.find(first.id).message.data["args"] == [2]
    assert sp.enqueue(topic.name, "other", key="doc", coalesce=True).id != first.id
    with pytest.raises(FieldInvalid, match=r"max_delay\b.*shorter"):
        task.options(max_delay=1).enqueue(3)
    with pytest.raises(FieldInvalid, match="not possible in a batch"):
        sp.batch([task.call(4)], then=reindex.call(5))


async def test_refused_coalescing_message_does_not_fail_those_sent_with_it(asp: AsyncSimpul, name: Name) -> None:
    topic = asp.topic(name())
    first, keyless, last, plain = await asyncio.gather(
        topic.publish(1, key="k", coalesce=True),
        topic.publish(2, coalesce=True),
        topic.publish(3, key="k", coalesce=True),
        topic.publish(4),
        return_exceptions=True,
    )
    assert isinstance(keyless, FieldInvalid)
    assert first == last != plain
    assert (await topic.status()).ready == 2


def test_schedule_coalesces_its_messages(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    topic.schedule("sync", 1, every=3600, paused=True, coalesce=True)
    assert topic.run_schedule("sync") == topic.run_schedule("sync")
    topic.unschedule("sync")


def test_imported_schedule_still_coalesces(sp: Simpul, name: Name) -> None:
    source, copy, file = sp.topic(name()), sp.topic(name()), io.BytesIO()
    source.schedule("sync", 1, every=3600, paused=True, coalesce=True)
    source.export_to(file)
    file.seek(0)
    copy.import_from(file)
    assert copy.run_schedule("sync") == copy.run_schedule("sync")
    for topic in (source, copy):
        topic.unschedule("sync")


def test_call_for_now_leaves_the_job_for_a_later_moment_and_updates_its_arguments(sp: Simpul, name: Name) -> None:
    topic, tomorrow = name(), time.time() + 86400
    later, now, again = (
        sp.enqueue(topic, "remind", [version], key="ada", coalesce=True, at=at)
        for version, at in enumerate([tomorrow, None, tomorrow])
    )
    assert again.id == later.id
    assert [(job.status().state, job.status().args) for job in (later, now)] == [("delayed", [2]), ("ready", [2])]
