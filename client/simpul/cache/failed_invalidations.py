"""Repeats the invalidations of cached functions that have failed, so that no outdated result survives an outage.

A late removal is harmless only for a result that is computed again. So `invalidate` of the client is never repeated.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import islice

from simpul.api_types import INVALIDATE_BATCH_MAX, InvalidateRequest
from simpul.cache import cache_calls
from simpul.cache.local_cache import LocalCache
from simpul.error import SimpulError
from simpul.transport.call import Flow, call
from simpul.transport.request_id import new_request_id

KEYS_MAX = 100_000
"""How many keys a client remembers. Further failures are only raised."""


class FailedInvalidations:
    """Threads may share it."""

    def __init__(self, local: LocalCache) -> None:
        self._local = local
        self.keys: dict[str, object] = {}
        """Each key with a mark of its latest failure. A repeat that began before that failure does not make up for
        it."""

    def invalidate(self, keys: Sequence[str]) -> Flow[int]:
        """Removes results. If that fails or is interrupted, remembers their keys."""
        try:
            with self._local.writing(keys):
                return (yield from cache_calls.invalidate(keys)) if keys else 0
        except BaseException as error:
            if not _is_final(error) and len(self.keys) < KEYS_MAX:
                self.keys.update(dict.fromkeys(keys, object()))
            raise

    def repeat(self, next_key: str) -> Flow[None]:
        """Repeats one batch, which includes the key that is about to be read. Raises the errors of the cache."""
        failed = self.keys.copy()
        batch = dict(islice(failed.items(), INVALIDATE_BATCH_MAX - 1))
        if next_key in failed:
            batch[next_key] = failed[next_key]
        if not batch:
            return
        try:
            with self._local.writing(batch):
                yield call(InvalidateRequest(keys=list(batch), request_id=new_request_id()), is_optional=True)
        except SimpulError as error:
            if _is_final(error):
                self._forget(batch)
            raise
        self._forget(batch)

    def _forget(self, batch: dict[str, object]) -> None:
        for key, failure in batch.items():
            if self.keys.get(key) is failure:
                self.keys.pop(key, None)


def _is_final(error: BaseException) -> bool:
    """Whether a repeat would be refused too, as with an API key that may not write."""
    return isinstance(error, SimpulError) and error.retry == "no" and 400 <= error.status < 500
