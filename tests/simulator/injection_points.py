"""Moments at which a fault does most harm: something has happened, and whoever waits for it does not know it yet.

A fault awaits one, and what is on its way is held until the fault has struck. So a node can crash, hang or lose its
Redis after a script has granted a lock and before the node has noted it, far more often than by chance.
"""

from __future__ import annotations

import asyncio
from collections import defaultdict
from collections.abc import Iterator, Sequence
from random import Random
from typing import TYPE_CHECKING, NamedTuple
from zlib import crc32

from tests.simulator.world import MS

if TYPE_CHECKING:
    from tests.simulator.loop import Loop

HELD_US = 2 * MS, 20 * MS, 100 * MS, 700 * MS
"""For so long, one of these. The fault begins meanwhile. After a long one much of what it does is over already."""
SKIPS_MAX = 4
"""So many moments a fault may let pass: later ones find an operation half done."""
TYPES_AWAITED = 5
"""A fault waits for any of so many kinds of moments, and takes the first that comes."""
PROMISE_WEIGHT = 4
"""How much likelier than others those are at which somebody is about to count on something."""
HANDED_OVER = frozenset({("answer", "lock.wait")})
GRANTS = HANDED_OVER | {("answer", "lock.acquire")}
_PROMISES = GRANTS | {("answer", f"lock.{name}") for name in ("renew", "reattach", "upgrade", "downgrade")}


class InjectionPoint(NamedTuple):
    """What is held. The node is the one that waits for it."""

    kind: str
    """"answer" of a script, "call" of one on its way to Redis, "word" of another node, "write" to the log that is done,
    or "reply" to a client."""
    node: str
    about: str
    """The script, the path of what a node asks another, or the decision that is written; empty where there is none."""

    def __str__(self) -> str:
        return " ".join(filter(None, (self.kind, self.about, "at", self.node)))


class Trigger(NamedTuple):
    """What a fault waits for."""

    fault: str
    position: float
    """On a circle from 0 to 1 on which each fault has all kinds of moments in an order of its own: it takes those that
    come next. The places of many seeds lie evenly on the circle, so pairs that have not met yet are preferred."""
    rng: Random
    kinds: frozenset[tuple[str, str]] = frozenset()
    """If there are any: the first moment of these at `node`, and no other."""
    node: str = ""


class _Armed(NamedTuple):
    kinds: frozenset[tuple[str, str]]
    node: str
    """Empty: any."""
    skips: list[None]
    held_us: int
    reached: asyncio.Future[InjectionPoint]


class InjectionPoints:
    def __init__(self) -> None:
        self.hits: defaultdict[tuple[str, str], int] = defaultdict(int)
        """By kind and what it is about: where a fault could strike."""
        self._armed: list[_Armed] = []

    async def next(self, loop: Loop, trigger: Trigger, within_s: float = 0.5) -> InjectionPoint | None:
        """One of the kinds that have been before; None if there is none within that time."""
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
        """For how long it is to be held, in microseconds."""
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
