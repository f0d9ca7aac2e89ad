"""Tasks that another program runs. Ordinary tasks fake them here; tests/typescript has the real ones."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from enum import StrEnum
from typing import Any

import pytest
from pydantic import BaseModel
from simpul import AsyncSimpul, IdTaken, JobFailed, Reject, Simpul, current_job
from simpul.testing import SimpulFixture

from tests.client.either_client import done
from tests.client.worker import drained

movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp
Client = Simpul | AsyncSimpul


@dataclass
class Page:
    text: str
    scanned: date


class Upload(BaseModel):
    pages: int


class Language(StrEnum):
    GERMAN = "de"


@pytest.fixture(params=["blocking", "async"])
def client(request: pytest.FixtureRequest, sp: SimpulFixture, asp: AsyncSimpul) -> Client:
    return sp if request.param == "blocking" else asp


def fake_ocr(sp: SimpulFixture) -> None:
    @sp.task("pages", name="ocr")
    def ocr(page, *, language="en"):
        return {"text": f"{page} in {language}", "scanned": "2031-05-01"}


async def test_remote_task_enqueues_jobs_and_registers_no_worker(client: Client, sp: SimpulFixture) -> None:
    ocr = client.remote_task("pages", "ocr", Page, keep=60)
    job = await done(ocr.options(key="acme").enqueue(7, language=Language.GERMAN))
    assert await sp.adrain() == 0
    (message,) = sp.topic("pages").peek()
    assert (message.data, message.key) == ({"task": "ocr", "args": [7], "kwargs": {"language": "de"}}, "acme")
    fake_ocr(sp)
    assert await sp.adrain() == 1
    assert await done(job.result(0)) == Page("7 in de", date(2031, 5, 1))


async def test_remote_children_have_their_declared_result_type(client: Client, sp: SimpulFixture) -> None:
    typed, untyped = client.remote_task("pages", "ocr", Page), client.remote_task("pages", "ocr")
    results = []

    def convert() -> None:
        results[:] = current_job().children("typed", [typed.call(1), typed.call(2)])
        results.append(current_job().child("untyped", untyped.call(3)))

    async def aconvert() -> None:
        results[:] = await current_job().achildren("typed", [typed.call(1), typed.call(2)])
        results.append(await current_job().achild("untyped", untyped.call(3)))

    await done(client.task("documents")(convert if client is sp else aconvert).enqueue())
    fake_ocr(sp)
    await sp.adrain()
    day = date(2031, 5, 1)
    assert results == [Page("1 in en", day), Page("2 in en", day), {"text": "3 in en", "scanned": "2031-05-01"}]


def test_remote_result_that_does_not_fit_its_type_raises(sp: SimpulFixture) -> None:
    ocr = sp.remote_task("pages", "ocr", int, keep=60)
    parent = sp.task("documents", name="convert", keep=60)(lambda: current_job().child("page", ocr.call(1)))
    job, parent_job = ocr.enqueue(1), parent.enqueue()
    fake_ocr(sp)
    sp.drain()
    with pytest.raises(ValueError, match="Expected `int`, got `object`"):
        job.result(0)
    with pytest.raises(JobFailed, match="does not fit its task's return type"):
        parent_job.result(0)


async def test_remote_calls_work_in_batches_and_schedules(client: Client, sp: SimpulFixture) -> None:
    ocr = client.remote_task("pages", "ocr", Page, keep=60)
    batch = await done(client.batch([ocr.call(1), ocr.call(2)], then=ocr.call("all")))
    fake_ocr(sp)
    await sp.adrain()
    pages = [await done(job.result(0)) for job in (*batch.jobs, batch.then)]
    assert [page.text for page in pages] == ["1 in en", "2 in en", "all in en"]
    await done(client.topic("pages").schedule("hourly", ocr.call(9), every=3600))
    sp.advance(3600)
    assert sp.messages("pages") == [{"task": "ocr", "args": [9], "kwargs": {}}]


def test_cleanup_reaches_a_remote_task_as_its_child(sp: SimpulFixture) -> None:
    delete, deleted = sp.remote_task("pages", "delete"), []
    sp.task("pages", name="delete")(lambda document: deleted.append(document))  # noqa: PLW0108 - for its signature

    @sp.task("documents")
    def discard(document: str) -> None:
        current_job().child("delete", delete.call(document))

    @sp.task("documents")
    def convert(document: str) -> None:
        with pytest.raises(ValueError, match="A cleanup has the topic of its job, here documents"):
            current_job().on_failure("delete", delete.call(document))
        current_job().on_failure("discard", discard.call(document))
        raise Reject("it is damaged")

    convert.enqueue("a.pdf")
    sp.drain()
    assert deleted == ["a.pdf"]


@pytest.mark.parametrize(
    "value",
    [Decimal("1.10"), date(2031, 5, 1), {7: 12}, {"tags": {"a"}}, b"%PDF", [Page("a", date.min)], Upload(pages=1)],
    ids=repr,
)
def test_remote_task_refuses_an_argument_that_is_not_plain_json(sp: SimpulFixture, value: Any) -> None:
    ocr = sp.remote_task("pages", "ocr")
    with pytest.raises(TypeError, match=r"^ocr\(\): .*args\[1\].* would arrive .* A remote task takes only plain JSON"):
        ocr.enqueue("a.pdf", value)
    with pytest.raises(TypeError, match=r"^ocr\(\): .*option.* would arrive "):
        ocr.call(option=value)
    assert sp.messages("pages") == []


def test_changed_argument_of_a_remote_child_makes_a_saga_wait_without_its_cleanup(sp: SimpulFixture) -> None:
    """The receiver of an ordinary task would wait, but other languages ignore the notes that say so."""
    ocr, refunds = sp.remote_task("pages", "ocr"), []
    refund = sp.task("documents", name="refund")(lambda: refunds.append("refund"))

    @sp.task(sp.topic("documents", max_deliveries=1))
    def convert() -> None:
        current_job().on_failure("refund", refund.call())
        current_job().child("page", ocr.call(Decimal("1.10")))

    job = convert.enqueue()
    sp.drain(retry=True)
    status = job.status()
    assert (status.state, refunds, sp.messages("pages")) == ("delayed", [], [])
    assert "would arrive as str instead of Decimal" in status.error


async def test_remote_task_refuses_a_direct_call_and_a_taken_id(client: Client) -> None:
    ocr = client.remote_task("pages", "ocr")
    with pytest.raises(TypeError, match=r"ocr is a remote task, which cannot run here"):
        await done(ocr(1))
    await done(client.remote_task("pages", "split").options(id="a.pdf").enqueue())
    with pytest.raises(IdTaken):
        await done(ocr.options(id="a.pdf").enqueue())


@pytest.mark.parametrize(
    ("declare", "problem"),
    [
        (lambda sp: sp.remote_task("pages", ""), "is not a task name"),
        (lambda sp: sp.remote_task("pages", "ocr", keep=-1), "keep: -1 is below 0 seconds"),
        (lambda sp: sp.remote_task("pages", "ocr", 3600), "type: 3600 is not a type"),
    ],
)
def test_remote_task_refuses_a_wrong_declaration(sp: Simpul, declare: Callable[..., Any], problem: str) -> None:
    with pytest.raises((TypeError, ValueError), match=problem):
        declare(sp)
