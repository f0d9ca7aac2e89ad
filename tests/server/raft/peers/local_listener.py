"""Listeners for nodes in a test's own process, and members that reach each other without a public URL that answers."""

import socket
from collections.abc import Mapping

from simpul_server.raft.peers.listener import Listener, PeerHandler
from simpul_server.raft.peers.network import Network
from simpul_server.raft.peers.transport import Counts
from simpul_server.settings.config import PEER_PORT_OFFSET

SECRET = "known-to-all-members"


def bound() -> tuple[socket.socket, str]:
    """A socket, and the URL of a node that listens there by default."""
    while True:
        made = socket.create_server(("127.0.0.1", 0))
        port = made.getsockname()[1]
        if port > PEER_PORT_OFFSET:
            return made, f"http://127.0.0.1:{port - PEER_PORT_OFFSET}"
        made.close()


def network(me: str, *others: str, secret: str = SECRET, cluster: str = "c") -> Network:
    return Network(cluster, me, others, [secret])


async def listen(at: socket.socket, by: Network, answers: Mapping[str, PeerHandler]) -> Listener:
    listener = Listener(by, answers, Counts())
    await listener.start(at)
    return listener
