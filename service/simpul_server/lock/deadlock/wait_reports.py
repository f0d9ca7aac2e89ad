"""Messages between a node and the leader: reports of waits, and the reason why the leader ended a wait."""

from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Sequence

import msgspec

from simpul_server.api.scope import Access
from simpul_server.error_registry import LockDeadlock
from simpul_server.limits import LOCK_CYCLE_SHOWN_MAX
from simpul_server.lock.deadlock.graph import Hold
from simpul_server.lock.deadlock.needs import Step

PATH = "/raft/waits"
DEADLINE_S = 2.0
BATCH_MAX = 1_000
"""Largest number of waits in one report. There are fewer if they are for many locks with long names."""


class ReportedWait(msgspec.Struct, array_like=True, frozen=True):
    """A wait for one or more locks. `waiter` is its id in their wait queues. Everything else is in Redis."""

    waiter: bytes
    owner: bytes
    resources: tuple[str, ...]
    client: str = ""
    """Client whose API key the request came with; empty without a key."""
    may_use: tuple[bytes, ...] = (b"",)
    """Prefixes of the lock names that this client may use."""
    is_standby: bool = False
    """Whether the request has the longest timeout."""


class WaitReport(msgspec.Struct, array_like=True, frozen=True):
    """Waits that began and waits that ended.

    `incarnation` differs for each start of the node. `number` rises with each report, so that the leader can ignore a
    report that arrives late.
    """

    node: str
    incarnation: str
    term: int
    number: int
    began: tuple[ReportedWait, ...]
    ended: tuple[bytes, ...]
    """Ids of the waiters."""


encode = msgspec.msgpack.Encoder().encode
decode = msgspec.msgpack.Decoder(WaitReport).decode


class Link(msgspec.Struct, array_like=True, frozen=True):
    """One step of a cycle: `owner` waits for `resource`, which `blocker` holds with `token`. Without a token, `blocker`
    waits further ahead in the same queue."""

    owner: bytes
    resource: bytes
    mode: str
    blocker: bytes
    token: int | None
    blocker_mode: str


class Verdict(msgspec.Struct, array_like=True, frozen=True):
    """Reason why a wait was ended: the cycle that it was part of.

    `length` counts all steps of the cycle. `cycle` has at most LOCK_CYCLE_SHOWN_MAX of them.
    """

    length: int
    cycle: tuple[Link, ...]


_encode = msgspec.msgpack.Encoder().encode
_decoder = msgspec.msgpack.Decoder(Verdict)


def verdict(cycle: Sequence[Step], name_of: dict[bytes, bytes]) -> bytes:
    """The encoded verdict for a cycle. It contains no spaces, as lock.end_deadlocked_wait requires. `name_of` maps the
    key of a lock to its resource."""
    links = tuple(
        Link(
            step.wait.owner,
            name_of[step.lock],
            step.wait.mode,
            step.blocker.owner,
            step.blocker.token if isinstance(step.blocker, Hold) else None,
            step.blocker.mode,
        )
        for step in cycle[:LOCK_CYCLE_SHOWN_MAX]
    )
    return urlsafe_b64encode(_encode(Verdict(len(cycle), links)))


def refusal(encoded: bytes, access: Access) -> LockDeadlock:
    """The error for the victim's client. It shows only locks that its API key may use or see.

    Raises ValueError if `encoded` is not a verdict.
    """
    found = _decoder.decode(urlsafe_b64decode(encoded))
    victim = found.cycle[0]
    return LockDeadlock(
        owner=victim.owner.decode(),
        resource=victim.resource.decode(),
        length=found.length,
        cycle=[_shown(link) for link in found.cycle if _may_see(access, link.resource.decode())],
    )


def _may_see(access: Access, resource: str) -> bool:
    return access.allows("lock:use", resource) or access.allows("lock:read", resource)


def _shown(link: Link) -> dict[str, object]:
    step: dict[str, object] = {
        "owner": link.owner.decode(),
        "waits_for": link.resource.decode(),
        "mode": link.mode,
    }
    blocker = link.blocker.decode()
    if link.token is None:
        return {**step, "behind": blocker}
    return {**step, "held_by": blocker, "held_mode": link.blocker_mode, "token": link.token}
