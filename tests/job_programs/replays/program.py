"""A program is a list of operations, as JSON.

The *path* of an operation is its name after those of the helpers around it, as in "bill ada/charge". The ledger has
paths, but the client gets only names. Most operations give a value, and `report` writes those values to the ledger.
"""

from itertools import count
from random import Random
from typing import Any, Literal

Operation = dict[str, Any]
ChildOrder = Literal["list", "set", "rotated"]
SaleShape = Literal["two steps", "one step", "lock in step", "nested steps", "after a sleep"]
Sending = Literal["enqueue", "publish", "publish many", "send"]
SOLD_OUT = "sold out"
"""The child of this item fails."""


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


def helper(name: str, body: list[Operation]) -> Operation:
    """A step whose function runs the body, and returns its values. Several helpers may have the same body."""
    return {"op": "helper", "name": name, "body": body}


def limited(name: str, limiter: Literal["p-limit", "p-queue"]) -> Operation:
    """A step that is called inside a limiter of the whole run. Python takes a semaphore for both."""
    return {"op": "limited", "name": name, "limiter": limiter}


def pivot(name: str) -> Operation:
    return {"op": "pivot", "name": name}


def decimal(name: str) -> Operation:
    """A Python step that returns a Decimal, and has no annotation."""
    return {"op": "decimal", "name": name}


def wait(name: str, signal: Literal["path", "shared", "named", "missing"], *, is_early: bool = False) -> Operation:
    """Waits for the signal of its path, or with "shared" for that of its name. The trial sends it before the job begins
    if it `is_early`. "named" and "missing" call `wait_for_any` with the name, and "missing" times out.
    """
    return {"op": "wait", "name": name, "signal": signal, "is_early": is_early}


def children(
    name: str, items: list[str], order: ChildOrder, *, reuses_list: bool = False, is_topic_full: bool = False
) -> Operation:
    """Asks a child for the price of each item, and then writes the pairs in the step "NAME paired".

    The order of a set depends on the process, and "rotated" moves on in each run. With `reuses_list`, all calls get the
    same list, which is changed after each. A full topic has room for two children at a time.
    """
    options = {"order": order, "reuses_list": reuses_list, "is_topic_full": is_topic_full}
    return {"op": "children", "name": name, "items": items, **options}


def cleanup(name: str, *, has_path: bool = True) -> Operation:
    """Its argument is its path. Otherwise it is its name, so that several helpers store identical calls."""
    return {"op": "cleanup", "name": name, "has_path": has_path}


def sale(name: str, shape: SaleShape) -> Operation:
    """Reads a stock and writes it under a lock. The write's effect says whether the same hold has covered the read."""
    return {"op": "sale", "name": name, "shape": shape}


def message(how: Sending, text: str) -> Operation:
    """Sends a text outside of steps, twice with "publish many". The values are the messages' ids."""
    return {"op": "message", "how": how, "text": text}


def rescue(name: str, library: str, *, is_nested: bool = False) -> Operation:
    """The first execution of the step NAME raises a library's error, from an inner step if it `is_nested`.

    The handler of that class calls the step "NAME handled", and a handler of all other errors "NAME unknown".
    """
    return {"op": "rescue", "name": name, "library": library, "is_nested": is_nested}


def report(name: str = "report") -> Operation:
    """A step that writes all values so far, as this run has got them."""
    return {"op": "report", "name": name}


def reject() -> Operation:
    """Makes the job a dead letter, which releases its cleanups."""
    return {"op": "reject"}


def generate(seed: int, *, is_blocking: bool) -> list[Operation]:
    """A program of handlers and timeouts."""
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
