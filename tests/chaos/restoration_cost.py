"""Measures the CPU time that nodes and Redis spend on restoring running leases after a loss of data. Needs Linux.

python -m tests.chaos.restoration_cost --leases 30000
"""

import argparse
import os
import tempfile
import time
from collections.abc import Sequence
from pathlib import Path

from tests.harness.redis.redis_servers import ask
from tests.harness.support import NodeProcess, RedisServer, cluster, redis_server, wait_until

LOCKS_PER_REQUEST = 16
LEASE_MS = 600_000


def cpu_s(processes: Sequence[NodeProcess | RedisServer]) -> float:
    """The user and system time of these processes so far."""
    stats = (Path(f"/proc/{owner.process.pid}/stat").read_text() for owner in processes if owner.process)
    ticks = sum(int(field) for stat in stats for field in stat.rpartition(")")[2].split()[11:13])
    return ticks / os.sysconf("SC_CLK_TCK")


def take_leases(nodes: Sequence[NodeProcess], leases: int) -> None:
    for request in range(leases // LOCKS_PER_REQUEST):
        resources = [f"{{{request}}}:{number}" for number in range(LOCKS_PER_REQUEST)]
        nodes[request % len(nodes)].ok("/lock/acquire", resources=resources, owner="holder", ttl_ms=LEASE_MS)


def measure_recovery(event: str, nodes: Sequence[NodeProcess], redis: RedisServer) -> None:
    """Print what it costs from now until a free lock is granted again."""
    began_s, nodes_s, redis_s = time.monotonic(), cpu_s(nodes), cpu_s([redis])
    body = {"resource": event, "owner": "probe", "timeout": 0}
    wait_until(lambda: nodes[0].post("/lock/acquire", body).status == 200, "a grant", 120)
    took_s, nodes_s, redis_s = time.monotonic() - began_s, cpu_s(nodes) - nodes_s, cpu_s([redis]) - redis_s
    assert nodes[0].get("/lock/%7B0%7D:0").json["holder_count"] == 1
    print(f"{event}: {nodes_s + redis_s:.2f} s of CPU (nodes {nodes_s:.2f}, Redis {redis_s:.2f}) in {took_s:.2f} s")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--leases", type=int, default=30_000)
    leases = parser.parse_args().leases
    with (
        tempfile.TemporaryDirectory() as folder,
        redis_server(Path(folder) / "redis") as redis,
        cluster(Path(folder), redis.url) as nodes,
    ):
        take_leases(nodes, leases)
        ask(redis, "FLUSHALL")
        measure_recovery("FLUSHALL", nodes, redis)
        ask(redis, "SAVE")
        redis.kill()
        redis.start()
        measure_recovery("restart", nodes, redis)


if __name__ == "__main__":
    main()
