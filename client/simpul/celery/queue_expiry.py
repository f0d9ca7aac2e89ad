"""Removes the queues of fanout exchanges that nobody has used for their `expires`.

Such a queue is an ordinary topic with a lease: a value in the cache that its readers renew. Whoever publishes or binds
to the exchange removes the queues whose leases have ended.
"""

from __future__ import annotations

import logging
import time
from collections.abc import Callable
from contextlib import suppress

from simpul import Simpul, SimpulError, VersionMismatch
from simpul.celery.bindings import Binding, Bindings

EXPIRES_S_MAX = 364 * 24 * 3600.0
"""A lease must fit into the longest lifetime of a value. A queue with a longer `expires` stays."""
_RENEW_EVERY_S = 3.0
_MARGIN_S = 5.0
"""Added to each lease, for the uses between two renewals and for a consumer's last long poll."""
_REMOVING = 0.0
"""The value of a lease while its queue is removed. Otherwise the value is the queue's `expires`."""
_REMOVAL_S_MAX = 30.0
_log = logging.getLogger("simpul.celery")


class QueueExpiry:
    """Belongs to one connection. Queues are named by their topics."""

    def __init__(self, client: Callable[[], Simpul], bindings: Bindings, prefix: str) -> None:
        self._client = client
        self._bindings = bindings
        self._prefix = prefix
        self._expires_s: dict[str, float | None] = {}
        self._renew_at: dict[str, float] = {}
        self._lapsed: set[str] = set()
        """Queues that may have lost their bindings. An interrupted declaration may have restored only the lease."""
        self._has_warned = False

    def declare(self, topic: str, expires_s: float) -> None:
        """Starts the lease again. Waits for a removal that is in progress, because that would purge new messages."""
        key = self._key(topic)
        while True:
            lease = self._client().entry(key)
            if lease and lease.value == _REMOVING:
                self._client().changes({key: lease.version}, wait=1)
                continue
            with suppress(VersionMismatch):
                self._client().put(key, expires_s, ttl=expires_s + _MARGIN_S, if_version=lease.version if lease else 0)
                self._expires_s[topic] = expires_s
                return

    def discover(self, topic: str) -> None:
        """Reads once whether a queue expires, because a reader may know it only by its name."""
        if topic not in self._expires_s:
            self._expires_s[topic] = self._client().get(self._key(topic), strong=True)

    def forget(self, topic: str) -> None:
        self._expires_s.pop(topic, None)
        self._renew_at.pop(topic, None)

    def renew(self, topic: str, declare_again: Callable[[], None]) -> None:
        """Records a use. Sends no request for a queue that does not expire."""
        expires_s, now = self._expires_s.get(topic), time.monotonic()
        if not expires_s or now < self._renew_at.get(topic, 0):
            return
        key = self._key(topic)
        is_leased = self._client().get(key, _REMOVING, strong=True) != _REMOVING
        if not is_leased or not self._client().touch(key, expires_s + _MARGIN_S):
            self._lapsed.add(topic)
        if topic in self._lapsed:
            declare_again()
            self._lapsed.discard(topic)
        self._renew_at[topic] = now + _RENEW_EVERY_S

    def live_bindings(self, table: str) -> set[Binding]:
        """Removes the expired queues of a table, and returns its other bindings."""
        bindings = self._bindings.read(table)
        permanent = {binding.topic for binding in bindings if not binding.expires_s}
        keys = {binding: self._key(binding.topic) for binding in bindings if binding.topic not in permanent}
        leases = self._client().get_many(set(keys.values()), strong=True) if keys else {}
        for binding, key in keys.items():
            try:
                if leases.get(key) == _REMOVING or (key not in leases and self._remove_if_unused(table, binding)):
                    bindings.remove(binding)
            except SimpulError as error:  # it must not keep a message from the other queues
                if not self._has_warned:
                    _log.warning("The queue %s has expired, but could not be removed. %s", binding.topic, error)
                self._has_warned = True
        return bindings

    def _remove_if_unused(self, table: str, binding: Binding) -> bool:
        client, key = self._client(), self._key(binding.topic)
        topic = client.topic(binding.topic)
        status = topic.status()
        if status.consumers or status.inflight:
            self.declare(binding.topic, binding.expires_s)
            return False
        try:
            client.put(key, _REMOVING, ttl=_REMOVAL_S_MAX, if_version=0)
        except VersionMismatch:
            return not client.get(key, strong=True)  # another program has declared it, or removes it
        try:
            topic.purge("delayed")
            topic.purge("ready")
            self._bindings.remove_expired(table, binding)  # last, so that an interrupted removal is repeated
        finally:
            client.invalidate(key)
        return True

    def _key(self, topic: str) -> str:
        return f"{self._prefix}queue-lease:{topic.removeprefix(self._prefix)}"
