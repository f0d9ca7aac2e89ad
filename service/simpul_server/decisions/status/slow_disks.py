"""Finds the Redis servers whose disks are slow, by sampling them while they serve the cluster's writes.

The check runs only for a status request, on connections of its own. It writes nothing, so it learns nothing about an
idle server. It finds disks that are too fast for the leader's rule in a replication group, and needs no setting.
"""

import asyncio
import logging
import math
import re
from collections import deque
from contextlib import closing
from typing import Any

import hiredis

from simpul_server.errors import SimpulError
from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.recent_result import RecentResult
from simpul_server.settings.redis_url import Server
from simpul_server.store.connection.dial import DialError, dial
from simpul_server.store.connection.incarnation import fields_of
from simpul_server.store.connection.multiplexer import Multiplexer
from simpul_server.store.durability.disk_speed import Sample, Verdict, judge
from simpul_server.store.topology.primaries import Primaries

log = logging.getLogger("simpul.store")

CACHED_S = 10.0
"""The console polls."""
WAIT_S = 1.0
"""How long a status request waits for the check. A later result serves the next request."""
SHOWN_S = 60.0
"""How long a finding is shown while later checks see too few writes."""
SAMPLE_EVERY_S = 0.005
QUIET_S = 0.25
"""The sampling of a server ends if it responds for this long without writing."""
SAMPLING_S_MAX = 20.0
"""Each round trip of the login can take two fsyncs, and a verdict needs several more."""
_SAMPLES_MAX = 400
_IN_FLIGHT_MAX = 20
_BUSY_SAMPLE_EVERY_S = 0.1
"""The time between samples while that many are in flight. Replies wait for an fsync, so without further samples, none
would be queued when a long one ends."""
_CALLS: tuple[tuple[Any, ...], ...] = (("TIME",), ("INFO", "persistence"), ("INFO", "commandstats"))
_COMMANDS = [hiredis.pack_command(call) for call in _CALLS]
_COMMAND_US = re.compile(rb",usec=(\d+)")
"""Their sum counts the commands inside scripts twice. That can hide a pause, but never blames the disk for a script."""


class SlowDisks:
    def __init__(self, primaries: Primaries, *, client_name: str) -> None:
        self._primaries = primaries
        self._client_name = client_name
        self._check = RecentResult("checking the disks of Redis", self._check_all)
        self._checked_at_s = -math.inf
        self._findings: dict[str, tuple[float, str]] = {}
        """By address: when its disk was last found to be slow, and how."""

    async def refresh(self) -> None:
        if steady_s() - self._checked_at_s >= CACHED_S:
            await self._check.refresh(WAIT_S)

    @property
    def sentences(self) -> dict[str, str]:
        """By address: a sentence about each server with a slow disk."""
        return {
            address: f"Redis at {address} {problem}."
            for address, (found_at_s, problem) in sorted(self._findings.items())
            if steady_s() - found_at_s < SHOWN_S
        }

    async def _check_all(self) -> None:
        links = [link for link in self._primaries.links if link.offers and link.offers.appendonly == "yes"]
        group = self._primaries.group
        addresses = group.addresses if group and links else [link.address for link in links]
        await asyncio.gather(*map(self._check_server, addresses))
        self._checked_at_s = steady_s()

    async def _check_server(self, address: str) -> None:
        try:
            verdict = await measure_disk(self._primaries.server(address), client_name=self._client_name)
        except (DialError, SimpulError, TimeoutError) as error:
            # Other parts of the status report a server that does not respond.
            log.debug("the disk of Redis at %s was not checked: %r", address, error)
            return
        if verdict and verdict.problem:
            self._findings[address] = steady_s(), verdict.problem
        elif verdict:
            self._findings.pop(address, None)


async def measure_disk(server: Server, *, client_name: str) -> Verdict | None:
    """None if the server writes too little. Raises DialError, SimpulError or TimeoutError."""
    async with asyncio.timeout(SAMPLING_S_MAX):
        with closing(await dial(server, client_name=client_name, timeout_s=SAMPLING_S_MAX)) as line:
            multiplexer = Multiplexer(
                address=server.address, in_flight_max=1000, timeout_s=SAMPLING_S_MAX, on_lost=_ignore
            )
            multiplexer.attach(line.detach())
            try:
                return await _sample_until_verdict(multiplexer)
            finally:
                multiplexer.close("the node closed the connection")


def _ignore(_: str) -> None:
    """The calls in flight report a lost connection."""


async def _sample_until_verdict(multiplexer: Multiplexer) -> Verdict | None:
    """Sends samples without waiting for their replies, so that one is queued whenever a pause of the server ends."""
    samples: list[Sample] = []
    in_flight: deque[tuple[float, asyncio.Future[list[Any]]]] = deque()
    try:
        while len(samples) < _SAMPLES_MAX:
            if len(in_flight) < _IN_FLIGHT_MAX or steady_s() - in_flight[-1][0] >= _BUSY_SAMPLE_EVERY_S:
                in_flight.append((steady_s(), asyncio.gather(*multiplexer.send_together(_COMMANDS))))
                multiplexer.flush()
            await asyncio.sleep(SAMPLE_EVERY_S)
            while in_flight and in_flight[0][1].done():
                sent_at_s, replies = in_flight.popleft()
                samples.append(_parse(sent_at_s, *replies.result()))
            verdict = judge(samples)
            if verdict or _is_idle(samples):
                return verdict
        return None
    finally:
        for _, replies in in_flight:
            replies.cancel()
            # Reading the error keeps the event loop from logging it.
            replies.add_done_callback(asyncio.Future.exception)


def _parse(sent_at_s: float, clock: Any, persistence: Any, command_stats: Any) -> Sample:
    """Raises DialError if the server refuses a command, or hides a field."""
    fields = fields_of(persistence) if isinstance(persistence, bytes) else {}
    command_us = _COMMAND_US.findall(command_stats) if isinstance(command_stats, bytes) else []
    if not (isinstance(clock, list) and command_us and "aof_current_size" in fields):
        raise DialError("it does not show its append-only file, its clock or the time of its commands")
    return Sample(
        sent_at_s,
        time_s=int(clock[0]) + int(clock[1]) / 1e6,
        command_s=sum(map(int, command_us)) / 1e6,
        aof_bytes=int(fields["aof_current_size"]),
        is_fsync_pending=fields.get("aof_pending_bio_fsync", "0") != "0",
    )


def _is_idle(samples: list[Sample]) -> bool:
    if not samples or samples[-1].is_fsync_pending:
        return False
    first_of_this_size = next(sample for sample in samples if sample.aof_bytes == samples[-1].aof_bytes)
    return samples[-1].time_s - first_of_this_size.time_s > QUIET_S
