"""Which statements a test reaches, and how a mutation gets into a running process."""

import gc
from pathlib import Path

from service.lock.hold import _hold, client_ms
from tests.mutation.live_python import LivePython, put_in
from tests.mutation.python import mutations_of
from tests.simulator.forks import in_fork


def test_a_line_is_recorded_for_each_test_that_runs_it() -> None:
    def reached_twice() -> list[set[str]]:
        subject, found = LivePython(Path(), {}), []
        for _ in range(2):
            with subject.watched() as reached:
                client_ms(1.0)
            found.append({file for file, _ in reached})
        return found

    assert in_fork(reached_twice) == [{"service/lock/hold.py"}] * 2


def test_a_mutation_takes_effect_while_a_node_sets_objects_aside() -> None:
    name = "service/lock/hold.py:_hold:never:1"
    (mutation,) = (one for one in mutations_of("service/lock/hold.py") if one.name == name)

    def is_changed() -> bool:
        before = _hold.__code__
        gc.callbacks.append(lambda *_: gc.freeze())  # as service.runtime.garbage_collection does
        put_in(mutation)
        return _hold.__code__ != before

    assert in_fork(is_changed)
