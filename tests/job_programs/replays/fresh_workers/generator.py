"""Makes the program of a seed. It leaves out what the manual calls ambiguous or repeatable:

* Messages are sent only outside of steps, because a step that is interrupted sends them again.
* Only a `send` is followed by a crash, because a retry publishes and enqueues again.
* Concurrent branches have no failures, locks, messages or shared signals, because timing would decide their effects.
"""

from collections.abc import Callable
from itertools import count
from random import Random
from typing import get_args

from tests.job_programs.replays import program
from tests.job_programs.replays.fresh_workers.examples import ITEMS
from tests.job_programs.replays.fresh_workers.model import PYTHON_LIBRARIES, TYPESCRIPT_LIBRARIES
from tests.job_programs.replays.program import SOLD_OUT, Operation

_CONCURRENT: dict[str, float] = {
    "step": 3,
    "limited": 1,
    "sleep": 2,
    "wait": 2,
    "children": 2,
    "cleanup": 2,
    "helpers": 2,
}
"""The kinds of operations, with their weights."""
_SEQUENTIAL = _CONCURRENT | {"catch": 2, "rescue": 2, "sale": 1.5, "pivot": 0.5, "decimal": 0.1, "gather": 1}
_OUTSIDE_OF_STEPS = _SEQUENTIAL | {"helpers": 5, "gather": 2, "message": 5}
_GROUPS = ("helpers", "catch", "gather")
_DEPTH_MAX = 2


def generate(seed: int, kind: str) -> list[Operation]:
    return _Generator(seed, kind).program()


class _Generator:
    def __init__(self, seed: int, kind: str) -> None:
        self._random, self._numbers = Random(seed), count()
        self._libraries = list(TYPESCRIPT_LIBRARIES if kind == "typescript" else PYTHON_LIBRARIES)
        self._unsupported = {"async": (), "blocking": ("gather",), "typescript": ("decimal",)}[kind]

    def program(self) -> list[Operation]:
        body = self._sequence(_OUTSIDE_OF_STEPS, 0, self._random.randint(2, 4))
        return [*body, program.report(), *([program.reject()] if self._chance(0.5) else [])]

    def _chance(self, probability: float) -> bool:
        return self._random.random() < probability

    def _sequence(self, weights: dict[str, float], depth: int, length: int) -> list[Operation]:
        excluded = (*self._unsupported, *(_GROUPS if depth == _DEPTH_MAX else ()))
        kinds = [kind for kind in weights if kind not in excluded]
        chosen = self._random.choices(kinds, [weights[kind] for kind in kinds], k=length)
        return [operation for kind in chosen for operation in self._operations(kind, weights, depth)]

    def _operations(self, kind: str, weights: dict[str, float], depth: int) -> list[Operation]:
        random, name = self._random, f"{kind} {next(self._numbers)}"
        is_concurrent = weights is _CONCURRENT
        match kind:
            case "helpers":
                return self._helpers(name, _CONCURRENT if is_concurrent else _SEQUENTIAL, depth)
            case "gather":
                return [program.gather(*([helper] for helper in self._helpers(name, _CONCURRENT, depth)))]
            case "catch":
                body = [*self._sequence(weights, depth + 1, 1), program.step(f"{name} last", random.randint(0, 1))]
                return [program.catch(name, body, self._sequence(weights, depth + 1, random.randint(0, 1)))]
            case "message":
                sending = program.message(random.choice(get_args(program.Sending)), random.choice(["hello", name]))
                has_crash = sending["how"] == "send" and self._chance(0.5)
                return [program.step(f"{name} first"), sending, program.crash(name)] if has_crash else [sending]
        return [self._call(kind, name, is_concurrent=is_concurrent)]

    def _helpers(self, name: str, weights: dict[str, float], depth: int) -> list[Operation]:
        body = self._sequence(weights, depth + 1, self._random.randint(1, 2))
        return [program.helper(f"{name} for {customer}", body) for customer in ("ada", "bob")]

    def _call(self, kind: str, name: str, *, is_concurrent: bool) -> Operation:
        random = self._random
        makers: dict[str, Callable[[], Operation]] = {
            "step": lambda: program.step(name, 0 if is_concurrent else random.choice([0, 0, 1])),
            "limited": lambda: program.limited(name, "p-limit" if self._chance(0.5) else "p-queue"),
            "sleep": lambda: program.sleep(name),
            "wait": lambda: self._wait(name, is_concurrent=is_concurrent),
            "children": lambda: self._children(name, is_concurrent=is_concurrent),
            "cleanup": lambda: program.cleanup(name, has_path=self._chance(0.5)),
            "rescue": lambda: program.rescue(name, random.choice(self._libraries), is_nested=self._chance(0.3)),
            "sale": lambda: program.sale(name, random.choice(get_args(program.SaleShape))),
            "pivot": lambda: program.pivot(name),
            "decimal": lambda: program.decimal(name),
        }
        return makers[kind]()

    def _wait(self, name: str, *, is_concurrent: bool) -> Operation:
        if not is_concurrent and self._chance(0.15):
            return program.wait(name, "shared", is_early=self._chance(0.5))
        if self._chance(0.25):
            return program.wait(name, "missing")
        return program.wait(name, "named" if self._chance(0.5) else "path", is_early=self._chance(0.5))

    def _children(self, name: str, *, is_concurrent: bool) -> Operation:
        items = self._random.sample(ITEMS, self._random.randint(1, 4))
        order = self._random.choice(get_args(program.ChildOrder))
        is_topic_full = not is_concurrent and self._chance(0.25)
        if order != "set" and self._chance(0.3):
            items.append(items[0])
        if not is_topic_full and self._chance(0.3):
            items.append(SOLD_OUT)
        return program.children(name, items, order, reuses_list=self._chance(0.3), is_topic_full=is_topic_full)
