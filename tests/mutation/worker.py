"""A process that has collected the tests once and then runs those it is told to, on source with or without a mutation.

It is a pytest session whose loop takes orders. Servers and other fixtures of the session stay for all of them. The loop
runs in a fork, so that a mutation that never ends or spoils a fixture costs a new fork and not a new collection.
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

from tests import support
from tests.mutation.mutation import ROOT, Mutation, Place
from tests.mutation.subject import Subject
from tests.simulator.timed import is_on_virtual_time

CPU_MOST_S = 3.0
"""Of a test, beyond ten times what it takes on the shipped source: then it is taken to loop for ever."""
MEASURED_CPU_MOST_S = 100.0
_LOOK_EACH_S = 0.25
WAIT_MOST_S = 30.0
"""A test that takes this much longer than ten times its usual time waits for something that never comes. Time in which
this process is stopped does not count."""
_SPOILED = 75
"""Exit status of a fork that is not to be used again. Pytest has none like it."""


class Measure(NamedTuple):
    """Run a test on the shipped source and see what it reaches."""

    test: str


class Measured(NamedTuple):
    failure: str
    took_s: float
    reached: set[Place]


class Judge(NamedTuple):
    """Run tests on the source with a mutation until one fails."""

    mutation: Mutation
    tests: Sequence[str]
    took_s: Sequence[float]


class Suite(NamedTuple):
    """Tests, and the kind of source that they judge."""

    name: str
    subject: type[Subject]
    sources: tuple[str, ...]
    tests: tuple[str, ...]
    without: tuple[str, ...] = ()
    """Files of tests that take long and say little of this source."""
    rules: str = "never,drop,boundary"
    """Unless others are asked for. `always`, `part` and `simpler` find more: also what only saves time."""
    budget_s: float = 2.5
    """The time for all tests of one mutation. A thousand tests run some statements, and most say nothing about them."""


def work(connection: Connection, suite: Suite, folder: Path) -> NoReturn:
    """The life of a worker. It answers with the ids of all tests, then each order with its result."""
    folder.mkdir(parents=True)
    with (folder / "worker.log").open("w") as log:
        os.dup2(log.fileno(), sys.stdout.fileno())
        os.dup2(log.fileno(), sys.stderr.fileno())
    support.FLAVOURS = support.EXTREMES = (support.DEFAULT_FLAVOUR,)  # before the tests import it
    support.NODES_LIVE_HERE = True
    # Of a test that failed, sockets stay open until its traceback is collected, maybe during another test.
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
    without = [f"--ignore={ROOT / one}" for one in suite.without]
    sys.exit(pytest.main([*options, *quiet, *without, *tests], plugins=[_Worker(connection, suite, folder)]))


class _Worker:
    def __init__(self, connection: Connection, suite: Suite, folder: Path) -> None:
        self._connection = connection
        self._fixtures: dict[str, Any] = {}
        self._subject = suite.subject(folder, self._fixtures)
        self._items: dict[str, pytest.Item] = {}
        self._ends_at, self._looks_left = 0.0, 0.0
        self._is_spoiled = False
        self._has_order = mmap(-1, 1)
        """Whether a fork is at work, for the process that waits for it."""

    @pytest.hookimpl(wrapper=True)
    def pytest_fixture_setup(self, fixturedef: pytest.FixtureDef[Any]) -> Generator[None, Any, Any]:
        made = yield
        self._fixtures[fixturedef.argname] = made
        return made

    def pytest_collection_modifyitems(self, items: list[pytest.Item]) -> None:
        """Tests of clusters start processes of nodes, unless they are on virtual time."""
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
            if _exit_code_of(fork) != _SPOILED:
                if not self._has_order[0]:
                    os._exit(0)
                self._connection.send("a test that ended its process")  # as a node does after a defect
            self._has_order[0] = 0
        os.setpgid(0, 0)
        signal.signal(signal.SIGTERM, signal.SIG_DFL)
        signal.signal(signal.SIGALRM, self._look_at_clock)
        with suppress(EOFError, BrokenPipeError):  # whoever gave the orders is gone
            while order := self._connection.recv():
                self._has_order[0] = 1
                result = self._measure(order) if isinstance(order, Measure) else self._judged(order)
                self._has_order[0] = 0
                self._connection.send(result)
                if self._is_spoiled:
                    os._exit(_SPOILED)
        return True

    def _measure(self, order: Measure) -> Measured:
        with self._subject.watched() as reached:
            failure, took_s = self._run(order.test, MEASURED_CPU_MOST_S)
            if failure:
                failure, took_s = self._run(order.test, MEASURED_CPU_MOST_S)  # a lease of 50 ms ends on a busy machine
        return Measured(failure, took_s, reached)

    def _judged(self, order: Judge) -> str:
        try:
            return self._judge(order)
        except Exception as error:
            # It broke what the tests share, such as a server's end.
            self._is_spoiled = True
            return f"what the tests share: {error!r}"

    def _judge(self, order: Judge) -> str:
        """Which test failed, if one did."""
        try:
            with self._subject.mutated(order.mutation):
                seen_by = self._first_failure(order)
        except self._subject.refusal as error:
            return str(error)
        if seen_by and self._subject.outlives_tests:
            self._is_spoiled = bool(self._run(seen_by, MEASURED_CPU_MOST_S)[0])
        return f"{seen_by}, and still without the mutation" if self._is_spoiled else seen_by

    def _first_failure(self, order: Judge) -> str:
        for test, took_s in zip(order.tests, order.took_s, strict=True):
            # Twice, for on a busy machine any test fails now and then.
            if all(self._run(test, CPU_MOST_S + 10 * took_s)[0] for _ in range(2)):
                return test
        return ""

    def _run(self, test: str, cpu_most_s: float) -> tuple[str, float]:
        """Return how the test failed, if it did, and how long it took."""
        item = self._items[test]
        item._initrequest()  # type: ignore[attr-defined] # as pytest-rerunfailures does
        began_s = time.monotonic()
        self._ends_at, self._looks_left = _cpu_s() + cpu_most_s, (cpu_most_s + WAIT_MOST_S) / _LOOK_EACH_S
        signal.setitimer(signal.ITIMER_REAL, _LOOK_EACH_S, _LOOK_EACH_S)
        # Everything but the fixtures of the session ends: which item comes next is not known yet.
        reports = runtestprotocol(item, log=False, nextitem=cast(pytest.Item, item.session))
        signal.setitimer(signal.ITIMER_REAL, 0)
        return "\n".join(one.longreprtext for one in reports if one.failed), time.monotonic() - began_s

    def _look_at_clock(self, _signal: int, _frame: FrameType | None) -> None:
        """A script or a thread that never ends can be neither interrupted nor used again."""
        self._looks_left -= 1
        if _cpu_s() > self._ends_at or self._looks_left < 0:
            self._connection.send("a test that did not end")
            os._exit(_SPOILED)


def _exit_code_of(fork: int) -> int:
    """Wait for a fork. The servers that it started are in its process group, and end with it or with this process."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    try:
        return os.waitstatus_to_exitcode(os.waitpid(fork, 0)[1])
    finally:
        with suppress(ProcessLookupError):
            os.killpg(fork, signal.SIGKILL)


def _children() -> list[int]:
    return [int(child) for path in Path("/proc/self/task").glob("*/children") for child in path.read_text().split()]


def _cpu_s() -> float:
    """Of this process and the servers that it started."""
    own = os.times()
    ticks = 0
    for child in _children():
        ticks += sum(map(int, Path(f"/proc/{child}/stat").read_text().rpartition(")")[2].split()[11:13]))
    return own.user + own.system + ticks / os.sysconf("SC_CLK_TCK")
