"""Workers refuse to start if a task's own `concurrency` would not limit it."""

import pytest
from simpul import AsyncSimpul

from tests.client.either_client import for_client
from tests.client.worker.running import workers_of


def declare_tasks(client, topic, own):
    client.task(topic, name="export", concurrency=own)(for_client(client, lambda: None))
    client.task(topic, name="mail", concurrency=4)(for_client(client, lambda: None))


@pytest.mark.parametrize(("own", "of_topic", "at_once"), [(1, None, 4), (2, 3, 3)])
async def test_workers_refuse_a_task_concurrency_that_would_be_exceeded(client, name, own, of_topic, at_once):
    declare_tasks(client, client.topic(name(), concurrency=of_topic), own)
    with pytest.raises(ValueError, match=f"export has concurrency={own}, but up to {at_once} of its jobs"):
        if isinstance(client, AsyncSimpul):
            await client.run_workers(burst=True)
        else:
            with client.running_workers():
                pass


@pytest.mark.parametrize(("own", "of_topic"), [(None, None), (4, None), (1, 1)])
async def test_workers_start_if_no_task_concurrency_is_exceeded(sp, name, own, of_topic):
    declare_tasks(sp, sp.topic(name(), concurrency=of_topic), own)
    async with workers_of(sp):
        pass


def test_workers_start_if_a_stored_limit_keeps_the_task_concurrency(sp, name):
    topic = sp.topic(name())
    topic.configure(concurrency=2)
    declare_tasks(sp, topic, 2)
    with sp.running_workers():
        pass
    topic.configure(concurrency=3)
    with pytest.raises(ValueError, match="up to 3 of its jobs"), sp.running_workers():
        pass
