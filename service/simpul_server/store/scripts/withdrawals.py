"""Cleans up in Redis after abandoned requests, and retries the cleanup while Redis does not respond.

A request that times out or whose client disconnects can leave an entry in a wait queue, or a grant or delivery that no
client has received. Removing those is called a withdrawal.

A leftover queue entry would keep others from a free lock, or a message from its consumers. It lasts as long as this
node's session in the partition, which is renewed while any other request waits there. So it must be removed explicitly.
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
"""The most withdrawals that are kept for a retry.

Further ones are dropped. Their queue entries then end with the session, and their grants and deliveries expire.
"""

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
        """The withdrawals to retry in each partition, indexed by waiter id with `only_places`, or else by function."""
        self._task: asyncio.Task[None] | None = None
        self._is_stopped = self._has_dropped = False

    async def stop(self) -> None:
        self._is_stopped = True
        await background.stop(self._task)

    async def run(self, partition: Partition, waiter: bytes, withdraw: Withdraw, *, only_places: bool = False) -> bool:
        """Withdraw a request. Returns False if the call to Redis failed.

        After a failure or a cancellation, the withdrawal is retried once a second. It pauses while the client's retry
        of the request waits on this node, because that retry uses the same queue entry. It is given up when the node
        stops, or if PENDING_MAX others are pending.

        `only_places` says that the withdrawal only removes queue entries, and ends no grant. Only one such withdrawal
        is kept for each waiter, so that the retries of one request cannot fill the list.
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
