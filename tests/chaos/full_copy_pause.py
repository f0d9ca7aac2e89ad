"""`python -m tests.chaos.full_copy_pause`: how long writes pause if they must wait for a full copy, by release.

A group with `appendfsync always` runs on the machine's real disk. One replica dies, and the other one restarts with an
empty folder. Writes resume when that one counts as in sync. A client publishes all the time.
"""

import argparse
import os
import statistics
import sys
import tempfile
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

from tests.chaos.group_servers import FaultyMember, Variant, faulty_group
from tests.chaos.nemeses.group_steps import restart
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import OWN_FLAVOUR, NodeProcess, founders, running, wait_until

BASELINE = "0.18.0"
"""The last release in which a replica counted as soon as it had the copy in its memory."""
VALUE_BYTES = 200
KEYS_PER_CALL = 5_000
COPY_S_MAX = 300.0


class Times(NamedTuple):
    """Seconds since the restart of the replica."""

    loaded_s: float
    rewritten_s: float
    acknowledged_s: float


def _fill(primary: FaultyMember, megabytes: int) -> None:
    """The values are random hexadecimal digits, which Redis cannot compress."""
    with primary.client() as client:
        while client.info("memory")["used_memory_dataset"] < megabytes * 1_000_000:
            client.mset({os.urandom(8).hex(): os.urandom(VALUE_BYTES // 2).hex() for _ in range(KEYS_PER_CALL)})
            client.wait(2, 0)


def _is_rewriting(info: dict) -> bool:
    return bool(info.get("aof_rewrite_in_progress") or info.get("aof_rewrite_scheduled"))


def _time_recovery(node: NodeProcess, replica: FaultyMember) -> Times:
    began_at_s = time.monotonic()
    reached_s: dict[str, float] = {}

    def note(stage: str) -> None:
        reached_s.setdefault(stage, time.monotonic() - began_at_s)

    def has_copy_on_disk() -> bool:
        info = replica.info("default")
        if info.get("master_link_status") == "up":
            note("loaded_s")
            if not _is_rewriting(info):
                note("rewritten_s")
        return "rewritten_s" in reached_s

    with ThreadPoolExecutor(1) as pool:
        watching = pool.submit(wait_until, has_copy_on_disk, "the copy to reach the disk", COPY_S_MAX)
        message = {"topic": "t", "data": 1}
        wait_until(lambda: node.post("/queue/publish", message).status == 200, "a publish", COPY_S_MAX)
        note("acknowledged_s")
        watching.result()
    return Times(**reached_s)


def measure(folder: Path, flavour: str, megabytes: int, version: str | None) -> Times:
    """Without a `version`, the nodes run this checkout."""
    options = ("--appendfsync", "always", "--auto-aof-rewrite-percentage", "0")
    with faulty_group(folder / "redis", Variant(flavour), *options) as group:
        nodes = founders(folder, group.url)
        if version:
            release = Release(COMMITS[version], folder)
            nodes = [release.install(node) for node in nodes]
        with running(nodes):
            _fill(group.wait_until_in_sync(nodes[0])[0], megabytes)
            _, dead, emptied = group.wait_until_in_sync(nodes[0])
            dead.kill()
            restart(emptied, has_disk=False)
            return _time_recovery(nodes[0], emptied)


def main(arguments: Sequence[str]) -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.chaos.full_copy_pause", description=__doc__)
    parser.add_argument("--megabytes", type=int, default=300, help="the size of the data in the memory of Redis")
    parser.add_argument("--runs", type=int, default=3, help="of each release; the table has the medians")
    parser.add_argument("--flavour", default=OWN_FLAVOUR, help="the server, such as redis-8 or valkey-9")
    options = parser.parse_args(arguments)
    runs: dict[str | None, list[Times]] = {BASELINE: [], None: []}
    for _ in range(options.runs):
        for version, times in runs.items():
            with tempfile.TemporaryDirectory(prefix="simpul-full-copy-") as folder:
                times.append(measure(Path(folder), options.flavour, options.megabytes, version))
    print("| nodes | the copy is loaded after | it is on the disk after | writes pause for |")
    print("|---|--:|--:|--:|")
    for version, times in runs.items():
        medians = " | ".join(f"{statistics.median(column):.1f} s" for column in zip(*times, strict=True))
        print(f"| {version or 'this checkout'} | {medians} |")
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
