"""Durable jobs on a nearly full Redis: a step that has run is stored, and back pressure comes before the first step."""

from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from simpul import Simpul, current_job

from simpul_server.limits import SMALL_REQUEST_BYTES_MAX
from tests.client.worker.running import result_of, workers_of
from tests.harness.redis.memory_levels import ballasted_node, filled_to, used_percent
from tests.harness.support import DEADLINE_S, HttpNode, NodeProcess, RedisServer, eventually

pytestmark = pytest.mark.slow

HOUR_MS = 3_600_000
RESULT = "r" * 1_500


@pytest.fixture
def fillable_node(tmp_path: Path, server: RedisServer) -> Iterator[HttpNode]:
    with ballasted_node(tmp_path, server) as started:
        yield started


def deliver(node: HttpNode, consumer: str, *ids: str) -> list[dict[str, str]]:
    node.ok("/queue/publish", topic="t", messages=[{"id": id_, "data": 1, "keep_finished_ms": HOUR_MS} for id_ in ids])
    messages = node.ok("/queue/consume", topic="t", consumer=consumer, max=100, visibility_ms=HOUR_MS)["messages"]
    return [{"topic": "t", "receipt": message["receipt"]} for message in messages]


def may_begin(node: HttpNode, *deliveries: dict[str, str]) -> list[bool]:
    return ["postpone_ms" not in node.ok("/queue/steps", **delivery) for delivery in deliveries]


def test_from_95_percent_each_consumer_begins_one_job_at_a_time(server: RedisServer, fillable_node: HttpNode) -> None:
    begun, first, second, third, signalled = deliver(
        fillable_node, "a", "begun", "first", "second", "third", "signalled"
    )
    (of_another,) = deliver(fillable_node, "b", "of another")
    fillable_node.ok("/queue/step", **begun, name="charge", result=RESULT)
    fillable_node.ok("/queue/signal", topic="t", id="signalled", name="early")
    with filled_to(server, fillable_node, 93):
        assert may_begin(fillable_node, first, second) == [True, True]
    with filled_to(server, fillable_node, 97):
        assert may_begin(fillable_node, first, second, signalled, begun, of_another) == [True, False, False, True, True]
        assert may_begin(fillable_node, first) == [True], "a retry gets the same response"
        fillable_node.ok("/queue/suspend", **first, name="members", kind="wait")
        assert may_begin(fillable_node, second, third) == [True, False], "a job that waits holds nobody back"
        fillable_node.ok("/queue/step", **third, name="charge", result=RESULT)  # a worker of 0.5.0 ignores postpone_ms


def test_above_maxmemory_a_topic_begins_a_job_only_when_the_last_has_ended(
    server: RedisServer, fillable_node: HttpNode
) -> None:
    (first,), (second,), (third,) = (deliver(fillable_node, name, name) for name in "abc")
    with filled_to(server, fillable_node, 110):
        assert may_begin(fillable_node, first, second) == [True, False]
        fillable_node.ok("/queue/ack", **first)
        assert may_begin(fillable_node, second, third) == [True, False]
        fillable_node.ok("/queue/suspend", **second, name="go", kind="wait")
        assert may_begin(fillable_node, third) == [False], "journals of sleeping jobs would grow without a bound"


@pytest.mark.parametrize("percent", [87, 97, 110])
def test_writes_of_a_step_pass_at_every_level(server: RedisServer, fillable_node: HttpNode, percent: int) -> None:
    large = "x" * SMALL_REQUEST_BYTES_MAX
    fillable_node.ok("/queue/subscribe", topic="events", subscription="s")
    writes: list[tuple[str, dict[str, Any]]] = [
        ("/queue/publish", {"topic": "t", "data": large}),
        ("/queue/publish", {"topic": "events", "data": 1}),
        ("/cache/put", {"key": "k", "value": large}),
        ("/cache/increment", {"key": "n"}),
        ("/cache/rate-limit", {"key": "k", "limit": 1, "per_ms": HOUR_MS}),
        ("/atomic", {"operations": [{"op": "queue.publish", "topic": "t", "data": 1}]}),
    ]
    with filled_to(server, fillable_node, percent):
        for path, request in writes:
            assert fillable_node.post(path, request).json.get("code") == "store_nearly_full", path
            assert fillable_node.post(path, request, Simpul_In_Step="1").json.get("code") is None, path


def test_step_that_publishes_without_end_is_refused_above_maxmemory(
    server: RedisServer, fillable_node: HttpNode
) -> None:
    request = {"topic": "t", "data": "x" * 100_000}
    with filled_to(server, fillable_node, 110):
        codes = {fillable_node.post("/queue/publish", request, Simpul_In_Step="1").json.get("code") for _ in range(100)}
        assert codes == {None, "store_nearly_full"}
        assert used_percent(server) < 115, "all of them would add 17 %"


@pytest.mark.parametrize(("percent", "kept"), [(50, ["large", "small"]), (87, ["small"]), (110, [])])
def test_journal_is_optional_only_when_its_job_is_done(
    server: RedisServer, fillable_node: NodeProcess, percent: int, kept: list[str]
) -> None:
    results = {"large": RESULT, "small": "r" * 100, "grouped": RESULT, "followed": RESULT, "dead": RESULT}
    deliveries = dict(zip(results, deliver(fillable_node, "a", *results), strict=True))
    with filled_to(server, fillable_node, percent):
        for name, result in results.items():
            fillable_node.ok("/queue/step", **deliveries[name], name="charge", result=result)
        fillable_node.ok("/queue/bury", **deliveries["dead"])
        fillable_node.ok(
            "/queue/ack", topic="t", receipts=[deliveries[name]["receipt"] for name in ("large", "small", "dead")]
        )
        fillable_node.ok("/queue/ack", **deliveries["followed"], then="consume")
        fillable_node.ok("/atomic", operations=[{"op": "queue.ack", **deliveries["grouped"]}])
    expected = [*kept, *(("grouped", "followed") if "large" in kept else ()), "dead"]
    found = {name: fillable_node.ok("/queue/find", topic="t", id=name) for name in results}
    assert [name for name, job in found.items() if "journal" in job] == expected
    assert [name for name, job in found.items() if not job.get("journal_dropped")] == expected
    with Simpul(fillable_node.url, timeout=DEADLINE_S) as sp:
        assert [name for name in results if not sp.job("t", name).status().are_steps_dropped] == expected
    assert ("journals of finished jobs are dropped" in fillable_node.log.read_text()) == ("large" not in kept)


@pytest.mark.first_cases(2)
@pytest.mark.parametrize("percent", [87, 97, 110])
async def test_worker_drains_a_backlog_and_pays_once(
    server: RedisServer, fillable_node: HttpNode, percent: int
) -> None:
    payments: Counter[int] = Counter()
    with Simpul(fillable_node.url) as sp:

        def pay(order: int) -> str:
            payments[order] += 1
            sp.topic("receipts").publish(order)
            return RESULT

        @sp.task("orders", keep=3600, concurrency=4)
        def fulfil(order: int) -> int:
            current_job().step("pay", pay, order)
            return current_job().attempt

        jobs = [fulfil.enqueue(order) for order in range(8)]
        with filled_to(server, fillable_node, percent):
            async with workers_of(sp):
                assert [await result_of(job) for job in jobs] == [1] * len(jobs)
    assert payments == dict.fromkeys(range(len(jobs)), 1)


async def test_family_with_steps_is_undone_in_order_above_maxmemory(
    server: RedisServer, fillable_node: HttpNode
) -> None:
    ledger: list[str] = []
    with Simpul(fillable_node.url) as sp:

        @sp.task("orders")
        def undo(effect: str) -> None:
            current_job().step("undo", ledger.append, effect)

        @sp.task("orders")
        def reserve(order_id: str) -> None:
            current_job().on_failure("release", undo.call("release"))
            current_job().step("reserve", ledger.append, "reserve")
            sp.job("orders", order_id).cancel()
            current_job().wait_for("picked")

        @sp.task("orders")
        def order() -> None:
            current_job().on_failure("refund", undo.call("refund"))
            current_job().step("charge", ledger.append, "charge")
            current_job().child("reserve", reserve.call(current_job().id))

        order.enqueue()
        with filled_to(server, fillable_node, 110):
            async with workers_of(sp):
                await eventually(lambda: "refund" in ledger, "the refund")
    assert ledger == ["charge", "reserve", "release", "refund"]
