"""A program is a list of operations, as JSON."""

from dataclasses import dataclass
from itertools import count
from random import Random
from typing import Any

Operation = dict[str, Any]


@dataclass
class Program:
    body: list[Operation]
    signals: dict[str, int]
    """The hour at which each is sent. The others never come."""
    worker_interval: int = 1
    """A worker runs only in the hours that are multiples of this."""
    warning: str | None = None
    """A part of a warning that its worker must log."""

    def __str__(self) -> str:
        return f"Program({_source_of(self.body)}, {self.signals}, {self.worker_interval})"


def signal_fields(name: str) -> dict[str, Any]:
    """The fields of the request that sends one of a program's signals."""
    queue, _, number = name.partition(" #")
    return {"name": queue, "data": name, "numbered": True} if number else {"name": name, "data": name}


def _source_of(value: Any) -> str:
    """The calls of the functions below that make it."""
    if isinstance(value, list):
        return f"[{', '.join(map(_source_of, value))}]"
    if not isinstance(value, dict):
        return repr(value)
    arguments = [value[key] for key in ("name", "hours", "signals") if key in value]
    arguments += value.get("branches") or value.get("body") or []
    flags = [f"{key}=True" for key in value if value[key] is True]
    return f"{value['op']}({', '.join([*map(_source_of, arguments), *flags])})"


def step(name: str, *, loses_delivery: bool = False) -> Operation:
    """With `loses_delivery`, its first execution ends the delivery as the death of the worker would."""
    return {"op": "step", "name": name, "loses_delivery": loses_delivery}


def sleep(name: str, hours: int) -> Operation:
    return {"op": "sleep", "name": name, "hours": hours}


def wait(name: str, hours: int | None = None, signals: list[str] | None = None) -> Operation:
    return {"op": "wait", "name": name, "hours": hours, "signals": signals}


def child(name: str, hours: int) -> Operation:
    return {"op": "child", "name": name, "hours": hours}


def retry(name: str, hours: int) -> Operation:
    """A step whose first attempt fails, and whose second follows after `hours`."""
    return {"op": "retry", "name": name, "hours": hours}


def receive(name: str, hours: int | None) -> Operation:
    """Two calls in a row. The program's signals "NAME #1" and "NAME #2" are sent as numbered ones."""
    return {"op": "receive", "name": name, "hours": hours}


def send(name: str, *, numbered: bool = False, in_step: bool = False) -> Operation:
    """Sends a signal to the job itself, which no call of the program gets."""
    return {"op": "send", "name": name, "numbered": numbered, "in_step": in_step}


def hang(name: str, *, under_lock: bool = False) -> Operation:
    """A step whose attempts all time out. Under the lock of its name, it stops only when that hold asks it to."""
    return {"op": "hang", "name": name, "under_lock": under_lock}


def block(name: str) -> Operation:
    """A step that blocks the event loop beyond its timeout."""
    return {"op": "block", "name": name}


def lock(name: str, *body: Operation, is_shared: bool = False) -> Operation:
    """A job may call only one step under a lock that is not shared."""
    return {"op": "lock", "name": name, "body": body, "is_shared": is_shared}


def gather(*branches: list[Operation]) -> Operation:
    return {"op": "gather", "branches": branches}


def race(name: str, *branches: list[Operation], cancels: bool = False) -> Operation:
    """Stores the step "NAME won by POSITION"."""
    return {"op": "race", "name": name, "branches": branches, "cancels": cancels}


def generate(seed: int, *, can_cancel: bool) -> Program:
    random, numbers, signals = Random(seed), count(), dict[str, int]()

    def sequence(depth: int) -> list[Operation]:
        return [operation(depth) for _ in range(random.randint(1, 2))]

    def operation(depth: int) -> Operation:
        is_group = random.random() < (0.9, 0.25, 0)[depth]
        kind = random.choice(["race", "race", "gather"] if is_group else ["step", "child", *["sleep", "wait"] * 2])
        name, hours = f"{kind} {next(numbers)}", random.randint(1, 200)
        if is_group:
            branches = [sequence(depth + 1) for _ in range(random.randint(2, 3))]
            cancels = random.random() < 0.5 and can_cancel
            return race(name, *branches, cancels=cancels) if kind == "race" else gather(*branches)
        if kind == "wait":
            names = random.choice([None, None, [f"{name} yes", f"{name} no"]])
            signals.update({signal: random.randint(1, 400) for signal in names or [name]})
            return wait(name, random.choice([None, hours]), names)
        if kind == "step":
            return step(name, loses_delivery=random.random() < 0.3)
        return sleep(name, hours) if kind == "sleep" else child(name, hours)

    body = [*sequence(0), sleep("last", random.randint(1, 200))]
    return _with_queues_and_timeouts(Program(body, signals), seed)


def _with_queues_and_timeouts(program: Program, seed: int) -> Program:
    """Replaces some waits and steps by `receive` and `hang`."""
    random, signals = Random(f"additions {seed}"), dict(program.signals)

    def varied(operation: Operation) -> Operation:
        if "branches" in operation:
            return operation | {"branches": [list(map(varied, branch)) for branch in operation["branches"]]}
        name = operation["name"]
        if name in signals and random.random() < 0.5:
            first = signals.pop(name)
            signals.update({f"{name} #1": first, f"{name} #2": first + random.randint(1, 100)})
            return receive(name, operation["hours"])
        return hang(name) if operation.get("loses_delivery") is False and random.random() < 0.5 else operation

    return Program(list(map(varied, program.body)), signals)


def generate_for_comparison(seed: int, *, can_cancel: bool) -> Program:
    """Adds locks, retries, signals that never come and a late worker. No delivery is lost, so no effect may repeat."""
    program, random = generate(seed, can_cancel=can_cancel), Random(f"comparison {seed}")
    lock_share, numbers = random.choice([0, 0, 0.25]), count()

    def varied(operation: Operation) -> Operation:
        if "branches" in operation:
            operation["branches"] = [list(map(varied, branch)) for branch in operation["branches"]]
        elif operation.get("loses_delivery"):
            operation = retry(operation["name"], random.randint(1, 200))
        if random.random() >= lock_share:
            return operation
        has_one_step = operation["op"] in ("step", "retry", "sleep", "wait")
        return lock(f"lock {next(numbers)}", operation, is_shared=not has_one_step)

    unsent = {name for name in program.signals if random.random() < 0.3}
    unsent |= {name.replace(" #1", " #2") for name in unsent}
    signals = {name: hour for name, hour in program.signals.items() if name not in unsent}
    return Program(list(map(varied, program.body)), signals, random.choice([1, 1, 100]))
