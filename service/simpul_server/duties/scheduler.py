"""Runs the background tasks (duties) of the partitions that this node owns, each when it is due, until a partition is
reassigned."""

import asyncio
import heapq
import logging
from collections.abc import Sequence
from itertools import count
from typing import NamedTuple, Protocol

from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.error_registry import DutyStale
from simpul_server.errors import SimpulError
from simpul_server.keys import Keys, Partition
from simpul_server.runtime import background
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.store.scripts.script_reply import Reply

log = logging.getLogger("simpul.duties")

RETRY_S = 0.5
"""Delay before retrying a duty that Redis refused."""
CONCURRENT_MAX = 8
"""Maximum number of concurrent duties; the others wait for the next batch. A node that was just assigned its partitions
has hundreds of duties, and must serve client requests in between."""


class DutyAssignment(NamedTuple):
    """The assignment under which a node runs a duty. It is sent with every call. Redis refuses it after it has seen a
    newer one."""

    assignment: int
    node: str


class Duty(Protocol):
    async def work(self, partition: Partition, assigned: DutyAssignment) -> float | None:
        """Do a limited amount of work. Returns the seconds until the next call, or None if there is nothing to do until
        something changes.

        Raises DutyStale if another node now owns the partition, or what the store raises.
        """


def check_duty(reply: Reply, partition: Partition) -> None:
    """Check the reply to the script of a duty. Raises DutyStale."""
    if reply.code == "duty_stale":
        raise DutyStale(partition=partition.number, duty=reply.duty)


class DutyScheduler(background.Daemon, work="duties"):
    """Duties of one node. Call `wake_all` whenever there may be work earlier than expected."""

    def __init__(self, me: str, machine: DecisionMachine, keys: Keys, duties: Sequence[Duty]) -> None:
        self._me = me
        self._machine = machine
        self._keys = keys
        self._duties = tuple(duties)
        self._due: list[tuple[float, int, Duty, Partition]] = []
        self._next: dict[tuple[Duty, Partition], int] = {}
        """For each duty, the number of its valid entry in `_due`. Older entries are ignored, so a duty that is moved
        forward is not done twice."""
        self._numbers = count()
        self._known: tuple[int, int, int] = (0, 0, 0)
        self._woken = asyncio.Event()
        self._working = asyncio.Lock()
        """Keeps `catch_up` and the background work apart. A duty that runs twice at once is refused, and pauses."""
        self._failures = FailureLog("running the duties of partitions")

    def start(self) -> None:
        self._machine.on_change(self._follow)
        super().start()
        self._follow()

    @property
    def assigned(self) -> DutyAssignment:
        return DutyAssignment(self._machine.state.assignment, self._me)

    def wake_all(self) -> None:
        """Schedule every duty of every owned partition immediately."""
        self._due = []
        self._next.clear()
        now = asyncio.get_running_loop().time()
        for partition in self._own():
            for duty in self._duties:
                self._schedule(now, duty, partition)
        self._woken.set()

    def wake_partitions(self, prefix: bytes, duty: Duty | None = None) -> None:
        """Schedule this duty, or all duties, immediately in the owned partitions whose keys begin with `prefix`."""
        for partition in self._own():
            if partition.fence.startswith(prefix):
                for selected in self._duties if duty is None else (duty,):
                    self._schedule(asyncio.get_running_loop().time(), selected, partition)
                self._woken.set()

    async def catch_up(self, within_s: float) -> bool:
        """Run the duties of every owned partition until none is due. Returns False if some are due after `within_s`."""
        loop = asyncio.get_running_loop()
        ends_at = loop.time() + within_s
        worked: set[Duty] = set()
        async with self._working:
            due = {partition: set(self._duties) for partition in self._own()}
            while due and loop.time() < ends_at:
                selected = due.pop(partition := next(iter(due)))
                duties = [duty for duty in self._duties if duty in selected]
                delays = await asyncio.gather(*(self._run_duty(duty, partition) for duty in duties))
                if busy := {duty for duty, delay_s in zip(duties, delays, strict=True) if delay_s == 0}:
                    due[partition] = set(self._duties)
                    worked |= busy
                if not due and worked:  # a duty may have made work for itself in another partition
                    due, worked = dict.fromkeys(self._own(), worked), set()
        return not due

    def _own(self) -> list[Partition]:
        owners = self._machine.state.owners
        return [self._keys.partitions[number] for number, owner in enumerate(owners) if owner == self._me]

    def _follow(self) -> None:
        """Run all duties if the assignment, the generation or the setting `lock_history` has changed, because there may
        be other work."""
        state = self._machine.state
        now = state.assignment, state.generation, state.setting("lock_history")
        if now != self._known:
            self._known = now
            self.wake_all()

    def _schedule(self, due_at: float, duty: Duty, partition: Partition) -> None:
        number = self._next[duty, partition] = next(self._numbers)
        heapq.heappush(self._due, (due_at, number, duty, partition))

    async def _run(self) -> None:
        loop = asyncio.get_running_loop()
        while True:
            self._woken.clear()
            ready: list[tuple[Duty, Partition]] = []
            while self._due and self._due[0][0] <= loop.time() and len(ready) < CONCURRENT_MAX:
                _, number, duty, partition = heapq.heappop(self._due)
                if self._next.get((duty, partition)) == number:
                    ready.append((duty, partition))
            if ready:
                async with self._working:
                    await asyncio.gather(*(self._run_duty(duty, partition) for duty, partition in ready))
                continue
            pause_s = self._due[0][0] - loop.time() if self._due else None
            try:
                async with asyncio.timeout(pause_s):
                    await self._woken.wait()
            except TimeoutError:
                continue

    async def _run_duty(self, duty: Duty, partition: Partition) -> float | None:
        """Run a duty, and schedule its next call. Returns the seconds until then, or None if there is none."""
        assigned, known, number = self.assigned, self._known, self._next.get((duty, partition))
        part = f"{type(duty).__name__} in partition {partition.number}"
        try:
            delay_s = await duty.work(partition, assigned)
        except DutyStale as error:
            log.debug("%s", error.detail)
            return None
        except SimpulError as error:
            self._failures.failed(error, part)
            delay_s = RETRY_S
        else:
            self._failures.succeeded(part)
        is_rescheduled = self._next.get((duty, partition)) != number
        if delay_s is not None and known == self._known and not is_rescheduled:
            self._schedule(asyncio.get_running_loop().time() + delay_s, duty, partition)
        return delay_s
