"""CPU time and memory of processes, as Linux counts them."""

import os
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import NamedTuple

_PROCESS_CLOCK = 2
_TICKS_PER_S = os.sysconf("SC_CLK_TCK")
_SETTLE_S = 0.05


class Cost(NamedTuple):
    """CPU time for one operation."""

    node_us: float
    redis_us: float

    @property
    def total_us(self) -> float:
        return self.node_us + self.redis_us


def cost_of(work: Callable[[], int], node: int, redis: int) -> Cost:
    """What two processes spend on each operation of `work`, which returns how many it did."""
    node_s, redis_s = cpu_s(node), cpu_s(redis)
    count = work()
    return Cost((cpu_s(node) - node_s) / count * 1e6, (cpu_s(redis) - redis_s) / count * 1e6)


def cpu_s(pid: int) -> float:
    """CPU time of all threads, by the clock of clock_getcpuclockid(3). /proc counts in steps of 10 ms.

    The clock of a running process lags by up to a tick, so this waits briefly until the process sleeps.
    """
    deadline = time.monotonic() + _SETTLE_S
    while _stat(pid)[0] == "R" and time.monotonic() < deadline:
        os.sched_yield()
    return time.clock_gettime((~pid << 3) | _PROCESS_CLOCK)


def cpu_s_with_descendants(pid: int) -> float:
    return _ticks_with_descendants(pid) / _TICKS_PER_S


@contextmanager
def on_one_core(*pids: int) -> Iterator[None]:
    """Keeps the main threads of these processes on the same core."""
    cores = os.sched_getaffinity(0)
    try:
        for pid in pids:
            os.sched_setaffinity(pid, {max(cores)})
        yield
    finally:
        for pid in pids:
            os.sched_setaffinity(pid, cores)


def resident_bytes(pid: int) -> int:
    return int(_stat(pid)[21]) * os.sysconf("SC_PAGE_SIZE")


class Others:
    """CPU time of programs that the bench did not start. A figure from a busy machine should say so."""

    def __init__(self) -> None:
        self._began = time.monotonic()
        self._before = _ticks_of_others()

    def cores(self) -> float:
        return max(0, _ticks_of_others() - self._before) / _TICKS_PER_S / (time.monotonic() - self._began)


def _ticks_of_others() -> int:
    user, nice, system, _idle, _iowait, irq, softirq = map(int, Path("/proc/stat").read_text().split()[1:8])
    return user + nice + system + irq + softirq - _ticks_with_descendants(os.getpid())


def _ticks_with_descendants(pid: int) -> int:
    ticks = 0
    with suppress(FileNotFoundError, ProcessLookupError):  # it has just ended
        ticks += sum(map(int, _stat(pid)[11:15]))
        for children in Path(f"/proc/{pid}/task").glob("*/children"):
            ticks += sum(_ticks_with_descendants(int(child)) for child in children.read_text().split())
    return ticks


def _stat(pid: int) -> list[str]:
    """The fields of proc_pid_stat(5), from the state on."""
    return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
