"""The startup probe of a voter. It passes when the voter has rejoined, also while a quarantine holds locks back.

It polls by itself, because a new Python every second would take CPU time from the node's start.
"""

import json
import os
import socket
import ssl
import sys
import time

WAIT_S = 20
"""With a last request, this stays below the probe's `timeoutSeconds`."""

# The certificate need not name the loopback address, and the probe sends no secret.
context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
context.check_hostname = False
context.verify_mode = ssl.CERT_NONE
address = ("::1" if ":" in os.environ["SIMPUL_HOST"] else "127.0.0.1", int(os.environ["HTTP_PORT"]))


def find_problem() -> str | None:
    try:
        with context.wrap_socket(socket.create_connection(address, timeout=5)) as connection:
            connection.sendall(b"GET /readyz HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
            _, _, body = connection.makefile("rb").read().partition(b"\r\n\r\n")
        locks = json.loads(body).get("locks", {})
    except (OSError, ValueError) as error:
        return f"the node does not respond: {error}"
    return None if locks.get("ok") or locks.get("code") == "locks_held_back" else body.decode()


deadline = time.monotonic() + WAIT_S
while (problem := find_problem()) and time.monotonic() < deadline:
    time.sleep(0.25)
sys.exit(problem)
