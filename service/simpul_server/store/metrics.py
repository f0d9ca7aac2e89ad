"""Metrics about this node's connections to Redis for Prometheus."""

from collections.abc import Iterator

from prometheus_client.core import GaugeMetricFamily, Metric

from simpul_server.runtime.prometheus_helpers import counters, gauges, histograms
from simpul_server.store.connection.offers import GUARDS
from simpul_server.store.connection.subscriber import Subscriber
from simpul_server.store.scripts.scripts import Scripts
from simpul_server.store.topology.primaries import Primaries


def store_metrics(scripts: Scripts, primaries: Primaries, subscriber: Subscriber) -> Iterator[Metric]:
    about = "Time from the call of a script to its reply."
    yield histograms("simpul_script_seconds", about, "script", scripts.latency)
    yield from gauges(
        ("simpul_store_in_flight", "Script calls that wait for a reply from Redis.", primaries.in_flight),
        ("simpul_store_up", "1 while the primaries of all partitions are connected.", int(primaries.is_up)),
        ("simpul_subscription_up", "1 while this node receives invalidations and wake-ups.", int(subscriber.is_up)),
        (
            "simpul_replicas_in_sync",
            "The fewest replicas that responses wait for, over all primaries.",
            _in_sync(primaries),
        ),
        ("simpul_store_memory_ratio", "The highest share of maxmemory that a primary uses.", _memory_ratio(primaries)),
    )
    yield from counters(("simpul_store_connects", "Connections to Redis that were established.", primaries.connects))
    yield _risks(primaries)


def _in_sync(primaries: Primaries) -> int:
    return min(len(link.barrier.copies.replicas) if link.barrier else 0 for link in primaries.table)


def _memory_ratio(primaries: Primaries) -> float:
    limits = (link.memory for link in primaries.links)
    percents = (limit.percent_max + limit.points_above for limit in limits if limit.points_above is not None)
    return max(percents, default=0) / 100


def _risks(primaries: Primaries) -> Metric:
    about = "1 while a primary has this risk, against which the node has no guard there."
    family = GaugeMetricFamily("simpul_store_risk", about, labels=["risk"])
    found = {risk.name for link in primaries.links for risk in link.guards_off}
    for name in GUARDS:
        family.add_metric([name], int(name in found))
    return family
