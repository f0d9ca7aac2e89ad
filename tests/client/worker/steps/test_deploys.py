"""A deploy changes the code of a job that waits."""

import asyncio
import inspect
from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext, suppress
from dataclasses import dataclass
from typing import Any
from unittest.mock import create_autospec

import pytest
from simpul import AsyncSimpul, Job, JobFailed, Reject, RunningJob, TaskCall, UnknownTask, current_job
from simpul.api_types import StepsRequest
from simpul.error import NoAnswer
from simpul.errors import NotFound, ScriptAbsent
from simpul.testing import SimpulFixture
from simpul.transport.call import Call, Reply
from simpul.worker.reporting.task_reports import TaskReports

from tests.client.worker import drained
from tests.harness.support import wait_until

pytestmark = pytest.mark.slow
Log = pytest.LogCaptureFixture
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp
effects: list[str] = []


@dataclass
class Payment:
    id: str


@dataclass
class NewPayment(Payment):
    currency: str


@dataclass
class CheckedPayment(Payment):
    def __post_init__(self) -> None:
        raise KeyError(self.id)


def charge() -> Payment:
    effects.append("charge")
    return Payment("p-1")


def new_charge() -> NewPayment:
    return charge()  # type: ignore[return-value]


def order(holds_cleanup: bool) -> None:
    job = current_job()
    if holds_cleanup:
        job.on_failure("refund", TaskCall("refund"))
    job.step("charge", charge)
    job.wait_for("approved")
    job.step("ship", effects.append, "ship")


@dataclass
class Shop:
    client: SimpulFixture
    async_client: AsyncSimpul

    def deploy(self, function: Callable[..., Any], name: str = "order") -> None:
        async def refund() -> None:
            effects.append("refund")

        self.client._workers.clear()
        self.async_client._workers.clear()
        if inspect.iscoroutinefunction(function):
            self.async_client.task("orders", name=name)(function)
            self.async_client.task("orders")(refund)
        else:
            self.client.task("orders", name=name)(function)
            self.client.task("orders", name="refund")(lambda: effects.append("refund"))

    def approved_order(self, *, holds_cleanup: bool = True, **options: Any) -> Job[Any]:
        self.deploy(order)
        job = self.client.enqueue("orders", "order", [holds_cleanup], keep=10**6, **options)
        self.client.drain()
        job.signal("approved")
        return job

    def run_after(self, seconds: float) -> None:
        self.client.advance(seconds)
        self.client.drain(retry=True)


@pytest.fixture
def shop(sp: SimpulFixture, asp: AsyncSimpul) -> Shop:
    effects.clear()
    return Shop(sp, asp)


def new_argument(_: bool, currency: str) -> None: ...


async def new_argument_type(_: list[str]) -> None: ...


def new_result(_: bool) -> None:
    current_job().step("charge", new_charge)


def new_validator(_: bool) -> None:
    current_job().retrying().step("charge", CheckedPayment, "p-1")


async def new_kind(_: bool) -> None:
    await current_job().asleep("charge", 1)


def not_found_by_framework(_: bool) -> None:
    raise UnknownTask("unknown task order")


def catches(_: bool) -> None:
    with suppress(Exception):
        new_result(True)
    effects.append("went on")


def retries(_: bool) -> None:
    current_job().retrying(1).step("pay", new_result, True)


def undoes_in_finally(_: bool) -> None:
    try:
        new_result(True)
    finally:
        with suppress(BaseException):
            current_job().step("undo", effects.append, "undo")
        raise Reject("no payment")


async def gathers_errors(_: bool) -> None:
    async def pay() -> None:
        await asyncio.gather(job.astep("charge", new_charge), return_exceptions=True)

    job: Any = current_job()
    await asyncio.gather(job.astep("pay", pay), return_exceptions=True)


async def races(_: bool) -> None:
    job: Any = current_job()
    branches = map(asyncio.create_task, [job.astep("charge", new_charge), job.await_signal("approved")])
    await asyncio.wait(list(branches), return_when=asyncio.FIRST_COMPLETED)
    await job.astep("undo", effects.append, "undo")


MISSING_FIELD = "missing required field `currency`"
CHANGES = [
    (order, "renamed", "unknown task order"),
    (not_found_by_framework, "order", "unknown task order"),
    (new_argument, "order", "missing a required argument: 'currency'"),
    (new_argument_type, "order", "Expected `array`"),
    (new_result, "order", MISSING_FIELD),
    (new_validator, "order", "KeyError: 'p-1'"),
    (new_kind, "order", "'charge' is stored as a step"),
]
HANDLERS = [(code, "order", MISSING_FIELD) for code in (catches, retries, undoes_in_finally, gathers_errors, races)]


@pytest.mark.first_cases(4)
@pytest.mark.parametrize(("code", "name", "reason"), CHANGES + HANDLERS)
def test_misfit_job_with_a_cleanup_waits_for_the_rollback(
    shop: Shop, caplog: Log, code: Any, name: str, reason: str
) -> None:
    job = shop.approved_order()
    shop.deploy(code, name)
    for _ in range(2):
        shop.run_after(10)
    status = job.status()
    steps = [name for name in status.steps if not name.endswith(" (moved)")]  # some changes wrap `charge` in a step
    assert (status.attempts, steps, effects) == (0, ["charge", "approved"], ["charge"])
    assert {event.kind for event in status.history} == {"signal", "misfit"}
    assert reason in str(status.error)
    assert [reason in message for message in caplog.messages if "no payment" not in message] == [True]
    shop.deploy(order)
    shop.run_after(10)
    assert (job.status().state, effects) == ("done", ["charge", "ship"])


@pytest.mark.parametrize(("code", "name", "reason"), CHANGES)
def test_misfit_job_outside_a_saga_becomes_a_dead_letter(shop: Shop, code: Any, name: str, reason: str) -> None:
    job = shop.approved_order(holds_cleanup=False)
    shop.deploy(code, name)
    shop.run_after(0)
    with pytest.raises(JobFailed, match=reason):
        job.result(0)


def invalid_step(_: Any) -> None:
    current_job().step("tip", new_charge)


def invalid_for_validator(_: Any) -> None:
    def tip() -> CheckedPayment:
        return charge()  # type: ignore[return-value]

    current_job().retrying().step("é" * 256, tip)


def invalid_child(tip: Any) -> None:
    current_job().child("tip", tip.call())


@pytest.mark.parametrize("is_caught", [False, True])
@pytest.mark.parametrize("call", [invalid_step, invalid_for_validator, invalid_child])
def test_result_that_was_invalid_in_its_own_run_is_an_ordinary_error_in_every_run(
    shop: Shop, caplog: Log, call: Any, is_caught: bool
) -> None:
    def tipped_order() -> None:
        current_job().on_failure("refund", TaskCall("refund"))
        with suppress(Exception) if is_caught else nullcontext():
            call(tip)
        current_job().sleep("nap", 3600)
        effects.append("ship")

    shop.deploy(tipped_order)
    tip = shop.client.task("payments")(new_charge)
    shop.client.enqueue("orders", "order")
    for _ in range(2):
        shop.run_after(3600)
    assert effects == ["charge", "ship" if is_caught else "refund"]
    assert "never asked for" not in caplog.text


def test_result_that_was_invalid_in_its_own_run_fails_the_job_through_a_task_group(shop: Shop) -> None:
    async def tipped_order() -> None:
        job: Any = current_job()
        await job.aon_failure("refund", TaskCall("refund"))
        async with asyncio.TaskGroup() as group:
            group.create_task(job.astep("tip", new_charge))

    shop.deploy(tipped_order)
    shop.client.enqueue("orders", "order")
    shop.run_after(0)
    assert effects == ["charge", "refund"]


@pytest.mark.parametrize("end", ["cancelled", "expired"])
def test_misfit_job_still_ends_by_cancel_and_ttl(shop: Shop, end: str) -> None:
    job = shop.approved_order(ttl=3600)
    shop.deploy(new_argument)
    shop.run_after(0)
    if end == "cancelled":
        job.cancel()
    shop.run_after(3600)
    assert (job.status().state, effects) == (end, ["charge", "refund"])


def test_misfit_lets_running_steps_finish_and_hooks_see_a_return(shop: Shop) -> None:
    async def print_label() -> None:
        for page in range(3):
            await current_job().astep(f"page {page}", asyncio.sleep, 0)

    async def new_order(_: bool) -> None:
        job: Any = current_job()
        async with asyncio.TaskGroup() as group:
            group.create_task(job.astep("label", print_label))
            group.create_task(job.astep("charge", new_charge))

    @shop.async_client.around_job
    @contextmanager
    def transaction(_: RunningJob) -> Iterator[None]:
        yield
        effects.append("commit")

    job = shop.approved_order()
    shop.deploy(new_order)
    shop.run_after(0)
    assert (job.status().steps["label"], effects) == ("done", ["charge", "commit"])


@pytest.mark.parametrize(("error", "state"), [(NoAnswer, "delayed"), (NotFound, "dead"), (ScriptAbsent, "delayed")])
def test_misfit_job_with_an_unreadable_journal_is_postponed_unless_the_refusal_is_final(
    shop: Shop, monkeypatch: pytest.MonkeyPatch, error: type[Exception], state: str
) -> None:
    def send(call: Call, **options: Any) -> Reply:
        if call.path == StepsRequest.path:
            raise error
        return SimpulFixture._call(shop.client, call, **options)

    job = shop.approved_order(holds_cleanup=False)
    shop.deploy(new_argument)
    monkeypatch.setattr(shop.client, "_call", send)
    shop.run_after(0)
    assert job.status().state == state


def test_parent_with_a_cleanup_waits_if_an_earlier_result_of_its_child_does_not_fit(shop: Shop) -> None:
    def parent() -> None:
        current_job().on_failure("refund", TaskCall("refund"))
        current_job().child("pay", child.call())
        current_job().sleep("nap", 3600)

    job = shop.client.enqueue("orders", "order", keep=10**6)
    for function, is_done in ((charge, False), (new_charge, False), (charge, True)):
        shop.deploy(parent)
        child = shop.client.task("payments", name="charge")(function)
        shop.run_after(3600)
        assert (job.status().state == "done", effects) == (is_done, ["charge"])


def test_misfit_run_counts_as_such_in_the_task_statistics(shop: Shop, monkeypatch: pytest.MonkeyPatch) -> None:
    count_run = create_autospec(TaskReports.add, side_effect=TaskReports.add)
    monkeypatch.setattr(TaskReports, "add", count_run)
    job = shop.approved_order()
    shop.deploy(new_argument)
    with shop.client.running_workers():
        wait_until(lambda: job.status().error, "the postponement")
    assert {call.args[2:4] for call in count_run.call_args_list} == {("order", "misfit")}


@pytest.mark.parametrize(
    ("in_saga", "has_begun", "expected"),
    [(True, True, ["charge", "ship"]), (True, False, ["release"]), (False, True, ["charge"])],
)
def test_misfit_child_waits_only_if_it_has_begun_in_a_saga(
    shop: Shop, in_saga: bool, has_begun: bool, expected: list[str]
) -> None:
    def parent() -> None:
        if in_saga:
            current_job().on_failure("release", TaskCall("release"))
        current_job().child("order", TaskCall("order", [False]))

    def child(_: bool) -> None:
        current_job().step("charge", charge)
        current_job().sleep("nap", 3600)
        effects.append("ship")

    shop.client.enqueue("orders", "parent")
    versions: list[Any] = [child if has_begun else new_argument, new_argument, child]
    for version in versions:
        shop.deploy(version)
        shop.client.task("orders")(parent)
        shop.client.task("orders", name="release")(lambda: effects.append("release"))
        shop.run_after(3600)
    assert effects == expected


def label(paper: str) -> None:
    effects.append(paper)


def label_by_number(paper: int) -> None: ...


def start_order_with_child(shop: Shop, call: TaskCall, *, in_saga: bool = True) -> Job[Any]:
    def parent() -> None:
        if in_saga:
            current_job().on_failure("refund", TaskCall("refund"))
        current_job().child("label", call)

    shop.deploy(parent)
    return shop.client.enqueue("orders", "order", id="order-7", keep=10**6)


def until_child_has_failed(shop: Shop) -> Any:
    def failed_child() -> Any:
        return next((message for message in shop.client.topic("orders").peek("delayed") if message.error), None)

    with shop.client.running_workers():
        wait_until(failed_child, "the child to fail")
    return failed_child()


@pytest.mark.parametrize("in_saga", [True, False])
@pytest.mark.parametrize(
    ("call", "old_code"),
    [
        (TaskCall("label", ["A4"]), None),
        (TaskCall("label", [], {"paper": "A4"}), lambda: None),
        (TaskCall("label", ["A4"]), label_by_number),
    ],
    ids=["unknown task", "unknown argument", "other type"],
)
def test_child_that_does_not_fit_waits_for_the_deploy_without_an_attempt(
    shop: Shop, in_saga: bool, call: TaskCall, old_code: Any
) -> None:
    job = start_order_with_child(shop, call, in_saga=in_saga)
    if old_code:
        shop.client.task("orders", name="label")(old_code)
    assert until_child_has_failed(shop).attempts == 0
    start_order_with_child(shop, call, in_saga=in_saga)  # deploys again, and its id is a repeat
    shop.client.task("orders", name="label")(label)
    shop.run_after(60)
    assert (job.status().state, effects) == ("done", ["A4"])


def test_cleanup_that_does_not_fit_waits_for_the_deploy_without_an_attempt(shop: Shop) -> None:
    def failing_order() -> None:
        current_job().on_failure("release", TaskCall("release", ["seat 12"]))
        raise Reject("no payment")

    shop.deploy(failing_order)
    shop.client.task("orders", name="release")(label_by_number)
    shop.client.enqueue("orders", "order")
    assert until_child_has_failed(shop).attempts == 0
    shop.deploy(label, "release")
    shop.run_after(60)
    assert effects == ["seat 12"]


def test_child_with_an_unknown_task_fails_its_saga_an_hour_after_it_was_enqueued(shop: Shop) -> None:
    job = start_order_with_child(shop, TaskCall("label"))
    child = shop.client.job("orders", until_child_has_failed(shop).id)

    shop.client.advance(3000)
    began_at = child.status().started_at
    with shop.client.running_workers():
        wait_until(lambda: child.status().started_at != began_at, "another run")
        wait_until(lambda: child.status().state == "delayed", "its end")
    assert (child.status().state, child.status().attempts, effects) == ("delayed", 0, [])
    shop.client.advance(600)
    with shop.client.running_workers():
        wait_until(lambda: child.status().state != "delayed" and child.status().attempts, "an attempt that counts")
    shop.run_after(20)
    assert (job.status().state, effects) == ("dead", ["refund"])


def test_drain_fails_a_child_with_an_unknown_task_at_once(shop: Shop) -> None:
    start_order_with_child(shop, TaskCall("label"))
    shop.run_after(0)
    assert effects == ["refund"]
