"""Renews the fill token of `get_or_put`, so that its function may take longer than Redis keeps a token.

Redis forgets a token some time after the key's latest lease, so that a killed process leaves nothing behind. A further
lease restarts that time. It leaves the first token valid, but only if the key was not written or removed meanwhile.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from typing import Protocol

from simpul.api_types import FILL_TOKEN_S
from simpul.cache import cache_calls
from simpul.cache.filling import release_lease
from simpul.cache.reader import CacheReader
from simpul.common.process import current_process
from simpul.error import SimpulError
from simpul.transport.call import Flow

INTERVAL_S = FILL_TOKEN_S / 4
"""The token survives two renewals in a row that fail."""
_LEASE_S = 1.0
"""How long other callers wait at most if the release of a renewal's lease fails."""


class _Client(Protocol):
    _cache_reader: CacheReader

    def _call_later(self, delay_s: float, action: Callable[[], None]) -> Callable[[], None]: ...

    def _run_in_background(self, flow: Flow[None], name: str) -> None: ...


class TokenRenewal:
    """Surrounds the computation of a value. It does nothing for a caller without a token."""

    def __init__(self, client: _Client, key: str, fill_token: str | None, *, is_refresh: bool) -> None:
        self._client = client
        self._key = key
        self._is_refresh = is_refresh
        self._is_needed = fill_token is not None
        self._process = current_process()
        self._cancel_timer: Callable[[], None] | None = None

    def __enter__(self) -> None:
        if self._is_needed:
            self._cancel_timer = self._client._call_later(INTERVAL_S, self._on_timer)

    def __exit__(self, *_: object) -> None:
        self._is_needed = False
        if self._cancel_timer is not None and self._process is current_process():
            self._cancel_timer()

    def _on_timer(self) -> None:
        # Under gevent, the timers of a process keep running in its forked children.
        if self._is_needed and self._process is current_process():
            self._cancel_timer = self._client._call_later(INTERVAL_S, self._on_timer)
            self._client._run_in_background(self._renew(), "simpul-fill-token")

    def _renew(self) -> Flow[None]:
        """The next renewal makes up for one that fails. Only a refresh gets a lease while the key has a value."""
        with suppress(SimpulError):
            if self._is_refresh:
                read = yield from cache_calls.take_over_lease(self._key, _LEASE_S)
            else:
                read = yield from self._client._cache_reader.read(self._key, strong=True, fill=_LEASE_S)
            yield from release_lease(self._key, read)
