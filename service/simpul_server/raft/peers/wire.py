"""Encodes messages between nodes as MessagePack arrays, from the core's own message types.

Requests and responses have the same form, a Parcel: the sender (with the id of its disk), the receiver, the cluster,
and a list of messages. Sender and receiver are sent once for each parcel, not for each message. The wire types are
generated from the dataclasses in `messages`, so no field can be forgotten. A test fixes the bytes of version 1.
"""

from dataclasses import fields
from typing import Annotated, Any, get_type_hints

import msgspec

from simpul_server.raft import messages
from simpul_server.raft.members import Members
from simpul_server.raft.messages import (
    AppendReply,
    AppendRequest,
    Entry,
    EntryKind,
    Heartbeat,
    HeartbeatReply,
    InstallSnapshot,
    Message,
    NodeId,
    PreVoteReply,
    PreVoteRequest,
    ReadReply,
    ReadRequest,
    Snapshot,
    TimeoutNow,
    VoteReply,
    VoteRequest,
)

VERSION = 1
"""This number rises only if an older node would misread the bytes of a newer one. Nodes of different versions refuse
each other, so all nodes must then be stopped at once. Two kinds of changes need no new version. A field may be appended
to a message if its default has the same meaning as a missing field; older nodes ignore it. A new message type may be
added; older nodes drop such messages like a lost packet."""
PARCEL_BYTES_MAX = 8 << 20
"""Maximum size of one message between nodes."""
CHUNK_BYTES = 256 << 10
"""Snapshot bytes in one request."""
SNAPSHOT_BYTES_MAX = 256 << 20

Count = Annotated[int, msgspec.Meta(ge=0, le=2**63 - 1)]
Name = Annotated[str, msgspec.Meta(min_length=1, max_length=2048)]
Disk = Annotated[str, msgspec.Meta(min_length=1, max_length=64)]

# The number of each type, and how many fields it has had from the start. Later fields may be missing. The numbers are
# part of the protocol: append new ones, and never reuse one. InstallSnapshot is sent as SnapshotChunk.
_NUMBERS: dict[type[Any], tuple[int, int]] = {
    PreVoteRequest: (1, 3),
    PreVoteReply: (2, 2),
    VoteRequest: (3, 4),
    VoteReply: (4, 2),
    AppendRequest: (5, 5),
    AppendReply: (6, 6),
    Heartbeat: (7, 3),
    HeartbeatReply: (8, 2),
    TimeoutNow: (9, 1),
    ReadRequest: (10, 2),
    ReadReply: (11, 3),
}
_CHUNK_NUMBER = 12
_KINDS = (EntryKind.NORMAL, EntryKind.NOOP, EntryKind.MEMBERS)
_KIND_NUMBERS = {kind: number for number, kind in enumerate(_KINDS)}


class WireError(ValueError):
    """The bytes are not a valid parcel. The message says what is wrong."""


class WireEntry(msgspec.Struct, array_like=True, frozen=True):
    """One entry. `kind` 0 is a command, 1 the NOOP that begins a term, and 2 names the members. Releases without
    learners refuse 2, so members are changed only after all nodes know it."""

    term: Count
    index: Count
    data: bytes
    kind: Annotated[int, msgspec.Meta(ge=0, le=2)]


class SnapshotChunk(msgspec.Struct, array_like=True, frozen=True, tag=_CHUNK_NUMBER):
    """The bytes from `offset` on of a snapshot with `total` bytes. Chunks are sent in order, each after the response to
    the previous one.
    """

    term: Count
    index: Count
    snapshot_term: Count
    members: tuple[Name, ...]
    total: Annotated[int, msgspec.Meta(ge=0, le=SNAPSHOT_BYTES_MAX)]
    offset: Count
    data: bytes


def wire_type(message: type[Any], number: int, always: int) -> type[Any]:
    """A type like `message`, but without sender and receiver, and with bounded integers. Fields after the first
    `always` get their default if they are missing."""
    hints = get_type_hints(message, vars(messages))
    replaced = {int: Count, tuple[Entry, ...]: tuple[WireEntry, ...]}
    described: list[Any] = []
    for field in fields(message):
        if field.name not in ("sender", "to"):
            kind = replaced.get(hints[field.name], hints[field.name])
            is_new = len(described) >= always
            described.append((field.name, kind, field.default) if is_new else (field.name, kind))
    return msgspec.defstruct(message.__name__, described, array_like=True, frozen=True, tag=number)


_WIRE_TYPES = {message: wire_type(message, *numbers) for message, numbers in _NUMBERS.items()}
_KNOWN_NUMBERS = {_CHUNK_NUMBER, *(number for number, _ in _NUMBERS.values())}
_MESSAGE_TYPES = {wire: message for message, wire in _WIRE_TYPES.items()}
_FIELDS = {
    message: tuple(field.name for field in fields(message) if field.name not in ("sender", "to"))
    for message in _NUMBERS
}

_AnyWire: Any = SnapshotChunk
for _made in _WIRE_TYPES.values():
    _AnyWire |= _made


class Parcel(msgspec.Struct, array_like=True, frozen=True):
    """One message between nodes, in either direction. `lane` is the sender's queue from which it came."""

    version: int
    cluster: Name
    sender: Name
    disk: Disk
    to: Name
    to_disk: Annotated[str, msgspec.Meta(max_length=64)]
    """The disk by which the sender knows the receiver; empty before the first contact."""
    lane: Annotated[int, msgspec.Meta(ge=0, le=255)]
    messages: list[_AnyWire]


_decoder = msgspec.msgpack.Decoder(Parcel)
_encoder = msgspec.msgpack.Encoder()


def encode(parcel: Parcel) -> bytes:
    """The bytes of a parcel."""
    return _encoder.encode(parcel)


def decode(body: bytes) -> Parcel:
    """Read a parcel. Raises WireError for bytes that are not a parcel of this version."""
    try:
        parcel = _decoder.decode(body)
    except (msgspec.DecodeError, RecursionError, UnicodeDecodeError) as error:
        known = _without_unknown_messages(body)
        if known is None:
            raise WireError(_version_refusal(body) or f"the body is not a parcel: {error}") from None
        parcel = known
    if parcel.version != VERSION:
        raise WireError(_version_refusal(body))
    return parcel


def _without_unknown_messages(body: bytes) -> Parcel | None:
    """The parcel without messages whose type was added by a later release; None if the rest is still not valid."""
    try:
        decoded = msgspec.msgpack.decode(body)
        *head, received = decoded[: len(Parcel.__struct_fields__)]
        kept = [message for message in received if not _is_unknown(message)]
        return _decoder.decode(_encoder.encode([*head, kept])) if len(kept) < len(received) else None
    except (msgspec.DecodeError, RecursionError, UnicodeDecodeError, TypeError, ValueError, KeyError):
        return None


def _is_unknown(message: Any) -> bool:
    is_numbered = isinstance(message, list) and bool(message) and type(message[0]) is int
    return is_numbered and message[0] not in _KNOWN_NUMBERS


def _version_refusal(body: bytes) -> str:
    """The error for another version. It may have a completely different form, in which only the first element is
    certain.
    """
    try:
        decoded = msgspec.msgpack.decode(body)
    except (msgspec.DecodeError, RecursionError, UnicodeDecodeError):
        return ""
    if isinstance(decoded, list) and decoded and isinstance(decoded[0], int) and decoded[0] != VERSION:
        return f"the body has protocol version {decoded[0]}; this node speaks {VERSION}: upgrade the older node"
    return ""


def to_wire(message: Message) -> Any:
    """A message without its addresses. InstallSnapshot has no such form: see `chunk_of`."""
    kind = type(message)
    values = [getattr(message, name) for name in _FIELDS[kind]]
    if kind is AppendRequest:
        at = _FIELDS[kind].index("entries")
        values[at] = tuple(WireEntry(e.term, e.index, e.data, _KIND_NUMBERS[e.kind]) for e in values[at])
    return _WIRE_TYPES[kind](*values)


def from_wire(wire: Any, sender: NodeId, to: NodeId) -> Message:
    """Restores the message from the result of `to_wire`."""
    kind = _MESSAGE_TYPES[type(wire)]
    values = {name: getattr(wire, name) for name in _FIELDS[kind]}
    if kind is AppendRequest:
        values["entries"] = tuple(Entry(e.term, e.index, e.data, _KINDS[e.kind]) for e in values["entries"])
    made: Message = kind(sender=sender, to=to, **values)
    return made


def size_of(message: Message) -> int:
    """About how many bytes a message needs in a parcel."""
    if isinstance(message, AppendRequest):
        return 64 + sum(32 + len(entry.data) for entry in message.entries)
    return 64


def chunk_of(message: InstallSnapshot, offset: int) -> SnapshotChunk:
    """The part of a snapshot that begins at byte `offset`."""
    snapshot = message.snapshot
    return SnapshotChunk(
        term=message.term,
        index=snapshot.index,
        snapshot_term=snapshot.term,
        members=snapshot.members.lines(),
        total=len(snapshot.data),
        offset=offset,
        data=snapshot.data[offset : offset + CHUNK_BYTES],
    )


class Assembly:
    """A snapshot that is arriving from one sender in chunks. There is at most one at a time, and chunks must be in
    order.
    """

    def __init__(self) -> None:
        self._of: tuple[int, ...] = ()
        self._parts = bytearray()

    def add(self, chunk: SnapshotChunk, sender: NodeId, to: NodeId) -> InstallSnapshot | None:
        """Add a chunk. Returns the whole message after the last one. Raises WireError for a chunk out of order; the
        sender then gives up the transfer, and the leader begins a new one."""
        of = (chunk.term, chunk.index, chunk.snapshot_term, chunk.total)
        if chunk.offset == 0:
            self._of, self._parts = of, bytearray()
        if of != self._of or chunk.offset > len(self._parts) or chunk.offset + len(chunk.data) > chunk.total:
            self._of = ()
            raise WireError(f"a snapshot chunk at byte {chunk.offset} does not follow what was received before it")
        # A repeated chunk replaces itself. This happens if the response to the first one was lost.
        self._parts[chunk.offset : chunk.offset + len(chunk.data)] = chunk.data
        if len(self._parts) < chunk.total:
            return None
        data, self._parts, self._of = bytes(self._parts), bytearray(), ()
        try:
            members = Members.of_lines(chunk.members)
        except ValueError as error:
            raise WireError(f"the snapshot is of a later release: {error}") from None
        snapshot = Snapshot(chunk.index, chunk.snapshot_term, members, data)
        return InstallSnapshot(sender, to, chunk.term, snapshot)
