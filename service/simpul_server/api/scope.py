"""Scopes: the permissions that an API key has, and those that a request needs.

A scope is a verb, such as `queue:publish`, and a prefix of the names to which it applies.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import partial
from typing import Any, NamedTuple

from simpul_server.error_registry import ScopeMissing

VERBS = {
    "lock:read": "see holders and waiting requests of locks, and lock events",
    "lock:use": "acquire, renew, upgrade, downgrade and release locks",
    "lock:force": "end the holds of other owners",
    "queue:read": "see topics, their settings, schedules and messages",
    "queue:publish": "publish messages, and schedule them",
    "queue:consume": "consume, acknowledge and requeue messages; declare rates and concurrency",
    "queue:manage": "change, pause, purge and delete topics, and move their messages",
    "cache:read": "read values",
    "cache:write": "store, remove and read values; use, correct and reset rate limits",
    "cluster:read": "see nodes, script sets, settings and metrics",
    "cluster:operate": "change settings, script sets, keys and tenants",
}
"""What each verb allows. The verbs of the cluster do not refer to names."""
ROOT_ID = "root"
"""The id of the root API key, which is derived from the cluster secret and allows everything."""
_INCLUDED = {"cache:write": ("cache:read",), "cluster:operate": ("cluster:read",)}
_ONCE_RECORDS = "simpul:done:{"
"""The prefix, followed by a lock's name, of the cache key in which a client records that `once` work is done.

A tenant's scopes cannot name these cache keys, so its `lock:use` scopes grant access to them.
"""
_EXAMPLES = "lock:use:reports/, queue:publish:orders/ or cluster:read"


class ScopeInvalid(ValueError):
    """The text is not a valid scope. The message says why."""


class Scope(NamedTuple):
    """A permission, written as `queue:publish:orders/`. An empty prefix means every name."""

    verb: str
    prefix: str = ""

    def __str__(self) -> str:
        return self.verb if self.verb.startswith("cluster:") else f"{self.verb}:{self.prefix}"

    @classmethod
    def parse(cls, text: str) -> Scope:
        """Parse a scope. Raises ScopeInvalid."""
        noun, _, rest = text.partition(":")
        verb, colon, prefix = rest.partition(":")
        scope = cls(f"{noun}:{verb}", prefix)
        if scope.verb not in VERBS:
            raise ScopeInvalid(f"{text!r} does not begin with one of {', '.join(VERBS)}")
        if noun == "cluster" and colon:
            raise ScopeInvalid(f"{text!r} has a prefix, but {scope.verb} takes none")
        if noun != "cluster" and not colon:
            raise ScopeInvalid(f"{text!r} needs a name prefix: use {text}:reports/ for some names, or {text}: for all")
        return scope

    @property
    def verbs(self) -> tuple[str, ...]:
        """The scope's verb, and the verbs that it implies."""
        return (self.verb, *_INCLUDED.get(self.verb, ()))


def parse_scopes(texts: list[str]) -> tuple[Scope, ...]:
    """Parse several scopes. Duplicates are removed; the order stays. Raises ScopeInvalid."""
    if not texts:
        raise ScopeInvalid(f"a key needs a scope, such as {_EXAMPLES}")
    return tuple(dict.fromkeys(map(Scope.parse, texts)))


def key_id_of(digest: bytes) -> str:
    """The id of the API key whose secret has this SHA-256."""
    return digest.hex()[:12]


class Access:
    """The permissions of one caller."""

    __slots__ = ("_prefixes", "client", "expires_at_s", "key_id", "tenant")

    def __init__(
        self,
        key_id: str,
        scopes: Iterable[Scope],
        tenant: str = "",
        expires_at_s: float = float("inf"),
        *,
        client: str = "",
    ) -> None:
        """`expires_at_s` is when the API key expires, in seconds since 1970."""
        self.key_id = key_id
        """The id of the API key, or empty for a caller that needs none."""
        self.client = client
        """The client that the API key belongs to, which may have several. Empty for the root key or without a key."""
        self.tenant = tenant
        self.expires_at_s = expires_at_s
        self._prefixes: dict[str, tuple[str, ...]] = dict.fromkeys(VERBS, ())
        for scope in scopes:
            for verb in scope.verbs:
                self._prefixes[verb] += (scope.prefix,)
            if tenant and scope.verb == "lock:use":
                for verb in Scope("cache:write").verbs:
                    self._prefixes[verb] += (_ONCE_RECORDS + scope.prefix,)

    def allows(self, verb: str, name: str = "") -> bool:
        """Whether the caller has this permission for `name`. This may also be a prefix; then all names that begin with
        it must be allowed.
        """
        return name.startswith(self._prefixes[verb])

    def prefixes(self, verb: str) -> tuple[str, ...]:
        """The prefixes of the names for which the caller has this permission."""
        return self._prefixes[verb]

    def beginnings(self, verb: str) -> tuple[bytes, ...]:
        """The prefixes of the names for which the caller has this permission, as in Redis keys."""
        return tuple(prefix.encode() for prefix in self._prefixes[verb])

    def require(self, verb: str, name: str = "") -> None:
        """Raises ScopeMissing if the caller lacks this permission."""
        if not name.startswith(self._prefixes[verb]):
            concerned = name or ("the cluster" if verb.startswith("cluster:") else "all names")
            raise ScopeMissing(key_id=self.key_id, scope=verb, name=concerned, allow=str(Scope(verb, name)))

    def require_any(self, verb: str) -> None:
        """Raises ScopeMissing if the caller has this permission for no name at all."""
        if not self._prefixes[verb]:
            allow = Scope(verb, "PREFIX")
            raise ScopeMissing(key_id=self.key_id, scope=verb, name="any name", allow=str(allow))


EVERYTHING = tuple(Scope(verb) for verb in VERBS)
ANYBODY = Access("", EVERYTHING)
"""The unlimited access of a caller without an API key, on a node that requires none."""


class Need(NamedTuple):
    """A permission that a request needs."""

    verb: str
    field: str = ""
    """The request field with the name, names or prefix to check. It is empty for a permission on the cluster."""
    when: str = ""
    """The permission is needed only if this field is given."""
    unless: str = ""
    """If this field is given, the operation checks the permissions itself."""


class NeedOfEach(NamedTuple):
    """Each item of a list needs a permission, which its type defines as `NEEDS`."""

    field: str


class NeedOfList(NamedTuple):
    """The request lists names, and shows only those that its caller may see. The caller needs the permission for at
    least one name.
    """

    verb: str


Needs = tuple[Need | NeedOfEach | NeedOfList, ...]
FOR_EVERYBODY: Needs = ()
"""No permission is needed."""


Check = Callable[[Access, Any], None]
"""Raises ScopeMissing if the caller may not send this request."""


def check_of(needs: Needs) -> Check:
    # Python unpacks plain tuples faster than named ones.
    plain = tuple((need.verb, need.field, need.when, need.unless) for need in needs if isinstance(need, Need))
    others = tuple(need for need in needs if not isinstance(need, Need))
    if not others:
        return partial(_check, plain)

    def check(access: Access, request: Any) -> None:
        _check(plain, access, request)
        for other in others:
            if isinstance(other, NeedOfEach):
                for item in getattr(request, other.field) or ():
                    _check(item.NEEDS, access, item)
            else:
                access.require_any(other.verb)

    return check


def _check(needs: Iterable[tuple[str, str, str, str]], access: Access, request: Any) -> None:
    for verb, field, when, unless in needs:
        if (when and not getattr(request, when)) or (unless and getattr(request, unless)):
            continue
        names = getattr(request, field) if field else ""
        if type(names) is str:
            access.require(verb, names)
        elif names:
            for name in names:
                access.require(verb, name)


def describe_needs(needs: Needs) -> str:
    """A description of the needed permissions, for operators who choose the scopes of a key."""
    if not needs:
        return "Needs no key."
    found = []
    for need in needs:
        if isinstance(need, Need):
            about = f" for `{need.field}`" if need.field else ""
            when = f" with `{need.when}`" if need.when else ""
            unless = f" (but see `{need.unless}`)" if need.unless else ""
            found.append(f"`{need.verb}`{about}{when}{unless}")
        elif isinstance(need, NeedOfEach):
            found.append(f"what each of `{need.field}` needs alone")
        else:
            found.append(f"`{need.verb}`, and shows the names that it covers")
    return f"Needs the scope {', '.join(dict.fromkeys(found))}."
