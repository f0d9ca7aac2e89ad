"""Enumerates the histories of a replication group, and checks invariants.py in each.

    python -m tests.server.decisions.group.histories --faults 2
    python -m tests.server.decisions.group.histories --faults 6 --random 20000

Run both before you commit a change to `decisions/leader/group/core`. The exit status is 1 if an invariant fails.
The first takes hours on one core. Use `--start` to divide the starts among several processes.
The invariants have only the exceptions that "What can still be lost" in docs/operate/replicas.md states.
"""

import argparse
import re
import sys
from random import Random
from typing import NamedTuple

from simpul_server.decisions.replicated.commands import ChoosePrimary
from tests.server.decisions.group.faults import STARTS, Event, faults, repairs
from tests.server.decisions.group.invariants import (
    Violation,
    require_recovery,
    require_service,
    require_service_despite_disk,
)
from tests.server.decisions.group.model import RoleCommand, World

_STEPS_MAX = 400
"""A history with more steps is a loop."""
_EVENT_SHARE = 0.15
"""How often a random history interrupts the recovery."""
_FAULT_SHARE = 0.7


class _Visit(NamedTuple):
    world: World
    before: "_Visit | None" = None
    event: str = ""
    steps: int = 0

    def after(self, event: Event) -> "_Visit | None":
        """None if the event is a step, and none is left. Raises Violation, with the history in its message."""
        description, happen = event
        try:
            if self.steps > _STEPS_MAX:
                raise Violation("the recovery never ends")
            world = happen()
            if world is None:
                require_service(self.world)
                require_service_despite_disk(self.world)
                if not any(repairs(self.world)):
                    require_recovery(self.world)
        except Violation as violation:
            raise Violation(f"{violation}, after:\n{_story(_Visit(self.world, self, description))}") from None
        return world and _Visit(_normalized(world, is_event=bool(description)), self, description, self.steps + 1)


def explore(start: World, most_faults: int, kinds: str = "") -> int:
    """Visits every world that so many faults can lead to, and returns their number. Raises Violation, for a history
    with as few faults as possible. `kinds` is a regular expression for the descriptions of the faults to try."""
    # Millions of worlds do not fit in memory. So only their 64-bit hashes are kept, and the search is depth-first.
    seen, level = set(), [_Visit(start)]
    for fault_count in range(most_faults + 1):
        pending, level = level, []
        while pending:
            visit = pending.pop()
            if (fingerprint := hash(visit.world)) in seen:
                continue
            seen.add(fingerprint)
            pending += filter(None, map(visit.after, (("", visit.world.step), *repairs(visit.world))))
            if fault_count < most_faults:
                chosen = (event for event in faults(visit.world) if re.search(kinds, event[0]))
                level += filter(None, map(visit.after, chosen))
    return len(seen)


def walk(start: World, fault_count: int, rng: Random) -> None:
    """One random history, with more faults than can be enumerated. Raises Violation."""
    visit, faults_left = _Visit(start), fault_count
    while True:
        possible_repairs = list(repairs(visit.world))
        roll = rng.random()
        following = visit.after(("", visit.world.step)) if roll > _EVENT_SHARE else None
        possible_faults = list(faults(visit.world)) if following is None and faults_left else []
        if possible_faults and (not possible_repairs or rng.random() < _FAULT_SHARE):
            following, faults_left = visit.after(rng.choice(possible_faults)), faults_left - 1
        elif following is None and possible_repairs:
            following = visit.after(rng.choice(possible_repairs))
        elif following is None and roll > _EVENT_SHARE:
            return
        visit = following or visit


def _normalized(world: World, *, is_event: bool) -> World:
    """The index matters only to a proposal in flight."""
    if world.in_flight is None and world.late is None and world.log.index:
        world = world._replace(log=world.log._replace(index=0))
    return world._replace(is_write_due=True) if is_event else world


def _story(visit: _Visit | None) -> str:
    lines = []
    while visit is not None and visit.before is not None:
        message = visit.before.world.in_flight
        if visit.event or message is not None:
            lines.append(visit.event or f"  {_described(message)}")
        visit = visit.before
    return "\n".join(reversed(lines))


def _described(message) -> str:
    if isinstance(message, RoleCommand):
        return f"{message.address}: REPLICAOF {message.follows or 'NO ONE'}"
    if isinstance(message, ChoosePrimary):
        return f"the log gets {message.choice}"
    members = (f"{member.run_id}{'' if member.is_complete else '?'}" for member in message.sets[0].replicas)
    return f"the log gets the set {', '.join(members)} of generation {message.generation}"


def _run(start: World, arguments: argparse.Namespace) -> str:
    if not arguments.random:
        return f"{explore(start, arguments.faults)} worlds"
    violations = []
    for seed in range(arguments.random):
        try:
            walk(start, arguments.faults, Random(seed))
        except Violation as violation:
            violations.append(f"seed {seed}: {violation}")
    if violations:
        raise Violation("\n\n".join([f"{len(violations)} of {arguments.random} random histories fail", *violations]))
    return f"{arguments.random} random histories"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--faults", type=int, default=2, help="the most faults in one history")
    parser.add_argument("--random", type=int, default=0, metavar="N", help="try N random histories instead of all")
    parser.add_argument("--start", choices=STARTS, action="append", help="default: all")
    arguments = parser.parse_args()
    has_failed = False
    for name in arguments.start or STARTS:
        try:
            print(f"{name}: the invariants hold in {_run(STARTS[name](), arguments)}", flush=True)
        except Violation as violation:
            print(f"{name}: {violation}", flush=True)
            has_failed = True
    return int(has_failed)


if __name__ == "__main__":
    sys.exit(main())
