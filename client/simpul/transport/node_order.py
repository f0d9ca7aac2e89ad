"""The order in which one client prefers the nodes. Each client has another, so the nodes share the clients."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from simpul.common.clock import steady_s
from simpul.common.host.own_random import random
from simpul.common.process import ProcessLocal

DEMOTED_S = 600.0
"""How many seconds a node that timed out goes last. One that has hung may hang again, which costs a call seconds."""


class NodeOrder:
    """Gives each node a random place, which it keeps while it is a member, also through a restart."""

    def __init__(self) -> None:
        self._ranks = ProcessLocal[dict[str, float]](dict)
        """A random number for each node. Each process draws its own, or all workers of a server would use one node."""
        self._demoted_until: dict[str, float] = {}

    def sort(self, urls: Sequence[str], start: str | None = None) -> list[str]:
        """The nodes, beginning with the preferred one or with `start`. Those that timed out recently come last."""
        ranks, now = self._ranks.get(), steady_s()
        ranked = sorted(urls, key=lambda url: ranks.setdefault(url, random.random()))
        at = ranked.index(start) if start is not None and start in ranked else 0
        return sorted(ranked[at:] + ranked[:at], key=lambda url: max(self._demoted_until.get(url, now), now))

    def demote(self, url: str) -> None:
        self._demoted_until[url] = steady_s() + DEMOTED_S

    def retain(self, members: Collection[str]) -> None:
        """Forgets the nodes that have left the cluster."""
        for by_url in (self._ranks.get(), self._demoted_until):
            for url in by_url.copy().keys() - members:
                by_url.pop(url, None)
