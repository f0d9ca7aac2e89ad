"""What a request says about itself: the lifetime of its id, whether it comes from a step, and the form of a publish."""

import asyncio
import math
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextvars import copy_context
from types import SimpleNamespace

import msgspec
import pytest
from simpul import AsyncSimpul, NoAnswer, Simpul
from simpul.api_types import AcquireRequest, GetRequest, PutRequest
from simpul.common import clock
from simpul.queue.message import consuming
from simpul.transport.call import Call, call, in_step
from simpul.transport.nodes import Nodes
from simpul.transport.retry_policy import Exchange

from tests.harness.network.scripted_server import (
    Request,
    ScriptedServer,
    no_timeouts,  # noqa: F401 - a fixture
    response,
)
from tests.harness.support import DEADLINE_S, wait_until

LIFETIME, IN_STEP = "Simpul-Request-Id-Ttl-Ms", "Simpul-In-Step"
pytestmark = pytest.mark.usefixtures("no_timeouts")
PUT = call(PutRequest(key="a", request_id="1"))
CONSUME = consuming(SimpleNamespace(name="a", subscription=None), "worker", 1, 20.0, None)


def published(request: Request) -> bytes:
    ids = [str(number) for number, _ in enumerate(request.fields.get("messages", ()))]
    return response(msgspec.json.encode({"ok": True} | ({"ids": ids, "duplicates": []} if ids else {"id": "lone"})))


@pytest.fixture
def server() -> Iterator[ScriptedServer]:
    with ScriptedServer(published) as server:
        yield server


@pytest.mark.parametrize(
    ("request_", "timeout_s", "lifetime_ms"),
    [
        (PUT, 10, "70000"),
        (PUT, 0.5, "70000"),
        (PUT, 10.1, "80000"),
        (CONSUME, 10, "90000"),
        (PUT, 3600, None),
        (PUT, math.inf, None),
        (CONSUME.with_reused_id(), 10, None),
        (CONSUME.with_reused_id(5), 10, "90000"),
        (CONSUME.with_reused_id(60), 10, "120000"),
        (CONSUME.with_reused_id(3600), 10, None),
        (call(AcquireRequest(resource="a", owner="b", request_id="1")), 10, None),
        (call(GetRequest(key="a")), 10, None),
    ],
)
def test_id_of_one_call_lives_a_minute_longer_than_the_call(request_: Call, timeout_s: float, lifetime_ms) -> None:
    headers = Exchange(Nodes(["http://n1"]), request_, timeout_s).headers_with({"traceparent": "a"})
    assert (headers.get(LIFETIME), headers["traceparent"]) == (lifetime_ms, "a")


@pytest.mark.parametrize("was_reused", [False, True])
def test_paused_program_does_not_resend_an_id_that_may_have_expired(monkeypatch, *, was_reused: bool) -> None:
    exchange = Exchange(Nodes(["http://n1"]), PUT, DEADLINE_S)
    exchange.begin()
    exchange.failed(ConnectionResetError(), was_reused=was_reused)
    monkeypatch.setattr(clock, "moved_s", clock.moved_s + DEADLINE_S + 60)
    with pytest.raises(NoAnswer, match="may have been executed") as error:
        exchange.begin()
    assert error.value.retry == "same-id"


async def test_lone_message_is_sent_as_data_with_the_lifetime_of_its_id(server: ScriptedServer) -> None:
    async with AsyncSimpul(server.url, timeout=DEADLINE_S) as asp:
        assert (await asp.topic("a").publish(None, priority=3)).id == "lone"
    with Simpul(server.url, timeout=DEADLINE_S) as sp:
        assert sp.topic("a").publish(None, priority=3).id == "lone"
    assert len(server.requests) == 2
    for request in server.requests:
        assert request.fields | {"request_id": ""} == {"topic": "a", "data": None, "priority": 3, "request_id": ""}
        assert (request.headers[LIFETIME], request.headers[IN_STEP]) == ("120000", None)


async def test_async_publish_is_in_a_step_if_any_of_its_messages_is(server: ScriptedServer) -> None:
    step = copy_context()
    step.run(in_step.set, True)
    async with AsyncSimpul(server.url, timeout=DEADLINE_S) as sp:
        topic = sp.topic("a")
        await asyncio.gather(topic.publish(1), asyncio.create_task(topic.publish(2), context=step))
        # The task that sends has the context of the step, and also sends the next message.
        third = asyncio.create_task(topic.publish(3), context=step)
        await asyncio.sleep(0)
        await asyncio.sleep(0)
        await asyncio.gather(topic.publish(4), third)
    sent = [(request.fields.get("data"), request.headers[IN_STEP]) for request in server.requests]
    assert sent == [(None, "1"), (3, "1"), (4, None)]


def test_message_of_a_step_keeps_its_header_when_another_thread_sends_it(server: ScriptedServer) -> None:
    step, second_arrived = copy_context(), threading.Event()
    step.run(in_step.set, True)

    def hold_the_first(request: Request) -> bytes:
        second_arrived.wait(DEADLINE_S) if request.fields["data"] == 1 else second_arrived.set()
        return published(request)

    server.script = hold_the_first
    with Simpul(server.url, timeout=DEADLINE_S) as sp, ThreadPoolExecutor(1) as pool:
        first = pool.submit(sp.topic("a").publish, 1)
        wait_until(lambda: server.requests, "the first request")
        step.run(sp.topic("a").publish, 2)
        first.result()
    assert [request.headers[IN_STEP] for request in server.requests] == [None, "1"]
