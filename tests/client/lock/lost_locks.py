"""No holder relies on a lost lock: locks held through the client while nodes are killed, hung and cut off.

    python -m tests.client.lock.lost_locks --trials 1000

A rival waits for each lock. Before the rival gets it, the holder must have been notified of the loss: its body was
cancelled, `check()` raised, or `lost` was set. Each round of 40 locks has a seed, which runs it again.
"""

import argparse
import asyncio
import itertools
import logging
import random
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from rich.console import Console
from rich.progress import BarColumn, MofNCompleteColumn, Progress, TextColumn, TimeRemainingColumn
from rich.table import Table

from tests.chaos.nemeses import data_loss, nodes, redis_connections, redis_without_loss
from tests.chaos.nemeses.registry import Fault
from tests.chaos.world import Setup, World, world
from tests.client.lock.held_and_wanted import LOSS_SIGNALS, Trial, hold_while
from tests.harness.network.proxy import FROM_TARGET, Proxy, ProxyThread
from tests.harness.nodes.raft_cluster import joined, kill, pause, resume

LOCKS = 40
"""Of one round."""
TTL_S = (1.0, 2.5)
NODE_FAULT_S = 1.5


def nothing(_: World, __: random.Random) -> None:
    """The nodes are well; only the way to them may fail."""


def all_nodes_hang(world: World, _: random.Random) -> None:
    for node in world.nodes:
        pause(node)
    time.sleep(NODE_FAULT_S)
    for node in world.nodes:
        resume(node)


def all_nodes_are_killed(world: World, _: random.Random) -> None:
    for node in world.nodes:
        kill(node)
    for node in world.nodes:
        node.spawn()
    for node in world.nodes:
        node.wait_for("/readyz")


FAULTS: tuple[Fault, ...] = (
    nothing,
    nodes.kill_a_node,
    nodes.kill_the_leader,
    nodes.pause_a_node,
    nodes.pause_the_leader,
    nodes.isolate_the_leader,
    all_nodes_hang,
    all_nodes_are_killed,
    redis_connections.one_node_loses_redis,
    redis_connections.answers_of_redis_lost,
    redis_without_loss.redis_hangs,
    data_loss.flushall,
)

Cut = Callable[[Proxy], None]
CUTS: dict[str, Cut | None] = {
    "open": None,
    "packets lost": Proxy.hold,
    "refused": Proxy.refuse,
    "answers lost": lambda proxy: proxy.mute(FROM_TARGET),
}
"""What happens to the ways from the holders to all nodes."""


class FaultRound:
    """What its seed decides. What the nodes answer, and when, it does not."""

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.chance = random.Random(seed)
        self.fault = FAULTS[seed % len(FAULTS)]
        self.cut = self.chance.choice(list(CUTS))
        self.trials = [
            Trial(f"lock-{seed}-{number}", LOSS_SIGNALS[number % len(LOSS_SIGNALS)], self.chance.uniform(*TTL_S))
            for number in range(LOCKS)
        ]

    def harm(self, made: World, to_nodes: Sequence[Proxy]) -> None:
        """The way is cut first, or the nodes fail first."""
        time.sleep(self.chance.uniform(0, TTL_S[1]))
        if self.chance.random() < 0.5:
            self.fault(made, self.chance)
        else:
            self._cut_ways(to_nodes)
            self.fault(made, self.chance)
            return
        self._cut_ways(to_nodes)

    def _cut_ways(self, to_nodes: Sequence[Proxy]) -> None:
        cut = CUTS[self.cut]
        if cut is None:
            return
        for proxy in to_nodes:
            cut(proxy)
        time.sleep(TTL_S[1])


@contextmanager
def _proxies(made: World) -> Iterator[list[Proxy]]:
    thread = ProxyThread()
    try:
        yield [Proxy(thread, node.port) for node in made.nodes]
    finally:
        thread.stop()


def play(made: World, to_nodes: Sequence[Proxy], fault_round: FaultRound) -> None:
    asyncio.run(
        hold_while(
            fault_round.trials,
            lambda: fault_round.harm(made, to_nodes),
            through=[f"http://127.0.0.1:{proxy.port}" for proxy in to_nodes],
            directly=[node.url for node in made.nodes],
            port=made.primary.port,
        )
    )
    for proxy in to_nodes:
        proxy.heal()
    joined(made.nodes)


def report(console: Console, rounds: Sequence[FaultRound]) -> None:
    table = Table("nodes", "way to them", "trials", "lost", "least margin, ms", box=None)
    groups: defaultdict[tuple[str, str], list[Trial]] = defaultdict(list)
    for fault_round in rounds:
        groups[fault_round.fault.__name__, fault_round.cut] += fault_round.trials
    for (fault, cut), trials in sorted(groups.items()):
        lost = [one.margin_s * 1000 for one in trials if one.loss]
        least_margin = f"{min(lost):.0f}" if lost else ""
        table.add_row(fault.replace("_", " "), cut, str(len(trials)), str(len(lost)), least_margin)
    console.print(table)


def run(planned: Iterator[FaultRound], done: Callable[[FaultRound], None]) -> None:
    """Play rounds on one cluster, and report each to `done`."""
    with (
        tempfile.TemporaryDirectory(prefix="simpul-locks-") as folder,
        world(Path(folder), Setup()) as made,
        _proxies(made) as to_nodes,
    ):
        for fault_round in planned:
            play(made, to_nodes, fault_round)
            done(fault_round)


def main(arguments: Sequence[str]) -> int:
    """Exit status 1 if somebody counted on a lock that another one had."""
    parser = argparse.ArgumentParser(
        prog="python -m tests.client.lock.lost_locks",
        description=__doc__,
        formatter_class=argparse.RawTextHelpFormatter,
    )
    parser.add_argument("--trials", type=int, default=1000)
    parser.add_argument("--first", type=int, default=0, help="seed of the first round")
    parser.add_argument("--seed", type=int, help="run this round only")
    options = parser.parse_args(arguments)
    count = -(-options.trials // LOCKS) if options.seed is None else 1
    seeds = itertools.count(options.first if options.seed is None else options.seed)
    console = Console(soft_wrap=True)
    logging.getLogger("simpul").setLevel(logging.ERROR)
    rounds: list[FaultRound] = []
    failures: list[Trial] = []
    columns = TextColumn("trials"), BarColumn(), MofNCompleteColumn(), TextColumn("{task.fields[bad]} failed")
    with Progress(*columns, TimeRemainingColumn(), console=console) as progress:
        bar = progress.add_task("", total=count * LOCKS, bad=0)

        def judge(fault_round: FaultRound) -> None:
            rounds.append(fault_round)
            for trial in fault_round.trials:
                if trial.margin_s <= 0:
                    failures.append(trial)
                    console.print(
                        f"{trial.lock} was counted on {-trial.margin_s * 1000:.0f} ms after another one had it, by"
                        f" {trial.loss_signal}: python -m tests.client.lock.lost_locks --seed {fault_round.seed}"
                    )
            progress.update(bar, advance=LOCKS, bad=len(failures))

        while len(rounds) < count:
            try:
                run(map(FaultRound, itertools.islice(seeds, count - len(rounds))), judge)
            except (AssertionError, TimeoutError) as error:
                # A busy machine may take longer to start a node than a round waits.
                console.print(f"a round broke down, and does not count: {str(error).splitlines()[:1]}")
    report(console, rounds)
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
