"""Ends a partition's quarantine on time, so that waiting requests are woken then and do not have to poll."""

from simpul_server.duties.scheduler import DutyAssignment, check_duty
from simpul_server.keys import Partition
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.scripts import Scripts

END_QUARANTINE = Script("lock.end_quarantine")


class LiftQuarantine:
    def __init__(self, scripts: Scripts) -> None:
        self._scripts = scripts

    async def work(self, partition: Partition, assigned: DutyAssignment) -> float | None:
        """End the quarantine if its time is over, and return the seconds until the next call. Raises DutyStale, or what
        the store raises."""
        reply = await self._scripts.call(END_QUARANTINE, partition, **assigned._asdict())
        check_duty(reply, partition)
        left_ms = int(reply.left_ms)
        return (left_ms + 1) / 1000 if left_ms > 0 else None
