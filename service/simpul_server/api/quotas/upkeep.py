"""Identifies upkeep requests: those that renew or end a hold or a delivery.

They do not count against the quota of requests and do not wait behind other requests, because that would revoke what
the tenant was granted. The output of jobs is exempt too, but has a pace of its own, because it would crowd out
renewals.
"""

from typing import Literal

import msgspec

from simpul_server.api.request import Request

PaceKind = Literal["quota", "upkeep", "emit"]
"""Which of its tenant's rate limits a request counts against."""

_ONCE_MARKER = ("simpul:done:{", "}:unfinished")
"""Beginning and end of the key that a client removes when the work of a lock with `once` is done."""


class _Operation(msgspec.Struct):
    op: str


class _Group(msgspec.Struct):
    operations: list[_Operation]

    def is_upkeep(self) -> bool:
        """A group whose acknowledgement is refused does nothing, so each delivery lets only one group take effect."""
        return any(operation.op == "queue.ack" for operation in self.operations)


class _Removal(msgspec.Struct):
    """The operation refuses a tag or a prefix beside keys."""

    key: str | None = None
    keys: list[str] | None = None

    def is_upkeep(self) -> bool:
        keys = [key for key in (self.key, *(self.keys or ())) if key is not None]
        return len(keys) == 1 and keys[0].startswith(_ONCE_MARKER[0]) and keys[0].endswith(_ONCE_MARKER[1])


_BY_FIELDS: dict[str, type[_Group | _Removal]] = {"/atomic": _Group, "/cache/invalidate": _Removal}


def pace_of(path: str, request: Request, *, is_always_upkeep: bool) -> PaceKind:
    """The rate limit that applies to a request. `is_always_upkeep` says that its operation has an `upkeep_lane`."""
    if path == "/queue/emit":
        return "emit"
    return "upkeep" if is_always_upkeep or _has_upkeep_fields(path, request) else "quota"


def _has_upkeep_fields(path: str, request: Request) -> bool:
    kind = _BY_FIELDS.get(path)
    if kind is None:
        return False
    fields = request.peek(kind)  # invalid fields are reported once the request is admitted
    return fields is not None and fields.is_upkeep()
