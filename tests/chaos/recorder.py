"""Writes down what clients ask and are answered, with times of one monotonic clock."""

import asyncio
import time
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import Future
from types import MappingProxyType
from typing import Any, NamedTuple

from tests.chaos.history import LEFT, LOST, NEMESIS, Event, Outcome
from tests.chaos.http_client import Connection, Leaves, Left, NotSent, Reply

Address = tuple[str, int]

TIMEOUT_MARGIN_S = 3.0
"""How much longer than its own waiting time a request may take before its client gives up."""

NOTHING: Mapping[str, str] = MappingProxyType({})


class Request(NamedTuple):
    """As it is sent."""

    node: int
    path: str
    body: dict[str, Any]


class Recorder:
    """The history of one run, from 0 ms on, by the clock of its clients."""

    def __init__(self, clock_s: Callable[[], float] = time.monotonic) -> None:
        self._clock_s = clock_s
        self._origin_s = clock_s()
        self.history: list[Event] = []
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
        """Wait until the history has so many."""
        while len(self.history) < events:
            self._grown.clear()
            await self._grown.wait()

    def instant(self, client: str, operation: str, target: str, outcome: Outcome, **values: Any) -> Event:
        """Something that happened here, at once."""
        now = self.now_ms()
        return self.add(Event(client, operation, target, now, now, outcome, values=values))

    def sends(self, request: Request) -> None:
        """A client is about to send this."""
        if self._awaited is not None and self._awaited(request):
            self._awaited = None
            self._matched.set_result(request)

    def next_request(self, wanted: Callable[[Request], bool], most_s: float) -> Request | None:
        """Wait in another thread until a client sends such a request: None if none does in this time."""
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
    """One client: one request at a time, each through whichever node it says."""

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
        """The event as recorded: with what was asked, fields of the answer as `keep` names them, and `note`. The
        operation is named by the path unless it is given."""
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
        """The same, for the caller to record. The client may go away when `leaves` returns, or the answer be lost on
        its way: then the outcome is unknown here, whatever it was."""
        recorder, operation = self.recorder, operation or path.rpartition("/")[2]
        values = {name: value for name, value in body.items() if name in _RECORDED_FIELDS} | note
        recorder.sends(Request(node, path, body))
        invoked_ms = recorder.now_ms()
        outcome: Outcome
        answer: dict[str, Any] = {}
        try:
            timeout_s = _waits_s(body) + TIMEOUT_MARGIN_S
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
        return Event(self.name, operation, target, invoked_ms, completed_ms, outcome, code, f"n{node + 1}", values)

    async def look(self, node: int, path: str) -> dict[str, Any]:
        """What a GET answers, which is no part of the history; empty if nothing came of it."""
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
    """How long the node was asked to wait."""
    return float(body.get("timeout", 0)) + float(body.get("wait_ms", 0)) / 1000


def classify(reply: Reply) -> tuple[Outcome, str]:
    """What an answer says about the state of things; any code will do, `retry` tells its kind."""
    if reply.status == 200:
        return "ok", ""
    # A group is refused with the refusal of one of its operations.
    code = str(reply.body.get("refusal", reply.body).get("code", reply.status))
    # Without a word about it an answer leaves everything open.
    return ("refused" if reply.body.get("retry") in ("no", "later") else "unknown"), code
