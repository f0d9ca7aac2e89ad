"""Keeps the calls for one lock in order while the first of them is in a group, and may have to be sent again."""

from __future__ import annotations

import asyncio
from collections.abc import Iterable

import msgspec


class _Gate(msgspec.Struct):
    opened: asyncio.Future[None]
    calls: int = 1
    """The call in the group, and those behind it. An open gate stays until all have passed, so none is overtaken."""


class LockOrder:
    def __init__(self) -> None:
        self.gates: dict[str, _Gate] = {}
        """By the name of the lock."""
        self._loop = asyncio.get_running_loop()

    def block(self, name: str) -> None:
        """Makes later calls for this name wait. It must have no gate yet."""
        self.gates[name] = _Gate(self._loop.create_future())

    def unblock(self, name: str) -> None:
        """The later calls continue in another iteration, so the caller can still send a request before them."""
        if not self._loop.is_closed():  # the tasks of a loop that was only closed end when they are collected
            self.gates[name].opened.set_result(None)
        self._leave(name)

    async def wait(self, names: Iterable[str], timeout_s: float) -> None:
        """Waits until the earlier calls for these names are sent, or until the timeout. One name must have a gate."""
        gates = {name: self.gates[name] for name in names if name in self.gates}
        for gate in gates.values():
            gate.calls += 1
        try:
            await asyncio.wait([gate.opened for gate in gates.values()], timeout=timeout_s)
        finally:
            for name in gates:
                self._leave(name)

    def _leave(self, name: str) -> None:
        gate = self.gates[name]
        gate.calls -= 1
        if not gate.calls:
            del self.gates[name]
