"""The rows that the programs send, and their main loop: it reads a `Round` from each line, and prints its figure."""

import asyncio
import sys
from collections.abc import Awaitable, Callable, Iterator
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import cache
from time import perf_counter, process_time
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

from pydantic import BaseModel

KEEP_S = 60
RESULT_S = 60


class OrderModel(BaseModel):
    id: int
    customer: str
    price: float
    placed: datetime
    tags: list[str]
    note: str | None = None


@dataclass
class Order:
    id: int
    customer: str
    price: float
    placed: datetime
    tags: list[str]
    note: str | None = None


TYPES: dict[str, Any] = {"models": list[OrderModel], "dataclasses": list[Order], "objects": list[dict[str, Any]]}


@cache
def rows_of(shape: str, count: int) -> list[Any]:
    def row(number: int) -> Any:
        fields: dict[str, Any] = {"id": number, "customer": f"Customer {number}", "price": number / 7, "tags": ["new"]}
        placed = datetime(2026, 1, 1, tzinfo=UTC) + timedelta(hours=7 * number)
        if shape == "models":
            return OrderModel(**fields, placed=placed)
        if shape == "dataclasses":
            return Order(**fields, placed=placed.astimezone(ZoneInfo("Asia/Tokyo")))
        return {**fields, "placed": placed.isoformat(), "note": None}

    return list(map(row, range(count)))


class Round(NamedTuple):
    use: str
    shape: str
    size: int
    seconds: float

    @staticmethod
    def of(line: str) -> "Round":
        use, shape, size, seconds = line.split()
        return Round(use, shape, int(size), float(seconds))

    def check(self, result: object) -> None:
        """A call that only sends its rows returns their number."""
        expected = self.size if self.use in ("argument", "step", "set") else rows_of(self.shape, self.size)
        if result != expected:
            raise SystemExit(f"{self} has a wrong result")

    def timed(self) -> Iterator[None]:
        """Yields for each call. At the end, it prints the CPU milliseconds of this process for one call."""
        ends_at, began_s, calls = perf_counter() + self.seconds, process_time(), 0
        while not calls or perf_counter() < ends_at:
            yield
            calls += 1
        print(1000 * (process_time() - began_s) / calls, flush=True)


def serve(call: Callable[[str, str, int], object]) -> None:
    """`call` takes the use, the shape and the number of the rows."""
    for asked in map(Round.of, sys.stdin):
        asked.check(call(asked.use, asked.shape, asked.size))
        for _ in asked.timed():
            call(asked.use, asked.shape, asked.size)


async def serve_async(call: Callable[[str, str, int], Awaitable[object]]) -> None:
    while line := await asyncio.to_thread(sys.stdin.readline):
        asked = Round.of(line)
        asked.check(await call(asked.use, asked.shape, asked.size))
        for _ in asked.timed():
            await call(asked.use, asked.shape, asked.size)
