"""Concurrent locks of a released client. That of 0.12.0 combines acquires after an offer, which later nodes refuse.

Run as a script with the release on its path, this reads a line for each round, and prints the counts so far.
"""

import asyncio
import json
import os
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from importlib import import_module

from simpul import AsyncSimpul

LOCKS = 8


class ReleasedLocks:
    """Controls the process, which has one client for each list of addresses."""

    def __init__(self, process: subprocess.Popen) -> None:
        self._process = process

    def hold_several(self, urls: list[str]) -> Counter[str]:
        """Returns how many combined requests this client has `sent`, and how many of them nodes have `granted`."""
        print(*urls, file=self._process.stdin, flush=True)
        line = self._process.stdout.readline()
        assert line, "a call of the released client has failed"
        return Counter(json.loads(line))


@contextmanager
def released_locks(python_path: str) -> Iterator[ReleasedLocks]:
    command, env = [sys.executable, "-P", __file__], {**os.environ, "PYTHONPATH": python_path}
    with subprocess.Popen(command, env=env, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        try:
            yield ReleasedLocks(process)
        finally:
            process.kill()


class _Client(AsyncSimpul):
    def __init__(self, urls: list[str]) -> None:
        super().__init__(urls, timeout=60)
        self.counts: Counter[str] = Counter()

    async def _send(self, call, *arguments, **named):
        is_combined = call.body.startswith(b'{"calls"')
        self.counts["sent"] += is_combined
        reply = await super()._send(call, *arguments, **named)
        self.counts["granted"] += is_combined and b'"token"' in reply.body
        return reply

    async def hold(self, number: int) -> None:
        """Fails if an earlier round has left the lock held."""
        async with self.lock(f"released {number}", ttl=60, wait=10):
            pass


async def _serve_rounds() -> None:
    with suppress(ModuleNotFoundError):  # only 0.12.0 has it
        import_module("simpul.aio.combining").PAUSE_S = 0.0  # so that it takes every offer, also after a refusal
    clients: dict[str, _Client] = {}
    while line := await asyncio.to_thread(sys.stdin.readline):
        if line not in clients:
            clients[line] = _Client(line.split())
        await asyncio.gather(*map(clients[line].hold, range(LOCKS)))
        print(json.dumps(clients[line].counts), flush=True)


if __name__ == "__main__":
    asyncio.run(_serve_rounds())
