"""Detects that the data of a running Redis went back in time, for example because a virtual machine was reset to a
snapshot.

Such a Redis keeps its ids, and its fences are in order. But its token counters are lower than tokens that were already
issued. A node compares them when it connects and once a second. Every script that grants a lock compares them before
it does so. If a counter is too low, the leader raises the generation, as after any loss of data.

Renewals issue no tokens, but they can be lost as well. So once a second, a node that has used Redis raises a counter
itself. Each node raises that of another partition, so that no node hides what another one should detect.
A node that stops raises its counter once more, because it may have renewed a lease since the last time.
"""

import asyncio
from collections.abc import Callable
from contextlib import suppress

from simpul_server.decisions.node.reports import Reporting
from simpul_server.decisions.recovery.highest_tokens import HighestTokens
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.keys import Partition
from simpul_server.runtime import background
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.store.connection.link import Link
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply
from simpul_server.store.scripts.scripts import Scripts
from simpul_server.store.topology.primaries import Primaries

RAISE_TOKEN_COUNTER = Script("lock.raise_token_counter")
CHECK_EVERY_S = 1.0
LAST_CHECK_S = 0.5
"""How long a node that stops waits for Redis."""


class RollbackWatch(background.Daemon, work="detecting Redis rollbacks"):
    def __init__(
        self,
        machine: DecisionMachine,
        tokens: HighestTokens,
        primaries: Primaries,
        scripts: Scripts,
        reporting: Reporting,
        *,
        place_of: Callable[[], int],
    ) -> None:
        """`place_of`: returns the position of this node among the members."""
        self._machine = machine
        self._tokens = tokens
        self._primaries = primaries
        self._scripts = scripts
        self._reporting = reporting
        self._place_of = place_of
        self._calls = 0
        self._failures = FailureLog("checking Redis for data loss")

    async def stop(self) -> None:
        await super().stop()
        with suppress(TimeoutError):
            async with asyncio.timeout(LAST_CHECK_S):
                await self._check_all(was_used=True)

    async def _run(self) -> None:
        while True:
            await asyncio.sleep(background.until_beat_s(CHECK_EVERY_S))
            calls = self._calls_made()
            was_used, self._calls = calls != self._calls, calls
            await self._check_all(was_used=was_used)

    async def _check_all(self, *, was_used: bool) -> None:
        for link in self._primaries.links:
            partitions = self._primaries.partitions_of(link)
            if link.is_up and partitions:
                # If the check fails now, it is repeated in a second.
                with self._failures.attempt(link.address):
                    await self._check(link, partitions[self._place_of() % len(partitions)], was_used=was_used)

    async def _check(self, link: Link, partition: Partition, *, was_used: bool) -> None:
        if await self._tokens.find_rollback(link, (partition,), self._machine.state.generation):
            await self._reporting.report_mismatch()
        elif was_used:
            reply: Reply = await self._scripts.call(RAISE_TOKEN_COUNTER, partition)
            self._tokens.note(partition, reply.token)

    def _calls_made(self) -> int:
        """Number of script calls, not counting the script that raises the counter."""
        return sum(
            sum(latency.counts) for name, latency in self._scripts.latency.items() if name != RAISE_TOKEN_COUNTER.name
        )
