"""Takes locks or puts values, with the client of any release. Each line of the input asks for one round."""

import asyncio
import sys
from importlib import import_module
from time import perf_counter

from simpul import AsyncSimpul

VALUE = "x" * 170


async def run_round(sp: AsyncSimpul, operation: str, callers: int, names: int, seconds: float) -> tuple[int, float]:
    """Returns the number of calls, and the seconds that they took."""

    async def caller(name: str) -> int:
        calls = 0
        while not calls or perf_counter() - began < seconds:
            if operation == "put":
                await sp.put(name, VALUE)
            else:
                async with sp.lock(name, wait=60):
                    if operation == "lock+put":
                        await sp.put(name, VALUE)
                    elif operation == "lock+sleep":
                        await asyncio.sleep(0.001)
            calls += 1
        return calls

    began = perf_counter()
    counts = await asyncio.gather(*(caller(f"caller:{number % names}") for number in range(callers)))
    return sum(counts), perf_counter() - began


def main(url: str, *options: str) -> None:
    if "--uncombined" in options:
        import_module("simpul.aio.combining").HEADER.clear()  # so the client asks for no offer
    sp = AsyncSimpul(url)
    with asyncio.Runner() as runner:
        for line in sys.stdin:
            operation, callers, names, seconds = line.split()
            print(*runner.run(run_round(sp, operation, int(callers), int(names), float(seconds))), flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
