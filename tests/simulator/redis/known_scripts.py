"""The script cache of a simulated Redis.

The real process keeps every script it has compiled, because compiling takes longer than all calls of a run. Commands
are rewritten so that clients still see an empty cache after a restart.
"""

from collections.abc import Callable, Iterable, Sequence
from functools import cache
from hashlib import sha1
from typing import Any

import hiredis

from tests.simulator.redis.commands import read_commands

_NO_SCRIPT = b"0" * 40
"""A hash that no script has, so Valkey answers NOSCRIPT."""

Compiled = Callable[[Sequence[bytes]], Sequence[int]]
"""A function that returns 1 for each hash that the real process has compiled, and 0 for the others."""


@cache
def hash_of(source: bytes) -> bytes:
    return sha1(source, usedforsecurity=False).hexdigest().encode()


class KnownScripts:
    def __init__(self, compiled: Compiled) -> None:
        self.sources: dict[bytes, bytes] = {}
        """The sources of the known scripts, by hash."""
        self._compiled = compiled

    def forget(self) -> None:
        """Empty the cache, as a restart does."""
        self.sources = {}

    def learn(self, sources: Iterable[bytes]) -> None:
        self.sources |= {hash_of(source): source for source in sources}

    def translate(self, data: bytes) -> bytes:
        """Rewrite complete commands so that Valkey answers as if it had only the known scripts."""
        sent = read_commands(data)
        if sent.others.isdisjoint((b"EVAL", b"SCRIPT")) and all(map(self.sources.__contains__, sent.hashes)):
            return data
        commands = [*sent.parsed]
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
        elif command[:2] == (b"SCRIPT", b"EXISTS"):
            return (*command[:2], *(sha if sha in self.sources else _NO_SCRIPT for sha in command[2:]))
        return command
