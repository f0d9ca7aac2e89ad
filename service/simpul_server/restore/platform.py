"""What the driver of a restore needs from a platform."""

from __future__ import annotations

import subprocess
from collections.abc import Mapping, Sequence
from typing import IO, Protocol


class RestoreError(Exception):
    """A step has failed. The message says why."""


class Platform(Protocol):
    """Stops and starts the Redis servers of one installation, and runs commands there. Methods raise RestoreError."""

    servers: Sequence[str]
    """The Redis servers, as `simpul redis failover` names them. The first gets a snapshot."""
    is_group: bool
    folder: str
    """The path of each server's data."""
    mark: str
    """The name of a file in that folder, with which a server of a group does not start."""
    settings: Mapping[str, str]
    """The settings of Redis that name its files, and `appendonly`, as far as they are known."""
    outdated_files: Sequence[str]
    """Files in that folder that describe the replaced data, and are deleted with a restore."""
    manual: str
    """The page of the manual for this platform."""

    def stop(self, servers: Sequence[str]) -> None:
        """Returns when all servers have stopped. They stop in this order, or all at once."""

    def start(self) -> None:
        """Starts all servers, and does not wait for them."""

    def run_on_volume(self, server: str, command: Sequence[str], stdin: IO[bytes]) -> str:
        """Runs a command where the server's folder and Python are, whether the server runs or not."""

    def run_beside_redis(self, server: str, command: Sequence[str]) -> str:
        """Runs a command where the server's program is."""

    def run_simpul(self, *arguments: str) -> str:
        """Runs `simpul` beside a node, with the rights of an operator."""


def run(*command: str, stdin: IO[bytes] | None = None) -> str:
    """Runs a program on the operator's machine, and returns its output."""
    try:
        done = subprocess.run(
            command, stdin=stdin or subprocess.DEVNULL, capture_output=True, text=True, errors="replace", check=False
        )
    except OSError as error:
        raise RestoreError(f"{command[0]} cannot be run: {error.strerror}") from None
    if done.returncode:
        raise RestoreError(done.stderr.strip() or f"{command[0]} ended with exit code {done.returncode}")
    return done.stdout.strip()
