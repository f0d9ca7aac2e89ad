"""A running client declares again what it had declared, after Redis was emptied and at no other time."""

import asyncio
import gc
import threading
from collections.abc import Iterator

import pytest
from msgspec.structs import replace
from simpul import AsyncSimpul, Simpul
from simpul.common import clock
from simpul.queue import declarations
from simpul.queue.declarations import Declarations

from tests.harness.support import (
    NodeProcess,
    RedisServer,
    cluster,
    eventually,
    redis_server,
    wait_until,
    wait_until_serving,
)


@pytest.fixture(scope="module")
def own(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[RedisServer, NodeProcess]]:
    folder = tmp_path_factory.mktemp("emptied")
    with redis_server(folder / "redis") as redis, cluster(folder, redis.url, nodes=1) as (node,):
        yield redis, node


@pytest.fixture
def checks(monkeypatch: pytest.MonkeyPatch) -> list[None]:
    """Gets an item whenever a client has asked whether Redis was emptied, and has done what follows from it."""
    done, watch = [], Declarations.watch

    def counted(self: Declarations):
        yield from watch(self)
        done.append(None)

    monkeypatch.setattr(declarations, "POLL_INTERVAL_S", 0.02)
    monkeypatch.setattr(Declarations, "watch", counted)
    return done


def await_generation_after(node: NodeProcess, before: int) -> None:
    wait_until_serving(node, generation=before + 1)


def generation_of(node: NodeProcess) -> int:
    return node.get("/cluster").json["generation"]


def empty(redis: RedisServer, node: NodeProcess) -> None:
    before = generation_of(node)
    redis.kept_client().flushall()
    await_generation_after(node, before)


def shown(operator: Simpul, topic: str) -> tuple:
    """Subscriptions, schedules, and the settings of the topic and of its subscription `mail`."""
    status = operator.topic(topic).status()
    of_mail = operator.topic(topic, subscription="mail").status().settings if "mail" in status.subscriptions else {}
    schedules = [(one.name, one.data) for one in operator.topic(topic).schedules()]
    settings = status.settings["max_deliveries"], status.settings["visibility"], of_mail.get("max_deliveries")
    return sorted(status.subscriptions), schedules, settings


@pytest.mark.parametrize("kind", [Simpul, AsyncSimpul])
async def test_missing_declarations_are_restored_only_after_redis_was_emptied(own, checks, kind) -> None:
    (redis, node), sp, topic = own, kind(own[1].url), f"orders-{kind.__name__}"

    async def do(result):
        return await result if kind is AsyncSimpul else result

    async def after_a_check() -> tuple:
        checks.clear()
        await eventually(lambda: len(checks) >= 2, "the client to check")
        return shown(operator, topic)

    with Simpul(node.url) as operator:
        node.ok("/queue/subscribe", topic=topic, subscription="mail")
        orders = sp.topic(topic, max_deliveries=3)
        await do(orders.configure(visibility=20))
        await do(sp.topic(topic, subscription="mail", max_deliveries=7).consume())
        for one in ("audit", "ended"):
            await do(orders.subscribe(one))
            await do(orders.schedule(one, 1, every=3600))
        await do(orders.unsubscribe("ended"))
        await do(orders.unschedule("ended"))

        node.ok("/queue/unsubscribe", topic=topic, subscription="audit")
        node.ok("/queue/unschedule", topic=topic, name="audit")
        node.ok("/queue/settings", topic=topic, max_deliveries=None)
        assert await after_a_check() == (["mail"], [], (5, 20, 7)), "the emptying in an earlier test does not count"

        empty(redis, node)
        whole = ["audit", "mail"], [("audit", 1)], (3, 20, 7)
        await eventually(lambda: shown(operator, topic) == whole, "all declarations")
        node.ok("/queue/unsubscribe", topic=topic, subscription="audit")
        assert await after_a_check() == (["mail"], *whole[1:])
    await do(sp.close())


def test_client_warns_if_it_cannot_ask_whether_redis_was_emptied(own, monkeypatch, caplog, name) -> None:
    monkeypatch.setattr(declarations, "_LAST_EMPTYING", replace(declarations._LAST_EMPTYING, path="/closed"))
    monkeypatch.setattr("simpul.common.warn_once._subjects", {})
    with Simpul(own[1].url) as sp:
        sp.topic(name()).configure(visibility=20)
    assert caplog.text.count("cannot be restored if Redis is emptied") == 1


def test_nothing_is_redeclared_after_redis_rolled_back_to_older_data(own, checks, name) -> None:
    redis, node = own
    with Simpul(node.url) as sp:
        topic = sp.topic(name())
        topic.subscribe("mail")
        node.ok("/queue/unsubscribe", topic=topic.name, subscription="mail")
        redis.kept_client().save()
        for _ in range(2):
            before = generation_of(node)
            redis.kill()
            redis.start()
            await_generation_after(node, before)
        assert node.get("/cluster").json["data_losses"][0]["is_certain"]
        checks.clear()
        wait_until(lambda: len(checks) >= 2, "the client to check")
        assert not topic.status().subscriptions


def test_redeclaring_keeps_later_changes_and_publishes_in_between_wait_in_the_topic(own, name, monkeypatch) -> None:
    """Each call has an event loop of its own, so the client checks only when it publishes."""
    redis, node = own
    sp = AsyncSimpul(node.url)
    topic = sp.topic(name(), max_deliveries=3, visibility=20)
    monkeypatch.setattr(declarations, "POLL_INTERVAL_S", 600)
    for step in (topic.publish("before"), topic.subscribe("mail"), topic.schedule("tick", 1, every=3600)):
        asyncio.run(step)
    empty(redis, node)
    node.ok("/queue/settings", topic=topic.name, max_deliveries=9)
    node.ok("/queue/schedule", topic=topic.name, name="tick", data=2, every_ms=3_600_000)
    asyncio.run(topic.publish("in between"))
    monkeypatch.setattr("simpul.common.clock.moved_s", clock.moved_s + 600)
    asyncio.run(topic.publish("afterwards"))
    with Simpul(node.url) as operator:
        assert shown(operator, topic.name) == (["mail"], [("tick", 2)], (9, 20, 9))
        queues = operator.topic(topic.name), operator.topic(topic.name, subscription="mail")
        assert [[one.data for one in queue.peek()] for queue in queues] == [["in between"], ["afterwards"]]


def test_closed_or_dropped_client_stops_checking(own, checks, name) -> None:
    before = set(threading.enumerate())
    closed, dropped = Simpul(own[1].url), Simpul(own[1].url)
    closed.topic(name()).subscribe("mail")
    dropped.topic(name()).subscribe("mail")
    threads = [one for one in set(threading.enumerate()) - before if one.name == "simpul-declarations"]
    assert len(threads) == 2
    closed.close()
    del dropped
    wait_until(lambda: gc.collect() >= 0 and not any(one.is_alive() for one in threads), "the threads to end")
