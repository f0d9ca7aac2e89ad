"""A worker that is stopped while a response is in flight loses and repeats nothing."""

import os
import signal
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager

import pytest
from simpul import Message, Retry, Simpul
from simpul.worker.pipeline.dispatcher import Dispatcher
from simpul.worker.pipeline.pace import Pace

from tests.harness.clients.client_clock import LEASE_S
from tests.harness.clients.leases import renew_early
from tests.harness.network.scripted_server import Request, ScriptedServer, json_response
from tests.harness.support import NodeProcess, call

Name = Callable[[], str]
MESSAGES = 100
ABOUT_HALF = 40
"""Messages that are handled before the moment comes."""


@contextmanager
def relay(node: NodeProcess, path: str, moment: Callable[[], None]) -> Iterator[str]:
    """Passes requests on to a node. The node has answered a request to `path` when the `moment` is called.
    If that raises an OSError, the response is lost.
    """

    def relay(request: Request) -> bytes:
        answer = call(node.url + request.path, "POST", request.body)
        if request.path == path:
            moment()
        return json_response(answer.json, status=answer.status)

    with ScriptedServer(relay) as server:
        yield server.url


@pytest.mark.slow
@pytest.mark.parametrize("path", ["/queue/consume", "/queue/ack", "/queue/nack", "/queue/extend", "/queue/undeliver"])
@pytest.mark.parametrize("response", ["in time", "late", "lost"])
@pytest.mark.each_value
def test_worker_can_stop_at_any_moment_without_losing_or_repeating_messages(
    nodes: list[NodeProcess], sp: Simpul, name: Name, monkeypatch: pytest.MonkeyPatch, *, path: str, response: str
) -> None:
    renew_early(monkeypatch.setattr)
    # However slow the machine is, the worker has prefetched some messages, and keeps them until it stops.
    monkeypatch.setattr(Pace, "add", lambda pace, _: setattr(pace, "per_s", 100))
    monkeypatch.setattr(Dispatcher, "_fetch_count", Dispatcher._room)
    monkeypatch.setattr("simpul.worker.pipeline.dispatcher.STUCK_S", LEASE_S)
    topic, begun, has_ended = sp.topic(name()), Counter[int](), threading.Event()
    # Several threads can get there at once. These are never released, so only the first one passes.
    first_end, first_moment = threading.Lock(), threading.Lock()
    topic.publish_many(range(MESSAGES))

    def end() -> None:
        if first_end.acquire(blocking=False):
            os.kill(os.getpid(), signal.SIGTERM)
            has_ended.set()

    def moment() -> None:
        if len(begun) >= ABOUT_HALF and first_moment.acquire(blocking=False):
            end()
            time.sleep(0 if response == "in time" else 1)  # longer than a stopping worker waits for its last fetch
            if response == "lost":
                raise ConnectionAbortedError

    with relay(nodes[0], path, moment) as url, Simpul(url) as own:

        @own.topic(topic.name).worker(concurrency=2, visibility=LEASE_S)
        def handle(message: Message) -> None:
            begun[message.data] += 1
            time.sleep(0.01)
            if len(begun) >= (ABOUT_HALF if path == "/queue/extend" else ABOUT_HALF + 30):
                has_ended.wait()
            if len(begun) >= ABOUT_HALF and path == "/queue/undeliver":
                end()
            if path == "/queue/nack":
                raise Retry(LEASE_S)

        own.run_workers()
    left = topic.consume(MESSAGES)
    assert first_moment.locked(), "the moment came"
    assert set(begun.values()) == {1}
    assert {one.attempt for one in left} == {1}
    assert {one.data for one in left} == set(range(MESSAGES)) - set(begun)
