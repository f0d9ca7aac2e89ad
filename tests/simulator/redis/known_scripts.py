"""The scripts that a simulated Redis knows. Its process keeps every script that it ever compiled, for to compile them
takes longer than all calls of a run. What clients send is changed where that would show."""

from collections.abc import Callable, Iterable, Sequence
from hashlib import sha1
from typing import Any

import hiredis

from tests.simulator.redis.connection import read_commands

_NO_SCRIPT = b"0" * 40
"""Valkey answers NOSCRIPT."""

Compiled = Callable[[Sequence[bytes]], Sequence[int]]
"""Which of these hashes are those of scripts that the process has: 1 or 0 for each."""


def hash_of(source: bytes) -> bytes:
    return sha1(source, usedforsecurity=False).hexdigest().encode()


class KnownScripts:
    def __init__(self, compiled: Compiled) -> None:
        self.sources: dict[bytes, bytes] = {}
        """By their hashes."""
        self._compiled = compiled

    def forget(self) -> None:
        """As a server that restarts."""
        self.sources = {}

    def learn(self, sources: Iterable[bytes]) -> None:
        self.sources |= {hash_of(source): source for source in sources}

    def translate(self, data: bytes) -> bytes:
        """Whole commands, to which the process gives the answers of a server that knows these scripts only."""
        sent = read_commands(data)
        if sent.names.isdisjoint((b"EVAL", b"SCRIPT")) and all(map(self.sources.__contains__, sent.hashes)):
            return data
        commands = [tuple(command) for command in sent.commands]
        loads = {at: hash_of(command[2]) for at, command in enumerate(commands) if command[:2] == (b"SCRIPT", b"LOAD")}
        compiled = dict(zip(loads, self._compiled([*loads.values()]), strict=True)) if loads else {}
        is_changed = False
        for at, command in enumerate(commands):
            translated = self._translate(command, loads.get(at, b""), bool(compiled.get(at)))
            is_changed |= translated is not command
            commands[at] = translated
        return b"".join(map(hiredis.pack_command, commands)) if is_changed else data

    def _translate(self, command: Any, loaded: bytes, is_compiled: bool) -> Any:
        if loaded:
            self.sources[loaded] = command[2]
            return (b"ECHO", loaded) if is_compiled else command
        if command[0] == b"EVAL":
            self.learn([command[1]])
        elif command[0] == b"EVALSHA" and command[1] not in self.sources:
            return (b"EVALSHA", _NO_SCRIPT, *command[2:])
        return command
