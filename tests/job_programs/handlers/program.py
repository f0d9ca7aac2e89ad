"""A program is a list of operations, as JSON."""

from itertools import count
from random import Random
from typing import Any

Operation = dict[str, Any]


def step(name: str, failures: int = 0) -> Operation:
    """Its first executions raise `Declined`, which names the step."""
    return {"op": "step", "name": name, "failures": failures}


def sleep(name: str) -> Operation:
    """Suspends the job briefly."""
    return {"op": "sleep", "name": name}


def crash(name: str) -> Operation:
    """Fails the job's attempt once, outside of a step. No handler catches it."""
    return {"op": "crash", "name": name}


def catch(name: str, body: list[Operation], handler: list[Operation], *, rethrows: bool = False) -> Operation:
    """The step "NAME passed" follows the body. After `Declined`, the step "NAME reacted" and the handler do."""
    return {"op": "catch", "name": name, "body": body, "handler": handler, "rethrows": rethrows}


def finalize(name: str, body: list[Operation]) -> Operation:
    """The step "NAME reacted" stands in a `finally` around the body."""
    return {"op": "finalize", "name": name, "body": body}


def timeout(name: str, handler: list[Operation]) -> Operation:
    """Like `catch`, for a plain timer around the step NAME. Only its first execution is slow."""
    return {"op": "timeout", "name": name, "handler": handler}


def gather(*branches: list[Operation]) -> Operation:
    return {"op": "gather", "branches": branches}


def generate(seed: int, *, is_blocking: bool) -> list[Operation]:
    random, numbers = Random(seed), count()
    groups = ["catch", "catch", "catch", "finalize", *([] if is_blocking else ["timeout", "gather"])]

    def sequence(depth: int, least: int = 1) -> list[Operation]:
        return [operation(depth) for _ in range(random.randint(least, 2))]

    def operation(depth: int) -> Operation:
        is_group = random.random() < (0.9, 0.4, 0.2, 0)[depth]
        kind = random.choice(groups if is_group else ["step", "step", "step", "step", "sleep", "crash"])
        name = f"{kind} {next(numbers)}"
        match kind:
            case "catch":
                return catch(name, sequence(depth + 1), sequence(depth + 1, 0), rethrows=random.random() < 0.15)
            case "finalize":
                return finalize(name, sequence(depth + 1))
            case "timeout":
                return timeout(name, sequence(depth + 1, 0))
            case "gather":
                return gather(sequence(depth + 1), sequence(depth + 1))
            case "step":
                return step(name, random.choice([0, 0, 1, 1, 2]))
        return sleep(name) if kind == "sleep" else crash(name)

    return [*sequence(0), random.choice([sleep, crash])("replay"), step("end")]
