"""The states of a run, without a node."""

from contextvars import copy_context
from types import SimpleNamespace
from typing import Any

import pytest
from simpul import NoAnswer
from simpul.api_types import Delivery
from simpul.queue.message import Attempt, Delivered
from simpul.steps.lifecycle.run import Run
from simpul.steps.lifecycle.run_states import TRANSITIONS, Phase, RunEnded, Status, Suspended, after
from simpul.transport.call import Flow
from simpul.transport.flow_driver import run_flow


@pytest.fixture
def run() -> Run:
    message: Any = SimpleNamespace(ts=0, key=None, priority=0, headers=None, data=b"1")
    delivered = Delivered("orders", None, Delivery(id="7", receipt="r", attempt=1, message=message), None)
    client: Any = SimpleNamespace(_run=lambda flow: run_flow(client, flow))
    return Run(Attempt(delivered, "worker"), client, 60)


def admits_step(run: Run) -> bool:
    try:
        run.steps.end(run.start("pay", "step", None))
    except (RunEnded, Suspended):
        return False
    return True


def reachable(state: Phase | Status) -> set[Phase | Status]:
    states = {state}
    for _ in TRANSITIONS:
        states |= {target for (source, _), target in TRANSITIONS.items() if source in states}
    return states


@pytest.mark.parametrize(("first", "last"), [(Phase.RUNNING, Phase.ENDED), (Status.OPEN, Status.SUSPENDED)])
def test_every_state_is_reachable_and_leads_to_the_final_one(first: Any, last: Any) -> None:
    assert (reachable(first), reachable(last)) == (set(type(first)), {last})
    assert all(last in reachable(state) for state in type(first))


def test_run_cannot_finish_without_draining() -> None:
    with pytest.raises(RuntimeError, match="running has no transition for 'finish'"):
        after(Phase.RUNNING, "finish")


def test_after_the_function_only_the_innermost_open_scope_starts_steps(run: Run) -> None:
    with run:
        with run:
            with run:
                leftovers = [copy_context()]
                assert (run.phase, leftovers[0].run(admits_step, run)) == (Phase.RUNNING, True)
            leftovers.append(copy_context())
            assert [context.run(admits_step, run) for context in leftovers] == [False, True]
        assert [context.run(admits_step, run) for context in leftovers] == [False, False]
        assert (run.phase, admits_step(run)) == (Phase.IN_HOOKS, True)
    assert (run.phase, admits_step(run)) == (Phase.ENDED, False)


@pytest.mark.parametrize(("error", "status"), [(Suspended, Status.SUSPENDED), (NoAnswer, Status.OPEN)])
def test_response_decides_whether_further_steps_start(run: Run, error: type[BaseException], status: Status) -> None:
    def request() -> Flow[None]:
        yield from ()
        assert run.delivery.status is Status.DECIDING
        raise run.delivery.suspend() if error is Suspended else error

    with run:
        with pytest.raises(error):
            run.client._run(run.delivery.exclusively(request(), unless=lambda: False))
        assert (run.delivery.status, admits_step(run)) == (status, status is Status.OPEN)
