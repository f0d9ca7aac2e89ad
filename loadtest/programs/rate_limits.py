"""A rate limit that is never reached, on Simpul and on `limits`. Each caller has its own key."""

from collections.abc import Awaitable, Callable
from importlib import import_module

from redis.asyncio import Redis
from simpul import AsyncSimpul

from loadtest.stage import BenchError, require_library

LIMIT = 1_000_000
WINDOW_S = 3600


def on_simpul(sp: AsyncSimpul) -> Callable[[int], Awaitable[None]]:
    async def hit(caller: int) -> None:
        if not await sp.rate_limit(f"rate:{caller}", limit=LIMIT, per=WINDOW_S):
            raise BenchError("Simpul refused a call below the rate limit")

    return hit


def on_limits(client: Redis) -> Callable[[int], Awaitable[None]]:
    """Uses its sliding window counter, on the connections of `client`. Raises Missing."""
    require_library("limits", "limits")
    limits = import_module("limits")
    pool = client.connection_pool
    url = "async+redis://{host}:{port}".format_map(pool.connection_kwargs)
    storage = limits.aio.storage.RedisStorage(url, implementation="redispy", connection_pool=pool)
    limiter = limits.aio.strategies.SlidingWindowCounterRateLimiter(storage)
    rate = limits.RateLimitItemPerSecond(LIMIT, WINDOW_S)

    async def hit(caller: int) -> None:
        if not await limiter.hit(rate, f"rate:{caller}"):
            raise BenchError("`limits` refused a call below the rate limit")

    return hit
