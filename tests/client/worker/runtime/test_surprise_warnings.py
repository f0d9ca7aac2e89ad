"""Programs that do something else than they seem to get one warning, and the correct ones beside them get none."""

import asyncio
import time
from contextlib import AsyncExitStack

import pytest
from simpul import Retry, Simpul, current_job
from simpul.worker.checks import start_checks
from sqlalchemy import make_url

from tests.client.either_client import done, for_client
from tests.client.outbox.orms import SqlAlchemy, opened
from tests.harness.support import DEADLINE_S, wait_until


def first() -> None: ...


async def run_workers_until(client, condition=lambda: True):
    async with AsyncExitStack() as stack:
        enter = stack.enter_context if isinstance(client, Simpul) else stack.enter_async_context
        await done(enter(client.running_workers()))
        await asyncio.to_thread(wait_until, condition, "the warning")


@pytest.mark.slow
async def test_starting_workers_warn_once_of_the_stored_visibility(client, name, caplog):
    topic = client.topic(name())
    await done(topic.configure(visibility=600))
    client.task(topic)(for_client(client, first))
    for _ in range(2):
        await run_workers_until(client, lambda: "visibility=600" in caplog.text)
    assert caplog.text.count("visibility=600") == 1


@pytest.mark.parametrize("stored", [None, 60, 600])
@pytest.mark.parametrize("named_by", [None, "topic", "worker"])
def test_stored_visibility_warns_only_if_the_program_names_none(sp, name, caplog, stored, named_by):
    sp.topic(topic := name()).configure(visibility=stored)
    options = {"topic": {}, "worker": {}, named_by: {"visibility": 60}}
    sp.topic(topic, **options["topic"]).worker(**options["worker"])(lambda message: None)
    sp._run(start_checks.compare_visibility(sp._workers.pop()))
    assert len(caplog.messages) == (stored == 600 and named_by is None)


@pytest.mark.slow
@pytest.mark.parametrize("state", ["cancelled", "done", "ready"])
@pytest.mark.parametrize("option", ["at", "delay", "priority"])
@pytest.mark.parametrize("is_batch", [False, True])
async def test_new_date_warns_only_for_the_id_of_a_cancelled_job(client, name, caplog, *, state, option, is_batch):
    topic, options = client.topic(name()), {option: time.time() + 600 if option == "at" else 9}
    await done(topic.publish(1, id="job", keep=600))
    if state == "cancelled":
        await done(topic.cancel("job"))
    elif state == "done":
        await done((await done(topic.consume()))[0].ack())
    for _ in range(2):
        if is_batch:
            _, published = await done(topic.publish_many([1, 2], ids=["other", "job"], **options))
        else:
            published = await done(topic.publish(2, id="job", **options))
        assert repr(published) == "Published(id='job', duplicate=True, dead=False)"
    assert caplog.text.count("purge(ids=") == (state == "cancelled" and option != "priority")
    await done(topic.purge(ids=["job"]))
    assert not (await done(topic.publish(2, id="job", **options))).duplicate


@pytest.mark.slow
@pytest.mark.parametrize("again", ["after a sleep", "in a retry", "in the first run"])
def test_job_that_repeats_the_enqueue_of_a_cancelled_job_does_not_warn(sp, name, caplog, again):
    reminders = sp.topic(name(), keep=600)

    @sp.task(name(), keep=600)
    def remind() -> None:
        is_repeat = reminders.publish(1, id="job", delay=600).duplicate
        reminders.cancel("job")
        if again == "after a sleep":
            current_job().sleep("pause", 0.2)
        elif again == "in the first run":
            reminders.publish(1, id="job", delay=900)
        elif not is_repeat:
            raise Retry(delay=0)

    with sp.running_workers():
        remind.enqueue().result(wait=DEADLINE_S)
    assert caplog.text.count("purge(ids=") == (again == "in the first run")


@pytest.mark.slow
@pytest.mark.parametrize("publisher", ["caller", "relay"])
def test_outbox_warns_of_a_cancelled_id_only_in_the_caller(sp, name, tmp_path, caplog, publisher):
    task = sp.task(name(), keep=600)(first).options(id="job", delay=600)
    task.enqueue().cancel()
    with opened(SqlAlchemy, sp, make_url(f"sqlite:///{tmp_path}/shop.db")) as orm:
        (orm.commit if publisher == "caller" else orm.commit_and_die)(task.call())
        with sp.running_workers():
            wait_until(lambda: not orm.ids(), "an empty outbox")
    assert caplog.text.count("purge(ids=") == (publisher == "caller")
