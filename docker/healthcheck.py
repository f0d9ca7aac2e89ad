"""The image's health check: exits with 0 if the node in this container is ready, and prints its response.

It uses a plain socket, because urllib obeys `http_proxy`. Imports are most of its cost, even that of `socket`.
"""

import _socket
import os
import sys


def setting(name: str) -> str:
    return os.environ.get(name, "").strip().strip("\"'")


def new_socket() -> _socket.socket:
    if not setting("SIMPUL_TLS_CERT"):
        return _socket.socket()
    import socket  # noqa: PLC0415
    import ssl  # noqa: PLC0415

    # The certificate need not name the loopback address, and the probe sends no secret.
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    return context.wrap_socket(socket.socket())


def get_readiness() -> bytes:
    connection = new_socket()
    connection.settimeout(9)
    connection.connect(("127.0.0.1", int(setting("HTTP_PORT") or 8001)))
    connection.sendall(b"GET /readyz HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
    return b"".join(iter(lambda: connection.recv(4096), b""))


try:
    head, _, body = get_readiness().partition(b"\r\n\r\n")
except OSError as error:
    sys.exit(f"the node does not respond: {error}")
sys.stdout.buffer.write(body)
sys.exit(0 if head.startswith(b"HTTP/1.1 200 ") else 1)
