"""Servers shared by the tests of one process: starting one costs more than emptying it."""

import gc
import os
import shutil
import signal
import sys
from collections import Counter
from collections.abc import Generator, Iterator
from pathlib import Path

if sys.platform == "win32":  # before the imports, which would fail there
    sys.exit("Simpul's tests start nodes, which do not run on Windows. Run `make test` in WSL")

import pytest
import simpul.testing.server
from click.testing import CliRunner
from hypothesis import HealthCheck, settings
from simpul.cli.main import cli

from simpul_server.decisions.node import fence_scripts
from simpul_server.store.scripts import scripts
from tests.harness.clients.client_clock import ClientClock
from tests.harness.in_process.script_replies import kept_commands_of
from tests.harness.suite import assertion_rewriting, file_durations, quick_suite, release_tier, server_flavours
from tests.harness.suite.file_order import rank_of
from tests.harness.support import EXTREMES, RedisServer, ServersByFlavour, redis_server
from tests.simulator.redis import determinism

assertion_rewriting.register_support_modules()

collect_ignore = ["chaos/self_tests/test_nemeses.py"]
"""It checks the faults of `make chaos`, which runs it."""

# How long an example takes says how busy the machine is, and nothing about what is claimed of it.
settings.register_profile("any machine", deadline=None, suppress_health_check=[HealthCheck.too_slow])
settings.load_profile("any machine")

# A shell lets what it starts in the background ignore Ctrl-C, which tests send to themselves and to programs.
if signal.getsignal(signal.SIGINT) is signal.SIG_IGN:
    signal.signal(signal.SIGINT, signal.default_int_handler)

# Nodes and Redis flush their files. On a disk that is busy, as after an installation, one flush can take seconds.
_MEMORY = Path("/dev/shm")
if _MEMORY.is_dir() and shutil.disk_usage(_MEMORY).free > 4 << 30 and not os.statvfs(_MEMORY).f_flag & os.ST_NOEXEC:
    os.environ.setdefault("PYTEST_DEBUG_TEMPROOT", str(_MEMORY))


def pytest_configure(config: pytest.Config) -> None:
    config.pluginmanager.register(quick_suite)
    config.pluginmanager.register(file_durations)


@pytest.hookimpl(wrapper=True)
def pytest_collection() -> Generator[None, object, object]:
    """Keep the garbage collector away from modules and collected tests. They stay, and each search takes a second."""
    gc.disable()
    try:
        return (yield)
    finally:
        gc.freeze()
        gc.enable()


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> Generator[None, None, None]:
    server_flavours.select(items)
    quick_suite.mark_slow_tests(items)
    release_tier.mark_release_tests(items)
    server_flavours.leave_repeats_to_release(items)
    yield
    if hasattr(config, "workerinput"):  # a worker of xdist
        items.sort(key=lambda item: rank_of(item.path))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport() -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """xdist ends the whole run if a captured log has a lone surrogate."""
    report = yield
    report.sections = [(title, text.encode(errors="backslashreplace").decode()) for title, text in report.sections]
    return report


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """One line for each reason to skip. Pytest's own list has one for each test that a fixture skips."""
    reports = terminalreporter.stats.get("skipped", [])
    for reason, count in Counter(report.longrepr[2].removeprefix("Skipped: ") for report in reports).most_common():
        terminalreporter.line(f"{count} skipped: {reason}", yellow=True)
    if missing := server_flavours.missing():
        terminalreporter.line(f"not tested with {', '.join(missing)}: `make servers` installs other versions")
    if reason := determinism.skip_reason():
        terminalreporter.line(f"the tests of Lua scripts are left to `make test-slow`: {reason}", yellow=True)


@pytest.fixture(scope="session")
def anyio_backend() -> str:
    """What coroutines that are tests run on."""
    return "asyncio"


@pytest.fixture
def outside_the_checkout(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """For tests of default addresses. In the checkout, `make run` records its own in .simpul."""
    monkeypatch.chdir(tmp_path)


@pytest.fixture(scope="session", autouse=True)
def _commands_are_generated_once() -> Iterator[None]:
    """Each node generates the functions that call its scripts. The many nodes in this process share them."""
    with pytest.MonkeyPatch.context() as patch:
        for module in (scripts, fence_scripts):
            patch.setattr(module, "commands_of", kept_commands_of)
        yield


@pytest.fixture(scope="session", autouse=True)
def _commands_are_invoked_through_their_program() -> Iterator[None]:
    """click keeps a command's help option from its first use. Invoked alone, it would lack -h in all later tests."""
    invoke = CliRunner.invoke

    def checked(runner, command, *arguments, **options):
        assert command is cli, f"invoke simpul.cli.main.cli, with {command.name!r} among its arguments"
        return invoke(runner, command, *arguments, **options)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(CliRunner, "invoke", checked)
        yield


@pytest.fixture(scope="session")
def servers(tmp_path_factory: pytest.TempPathFactory) -> Iterator[dict[str, RedisServer]]:
    with ServersByFlavour(RedisServer, tmp_path_factory) as started:
        yield started


@pytest.fixture(scope="session")
def shared_movable_url(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """The server of `simpul.testing`. Earlier tests may have moved its time."""
    with simpul.testing.server.server(tmp_path_factory.mktemp("movable")) as url:
        yield url


@pytest.fixture(params=EXTREMES)
def any_server(request: pytest.FixtureRequest, servers: dict[str, RedisServer]) -> RedisServer:
    """An emptied server: the oldest, the machine's own and the newest in turn."""
    server = servers[request.param]
    server.kept_client().flushall()
    return server


@pytest.fixture
def server(tmp_path: Path) -> Iterator[RedisServer]:
    """A server of the default flavour of this test's own, to be killed, paused and filled."""
    with redis_server(tmp_path / "redis") as own:
        yield own


@pytest.fixture
def client_clock(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> ClientClock:
    monkeypatch.setattr("simpul.common.clock.moved_s", movable := ClientClock(tmp_path / "clock"))
    return movable
