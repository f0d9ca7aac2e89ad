"""Injection points: moments when something has happened and the party that waits for it does not know yet.

A fault waits for an injection point, and the message in flight is held while the fault fires. For example, a node can
crash after a script granted a lock and before the node recorded the grant. Random timing would rarely hit that window.
"""

from __future__ import annotations

import asyncio
from collections import defaultdict
from collections.abc import Iterator, Sequence
from random import Random
from typing import TYPE_CHECKING, NamedTuple
from zlib import crc32

from tests.simulator.system.world import MS

if TYPE_CHECKING:
    from tests.simulator.system.loop import Loop

HELD_US = 2 * MS, 20 * MS, 100 * MS, 700 * MS
"""The times for which a message may be held. The fault starts during the hold, and may even end during a long one."""
SKIPS_MAX = 4
"""A trigger skips fewer matching points than this. Later points catch an operation half done."""
TYPES_AWAITED = 5
"""A trigger waits for this many types of point, and fires at the first one that is reached."""
PROMISE_WEIGHT = 4
"""How much likelier a trigger is to choose a point at which a client is about to be promised a lease."""
HANDED_OVER = frozenset({("answer", "lock.wait")})
GRANTS = HANDED_OVER | {("answer", "lock.acquire")}
_PROMISES = GRANTS | {("answer", f"lock.{name}") for name in ("renew", "upgrade", "downgrade")}
_DESCRIPTIONS = {
    "answer": "an answer of Redis to {node}",
    "call": "a call of {node} to Redis",
    "word": "a message of another node to {node}",
    "reply": "a reply to a client",
    "write": "the notice that {node} has written its log",
}


class InjectionPoint(NamedTuple):
    """A held message. `node` is the node that the message concerns."""

    kind: str
    """One of "answer" (from Redis to a node), "call" (from a node to Redis), "word" (between nodes), "reply" (to a
    client) and "write" (a completed write to the Raft log)."""
    node: str
    about: str
    """The name of the script or of the written command. It is empty if there is none."""

    def __str__(self) -> str:
        return _DESCRIPTIONS[self.kind].format(node=self.node) + (f" ({self.about})" if self.about else "")


class Trigger(NamedTuple):
    """Selects the injection point that a fault waits for."""

    fault: str
    position: float
    """A position on a ring from 0 to 1. Each fault hashes all types of point onto the ring, and the trigger takes the
    types that follow this position. Consecutive seeds spread evenly over the ring, so they cover different pairs of
    fault and point."""
    rng: Random
    kinds: frozenset[tuple[str, str]] = frozenset()
    """If this is not empty, the trigger fires at the first point of these types, and `position` is ignored."""
    node: str = ""


class _Armed(NamedTuple):
    kinds: frozenset[tuple[str, str]]
    node: str
    """The node at which the point must occur, or empty for any node."""
    skips: list[None]
    held_us: int
    reached: asyncio.Future[InjectionPoint]


class InjectionPoints:
    def __init__(self) -> None:
        self.hits: defaultdict[tuple[str, str], int] = defaultdict(int)
        """How often each type of point was reached, by its kind and subject."""
        self._armed: list[_Armed] = []

    async def next(self, loop: Loop, trigger: Trigger, within_s: float = 0.5) -> InjectionPoint | None:
        """Wait for a point that matches the trigger. Return None if none is reached within `within_s`."""
        skips = 0 if trigger.kinds else trigger.rng.randrange(SKIPS_MAX)
        kinds = trigger.kinds or self._next_types(trigger)
        armed = _Armed(kinds, trigger.node, [None] * skips, trigger.rng.choice(HELD_US), loop.create_future())
        self._armed.append(armed)
        try:
            async with asyncio.timeout(within_s):
                return await armed.reached
        except TimeoutError:
            return None
        finally:
            if armed in self._armed:
                self._armed.remove(armed)

    def _next_types(self, trigger: Trigger) -> frozenset[tuple[str, str]]:
        positions = ((position, kind) for kind in self.hits for position in _positions(trigger.fault, kind))
        nearest = dict.fromkeys(
            kind for _, kind in sorted(((position - trigger.position) % 1, kind) for position, kind in positions)
        )
        return frozenset(list(nearest)[:TYPES_AWAITED])

    def reached(self, kind: str, node: str, about: Sequence[str] = ()) -> int:
        """Count a point, fire a trigger that waits for it, and return the microseconds to hold the message."""
        hits = self.hits
        for one in about or ("",):
            hits[kind, one] += 1
        return self._fire(kind, node, [(kind, one) for one in about or ("",)]) if self._armed else 0

    def _fire(self, kind: str, node: str, found: list[tuple[str, str]]) -> int:
        for armed in self._armed:
            wanted = next((one for one in found if one in armed.kinds), None)
            if wanted is None or armed.node not in ("", node):
                continue
            if armed.skips:
                armed.skips.pop()
                continue
            self._armed.remove(armed)
            armed.reached.get_loop().call_soon(_resolve, armed.reached, InjectionPoint(kind, node, wanted[1]))
            return armed.held_us
        return 0


def _positions(fault: str, kind: tuple[str, str]) -> Iterator[float]:
    for number in range(PROMISE_WEIGHT if kind in _PROMISES else 1):
        yield crc32(f"{fault} {kind} {number}".encode()) / 2**32


def _resolve(reached: asyncio.Future[InjectionPoint], point: InjectionPoint) -> None:
    if not reached.done():
        reached.set_result(point)
