"""Gives each outcome of children the place of its call, also if a later run passes the calls in another order.

The digest that the first request stores has a short hash for each call. All clients derive it in this way.
"""

from __future__ import annotations

import hashlib
from base64 import urlsafe_b64encode
from collections import defaultdict, deque
from collections.abc import Iterable

from simpul.common.payload.values import json_of
from simpul.tasks.functions import TaskCall
from simpul.tasks.origin import origin_of

_HASH_CHARS = 6
_PREFIX = "="
"""The digests of 0.19.0 and earlier lack it, and have no hash for each call."""


def digest_of(calls: Iterable[TaskCall]) -> str:
    return _PREFIX + "".join(map(_hash_of, calls))


def places_of(stored_digest: str, digest: str, count: int) -> list[int]:
    """For each of the `count` stored children, its place among this run's calls.

    A child whose call is not passed again, as with a timestamp among its arguments, gets the first remaining place.
    """
    if stored_digest == digest or not stored_digest.startswith(_PREFIX):
        return list(range(count))
    places_by_hash: dict[str, deque[int]] = defaultdict(deque)
    for place, call_hash in enumerate(_hashes_in(digest)[:count]):
        places_by_hash[call_hash].append(place)
    matched = {}
    for index, call_hash in enumerate(_hashes_in(stored_digest)[:count]):
        if places := places_by_hash.get(call_hash):
            matched[index] = places.popleft()
    remaining = iter(sorted(set(range(count)).difference(matched.values())))
    return [matched[index] if index in matched else next(remaining) for index in range(count)]


def has_other_calls(stored_digest: str, digest: str) -> bool:
    if stored_digest == digest or not stored_digest.startswith(_PREFIX):
        return False
    return sorted(_hashes_in(stored_digest)) != sorted(_hashes_in(digest))


def _hash_of(call: TaskCall) -> str:
    origin = origin_of(call)
    key = (origin.options.get("key") if origin else None) or ""
    content = str.__str__(key).encode(errors="replace") if isinstance(key, str) else b""  # publishing refuses others
    return urlsafe_b64encode(hashlib.sha256(content + b"\0" + json_of(call)).digest())[:_HASH_CHARS].decode()


def _hashes_in(digest: str) -> list[str]:
    return [digest[start : start + _HASH_CHARS] for start in range(len(_PREFIX), len(digest), _HASH_CHARS)]
