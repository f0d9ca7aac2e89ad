"""Fixed programs. Their effects must be those of the last release, unless they name a correction."""

from typing import NamedTuple

from tests.job_programs.races.program import Program, child, gather, lock, race, retry, sleep, step, wait


class Example(NamedTuple):
    program: Program
    effects: dict[str, int]
    """Some effects of the right ledger, with their hours. With a correction, all of them."""
    correction: str | None = None
    end: str = "done"


_CHARGES = [
    operation
    for month in range(5)
    for operation in (lock("account", step(f"charge {month}")), sleep(f"month {month}", 2))
]
_SUBSCRIPTION = race("race", [wait("cancel")], _CHARGES)
_ESCALATION = race("race", [wait("resolved")], [wait("first", 1), wait("second", 1)])
_TWO_SIGNALS = race("race", [wait("paid"), wait("packed")], [sleep("deadline", 5)])
_RESERVATION = [wait("paid"), lock("stock", step("reserve")), lock("order", wait("returned"))]
_REMINDER = [sleep("reminder", 1)]
_SHIPPING = race("race", [wait("paid"), lock("stock", step("ship"))], [sleep("deadline", 5)])

EXAMPLES = {
    "step under a lock beats a deadline": Example(
        Program([_SHIPPING, sleep("transit", 10)], {"paid": 1}),
        {"ship": 1, "race won by 0": 1, "after transit": 11},
    ),
    "charges under a lock": Example(Program([_SUBSCRIPTION], {}), {"charge 4": 8, "race won by 1": 10}),
    "cancelled charges under a lock": Example(
        Program([_SUBSCRIPTION], {"cancel": 3}), {"charge 1": 2, "race won by 0": 3}
    ),
    "lock across a wait": Example(Program([lock("order", wait("paid"))], {"paid": 3}), {"paid got paid": 3}),
    "lock around a race": Example(
        Program([lock("order", race("race", [wait("cancel")], [sleep("work", 2)], cancels=True), is_shared=True)], {}),
        {"race won by 1": 2},
    ),
    "free lock after a child, beside a held lock": Example(
        Program([gather(_RESERVATION, [child("pack", 4), lock("van", step("ship"))])], {"paid": 1}),
        {"ship": 4},
        end="waiting",
    ),
    "repeated sleep alone": Example(Program([sleep("tick", 1), sleep("tick", 1)], {}), {"after tick": 1}, end="failed"),
    "timeouts beside a wait": Example(
        Program([_ESCALATION], {}), {"first got nothing": 1, "second got nothing": 2, "race won by 1": 2}
    ),
    "two steps under a lock": Example(
        Program([lock("stock", step("read"), sleep("pause", 1))], {}),
        {"read": 0},
        correction="a second step under an exclusive lock is refused",
        end="waiting",
    ),
    "late for two children": Example(
        Program([race("race", [child("slow", 4)], [child("fast", 2)])], {}, 10), {"race won by 1": 10}
    ),
    "late for two signals and a deadline": Example(
        Program([_TWO_SIGNALS], {"paid": 1, "packed": 2}, 10), {"race won by 0": 10}
    ),
    "late for a signal and a child": Example(
        Program([gather([race("race", [wait("cancel")], [child("work", 4)])], _REMINDER)], {"cancel": 2}, 10),
        {"race won by 0": 10},
    ),
    "late for a signal and a retry": Example(
        Program([gather([race("race", [wait("cancel")], [retry("work", 4)])], _REMINDER)], {"cancel": 2}, 10),
        {"race won by 0": 10},
    ),
    "late for a signal after its deadline": Example(
        Program([_TWO_SIGNALS], {"paid": 1, "packed": 7}, 10), {"race won by 1": 10}
    ),
    "late child beats an overdue deadline": Example(
        Program([race("race", [sleep("deadline", 2)], [child("work", 4)])], {}, 10), {"race won by 1": 10}
    ),
    "late retry runs before an overdue deadline": Example(
        Program([race("race", [sleep("deadline", 2)], [retry("work", 4)])], {}, 10), {"race won by 1": 10}
    ),
    "late worker shortens no timer": Example(
        Program([gather([wait("paid"), sleep("pause", 3), wait("packed", 3)], _REMINDER)], {"paid": 2}, 10),
        {"after pause": 20, "packed got nothing": 30},
    ),
}
