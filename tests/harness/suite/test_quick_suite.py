"""Which tests `make test-full` leaves out, and its guard for those that the marking misses."""

import os
import signal
from collections.abc import Callable, Iterator

import pytest

from tests.harness import support
from tests.harness.suite import quick_suite
from tests.harness.support import RedisServer, cluster, shared_cluster


def starts_a_cluster():
    return cluster


def uses_a_helper():
    return lambda: [starts_a_cluster()]


def uses_a_module():
    return support.founders


def starts_a_patient_cluster():
    return shared_cluster


def pauses_a_process():
    return signal.SIGSTOP


def only_computes():
    return only_computes, os.getpid


@pytest.mark.parametrize(
    ("name", "is_slow_alone", "is_slow_if_shared"),
    [
        ("starts_a_cluster", True, True),
        ("uses_a_helper", True, True),
        ("uses_a_module", True, True),
        ("pauses_a_process", True, True),
        ("starts_a_patient_cluster", True, False),
        ("only_computes", False, False),
    ],
)
def test_servers_and_fault_signals_are_found_by_name(
    name: str, *, is_slow_alone: bool, is_slow_if_shared: bool
) -> None:
    function = globals()[name]  # a reference would make this test slow
    found = [quick_suite.needs_own_processes(function, is_shared) for is_shared in (False, True)]
    assert found == [is_slow_alone, is_slow_if_shared]


@pytest.fixture
def own_cluster() -> Callable[..., object]:
    return shared_cluster


def test_a_test_is_marked_for_what_its_fixture_starts(
    request: pytest.FixtureRequest, own_cluster: Callable[..., object]
) -> None:
    assert request.node.get_closest_marker("slow")


@pytest.fixture(scope="module")
def unstarted_redis(tmp_path_factory: pytest.TempPathFactory) -> Iterator[RedisServer]:
    yield (server := RedisServer(tmp_path_factory.mktemp("redis")))
    server.kill()


@pytest.mark.parametrize("action", ["start", "pause"])
def test_the_guard_fails_a_quick_test_that_disturbs_a_shared_server(unstarted_redis: RedisServer, action: str) -> None:
    with pytest.raises(pytest.fail.Exception, match=rf"{action}s a Redis, so it needs @pytest\.mark\.slow"):
        getattr(unstarted_redis, action)()


def test_the_guard_is_off_only_while_something_shared_starts() -> None:
    with quick_suite.sharing():
        quick_suite.require_slow("starts a node")
    with pytest.raises(pytest.fail.Exception):
        quick_suite.require_slow("starts a node")


@pytest.mark.parametrize("smoke_test", quick_suite.SMOKE_TESTS)
def test_each_smoke_test_exists(smoke_test: str) -> None:
    """One that was renamed would leave the quick suite without notice."""
    path, _, name = smoke_test.partition("::")
    assert f"def {name.partition('[')[0]}" in (support.ROOT / path).read_text()
