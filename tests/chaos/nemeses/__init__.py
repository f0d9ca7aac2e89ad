"""Faults, each a plain function of a world: see registry.py for what is said of each."""

from tests.chaos.nemeses import (
    clocks,
    data_loss,
    group,
    group_disks,
    nodes,
    redis_connections,
    redis_without_loss,
    refused_writes,
    two_faults,
)
from tests.chaos.nemeses.registry import Nemesis, in_order

__all__ = [
    "NEMESES",
    "Nemesis",
    "clocks",
    "data_loss",
    "group",
    "group_disks",
    "nodes",
    "redis_connections",
    "redis_without_loss",
    "refused_writes",
    "two_faults",
]

NEMESES = in_order()
