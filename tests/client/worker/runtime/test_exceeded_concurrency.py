"""The log says when a function's own `concurrency` does not limit it."""

import pytest

from tests.client.worker.running import until, workers_of


@pytest.mark.parametrize(
    ("own", "of_topic", "warnings"), [(1, None, 1), (2, 3, 1), (None, None, 0), (4, None, 0), (1, 1, 0)]
)
async def test_task_concurrency_warns_only_if_explicit_and_exceeded(sp, name, caplog, *, own, of_topic, warnings):
    topic = sp.topic(name(), concurrency=of_topic)
    sp.task(topic, name="export", concurrency=own)(lambda: None)
    sp.task(topic, name="mail", concurrency=4)(lambda: None)
    async with workers_of(sp):
        await until(lambda: caplog.text.count("a topic of its own") >= warnings, "the warning")
    assert caplog.text.count("a topic of its own") == warnings
    assert caplog.text.count(f"export has concurrency={own}") == warnings


async def test_task_concurrency_warning_names_the_stored_topic_limit(sp, name, caplog):
    topic = sp.topic(name())
    topic.configure(concurrency=2)
    sp.task(topic, name="export", concurrency=1)(lambda: None)
    sp.task(topic, name="mail", concurrency=4)(lambda: None)
    async with workers_of(sp):
        await until(lambda: "concurrency=1, but up to 2 of its jobs" in caplog.text, "the warning")
