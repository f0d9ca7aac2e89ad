"""Tests of recording coverage and of injecting a mutant into a running process."""

import gc
from pathlib import Path

import pytest

from simpul_server.lock.holds.hold import _parse_hold, client_ms
from tests.harness.forking import forks_with_threads
from tests.mutation.python_injection import PythonInjector, inject
from tests.mutation.python_operators import mutants_of
from tests.simulator.forks import in_fork


@forks_with_threads
def test_a_line_is_recorded_for_each_test_that_runs_it() -> None:
    def covered_twice() -> list[set[str]]:
        injector, found = PythonInjector(Path(), {}), []
        for _ in range(2):
            with injector.record_coverage() as covered:
                client_ms(1.0)
            found.append({file for file, _ in covered})
        return found

    assert in_fork(covered_twice) == [{"service/simpul_server/lock/holds/hold.py"}] * 2


@pytest.mark.slow
@forks_with_threads
def test_injection_works_while_a_node_freezes_objects() -> None:
    name = "service/simpul_server/lock/holds/hold.py:_parse_hold:never:1"
    (mutant,) = (one for one in mutants_of("service/simpul_server/lock/holds/hold.py") if one.name == name)

    def is_changed() -> bool:
        before = _parse_hold.__code__
        gc.callbacks.append(lambda *_: gc.freeze())  # as simpul_server.runtime.garbage_collection does
        inject(mutant)
        return _parse_hold.__code__ != before

    assert in_fork(is_changed)
