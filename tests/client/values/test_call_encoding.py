"""A call is encoded when it is made, and again after an edit of the call itself."""

import copy
import json
import pickle
from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime
from decimal import Decimal
from typing import Any
from uuid import UUID
from zoneinfo import ZoneInfo

import pytest
from pydantic import BaseModel
from simpul import Reject, TaskCall, current_job
from simpul.common.payload.values import json_of, notes_of
from simpul.sqlalchemy import Outbox
from simpul.tasks.functions import TaskFunction, _decode_call, call_by_name
from simpul.testing import SimpulFixture
from sqlalchemy import MetaData, StaticPool, create_engine
from sqlalchemy.orm import Session

from tests.client.worker import drained

movable_url, sp, asp = drained.movable_url, drained.sp, drained.asp

TOPIC = "{shop}:jobs"
NINE_IN_ROME = datetime(2030, 3, 30, 9, tzinfo=ZoneInfo("Europe/Rome"))


def in_group(sp: SimpulFixture, call: TaskCall) -> None:
    with sp.atomic() as group:
        group.publish(TOPIC, call)


def by_schedule(sp: SimpulFixture, call: TaskCall) -> None:
    sp.topic(TOPIC).schedule("daily", call, every=86_400)
    sp.topic(TOPIC).run_schedule("daily")


def by_outbox(sp: SimpulFixture, call: TaskCall) -> None:
    engine = create_engine("sqlite://", poolclass=StaticPool, connect_args={"check_same_thread": False})
    outbox = Outbox(sp, engine, MetaData())
    outbox.table.create(engine)
    with Session(engine) as session, session.begin():
        outbox.enqueue(session, call)
    sp.drain()
    engine.dispose()


def as_child(sp: SimpulFixture, call: TaskCall) -> None:
    sp.task(TOPIC, name="parent")(lambda: current_job().children("all", [call])).enqueue()


def as_cleanup(sp: SimpulFixture, call: TaskCall) -> None:
    @sp.task(TOPIC)
    def fail() -> None:
        current_job().on_failure("undo", call)
        raise Reject("declined")

    fail.enqueue()


WAYS: dict[str, Callable[[SimpulFixture, TaskCall], object]] = {
    "batch": lambda sp, call: sp.batch([], then=call),
    "publish_many": lambda sp, call: sp.topic(TOPIC).publish_many([call]),
    "atomic": in_group,
    "schedule": by_schedule,
    "outbox": by_outbox,
    "child": as_child,
    "cleanup": as_cleanup,
    "pickle": lambda sp, call: sp.topic(TOPIC).publish(pickle.loads(pickle.dumps(call))),  # noqa: S301
    "copy": lambda sp, call: sp.topic(TOPIC).publish(copy.copy(call)),
    "deepcopy": lambda sp, call: sp.topic(TOPIC).publish(copy.deepcopy(call)),
}


@pytest.mark.parametrize("way", WAYS)
def test_call_ignores_later_changes_to_its_values_and_follows_edits(sp: SimpulFixture, way: str) -> None:
    seen = []

    @sp.task(TOPIC)
    def store(chunk, times: list[datetime], at: datetime | None = None) -> None:
        seen.append((chunk, [time.tzinfo for time in times], at and at.tzinfo))

    chunk, times = [1, 2], [NINE_IN_ROME]
    call = store.call(chunk, times)
    chunk.clear()
    times.clear()
    call.kwargs["at"] = NINE_IN_ROME
    WAYS[way](sp, call)
    if way != "outbox":  # it has drained while its database was open
        sp.drain(retry=True)
    assert seen == [([1, 2], [NINE_IN_ROME.tzinfo], NINE_IN_ROME.tzinfo)]


def test_publish_hook_that_changes_an_argument_does_not_change_the_job(sp: SimpulFixture) -> None:
    chunk, seen = [1, 2], []
    store = sp.task(TOPIC, name="store")(lambda chunk: seen.extend(chunk))  # noqa: PLW0108 - a task needs a signature
    sp.before_publish(lambda *_: chunk.clear())
    store.enqueue(chunk)
    sp.drain()
    assert seen == [1, 2]


class Cart(BaseModel):
    items: list[int]


@dataclass
class Basket:
    items: list[int]


def task_of(kind: Any) -> TaskFunction:
    def store(value, other=None) -> None: ...

    if kind is not None:
        store.__annotations__["value"] = kind
    return TaskFunction(store, "store", None)


def received(task: TaskFunction, call: TaskCall) -> list[Any]:
    return list(task.arguments(_decode_call(json_of(call)), notes_of(call))[0])


@pytest.mark.parametrize(
    ("kind", "make", "inner"),
    [
        (None, lambda: {"items": [1, 2]}, lambda value: value["items"]),
        (Cart, lambda: Cart(items=[1, 2]), lambda value: value.items),
        (list[Basket], lambda: [Basket([1, 2])], lambda value: value[0].items),
        (set[int], lambda: {1, 2}, lambda value: value),
        (bytearray, lambda: bytearray(b"ab"), lambda value: value),
    ],
)
def test_change_inside_an_argument_counts_only_through_the_call(kind: Any, make: Any, inner: Any) -> None:
    task, value = task_of(kind), make()
    call = task.call([value], {})
    inner(value).clear()
    assert received(task, call) == call.args == [make()]
    inner(call.args[0]).clear()
    assert received(task, call) == [value]


def test_value_for_which_the_receiver_waits_is_kept_too() -> None:
    amounts = [Decimal("9.90")]
    call = task_of(None).call([amounts], {}, is_in_job=True)
    amounts.clear()
    assert received(task_of(list[Decimal]), call) == [[Decimal("9.90")]]


def test_call_inside_another_call_keeps_its_arguments() -> None:
    chunk = [1, 2]
    inner = task_of(None).call([chunk], {})
    chunk.clear()
    outer = task_of(TaskCall)
    assert received(outer, outer.call([inner], {})) == [TaskCall("store", [[1, 2]])]


@pytest.mark.parametrize("duplicate", [lambda call: call, copy.copy, copy.deepcopy], ids=["same", "copy", "deepcopy"])
def test_edited_argument_does_not_get_the_notes_of_the_old_one(duplicate: Any) -> None:
    task = task_of(datetime)
    call = duplicate(task.call([NINE_IN_ROME], {}))
    call.args[0] = NINE_IN_ROME.astimezone(UTC)
    assert received(task, call)[0].tzinfo is UTC


def test_edited_argument_that_would_arrive_changed_is_refused() -> None:
    call = task_of(None).call([1], {})
    call.args.append(Decimal("9.90"))
    with pytest.raises(TypeError, match=r"store\(\): other would arrive as str instead of Decimal"):
        json_of(call)


def test_call_whose_task_is_edited_is_not_checked_against_the_old_task() -> None:
    call = task_of(int).call([1], {})
    call.task, call.args = "show", ["a", "b", "c"]
    assert json_of(call) == b'{"task":"show","args":["a","b","c"],"kwargs":{}}'


def test_sets_in_a_call_have_the_same_order_in_every_process() -> None:
    names = [f"name{number:02}" for number in range(30)]
    call = task_of(dict[str, set[str]]).call([{"names": set(names)}], {})
    assert json.loads(json_of(call))["args"] == [{"names": names}]


@pytest.mark.parametrize("kind", [int, Decimal, lambda number: UUID(int=number)], ids=["int", "Decimal", "UUID"])
def test_equal_sets_have_the_same_json_in_whatever_order_they_were_filled(kind: Any) -> None:
    first, second = kind(0), kind(8)  # their hashes collide in a small set
    calls = [call_by_name("store", [members], {}) for members in ({first, second}, {second, first})]
    assert json_of(calls[0]) == json_of(calls[1])
