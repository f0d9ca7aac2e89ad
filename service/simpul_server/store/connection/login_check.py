"""Checks that Redis still accepts the node's user and password.

An open connection outlives a change of the password. So without this check, a node with the old one would work until
its next connection, which it needs in the middle of a failover.
"""

import asyncio
import math
from collections.abc import Callable, Iterable

from redis.exceptions import AuthenticationError

from simpul_server.errors import SimpulError
from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.recent_result import RecentResult
from simpul_server.store.connection.dial import DialError
from simpul_server.store.connection.link import Link

CHECKED_EVERY_S = 10.0
LOGIN_ACTION = (
    "Put the current user and password into REDIS_URL, and restart the nodes one at a time. If the nodes read the "
    "password from a file, write it there instead."
)


class LoginCheck:
    def __init__(self, links: Callable[[], Iterable[Link]]) -> None:
        self._links = links
        self._refusals = RecentResult("checking the password of Redis", self._check)
        self._due_at = -math.inf

    async def refusals(self) -> list[str]:
        """A sentence about each primary that has refused the last login. A slow check shows in a later call."""
        if steady_s() >= self._due_at:
            self._due_at = steady_s() + CHECKED_EVERY_S
            await self._refusals.refresh()
        return self._refusals.value or []

    async def _check(self) -> list[str]:
        found = await asyncio.gather(*(_refusal_of(link) for link in self._links() if link.is_up))
        return [refusal for refusal in found if refusal is not None]


async def _refusal_of(link: Link) -> str | None:
    """Other errors, such as a timeout or too many clients, say nothing about the password."""
    try:
        (await link.dial_another()).close()
    except (DialError, SimpulError) as error:
        if isinstance(error.__cause__, AuthenticationError):
            return f"This node could not reconnect to Redis at {link.address}, as it must after a failover: {error}."
    return None
