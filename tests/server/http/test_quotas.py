"""Tenant quotas: what happens to throttled requests, and to the others."""

import math
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from functools import partial
from typing import Any

import pytest
from simpul import AlreadyDone, Simpul
from simpul.errors import ScopeMissing

from simpul_server.access.credential import Credential
from simpul_server.api.quotas.refusal_pace import REFUSED_PER_S_MIN
from simpul_server.http.connection_limits import Step
from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.rate import BURST_S
from tests.harness.clients.wire import get, post
from tests.harness.in_process.loop_node import LoopNode, shared_loop_node
from tests.harness.support import DEADLINE_S, wait_until

CONNECTIONS_MAX = 40


@pytest.fixture(scope="module")
def limited(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LoopNode]:
    with shared_loop_node(tmp_path_factory.mktemp("quotas"), SIMPUL_CONNECTIONS=str(CONNECTIONS_MAX)) as node:
        yield node


def key_of(node: LoopNode, *allow: str, **options: Any) -> bytes:
    """The header of a new client."""
    made = Credential.make()
    body = {"name": "test", "digest": made.digest.hex(), "allow": allow, **options}
    assert node.post("/access/create-key", body).status == 200
    return f"Authorization: Bearer {made}".encode()


@pytest.fixture
def tenant(limited: LoopNode, name: Callable[[], str]) -> Callable[..., str]:
    """Makes one with these quotas. Its names begin with its own and a slash."""

    def make(**quotas: int) -> str:
        tenant = name()
        assert limited.post("/access/set-tenant", {"tenant": tenant, "prefix": f"{tenant}/", **quotas}).status == 200
        return tenant

    return make


@pytest.mark.slow
@pytest.mark.parametrize("cut", [3, 60])
def test_a_head_that_arrives_while_a_request_waits_is_not_taken_for_its_own(
    limited: LoopNode, tenant: Callable[..., str], cut: int
) -> None:
    shop = tenant(requests_per_s=2)
    key = key_of(limited, f"cache:write:{shop}/", tenant=shop)
    with limited.connected() as wire:
        wire.send(get("/nothing", key))  # the next one waits
        assert wire.answer().status == 404
        after = post("/cache/put", {"key": f"{shop}/a", "value": 1}, key)
        wire.send(get("/cache/put", key).replace(b"GET", b"OPTIONS") + after[:cut])
        assert wire.answer().document["code"] == "method_not_allowed"
        wire.send(after[cut:])
        assert wire.answer().status == 200


@pytest.mark.slow
def test_a_tenant_at_its_quota_keeps_no_newcomer_out(limited: LoopNode, tenant: Callable[..., str]) -> None:
    shop = tenant(requests_per_s=CONNECTIONS_MAX)
    request = get(f"/lock/{shop}/a", key_of(limited, f"lock:read:{shop}/", tenant=shop))
    newcomer = post("/queue/consume", {"topic": shop, "wait_ms": 60_000})
    with ExitStack() as stack:
        for _ in range(CONNECTIONS_MAX):
            stack.enter_context(limited.connected()).send(request)
        wires = []
        for number in range(1, 11):
            wires.append(stack.enter_context(limited.connected()))
            wires[-1].send(newcomer)
            wait_until(partial(are_at_work, limited, number), "a newcomer to be served")
        limited.ok("/queue/publish", topic=shop, messages=[{"data": 1}] * len(wires))
        assert {wire.answer().status for wire in wires} == {200}


def are_at_work(node: LoopNode, number: int) -> bool:
    return sum(one.state().step is Step.RESPONDING for one in node.connections()) >= number


def test_expired_key_uses_no_quota(limited: LoopNode, tenant: Callable[..., str]) -> None:
    shop = tenant(requests_per_s=1)
    key = key_of(limited, f"lock:read:{shop}/", tenant=shop, expires_at_ms=1)
    with ExitStack() as stack:
        wires = [stack.enter_context(limited.connected()) for _ in range(10)]
        for wire in wires:
            wire.send(get(f"/lock/{shop}/a", key))
        assert [wire.answer().document["code"] for wire in wires] == ["key_expired"] * 10


def test_a_tenant_beyond_its_quota_keeps_its_locks_and_deliveries(
    limited: LoopNode, tenant: Callable[..., str]
) -> None:
    shop = tenant(requests_per_s=1)
    key = key_of(limited, f"lock:use:{shop}/", f"queue:consume:{shop}/", tenant=shop)
    hold, topic = {"resource": f"{shop}/a", "owner": "o"}, f"{shop}/t"
    hold["token"] = limited.ok("/lock/acquire", **hold)["token"]
    limited.ok("/queue/publish", topic=topic, data=1, keep_finished_ms=60_000)
    delivery = {"topic": topic, "receipt": limited.ok("/queue/consume", topic=topic)["receipt"]}
    limited.in_loop(
        lambda: setattr(limited.context.access.quotas.of(shop)._paces["quota"]._rate, "next_at_s", math.inf)
    )
    with limited.connected() as waiting, limited.connected() as wire:
        waiting.send(post("/queue/consume", {"topic": topic}, key))
        wait_until(lambda: any(one.is_throttled for one in limited.connections()), "a request to wait")
        for path, body, status in (
            ("/lock/acquire", {"resource": f"{shop}/b", "owner": "o"}, 429),
            ("/lock/renew", hold, 200),
            ("/queue/extend", {**delivery, "visibility_ms": 60_000}, 200),
            ("/queue/heartbeat", {"consumer": "c", "topics": [topic]}, 200),
            ("/queue/emit", {**delivery, "number": 1, "items": [{"value": 1}]}, 200),
            ("/queue/ack", delivery, 200),
            ("/lock/release", hold, 200),
        ):
            wire.send(post(path, body, key))
            assert wire.answer().status == status, path


def test_throttled_emits_delay_no_other_request_of_their_tenant(limited: LoopNode, tenant: Callable[..., str]) -> None:
    shop = tenant(requests_per_s=20)
    key, topic = key_of(limited, f"queue:consume:{shop}/", tenant=shop), f"{shop}/t"
    limited.ok("/queue/publish", topic=topic, messages=[{"data": 1, "keep_finished_ms": 60_000}] * 2)
    delivery = {"topic": topic, "receipt": limited.ok("/queue/consume", topic=topic)["receipt"]}
    limited.in_loop(lambda: setattr(limited.context.access.quotas.of(shop)._paces["emit"]._rate, "next_at_s", math.inf))
    with limited.connected() as waiting, limited.connected() as wire:
        waiting.send(post("/queue/emit", {**delivery, "number": 1, "items": []}, key))
        wait_until(lambda: any(connection.is_throttled for connection in limited.connections()), "the emit to wait")
        wire.send(post("/queue/extend", {**delivery, "visibility_ms": 60_000}, key))
        assert wire.answer().status == 200
        wire.send(post("/queue/consume", {"topic": topic}, key))
        assert wire.answer().status == 200


def test_a_tenant_beyond_its_quota_finishes_its_work_and_does_nothing_else(
    limited: LoopNode, tenant: Callable[..., str]
) -> None:
    shop = tenant(requests_per_s=1_000)
    key = key_of(limited, *(f"{verb}:{shop}/" for verb in ("lock:use", "queue:consume", "cache:write")), tenant=shop)
    topic, note = f"{shop}/{{a}}", f"simpul:done:{{{shop}/job:1}}"
    put = {"op": "cache.put", "key": f"{topic}:other", "value": {"op": "queue.ack"}}
    limited.ok("/queue/publish", topic=topic, data=1)
    with (
        Simpul(limited.url) as operator,
        Simpul(limited.url, key=key.split()[-1].decode(), timeout=DEADLINE_S) as sp,
        limited.connected() as waiting,
        limited.connected() as wire,
    ):
        (message,) = sp.topic(topic).consume(visibility=600)
        with sp.lock(f"{shop}/job", once=1):
            limited.ok("/access/set-tenant", tenant=shop, prefix=f"{shop}/", requests_per_s=1)
            limited.in_loop(
                lambda: setattr(limited.context.access.quotas.of(shop)._paces["quota"]._rate, "next_at_s", math.inf)
            )
            waiting.send(post("/queue/consume", {"topic": topic}, key))
            wait_until(lambda: any(one.is_throttled for one in limited.connections()), "a request to wait")
            with message.finish() as done:
                done.put(f"{topic}:state", "paid")
        with pytest.raises(AlreadyDone), operator.lock(f"{shop}/job", once=1):
            pytest.fail("it is done twice")
        for path, body, status in (
            ("/atomic", {"operations": [put]}, 429),
            ("/atomic", {"operations": [put, {"op": "queue.ack", "topic": topic, "receipt": message.receipt}]}, 409),
            ("/cache/invalidate", {"keys": [f"{note}:unfinished", f"{topic}:state"]}, 429),
            ("/cache/invalidate", {"key": f"{note}:unfinished", "prefix": topic}, 422),
        ):
            wire.send(post(path, body, key))
            assert wire.answer().status == status, body
        assert (operator.get(f"{topic}:state"), operator.get(put["key"])) == ("paid", None)


def test_once_works_for_the_locks_of_a_tenant_and_for_no_others(limited: LoopNode, tenant: Callable[..., str]) -> None:
    shop = tenant()
    key = key_of(limited, f"lock:use:{shop}/", tenant=shop).split()[-1].decode()
    with Simpul(limited.url) as operator, Simpul(limited.url, key=key) as sp:
        for client, period in ((operator, "2031-05"), (sp, "2031-06")):
            with client.lock(f"{shop}/invoices", once=period):
                pass
            with pytest.raises(AlreadyDone), sp.lock(f"{shop}/invoices", once=period):
                pytest.fail("it is done twice")
        for foreign in ("simpul:done:{other/invoices:2031-05}", f"{shop}/value"):
            with pytest.raises(ScopeMissing):
                sp.put(foreign, 1)


UNKNOWN = f"Authorization: Bearer {Credential.make()}".encode()


def arrived(node: LoopNode) -> dict[int, int]:
    """Bytes of each body that is not complete, with what the node holds for it."""
    return {one._parser.body_bytes: one.held_bytes() for one in node.connections() if one.state().step is Step.BODY}


@pytest.mark.parametrize("path", ["/cache/put", "/nothing"])
def test_body_is_not_buffered_for_an_invalid_key(limited: LoopNode, path: str) -> None:
    body = b'{"key":"strange","value":"%b"}' % (b"x" * 300_000)
    data = post(path, body, UNKNOWN)
    with limited.connected() as wire:
        wire.send(data[:-1])
        wait_until(lambda: len(body) - 1 in arrived(limited), "the body to arrive")
        assert arrived(limited)[len(body) - 1] == 0
        wire.send(data[-1:])
        assert wire.answer().status == (401 if path == "/cache/put" else 404)


def test_expect_100_continue_refuses_an_invalid_key_before_the_body(limited: LoopNode) -> None:
    with limited.connected() as wire:
        wire.send(post("/cache/put", b"{}", UNKNOWN, b"Expect: 100-continue")[:-2])
        assert wire.answer().document["code"] == "key_unknown"


def test_refusals_before_a_body_are_throttled(limited: LoopNode) -> None:
    request = post("/cache/put", b"{}", UNKNOWN, b"Expect: 100-continue")[:-2]
    began_s = steady_s()
    for _ in range(50):
        with limited.connected() as wire:
            wire.send(request)
            assert wire.answer().status == 401
    assert steady_s() - began_s > 40 / REFUSED_PER_S_MIN - BURST_S


@pytest.mark.parametrize("others", [0, CONNECTIONS_MAX // 2])
def test_client_that_sends_its_body_before_the_refusal_gets_one_response(limited: LoopNode, others: int) -> None:
    with ExitStack() as stack:
        for _ in range(others):  # their refusals are sent first
            stack.enter_context(limited.connected()).send(get("/cache/name", UNKNOWN))
        wire = stack.enter_context(limited.connected())
        wire.send(post("/cache/put", b"{}", UNKNOWN, b"Expect: 100-continue"))
        assert wire.answer().status == 401
        wire.send(get("/health"))
        assert wire.answer().document["ok"]


def test_refusals_of_a_key_are_throttled(limited: LoopNode, tenant: Callable[..., str]) -> None:
    """Also those that the application answers. A HEAD has no body to tell them apart."""
    without_scope = key_of(limited, "lock:read:elsewhere")
    for key, status in ((UNKNOWN, 401), (without_scope, 403)):
        for method in (b"GET", b"HEAD"):
            began_s = steady_s()
            with limited.connected() as wire:
                for _ in range(50):
                    wire.send(get("/cache/name", key).replace(b"GET", method))
                    assert wire.answer(has_body=method == b"GET").status == status
            assert steady_s() - began_s > 40 / REFUSED_PER_S_MIN - BURST_S


def test_the_refusal_of_a_head_request_has_no_body(limited: LoopNode, tenant: Callable[..., str]) -> None:
    shop = tenant(requests_per_s=1)
    request = get("/locks", key_of(limited, f"lock:read:{shop}/", tenant=shop))
    with ExitStack() as stack:
        for _ in range(3):
            stack.enter_context(limited.connected()).send(request)
        wait_until(lambda: any(one.is_throttled for one in limited.connections()), "a request to wait")
        wire = stack.enter_context(limited.connected())
        wire.send(request.replace(b"GET", b"HEAD") + get("/health"))
        assert wire.answer(has_body=False).status == 429
        assert wire.answer().document["ok"]


def test_a_stream_beyond_the_quota_of_waiting_requests_is_refused(
    limited: LoopNode, tenant: Callable[..., str]
) -> None:
    shop = tenant(parked_max=1)
    request = get(f"/events?topic={shop}/a", key_of(limited, f"queue:read:{shop}/", tenant=shop))
    with limited.connected() as first, limited.connected() as second:
        first.send(request)
        assert first.answer(has_body=False).status == 200
        second.send(request)
        assert second.answer().document["code"] == "quota_exceeded"


def test_heartbeats_take_no_place_of_other_waiting_requests_and_have_as_many(
    limited: LoopNode, tenant: Callable[..., str]
) -> None:
    """A quota that was enough for workers without heartbeats stays enough."""
    shop = tenant(parked_max=1)
    key, topic = key_of(limited, f"queue:consume:{shop}/", tenant=shop), f"{shop}/a"
    beat = {"consumer": "c", "topics": [topic]}
    with limited.connected() as beating, limited.connected() as wire:
        beating.send(post("/queue/heartbeat", {**beat, "wait_ms": 60_000}, key))
        wait_until(lambda: limited.context.queues.waiting_consumers.job_notices._waiting, "the heartbeat to wait")
        for path, body, status in (("/queue/consume", {"topic": topic}, 200), ("/queue/heartbeat", beat, 429)):
            wire.send(post(path, {**body, "wait_ms": 1}, key))
            assert wire.answer().status == status, path
