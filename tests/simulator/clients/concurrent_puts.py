"""Programs whose tasks put values at the same time, so that the client library combines their puts.

Two programs write and read the same keys. Some responses to combined requests are lost after a delay, during which the
other program can read or overwrite what the request has stored.
"""

import asyncio
from itertools import count
from typing import Any

from simpul import SimpulError
from simpul.transport.call import Call
from simpul.transport.response_errors import ConnectionFailed

from tests.chaos.run_context import RunContext
from tests.harness.clients.counting_client import is_combined
from tests.simulator.clients.programs import Program
from tests.simulator.patches import replace

KEYS = tuple(f"combined-{number}" for number in range(6))
PUTS_MIN, PUTS_MAX = 3, 7
"""The puts that begin together. The first one is sent alone."""
CANCELLED_SHARE = 0.05
LOST_AFTER_S_MAX = 0.15


class _Writer(Program):
    """A program that loses some responses to its combined requests."""

    def __init__(self, context: RunContext, name: str, local_cache: int) -> None:
        super().__init__(context, name, local_cache)
        self._send = replace(self.sp._loop_state().connections, "send", self._send_unreliably)
        self._has_copies = local_cache > 0
        self._values = (f"{name}-{number}" for number in count())

    async def _send_unreliably(self, url: str, call: Call, *arguments: Any) -> Any:
        response = await self._send(url, call, *arguments)
        if is_combined(call) and self.rng.random() < self.context.answers_lost:
            await asyncio.sleep(self.rng.uniform(0, LOST_AFTER_S_MAX))
            raise ConnectionFailed(ConnectionResetError(), was_reused=False, was_sent=True)
        return response

    async def put_concurrently(self) -> None:
        """Put several values, of which some have the same key and a few are cancelled."""
        keys = self.rng.choices(KEYS, k=self.rng.randint(PUTS_MIN, PUTS_MAX))
        tasks = [asyncio.ensure_future(self._put(key)) for key in keys]
        for task in tasks:
            if self.rng.random() < CANCELLED_SHARE:
                delay_s = self.rng.choice((0.0, self.rng.uniform(0, LOST_AFTER_S_MAX)))
                asyncio.get_running_loop().call_later(delay_s, task.cancel)
        await asyncio.wait(tasks)
        for task in tasks:
            if not task.cancelled():
                task.result()

    async def _put(self, key: str) -> None:
        value, began_ms = next(self._values), self.context.recorder.now_ms()
        try:
            version = await self.sp.put(key, value)
        except SimpulError as error:
            outcome = "unknown" if error.retry == "same-id" else "refused"
            self.record("put", key, began_ms, outcome, error.code, value=value)
        except asyncio.CancelledError:
            self.record("put", key, began_ms, "unknown", "cancelled", value=value)
            raise
        else:
            self.record("put", key, began_ms, value=value, version=version)

    async def read_all(self, *, strong: bool) -> None:
        await asyncio.gather(*(self._read(key, strong=strong) for key in KEYS))

    async def _read(self, key: str, *, strong: bool) -> None:
        began_ms = self.context.recorder.now_ms()
        try:
            entry = await self.sp.entry(key, strong=strong)
        except SimpulError as error:
            self.record("get", key, began_ms, "unknown", error.code)
            return
        # Without a local cache, a local read may miss the client's own write.
        promise: dict[str, Any] = {"consistency": "strong"} if strong else {"sees_own_writes": self._has_copies}
        self.record("get", key, began_ms, **promise, **(entry._asdict() if entry else {}))


async def _write_and_read(writer: _Writer) -> None:
    context, rng = writer.context, writer.rng
    while context.running:
        await writer.put_concurrently()
        await writer.read_all(strong=rng.random() < 0.5)
        await context.pause(rng, 0.005, 0.02)
    await writer.read_all(strong=True)
    await writer.sp.close()


async def _puts_concurrently(context: RunContext, name: str) -> None:
    await _write_and_read(_Writer(context, name, local_cache=0))


async def _puts_concurrently_with_a_local_cache(context: RunContext, name: str) -> None:
    await _write_and_read(_Writer(context, name, local_cache=len(KEYS)))


CONCURRENT_PUTS = _puts_concurrently, _puts_concurrently_with_a_local_cache
