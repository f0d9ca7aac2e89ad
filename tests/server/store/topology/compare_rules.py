"""Compares `primary_rule` with that of a release, in every history of maintenance_model.py.

After each event, one write succeeds, stalls or is lost. Any stall can outlast a lease, so a history is worse if any of
its writes is. The exit status is 1 if a history is worse, and had lost no write before.
"""

import argparse
import subprocess
import sys
from collections.abc import Iterable
from dataclasses import dataclass, replace
from enum import IntEnum, auto
from itertools import product
from types import ModuleType
from typing import NamedTuple

from simpul_server.store.topology import primary_rule
from tests.harness.nodes.releases import COMMITS, LATEST
from tests.harness.support import ROOT
from tests.server.store.topology.address_model import Event, World
from tests.server.store.topology.maintenance_model import LOSSY_EVENTS, MaintainedWorld

RULE_FILE = "service/simpul_server/store/topology/primary_rule.py"


class Write(IntEnum):
    SUCCEEDS = auto()
    STALLS = auto()
    IS_LOST = auto()


class Verdict(IntEnum):
    """A history gets the highest verdict of its writes."""

    SAME = auto()
    BETTER = auto()
    WORSE_AFTER_AN_EARLIER_LOSS = auto()
    WORSE_BY_A_STALL = auto()
    WORSE_BY_A_LOSS = auto()


class State(NamedTuple):
    """Where one history has led under the old rule and under the new one."""

    old: World
    new: World
    has_lost_writes: bool = False
    """Under the old rule."""
    verdict: Verdict = Verdict.SAME


@dataclass
class Histories:
    example: tuple[Event, ...]
    count: int = 0


def rule_of(commit: str) -> ModuleType:
    """The rule of that commit. Its imports and arguments are those of this checkout."""
    shown = subprocess.run(["git", "show", f"{commit}:{RULE_FILE}"], cwd=ROOT, capture_output=True, check=False)
    if shown.returncode:
        raise SystemExit(f"{shown.stderr.decode().strip()}\nName 0.12.0 or later, in a clone with the whole history.")
    rule = ModuleType("released_rule")
    exec(shown.stdout, vars(rule))  # noqa: S102
    return rule


def compare(start: World, events: int, old_rule: ModuleType, new_rule: ModuleType) -> dict[Verdict, Histories]:
    """Judges all histories of this length. Those that reach the same state are continued together."""
    frontier = {State(start, start): Histories((), 1)}
    for _ in range(events):
        states, frontier = frontier, {}
        for state, histories in states.items():
            for event in state.old.events():
                following = _after(state, event, old_rule, new_rule)
                frontier.setdefault(following, Histories((*histories.example, event))).count += histories.count
    by_verdict: dict[Verdict, Histories] = {}
    for state, histories in frontier.items():
        by_verdict.setdefault(state.verdict, Histories(histories.example)).count += histories.count
    return by_verdict


def _after(state: State, event: Event, old_rule: ModuleType, new_rule: ModuleType) -> State:
    old, new = state.old.after(event, rule=old_rule), state.new.after(event, rule=new_rule)
    has_lost_writes = state.has_lost_writes or event[0] in LOSSY_EVENTS
    verdict = _verdict(_write_in(old), _write_in(new), has_lost_writes=has_lost_writes)
    return State(old, new, has_lost_writes or old.is_write_misplaced, max(state.verdict, verdict))


def _write_in(world: World) -> Write:
    if world.is_write_misplaced:
        return Write.IS_LOST
    return Write.SUCCEEDS if world.is_write_acknowledged else Write.STALLS


def _verdict(old: Write, new: Write, *, has_lost_writes: bool) -> Verdict:
    if new <= old:
        return Verdict.SAME if new is old else Verdict.BETTER
    if has_lost_writes:
        return Verdict.WORSE_AFTER_AN_EARLIER_LOSS
    return Verdict.WORSE_BY_A_LOSS if new is Write.IS_LOST else Verdict.WORSE_BY_A_STALL


def _starts() -> Iterable[tuple[str, World]]:
    yield "no replica", MaintainedWorld.with_replicas(0)
    for replicas, reachable, minimum in product((1, 2), (True, False), (0, 1)):
        start = MaintainedWorld.with_replicas(replicas, reachable=reachable)
        yield f"{replicas=} {reachable=} {minimum=}", replace(start, minimum=minimum)


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.server.store.topology.compare_rules", description=__doc__)
    parser.add_argument("--release", default=LATEST, help="a version or a commit; by default the last release")
    parser.add_argument("--events", type=int, default=3, help="per history; each further one multiplies the time")
    options = parser.parse_args()
    old_rule, worst = rule_of(COMMITS.get(options.release, options.release)), Verdict.SAME
    for name, start in _starts():
        print(name, flush=True)
        for verdict, histories in sorted(compare(start, options.events, old_rule, primary_rule).items()):
            line = f"{histories.count:>10} {verdict.name.lower().replace('_', ' ')}"
            example = "; ".join(" ".join(map(str, event)) for event in histories.example)
            print(line if verdict is Verdict.SAME else f"{line}, such as: {example}")
            worst = max(worst, verdict)
    return 1 if worst > Verdict.WORSE_AFTER_AN_EARLIER_LOSS else 0


if __name__ == "__main__":
    sys.exit(main())
