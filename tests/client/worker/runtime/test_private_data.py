"""A worker keeps the data of a plain message out of the log."""

from simpul import Reject, current_job

from tests.client.either_client import for_client
from tests.client.worker.running import until, workers_of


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
