"""A node is not notified when a client's host is switched off, so TCP keepalive must probe idle connections."""

import socket

import pytest

from simpul_server.node import _bound_socket
from simpul_server.settings.config import Address


@pytest.mark.skipif(not hasattr(socket, "TCP_KEEPIDLE"), reason="not every system has the options")
def test_accepted_connections_have_tcp_keepalive() -> None:
    with _bound_socket(Address("127.0.0.1", 0), "HTTP_PORT") as bound:
        bound.listen()
        with socket.create_connection(bound.getsockname()), bound.accept()[0] as accepted:
            options = (socket.TCP_KEEPIDLE, socket.TCP_KEEPINTVL, socket.TCP_KEEPCNT)
            assert accepted.getsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE)
            assert [accepted.getsockopt(socket.IPPROTO_TCP, option) for option in options] == [10, 5, 3]
