"""A lock that is right, or wrong in one known way, played by simulated clients: histories to try the checkers on."""

import heapq
import random
from dataclasses import dataclass
from typing import Any, Literal

from tests.chaos.history import Event, Outcome

Bug = Literal[
    "",
    "ignores the lease",
    "forgets",
    "repeats tokens",
    "lets strangers release",
    "lets readers in",
    "promises a repeat the whole lease",
    "shortens leases",
]


@dataclass
class _Hold:
    owner: str
    token: int
    mode: str
    ends_ms: int


class ModelLock:
    """Time is given by the caller, in whole milliseconds as Redis counts them: so a lease is kept one longer."""

    def __init__(self, bug: Bug) -> None:
        self._bug = bug
        self._holds: list[_Hold] = []
        self._by_request: dict[str, _Hold] = {}
        self._token = 0
        self._calls = 0

    def run(self, event: Event, now_ms: int) -> tuple[Outcome, str, dict[str, Any]]:
        """Outcome, code and answer of one operation carried out now."""
        self._calls += 1
        if self._bug == "forgets" and self._calls % 10 == 0:
            self._holds.clear()
        self._holds = [hold for hold in self._holds if hold.ends_ms > now_ms]
        if event.operation == "acquire":
            return self._acquire(event, now_ms)
        return self._end_or_renew(event, now_ms)

    def _acquire(self, event: Event, now_ms: int) -> tuple[Outcome, str, dict[str, Any]]:
        mode, lease_ms, request = event.values["mode"], event.values["ttl_ms"], event.values["request_id"]
        if request in self._by_request:
            return self._repeat(self._by_request[request], lease_ms, now_ms)
        held = self._holds and not (mode == "shared" and all(hold.mode == "shared" for hold in self._holds))
        if held and not (mode == "shared" and self._bug == "lets readers in"):
            return "refused", "lock_held", {}
        if self._bug != "repeats tokens" or self._token == 0 or self._calls % 7:
            self._token += 1
        kept_ms = lease_ms // 4 if self._bug == "ignores the lease" else lease_ms + 1
        self._holds.append(_Hold(event.client, self._token, mode, now_ms + kept_ms))
        self._by_request[request] = self._holds[-1]
        return "ok", "", {"token": self._token}

    def _repeat(self, hold: _Hold, lease_ms: int, now_ms: int) -> tuple[Outcome, str, dict[str, Any]]:
        if hold not in self._holds:
            return "refused", "lock_released", {}
        left_ms = lease_ms if self._bug == "promises a repeat the whole lease" else hold.ends_ms - now_ms - 1
        return "ok", "", {"token": hold.token, "ttl_ms": left_ms}

    def _end_or_renew(self, event: Event, now_ms: int) -> tuple[Outcome, str, dict[str, Any]]:
        token = event.values["token"]
        own = [hold for hold in self._holds if (hold.owner, hold.token) == (event.client, token)]
        if event.operation == "renew":
            if not own:
                return "refused", "lock_lost", {}
            ends_ms = now_ms + event.values["ttl_ms"] + 1
            own[0].ends_ms = ends_ms if self._bug == "shortens leases" else max(own[0].ends_ms, ends_ms)
            return "ok", "", {"ttl_ms": own[0].ends_ms - now_ms - 1}
        if self._bug == "lets strangers release":
            self._holds.clear()
            return "ok", "", {}
        if not own:
            return "refused", "lock_not_held", {}
        self._holds.remove(own[0])
        return "ok", "", {}


@dataclass
class _Client:
    name: str
    token: int = 0
    """Of the grant it last had and did not let go of; 0: none."""
    requests: int = 0
    unanswered: Event | None = None
    """An acquire that it may repeat."""


def run_workload(rng: random.Random, *, clients: int, operations: int, shared: bool, bug: Bug = "") -> list[Event]:
    """A history: each operation takes its way to the lock, is carried out, and its answer takes its way back.

    Some answers are lost, some requests too. A client has one operation at a time.
    """
    lock = ModelLock(bug)
    history: list[Event] = []
    arrivals: list[tuple[float, str, _Client, Event]] = []
    for number in range(clients):
        _send(arrivals, _Client(f"c{number}"), rng.uniform(0, 50), rng, shared=shared)
    while len(history) < operations:
        now_ms, _, client, event = heapq.heappop(arrivals)
        outcome: Outcome
        outcome, code, answer = ("unknown", "", {}) if rng.random() < 0.05 else lock.run(event, int(now_ms))
        if outcome != "unknown" and rng.random() < 0.05:
            outcome, code, answer = "unknown", "", {}
        completed_ms = now_ms + rng.choice((0.1, 1, 20, 200)) * rng.random()
        values = event.values | answer
        done = Event(client.name, event.operation, "r", event.invoked_ms, completed_ms, outcome, code, "n1", values)
        history.append(done)
        client.token = _held_after(client, done)
        client.unanswered = event if (event.operation, outcome) == ("acquire", "unknown") else None
        _send(arrivals, client, completed_ms + rng.choice((1, 100, 500)) * rng.random(), rng, shared=shared)
    return history


def _held_after(client: _Client, done: Event) -> int:
    if done.operation == "acquire" and done.outcome == "ok":
        return int(done.values["token"])
    return client.token if done.operation == "renew" and done.outcome != "refused" else 0


def _send(
    arrivals: list[tuple[float, str, _Client, Event]],
    client: _Client,
    at_ms: float,
    rng: random.Random,
    *,
    shared: bool,
) -> None:
    values: dict[str, object] = {"ttl_ms": rng.randint(50, 500)}
    operation = "acquire"
    if client.unanswered and rng.random() < 0.8:
        values = {**client.unanswered.values, "asked_ms": client.unanswered.asked_ms}
    elif client.token and rng.random() < 0.9:
        operation = rng.choice(("renew", "release"))
        values["token"] = client.token
        if operation == "release":
            del values["ttl_ms"]
    else:
        client.requests += 1
        values["request_id"] = f"{client.name}-{client.requests}"
        values["mode"] = rng.choice(("shared", "exclusive")) if shared else "exclusive"
    event = Event(client.name, operation, "r", at_ms, at_ms, "unknown", values=values)
    # Two may arrive at one moment: names keep their order the same in every run, and a client is in there once.
    heapq.heappush(arrivals, (at_ms + rng.choice((0.1, 1, 50)) * rng.random(), client.name, client, event))
