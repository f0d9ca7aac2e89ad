"""Decides which tests are quick: those of `make test-full`. No verdict there may depend on the machine's speed.

Servers keep time by the real clock. So a test that starts servers of its own, or kills, pauses or fills a process, is
`slow`. That is found by following the names in the test, its helpers and its fixtures. If a quick test gets there in
another way, `require_slow` fails it. A fixture that several tests share may start what is declared `@patient`.
"""

import functools
import inspect
from collections.abc import Generator, Iterator
from contextlib import contextmanager, nullcontext
from itertools import starmap
from types import CodeType, FunctionType, ModuleType
from typing import TypeVar

import pytest
import simpul.testing.server

SMOKE_TESTS = (
    "tests/docs/test_examples.py::test_the_examples_of_a_page_do_what_it_shows[README.md]",
    "tests/cluster/operating/test_up.py::test_three_nodes_are_ready",
    "tests/cluster/test_leader_failover.py",
    "tests/cluster/test_original_wire.py",
    "tests/client/celery/test_celery.py::test_a_worker_receives_commands",
    "tests/client/testing/test_pytest_plugin.py::test_each_test_has_a_clean_server",
    "tests/parity/test_django_cache.py::test_all_three_backends_agree[values_keep_their_types]",
)
"""The quick tests with servers of their own. They only wait for events."""
_FAULT_SIGNALS = frozenset({"SIGKILL", "SIGSTOP"})

_Starter = TypeVar("_Starter")
_starters: set[object] = {simpul.testing.server.server.__wrapped__}
_patient_starters: set[object] = set()
_running_quick_test: str | None = None


def real_server(starter: _Starter) -> _Starter:
    """Declares a class or function that starts a server on the real clock."""
    _starters.add(starter)
    return starter


def patient(starter: _Starter) -> _Starter:
    """Declares one whose servers stay healthy however slow the machine is."""
    _patient_starters.add(starter)
    return real_server(starter)


def require_slow(action: str) -> None:
    if _running_quick_test:
        pytest.fail(f"{_running_quick_test} {action}, so it needs @pytest.mark.slow: see tests/README.md")


def is_smoke_test(item: pytest.Item) -> bool:
    return item.nodeid.startswith(SMOKE_TESTS)


def mark_slow_tests(items: list[pytest.Item]) -> None:
    for item in items:
        if not is_smoke_test(item) and any(starmap(needs_own_processes, _functions_of(item))):
            item.add_marker(pytest.mark.slow)


def _functions_of(item: pytest.Item) -> Iterator[tuple[object, bool]]:
    """The test, its fixtures and the functions among its parameters, each with whether tests share what it starts."""
    if isinstance(item, pytest.Function):
        yield item.function, False
        for definitions in item._fixtureinfo.name2fixturedefs.values():
            yield from ((fixture.func, fixture.scope != "function") for fixture in definitions[-1:])
        parameters = item.callspec.params.values() if hasattr(item, "callspec") else ()
        yield from ((value, False) for value in parameters if type(value) is FunctionType)


@functools.cache
def needs_own_processes(start: object, is_shared: bool) -> bool:
    """Whether a function of the tests, or one that it can reach by name, creates a server or sends a fault signal."""
    seen, pending = set(_patient_starters if is_shared else ()), [start]
    while pending:
        found = _definition(pending.pop())
        if found is None or found in seen:
            continue
        seen.add(found)
        if found in _starters:
            return True
        if isinstance(found, type):
            pending += [*found.__bases__, *vars(found).values()]
            continue
        names = _names_in(found.__code__)
        if not names.isdisjoint(_FAULT_SIGNALS):
            return True
        values = [found.__globals__[name] for name in names if name in found.__globals__]
        modules = [vars(value) for value in values if type(value) is ModuleType]
        pending += [*values, *(module[name] for module in modules for name in names if name in module)]
    return False


def _definition(value: object) -> FunctionType | type | None:
    """The undecorated function or class, if the tests define it or it starts a server."""
    # Not isinstance, which would evaluate a lazy object such as Django's settings.
    if type(value) in (FunctionType, staticmethod, classmethod):
        value = getattr(getattr(value, "hypothesis", None), "inner_test", None) or inspect.unwrap(value)
    is_definition = issubclass(type(value), FunctionType | type)
    return value if is_definition and (value in _starters or value.__module__.startswith("tests.")) else None


@functools.cache
def _names_in(code: CodeType) -> frozenset[str]:
    nested = (_names_in(constant) for constant in code.co_consts if isinstance(constant, CodeType))
    return frozenset(code.co_names).union(*nested)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_setup(item: pytest.Item) -> Generator[None, None, None]:
    global _running_quick_test  # noqa: PLW0603
    _running_quick_test = None if item.get_closest_marker("slow") or is_smoke_test(item) else item.name
    return (yield)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_teardown() -> Generator[None, None, None]:
    global _running_quick_test  # noqa: PLW0603
    _running_quick_test = None
    return (yield)


@pytest.hookimpl(wrapper=True)
def pytest_fixture_setup(fixturedef: pytest.FixtureDef) -> Generator[None, object, object]:
    with nullcontext() if fixturedef.scope == "function" else sharing():
        return (yield)


@contextmanager
def sharing() -> Iterator[None]:
    """What the block starts is shared, and not the running test's own."""
    global _running_quick_test  # noqa: PLW0603
    running, _running_quick_test = _running_quick_test, None
    try:
        yield
    finally:
        _running_quick_test = running
