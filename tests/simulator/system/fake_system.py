"""Redirects simpul_server.runtime.system_calls to the simulated machine whose process is running.

It also shortens a few of the service's constants and caches expensive start-up work.
"""

from __future__ import annotations

import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import cache
from random import Random
from types import SimpleNamespace
from typing import TYPE_CHECKING, Any

import msgspec
import redis.utils
import uvicorn.server

from simpul_server import assembly
from simpul_server.decisions import member
from simpul_server.decisions.leader import membership
from simpul_server.decisions.node import fence_scripts, reporter
from simpul_server.decisions.recovery import lease_file
from simpul_server.decisions.replicated.commands import CLUSTER_SETTINGS
from simpul_server.decisions.replicated.rules import settings
from simpul_server.queue import request_batcher
from simpul_server.queue.schedules.schedule_times import zone_of
from simpul_server.raft.config import Config as RaftConfig
from simpul_server.runtime import background, system_calls
from simpul_server.store.connection import redis_error_texts
from simpul_server.store.lua_build import bundle
from simpul_server.store.scripts import scripts
from tests.harness.in_process.script_replies import kept_commands_of

if TYPE_CHECKING:
    from tests.simulator.system.machine import Machine


PARTITIONS = 4
"""The number of partitions of a simulated cluster. Two nodes own one each, and one node owns two. Nodes check every
partition after a data loss, so with 64 partitions these checks would be most of a run."""
TRAILING_ENTRIES = 1
"""The entries that a node keeps behind a snapshot. With so few, a node that missed some decisions gets the snapshot."""
SNAPSHOT_ENTRIES_MIN = 2
"""The least value of the setting `snapshot_entries`. It is lowered, because runs have so few decisions."""


class _Current:
    machine: Machine
    scripts: bundle.ScriptSet


_current = _Current()


def current_machine() -> str:
    """Return the name of the machine whose process is running."""
    return _current.machine.name


def switch_to(machine: Machine) -> None:
    """Make `machine` the one that answers system calls from now on."""
    _current.machine = machine


def set_scripts_of_next_node(scripts: bundle.ScriptSet) -> None:
    _current.scripts = scripts


class _MachineRandom(Random):
    """A Random that draws from the generator of the current machine."""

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
    """The stand-in for select.poll on simulated sockets."""

    def __init__(self) -> None:
        self._asked: list[tuple[int, int]] = []

    def register(self, number: int, events: int) -> None:
        self._asked.append((number, events))

    def poll(self, _: float) -> list[tuple[int, int]]:
        network = _current.machine.network
        return [(number, events) for number, events in self._asked if network.state_of(number) & events]


def _raft_config(*arguments: Any) -> RaftConfig:
    return replace(_real_raft_config(*arguments), trailing_entries=TRAILING_ENTRIES)


_real_raft_config = member.raft_config_of
_unpack = cache(bundle.unpack)


_pack = bundle.pack
_packed: dict[str, bytes] = {}
"""Packed script sets, by version."""


def _pack_once(script_set: bundle.ScriptSet) -> bytes:
    if script_set.version not in _packed:
        _packed[script_set.version] = _pack(script_set)
    return _packed[script_set.version]


def warm_caches() -> None:
    """Fill the service's caches before the first fork. Filling them in each fork would take longer than a boot."""
    for script in bundle.shipped().scripts.values():
        kept_commands_of(script, script)
    zone_of("UTC")


def warm_packed(script_set: bundle.ScriptSet) -> None:
    """Pack and unpack a script set before the first fork."""
    _unpack(_pack_once(script_set))


@contextmanager
def simulated() -> Iterator[None]:
    """Apply the patches until the block ends."""
    snapshot_entries = msgspec.structs.replace(CLUSTER_SETTINGS["snapshot_entries"], least=SNAPSHOT_ENTRIES_MIN)
    patches: dict[Any, dict[str, Any]] = {
        system_calls: {
            "clock_s": _clock_s,
            "random_bytes": _random_bytes,
            "rng": _MachineRandom(),
            "poll": _Poll,
            "stop_process": _stop_process,
        },
        # The real phase is drawn at import. Simulated machines already differ by their clocks.
        background: {"phase_s": 0.0},
        # These results are the same for all nodes. Computing them costs a tenth of a second at each start of a node.
        bundle: {"unpack": _unpack, "pack": _pack_once},
        scripts: {"commands_of": kept_commands_of},
        fence_scripts: {"commands_of": kept_commands_of},
        redis.utils: {"get_lib_version": cache(redis.utils.get_lib_version)},
        # Runs use a delegation of one second. At the normal rate, a tenth of all events would be reports.
        reporter: {"REPORTS_PER_DELEGATION": 4},
        # A learner may replace a missing member after one second, in line with the other shortened timeouts.
        membership: {"GONE_S": 1.0},
        # So that a few clients fill a call.
        request_batcher: {"REQUESTS_MAX": 3},
        lease_file: {"boot_id": lambda: f"boot {_current.machine.boots}"},
        assembly: {"shipped": lambda: _current.scripts},
        member: {"raft_config_of": _raft_config},
        settings: {"CLUSTER_SETTINGS": {**CLUSTER_SETTINGS, "snapshot_entries": snapshot_entries}},
        # Uvicorn reads the time for the Date header.
        uvicorn.server: {"time": SimpleNamespace(time=lambda: _current.machine.clocks.read(time.CLOCK_REALTIME))},
        # This process-wide record suppresses repeated log lines, so each cluster needs an empty one.
        redis_error_texts: {"_logged": {}},
    }
    for name, module in sys.modules.items():
        if name.startswith("simpul_server.") and hasattr(module, "PARTITIONS"):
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
