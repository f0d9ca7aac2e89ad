"""One caller of a rate limit, with the client of any release. Each line of the input asks for one round."""

import asyncio
import sys
from time import perf_counter

from simpul import AsyncSimpul, RateVerdict, Simpul

LIMIT = 1_000_000
WINDOW_S = 3600


def check(last: RateVerdict, calls: int) -> None:
    if last.remaining != LIMIT - calls:
        sys.exit(f"Simpul has counted {LIMIT - last.remaining} of {calls} calls")


def blocking_round(sp: Simpul, key: str, calls: int) -> None:
    for _ in range(calls):
        verdict = sp.rate_limit(key, limit=LIMIT, per=WINDOW_S)
    check(verdict, calls)


async def async_round(sp: AsyncSimpul, key: str, calls: int) -> None:
    for _ in range(calls):
        verdict = await sp.rate_limit(key, limit=LIMIT, per=WINDOW_S)
    check(verdict, calls)


def main(kind: str) -> None:
    """Reads lines of "KEY CALLS", and prints the seconds that the calls took."""
    sp = AsyncSimpul() if kind == "async" else Simpul()
    with asyncio.Runner() as runner:
        for line in sys.stdin:
            key, calls = line.split()
            began = perf_counter()
            if isinstance(sp, AsyncSimpul):
                runner.run(async_round(sp, key, int(calls)))
            else:
                blocking_round(sp, key, int(calls))
            print(perf_counter() - began, flush=True)


if __name__ == "__main__":
    main(sys.argv[1])
