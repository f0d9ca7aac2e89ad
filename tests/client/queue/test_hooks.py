"""`before_publish` and `around_job`, and the context of a job, wherever jobs are published and run."""

import inspect
from contextlib import asynccontextmanager, contextmanager

import pytest
from simpul import AsyncSimpul, Simpul


async def resolved(value):
    return await value if inspect.isawaitable(value) else value


@pytest.mark.parametrize("client", ["sp", "asp"])
async def test_before_publish_runs_once_for_each_message_on_every_way_to_publish(sp, asp, client, name) -> None:
    own, topic_name = {"sp": sp, "asp": asp}[client], "{a}" + name()
    topic, given, calls = own.topic(topic_name), {"own": "header"}, []

    async def async_noop() -> None: ...

    task = own.task(topic, name="noop")(async_noop if own is asp else lambda: None)

    @own.before_publish
    def number(topic: str, headers: dict[str, str]) -> None:
        calls.append(topic)
        headers["number"] = str(len(calls))

    await resolved(topic.publish(1, headers=given))
    await resolved(topic.publish_many([1, 2], headers=given))
    await resolved(own.with_fail_fast().enqueue(topic_name, "noop"))
    await resolved(task.enqueue())
    batch = await resolved(own.batch([task.call()], then=task.call()))
    if own is sp:
        with sp.atomic() as group:
            group.publish(topic, 1)
    else:
        async with asp.atomic() as group:
            group.publish(topic, 1)
    await resolved(topic.schedule("yearly", 1, cron="0 0 1 1 *"))
    await resolved(topic.run_schedule("yearly"))
    await resolved(topic.unschedule("yearly"))

    headers = [message.headers for message in sp.topic(topic_name).peek()]
    assert [found["number"] for found in headers] == list("12345789")
    assert (await resolved(batch.then.status())).headers["number"] == "6"
    assert (headers[0]["own"], given, set(calls)) == ("header", {"own": "header"}, {topic_name})


def test_a_failing_before_publish_hook_publishes_nothing(sp: Simpul, name) -> None:
    topic = sp.topic(name())
    sp.before_publish(lambda _, headers: headers["tenant"])
    with pytest.raises(KeyError, match="tenant"):
        topic.publish(1)
    topic.publish(2, headers={"tenant": "a"})
    assert [message.data for message in topic.peek()] == [2]


def test_a_hook_that_would_never_run_is_refused() -> None:
    def generator(*_):
        yield

    async def coroutine(*_) -> None: ...

    async def async_generator(_):
        yield

    asp = AsyncSimpul("http://127.0.0.1:1")
    for hook in (generator, coroutine, async_generator, "text"):
        for register in (asp.before_publish, asp.around_job):
            with pytest.raises(TypeError, match=f"^{register.__name__}: "):
                register(hook)
    asp.around_job(contextmanager(generator))
    asp.around_job(asynccontextmanager(async_generator))
