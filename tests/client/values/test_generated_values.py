"""Generated values pass through every way that keeps a type. Each arrives equal, or is refused.

To repeat one case, select its seed: `-k "seed-17]"`.
"""

from collections.abc import Callable
from contextlib import suppress
from typing import Any

import pytest
from simpul import JobPending, Reject, current_job
from simpul.common.payload.value_changed import ValueChanged
from simpul.common.payload.values import pack, unpack
from simpul.sqlalchemy import Outbox
from simpul.testing import SimpulFixture
from sqlalchemy import MetaData, StaticPool, create_engine
from sqlalchemy.orm import Session

from tests.client.values.generated import Case, Generator, observe
from tests.client.worker import drained

movable_url, sp, asp = drained.movable_url, drained.sp, drained.asp

QUICK_SEEDS = (22, 27)
"""A value that is refused, and one that needs its notes."""
SEEDS = [
    pytest.param(seed, id=f"seed-{seed}", marks=() if seed in QUICK_SEEDS else pytest.mark.slow) for seed in range(30)
]


class Ways:
    """Each public method sends the value on one way, and appends what its readers get to `arrived`.

    Where the way refuses the value, the method checks that it does so as the manual says.
    """

    def __init__(self, sp: SimpulFixture, case: Case) -> None:
        self._sp, self._value, self._kind = sp, case.value, case.kind
        self._topic = sp.topic("values", keep=3600)
        self.arrived: list[Any] = []

        def receive(value):
            self.arrived.append(value)

        def make():
            return case.value

        receive.__annotations__["value"] = make.__annotations__["return"] = case.kind
        self._make = make
        self._receive_task, self._make_task = self._task(receive), self._task(make)

    def _task(self, function: Callable[..., Any]) -> Any:
        return self._sp.task(self._topic, name=f"{function.__qualname__}")(function)

    def _run(self, function: Callable[[], Any]) -> None:
        """Runs a job, also after a sleep. If nothing arrives, a job must wait without having used an attempt."""
        self._task(function).enqueue()
        with suppress(ValueChanged):
            self._sp.drain(retry=True)
            self._sp.advance(1)
            self._sp.drain(retry=True)
        if not self.arrived:
            waiting = [self._sp.job(self._topic, message.id) for message in self._topic.peek(state="delayed")]
            (misfit,) = (job for job in waiting if "Deploy" in (job.status().error or ""))
            assert misfit.status().attempts == 0
            with pytest.raises(JobPending, match="Deploy"):
                misfit.result(0)

    def argument(self) -> None:
        with suppress(TypeError):
            self._receive_task.enqueue(self._value)
        self._sp.drain()

    def outbox_row(self) -> None:
        engine = create_engine("sqlite://", poolclass=StaticPool, connect_args={"check_same_thread": False})
        outbox = Outbox(self._sp, engine, MetaData())
        outbox.table.create(engine)
        with Session(engine) as session, session.begin(), suppress(TypeError):
            outbox.enqueue(session, self._receive_task.call(value=self._value))
        self._sp.drain()
        engine.dispose()

    def result(self) -> None:
        job = self._make_task.enqueue()
        self._sp.drain()
        assert job.status().state == "done"
        with suppress(ValueChanged):
            self.arrived.append(job.result(0))

    def step(self) -> None:
        def run_and_replay() -> None:
            self.arrived.append(current_job().step("make", self._make))
            current_job().sleep("pause", 1)

        self._run(run_and_replay)
        assert len(self.arrived) in (0, 2)

    def enqueue_in_job(self) -> None:
        self._run(lambda: self._receive_task.enqueue(self._value).id)

    def argument_of_child(self) -> None:
        self._run(lambda: current_job().child("child", self._receive_task.call(self._value)))

    def result_of_child(self) -> None:
        self._run(lambda: self.arrived.extend(current_job().children("children", [self._make_task.call()] * 2)))

    def cleanup(self) -> None:
        def fail() -> None:
            current_job().on_failure("undo", self._receive_task.call(self._value))
            raise Reject("declined")

        self._run(fail)

    def get_or_put(self) -> None:
        try:
            self._sp.get_or_put("key", self._make, ttl=3600, type=self._kind)
        except TypeError:
            assert self._sp.get("key", strong=True) is None
        else:
            self.arrived.append(self._sp.get_or_put("key", pytest.fail, ttl=3600, type=self._kind))

    def cached(self) -> None:
        cached = self._sp.cached("key", ttl=3600)(self._make)
        assert cached() is self._value
        if self._sp.get("key", default=self, strong=True) is not self:
            self.arrived.append(cached())


def test_generated_value_is_unpacked_equal_exactly_if_no_change_is_reported() -> None:
    for seed in range(300):
        case = Generator(seed).case()
        packed = pack(case.value, case.kind, "value")
        if packed.change is None:
            assert observe(unpack(packed.json, case.kind, packed.notes, "value")) == observe(case.value), seed
        else:
            assert not case.must_arrive, seed
            with pytest.raises(ValueChanged):
                unpack(packed.json, case.kind, packed.notes, "value")


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("way", [name for name in vars(Ways) if not name.startswith("_")])
def test_generated_value_arrives_equal_or_is_refused(sp: SimpulFixture, way: str, seed: int) -> None:
    case = Generator(seed).case()
    ways = Ways(sp, case)
    getattr(ways, way)()
    assert ways.arrived or not case.must_arrive
    for copy in ways.arrived:
        assert observe(copy) == observe(case.value)
