"""Machines of a network that can be cut: one network namespace a node, joined by a bridge in another namespace.

Every address and route is inside these namespaces; nothing outside them changes. Needs root and iproute2.
"""

from __future__ import annotations

import os
import shutil
import subprocess


def why_not() -> str:
    """Return why network namespaces are unavailable, or an empty string if they work."""
    if shutil.which("ip") is None:
        return "real partitions need `ip` of iproute2"
    if os.geteuid() != 0:
        return "real partitions need root, for network namespaces"
    probe = f"simpul-{os.getpid()}-probe"
    made = subprocess.run(["ip", "netns", "add", probe], capture_output=True, text=True, check=False)
    if made.returncode:
        return f"real partitions need network namespaces: {made.stderr.strip()}"
    subprocess.run(["ip", "netns", "del", probe], check=True)
    return ""


def _ip(*arguments: str) -> None:
    done = subprocess.run(["ip", *arguments], capture_output=True, text=True, check=False)
    assert done.returncode == 0, f"ip {' '.join(arguments)}: {done.stderr}"


class Network:
    """`count` machines with addresses 10.77.0.1 and following."""

    def __init__(self, count: int) -> None:
        tag = f"simpul-{os.getpid()}"
        self.hub = f"{tag}-hub"
        self.machines = [f"{tag}-{number}" for number in range(1, count + 1)]

    @staticmethod
    def address(number: int) -> str:
        return f"10.77.0.{number + 1}"

    def __enter__(self) -> Network:
        _ip("netns", "add", self.hub)
        _ip("-n", self.hub, "link", "add", "bridge", "type", "bridge")
        _ip("-n", self.hub, "link", "set", "bridge", "up")
        for number, machine in enumerate(self.machines):
            _ip("netns", "add", machine)
            cable = f"link add eth0 netns {machine} type veth peer name to{number} netns {self.hub}"
            _ip(*cable.split())
            _ip("-n", machine, "addr", "add", f"{self.address(number)}/24", "dev", "eth0")
            for link in ("lo", "eth0"):
                _ip("-n", machine, "link", "set", link, "up")
            _ip("-n", self.hub, "link", "set", f"to{number}", "master", "bridge", "up")
        return self

    def __exit__(self, *_: object) -> None:
        for name in (*self.machines, self.hub):
            subprocess.run(["ip", "netns", "del", name], capture_output=True, check=False)

    def isolate(self, number: int) -> None:
        """Cut one machine off from all others: packets vanish, connections are not closed."""
        _ip("-n", self.hub, "link", "set", f"to{number}", "down")
