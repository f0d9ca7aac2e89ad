"""Skips tests that need a loopback address which this machine lacks."""

import socket
import sys

import pytest

needs_loopback_range = pytest.mark.skipif(sys.platform != "linux", reason="it needs several loopback addresses")


def require_address(host: str) -> None:
    try:
        socket.create_server((host, 0), family=socket.AF_INET6 if ":" in host else socket.AF_INET).close()
    except OSError:
        pytest.skip(f"this machine does not have the address {host}")
