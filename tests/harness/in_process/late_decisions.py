"""Proposals that commit at once, or only after their proposer has timed out."""

import asyncio
from typing import Any

from simpul_server.decisions.replicated import commands
from simpul_server.decisions.replicated.commands import Command, Request
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.error_registry import DecisionUnknown


class LateDecisions:
    """While `is_late`, a proposer gets no response, and `decide_late` commits the command."""

    def __init__(self, machine: DecisionMachine) -> None:
        self._machine = machine
        self._proposed = 0
        self._index = 1
        self.is_late = False
        self.late: list[bytes] = []
        self.has_given_up = asyncio.Event()

    async def propose(self, command: Command, **_: Any) -> None:
        self._proposed += 1
        data = commands.encode(Request(f"id-{self._proposed}", command))
        if self.is_late:
            self.late.append(data)
            self.has_given_up.set()
            raise DecisionUnknown(reason="no answer")
        self._decide(data)

    async def confirm_read(self, *_: Any) -> None:
        return

    def decide_late(self) -> None:
        while self.late:
            self._decide(self.late.pop(0))

    def _decide(self, data: bytes) -> None:
        self._index += 1
        self._machine.apply(self._index, data)
