"""Makes all of service.runtime.system_calls ask the simulated machine whose process runs now."""

from __future__ import annotations

import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from random import Random
from types import SimpleNamespace
from typing import TYPE_CHECKING, Any

import redis.utils
import uvicorn.server

from service.api import OPERATIONS
from service.decisions.leader import membership
from service.decisions.node import fence_scripts, reporter
from service.http.operation_endpoint import checks_of
from service.queue.schedule_times import zone_of
from service.runtime import background, system_calls
from service.store import bundle, redis_error_texts, scripts
from service.store.script_call import commands_of

if TYPE_CHECKING:
    from tests.simulator.machine import Machine


PARTITIONS = 4
"""Number of partitions of a simulated cluster. Each node owns one, and one node owns two. After a loss of data the
nodes check each partition, so with 64 these checks would be most of a run."""


class _Current:
    machine: Machine


_current = _Current()


def current_machine() -> str:
    """The name of the machine whose process runs now."""
    return _current.machine.name


def switch_to(machine: Machine) -> None:
    """What runs from now on is on that machine."""
    _current.machine = machine


class _MachineRandom(Random):
    """Draws from the stream of the machine that asks."""

    def random(self) -> float:
        return _current.machine.rng.random()

    def getrandbits(self, k: int, /) -> int:
        return _current.machine.rng.getrandbits(k)


def _clock_s(clock: int) -> float:
    return _current.machine.clocks.read(clock)


def _random_bytes(count: int) -> bytes:
    return _current.machine.rng.randbytes(count)


def _stop_process() -> None:
    _current.machine.stopped_by_defect()


class _Poll:
    """As select.poll, for simulated sockets."""

    def __init__(self) -> None:
        self._asked: list[tuple[int, int]] = []

    def register(self, number: int, events: int) -> None:
        self._asked.append((number, events))

    def poll(self, _: float) -> list[tuple[int, int]]:
        network = _current.machine.network
        return [(number, events) for number, events in self._asked if network.state_of(number) & events]


_commands_of = cache(commands_of)


_pack = bundle.pack
_packed: dict[str, bytes] = {}
"""By the versions of the sets."""


def _pack_once(script_set: bundle.ScriptSet) -> bytes:
    if script_set.version not in _packed:
        _packed[script_set.version] = _pack(script_set)
    return _packed[script_set.version]


def warm_caches() -> None:
    """Before the first cluster: each would make it anew, and that takes longer than to start."""
    for script in bundle.shipped().scripts.values():
        _commands_of(script, script)
    for operation in OPERATIONS:
        checks_of(operation.requests, operation.replies)
    zone_of("UTC")


@contextmanager
def simulated() -> Iterator[None]:
    """Until the end, the service lives on simulated machines."""
    patches: dict[Any, dict[str, Any]] = {
        system_calls: {
            "clock_s": _clock_s,
            "random_bytes": _random_bytes,
            "rng": _MachineRandom(),
            "poll": _Poll,
            "stop_process": _stop_process,
        },
        # Drawn when it is imported. Here the clocks of the machines differ.
        background: {"phase_s": 0.0},
        # They are the same for all nodes, and each that starts would take a tenth of a second to make them anew.
        bundle: {"unpack": cache(bundle.unpack), "pack": _pack_once},
        scripts: {"commands_of": _commands_of},
        fence_scripts: {"commands_of": _commands_of},
        redis.utils: {"get_lib_version": cache(redis.utils.get_lib_version)},
        # The nodes of a run are told to delegate for a second only, and a tenth of all its events would be reports.
        reporter: {"REPORTS_PER_DELEGATION": 4},
        # A learner may take the place of one that is gone after a second, as other times of these runs are shorter.
        membership: {"GONE_S": 1.0},
        # For the date in the heads of its answers.
        uvicorn.server: {"time": SimpleNamespace(time=lambda: _current.machine.clocks.read(time.CLOCK_REALTIME))},
        # What was logged a short while ago is not logged again, and that is kept for the whole process.
        redis_error_texts: {"_logged": {}},
    }
    for name, module in sys.modules.items():
        if name.startswith("service.") and hasattr(module, "PARTITIONS"):
            patches.setdefault(module, {})["PARTITIONS"] = PARTITIONS
    for module, names in patches.items():
        for name, value in names.items():
            names[name] = getattr(module, name)
            setattr(module, name, value)
    try:
        yield
    finally:
        for module, names in patches.items():
            for name, value in names.items():
                setattr(module, name, value)
