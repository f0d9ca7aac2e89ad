"""A connection between two nodes, and the proof that both know the cluster secret.

The listener begins by sending a nonce. The dialer sends its own nonce, and its first frame says which node speaks to
which. Both derive the keys of this connection from the nonces and the secret, which is never sent. A frame consists of
the length of its payload, an HMAC-SHA256 of the frame's number and the payload, and the payload.

Frames are not encrypted, so an attacker between two nodes can delay and read them. But frames that were changed,
repeated or added are refused.
"""

import asyncio
import hmac
import struct
from collections.abc import Sequence
from typing import cast

import msgspec

from simpul_server.raft.messages import NodeId
from simpul_server.runtime import system_calls

GREETING = b"simpul 1\n"
"""The number rises when this protocol changes. simpul_server.raft.peers.wire has the version of the messages."""
NONCE_BYTES = 32
HELLO_BYTES_MAX = 8 << 10
"""How much a node reads from another program that has not proven yet that it knows the secret."""
OVERHEAD_BYTES = 1 << 10
"""Room for the path or code of a message and its encoding, besides the body."""
_HEAD = struct.Struct(">I32s")


class ChannelError(ValueError):
    """The other side breaks the protocol, or does not know the secret. The message says what is wrong."""


class Hello(msgspec.Struct, array_like=True, frozen=True):
    """The first frame of a dialer. Nodes are named by their URLs, as in PEERS."""

    cluster: str
    sender: NodeId
    to: NodeId


class Request(msgspec.Struct, array_like=True, frozen=True):
    path: str
    body: bytes


class Answer(msgspec.Struct, array_like=True, frozen=True):
    """The response to a request. `refusal` is empty on success; otherwise an error code, with its text in the body."""

    refusal: str
    body: bytes

    @property
    def text(self) -> str:
        return self.body.decode("utf-8", "replace")


encode = msgspec.msgpack.Encoder().encode
decode_hello = msgspec.msgpack.Decoder(Hello).decode
decode_request = msgspec.msgpack.Decoder(Request).decode
decode_answer = msgspec.msgpack.Decoder(Answer).decode


class Channel(asyncio.Protocol):
    """One end of a connection. Its methods raise OSError or EOFError after the connection has ended, and ChannelError.

    This does not use asyncio's streams, because they need two more event-loop iterations for each frame, and an idle
    leader sends 13 frames a second.
    """

    def __init__(self) -> None:
        self.payload_bytes_max = HELLO_BYTES_MAX
        self._transport: asyncio.Transport
        self._received = bytearray()
        self._wanted = 0
        self._arrived: asyncio.Future[None] | None = None
        self._end: Exception | None = None
        self._keys = b"", b""
        self._sent = self._taken = 0
        """The number of frames so far."""

    @property
    def is_open(self) -> bool:
        return self._end is None

    @property
    def holds_any(self) -> bool:
        """Whether data has arrived that nobody has asked for yet."""
        return bool(self._received)

    @property
    def peer(self) -> str:
        """The address of the other end, for logs."""
        name = self._transport.get_extra_info("peername")
        return str(name[0]) if name else "unknown"

    def secure(self, secret: str, listener_nonce: bytes, dialer_nonce: bytes, *, is_dialer: bool) -> None:
        """Derive the keys of this connection. Each direction has its own key, so that no frame can be sent back to its
        sender.
        """
        nonces = listener_nonce + dialer_nonce
        dialer, listener = (hmac.digest(secret.encode(), role + nonces, "sha256") for role in (b"dialer", b"listener"))
        self._keys = (dialer, listener) if is_dialer else (listener, dialer)

    def write(self, data: bytes) -> None:
        if self._end is not None:
            raise self._end.with_traceback(None)
        self._transport.write(data)

    def send(self, payload: bytes) -> None:
        """Send a frame."""
        self._sent += 1
        self.write(_HEAD.pack(len(payload), _proof(self._keys[0], self._sent, payload)) + payload)

    async def read(self, count: int) -> bytes:
        """Read `size` bytes."""
        while len(self._received) < count:
            if self._end is not None:
                raise self._end.with_traceback(None)
            self._wanted = count
            self._arrived = asyncio.get_running_loop().create_future()
            await self._arrived
        read = bytes(self._received[:count])
        del self._received[:count]
        return read

    async def receive(self) -> bytes:
        """The payload of the next frame."""
        proof, payload = await self._next_frame()
        if not self._is_proven(proof, payload):
            raise ChannelError("it does not know this node's SIMPUL_CLUSTER_SECRET")
        return payload

    async def receive_first(self, secrets: Sequence[str], listener_nonce: bytes, dialer_nonce: bytes) -> bytes:
        """The payload of a dialer's first frame. It shows which secret the dialer knows, and the connection continues
        with that one."""
        proof, payload = await self._next_frame()
        for secret in secrets:
            self.secure(secret, listener_nonce, dialer_nonce, is_dialer=False)
            if self._is_proven(proof, payload):
                return payload
        raise ChannelError("it does not know this node's SIMPUL_CLUSTER_SECRET")

    async def _next_frame(self) -> tuple[bytes, bytes]:
        length, proof = _HEAD.unpack(await self.read(_HEAD.size))
        if length > self.payload_bytes_max:
            raise ChannelError(f"it sends {length} bytes, and at most {self.payload_bytes_max} are accepted")
        payload = await self.read(length)
        self._taken += 1
        return proof, payload

    def _is_proven(self, proof: bytes, payload: bytes) -> bool:
        return hmac.compare_digest(proof, _proof(self._keys[1], self._taken, payload))

    def close(self) -> None:
        """Close the connection after everything is sent."""
        self._transport.close()

    def abort(self) -> None:
        self._transport.abort()

    # Called by asyncio

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast("asyncio.Transport", transport)

    def data_received(self, data: bytes) -> None:
        self._received += data
        if self._arrived is not None and not self._arrived.done() and len(self._received) >= self._wanted:
            self._arrived.set_result(None)

    def connection_lost(self, exc: Exception | None) -> None:
        self._end = exc or EOFError("it closed the connection")
        if self._arrived is not None and not self._arrived.done():
            self._arrived.set_exception(self._end)


def _proof(key: bytes, number: int, payload: bytes) -> bytes:
    return hmac.digest(key, number.to_bytes(8, "big") + payload, "sha256")


async def introduce(channel: Channel, secret: str, hello: Hello) -> Answer:
    """The dialer's part of the handshake. The response is empty, or says why the listener refuses this node."""
    greeting = await channel.read(len(GREETING) + NONCE_BYTES)
    if not greeting.startswith(GREETING):
        raise ChannelError("the program that listens there is not a node of this release")
    nonce = system_calls.random_bytes(NONCE_BYTES)
    channel.secure(secret, greeting.removeprefix(GREETING), nonce, is_dialer=True)
    channel.write(nonce)
    channel.send(encode(hello))
    try:
        return decode_answer(await channel.receive())
    except EOFError:
        raise ChannelError("it closed the connection: its SIMPUL_CLUSTER_SECRET differs") from None


async def welcome(channel: Channel, secrets: Sequence[str]) -> Hello:
    """The listener's part of the handshake, up to its response. The dialer may know any of the secrets, so the secret
    can be rotated while all nodes run."""
    nonce = system_calls.random_bytes(NONCE_BYTES)
    channel.write(GREETING + nonce)
    return decode_hello(await channel.receive_first(secrets, nonce, await channel.read(NONCE_BYTES)))
