# pyright: strict, reportUnnecessaryTypeIgnoreComment=true
"""What type checkers know of a program that uses the client: mypy by `make types`, pyright by test_typed_program.py."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import timedelta
from typing import Any, TypeVar, assert_type

import simpul
from asgiref.sync import sync_to_async
from simpul import (
    AsyncJob,
    AsyncMessage,
    AsyncSimpul,
    Deadlock,
    Entry,
    Job,
    JobFailed,
    LockHeld,
    Message,
    OperationRefused,
    Simpul,
    TaskCall,
    current_job,
)
from simpul.sqlalchemy import Outbox
from sqlalchemy import Connection, MetaData


@dataclass
class Order:
    id: int


def blocking(sp: Simpul) -> None:
    orders = sp.topic("orders", Order)
    orders.publish(Order(7), key="customer-7")
    orders.publish({"id": 7})  # type: ignore[arg-type]
    for message in orders.consume():
        assert_type(message, Message[Order])
        assert_type(message.data, Order)

    @orders.worker()
    def handle(message: Message[Order]) -> None:
        assert_type(message.data.id, int)

    @orders.worker()  # type: ignore[arg-type]
    def handle_others(message: Message[int]) -> None: ...

    plain = sp.topic("plain")
    plain.publish({"id": 7})
    assert_type(plain.consume()[0].data, Any)

    @plain.worker(concurrency=4)
    def handle_any(message: Message) -> None:
        assert_type(message.data, Any)


def refused(sp: Simpul) -> None:
    try:
        sp.lock("report").acquire()
    except Deadlock as error:
        assert_type(error.cycle[0]["owner"], Any)
    except LockHeld as error:
        assert_type(error.holders[0]["owner"], Any)
    except OperationRefused as error:
        assert_type(error.refusal["code"], Any)


async def with_await(sp: AsyncSimpul) -> None:
    orders = sp.topic("orders", type=Order, subscription="mail")
    assert_type((await orders.consume())[0].data, Order)

    @orders.worker()
    async def handle(message: AsyncMessage[Order]) -> None:
        assert_type(message.data, Order)
        await message.ack()


def tasks(sp: Simpul) -> None:
    @sp.task("images", time_limit=60, keep=3600)
    def resize(path: str, width: int = 100) -> str:
        current_job().progress({"step": "decode"})
        return f"{path}@{width}"

    @sp.task
    def count(order: Order) -> int:
        return order.id

    assert_type(resize("a.png"), str)
    assert_type(resize.enqueue("a.png", width=200), Job[str])
    assert_type(resize.options(delay=5, key="ada").enqueue("a.png").result(wait=30), str)
    assert_type(sp.job("tasks", count.enqueue(Order(7)).id, int).result(), int)
    assert_type(sp.batch([resize.call("a.png")], then=resize.call("b.png")).then, Job[Any])
    resize.enqueue("a.png", "200")  # type: ignore[arg-type]
    resize.enqueue()  # type: ignore[call-arg]
    resize.call(200)  # type: ignore[arg-type]
    resize.options(countdown=5)  # type: ignore[call-arg]
    resize.options(delay=5).enqueue("a.png", height=200)  # type: ignore[call-arg]

    job = current_job()
    assert_type(job.retrying(attempts=3).step("resize", resize, "a.png"), str)
    assert_type(job.child("cover", resize.call("a.png")), str | Any)
    assert_type(job.children("all", [resize.call("a.png")]), list[str | Any])
    assert_type(job.children("all", [resize.call("a.png")], return_failures=True), list[str | JobFailed | Any])
    job.child("count", count.call(Order(7))).upper()  # type: ignore[union-attr]
    job.retrying().step("resize", resize, 7)  # type: ignore[arg-type]

    assert_type(sp.remote_task("orders", "find", Order).enqueue(7, paid=True).result(), Order)
    assert_type(sp.remote_task("orders", "find").options(key="ada").enqueue(7), Job[Any])

    @sp.fallback_task("others")
    def run(call: TaskCall) -> str:
        return call.task

    try:
        sp.enqueue("others", "report", [7], priority=9).result()
    except JobFailed as error:
        assert_type(error.traceback, str | None)


async def async_tasks(sp: AsyncSimpul) -> None:
    @sp.task("images")
    async def resize(path: str) -> int:
        return len(path)

    job = await resize.enqueue("a.png")
    assert_type(job, AsyncJob[int])
    assert_type(await job.result(), int)
    assert_type(await current_job().retrying().astep("resize", resize, "a.png"), int)
    assert_type(await current_job().achild("cover", resize.call("a.png")), int | Any)
    assert_type(await current_job().achildren("all", [resize.call("a.png")]), list[int | Any])
    await resize.enqueue(7)  # type: ignore[arg-type]


def outboxes(sp: Simpul, asp: AsyncSimpul, connection: Connection) -> None:
    @sp.task("orders")
    def count() -> int:
        return 1

    @sp.task("orders")
    def describe() -> str:
        return ""

    outbox: Outbox[Job[Any]] = Outbox(sp, connection.engine, MetaData())
    job = outbox.enqueue(connection, count.call())
    assert_type(job, Job[int | Any])
    len(job.result())  # type: ignore[arg-type]
    assert_type(Outbox(asp, connection.engine, MetaData()).enqueue(connection, count.call()), AsyncJob[int | Any])
    # Programs that were written without the result type mix the jobs and calls of different tasks.
    job = outbox.enqueue(connection, describe.call())
    calls = [count.call()]
    calls.append(describe.call())
    annotated: list[TaskCall] = [*calls, TaskCall("resize")]
    assert_type(outbox.enqueue(connection, annotated[0]), Job[Any])


AnyJob = TypeVar("AnyJob")


def outbox_of_either_client(outbox: Outbox[AnyJob], connection: Connection, call: TaskCall) -> AnyJob:
    return outbox.enqueue(connection, call)


def outbox_with_a_declared_result(outbox: Outbox[Job[int]], connection: Connection, call: TaskCall) -> int:
    return outbox.enqueue(connection, call).result()


def durations_are_given_as_timedeltas_and_read_as_seconds(sp: Simpul, time: timedelta) -> bool:
    topic = sp.topic("orders", visibility=time)
    sp.enqueue(topic, "ship", delay=time).result(time)
    return (topic.status().settings.get("visibility") or 0) > 30


def misspelled_name() -> None:
    print(simpul.LockHelld)  # type: ignore[attr-defined]


async def cache_reads(sp: Simpul, asp: AsyncSimpul) -> None:
    assert_type(sp.get("a"), Any)
    assert_type(sp.get("a", type=Order), Order | Any)
    assert_type(await asp.get("a", [], type=list[Order]), list[Order] | Any)
    assert_type(sp.get_many(["a"], type=Order), dict[str, Order | Any])
    assert_type(sp.get_or_put("a", lambda: Order(7), type=Order), Order | Any)
    assert_type(sp.entry("a", type=Order), Entry[Order | Any] | None)
    assert_type(sp.changes({"a": 0}, type=Order), dict[str, Entry[Order | Any] | None])
    print(sp.get("a", type=Order).number)  # type: ignore[union-attr]
    # Programs that were written when these returned Any.
    entry: Entry | None = sp.entry("a", type=Order)
    optional: dict[str, Order | None] = sp.get_many(["a"], type=Order)
    if sp.get("a", type=Order) is None:
        print(entry, optional, sp.get("a", type=Order).id, sp.get("a", type=Order | None).id)
    with sp.locks(["a", "b"]):
        sp.invalidate({"a", "b"})


async def wrapped_cache_reads(sp: Simpul) -> None:
    await sync_to_async(sp.get)("a")
    await sync_to_async(sp.get)("a", type=Order)
    await sync_to_async(sp.get)("a", type=Order | None)
    await sync_to_async(sp.get_many)(["a"])
    await sync_to_async(sp.entry)("a")
    await sync_to_async(sp.changes)({"a": 0})
    await sync_to_async(sp.get_or_put)("a", lambda: 1)


class OverridesWithoutLists(Simpul):
    def invalidate(self, *keys: str, **options: Any) -> int:
        return super().invalidate(*keys, **options)

    def locks(self, *names: str, **options: Any) -> Any:
        return super().locks(*names, **options)

    def put_many(self, values: Mapping[str, Any], **options: Any) -> None:
        super().put_many(values, **options)


async def cached_methods(sp: Simpul, asp: AsyncSimpul) -> None:
    class Shop:
        @sp.cached("method:{number}", ttl=60, ignore=["self"])
        def method(self, number: int) -> str:
            return str(number)

        @classmethod
        @sp.cached("page:{number}", ttl=60, ignore=["cls"])
        def page(cls, number: int) -> str:
            return str(number)

        @classmethod
        @asp.cached("async-page:{number}", ttl=60, ignore=["cls"])
        async def async_page(cls, number: int) -> str:
            return str(number)

        @staticmethod
        @sp.cached("static:{number}", ttl=60)
        def static(number: int) -> str:
            return str(number)

    class Outlet(Shop): ...

    assert_type(Shop.page(2), str)
    assert_type(Outlet().page(2), str)
    assert_type(Outlet.page.invalidate(2), int)
    assert_type(await Shop.async_page(2), str)
    assert_type(Shop.static(2), str)
    assert_type(Shop().static(2), str)
    assert_type(Shop().method(2), str)
    assert_type(Shop.method(Shop(), 2), str)
    Shop().method("2")  # type: ignore[arg-type]
    Shop.static("2")  # type: ignore[arg-type]


def variable_takes_entries_of_different_types() -> None:
    entry = Entry(1, 2)
    entry = Entry("a", entry.version)
    print(entry)
