"""Records the clients' requests and their outcomes as a history, timed by one monotonic clock."""

import asyncio
import time
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import Future
from types import MappingProxyType
from typing import Any, NamedTuple

from simpul_server.cache.prefix_removal import BUILD_INDEX_TIMEOUT_S
from tests.chaos.history import LEFT, LOST, NEMESIS, Event, Outcome
from tests.chaos.http_client import Connection, Leaves, Left, NotSent, Reply

Address = tuple[str, int]

TIMEOUT_MARGIN_S = 3.0
"""A client times out this long after the waiting time that its request asked for."""

NOTHING: Mapping[str, str] = MappingProxyType({})


class Request(NamedTuple):
    """A request that a client is about to send."""

    node: int
    path: str
    body: dict[str, Any]


class Recorder:
    """The history of one run. Times start at 0 ms and follow the clients' clock."""

    def __init__(self, clock_s: Callable[[], float] = time.monotonic) -> None:
        self._clock_s = clock_s
        self._origin_s = clock_s()
        self.history: list[Event] = []
        self.timeout_margin_s = TIMEOUT_MARGIN_S
        self._grown = asyncio.Event()
        self._awaited: Callable[[Request], bool] | None = None
        self._matched: Future[Request] = Future()

    def now_ms(self) -> float:
        return (self._clock_s() - self._origin_s) * 1000

    def add(self, event: Event) -> Event:
        self.history.append(event)
        self._grown.set()
        return event

    async def reaches(self, events: int) -> None:
        """Wait until the history has at least `events` events."""
        while len(self.history) < events:
            self._grown.clear()
            await self._grown.wait()

    def instant(self, client: str, operation: str, target: str, outcome: Outcome, **values: Any) -> Event:
        """Record a local event that takes no time."""
        now = self.now_ms()
        return self.add(Event(client, operation, target, now, now, outcome, values=values))

    def sends(self, request: Request) -> None:
        """Report a request that is about to be sent, and wake a fault that waits for it."""
        if self._awaited is not None and self._awaited(request):
            self._awaited = None
            self._matched.set_result(request)

    def next_request(self, wanted: Callable[[Request], bool], most_s: float) -> Request | None:
        """Block another thread until a client sends a matching request. Return None after `most_s`."""
        self._matched = Future()
        self._awaited = wanted
        try:
            return self._matched.result(most_s)
        except TimeoutError:
            self._awaited = None
            return None

    @property
    def is_awaited(self) -> bool:
        """Whether a fault waits for a request."""
        return self._awaited is not None

    def fault(self, name: str, began_ms: float, **values: Any) -> None:
        self.add(Event("", NEMESIS, name, began_ms, self.now_ms(), "ok", values=values))


class Client:
    """A client that sends one request at a time. The caller chooses the node for each request."""

    def __init__(self, name: str, recorder: Recorder, nodes: Sequence[Address]) -> None:
        self.name = name
        self.recorder = recorder
        self._connections = [Connection(port, host) for host, port in nodes]

    async def ask(
        self,
        node: int,
        path: str,
        target: str,
        body: dict[str, Any],
        keep: Mapping[str, str] = NOTHING,
        *,
        operation: str = "",
        **note: Any,
    ) -> Event:
        """Send a request, record its event and return the event.

        The event's values are the request's fields, the reply's fields renamed by `keep`, and `note`. The operation
        defaults to the last segment of the path.
        """
        return self.recorder.add(await self.exchange(node, path, target, body, keep, operation=operation, **note))

    async def exchange(
        self,
        node: int,
        path: str,
        target: str,
        body: dict[str, Any],
        keep: Mapping[str, str] = NOTHING,
        *,
        operation: str = "",
        leaves: Leaves | None = None,
        loses_answer: bool = False,
        **note: Any,
    ) -> Event:
        """Like `ask`, but leave the recording to the caller.

        The client disconnects when `leaves` returns. With `loses_answer` it discards the reply. In both cases the
        outcome is unknown.
        """
        recorder, operation = self.recorder, operation or path.rpartition("/")[2]
        values = {name: value for name, value in body.items() if name in _RECORDED_FIELDS} | note
        recorder.sends(Request(node, path, body))
        invoked_ms = recorder.now_ms()
        outcome: Outcome
        answer: dict[str, Any] = {}
        try:
            timeout_s = _waits_s(body) + recorder.timeout_margin_s
            reply = await self._connections[node].post(path, body, timeout_s, leaves=leaves)
            outcome, code, answer = *classify(reply), reply.body
            if loses_answer:
                outcome, code, answer = "unknown", LOST, {}
        except Left:
            outcome, code = "unknown", LEFT
        except NotSent:
            outcome, code = "refused", "unreachable"
        except (OSError, EOFError, TimeoutError) as error:
            outcome, code = "unknown", f"connection:{type(error).__name__}"
        completed_ms = recorder.now_ms()
        if outcome == "ok":
            values |= {name: answer[field] for field, name in keep.items() if answer.get(field) is not None}
        elif outcome == "refused":
            values["retry"] = answer.get("retry", "later")
            if code == "lock_quarantine" and "left_ms" in answer:
                values["left_ms"] = answer["left_ms"]
        return Event(self.name, operation, target, invoked_ms, completed_ms, outcome, code, f"n{node + 1}", values)

    async def look(self, node: int, path: str) -> dict[str, Any]:
        """Send a GET without recording it. Return its body, or an empty dict if it failed."""
        try:
            reply = await self._connections[node].get(path, TIMEOUT_MARGIN_S)
        except (NotSent, OSError, EOFError, TimeoutError):
            return {}
        return reply.body if reply.status == 200 else {}

    def close(self) -> None:
        for connection in self._connections:
            connection.close()


_RECORDED_FIELDS = {"owner", "mode", "ttl_ms", "timeout", "token", "limit", "permits", "consistency", "value"}
_RECORDED_FIELDS |= {
    "id",
    "data",
    "key",
    "priority",
    "delay_ms",
    "receipt",
    "visibility_ms",
    "wait_ms",
    "max",
    "max_deliveries",
}


def _waits_s(body: dict[str, Any]) -> float:
    """Return how long the node may wait before it responds. A removal by prefix may wait for the index of names."""
    index_s = BUILD_INDEX_TIMEOUT_S if "prefix" in body else 0
    return float(body.get("timeout", 0)) + float(body.get("wait_ms", 0)) / 1000 + index_s


def classify(reply: Reply) -> tuple[Outcome, str]:
    """Return a reply's outcome and error code. The `retry` field decides the outcome of an error."""
    if reply.status == 200:
        return "ok", ""
    # A refused atomic group carries the refusal of one of its operations.
    code = str(reply.body.get("refusal", reply.body).get("code", reply.status))
    # An error without a definite `retry` value may have taken effect.
    return ("refused" if reply.body.get("retry") in ("no", "later") else "unknown"), code
