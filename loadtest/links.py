"""Simulated network links between the processes of a measurement."""

import json
import subprocess
import sys
from collections.abc import Mapping
from enum import StrEnum
from typing import Any

from loadtest.stage import BenchError, Stage
from tests.harness.support import free_port


class Link(StrEnum):
    CLIENT = "client"
    """From a caller or a worker to a node, or to the peer's server."""
    REDIS = "redis"
    """From a node to Redis."""
    REPLICA = "replica"
    """Between the servers that hold copies of the data."""


class Links:
    """The delay lines of one relay process. They have no delay until `set_round_trips` is called."""

    def __init__(self, stage: Stage) -> None:
        self._relay = stage.start(sys.executable, "-m", "loadtest.relay", stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def to(self, link: Link, target_port: int) -> int:
        """Returns a new port that leads to the target, with the delay of this link."""
        port = free_port()
        self._call("listen", link, port, target_port)
        return port

    def set_round_trips(self, ms_by_link: Mapping[Link, float]) -> None:
        """Also applies to open connections."""
        self._call("set_round_trips", ms_by_link)

    def reset_statistics(self) -> None:
        self._call("take_statistics")

    def measured_round_trip_ms(self) -> float:
        """Twice the mean delay of the chunks since the last reset or measurement."""
        chunks, delayed_s = self._call("take_statistics")
        if not chunks:
            raise BenchError("no traffic went through the delay lines")
        return 2000 * delayed_s / chunks

    def _call(self, *command: object) -> Any:
        assert self._relay.stdout
        print(json.dumps(command), file=self._relay.stdin, flush=True)
        line = self._relay.stdout.readline()
        if not line:
            raise BenchError(f"the relay ended in {command[0]}")
        return json.loads(line)


def port_through(links: Links | None, link: Link, port: int) -> int:
    """The port at which to reach a server: that of a new delay line, or without links its own."""
    return links.to(link, port) if links else port
