"""Listeners for nodes in a test's own process, and members that reach each other without a public URL that answers."""

import socket
from collections.abc import Mapping

from simpul_server.raft.peers.listener import Listener, PeerHandler
from simpul_server.raft.peers.network import Network
from simpul_server.raft.peers.transport import Counts
from simpul_server.settings.config import peer_port_of
from tests.harness.support import free_port

SECRET = "known-to-all-members"


def bound() -> tuple[socket.socket, str]:
    """A socket, and the URL of a node that listens there by default. No other server has that URL."""
    port = free_port()
    return socket.create_server(("127.0.0.1", peer_port_of(port))), f"http://127.0.0.1:{port}"


def network(me: str, *others: str, secret: str = SECRET, cluster: str = "c") -> Network:
    return Network(cluster, me, others, [secret])


async def listen(at: socket.socket, by: Network, answers: Mapping[str, PeerHandler]) -> Listener:
    listener = Listener(by, answers, Counts())
    await listener.start(at)
    return listener
