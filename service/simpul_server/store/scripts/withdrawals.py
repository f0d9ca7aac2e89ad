"""Removes from Redis what abandoned requests have left: places in wait queues, and grants and deliveries that no client
received.

A remaining place would keep others from a free lock, or a message from its consumers. It exists for as long as the
session of its node, which lasts while any request waits on this node in that partition. So if Redis does not respond,
the withdrawal is retried.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Hashable
from typing import NamedTuple

from simpul_server.errors import SimpulError
from simpul_server.keys import Partition
from simpul_server.runtime import background

log = logging.getLogger("simpul.store")

RETRY_S = 1.0
"""The pause in seconds before a withdrawal is retried."""
PENDING_MAX = 10_000
"""Beyond this number, a withdrawal is not retried. Then places end with the session, and grants and deliveries when
they expire."""

Withdraw = Callable[[], Awaitable[object]]
"""One call of a script that can safely be repeated. Raises the store's errors."""


class _Pending(NamedTuple):
    waiter: bytes
    withdraw: Withdraw


class Withdrawals:
    def __init__(self, is_waiting: Callable[[bytes], bool], on_postponed: Callable[[], None] = lambda: None) -> None:
        """`is_waiting`: whether a request with this waiter id waits on this node. `on_postponed` is called whenever a
        withdrawal has to be tried again."""
        self._on_postponed = on_postponed
        self._is_waiting = is_waiting
        self._pending: dict[Partition, dict[Hashable, _Pending]] = {}
        """The key is the waiter id if only places are given up, and otherwise the function that withdraws."""
        self._task: asyncio.Task[None] | None = None
        self._is_stopped = self._has_dropped = False

    async def stop(self) -> None:
        self._is_stopped = True
        await background.stop(self._task)

    async def run(self, partition: Partition, waiter: bytes, withdraw: Withdraw, *, only_places: bool = False) -> bool:
        """Withdraw a request. Returns False if Redis did not respond.

        The withdrawal is then tried again once a second, also if this call is cancelled because the client leaves. It
        pauses while the client's retry of the request waits on this node, because both have the same place. It is
        given up when the node stops, or beyond PENDING_MAX.

        `only_places` says that the withdrawal ends no grant. Only one such withdrawal is kept for each waiter, so that
        retries of a request cannot fill the list.
        """
        key = waiter if only_places else withdraw
        try:
            if await _try_withdraw(withdraw):
                return True
        except asyncio.CancelledError:
            self._retry_later(partition, key, _Pending(waiter, withdraw))
            raise
        if self._task is None:
            log.info("Redis did not respond to the cleanup of an abandoned request: retrying")
        self._retry_later(partition, key, _Pending(waiter, withdraw))
        return False

    def _retry_later(self, partition: Partition, key: Hashable, withdrawal: _Pending) -> None:
        if self._is_stopped:
            return
        self._on_postponed()
        if sum(map(len, self._pending.values())) >= PENDING_MAX:
            if not self._has_dropped:
                log.warning(
                    "%d withdrawals wait for Redis, and further ones are not retried. Locks and messages of "
                    "disconnected clients may stay blocked until they expire. Check Redis with `simpul status`",
                    PENDING_MAX,
                )
            self._has_dropped = True
            return
        self._pending.setdefault(partition, {})[key] = withdrawal
        if self._task is None:
            self._task = background.finite(self._retry_loop(), "cleaning up abandoned requests")

    async def _retry_loop(self) -> None:
        while self._pending:
            await asyncio.sleep(RETRY_S)
            await asyncio.gather(*(self._retry_partition(partition) for partition in list(self._pending)))
        self._task, self._has_dropped = None, False

    async def _retry_partition(self, partition: Partition) -> None:
        """Retries withdrawals until one fails. So while Redis is unavailable, each partition costs one call
        a second.
        """
        pending = self._pending[partition]
        for key in list(pending):
            withdrawal = pending.pop(key)
            if self._is_waiting(withdrawal.waiter):
                pending[key] = withdrawal
            elif not await _try_withdraw(withdrawal.withdraw):
                pending[key] = withdrawal
                return
        if not pending:
            del self._pending[partition]


async def _try_withdraw(withdraw: Withdraw) -> bool:
    try:
        await withdraw()
    except SimpulError:
        return False
    return True
