"""`make sick-disks`: makes each disk of `simpul up --replicas 2` in turn slow, then full, then healthy, under locust.

The cluster runs on free ports, and on a simulated disk. One lock is held throughout, with the default lease. No
operator acts. The exit status is 1 if that lock or an acknowledged write is lost, or if locust's rate of successful
requests does not return to half of what it was before a fault. Take the figures on a quiet machine.
"""

import argparse
import shutil
import sys
import tempfile
import time
from collections.abc import Sequence
from contextlib import ExitStack, closing
from itertools import pairwise
from pathlib import Path
from statistics import mean
from typing import NamedTuple

from simpul import Simpul

from simpul_server.decisions.leader.group.core.failing_copies import PAUSE_S_MAX
from simpul_server.decisions.leader.group.core.slow_disks import RECOVERY_S
from tests.chaos.second_faults.workload import is_lost
from tests.chaos.up_cluster import Ledger, UpCluster, locust, locust_history, locust_requests
from tests.harness.support import START_MOST_S, wait_until

BEFORE_S = 10
GOAL_S = 15
"""By then, the rate must be back at GOAL_SHARE."""
GOAL_SHARE = 0.5
SMOOTHING_S = 3
"""The rate counts as back at the start of so many seconds that have it on average."""
_RETURN_S_MAX = RECOVERY_S + PAUSE_S_MAX + START_MOST_S


class Phase(NamedTuple):
    name: str
    before: float
    """The successful requests a second while all disks were healthy."""
    rates: list[float]
    """Those of each second of the fault."""

    @property
    def settled(self) -> float:
        return mean(self.rates[GOAL_S:])

    @property
    def back_after_s(self) -> int | None:
        """From when on the rate stays at GOAL_SHARE; None if it has not returned."""
        averages = [mean(self.rates[at : at + SMOOTHING_S]) for at in range(len(self.rates) - SMOOTHING_S + 1)]
        low = [at for at, average in enumerate(averages) if average < GOAL_SHARE * self.before]
        first_s = max(low, default=-1) + 1
        return first_s if first_s < len(averages) else None

    def __str__(self) -> str:
        back = "never" if self.back_after_s is None else f"{self.back_after_s} s"
        first = mean(self.rates[:GOAL_S])
        return f"| {self.name} | {self.before:.0f} | {first:.0f} | {self.settled:.0f} | {back} |"


def _rates(folder: Path, began_s: int, seconds: int) -> list[float]:
    """The successful requests in each second from that time of the wall clock. locust flushes its file only now and
    then, and skips a second when it is busy."""
    wait_until(lambda: locust_history(folder)[-1].at_s >= began_s + seconds, "locust to write its counts")
    history = locust_history(folder)

    def successes_until(at_s: int) -> float:
        before = next((counts for counts in reversed(history) if counts.at_s < at_s), history[0])
        after = next(counts for counts in history if counts.at_s >= at_s)
        share = (at_s - before.at_s) / max(after.at_s - before.at_s, 1)
        return before.successes + share * (after.successes - before.successes)

    totals = map(successes_until, range(began_s, began_s + seconds + 1))
    return [after - before for before, after in pairwise(totals)]


def _sicken(cluster: UpCluster, port: int, folder: Path, *, fsync_ms: float, fault_s: int) -> list[Phase]:
    """Returns when the server is in sync again."""
    role = "primary" if cluster.wait_until_in_sync()[0] == port else "replica"
    data = cluster.folder_of_server(port)
    time.sleep(BEFORE_S + 1)
    slow_at_s = round(time.time())
    cluster.disk.slow_down(fsync_ms, data)
    time.sleep(fault_s)
    full_at_s = round(time.time())
    cluster.disk.heal()
    cluster.disk.fill(data)
    time.sleep(fault_s)
    cluster.disk.heal()
    cluster.wait_until_in_sync(_RETURN_S_MAX)
    before = mean(_rates(folder, slow_at_s - BEFORE_S, BEFORE_S))
    return [
        Phase(f"the {role} at port {port}: slow", before, _rates(folder, slow_at_s, fault_s)),
        Phase(f"port {port}: then full", before, _rates(folder, full_at_s, fault_s)),
    ]


def run(folder: Path, *, disks: int, users: int, fsync_ms: float, fault_s: int) -> list[str]:
    """Prints a row for each fault, and the totals. Returns what has gone wrong."""
    cluster, phases = UpCluster(folder), []
    ledger = Ledger(cluster.nodes)
    with ExitStack() as stack:
        cluster.start()
        stack.callback(cluster.kill)
        ports = cluster.wait_until_in_sync()
        client = stack.enter_context(closing(Simpul([node.url for node in cluster.nodes])))
        hold = client.lock("held throughout").acquire()
        print(f"| disk | requests a second before | in the first {GOAL_S} s | afterwards | at half the rate after |")
        print("|---|--:|--:|--:|--:|")
        with ledger.writing(), locust(cluster.nodes, users, folder):
            # The primary comes first, and then a replica, so that the faults meet both roles.
            for _ in range(disks):
                in_sync = [port for port in cluster.wait_until_in_sync() if port in ports]
                port = in_sync[0] if len(ports) == len(cluster.nodes) else in_sync[-1]
                ports.remove(port)
                of_disk = _sicken(cluster, port, folder, fsync_ms=fsync_ms, fault_s=fault_s)
                print(*of_disk, sep="\n", flush=True)
                phases += of_disk
        is_lock_lost = is_lost(hold)
        cluster.disk.set_fsync_ms(0)
        lost_publishes, lost_puts = ledger.lost_publishes(), ledger.lost_puts()
    print(f"Lost locks: {int(is_lock_lost)} of 1.")
    print(f"Lost writes: {len(lost_publishes) + len(lost_puts)} of {len(ledger.published) + len(ledger.put)}.")
    print("locust sent {} requests, of which {} failed.".format(*locust_requests(folder)))
    late = [phase.name for phase in phases if phase.back_after_s is None or phase.back_after_s > GOAL_S]
    checks = {
        "no write was acknowledged": not (ledger.published and ledger.put),
        "the lock was lost": is_lock_lost,
        f"lost publishes: {sorted(lost_publishes)}": lost_publishes,
        f"lost puts: {sorted(lost_puts)}": lost_puts,
        f"less than half the rate after {GOAL_S} s: {late}": late,
    }
    return [problem for problem, is_found in checks.items() if is_found]


def main(arguments: Sequence[str]) -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.chaos.sick_disks", description=__doc__)
    parser.add_argument("--disks", type=int, choices=(1, 2, 3), default=3, help="how many; the primary's is the first")
    parser.add_argument("--users", type=int, default=50, help="how many users locust simulates")
    parser.add_argument("--fsync-ms", type=float, default=1000, help="how long an fsync of the slow disk takes")
    parser.add_argument("--fault-s", type=int, default=2 * GOAL_S, help="how long each fault lasts")
    options = parser.parse_args(arguments)
    if options.fault_s < GOAL_S + SMOOTHING_S:
        parser.error(f"--fault-s must be at least {GOAL_S + SMOOTHING_S}")
    folder = Path(tempfile.mkdtemp(prefix="simpul-sick-disks-"))
    print(f"If the run fails, its logs and data stay in {folder}.", flush=True)
    problems = run(folder, **vars(options))
    for problem in problems:
        print(f"FAILED: {problem}", file=sys.stderr)
    if not problems:
        shutil.rmtree(folder)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
