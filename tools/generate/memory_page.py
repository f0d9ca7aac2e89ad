"""The tables of docs/reference/memory.md, from the memory classes that the operations declare."""

import math
from collections.abc import Iterator

from simpul_server.api import memory_classes
from simpul_server.api.memory_classes import ERROR_BYTES_MAX, OPTIONAL_BYTES_MAX, POINTS_ABOVE_LIMIT, Level, MemoryClass
from simpul_server.api.response_guarantees import DECIDED
from simpul_server.catalog import OPERATIONS
from simpul_server.settings.definitions import SETTINGS
from tools.generate.page_parts import table, with_parts

_LIMIT = next(int(setting.default) for setting in SETTINGS if setting.env == "SIMPUL_STORE_MEMORY_PERCENT")
_PERCENTS = {level: _LIMIT + points for level, points in POINTS_ABOVE_LIMIT.items()}


def memory_page() -> str:
    percents = {level.name.lower(): percent for level, percent in _PERCENTS.items()}
    classes = (
        (memory.name, memory.behaviour.format(**percents), "; ".join(_requests_of(memory)))
        for memory in memory_classes.ALL
    )
    optional = [(f"below {_LIMIT} %", *_sizes(Level.NORMAL))]
    optional += ((f"from {percent} %", *_sizes(level)) for level, percent in _PERCENTS.items())
    parts = {
        "classes": table(("class", "when memory is short", "requests"), classes),
        "optional data": table(("memory use", "result, traceback, progress, journal", "`error` of a nack"), optional),
    }
    return with_parts("docs/reference/memory.md", parts)


def _requests_of(memory: MemoryClass) -> Iterator[str]:
    has_decisions = False
    for operation in OPERATIONS:
        link = f"[`{operation.path}`](api.md#post-{operation.path.replace('/', '')})"
        if operation.memory.name == memory.name:
            if operation.guarantee is DECIDED:
                has_decisions = True
            else:
                yield link
        if (case := operation.memory.special_case) and case.memory is memory:
            yield f"{link} ({case.condition})"
    if has_decisions:
        yield "the decisions of the cluster; every GET"


def _sizes(level: Level) -> tuple[str, str]:
    optional, error = OPTIONAL_BYTES_MAX[level], ERROR_BYTES_MAX.get(level)
    return (
        "kept" if optional == math.inf else f"kept up to {optional:,} bytes",
        "kept" if error is None else f"cut to {error} bytes",
    )
