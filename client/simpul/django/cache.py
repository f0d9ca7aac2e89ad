"""The backend for CACHES."""

from __future__ import annotations

import logging
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import datetime, timedelta
from functools import cache
from math import inf
from time import time
from typing import TYPE_CHECKING, Any

from django.core.cache.backends.base import DEFAULT_TIMEOUT, default_key_func
from django.utils.module_loading import import_string

from simpul import Simpul
from simpul.common.seconds import Seconds
from simpul.django.cache_core import CoreCache, on_outage
from simpul.django.cache_keys import KeyPattern, escape_pattern, is_valid_name, scope_of
from simpul.django.hashed_keys import HashedKeys, is_hash_or_original, may_begin_hash

if TYPE_CHECKING:
    from simpul.redis_lock import Lock

_log = logging.getLogger("simpul")


class SimpulCache(CoreCache):
    """A cache in a Simpul cluster. LOCATION names the nodes. This class adds the methods of django-redis."""

    def __init__(self, location: str | Sequence[str], params: Mapping[str, Any]) -> None:
        super().__init__(location, params)
        self._reverse_key = params.get("REVERSE_KEY_FUNCTION")

    def lock(  # noqa: PLR0917 - the signature of django-redis
        self,
        key: Any,
        version: int | None = None,
        timeout: Seconds | None = None,
        sleep: Seconds = 0.1,
        blocking: bool = True,
        blocking_timeout: Seconds | None = None,
        *,
        thread_local: bool = True,
    ) -> Lock:
        """A lock of the cluster, with the interface of redis-py's. Waiters do not poll, so `sleep` has no effect."""
        from simpul.redis_lock import Lock  # noqa: PLC0415 - it imports redis-py, if that is installed

        return Lock(self._client, self._name(key, version), timeout, sleep, blocking, blocking_timeout, thread_local)

    def ttl(self, key: Any, version: int | None = None) -> int | None:
        """The remaining seconds: 0 for a missing key, and None for one that does not expire."""
        ms = self.pttl(key, version)
        return ms and (ms + 500) // 1000

    @on_outage(None)
    def pttl(self, key: Any, version: int | None = None) -> int | None:
        seconds = self._reader.ttl(self._name(key, version))
        return None if seconds == inf else round((seconds or 0) * 1000)

    @on_outage(False)
    def persist(self, key: Any, version: int | None = None) -> bool:
        """Removes the timeout of a key. Returns whether it had one."""
        return self._writer.ttl(self._name(key, version)) not in (None, inf) and self.touch(key, None, version)

    def expire(self, key: Any, timeout: Seconds | None, version: int | None = None) -> bool:
        return self.touch(key, timeout, version)

    def pexpire(self, key: Any, timeout: Seconds, version: int | None = None) -> bool:
        is_ms = timeout is not DEFAULT_TIMEOUT and not isinstance(timeout, timedelta)
        return self.touch(key, float(timeout) / 1000 if is_ms else timeout, version)  # type: ignore[arg-type]

    def expire_at(self, key: Any, when: float | datetime, version: int | None = None) -> bool:
        return self.touch(key, (when.timestamp() if isinstance(when, datetime) else when) - time(), version)

    def pexpire_at(self, key: Any, when: float | datetime, version: int | None = None) -> bool:
        return self.expire_at(key, when if isinstance(when, datetime) else when / 1000, version)

    @on_outage(list)
    def keys(self, search: str, version: int | None = None) -> list[str]:
        """The keys that match a pattern, except those that are stored under their hash."""
        pattern = self._pattern(search, version, self.key_prefix)
        return [self._original_of(key) for key in _matching(self._reader, self._scope, pattern)]

    def iter_keys(self, search: str, itersize: int | None = None, *, version: int | None = None) -> Iterator[str]:
        return iter(self.keys(search, version))

    @on_outage(0)
    def delete_pattern(
        self, pattern: str, version: int | None = None, prefix: str | None = None, *, itersize: int | None = None
    ) -> int:
        """Removes the keys that match, and returns their number.

        Hashed keys whose original is unknown are removed too, so that none stays stale. They are not counted.
        """
        prefix = self.key_prefix if prefix is None else prefix
        scope, parsed = scope_of(prefix), self._pattern(pattern, version, prefix)
        if parsed.is_prefix_only and is_valid_name(scope + parsed.prefix) and not may_begin_hash(parsed.prefix):
            removed = self._writer.invalidate(prefix=scope + parsed.prefix)
        else:
            removed = self._remove(scope + key for key in _matching(self._writer, scope, parsed))
        matching, unknown = HashedKeys(self._writer, scope).candidates(parsed)
        self._remove(unknown)
        return removed + self._remove(matching)

    def _original_of(self, stored: str) -> str:
        """The key that the program has given. With Django's KEY_FUNCTION, a stored key lacks the KEY_PREFIX."""
        is_default = self.key_func is default_key_func
        if (reverse_key := self._reverse_key) and not callable(reverse_key):
            reverse_key = _import_reverse_key(str(reverse_key))
        if not reverse_key:
            return stored.split(":", 1 if is_default else 2)[-1]
        original: str = reverse_key(f"{self.key_prefix}:{stored}" if is_default else stored)
        return original

    def _pattern(self, pattern: str, version: int | None, prefix: str) -> KeyPattern:
        escaped_version = escape_pattern(self.version if version is None else version)
        if self.key_func is default_key_func:
            return KeyPattern(f"{escaped_version}:{pattern}")
        return KeyPattern(self.key_func(pattern, escape_pattern(prefix), escaped_version))


@cache
def _import_reverse_key(path: str) -> Callable[[str], str] | None:
    """The setting may be left over from django-redis, which need not be installed."""
    try:
        function: Callable[[str], str] = import_string(path)
    except (ImportError, TypeError, ValueError) as error:
        _log.warning("REVERSE_KEY_FUNCTION %r is ignored: %s. Correct it, or remove it from CACHES.", path, error)
        return None
    return function


def _matching(client: Simpul, scope: str, pattern: KeyPattern) -> list[str]:
    """The matching keys, without the scope."""
    names = client.list_keys(scope + pattern.prefix) if is_valid_name(scope + pattern.prefix) else []
    keys = (name.removeprefix(scope) for name in names)
    return [key for key in keys if not is_hash_or_original(key) and pattern.matches(key)]
