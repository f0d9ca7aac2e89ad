"""Which statements a test reaches."""

from pathlib import Path

from service.lock.hold import client_ms
from tests.mutation.live_python import LivePython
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
