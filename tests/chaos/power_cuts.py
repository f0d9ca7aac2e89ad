"""`python -m tests.chaos.power_cuts`: cuts the power of `simpul up --replicas 2 --appendfsync always` under locust.

The cluster runs on free ports, and on a simulated disk. A cut kills processes, and drops all that they have not
fsynced. After a cut of everything, `simpul up` compares the copies itself. After a cut of the three Redis servers, the
leader must do so. The exit status is 1 if an acknowledged write is lost, or an operator's order is needed or given.
"""

import argparse
import itertools
import random
import re
import shutil
import sys
import tempfile
import time
from collections.abc import Sequence
from contextlib import ExitStack, nullcontext
from pathlib import Path
from typing import Literal, NamedTuple

from tests.chaos.up_cluster import Ledger, UpCluster, locust, locust_requests
from tests.harness.support import wait_until

LOAD_S = (1.0, 4.0)
"""How long the cluster works with all servers in sync before the next fault."""
COPY_S = 3.0
_OPERATOR_ORDER = re.compile(r"becomes the primary, because .*operator.*")


class Cut(NamedTuple):
    target: Literal["Redis", "everything"]
    moment: Literal["at a random moment", "during a full copy", "during the rewrite after a full copy"]


CUTS = (
    Cut("Redis", "during a full copy"),
    Cut("everything", "at a random moment"),
    Cut("Redis", "during the rewrite after a full copy"),
    Cut("everything", "during a full copy"),
    Cut("Redis", "at a random moment"),
)


def _reach_moment(cut: Cut, cluster: UpCluster, rng: random.Random) -> None:
    primary_port, *replica_ports = cluster.wait_until_in_sync()
    time.sleep(rng.uniform(*LOAD_S))
    if cut.moment == "at a random moment":
        return
    emptied = rng.sample(replica_ports, rng.choice((1, 2)))
    with cluster.client(primary_port) as primary:

        def replica_states() -> list[str]:
            info = primary.info("replication")
            return [info[f"slave{number}"]["state"] for number in range(info["connected_slaves"])]

        copies = primary.info("stats")["sync_full"]
        if cut.moment == "during a full copy":
            primary.config_set("rdb-key-save-delay", round(COPY_S * 1e6 / primary.dbsize()))
        else:
            cluster.disk.hold_rewrites()
        for port in emptied:
            cluster.empty_server(port)
        wait_until(lambda: primary.info("stats")["sync_full"] > copies, "a full copy to begin")
        wait_until(lambda: len(replica_states()) == len(replica_ports), "the replicas to connect")
        if cut.moment != "during a full copy":
            wait_until(lambda: set(replica_states()) == {"online"}, "the full copies to end")
    time.sleep(rng.uniform(0, COPY_S / 2))


def run(cuts: Sequence[Cut], folder: Path, *, users: int, seed: int) -> list[str]:
    """Prints a row for each cut, and the totals. Returns what has gone wrong."""
    rng, cluster = random.Random(seed), UpCluster(folder)
    ledger = Ledger(cluster.nodes)
    with ExitStack() as stack:
        cluster.start()
        stack.callback(cluster.kill)
        cluster.wait_until_in_sync()
        print("| power cut | bytes dropped | all in sync after | publishes and puts acknowledged so far |")
        print("|---|--:|--:|--:|")
        with ledger.writing(), locust(cluster.nodes, users, folder) if users else nullcontext():
            for cut in cuts:
                _reach_moment(cut, cluster, rng)
                cut_at_s, acknowledged = time.monotonic(), len(ledger.published) + len(ledger.put)
                dropped = cluster.cut_power_of_redis() if cut.target == "Redis" else cluster.cut_all_power()
                cluster.wait_until_in_sync()
                took_s = time.monotonic() - cut_at_s
                print(f"| {cut.target}, {cut.moment} | {dropped} | {took_s:.1f} s | {acknowledged} |", flush=True)
        cluster.disk.set_fsync_ms(0)
        lost_publishes, lost_puts = ledger.lost_publishes(), ledger.lost_puts()
    orders = _OPERATOR_ORDER.findall(cluster.log.read_text())
    print(
        f"Lost: {len(lost_publishes)} of {len(ledger.published)} publishes, {len(lost_puts)} of {len(ledger.put)} puts."
    )
    print(f"Orders of an operator: {len(orders)}.")
    if users:
        print("locust sent {} requests, of which {} failed.".format(*locust_requests(folder)))
    checks = {
        "no write was acknowledged": not (ledger.published and ledger.put),
        f"lost publishes: {sorted(lost_publishes)}": lost_publishes,
        f"lost puts: {sorted(lost_puts)}": lost_puts,
        f"orders of an operator: {orders}": orders,
    }
    return [problem for problem, is_found in checks.items() if is_found]


def main(arguments: Sequence[str]) -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.chaos.power_cuts", description=__doc__)
    parser.add_argument("--cuts", type=int, default=len(CUTS), help="how many power cuts")
    parser.add_argument("--users", type=int, default=50, help="how many users locust simulates; 0 runs without it")
    parser.add_argument("--seed", type=int, default=random.randrange(1_000_000), help="chooses the order and moments")
    options = parser.parse_args(arguments)
    cuts = list(itertools.islice(itertools.cycle(CUTS), options.cuts))
    random.Random(options.seed).shuffle(cuts)
    folder = Path(tempfile.mkdtemp(prefix="simpul-power-cuts-"))
    print(f"Seed {options.seed}. If the run fails, its logs and data stay in {folder}.", flush=True)
    problems = run(cuts, folder, users=options.users, seed=options.seed)
    for problem in problems:
        print(f"FAILED: {problem}", file=sys.stderr)
    if not problems:
        shutil.rmtree(folder)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
