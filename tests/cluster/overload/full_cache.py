"""`python -m tests.cluster.overload.full_cache` writes four times `maxmemory` at 5 MB/s, and prints what happened."""

import argparse
import asyncio
import tempfile
from pathlib import Path

from tests.harness.clients.cache_overfill import overfill
from tests.harness.redis.redis_servers import ask
from tests.harness.support import cluster, redis_server


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--maxmemory-mb", type=int, default=32)
    parser.add_argument("--value-bytes", type=int, default=10_000)
    parser.add_argument("--batch", type=int, default=1, help="values in one request")
    options = parser.parse_args()
    maxmemory = options.maxmemory_mb * 1_000_000
    with tempfile.TemporaryDirectory() as folder, redis_server(Path(folder, "redis")) as server:
        ask(server, "CONFIG", "SET", "maxmemory", maxmemory)
        with cluster(Path(folder), server.url) as nodes:
            print(asyncio.run(overfill(nodes, [server], 4 * maxmemory, options.value_bytes, options.batch)))


if __name__ == "__main__":
    main()
