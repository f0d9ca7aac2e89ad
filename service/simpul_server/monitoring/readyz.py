"""GET /readyz: show what works on a node, and whether to send requests to it."""

from typing import Literal

import msgspec

from simpul_server.api.read import read
from simpul_server.api.scope import FOR_EVERYBODY
from simpul_server.cluster.data_losses import DataLoss, recent_losses
from simpul_server.cluster.faults import detail_and_action, exclusion_of
from simpul_server.decisions.authority import Authority
from simpul_server.decisions.status.node_health import ProbedHealth
from simpul_server.error_registry import (
    KeysUnconfirmed,
    LocksHeldBack,
    NodeDiskChanged,
    NoDelegation,
    ScriptSetTooLarge,
    ScriptTakeoverPending,
    StoreUnavailable,
)
from simpul_server.errors import SimpulError
from simpul_server.store.connection.subscriber import Subscriber
from simpul_server.store.topology.primaries import Primaries


class ReadyRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which part of the node must work."""

    part: Literal["any", "locks", "queues", "caches"] = "any"
    """Part that must work. If it does not, the response is 503."""


class ReadyPart(msgspec.Struct, omit_defaults=True):
    """Whether requests of one kind are accepted. If not, also the error with which they are refused."""

    ok: bool
    """Whether this part works."""
    code: str = ""
    """Code of the error with which requests are refused now."""
    detail: str = ""
    """What is wrong."""
    action: str = ""
    """What to do now."""


class Ready(msgspec.Struct, omit_defaults=True):
    """The node is ready for requests. Another node would not serve them better."""

    ready: Literal[True]
    """Always true."""
    node: str
    """Name of the node."""
    redis: str
    """Redis primaries to which the node is connected."""
    locks: ReadyPart
    """Whether new locks are granted. If not, holders may still be able to renew and release theirs."""
    queues: ReadyPart
    """Whether new messages are accepted. If not, consumers may still be able to continue."""
    caches: ReadyPart
    """Whether new values are accepted. If not, readers may still be able to continue."""
    data_losses: list[DataLoss] = []
    """Losses of data in Redis within the last hour, the latest first; left out if there were none."""


@read(
    "/readyz",
    name="getReadiness",
    needs=FOR_EVERYBODY,
    errors=(NoDelegation, LocksHeldBack, KeysUnconfirmed, NodeDiskChanged, ScriptSetTooLarge, ScriptTakeoverPending),
    example=Ready(True, "n1", "valkey 9.1.0 master 0f3c", ReadyPart(True), ReadyPart(True), ReadyPart(True)),
)
async def readyz(
    primaries: Primaries, authority: Authority, subscriber: Subscriber, health: ProbedHealth, request: ReadyRequest
) -> Ready:
    """Check whether the node can serve requests. If so, send it traffic."""
    if isinstance(excluded := exclusion_of(authority), NodeDiskChanged):
        raise excluded.with_traceback(None)
    if refusal_of_keys := authority.refusal_of_keys():
        raise (excluded or refusal_of_keys).with_traceback(None)
    if not primaries.serves:
        raise primaries.refusal.with_traceback(None)
    if authority.delegation.is_awaited(has_leader=authority.member.runner.soft_state.leader is not None):
        authority.delegation.check()
    found = await health.check()
    if found.store is not None and (found.is_useless or found.is_stranded):
        raise found.store.with_traceback(None)
    # A full Redis refuses every node's subscription. Without one, a node polls, and can still drain the queues.
    if not (subscriber.is_up or subscriber.is_refused_for_memory):
        raise StoreUnavailable(address=primaries.address, reason="the subscription is not up yet")
    parts = {"locks": found.locks, "queues": found.storing, "caches": found.storing or found.caches}
    refusal = parts.get(request.part)
    if refusal is not None:
        raise refusal
    connected = ", ".join(str(link.incarnation) for link in primaries.links if link.is_up)
    member = authority.member
    losses = recent_losses(member.machine.state)
    states = {name: _part(error) for name, error in parts.items()}
    return Ready(True, member.config.node_id, connected, **states, data_losses=losses)


def _part(refusal: SimpulError | None) -> ReadyPart:
    return ReadyPart(True) if refusal is None else ReadyPart(False, refusal.code, *detail_and_action(refusal))
