"""`python -m tests.chaos.watching_cost`: the CPU time that watching a replication group costs the idle leader.

Two idle clusters with default settings run side by side, so that both meet the same load of the machine. Each has a
primary and two replicas: one as a group, and the other behind the address of its primary. The exit status is 1 if the
difference between their leaders exceeds the limit.
"""

import argparse
import sys
import tempfile
import time
from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path

from tests.chaos.group_servers import Variant, faulty_group
from tests.harness.nodes.raft_cluster import complete_replicas, joined, state
from tests.harness.redis.redis_servers import ask
from tests.harness.support import OWN_FLAVOUR, NodeProcess, founders, running, wait_until

LIMIT = 0.01
"""Of a core."""
SETTLE_S = 10


def _start(stack: ExitStack, folder: Path, *, is_group: bool) -> NodeProcess:
    """Returns the leader."""
    group = stack.enter_context(faulty_group(folder / "redis", Variant(OWN_FLAVOUR)))
    primary, *replicas = group.servers
    if not is_group:
        ask(primary, "REPLICAOF", "NO", "ONE")
        for replica in replicas:
            ask(replica, "REPLICAOF", "127.0.0.1", primary.port)
    leader = joined(stack.enter_context(running(founders(folder, group.url if is_group else primary.url))))
    wait_until(lambda: complete_replicas(leader) == len(replicas), "the replicas to be in sync")
    return leader


def _cpu_s(node: NodeProcess) -> float:
    """Of all its threads."""
    threads = Path(f"/proc/{node.process.pid}/task").glob("*/schedstat")
    return sum(int(thread.read_text().split()[0]) for thread in threads) / 1e9


def main(arguments: Sequence[str]) -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.chaos.watching_cost", description=__doc__)
    parser.add_argument("--seconds", type=float, default=60, help="how long to measure")
    seconds = parser.parse_args(arguments).seconds
    with tempfile.TemporaryDirectory(prefix="simpul-watching-") as folder, ExitStack() as stack:
        leaders = [_start(stack, Path(folder, kind), is_group=kind == "group") for kind in ("group", "plain")]
        time.sleep(SETTLE_S)
        before_s = [_cpu_s(leader) for leader in leaders]
        time.sleep(seconds)
        group, plain = ((_cpu_s(leader) - cpu_s) / seconds for leader, cpu_s in zip(leaders, before_s, strict=True))
        if any(state(leader)["leader"] != leader.url for leader in leaders):
            sys.exit("A leader has changed meanwhile. Repeat this on a quieter machine.")
    print(f"The idle leader uses {group:.2%} of a core with a group, and {plain:.2%} with one address.")
    print(f"Watching costs {group - plain:.2%}; the limit is {LIMIT:.0%}.")
    return 1 if group - plain > LIMIT else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
