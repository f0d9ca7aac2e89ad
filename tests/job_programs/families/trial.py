"""Runs the families of a scenario. Each of these faults strikes while the proxy holds a step in its effect."""

import asyncio
import signal

from tests.harness.support import eventually
from tests.job_programs.families import rules
from tests.job_programs.families.driver import Operator
from tests.job_programs.families.scenario import TTL_S
from tests.job_programs.history import Event
from tests.job_programs.model import Violation
from tests.job_programs.scenario import Fault
from tests.job_programs.trial import HANG_S, Trial

_LINGER_S = 1.0


class FamilyTrial(Trial):
    driver_class = Operator
    _driver: Operator

    def violations(self) -> list[Violation]:
        return rules.check(self._scenario, self._history)

    async def _linger(self, _fault: Fault, _port: int, _run: Event) -> None:
        """Gives a cleanup the time to begin too early."""
        await asyncio.sleep(_LINGER_S)

    async def _expire(self, fault: Fault, _port: int, run: Event) -> None:
        self._record(fault, run, target=fault.target)
        await asyncio.sleep(TTL_S)

    async def _command(self, fault: Fault, _port: int, run: Event) -> None:
        assert fault.target
        async with self._proxy.exclusive:
            if target := self._driver.find(fault.target):
                self._record(fault, run, target=fault.target)
                self._driver.send(fault.kind, target)

    _cancel = _purge = _kick = _command

    async def _deploy(self, fault: Fault, _port: int, run: Event) -> None:
        """Wakes all waiting jobs on workers whose code does not fit them, and rolls that back."""
        self._record(fault, run, version=fault.target)
        await self._replace_workers(fault.target)
        for topic in self._driver.topics:
            self._servers.node.ok("/queue/kick", topic=topic.name)
        await asyncio.sleep(_LINGER_S)
        self._history.add("fault", name="rollback")
        await self._replace_workers(None)

    async def _replace_workers(self, version: str | None) -> None:
        self._version = version
        for port in self._workers.keys() - self._retired:
            await self._end_worker(port, signal.SIGTERM)
        ports = self._workers.keys() - self._retired
        await eventually(lambda: all(self._history.find("polling", worker=port) for port in ports), "workers", HANG_S)
