"""A persistent connection to one node. It sends one request at a time, each with a deadline, and tries once more on a
new connection.
"""

import asyncio
from functools import partial

from simpul_server.raft.messages import NodeId
from simpul_server.raft.peers import channel as protocol
from simpul_server.raft.peers.channel import OVERHEAD_BYTES, Answer, Channel, ChannelError, Request
from simpul_server.raft.peers.network import Network
from simpul_server.runtime.host_lookup import connect_to_any, look_up

_CONNECTION_ERRORS = (OSError, EOFError, ValueError)
"""Errors from a broken connection, or from another program that listens at the address."""


class Unreachable(Exception):
    """There was no response, and the other node may have received the request. The message says why."""


class Connection:
    """A connection to `node`. Only one caller at a time may use it."""

    def __init__(self, network: Network, node: NodeId, response_bytes_max: int, *, connect_s: float = 0.0) -> None:
        """With `connect_s`, connecting does not count towards the request's deadline. TCP and TLS get that many
        seconds, and so does the nodes' own handshake. Each of these two stages takes up to two round trips. The wait
        for the node's address counts towards both, so a node that is down or hangs costs only one timeout.
        """
        self._connect_s = connect_s
        self._network = network
        self._node = node
        self._payload_bytes_max = response_bytes_max + OVERHEAD_BYTES
        self._channel: Channel | None = None

    async def post(self, path: str, body: bytes, deadline_s: float) -> Answer:
        """Send a request and wait for the response. `deadline_s` is the limit in seconds for both attempts together.
        Raises Unreachable.
        """
        try:
            async with asyncio.timeout(deadline_s) as timer:
                return await self._post_or_retry(protocol.encode(Request(path, body)), timer, deadline_s)
        except TimeoutError:
            self.close()
            raise Unreachable(f"no response within {deadline_s:g} s") from None
        except BaseException:
            # The response to a cancelled request may still arrive, and the next request would mistake it for its own.
            self.close()
            raise

    async def _post_or_retry(self, request: bytes, timer: asyncio.Timeout, deadline_s: float) -> Answer:
        if self._channel is not None and self._channel.is_open:
            try:
                return await _request(self._channel, request)
            except _CONNECTION_ERRORS:
                pass  # The other side may have just closed the connection. So every request may arrive twice.
        self.close()
        try:
            channel, refusal = await (self._connect_outside(timer, deadline_s) if self._connect_s else self._connect())
            return refusal if refusal.refusal else await _request(channel, request)
        except ConnectionRefusedError:
            raise Unreachable("nothing listens there") from None
        except _CONNECTION_ERRORS as error:
            raise Unreachable(str(error) or type(error).__name__) from None

    async def _connect_outside(self, timer: asyncio.Timeout, deadline_s: float) -> tuple[Channel, Answer]:
        """Connects while the request's timeout is stopped."""
        timer.reschedule(None)
        try:
            async with asyncio.timeout(self._connect_s) as stage_timer:
                connected = await self._connect(stage_timer)
        except TimeoutError:
            raise Unreachable(f"no connection within {self._connect_s:g} s") from None
        timer.reschedule(asyncio.get_running_loop().time() + deadline_s)
        return connected

    async def _connect(self, stage_timer: asyncio.Timeout | None = None) -> tuple[Channel, Answer]:
        """Opens a connection. Also returns the listener's response to the identity of this node."""
        network, node = self._network, self._node
        loop = asyncio.get_running_loop()
        asked_at = loop.time()
        address = await network.address_of(node)
        began_at = loop.time()
        discovery_s = began_at - asked_at
        connect = partial(
            loop.create_connection,
            Channel,
            ssl=network.tls.to_peers if network.tls else None,
            server_hostname=address.host if network.tls else None,
        )
        try:
            _, channel = await connect_to_any(await look_up(address.host), address.port, connect)
            self._channel = channel
            if stage_timer is not None:
                stage_timer.reschedule(loop.time() + self._connect_s - discovery_s)
            response = await protocol.introduce(channel, network.secrets[0], network.hello(node))
        except BaseException:
            network.note(node, is_there=False)
            raise
        # After a refusal the node is asked again who and where it is: it may not have responded in time before.
        network.note(node, is_there=not response.refusal)
        network.last_connect_s = loop.time() - began_at
        channel.payload_bytes_max = self._payload_bytes_max
        return channel, response

    def close(self) -> None:
        """Close the connection. The next request opens another one."""
        if self._channel is not None:
            self._channel.abort()
            self._channel = None


async def request_once(
    network: Network, node: NodeId, path: str, body: bytes, deadline_s: float, *, response_bytes_max: int = 4 << 10
) -> Answer | None:
    """Send a rare request, on a connection of its own. Returns None if the node does not respond.

    That takes five round trips with TLS, so `deadline_s` applies to each stage of connecting, and to the request.
    """
    connection = Connection(network, node, response_bytes_max, connect_s=deadline_s)
    try:
        return await connection.post(path, body, deadline_s)
    except Unreachable:
        return None
    finally:
        connection.close()


async def _request(channel: Channel, request: bytes) -> Answer:
    if channel.holds_any:
        raise ChannelError("a response arrived without a request")
    channel.send(request)
    return protocol.decode_answer(await channel.receive())
