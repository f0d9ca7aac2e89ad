"""With `eager_timeouts`, an escalation beside the wait that ends it pages everybody."""

from contextlib import suppress
from functools import partial
from typing import Any

import pytest
from simpul import AsyncSimpul, current_job
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.waits.waiting_jobs import HOUR_S, pass_hour, race

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


def paged_by(sp: SimpulFixture, register: Any) -> str:
    async def escalate() -> None:
        for person in "abc":
            await current_job().astep(f"page {person}", paged.append, person)
            with suppress(TimeoutError):
                await current_job().await_signal(person, HOUR_S)

    async def incident(_: Any = None) -> None:
        await race(current_job().await_signal("resolved"), escalate())

    paged: Any = []
    register(incident)
    sp.enqueue("incidents", "incident")
    sp.drain()
    pass_hour(sp)
    pass_hour(sp)
    return "".join(paged)


@pytest.mark.parametrize("kind", ["task", "fallback task", "worker"])
def test_eager_timeouts_start_beside_an_earlier_wait(
    sp: SimpulFixture, asp: AsyncSimpul, caplog: pytest.LogCaptureFixture, kind: str
) -> None:
    decorators = {
        "task": asp.task("incidents", eager_timeouts=True),
        "fallback task": asp.fallback_task("incidents", eager_timeouts=True),
        "worker": asp.topic("incidents").worker(eager_timeouts=True),
    }
    assert (paged_by(sp, decorators[kind]), caplog.messages) == ("abc", [])


def test_other_task_of_the_topic_defers_and_names_the_option(
    sp: SimpulFixture, asp: AsyncSimpul, caplog: pytest.LogCaptureFixture
) -> None:
    @asp.task("incidents", eager_timeouts=True)
    async def other() -> None: ...

    assert paged_by(sp, asp.task("incidents")) == "a"
    assert "eager_timeouts=True" in caplog.text


@pytest.mark.parametrize("value", ["false", 30, None])
def test_eager_timeouts_refuses_a_value_that_is_not_a_bool(asp: AsyncSimpul, value: Any) -> None:
    async def incident(_: Any) -> None: ...

    for register in (partial(asp.task, "a"), partial(asp.fallback_task, "b"), asp.topic("c").worker):
        with pytest.raises(TypeError, match=f"eager_timeouts: {value!r} is neither True nor False"):
            register(eager_timeouts=value)(incident)
