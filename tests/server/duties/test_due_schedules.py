"""Schedules that are due at the same moment in all partitions leave room for other calls to Redis."""

import asyncio
from typing import Any, cast

from simpul_server.duties.scheduler import DutyAssignment
from simpul_server.duties.schedules import PARTITIONS_AT_ONCE, FireSchedules
from simpul_server.keys import Keys
from simpul_server.store.scripts.script_reply import Reply
from simpul_server.store.scripts.scripts import Scripts
from tests.harness.in_process.script_replies import read_reply


class _NothingDue:
    """Responds to calls, and records how many were in flight at once."""

    def __init__(self) -> None:
        self.calls = self.in_flight = self.most = 0

    async def call(self, *_: Any, **__: Any) -> Reply:
        self.calls += 1
        self.in_flight += 1
        self.most = max(self.most, self.in_flight)
        await asyncio.sleep(0)
        self.in_flight -= 1
        return read_reply("queue.due_schedules", [b"ok", -1, b"0"])


def test_node_polls_few_partitions_at_once_for_due_schedules() -> None:
    store, partitions = _NothingDue(), Keys("simpul").partitions

    async def one_second() -> None:
        nobody: Any = None
        schedules = FireSchedules(cast("Scripts", store), nobody, nobody, nobody)
        await asyncio.gather(*(schedules.work(partition, DutyAssignment(1, "n1")) for partition in partitions))

    asyncio.run(one_second())
    assert (store.calls, store.most) == (len(partitions), PARTITIONS_AT_ONCE)
