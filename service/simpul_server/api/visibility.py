"""Which names of locks, topics and cache keys a caller sees on the pages about the whole cluster.

A caller sees a name if it has the `read` scope of its kind for it. A list such as `/locks` leaves the other names out.
A page about the cluster must not, because it would then look healthy or complete. It keeps each entry, and shows a
*pseudonym* instead of the name. That is the same on all nodes, so an alert can still group by it.
"""

import hmac
from typing import Literal, NamedTuple

from simpul_server.api.scope import Access, Scope

Kind = Literal["lock", "queue", "cache"]
_PSEUDONYM_DIGITS = 12


class VisibleNames(NamedTuple):
    """The prefixes of the names that a caller sees. Callers who see the same names have equal values."""

    lock: tuple[str, ...] = ("",)
    queue: tuple[str, ...] = ("",)
    cache: tuple[str, ...] = ("",)
    pseudonym_key: bytes = b""

    def sees(self, kind: Kind, name: str) -> bool:
        """`name` may also be a prefix. Then all names that begin with it must be visible."""
        return name.startswith(getattr(self, kind))

    def sees_scope(self, text: str) -> bool:
        """Whether the prefix of a scope is visible. Some scopes have none."""
        kind, _, rest = text.partition(":")
        prefix = rest.partition(":")[2]
        prefixes = {"lock": self.lock, "queue": self.queue, "cache": self.cache}
        return not prefix or prefix.startswith(prefixes.get(kind, ()))

    def sees_tenant_prefix(self, prefix: str) -> bool:
        return prefix.startswith(self.lock + self.queue + self.cache)

    def shown_topic(self, name: str) -> str:
        return name if self.sees("queue", name) else self.pseudonym(name)

    def shown_in_topic(self, topic: str, name: str) -> str:
        """The name of a subscription or task, which is visible if its topic is. An empty one stays empty."""
        return name if not name or self.sees("queue", topic) else self.pseudonym(f"{topic}\0{name}")

    def shown_scope(self, text: str) -> str:
        if self.sees_scope(text):
            return text
        scope = Scope.parse(text)
        return str(Scope(scope.verb, self.pseudonym(scope.prefix)))

    def pseudonym(self, name: str) -> str:
        return "hidden-" + hmac.digest(self.pseudonym_key, name.encode(), "sha256").hex()[:_PSEUDONYM_DIGITS]


ALL_NAMES = VisibleNames()


class Visibility:
    """Decides what each caller sees."""

    def __init__(self, cluster_secret: str) -> None:
        """Pseudonyms depend on the secret, so that nobody can test a guess of a name."""
        self._pseudonym_key = hmac.digest(cluster_secret.encode(), b"pseudonyms of names", "sha256")

    def of(self, access: Access) -> VisibleNames:
        """A caller with `cluster:operate` sees all names, because it can create any key."""
        verbs = ("lock:read", "queue:read", "cache:read")
        if access.allows("cluster:operate") or all(map(access.allows, verbs)):
            return ALL_NAMES
        lock, queue, cache = map(access.prefixes, verbs)
        return VisibleNames(lock, queue, cache, self._pseudonym_key)
