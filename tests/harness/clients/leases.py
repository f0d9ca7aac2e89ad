"""Lets a test see the renewal or the end of a lease that is too long to lapse on a busy machine.

When renewals are really due is checked on moved or virtual time: see tests/client/lock/test_renewal.py and
tests/client/worker/runtime/test_leases.py.
"""

from collections.abc import Callable
from importlib import import_module
from typing import TYPE_CHECKING

from tests.harness.clients.client_clock import LEASE_S

if TYPE_CHECKING:  # programs under test import this module, and should start without pytest
    from tests.harness.support import RedisServer

SOON = 0.5 / LEASE_S
"""Half a second, as a fraction of the lease."""


def renew_early(assign: Callable[[object, str, float], None] = setattr) -> None:
    """Makes the Python client renew locks and deliveries of `LEASE_S` twice a second."""
    for module, names in {
        "simpul.lock.hold": ("_RENEWED_AFTER", "_RENEWAL_PAUSE"),
        "simpul.worker.pipeline.leases": ("_EXTEND_AFTER", "_CHECK_EVERY"),
    }.items():
        for name in names:
            assign(import_module(module), name, SOON)


def expire_deliveries(redis: "RedisServer", topic: str, within_s: float) -> None:
    """Ends the visibility timeouts now that would end within this time."""
    with redis.client() as client:
        now_ms = client.time()[0] * 1000
        for key in client.keys(f"simpul:*inflight:{topic}"):
            for message_id in client.zrangebyscore(key, 0, now_ms + (within_s + 1) * 1000):
                client.zadd(key, {message_id: now_ms}, xx=True)
            prefix = key.decode().removesuffix(f"inflight:{topic}")
            client.zadd(f"{prefix}due", {f"{prefix}ready:{topic}": now_ms})
            client.publish(prefix.partition("{")[0] + "wake", f"@{prefix}due")  # as lua/queue/lib/storage/due.lua does
