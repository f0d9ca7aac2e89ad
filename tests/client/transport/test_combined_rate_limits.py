"""Concurrent rate limits of the async client share a request. test_combined_puts.py has the rules of all groups."""

import asyncio
from collections.abc import AsyncIterator, Callable, Iterator
from typing import Any

import msgspec
import pytest
from simpul import AsyncSimpul, RateLimit, RateVerdict, Simpul
from simpul.aio import shutdown
from simpul.errors import FieldInvalid, ScopeMissing
from simpul.transport.call import Call, in_step
from simpul.transport.response_errors import ConnectionFailed

from tests.client.api_keys import create_key
from tests.client.transport.scripted_puts import TIMEOUT_S, put_all, store
from tests.harness.network.scripted_server import (
    Request,
    ScriptedServer,
    no_timeouts,  # noqa: F401 - a fixture
    response,
)
from tests.harness.support import DEADLINE_S, eventually, wait_until

Name = Callable[[], str]
pytestmark = pytest.mark.usefixtures("no_timeouts")
DAY_S = 86_400
VERDICTS = {"skipped": [-1, 0], "refused": [1_500, 1]}
"""By key, the verdict in a combined response. Other calls are allowed."""


def decide(request: Request) -> bytes:
    if request.path == "/cache/put":
        return store(request)
    offer = {"combines": True} if request.headers["Simpul-Combine"] else {}
    if calls := request.fields.get("calls"):
        verdicts = [number for call in calls for number in VERDICTS.get(call["key"], [0, 7])]
        return response(msgspec.json.encode({"admitted_ms": 1, "verdicts": verdicts, **offer}))
    remaining = [3] if "limits" in request.fields else 3
    verdict = {"allowed": True, "remaining": remaining, "retry_after_ms": 0, "applied": 0}
    return response(msgspec.json.encode(verdict | offer))


def limit_all(sp: AsyncSimpul, keys: Any = "abc", **options: Any) -> asyncio.Future[list[Any]]:
    calls = (sp.rate_limit(key, **{"limit": 9, "per": DAY_S, **options}) for key in keys)
    return asyncio.gather(*calls, return_exceptions=True)


def keys_of(fields: dict[str, Any]) -> str:
    return "".join(str(call["key"]) for call in fields.get("calls") or fields.get("puts") or [fields])


def sent(server: ScriptedServer) -> list[str]:
    """The keys of each request since the last call, sorted."""
    requests, server.requests = server.requests, []
    return sorted(keys_of(request.fields) for request in requests)


async def warm_client(server: ScriptedServer) -> AsyncSimpul:
    """A client to which the server has offered to combine rate limits and puts."""
    sp = AsyncSimpul(server.url, timeout=TIMEOUT_S)
    await limit_all(sp)
    await put_all(sp)
    assert sent(server) == list("aabbcc")
    return sp


@pytest.fixture
def server() -> Iterator[ScriptedServer]:
    with ScriptedServer(decide) as server:
        yield server


@pytest.fixture
async def sp(server: ScriptedServer) -> AsyncIterator[AsyncSimpul]:
    async with await warm_client(server) as client:
        yield client


async def test_each_rate_limit_gets_its_own_verdict_and_a_skipped_one_is_sent_alone(sp, server) -> None:
    for _ in range(2):  # a skipped call does not pause the combining
        _, *verdicts = await limit_all(sp, ["a", "b", "refused", "skipped"])
        assert verdicts == [RateVerdict(True, 7, 0), RateVerdict(False, 1, 1.5), RateVerdict(True, 3, 0)]
        assert sent(server) == ["a", "brefusedskipped", "skipped"]


@pytest.mark.parametrize(
    "options",
    [
        {"wait": 1},
        {"request_id": "own"},
        {"limit": 0},
        {"limit": 5 / 2},
        {"limit": 10**10},
        {"cost": 10},
        {"cost": -1},
        {"per": 0},
        {"per": 32 * DAY_S},
    ],
    ids=str,
)
async def test_rate_limit_that_waits_has_its_own_id_or_is_invalid_joins_no_group(sp, server, options) -> None:
    await asyncio.gather(limit_all(sp), limit_all(sp, "de", **options))
    assert sent(server) == ["a", "bc", "d", "e"]


async def test_rate_limit_in_a_step_or_with_a_number_as_its_key_joins_no_group(sp, server) -> None:
    others = limit_all(sp), limit_all(sp, [7, 8])
    in_step.set(True)
    await asyncio.gather(*others, limit_all(sp, "de"))
    assert sent(server) == ["7", "8", "a", "bc", "d", "e"]


RECEIPT = '{"admitted_ms":1,"request":{"key":"x","request_id":"r","per_ms":1}}'
LATER_CALLS = {
    "reset": (lambda sp: sp.reset_rate_limit("x", per=1), ["a", "bc", "x"]),
    "correction": (lambda sp: sp.correct_rate_limit(RECEIPT, cost=2), ["a", "bc", "x"]),
    "reservation": (lambda sp: sp.rate_limit("x", limit=1, per=1, wait=1), ["a", "bc", "x"]),
    "several limits": (lambda sp: sp.rate_limits("x", [RateLimit(1, per=1)]), ["a", "bc", "x"]),
    "put": (lambda sp: sp.put("x", 1), ["a", "x", "bc"]),
    "increment": (lambda sp: sp.increment("x"), ["a", "x", "bc"]),
}


@pytest.mark.parametrize("case", LATER_CALLS)
async def test_only_calls_that_use_the_same_counts_wait_for_a_group_of_rate_limits(sp, monkeypatch, case) -> None:
    connections, order, (later_call, expected) = sp._loop_state().connections, [], LATER_CALLS[case]
    send = connections.send

    def record(url: str, call: Call, *more: Any) -> Any:
        order.append(keys_of(msgspec.json.decode(call.body)))
        return send(url, call, *more)

    monkeypatch.setattr(connections, "send", record)
    await asyncio.gather(limit_all(sp), later_call(sp), return_exceptions=True)
    assert order == expected


async def test_only_generated_ids_of_rate_limits_that_reserve_nothing_may_expire_early(server) -> None:
    def permissions() -> list[str | None]:
        requests, server.requests = server.requests, []
        return [request.headers["Simpul-Request-Id-Min-Ttl-Ms"] for request in requests]

    limits = [RateLimit(1, per=1)]
    async with AsyncSimpul(server.url, timeout=205) as sp:
        await limit_all(sp)
        await limit_all(sp)
        await sp.rate_limits("a", limits)
        with Simpul(server.url, timeout=205) as blocking:
            blocking.rate_limit("a", limit=1, per=1)
        assert permissions() == ["210000"] * 7
        for options in ({"wait": 1}, {"request_id": "own"}):
            await limit_all(sp, "a", **options)
            await sp.rate_limits("a", limits, **options)
        await sp.put("a", 1)
        assert permissions() == [None] * 5


@pytest.mark.parametrize("iterations", range(3))
@pytest.mark.parametrize(("puts", "limited"), [("", "abcd"), ("xyz", "a")], ids=["concurrent", "lone behind puts"])
def test_unawaited_rate_limits_are_counted_when_main_returns(server, monkeypatch, puts, limited, iterations) -> None:
    monkeypatch.setattr(shutdown, "GRACE_S", DEADLINE_S)
    tasks = []

    async def main() -> None:
        sp = await warm_client(server)
        tasks.extend(asyncio.create_task(sp.put(key, 1)) for key in puts)
        tasks.extend(asyncio.create_task(sp.rate_limit(key, limit=1, per=1)) for key in limited)
        for _ in range(iterations):
            await asyncio.sleep(0)

    def received_keys() -> list[str]:
        by_id = {request.fields["request_id"]: keys_of(request.fields) for request in server.requests}
        return sorted("".join(by_id.values()))

    asyncio.run(main())
    # The client does not wait for the response to a lone call that it has sent, so the server may still be reading it.
    wait_until(lambda: set(received_keys()) == set(puts + limited), "the server to read every call")
    assert not any("cancelled" in request.fields for request in server.requests)
    assert received_keys() == sorted(puts + limited)


def test_shutdown_with_a_silent_node_logs_no_warning_about_rate_limits(server, monkeypatch, caplog) -> None:
    monkeypatch.setattr(shutdown, "GRACE_S", 0.01)

    async def main() -> None:
        sp = await warm_client(server)
        server.script = lambda _: b""
        limit_all(sp).add_done_callback(asyncio.Future.cancelled)
        await eventually(lambda: len(server.requests) == 2, "both requests")

    asyncio.run(main())
    assert not caplog.messages


async def wait_for_offer(sp: AsyncSimpul, key: str) -> None:
    """Waits until a real node has offered to combine rate limits."""

    async def is_offered() -> bool:
        await limit_all(sp, [key, key], cost=0)
        return sp._loop_state().rate_limits._is_offered

    await eventually(is_offered, "the offer")


async def test_forbidden_key_fails_alone_and_the_other_rate_limits_count_once(nodes, name: Name) -> None:
    key = name()
    async with AsyncSimpul(nodes[0].url, key=str(create_key(nodes[0], f"cache:write:{key}")), timeout=DEADLINE_S) as sp:
        await wait_for_offer(sp, key)
        *allowed, forbidden = await limit_all(sp, [key, key, key, "forbidden"])
        assert isinstance(forbidden, ScopeMissing)
        assert sorted(verdict.remaining for verdict in allowed) == [6, 7, 8]
        assert [await sp.correct_rate_limit(verdict.receipt, cost=0) for verdict in allowed] == [-1] * 3


async def test_lost_response_counts_each_rate_limit_once_and_each_receipt_refunds_its_own_cost(
    asp: AsyncSimpul, name: Name, monkeypatch
) -> None:
    sp, key, lost = asp, name(), []
    await wait_for_offer(sp, key)
    connections = sp._loop_state().connections
    send = connections.send

    async def lose_first_combined_response(url: str, call: Call, *more: Any) -> Any:
        response = await send(url, call, *more)
        if call.body.startswith(b'{"calls"') and not lost:
            lost.append(response)
            raise ConnectionFailed(ConnectionResetError(), was_reused=False, was_sent=True)
        return response

    monkeypatch.setattr(connections, "send", lose_first_combined_response)
    calls = [sp.rate_limit(key, limit=9, per=DAY_S, cost=cost) for cost in (0, 2, 2, 3, 3, 10)]
    _, *allowed, refused, invalid = await asyncio.gather(*calls, return_exceptions=True)
    assert (len(lost), [verdict.remaining for verdict in allowed], type(invalid)) == (1, [7, 5, 2], FieldInvalid)
    assert (refused.allowed, refused.remaining, round(refused.retry_after / DAY_S), refused.receipt) == (
        False,
        2,
        1,
        None,
    )
    assert [await sp.correct_rate_limit(verdict.receipt, cost=0) for verdict in allowed * 2] == [-2, -2, -3] * 2
    assert (await sp.rate_limit(key, limit=99, per=DAY_S, cost=0)).remaining == 99
