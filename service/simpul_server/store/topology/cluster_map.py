"""Computes which primary owns which hash slot, from the reports of several nodes of a Redis Cluster.

Nodes may disagree for a moment, or for longer if one was cut off. Redis Cluster settles such a dispute by the config
epoch: if two primaries claim a slot, the one with the higher epoch owns it. This map uses the same rule.
"""

from collections.abc import Iterable
from typing import Any, NamedTuple

from redis.crc import key_slot

from simpul_server.keys import Partition
from simpul_server.settings.redis_url import join, split


class Claim(NamedTuple):
    """A primary's claim to the slots `first` to `last`, as reported by one node."""

    config_epoch: int
    first: int
    last: int
    address: str


class View(NamedTuple):
    """The report of one node about the cluster."""

    claims: tuple[Claim, ...]
    addresses: tuple[str, ...]
    """The addresses of all nodes with slots, primaries first. They are queried the next time."""


def slot_of(partition: Partition) -> int:
    """The slot of a partition. All its keys have the same hash tag, so any of them gives the slot."""
    return int(key_slot(partition.fence))


def parse_view(seen_from: str, slots: list[Any], nodes: bytes) -> View:
    """Parses the replies of CLUSTER SLOTS (addresses for clients) and CLUSTER NODES (config epochs).

    An address without a host means the node that was queried. Raises ValueError for other replies.
    """
    queried_host = split(seen_from)[0]
    epochs = {}
    for line in nodes.decode().splitlines():
        words = line.split(" ")
        epochs[words[0]] = int(words[6])
    claims, primaries, replicas = [], [], []
    for first, last, primary, *others in slots:
        address = _address(primary, queried_host)
        claims.append(Claim(epochs.get(primary[2].decode(), 0), first, last, address))
        primaries.append(address)
        replicas += [_address(other, queried_host) for other in others]
    return View(tuple(claims), tuple(dict.fromkeys((*primaries, *replicas))))


def owners(partitions: Iterable[Partition], views: Iterable[View]) -> dict[int, str | None]:
    """The address of each partition's primary by the partition's number; None if no primary claims its slot."""
    claims = [claim for report in views for claim in report.claims]
    found: dict[int, str | None] = {}
    for partition in partitions:
        slot = slot_of(partition)
        best = max((claim for claim in claims if claim.first <= slot <= claim.last), default=None)
        found[partition.number] = best.address if best else None
    return found


def _address(node: list[Any], queried_host: str) -> str:
    host = (node[0] or b"").decode()
    return join(host if host not in ("", "?") else queried_host, node[1])
