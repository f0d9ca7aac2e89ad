"""A burst does not read its topic while a function runs, unless its other requests show an outage."""

import asyncio
import threading
from collections.abc import Callable

import pytest
from simpul import AsyncSimpul, SimpulError
from simpul.worker.stopping import burst

from tests.client.worker.running import until
from tests.harness.network import scripted_server
from tests.harness.network.scripted_server import SILENCE, Request, ScriptedServer, json_response, response
from tests.harness.support import DEADLINE_S, call

pytestmark = pytest.mark.slow
no_timeouts = scripted_server.no_timeouts


async def test_burst_does_not_read_its_topic_while_a_function_runs(
    asp: AsyncSimpul, name: Callable[[], str], monkeypatch: pytest.MonkeyPatch
) -> None:
    events: list[str] = []
    read_state, is_finished = burst._read_state, burst.Burst._is_finished
    monkeypatch.setattr(burst, "_POLL_S", 0.01)
    monkeypatch.setattr(burst, "_read_state", lambda *args: events.append("read") or read_state(*args))
    monkeypatch.setattr(burst.Burst, "_is_finished", lambda self: events.append("check") or is_finished(self))
    during_job: list[str] = []

    @asp.task(name())
    async def work():
        events.clear()
        await until(lambda: events.count("check") > 3, "the checks of the burst")
        during_job.extend(events)

    await work.enqueue()
    await asyncio.wait_for(asp.run_workers(burst=True), DEADLINE_S)
    assert set(during_job) == {"check"}
    assert "read" in events


def refusal(status: int, code: str, retry: str) -> bytes:
    return json_response({"code": code, "detail": code, "action": "", "retry": retry}, status=status)


def forwarded(request: Request, url: str) -> bytes:
    answer = call(url + request.path, request.method, request.fields if request.body else None)
    return json_response(answer.json, status=answer.status)


FAULTS: dict[str, Callable[[Request], bytes]] = {
    "node down": lambda request: request.close_after(b""),
    "Redis down": lambda _: refusal(503, "store_unavailable", "later"),
    "proxy without a node": lambda _: response(b"<html>", status="502 Bad Gateway"),
    "key revoked": lambda _: refusal(401, "key_unknown", "no"),
}


@pytest.mark.parametrize("fault", FAULTS)
async def test_burst_gives_up_in_an_outage_while_all_its_slots_are_busy(
    fault: str, nodes: list, name: Callable[[], str], monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setattr("simpul.worker.reporting.heartbeat.REPORT_EVERY_S", 0.1)
    monkeypatch.setattr("simpul.worker.reporting.heartbeat._WAIT_S", 0.1)
    is_failing = threading.Event()

    def forward(request: Request) -> bytes:
        if is_failing.is_set():
            return FAULTS[fault](request)
        return forwarded(request, nodes[0].url)

    with ScriptedServer(forward) as proxy:
        async with AsyncSimpul(proxy.url, timeout=DEADLINE_S) as asp:

            @asp.task(name(), concurrency=1)
            async def work():
                monkeypatch.setattr(burst, "OUTAGE_S", 0.5)
                monkeypatch.setattr(burst, "_REQUEST_TIMEOUT_S", 0.1)
                is_failing.set()
                try:
                    await until(lambda: "gives up" in caplog.text, "the burst to give up")
                finally:
                    is_failing.clear()

            await work.enqueue()
            with pytest.raises(SimpulError):
                await asp.run_workers(burst=True)
    assert "gives up" in caplog.text


@pytest.mark.usefixtures("no_timeouts")
async def test_burst_counts_an_outage_from_the_first_failed_attempt_while_other_nodes_hang(
    nodes: list, name: Callable[[], str], monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setattr("simpul.worker.reporting.heartbeat.REPORT_EVERY_S", 0.1)
    monkeypatch.setattr("simpul.worker.reporting.heartbeat._WAIT_S", 0.1)
    is_failing = threading.Event()
    addresses: list[object] = []
    reads: list[object] = []

    def forward(request: Request) -> bytes:
        if not is_failing.is_set():
            return forwarded(request, nodes[0].url)
        addresses.append(request.connection.getsockname())
        return request.close_after(b"") if request.connection.getsockname() == addresses[0] else SILENCE

    with ScriptedServer(forward) as first, ScriptedServer(forward) as second:
        async with AsyncSimpul([first.url, second.url], timeout=2 * DEADLINE_S) as asp:

            @asp.task(name(), concurrency=1)
            async def work():
                checks: list[object] = []
                read_state, may_skip = burst._read_state, burst.Burst._may_skip_reads
                monkeypatch.setattr(burst.Burst, "_may_skip_reads", lambda self: checks.append(self) or may_skip(self))
                await until(lambda: checks, "a check that skips the reads")
                monkeypatch.setattr(burst, "_read_state", lambda *args: reads.append(args) or read_state(*args))
                monkeypatch.setattr(burst, "OUTAGE_S", 0.5)
                monkeypatch.setattr(burst, "_REQUEST_TIMEOUT_S", 1.0)
                is_failing.set()
                try:
                    await until(lambda: "gives up" in caplog.text, "the burst to give up")
                finally:
                    is_failing.clear()

            await work.enqueue()
            with pytest.raises(SimpulError):
                await asp.run_workers(burst=True)
    assert len(reads) == 1
