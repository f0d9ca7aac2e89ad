"""Locks held through the client while a rival waits for each: until when each holder relied on its lock."""

import asyncio
import math
import threading
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import Literal

import redis
from simpul import AsyncSimpul, LockLost, Simpul
from simpul.common.clock import steady_s

from simpul_server.keys import Keys
from simpul_server.limits import CLOCK_DRIFT_MAX

LossSignal = Literal["cancel", "check", "event"]
LOSS_SIGNALS: tuple[LossSignal, ...] = ("cancel", "check", "event")
"""How a holder learns of the loss: async code is cancelled, blocking code calls `check()` or waits for `lost`."""
NEXT_TTL_S = 10.0
POLL_INTERVAL_S = 0.01
END_MOST_S = 60.0


@dataclass
class Trial:
    """A lock, and what became of it. Times are by `steady_s`."""

    lock: str
    loss_signal: LossSignal
    ttl_s: float
    believed_until: float = -math.inf
    """The last moment at which the holder counted on it, if there was one."""
    loss: LockLost | None = None
    granted_at: float = math.nan
    """When the lease of the next holder began."""

    @property
    def margin_s(self) -> float:
        """For how long nobody counted on it. Below 0 two did."""
        return self.granted_at - self.believed_until


async def hold_while(
    trials: Sequence[Trial], harm: Callable[[], None], *, through: Sequence[str], directly: Sequence[str], port: int
) -> None:
    """Hold all locks until `harm` returns, and let others have them.

    The holders reach the nodes `through` addresses that may be cut, the others `directly`. `port` is that of Redis.
    """
    over, begun = threading.Event(), threading.Semaphore(0)
    with ThreadPoolExecutor(len(trials) + 1) as threads, Simpul(through) as sp, redis.Redis(port=port) as server:
        async with AsyncSimpul(through) as for_tasks, AsyncSimpul(directly) as next_client:
            is_over = asyncio.Event()
            loop = asyncio.get_running_loop()
            holders = [
                asyncio.create_task(_hold_in_a_task(for_tasks, trial, begun, is_over))
                if trial.loss_signal == "cancel"
                else loop.run_in_executor(threads, _hold_in_a_thread, sp, trial, begun, over)
                for trial in trials
            ]
            await loop.run_in_executor(threads, lambda: [begun.acquire(timeout=END_MOST_S) for _ in trials])
            followers = [asyncio.create_task(_follow(next_client, trial, server)) for trial in trials]
            try:
                await loop.run_in_executor(threads, harm)
            finally:
                over.set()
                is_over.set()
            async with asyncio.timeout(END_MOST_S):
                await asyncio.gather(*holders, *followers)


async def _hold_in_a_task(sp: AsyncSimpul, trial: Trial, begun: threading.Semaphore, over: asyncio.Event) -> None:
    try:
        async with sp.lock(trial.lock, ttl=trial.ttl_s):
            begun.release()
            try:
                await over.wait()
            finally:
                trial.believed_until = steady_s()
    except LockLost as loss:
        trial.loss = loss


def _hold_in_a_thread(sp: Simpul, trial: Trial, begun: threading.Semaphore, over: threading.Event) -> None:
    try:
        with sp.lock(trial.lock, ttl=trial.ttl_s) as held:
            begun.release()
            while not over.is_set():
                if trial.loss_signal == "event":
                    is_lost = held.lost.wait(POLL_INTERVAL_S)
                    trial.believed_until = steady_s()
                    if is_lost:
                        break
                else:
                    now = steady_s()
                    held.check()
                    trial.believed_until = now
                    over.wait(POLL_INTERVAL_S)
    except LockLost as loss:
        trial.loss = loss


async def _follow(sp: AsyncSimpul, trial: Trial, server: redis.Redis) -> None:
    held = await sp.lock(trial.lock, ttl=NEXT_TTL_S, wait=END_MOST_S).acquire()
    held._stop_renewal()  # A renewal would begin the lease anew.
    key = Keys("simpul").partition_of(trial.lock.encode()).lock + trial.lock.encode()
    left_ms = await asyncio.to_thread(server.pttl, key)
    now = steady_s()
    assert left_ms > 0, f"{trial.lock}: Redis does not know its next holder"
    kept_ms = math.ceil(NEXT_TTL_S * 1000 * (1 + CLOCK_DRIFT_MAX) / (1 - CLOCK_DRIFT_MAX))
    trial.granted_at = now - (kept_ms - left_ms) / 1000
    await held.release()
