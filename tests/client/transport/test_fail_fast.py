"""`fail_fast`: after an outage has outlasted the timeout, calls try each node once."""

import inspect
from contextlib import suppress

import pytest
from simpul import AsyncSimpul, Simpul, SimpulError
from simpul.common import clock
from simpul.errors import StoreUnavailable
from simpul.transport.call import Call
from simpul.transport.nodes import Nodes
from simpul.transport.retry_policy import Exchange

from tests.client.transport.refusals import URLS, refuse
from tests.harness.network.scripted_server import (
    Request,
    ScriptedServer,
    json_response,
    no_timeouts,  # noqa: F401 - a fixture
)

GET = Call("/cache/get", b"{}")


@pytest.fixture
def attempts(now):
    """Sends a call that fails with `outcome` each time, on virtual time, and returns how often it was sent."""
    nodes = Nodes(URLS)

    def send(outcome: str, call: Call = GET, timeout_s: float = 10, fail_fast: bool = True) -> int:
        exchange, count = Exchange(nodes, call, timeout_s, fail_fast=fail_fast), 0
        with suppress(SimpulError):
            while True:
                *_, response_timeout_s = exchange.begin()
                count += 1
                now[0] += 0.001
                if outcome == "served":
                    exchange.on_response(200, None, b"{}")
                    break
                if outcome == "hangs":
                    now[0] += response_timeout_s
                    exchange.failed(TimeoutError())
                elif outcome == "refuses":
                    exchange.failed(ConnectionRefusedError(), was_sent=False)
                else:
                    refuse(exchange, outcome)
                now[0] += exchange.pause_s
        return count

    return send


@pytest.mark.parametrize(("outcome", "count"), [("store_unavailable", 3), ("refuses", 3), ("hangs", 1)])
@pytest.mark.parametrize("recovery", ["served", "key_absent"])
def test_calls_fail_fast_from_the_first_timeout_until_one_is_served(attempts, outcome, count, recovery) -> None:
    assert attempts(outcome) > 3
    assert [attempts(outcome), attempts(outcome)] == [count, count]
    assert attempts(outcome, fail_fast=False) > 3
    attempts(recovery)
    assert attempts(outcome) > 3


def test_a_short_outage_or_a_quota_does_not_make_calls_fail_fast(attempts) -> None:
    attempts("quota_exceeded")
    attempts("refuses", timeout_s=1)
    attempts("refuses", GET.as_optional())
    assert attempts("refuses") > 3


def test_a_background_request_does_not_end_an_outage(attempts) -> None:
    attempts("store_unavailable")
    attempts("served", Call("/cluster/emptied", b"", is_background=True))
    assert attempts("store_unavailable") == 3


@pytest.mark.usefixtures("no_timeouts")
@pytest.mark.parametrize("kind", [Simpul, AsyncSimpul])
async def test_a_view_fails_fast_after_its_client_timed_out_and_the_client_still_retries(kind, monkeypatch) -> None:
    async def requests_of(client) -> int:
        node.requests.clear()
        with pytest.raises(StoreUnavailable):
            if inspect.isawaitable(published := client.topic("a").publish(1)):
                await published
        return len(node.requests)

    def refuse_slowly(_: Request) -> bytes:
        monkeypatch.setattr(clock, "moved_s", clock.moved_s + 400)
        return json_response({"code": "store_unavailable", "retry": "later"}, status=503)

    with ScriptedServer(refuse_slowly) as node:
        sp = kind(node.url, timeout=1000)
        assert [await requests_of(client) for client in (sp, sp.with_fail_fast(), sp)] == [3, 1, 3]
        if inspect.isawaitable(closed := sp.close()):
            await closed
