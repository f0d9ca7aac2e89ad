"""Keeps recording the lock events of a partition, as long as the cluster setting `lock_history` is on."""

from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.duties.scheduler import DutyAssignment
from simpul_server.keys import Partition
from simpul_server.limits import LOCK_EVENTS_KEEP_MS
from simpul_server.lock.events.partition_reader import RECORD
from simpul_server.store.scripts.scripts import Scripts


class RecordEvents:
    def __init__(self, scripts: Scripts, machine: DecisionMachine) -> None:
        self._scripts = scripts
        self._machine = machine

    async def work(self, partition: Partition, _: DutyAssignment) -> float | None:
        """Extend the recording. A second call does no harm, so it does not matter if a former owner still makes one.

        Raises what the store raises.
        """
        if not self._machine.setting("lock_history"):
            return None
        await self._scripts.call(RECORD, partition, record_ms=LOCK_EVENTS_KEEP_MS)
        return LOCK_EVENTS_KEEP_MS / 1000 / 10
