"""Compares the ledgers of a release, of this checkout, and of both releases' workers on the nodes of the checkout."""

import math
import re
import sys
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass
from pathlib import Path

from tests.harness.nodes.releases import LATEST, Release, node_command
from tests.harness.support import ROOT, HttpNode, NodeProcess, RedisServer, running
from tests.job_programs.races.comparison.examples import Example
from tests.job_programs.races.comparison.ledger import Ledger, ledgers_of
from tests.job_programs.races.oracle import Expected, expected_of
from tests.job_programs.races.program import Program
from tests.job_programs.single_runs import Worker
from tests.typescript.package import bundle_client

RELEASE = LATEST
"""The corrections are relative to it."""
RELEASED, CHECKOUT = "release", "checkout"
OLD_WORKER, ALTERNATING = "old worker on new node", "alternating workers"


@dataclass
class Judge:
    """Each check returns a verdict, or raises AssertionError."""

    kind: str
    old_node: HttpNode
    new_node: HttpNode
    old_worker: Worker
    new_worker: Worker
    has_mixes: bool = True

    def _ledgers(self, program: Program) -> dict[str, Ledger]:
        old, new = self.old_worker, self.new_worker
        on_old_node, on_new_node = {RELEASED: [old]}, {CHECKOUT: [new]}
        if self.has_mixes:
            on_new_node[OLD_WORKER] = [old]
            on_new_node[f"{ALTERNATING}, old first"] = [old, new]
            on_new_node[f"{ALTERNATING}, new first"] = [new, old]
        return ledgers_of(program, self.old_node, on_old_node) | ledgers_of(program, self.new_node, on_new_node)

    def check_example(self, example: Example) -> str:
        return compare_example(example, self._ledgers(example.program))

    def check_generated(self, program: Program) -> str:
        return compare_generated(expected_of(program), self._ledgers(program))


def compare_example(example: Example, ledgers: dict[str, Ledger]) -> str:
    others = dict(ledgers)
    released, checkout = others.pop(RELEASED), others[CHECKOUT]
    listed = Ledger([(hour, name) for name, hour in example.effects.items()], example.end)
    for setup, ledger in others.items():
        _require_single_effects(setup, ledger)
        if example.correction is None or setup == OLD_WORKER:
            _require_same(setup, ledger, released)
        elif setup == CHECKOUT:
            _require_same(setup, ledger, listed)
        else:
            _require_mix_of(setup, ledger, released, listed)
    missing = set(listed.effects) - set(checkout.effects)
    assert not missing, f"{CHECKOUT}: lacks {missing} in {checkout.effects}"
    winners = {name for _, name in checkout.effects if " won by " in name}
    assert winners <= example.effects.keys(), f"{CHECKOUT}: has a wrong winner in {checkout.effects}"
    assert checkout.end == example.end, f"{CHECKOUT}: is {checkout.end} instead of {example.end}"
    return f"corrected: {example.correction}" if example.correction else "same"


def compare_generated(expected: Expected, ledgers: dict[str, Ledger]) -> str:
    """The ledgers must agree until the first hour that depends on timing."""
    until = expected.ambiguous_from
    others = dict(ledgers)
    released = others.pop(RELEASED)
    for setup, ledger in others.items():
        _require_single_effects(setup, ledger)
        _require_same(setup, ledger, released, until)
        if not expected.has_concurrent_lock:
            _require_same_replays(setup, ledger)
        assert ledger.end in ("done", "waiting"), f"{setup}: {ledger}"
    return "same" if until == math.inf else "same until a tie"


def _require_mix_of(setup: str, ledger: Ledger, released: Ledger, corrected: Ledger) -> None:
    """Mixed releases may apply a correction in part. That explains no difference before its first hour."""
    differences = set(released.effects) ^ set(corrected.effects)
    until = min((hour for hour, _ in differences), default=math.inf)
    _require_same(setup, ledger, released if ledger.end == released.end else corrected, until)
    assert ledger.end in (released.end, corrected.end), f"{setup}: is {ledger.end} instead of {corrected.end}"


def _require_same(setup: str, ledger: Ledger, reference: Ledger, until: float = math.inf) -> None:
    got, wanted = set(ledger.before(until)), set(reference.before(until))
    assert got == wanted, f"{setup}: has {sorted(got - wanted)} instead of {sorted(wanted - got)}"
    assert until < math.inf or ledger.end == reference.end, f"{setup}: is {ledger.end} instead of {reference.end}"


def _require_single_effects(setup: str, ledger: Ledger) -> None:
    assert len({name for _, name in ledger.effects}) == len(ledger.effects), f"{setup}: repeats in {ledger.effects}"


def _require_same_replays(setup: str, ledger: Ledger) -> None:
    *earlier, last = ledger.runs
    for outcomes in earlier:
        assert outcomes == last[: len(outcomes)], f"{setup}: one run got {outcomes}, and the last {last}"


def worker_of(kind: str, tree: Path, folder: Path) -> Worker:
    """A worker with the client of a source tree. All workers of a folder share the log workers.log."""
    log = folder / "workers.log"
    if kind == "python":
        command = [sys.executable, "-m", f"{__package__}.single_run"]
        return Worker(command, {"PYTHONPATH": str(tree / "client")}, log)
    bundle = folder / f"{tree.name}.cjs"
    bundle_client(tree, bundle)
    source, replaced = re.subn(r"\bBRIEF_WAIT_MS = \w+", "BRIEF_WAIT_MS = 3_600_000", bundle.read_text())
    assert replaced or tree != ROOT, "the client no longer has BRIEF_WAIT_MS"
    bundle.write_text(source)
    return Worker(["node", str(Path(__file__).with_name("single_run.mjs")), str(bundle)], {}, log)


@contextmanager
def judging(kind: str, release: Release, folder: Path) -> Iterator[Judge]:
    with ExitStack() as stack:
        nodes = []
        for name in ("old", "new"):
            redis = RedisServer(folder / name).start()
            stack.callback(redis.kill)
            nodes.append(NodeProcess(folder / name, redis.url, SIMPUL_MOVABLE_TIME="1"))
        old_node, new_node = nodes
        new_node.command = node_command(ROOT)  # a forked node cannot move its time
        stack.enter_context(running([release.install(old_node), new_node]))
        old_worker = stack.enter_context(closing(worker_of(kind, release.tree, folder)))
        new_worker = stack.enter_context(closing(worker_of(kind, ROOT, folder)))
        yield Judge(kind, old_node, new_node, old_worker, new_worker)
