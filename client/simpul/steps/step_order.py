"""Makes concurrent async steps end in the same order in every run, so that a race of steps keeps its winner."""

from __future__ import annotations

import bisect
from collections import deque
from collections.abc import Iterable

from simpul.steps.run import Activity
from simpul.steps.waits import Driver, Flow, LetOthersRun, Result, Wait


class StepOrder:
    """Results are stored one at a time, and replayed in the order of the journal. Threads are left out, because no
    order of returning decides which of them continues first.
    """

    def __init__(self, driver: Driver, stored_names: Iterable[str]) -> None:
        self._driver = driver
        self._positions = {name: position for position, name in enumerate(stored_names)}
        self._storing: deque[Activity] = deque()
        self._replaying: list[int] = []
        """Positions, sorted."""
        self._last: tuple[int, int | None] = -1, None
        """The position that was replayed last, and the id of its task."""

    def storing(self, step: Activity, requests: Flow[Result]) -> Flow[Result]:
        """Takes a place in the queue now. `on_stored` must follow."""
        if step.task is None:
            return requests
        self._storing.append(step)
        return self._after_earlier(step, requests)

    def _after_earlier(self, step: Activity, requests: Flow[Result]) -> Flow[Result]:
        if self._storing[0] is not step:
            yield Wait(lambda: self._storing[0] is step)
        return (yield from requests)

    def on_stored(self, step: Activity) -> None:
        if step.task is not None:
            self._storing.remove(step)

    def replay(self, step: Activity) -> Flow[None]:
        """Waits until the earlier steps that other tasks replay have returned, and the program has seen that."""
        if step.task is None:
            return
        position = self._positions[step.name]
        if self._last not in ((position - 1, id(step.task)), (position - 1, None)):
            bisect.insort(self._replaying, position)
            try:
                last = None
                while self._replaying[0] != position or self._last is not last:
                    yield Wait(lambda: self._replaying[0] == position)
                    last = self._last
                    yield LetOthersRun(0)
            finally:
                self._replaying.remove(position)
                self._driver.notify()
        self._last = position, id(step.task)
