"""A worker collects the tests once and then runs them on request, against the original source or a mutant.

The worker is a pytest session whose test loop serves requests. Servers and other session fixtures are shared by all
requests. The loop runs in a fork, so a mutant that hangs or corrupts a fixture costs only a new fork.
"""

import os
import signal
import sys
import time
from collections.abc import Generator, Sequence
from contextlib import suppress
from mmap import mmap
from multiprocessing.connection import Connection
from pathlib import Path
from types import FrameType
from typing import Any, NamedTuple, NoReturn, cast

import pytest
from _pytest.runner import runtestprotocol

from tests.harness import support
from tests.mutation.injection import Injector
from tests.mutation.mutant import ROOT, Location, Mutant
from tests.simulator.timed import is_on_virtual_time

CPU_S_MAX = 3.0
"""A test counts as an endless loop when its CPU time exceeds ten times its usual duration by this much."""
ORIGINAL_CPU_S_MAX = 100.0
_CHECK_INTERVAL_S = 0.25
WAIT_S_MAX = 30.0
"""A test counts as hung when it has run this much longer than its CPU limit.

Time in which this process is stopped does not count.
"""
INCONCLUSIVE = "inconclusive: "
"""Precedes a test that still fails after the mutant is removed. Such a test shows nothing about the mutant."""
_CORRUPTED = 75
"""A fork exits with this status when it must not be used again. Pytest does not use this status."""


class MeasureCoverage(NamedTuple):
    """A request to run one test on the original source and record its coverage."""

    test: str


class CoverageResult(NamedTuple):
    failure: str
    duration_s: float
    covered: set[Location]


class RunMutant(NamedTuple):
    """A request to run tests against a mutant until one fails."""

    mutant: Mutant
    tests: Sequence[str]
    duration_s: Sequence[float]


class Suite(NamedTuple):
    """The sources to mutate, and the tests that must kill their mutants."""

    name: str
    injector: type[Injector]
    sources: tuple[str, ...]
    tests: tuple[str, ...]
    excluded: tuple[str, ...] = ()
    """These test files are skipped, because they are slow and kill few mutants."""
    operators: str = "never,drop,boundary"
    """The default operators. `always`, `part` and `simpler` add many survivors in code that only saves time."""
    budget_s: float = 2.5
    """The time for all tests of one mutant. A thousand tests cover some statements, and few of them check those."""


def run_worker(connection: Connection, suite: Suite, folder: Path) -> NoReturn:
    """Run a worker. It first sends the ids of all tests, and then answers each request with its result."""
    folder.mkdir(parents=True)
    with (folder / "worker.log").open("w") as log:
        os.dup2(log.fileno(), sys.stdout.fileno())
        os.dup2(log.fileno(), sys.stderr.fileno())
    support.FLAVOURS = support.EXTREMES = (support.DEFAULT_FLAVOUR,)  # before the tests import it
    support.NODES_LIVE_HERE = True
    # The sockets of a failed test stay open until its traceback is collected, maybe during another test.
    quiet = ("-p", "no:unraisableexception", "-p", "no:threadexception", "-W", "default")
    options = (
        "-q",
        "--tb=native",
        "-p",
        "no:cacheprovider",
        "-p",
        "no:xdist",
        "-o",
        "timeout=0",
        f"--basetemp={folder / 'pytest'}",
    )
    tests = [str(ROOT / one) for one in suite.tests]
    excluded = [f"--ignore={ROOT / one}" for one in suite.excluded]
    sys.exit(pytest.main([*options, *quiet, *excluded, *tests], plugins=[_Worker(connection, suite, folder)]))


class _Worker:
    def __init__(self, connection: Connection, suite: Suite, folder: Path) -> None:
        self._connection = connection
        self._fixtures: dict[str, Any] = {}
        self._injector = suite.injector(folder, self._fixtures)
        self._items: dict[str, pytest.Item] = {}
        self._cpu_deadline_s, self._checks_left = 0.0, 0.0
        self._is_corrupted = False
        self._is_busy = mmap(-1, 1)
        """Whether the fork is serving a request. The memory is shared with the parent, which waits for the fork."""

    @pytest.hookimpl(wrapper=True)
    def pytest_fixture_setup(self, fixturedef: pytest.FixtureDef[Any]) -> Generator[None, Any, Any]:
        fixture = yield
        self._fixtures[f"{fixturedef.argname} of {fixturedef.func.__module__}"] = fixture
        return fixture

    def pytest_collection_modifyitems(self, items: list[pytest.Item]) -> None:
        """Keep only those cluster tests that run on virtual time. The others start nodes in separate processes."""
        clusters = ROOT / "tests" / "cluster"
        items[:] = [
            one
            for one in items
            if not one.path.is_relative_to(clusters)
            or (isinstance(one, pytest.Function) and is_on_virtual_time(one.function))
        ]

    def pytest_runtestloop(self, session: pytest.Session) -> bool:
        self._items = {item.nodeid: item for item in session.items}
        self._connection.send(list(self._items))
        while fork := os.fork():
            if _exit_code_of(fork) != _CORRUPTED:
                if not self._is_busy[0]:
                    os._exit(0)
                self._connection.send("a test that ended its process")  # as a node does after a defect
            self._is_busy[0] = 0
        os.setpgid(0, 0)
        signal.signal(signal.SIGTERM, signal.SIG_DFL)
        signal.signal(signal.SIGALRM, self._check_timeout)
        with suppress(EOFError, BrokenPipeError):  # the worker pool is gone
            while request := self._connection.recv():
                self._is_busy[0] = 1
                result = (
                    self._measure_coverage(request)
                    if isinstance(request, MeasureCoverage)
                    else self._run_mutant(request)
                )
                self._is_busy[0] = 0
                self._connection.send(result)
                if self._is_corrupted:
                    os._exit(_CORRUPTED)
        return True

    def _measure_coverage(self, request: MeasureCoverage) -> CoverageResult:
        with self._injector.record_coverage() as covered:
            failure, duration_s = self._run(request.test, ORIGINAL_CPU_S_MAX)
            if failure:
                # Retry once, because a short lease can expire on a busy machine.
                failure, duration_s = self._run(request.test, ORIGINAL_CPU_S_MAX)
        return CoverageResult(failure, duration_s, covered)

    def _run_mutant(self, request: RunMutant) -> str:
        try:
            return self._inject_and_test(request)
        except Exception as error:
            # The mutant broke a shared fixture, for example by stopping a server.
            self._is_corrupted = True
            return f"a broken shared fixture: {error!r}"

    def _inject_and_test(self, request: RunMutant) -> str:
        """Return the test or the error that killed the mutant, or an empty string."""
        try:
            with self._injector.injected(request.mutant):
                killed_by = self._first_failure(request)
        except self._injector.build_error as error:
            return str(error)
        if killed_by and self._injector.can_leak_state:
            self._is_corrupted = bool(self._run(killed_by, ORIGINAL_CPU_S_MAX)[0])
        return INCONCLUSIVE + killed_by if self._is_corrupted else killed_by

    def _first_failure(self, request: RunMutant) -> str:
        for test, duration_s in zip(request.tests, request.duration_s, strict=True):
            # A test must fail twice, because any test can fail once on a busy machine.
            if all(self._run(test, CPU_S_MAX + 10 * duration_s)[0] for _ in range(2)):
                return test
        return ""

    def _run(self, test: str, cpu_s_max: float) -> tuple[str, float]:
        """Return the test's failure, which is empty if it passed, and its duration."""
        item = self._items[test]
        item._initrequest()  # type: ignore[attr-defined] # as pytest-rerunfailures does
        began_s = time.monotonic()
        self._cpu_deadline_s, self._checks_left = _cpu_s() + cpu_s_max, (cpu_s_max + WAIT_S_MAX) / _CHECK_INTERVAL_S
        signal.setitimer(signal.ITIMER_REAL, _CHECK_INTERVAL_S, _CHECK_INTERVAL_S)
        # The next test is not known yet, so all fixtures except those of the session are torn down.
        reports = runtestprotocol(item, log=False, nextitem=cast(pytest.Item, item.session))
        signal.setitimer(signal.ITIMER_REAL, 0)
        return "\n".join(one.longreprtext for one in reports if one.failed), time.monotonic() - began_s

    def _check_timeout(self, _signal: int, _frame: FrameType | None) -> None:
        """End the fork if the test has timed out. A hung script or thread cannot be interrupted or used again."""
        self._checks_left -= 1
        if _cpu_s() > self._cpu_deadline_s or self._checks_left < 0:
            self._connection.send("a test that timed out")
            os._exit(_CORRUPTED)


def _exit_code_of(fork: int) -> int:
    """Wait for a fork and return its exit code. Kill its process group, which contains the servers that it started."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    try:
        return os.waitstatus_to_exitcode(os.waitpid(fork, 0)[1])
    finally:
        with suppress(ProcessLookupError):
            os.killpg(fork, signal.SIGKILL)


def _children() -> list[int]:
    return [int(child) for path in Path("/proc/self/task").glob("*/children") for child in path.read_text().split()]


def _cpu_s() -> float:
    """Return the CPU time of this process and of the servers that it started."""
    own = os.times()
    ticks = 0
    for child in _children():
        ticks += sum(map(int, Path(f"/proc/{child}/stat").read_text().rpartition(")")[2].split()[11:13]))
    return own.user + own.system + ticks / os.sysconf("SC_CLK_TCK")
