"""The arguments and results of jobs arrive as they were, on every way that a job takes."""

import copy
import pickle
from collections.abc import Callable
from datetime import datetime, timedelta
from decimal import Decimal
from http import HTTPMethod
from typing import Annotated, Any
from unittest.mock import Mock
from zoneinfo import ZoneInfo

import pytest
from pydantic import AfterValidator, BaseModel
from simpul import Simpul, Task
from simpul.common.payload.values import notes_of, pack_result
from simpul.tasks.functions import TaskCall, call_by_name
from simpul.testing import SimpulFixture
from simpul.worker_program.frames import Ended, Reader

from tests.client.worker import drained
from tests.client.worker.running import result_of, workers_of

movable_url, sp, asp = drained.movable_url, drained.sp, drained.asp

TOPIC = "{shop}:jobs"
NINE_IN_ROME = datetime(2030, 3, 30, 9, tzinfo=ZoneInfo("Europe/Rome"))
NEXT_DAY = "2030-03-31T09:00:00+02:00"


class Price(BaseModel):
    cents: Annotated[int, AfterValidator(lambda euros: euros * 100)]


def in_group(sp: Simpul, task: Task[..., Any], value: Any) -> None:
    with sp.atomic() as group:
        group.publish(TOPIC, task.call(value))


def by_schedule(sp: Simpul, task: Task[..., Any], value: Any) -> None:
    sp.topic(TOPIC).schedule("daily", task.call(value), every=86_400)
    sp.topic(TOPIC).run_schedule("daily")


def coalesced(_: Simpul, task: Task[..., Any], value: Any) -> None:
    for argument in (NINE_IN_ROME.astimezone(ZoneInfo("Asia/Tokyo")), value):
        task.options(coalesce=True, key="ada").enqueue(argument)


WAYS: dict[str, Callable[[Simpul, Task[..., Any], Any], object]] = {
    "position": lambda _, task, value: task.enqueue(value),
    "keyword": lambda _, task, value: task.enqueue(value=value),
    "batch": lambda sp, task, value: sp.batch([task.call(value)], then=task.call(value)),
    "publish_many": lambda sp, task, value: sp.topic(TOPIC).publish_many([task.call(value)] * 2),
    "atomic": in_group,
    "schedule": by_schedule,
    "coalesce": coalesced,
    "pickle": lambda sp, task, value: sp.topic(TOPIC).publish(pickle.loads(pickle.dumps(task.call(value)))),  # noqa: S301
    "copy": lambda sp, task, value: sp.topic(TOPIC).publish(copy.copy(task.call(value))),
    "deepcopy": lambda sp, task, value: sp.topic(TOPIC).publish(copy.deepcopy(task.call(value))),
}


@pytest.mark.parametrize("way", [*WAYS, "name"])
def test_argument_keeps_its_time_zone(sp: SimpulFixture, way: str) -> None:
    seen = set()

    @sp.task(TOPIC)
    def remind(value: datetime) -> None:
        seen.add((value + timedelta(days=1)).isoformat())

    if way == "name":
        sp.enqueue(TOPIC, "remind", [NINE_IN_ROME])
    else:
        WAYS[way](sp, remind, NINE_IN_ROME)
    sp.drain()
    assert seen == {NEXT_DAY}


@pytest.mark.parametrize("way", [way for way in WAYS if way != "coalesce"])
def test_changed_argument_is_refused_before_anything_is_sent(sp: SimpulFixture, way: str) -> None:
    @sp.task(TOPIC)
    def charge(value: Price) -> None: ...

    with pytest.raises(TypeError, match=r"charge\(\): value\.cents would arrive with another value\. A validator"):
        WAYS[way](sp, charge, Price(cents=12))
    assert sp.drain() == 0


def test_receiver_of_an_enqueue_by_name_chooses_its_own_classes(sp: SimpulFixture) -> None:
    @sp.task(TOPIC, keep=60)
    def show(amount: str, price: dict[str, int]) -> list[Any]:
        return [amount, price]

    job = sp.enqueue(TOPIC, "show", [Decimal("9.90"), Price(cents=12)], keep=60)
    sp.drain()
    assert job.result(0) == ["9.90", {"cents": 1200}]


@pytest.mark.parametrize("part", [Decimal(1), NINE_IN_ROME, b"abc", {1}, {7: 12}, {"a": 1, 7: 12}], ids=repr)
def test_enqueue_by_name_finds_a_part_that_is_not_plain_json_in_any_collection(part: Any) -> None:
    def calls(inner: Any) -> list[TaskCall]:
        values = [inner, [1, inner], (1, inner), {"a": inner}, [{"a": 1}, "b", ({"c": [inner]},)]]
        by_position = [call_by_name("show", [1, value], None) for value in values]
        return by_position + [call_by_name("show", [], {"value": value}) for value in values]

    assert all(map(notes_of, calls(part)))
    assert not any(map(notes_of, calls([None, True, 1.5, "2030-03-30T09:00:00+01:00", {"7": ()}])))


def test_enqueue_by_name_refuses_a_value_that_contains_itself() -> None:
    parent: dict[str, Any] = {}
    parent["children"] = [{"parent": parent}, {"parent": parent}]
    with pytest.raises(RecursionError):
        call_by_name("show", [parent], None)


def test_enqueue_by_name_passes_plain_json_and_tuples_without_an_annotation(sp: SimpulFixture) -> None:
    @sp.task(TOPIC, keep=60)
    def show(rows, options: dict):
        return [rows, options]

    job = sp.enqueue(TOPIC, "show", [[(1, "a")], {"method": HTTPMethod.GET}], keep=60)
    sp.drain()
    assert job.result(0) == [[[1, "a"]], {"method": "GET"}]


async def test_results_that_share_an_ack_keep_their_own_notes(sp: SimpulFixture) -> None:
    @sp.task(TOPIC, keep=60, concurrency=4)
    def nine(zone: str | None) -> datetime | None:
        return NINE_IN_ROME.replace(tzinfo=ZoneInfo(zone)) if zone else None

    zones = ["Europe/Rome", None, "Asia/Tokyo", "Europe/Paris"]
    jobs = [nine.enqueue(zone) for zone in zones]
    async with workers_of(sp):
        results = [await result_of(job) for job in jobs]
    assert [result and result.tzinfo.key for result in results] == zones


def test_result_that_its_annotation_changes_is_stored_and_read_by_a_corrected_type(sp: SimpulFixture) -> None:
    @sp.task(TOPIC, keep=60)
    def quote() -> Price:
        return Price(cents=12)

    class Corrected(BaseModel):
        cents: int

    job = quote.enqueue()
    assert sp.drain() == 1
    with pytest.raises(ValueError, match=rf"the result of job {job.id}\.cents would be read with another value"):
        job.result(0)
    assert sp.job(TOPIC, job.id, Corrected).result(0).cents == 1200
    assert sp.job(TOPIC, job.id).result(0) == job.status().result == {"cents": 1200}


def test_result_of_a_child_process_reaches_its_parent_with_notes() -> None:
    attempt = Mock(message=Mock(is_settled=False), is_finished=False, ending="done")
    packed, reader = pack_result(NINE_IN_ROME, datetime), Reader()
    reader.add(Ended.of(attempt, packed).encoded())
    assert packed.notes
    assert reader.next().outcome() == packed
