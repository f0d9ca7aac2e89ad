"""Serves the other nodes on a separate port. Only nodes that prove that they know the cluster secret are served.

Any other program costs only a connection for a few seconds and 8 KB at most. The number of such connections is limited.
"""

from __future__ import annotations

import asyncio
import logging
import socket
from collections.abc import Awaitable, Callable, Mapping

from simpul_server.error_registry import InternalError, RaftMessageInvalid, RaftStranger
from simpul_server.errors import SimpulError
from simpul_server.raft.messages import NodeId
from simpul_server.raft.peers import channel as protocol
from simpul_server.raft.peers.channel import OVERHEAD_BYTES, Answer, Channel, Hello, Request
from simpul_server.raft.peers.network import Network
from simpul_server.raft.peers.transport import PATHS, Counts
from simpul_server.raft.peers.wire import PARCEL_BYTES_MAX
from simpul_server.runtime import system_calls
from simpul_server.tls.protocol import TlsProtocol

log = logging.getLogger("simpul.raft")

JOIN_PATH = "/raft/join"
"""The path at which a node asks to become a member. A node that is not a member may send nothing else."""
STRANGERS_MAX = 64
"""Maximum number of connections that have not proven anything yet. If there are more, the oldest is closed. A node
needs only milliseconds for the proof."""
PROVE_S = 5.0
"""How many seconds the TLS handshake may take, and then the proof of the secret."""
GOODBYE_S = 1.0
LOG_EVERY_S = 60.0

PeerHandler = Callable[[NodeId, bytes], Awaitable[bytes]]
"""Handles a request of the node with that URL. If it raises a SimpulError, its text is sent instead."""


class Listener:
    def __init__(self, network: Network, handlers: Mapping[str, PeerHandler], counts: Counts) -> None:
        """`handlers` maps each path to its handler."""
        self._network = network
        self._handlers = handlers
        self._counts = counts
        self._server: asyncio.Server | None = None
        self._open: dict[_Guest, asyncio.Task[None]] = {}
        self._strangers: dict[_Guest, None] = {}
        """Connections without a proof so far, oldest first."""
        self._logged_at = -LOG_EVERY_S
        self._is_stopping = False

    async def start(self, bound: socket.socket) -> None:
        """Accept connections at a socket that is already bound."""
        self._server = await asyncio.get_running_loop().create_server(self._make_protocol, sock=bound)

    def _make_protocol(self) -> asyncio.BaseProtocol:
        guest, tls = _Guest(self), self._network.tls
        if tls is None or tls.for_peers is None:
            return guest
        return TlsProtocol(guest, tls.for_peers, handshake_s=PROVE_S, goodbye_s=GOODBYE_S)

    async def stop(self) -> None:
        self._is_stopping = True
        if self._server is not None:
            self._server.close()
        guests, tasks = {*self._open, *self._strangers}, list(self._open.values())
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
        for guest in guests:
            guest.abort()  # with TLS, a normal close would wait for the other side to close, too

    def accepted(self, guest: _Guest) -> None:
        """Another program has connected."""
        if self._is_stopping:
            guest.abort()
            return
        self._strangers[guest] = None
        if len(self._strangers) > STRANGERS_MAX:
            oldest = next(iter(self._strangers))
            del self._strangers[oldest]
            self._counts.strangers += 1
            oldest.abort()

    def opened(self, guest: _Guest) -> None:
        """The other side may now send. With TLS, the handshake is done."""
        if guest not in self._strangers:
            self.accepted(guest)
        self._open[guest] = asyncio.get_running_loop().create_task(self._serve(guest), name="another node's requests")

    def lost(self, guest: _Guest) -> None:
        is_unsecured = guest in self._strangers and guest not in self._open
        self._strangers.pop(guest, None)
        if is_unsecured and not self._is_stopping:
            self._log_refusal(guest, "it did not complete the TLS handshake")

    async def _serve(self, guest: _Guest) -> None:
        try:
            async with asyncio.timeout(PROVE_S):
                hello = await protocol.welcome(guest, self._network.secrets)
            self._strangers.pop(guest, None)
            guest.payload_bytes_max = PARCEL_BYTES_MAX + OVERHEAD_BYTES
            refusal = self._refusal_of(hello)
            guest.send(protocol.encode(refusal or Answer("", b"")))
            if refusal is None and hello.sender in self._network.others:
                self._network.on_contact()
            while refusal is None:
                request = protocol.decode_request(await guest.receive())
                guest.send(protocol.encode(await self._handle(hello.sender, request)))
        except (ValueError, TimeoutError) as error:
            self._log_refusal(guest, str(error))
        except (OSError, EOFError):
            pass  # The other side has left.
        finally:
            guest.close()
            self._strangers.pop(guest, None)
            del self._open[guest]

    def _refusal_of(self, hello: Hello) -> Answer | None:
        """Why the other side is not a node of this cluster, or does not mean this node; None if all is well."""
        own = self._network.hello(hello.sender)
        if hello.cluster != own.cluster:
            reason = f"it belongs to cluster {hello.cluster}"
        elif not self._network.is_for_me(hello):
            reason = f"it takes this node for {hello.to}"
        else:
            return None
        return _refusal(RaftStranger(sender=hello.sender, reason=reason))

    def _may_send(self, sender: NodeId, path: str) -> bool:
        """Whether a node may send this request. A node without a leader may not know the current members, so it accepts
        requests from any possible member. In this way a new node receives messages from its first leader."""
        is_member = sender in self._network.others
        return is_member or path == JOIN_PATH or (path in PATHS and self._network.leader() in (None, sender))

    async def _handle(self, sender: NodeId, request: Request) -> Answer:
        handler = self._handlers.get(request.path)
        if not self._may_send(sender, request.path):
            return _refusal(RaftStranger(sender=sender, reason="it is not, or no longer, a member of the cluster"))
        if handler is None:
            return _refusal(RaftMessageInvalid(reason=f"this release does not know {request.path}"))
        self._counts.received[request.path] += 1
        try:
            return Answer("", await handler(sender, request.body))
        except SimpulError as error:
            return _refusal(error)
        except Exception:
            reference = system_calls.token(6)
            log.exception("defect %s while handling %s", reference, request.path)
            return _refusal(InternalError(reference=reference))

    def _log_refusal(self, guest: _Guest, why: str) -> None:
        """Logs a refusal, at most once a minute, because an unknown program can connect as often as it likes."""
        self._counts.strangers += 1
        now = asyncio.get_running_loop().time()
        if now - self._logged_at >= LOG_EVERY_S:
            self._logged_at = now
            log.warning("closed a connection from %s to the port for nodes: %s", guest.peer, why or "it sent nothing")


def _refusal(error: SimpulError) -> Answer:
    return Answer(error.code, f"{error.detail} {error.advice}".encode())


class _Guest(Channel):
    """A connection from another node, or from an unknown program."""

    def __init__(self, listener: Listener) -> None:
        super().__init__()
        self._listener = listener

    def accepted(self, wire: asyncio.Transport) -> None:
        """A connection before its TLS handshake, if there is one."""
        self._transport = wire
        self._listener.accepted(self)

    def wire_lost(self) -> None:
        self._listener.lost(self)

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        super().connection_made(transport)
        self._listener.opened(self)
