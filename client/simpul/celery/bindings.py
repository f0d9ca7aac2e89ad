"""The bindings of exchanges: which topics get a message. They are kept in the cache, where all programs find them."""

from __future__ import annotations

import re
from collections.abc import Callable
from contextlib import suppress
from typing import NamedTuple

from simpul import Simpul, VersionMismatch

_EXPIRES = re.compile(r"\(\?#expires=(.+)\)")


class Binding(NamedTuple):
    pattern: str
    """A regular expression for the routing keys."""
    topic: str
    message_ttl: float | None

    def expiring(self, expires_s: float) -> Binding:
        """This binding of a fanout exchange, for a queue with `expires`.

        The time is stored as a comment in the pattern. A binding without the comment keeps the queue.
        """
        return self._replace(pattern=f"(?#expires={expires_s})")

    def without_expiry(self) -> Binding:
        return self._replace(pattern="") if self.expires_s else self

    @property
    def expires_s(self) -> float:
        """0 if the queue does not expire."""
        comment = _EXPIRES.fullmatch(self.pattern)
        return float(comment[1]) if comment else 0


class Bindings:
    """A table has the bindings of an exchange, or those of one routing key of a direct exchange."""

    def __init__(self, client: Callable[[], Simpul], prefix: str) -> None:
        self._client = client
        self._prefix = prefix
        self._own: dict[str, set[Binding]] = {}
        """What this connection has bound. It still counts after Redis has lost the tables."""

    def add(self, table: str, binding: Binding, ttl: float | None) -> None:
        """`ttl`: after how many seconds the table expires, if this is its only binding and nobody adds it again."""
        self._change(table, lambda found: found | {binding}, ttl)
        self._own.setdefault(table, set()).add(binding)

    def remove(self, table: str, binding: Binding) -> None:
        """Removes a binding, with whichever `expires` its queue was declared."""
        self._remove(table, lambda found: {other for other in found if other.without_expiry() != binding})

    def remove_expired(self, table: str, binding: Binding) -> None:
        self._remove(table, lambda found: found - {binding})

    def read(self, table: str) -> set[Binding]:
        found: list[Binding] = self._client().get(self._key(table), [], type=list[Binding], strong=True)
        return {*found, *self._own.get(table, ())}

    def _remove(self, table: str, remaining: Callable[[set[Binding]], set[Binding]]) -> None:
        self._change(table, remaining, None)
        if own := remaining(self._own.pop(table, set())):
            self._own[table] = own

    def _change(self, table: str, change: Callable[[set[Binding]], set[Binding]], ttl: float | None) -> None:
        key = self._key(table)
        while True:
            entry = self._client().entry(key, type=list[Binding])
            before = set(entry.value) if entry else set()
            after = change(before)
            if after == before and ttl is None:
                return
            # An empty table expires. A removal could not name the version that it means.
            lifetime = 1.0 if not after else ttl if len(after) == 1 else None
            with suppress(VersionMismatch):
                self._client().put(key, list(after), ttl=lifetime, if_version=entry.version if entry else 0)
                return

    def _key(self, table: str) -> str:
        return f"{self._prefix}bindings:{table}"


def matching(bindings: set[Binding], routing_key: str) -> dict[str, float | None]:
    """The topics that get a message, each with the longest lifetime that one of its bindings allows."""
    matches = [binding for binding in bindings if re.match(binding.pattern, routing_key)]
    matches.sort(key=lambda binding: binding.message_ttl or float("inf"))
    return {binding.topic: binding.message_ttl for binding in matches}


def pattern_of(binding_key: str) -> str:
    """As in AMQP, `*` stands for one word of a routing key and `#` for any number, also none."""
    words = {"*": r"(?:^|\.)[^.]+", "#": r"(?:(?:^|\.).*)?"}
    return "".join(words.get(word, r"(?:^|\.)" + re.escape(word)) for word in binding_key.split(".")) + "$"
