"""No async publish waits forever, however the task that sends a topic's messages ends."""

import asyncio
import threading

import pytest
from simpul import AsyncSimpul, NoAnswer

from tests.harness.network.scripted_server import ScriptedServer, json_response
from tests.harness.support import DEADLINE_S


def stored(request):
    return json_response({"ok": True, "id": request.fields["data"]})


async def test_publish_works_after_all_tasks_were_cancelled_before_its_sender_began():
    with ScriptedServer(stored) as server:
        async with AsyncSimpul(server.url, timeout=DEADLINE_S) as client, asyncio.timeout(DEADLINE_S):
            topic, earlier_tasks = client.topic("t"), asyncio.all_tasks()
            first = asyncio.create_task(topic.publish("first", id="same"))
            await asyncio.sleep(0)
            for task in asyncio.all_tasks() - earlier_tasks:
                task.cancel()
            await asyncio.wait([first])
            assert (await topic.publish("second", id="same")).id == "second"


async def test_publish_in_the_cleanup_of_a_cancelled_task_is_sent():
    has_arrived = threading.Event()

    def respond(request):
        has_arrived.set()
        return stored(request) if request.fields["data"] == "stopped" else b""

    async def work(topic):
        try:
            await topic.publish("running")
        except asyncio.CancelledError:
            return await topic.publish("stopped")

    with ScriptedServer(respond) as server:
        async with AsyncSimpul(server.url, timeout=DEADLINE_S) as client, asyncio.timeout(DEADLINE_S):
            worker = asyncio.create_task(work(client.topic("t")))
            earlier_tasks = asyncio.all_tasks()
            await asyncio.to_thread(has_arrived.wait, DEADLINE_S)
            for task in [worker, *(asyncio.all_tasks() - earlier_tasks)]:
                task.cancel()
            assert (await worker).id == "stopped"


@pytest.mark.parametrize("body", [{"id": 7}, {"ids": []}])
async def test_unreadable_response_fails_its_publish_and_the_next_is_sent(body):
    def respond(request):
        return json_response(body) if request.fields["data"] == "first" else stored(request)

    with ScriptedServer(respond) as server:
        async with AsyncSimpul(server.url, timeout=DEADLINE_S) as client, asyncio.timeout(DEADLINE_S):
            # Messages with the same id are sent in separate requests.
            publishes = [client.topic("t").publish(data, id="same") for data in ("first", "second")]
            first, second = await asyncio.gather(*publishes, return_exceptions=True)
    assert isinstance(first, NoAnswer)
    assert repr(first.__cause__) in str(first)
    assert second.id == "second"
