"""The servers of the measurement: a replication group of three, and one node that waits for both replicas."""

import os
from statistics import median
from time import perf_counter
from typing import NamedTuple

from loadtest.stage import Stage
from tests.harness.redis.replication_group import GroupMember, ReplicationGroup, replication_group
from tests.harness.redis.simulated_disk import disk_group
from tests.harness.support import DEFAULT_FLAVOUR, NodeProcess, founders, running

_FLAVOURS = (DEFAULT_FLAVOUR,) * 3
_OPTIONS = ("--auto-aof-rewrite-percentage", "0", "--client-output-buffer-limit", "replica 0 0 0")


class Disk(NamedTuple):
    appendfsync: str = "always"
    fsync_ms: float | None = None
    """With this, a pause of that length replaces each fsync of the machine's disk."""


class Servers(NamedTuple):
    primary: GroupMember
    node: NodeProcess


def start(stage: Stage, disk: Disk) -> Servers:
    group: ReplicationGroup
    options = (*_OPTIONS, "--appendfsync", disk.appendfsync)
    if disk.fsync_ms is None:
        group = stage.enter_context(replication_group(stage.folder(), _FLAVOURS, *options))
    else:
        group = stage.enter_context(disk_group(stage.folder(), _FLAVOURS, *options, fsync_ms=disk.fsync_ms))
    (node,) = stage.enter_context(running(founders(stage.folder(), group.url, 1, SIMPUL_LOG_LEVEL="warning")))
    primary, *_ = group.wait_until_in_sync(node)
    return Servers(primary, node)


def measure_fsync_ms(stage: Stage) -> float:
    """The median time of an fsync after a short append, on the machine's disk."""
    times_s = []
    with (stage.folder() / "probe").open("ab", buffering=0) as file:
        for _ in range(200):
            file.write(b"x" * 200)
            began = perf_counter()
            os.fsync(file.fileno())
            times_s.append(perf_counter() - began)
    return median(times_s) * 1000
