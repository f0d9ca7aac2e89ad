"""Keys that nodes would refuse are stored under their hash, which no pattern can match.

So a value that must not be lost gets a second entry, with its original key. Any pattern may remove the other values,
as an eviction may.
"""

from __future__ import annotations

import hashlib
import re
import time
from contextlib import suppress

from simpul import Simpul
from simpul.django.cache_keys import KeyPattern
from simpul.errors import BodyTooLarge, PayloadTooLarge

_SUFFIX = ":key"
_HASH = re.compile("#[0-9a-f]{64}")
_START_OF_HASH = re.compile("(#[0-9a-f]{0,64})?")
_TTL_S_MAX = 365 * 24 * 60 * 60
_SPARE_S = 60
"""How much longer an original key is kept than its value, for slow writes and clocks that differ."""
_Original = tuple[bytes, float]
"""The key, and the time until which it is needed."""


def is_hash(key: str) -> bool:
    """Whether a key has the form of a hashed one. A KEY_FUNCTION may make other keys that begin with "#"."""
    return key.startswith("#") and _HASH.fullmatch(key) is not None


def is_hash_or_original(key: str) -> bool:
    return is_hash(key.removesuffix(_SUFFIX))


def may_begin_hash(prefix: str) -> bool:
    return _START_OF_HASH.fullmatch(prefix[:65]) is not None


class HashedKeys:
    """The hashed keys of one cache."""

    def __init__(self, client: Simpul, scope: str) -> None:
        self._client = client
        self._scope = scope

    def name_of(self, key: str) -> str:
        """A key that has the form of a hash stands for itself."""
        hashed = key if is_hash(key) else "#" + hashlib.sha256(key.encode(errors="surrogatepass")).hexdigest()
        return self._scope + hashed

    def keep_original(self, key: str, ttl: float | None) -> None:
        """Call this before a value is written or extended. The write may fail, so no lifetime is shortened."""
        name, ttl = self.name_of(key) + _SUFFIX, min(ttl or _TTL_S_MAX, _TTL_S_MAX - _SPARE_S)
        known, until = self._client.get(name, type=_Original, strong=True), time.time() + ttl
        if known is None or known[1] < until:
            with suppress(PayloadTooLarge, BodyTooLarge):  # a key of a megabyte stays unknown
                self._client.put(name, (key.encode(errors="surrogatepass"), until), ttl=ttl + _SPARE_S)

    def candidates(self, pattern: KeyPattern) -> tuple[list[str], list[str]]:
        """The names of the values whose keys match, and of those whose keys are unknown."""
        listed = self._client.list_keys(f"{self._scope}#")
        names = [name for name in listed if is_hash(name.removeprefix(self._scope))]
        originals = self._client.get_many([name + _SUFFIX for name in names], type=_Original, strong=True)
        keys = {name.removesuffix(_SUFFIX): key.decode(errors="surrogatepass") for name, (key, _) in originals.items()}
        matching = [name for name, key in keys.items() if pattern.matches(key)]
        return matching, [name for name in names if name not in keys]
