"""Finds out whether one script call can reach the keys of all partitions.

A sharded Redis behind one address looks like a single server. Its error for a call that spans shards does not always
show that nothing was written, so the node first tries a call that only reads.
"""

import asyncio
import logging

from simpul_server.error_registry import StoreRefused
from simpul_server.errors import SimpulError
from simpul_server.keys import Keys
from simpul_server.runtime import background
from simpul_server.runtime.clock import steady_s
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.scripts import Scripts

log = logging.getLogger("simpul.store")

GET_ACROSS = Script("cache.get_across", priority=CallPriority.NEW_REQUEST, is_relied_on=True, spans_partitions=True)
CHECK_EVERY_S = 10.0


class SingleServerCheck:
    def __init__(self, scripts: Scripts, keys: Keys) -> None:
        self._scripts = scripts
        self._keys = keys
        self._is_confirmed = False
        self._next_check_at = 0.0
        self._checking: asyncio.Task[None] | None = None

    def is_confirmed(self) -> bool:
        """Whether the last check found all partitions on one server. Starts the next check if it is due."""
        if not self._scripts.may_span_partitions:
            return False
        if steady_s() >= self._next_check_at:
            self._next_check_at = steady_s() + CHECK_EVERY_S
            self._checking = background.finite(self._check(), "checking whether Redis is sharded")
        return self._is_confirmed

    async def _check(self) -> None:
        partitions = self._keys.partitions
        pairs = [key for partition in partitions for key in (partition.fence, partition.absent)]
        try:
            reply = await self._scripts.call(GET_ACROSS, partitions[0], keys=pairs, bytes_max=0)
        except StoreRefused:
            self._is_confirmed = False
        except SimpulError as error:
            log.debug("could not check whether Redis is sharded: %s", error)
        else:
            self._is_confirmed = bool(reply.entries)  # there are none if a fence is missing, as on another shard
