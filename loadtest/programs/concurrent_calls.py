"""Takes locks and uses the cache, with the client of any release. Each line of the input asks for one round."""

import asyncio
import sys
from collections.abc import Awaitable, Callable
from functools import partial
from importlib import import_module
from time import perf_counter

from simpul import AsyncSimpul

from loadtest.programs.lock_blocks import block_with, empty_block, handler

Call = Callable[[str], Awaitable[object]]
"""Gets the name of its lock or key."""
VALUE = "x" * 170
PAGE = "".join(f'<li><a href="/products/{number}">Product {number**3}</a></li>\n' for number in range(1000))[:50_000]


def check(found: object, stored: str) -> None:
    if found != stored:
        sys.exit("the cache did not return what was stored")


async def strong_get(sp: AsyncSimpul, names: list[str]) -> Call:
    for name in names:
        await sp.put(name, VALUE)

    async def get(name: str) -> None:
        check(await sp.get(name, strong=True), VALUE)

    return get


def django_get(url: str, names: list[str]) -> Call:
    """The call blocks the event loop, so it suits only one caller."""
    cache = import_module("simpul.django.cache").SimpulCache(url, {})
    cache.set_many(dict.fromkeys(names, PAGE))

    async def get(name: str) -> None:
        check(cache.get(name), PAGE)

    return get


async def prepare(sp: AsyncSimpul, url: str, operation: str, names: list[str]) -> Call:
    """Stores what an operation reads, and returns its call."""
    if operation == "get":
        return await strong_get(sp, names)
    if operation == "django":
        return django_get(url, names)
    lock = partial(sp.lock, wait=60)
    writes: dict[str, Call] = {
        "put": lambda name: sp.put(name, VALUE),
        "lock": lambda name: empty_block(lock(name)),
        "lock+put": lambda name: block_with(lock(name), partial(sp.put, name, VALUE)),
        "handler": lambda name: handler(lock(name)),
    }
    return writes[operation]


async def run_round(call: Call, names: list[str], seconds: float) -> tuple[int, float]:
    """Runs a caller for each name. Returns the number of calls, and the seconds that they took."""

    async def caller(name: str) -> int:
        calls = 0
        while not calls or perf_counter() - began < seconds:
            await call(name)
            calls += 1
        return calls

    began = perf_counter()
    counts = await asyncio.gather(*map(caller, names))
    return sum(counts), perf_counter() - began


def main(url: str) -> None:
    sp = AsyncSimpul(url)
    with asyncio.Runner() as runner:
        for line in sys.stdin:
            operation, callers, distinct_names, seconds = line.split()
            names = [f"caller:{number % int(distinct_names)}" for number in range(int(callers))]
            call = runner.run(prepare(sp, url, operation, names))
            print(*runner.run(run_round(call, names, float(seconds))), flush=True)


if __name__ == "__main__":
    main(sys.argv[1])
