"""The pytest fixture `simpul`. It imports the modules that it needs when a test asks for it.

pytest loads it in every project that has the client installed, so it uses only what pytest 6 has.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Iterator
from contextlib import ExitStack
from typing import TYPE_CHECKING
from weakref import WeakKeyDictionary

import pytest
from _pytest.monkeypatch import MonkeyPatch  # pytest exports it only from 6.2 on

if TYPE_CHECKING:
    from simpul.testing import SimpulFixture
    from simpul.testing.isolation import SharedNamespace

REAL = "simpul_real"
"""Marks a test that may use the nodes that the program names. As a pytest setting, this applies to all tests."""
_GUARD, _ALLOWED = "SIMPUL_ONLY_WITH_FIXTURE", "0"
"""The same as in simpul.transport.real_node_guard. That is not imported here: most tests need no client."""
_CLIENT_MODULES = frozenset({"simpul.transport", "simpul.django", "simpul.celery"})
_shared: WeakKeyDictionary[pytest.Session, SharedNamespace] = WeakKeyDictionary()
_has_fixture: WeakKeyDictionary[pytest.Session, bool] = WeakKeyDictionary()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addini(REAL, "tests may use the Simpul nodes that the program names", type="bool", default=False)


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", f"{REAL}: the test may use the Simpul nodes that the program names")
    environment = MonkeyPatch()
    config.add_cleanup(environment.undo)
    environment.setenv(_GUARD, _ALLOWED if config.getini(REAL) else "1")


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Iterator[None]:
    with MonkeyPatch().context() as environment:
        if item.get_closest_marker(REAL):
            environment.setenv(_GUARD, _ALLOWED)
        yield


@pytest.hookimpl(hookwrapper=True)
def pytest_fixture_setup(fixturedef: pytest.FixtureDef[object], request: pytest.FixtureRequest) -> Iterator[None]:
    """Fixtures with a wider scope than one test use the test server, in their setup and in their teardown."""
    shared = _shared_namespace(request.session) if request.scope != "function" else None
    if shared is None:
        yield
        return
    teardown = ExitStack()
    # Finalizers run in reverse order, so these two enclose those of the fixture.
    request.addfinalizer(teardown.close)
    with shared.active():
        yield
    request.addfinalizer(lambda: teardown.enter_context(shared.active()))


def _shared_namespace(session: pytest.Session) -> SharedNamespace | None:
    """None if nothing suggests that the tests use Simpul: then they do not pay for importing the client."""
    if session not in _shared:
        if os.environ.get(_GUARD) == _ALLOWED or not _uses_simpul(session):
            return None
        from simpul.testing.isolation import SharedNamespace  # noqa: PLC0415

        _shared[session] = SharedNamespace()
        session.config.add_cleanup(_shared[session].close)
    return _shared[session]


def _uses_simpul(session: pytest.Session) -> bool:
    if session not in _has_fixture:
        _has_fixture[session] = any("simpul" in getattr(item, "fixturenames", ()) for item in session.items)
    return _has_fixture[session] or not _CLIENT_MODULES.isdisjoint(sys.modules)


@pytest.fixture(autouse=True)
def _simpul_first(request: pytest.FixtureRequest) -> None:
    """Sets up `simpul` before the test's other fixtures, whatever their order, so that they use the test server too."""
    if "simpul" in request.fixturenames:
        request.getfixturevalue("simpul")


@pytest.fixture(scope="session")
def simpul_url() -> str:
    """The address of the node that tests use: SIMPUL_TEST_URL, or a node that is started for this process."""
    from simpul.testing.isolation import server_url  # noqa: PLC0415
    from simpul.testing.server import NotStarted  # noqa: PLC0415

    if given := os.environ.get("SIMPUL_TEST_URL"):
        _check(given)
    try:
        return server_url()
    except NotStarted as error:
        reason = str(error)
    pytest.fail(reason, pytrace=False)


def _check(url: str) -> None:
    """Checks the node once for all tests, so that they do not all wait for a node that is not there."""
    from simpul import Simpul, SimpulError  # noqa: PLC0415
    from simpul.transport.call import read  # noqa: PLC0415

    try:
        with MonkeyPatch().context() as environment, Simpul(url, timeout=1) as client:
            environment.setenv(_GUARD, _ALLOWED)
            client._call(read("/health"))
    except (SimpulError, ValueError) as error:
        pytest.fail(f"SIMPUL_TEST_URL is {url}. {error}", pytrace=False)


@pytest.fixture
def simpul(simpul_url: str) -> Iterator[SimpulFixture]:
    """A client with its own names for this test. All clients of the process use these names during the test."""
    from simpul.testing.isolation import isolated  # noqa: PLC0415

    with isolated(simpul_url) as client:
        yield client
