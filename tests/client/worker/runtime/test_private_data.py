"""A worker keeps one user's data out of the log, and out of the jobs of others."""

import asyncio
import contextlib
from contextvars import ContextVar

from simpul import AsyncSimpul, Reject, current_job

from tests.client.either_client import done, for_client
from tests.client.worker.running import until, workers_of

user = ContextVar("user", default="nobody")


def users_seen_by_jobs(client, sp, topic):
    users = []
    client.topic(topic).worker(for_client(client, lambda _: users.append(user.get())))
    sp.topic(topic).publish("for Bob")
    return users


async def test_background_workers_run_no_job_in_the_context_of_their_request(client, sp, name):
    users = users_seen_by_jobs(client, sp, name())
    user.set("Ada")
    async with contextlib.AsyncExitStack() as stack:
        enter = stack.enter_async_context if isinstance(client, AsyncSimpul) else stack.enter_context
        await done(enter(client.running_workers()))
        await until(lambda: users, "the job")
    assert users == ["nobody"]


async def test_burst_runs_no_job_in_the_context_of_its_request(client, sp, name):
    users = users_seen_by_jobs(client, sp, name())
    user.set("Ada")
    await done(await asyncio.to_thread(client.run_workers, burst=True))
    assert users == ["nobody"]


async def test_workers_that_are_the_program_keep_its_context(client, sp, name):
    users = users_seen_by_jobs(client, sp, name())
    user.set("system")
    async with workers_of(client):
        await until(lambda: users, "the job")
    assert users == ["system"]


async def test_field_task_of_a_plain_message_is_not_logged_as_a_task(client, sp, name, caplog):
    topic, tasks = sp.topic(name()), []

    def handle(_message):
        tasks.append(current_job().task)
        raise Reject

    client.topic(topic.name).worker(for_client(client, handle))
    topic.publish({"task": "Call my doctor", "user": 7})
    async with workers_of(client):
        await until(lambda: topic.status().dead, "the dead letter")
    assert tasks == [None]
    assert "Message (id " in caplog.text
    assert "doctor" not in caplog.text
