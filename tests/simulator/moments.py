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
LET_PASS_MOST = 4
"""So many moments a fault may let pass: later ones find an operation half done."""
WANTED = 5
"""A fault waits for any of so many kinds of moments, and takes the first that comes."""
OFTEN = 4
"""How much likelier than others those are at which somebody is about to count on something."""
HANDED_OVER = frozenset({("answer", "lock.wait")})
GRANTS = HANDED_OVER | {("answer", "lock.acquire")}
_PROMISES = GRANTS | {("answer", f"lock.{name}") for name in ("renew", "reattach", "upgrade", "downgrade")}


class Moment(NamedTuple):
    """What is held. The node is the one that waits for it."""

    kind: str
    """"answer" of a script, "call" of one on its way to Redis, "word" of another node, "write" to the log that is done,
    or "reply" to a client."""
    node: str
    about: str
    """The script, the path of what a node asks another, or the decision that is written; empty where there is none."""

    def __str__(self) -> str:
        return " ".join(filter(None, (self.kind, self.about, "at", self.node)))


class Aim(NamedTuple):
    """What a fault waits for."""

    fault: str
    place: float
    """On a circle from 0 to 1 on which each fault has all kinds of moments in an order of its own: it takes those that
    come next. The places of many seeds lie evenly on the circle, so pairs that have not met yet are preferred."""
    dice: Random
    kinds: frozenset[tuple[str, str]] = frozenset()
    """If there are any: the first moment of these at `node`, and no other."""
    node: str = ""


class _Awaited(NamedTuple):
    kinds: frozenset[tuple[str, str]]
    node: str
    """Empty: any."""
    passes: list[None]
    held_us: int
    reached: asyncio.Future[Moment]


class Moments:
    def __init__(self) -> None:
        self.passed: defaultdict[tuple[str, str], int] = defaultdict(int)
        """By kind and what it is about: where a fault could strike."""
        self._awaited: list[_Awaited] = []

    async def next(self, loop: Loop, aim: Aim, within_s: float = 0.5) -> Moment | None:
        """One of the kinds that have been before; None if there is none within that time."""
        passes = 0 if aim.kinds else aim.dice.randrange(LET_PASS_MOST)
        kinds = aim.kinds or self._coming(aim)
        awaited = _Awaited(kinds, aim.node, [None] * passes, aim.dice.choice(HELD_US), loop.create_future())
        self._awaited.append(awaited)
        try:
            async with asyncio.timeout(within_s):
                return await awaited.reached
        except TimeoutError:
            return None
        finally:
            if awaited in self._awaited:
                self._awaited.remove(awaited)

    def _coming(self, aim: Aim) -> frozenset[tuple[str, str]]:
        places = ((place, kind) for kind in self.passed for place in _places(aim.fault, kind))
        coming = dict.fromkeys(kind for _, kind in sorted(((place - aim.place) % 1, kind) for place, kind in places))
        return frozenset(list(coming)[:WANTED])

    def reached(self, kind: str, node: str, about: Sequence[str] = ()) -> int:
        """For how long it is to be held, in microseconds."""
        passed = self.passed
        for one in about or ("",):
            passed[kind, one] += 1
        return self._strike(kind, node, [(kind, one) for one in about or ("",)]) if self._awaited else 0

    def _strike(self, kind: str, node: str, found: list[tuple[str, str]]) -> int:
        for awaited in self._awaited:
            wanted = next((one for one in found if one in awaited.kinds), None)
            if wanted is None or awaited.node not in ("", node):
                continue
            if awaited.passes:
                awaited.passes.pop()
                continue
            self._awaited.remove(awaited)
            awaited.reached.get_loop().call_soon(_tell, awaited.reached, Moment(kind, node, wanted[1]))
            return awaited.held_us
        return 0


def _places(fault: str, kind: tuple[str, str]) -> Iterator[float]:
    for number in range(OFTEN if kind in _PROMISES else 1):
        yield crc32(f"{fault} {kind} {number}".encode()) / 2**32


def _tell(reached: asyncio.Future[Moment], moment: Moment) -> None:
    if not reached.done():
        reached.set_result(moment)
