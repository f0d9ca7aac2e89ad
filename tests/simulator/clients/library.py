"""Patches the client library to use a simulated machine's clock, random numbers and connections."""

import asyncio
import math
import time
from random import Random
from types import SimpleNamespace
from typing import Any, cast

import aiohappyeyeballs
from simpul import AsyncSimpul
from simpul.aio import combined_calls, connections, wire
from simpul.common import clock, owner
from simpul.lock import hold
from simpul.lock import owner as lock_owner
from simpul.queue import message
from simpul.transport import handovers, node_order, request_id, retry_policy
from simpul.worker import crew

from tests.simulator.patches import replace
from tests.simulator.system.loop import Loop
from tests.simulator.system.transport import Socket

_ids = Random(0)


def library(urls: list[str], local_cache: int = 0) -> AsyncSimpul:
    """Return a client for the current machine. The patches are permanent, so call this only inside `forks.in_fork`."""
    machine = cast("Loop", asyncio.get_running_loop()).machine

    def steady_s(_: int = 0) -> float:
        return machine.clocks.steady_s

    replace(clock, "time", SimpleNamespace(monotonic=steady_s, clock_gettime=steady_s))
    for timed in (connections, wire):
        replace(timed, "monotonic", steady_s)
    if vars(handovers)["perf_counter"] is time.perf_counter:  # a test before the fork may have recorded a real time
        handovers.latest_at = -math.inf
    replace(handovers, "perf_counter", steady_s)
    replace(aiohappyeyeballs, "start_connection", _start_connection)
    for module in (retry_policy, hold, message, node_order):
        replace(module, "random", machine.rng)
    for module in (request_id, lock_owner):
        replace(module, "urandom", _ids.randbytes)
    # The real pause would outlast a run, so that only its first fault could meet a combined request.
    replace(combined_calls, "PAUSE_S", 0.1)
    # These names have the host and the process id, so they would differ between runs.
    owner._names.get().process = "simulated"
    replace(crew, "new_process_name", lambda: f"simulated:{_ids.randbytes(3).hex()}")
    return AsyncSimpul(urls, timeout=5.0, local_cache=local_cache)


async def _start_connection(addr_infos: list[Any], **_: Any) -> Socket:
    """Return a placeholder socket. The simulated loop makes the connection, because the address is not real."""
    address = addr_infos[0][4]
    return Socket(0, address, address)
