"""Concurrent increments of the async client share a request. test_combined_puts.py has the rules of all groups."""

import asyncio
from collections.abc import AsyncIterator, Callable, Iterator
from typing import Any

import msgspec
import pytest
from simpul import AsyncSimpul
from simpul.aio import shutdown
from simpul.errors import ValueNotInteger
from simpul.transport.call import Call
from simpul.transport.response_errors import ConnectionFailed

from tests.client.transport.scripted_puts import TIMEOUT_S, put_all, store
from tests.harness.network.scripted_server import (
    Request,
    ScriptedServer,
    json_response,
    no_timeouts,  # noqa: F401 - a fixture
    response,
)
from tests.harness.support import DEADLINE_S, eventually, wait_until

Name = Callable[[], str]
pytestmark = pytest.mark.usefixtures("no_timeouts")


def add(request: Request) -> bytes:
    if request.path != "/cache/increment":
        return store(request)
    offer = {"combines": True} if request.headers["Simpul-Combine"] else {}
    sums = {"values": [7] * len(calls)} if (calls := request.fields.get("increments")) else {"value": 1, "version": 1}
    return response(msgspec.json.encode(sums | offer))


def add_all(sp: AsyncSimpul, keys: Any = "abc", **options: Any) -> asyncio.Future[list[Any]]:
    return asyncio.gather(*(sp.increment(key, **options) for key in keys), return_exceptions=True)


def keys_of(fields: dict[str, Any]) -> str:
    calls = fields.get("increments") or fields.get("puts") or [fields]
    return "".join(str(call.get("key", "-")) for call in calls)


async def warm_client(server: ScriptedServer) -> AsyncSimpul:
    """A client to which the server has offered to combine increments and puts."""
    sp = AsyncSimpul(server.url, timeout=TIMEOUT_S)
    await add_all(sp)
    await put_all(sp)
    server.requests = []
    return sp


@pytest.fixture
def server() -> Iterator[ScriptedServer]:
    with ScriptedServer(add) as server:
        yield server


@pytest.fixture
async def sp(server: ScriptedServer) -> AsyncIterator[AsyncSimpul]:
    async with await warm_client(server) as client:
        yield client


def record_sending(sp: AsyncSimpul, monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Returns a list that gets the keys of each request, in the order of sending."""
    connections, order = sp._loop_state().connections, list[str]()
    send = connections.send

    def record(url: str, call: Call, *more: Any) -> Any:
        order.append(keys_of(msgspec.json.decode(call.body)))
        return send(url, call, *more)

    monkeypatch.setattr(connections, "send", record)
    return order


@pytest.mark.parametrize(
    "options", [{"tags": ["t"]}, {"must_exist": True}, {"by": 0.5}, {"by": True}, {"by": 2**53}, {"ttl": 0}], ids=str
)
async def test_increment_with_options_or_an_invalid_argument_joins_no_group(sp, monkeypatch, options) -> None:
    order = record_sending(sp, monkeypatch)
    await asyncio.gather(add_all(sp, by=-2, ttl=5), add_all(sp, "de", **options))
    assert order == ["a", "bc", "d", "e"]


@pytest.mark.parametrize(
    ("calls", "expected"),
    [("abcXYZdeVW", "a bc X YZ de VW"), ("XYZabcVWde", "X YZ a bc VW de"), ("aXbYcZ", "a X b Y c Z")],
)
async def test_increments_and_puts_are_sent_in_the_order_of_their_calls(sp, monkeypatch, calls, expected) -> None:
    order = record_sending(sp, monkeypatch)
    await asyncio.gather(*(sp.increment(key) if key.islower() else sp.put(key, 1) for key in calls))
    assert order == expected.split()


@pytest.mark.parametrize("iterations", range(3))
def test_unawaited_increments_are_sent_once_when_main_returns(server, monkeypatch, iterations) -> None:
    monkeypatch.setattr(shutdown, "GRACE_S", DEADLINE_S)
    tasks = []

    async def main() -> None:
        sp = await warm_client(server)
        tasks.extend(asyncio.create_task(sp.increment(key)) for key in "abcd")
        tasks.append(asyncio.create_task(sp.put("x", 1)))
        for _ in range(iterations):
            await asyncio.sleep(0)

    def received_keys() -> list[str]:
        by_id = {request.fields["request_id"]: keys_of(request.fields) for request in server.requests}
        return sorted("".join(by_id.values()))

    asyncio.run(main())
    wait_until(lambda: set(received_keys()) == set("abcdx"), "the server to read every call")
    assert received_keys() == list("abcdx")
    assert not any("cancelled" in request.fields for request in server.requests)


@pytest.mark.parametrize("code", ["scope_missing", "key_expired", "key_unknown"])
async def test_increments_are_not_sent_alone_if_the_api_key_is_refused_after_an_unknown_outcome(code: str) -> None:
    """The key may have changed since the first attempt, which then has added all of them."""
    refusals = [(503, "store_timeout", "same-id"), (403, code, "no")]

    def respond(request: Request) -> bytes:
        if not (refusals and "increments" in request.fields):
            return add(request)
        status, reason, retry = refusals.pop(0)
        return json_response({"code": reason, "detail": "Refused.", "retry": retry}, status=status)

    with ScriptedServer(respond) as server:
        async with await warm_client(server) as sp:
            _, *errors = await add_all(sp)
        assert sorted(keys_of(request.fields) for request in server.requests) == ["a", "bc", "bc"]
    assert [(error.code, "may have been executed" in error.detail) for error in errors] == [(code, True)] * 2


@pytest.fixture
async def offered(asp: AsyncSimpul, name: Name) -> AsyncSimpul:
    """A client to which a real node has offered to combine increments."""

    async def is_offered() -> bool:
        await add_all(asp, [name(), name()])
        return asp._loop_state().increments._is_offered

    await eventually(is_offered, "the offer")
    return asp


async def test_increments_are_sent_before_a_later_release_of_a_lock(offered, name: Name, monkeypatch) -> None:
    async with offered.lock(name()):
        order, key = record_sending(offered, monkeypatch), name()
        earlier = add_all(offered, [key] * 3)
        await asyncio.sleep(0)  # the increments begin, and their group is not sent yet
        later = add_all(offered, [key])
    await asyncio.gather(earlier, later)
    assert order == [key, key * 2, "-", key]


async def test_increment_of_a_text_fails_alone_and_a_lost_response_adds_nothing_twice(
    offered: AsyncSimpul, name: Name, monkeypatch
) -> None:
    key, text, lost = name(), name(), []
    await offered.put(text, "one")
    connections = offered._loop_state().connections
    send = connections.send

    async def lose_first_combined_response(url: str, call: Call, *more: Any) -> Any:
        response = await send(url, call, *more)
        if call.body.startswith(b'{"increments"') and not lost:
            lost.append(response)
            raise ConnectionFailed(ConnectionResetError(), was_reused=False, was_sent=True)
        return response

    monkeypatch.setattr(connections, "send", lose_first_combined_response)
    _, first, failure, second = await add_all(offered, [name(), key, text, key], by=5)
    assert (len(lost), first, type(failure), second) == (1, 5, ValueNotInteger, 10)
    assert await offered.get_many([key, text]) == {key: 10, text: "one"}
