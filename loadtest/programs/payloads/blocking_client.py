"""Rows through the blocking client, with annotations."""

import sys
from collections.abc import Callable
from itertools import count
from typing import Any

from simpul import Simpul, current_job

from loadtest.programs.payloads.rounds import KEEP_S, RESULT_S, TYPES, rows_of, serve

client = Simpul(sys.argv[1])
new_keys = count(1)


def calls_for(shape: str, rows_type: Any) -> dict[str, Callable[[int], object]]:
    def load(size: int) -> rows_type:
        return rows_of(shape, size)

    @client.task("blocking", name=f"argument of {shape}", keep=KEEP_S)
    def argument(rows: rows_type) -> int:
        return len(rows)

    @client.task("blocking", name=f"step of {shape}", keep=KEEP_S)
    def step(size: int) -> int:
        return len(current_job().step("load", load, size))

    @client.cached(f"blocking:{shape}:{{size}}:{{key}}", ttl=KEEP_S)
    def cached(size: int, key: int) -> rows_type:
        return rows_of(shape, size)

    result = client.task("blocking", name=f"result of {shape}", keep=KEEP_S)(load)
    return {
        "argument": lambda size: argument.enqueue(rows_of(shape, size)).result(RESULT_S),
        "step": lambda size: step.enqueue(size).result(RESULT_S),
        "result": lambda size: result.enqueue(size).result(RESULT_S),
        "miss": lambda size: cached(size, next(new_keys)),
        "hit": lambda size: cached(size, 0),
    }


if __name__ == "__main__":
    calls = {shape: calls_for(shape, rows_type) for shape, rows_type in TYPES.items()}
    with client, client.running_workers():
        serve(lambda use, shape, size: calls[shape][use](size))
