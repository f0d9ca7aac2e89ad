"""A row whose id belongs to another job: that of another task runs under a new id, and a repeat adds no job."""

import inspect
import threading
from collections.abc import Iterator
from contextlib import ExitStack
from functools import partial
from typing import Any
from unittest import mock

import pytest
import sqlalchemy
from anyio.from_thread import start_blocking_portal
from simpul import AsyncSimpul, MessageUnknown, Simpul, current_job
from simpul.outbox import relay
from simpul.outbox.rows import NAME_BYTES_MAX
from simpul.sqlalchemy import Outbox

from tests.client.outbox.orms import AsyncSqlAlchemy, Orm, SqlAlchemy
from tests.harness.network.proxy import Proxy, ProxyThread
from tests.harness.support import DEADLINE_S, wait_until

pytestmark = pytest.mark.each_value

ID = "order-7"
once = pytest.mark.parametrize(("kind", "database"), [(SqlAlchemy, "sqlite")], indirect=True)
by_commit_and_relay = pytest.mark.parametrize("commit", ["commit", "commit_and_die"])


@pytest.fixture
def ship(sp: Simpul, note: Any, ran: list[Any]) -> Any:
    @sp.task(note.topic, keep=3600)
    def ship() -> None:
        ran.append("ship")

    return ship


def work_until_empty(sp: Simpul, orm: Orm) -> None:
    with sp.running_workers():
        wait_until(lambda: not orm.ids(), "an empty outbox")


def errors_in(caplog: pytest.LogCaptureFixture) -> list[str]:
    return [record.getMessage() for record in caplog.records if record.levelname == "ERROR"]


@by_commit_and_relay
def test_job_under_the_id_of_another_task_runs_under_a_new_id_and_in_order(
    sp: Simpul, orm: Orm, *, note: Any, ship: Any, ran: list, commit: str, caplog
) -> None:
    ship.options(id=ID, key="ada").enqueue()
    getattr(orm, commit)(note.options(id=ID, key="ada").call("invoice"), note.options(key="ada").call("thanks"))
    work_until_empty(sp, orm)
    assert ran == ["ship", "invoice", "thanks"]
    assert sp.job(note.topic, f"note:{ID}").result(0) == "invoice"
    assert f"Job '{ID}' of '{note.topic}' is published as 'note:{ID}'" in caplog.text


@pytest.mark.parametrize("kind", [SqlAlchemy, AsyncSqlAlchemy], indirect=True)
@by_commit_and_relay
def test_two_tasks_with_one_id_in_a_transaction_both_run_once(
    sp: Simpul, orm: Orm, *, note: Any, ship: Any, ran: list, commit: str
) -> None:
    invoice = note.options(id=ID).call("invoice")
    getattr(orm, commit)(ship.options(id=ID).call(), invoice, invoice)
    work_until_empty(sp, orm)
    assert sorted(ran) == ["invoice", "ship"]


@once
@pytest.mark.parametrize("taken", [ID, "é" * (NAME_BYTES_MAX // 2)], ids=["short", "longest"])
def test_row_and_returned_job_get_the_new_id_beside_a_plain_message(sp: Simpul, orm: Any, note: Any, taken) -> None:
    sp.topic(note.topic).publish("plain", id=taken)
    with orm.transaction():
        job = orm.outbox.enqueue(orm.session, note.options(id=taken).call("invoice"))
    assert (orm.ids(), job.status().args) == ([job.id], ["invoice"])
    assert job.id.startswith("note:")


@pytest.fixture(params=[Simpul, AsyncSimpul])
def left_to_a_relay(request, urls: list[str], orm: Any, note: Any, ship: Any) -> Iterator[tuple[Any, Any]]:
    """A returned job under the id of `ship`, whose commit has not published it, and a function to call its methods."""

    async def call(method: str, *arguments: Any) -> Any:
        outcome = getattr(job, method)(*arguments)
        if method == "stream":
            return [item async for item in outcome] if inspect.isasyncgen(outcome) else list(outcome)
        return await outcome if inspect.isawaitable(outcome) else outcome

    ship.options(id=ID, delay=3600).enqueue()
    client = request.param(urls, timeout=DEADLINE_S)
    with (
        start_blocking_portal() as portal,
        portal.wrap_async_context_manager(client) if request.param is AsyncSimpul else client,
    ):
        outbox = Outbox(client, orm.engine, sqlalchemy.MetaData())
        with orm.fatal_transaction():
            job = outbox.enqueue(orm.session, note.options(id=ID).call("invoice"))
        yield job, partial(portal.call, call)


@once
@pytest.mark.parametrize(
    "call", [("status",), ("result", 0), ("stream",), ("cancel",), ("signal", "paid"), ("send", "paid")], ids=str
)
def test_returned_job_follows_a_row_that_the_relay_of_another_client_has_published(
    sp: Simpul, orm: Orm, left_to_a_relay: Any, call: tuple
) -> None:
    job, run = left_to_a_relay
    other = sp.job(job.topic, ID)
    work_until_empty(sp, orm)
    if call == ("stream",):
        other.cancel()  # so that the test fails instead of hanging if the job reads the other one's stream
    before = other.status()
    run(*call)
    assert (job.id, other.status()) == (f"note:{ID}", before)


@once
def test_returned_job_keeps_its_id_if_that_is_free_again_before_the_row_is_published(
    sp: Simpul, orm: Orm, left_to_a_relay: Any
) -> None:
    job, run = left_to_a_relay
    with pytest.raises(MessageUnknown):
        run("status")
    sp.topic(job.topic).purge(ids=[ID])
    work_until_empty(sp, orm)
    assert (run("result", 0), job.id) == ("invoice", ID)


@once
def test_returned_job_explains_a_wrong_argument(left_to_a_relay: Any) -> None:
    job, _ = left_to_a_relay
    with pytest.raises(TypeError, match="use wait"), start_blocking_portal() as portal:
        portal.call(partial(job.result, timeout=5))


@once
@pytest.mark.slow
@pytest.mark.parametrize("method", ["result", "stream"])
def test_wait_for_a_returned_job_outlasts_an_outage_longer_than_the_timeout(
    sp: Simpul, urls: list[str], orm: Any, note: Any, method: str
) -> None:
    with ExitStack() as stack:
        thread = ProxyThread()
        stack.callback(thread.stop)
        proxy = Proxy(thread, int(urls[0].rpartition(":")[2]))
        client = stack.enter_context(Simpul(f"127.0.0.1:{proxy.port}", timeout=0.3))
        outbox = Outbox(client, orm.engine, sqlalchemy.MetaData())
        with orm.fatal_transaction():
            job = outbox.enqueue(orm.session, note.options(id=ID).call("invoice"))
        work_until_empty(sp, orm)
        proxy.refuse()
        recovery = threading.Timer(1, proxy.heal)
        recovery.start()
        stack.callback(recovery.join)
        if method == "result":
            assert job.result() == "invoice"
        else:
            assert list(job.stream()) == []


@once
@pytest.mark.parametrize("keep", [0, 3600])
def test_end_of_the_other_task_spares_the_unpublished_row(
    sp: Simpul, orm: Orm, *, note: Any, ship: Any, ran: list, keep: int, monkeypatch
) -> None:
    monkeypatch.setattr(relay, "_STOP_TIMEOUT_S", DEADLINE_S)
    monkeypatch.setattr(relay.Sweeper, "due", mock.AsyncMock(return_value={}))  # as between two checks of a row
    orm.commit_and_die(note.options(id=ID).call("invoice"))
    ship.options(id=ID, keep=keep).enqueue()
    with sp.running_workers():
        wait_until(lambda: ran, "the other job")
    assert orm.ids() == [ID]


@once
@by_commit_and_relay
@pytest.mark.parametrize(("month", "errors"), [("May", 0), ("June", 1)])
def test_repeat_of_the_task_adds_no_job_and_logs_an_error_for_other_arguments(
    sp: Simpul, orm: Orm, *, note: Any, ran: list, commit: str, month: str, errors: int, caplog
) -> None:
    note.options(id=ID, keep=3600).enqueue("May")
    getattr(orm, commit)(note.options(id=ID).call(month))
    work_until_empty(sp, orm)
    assert ran == ["May"]
    assert ["other arguments" in error for error in set(errors_in(caplog))] == [True] * errors


@once
@pytest.mark.parametrize("transaction", ["transaction", "fatal_transaction"])
def test_signal_follows_its_job_to_the_new_id(sp: Simpul, orm: Any, note: Any, ship: Any, transaction: str) -> None:
    pay = sp.task(note.topic, name="pay")(lambda: current_job().wait_for("paid"))
    shipment = ship.options(id=ID).enqueue()
    with getattr(orm, transaction)():
        orm.signal(orm.outbox.enqueue(orm.session, pay.options(id=ID).call()), "paid", 7)
    with sp.running_workers():
        wait_until(lambda: f"pay:{ID}" in orm.ids() or orm.ids() == [], "the new id")
        shipment.result(DEADLINE_S)
        wait_until(lambda: f"pay:{ID}" not in orm.ids(), "the end of the job")
    assert sp.job(note.topic, f"pay:{ID}").result(0) == 7
