"""Jobs that a TypeScript client has enqueued with a transformer, which Python cannot read."""

import pytest
from simpul import SimpulError

from tests.client.worker import drained
from tests.client.worker.running import until, workers_of

movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp
WRAPPED = {"$transformed": {"json": [1]}}


def echo(value):
    return value


@pytest.mark.parametrize("decorator", ["task", "fallback_task"])
async def test_worker_retries_a_transformed_job_as_an_unknown_task(sp, decorator):
    getattr(sp, decorator)("mixed")(echo)
    job = sp.job("mixed", sp.topic("mixed").publish({"task": "echo", "args": WRAPPED}).id)
    async with workers_of(sp):
        await until(lambda: job.status().error, "the first attempt")
    status = job.status()
    assert status.state != "dead"
    assert "transformer" in status.error
    assert status.task == "echo"


def test_result_of_a_transformed_job_raises_transformer_mismatch(sp):
    topic = sp.topic("mixed", keep=600)
    job = sp.job(topic, topic.publish({"task": "echo", "args": WRAPPED}).id)
    topic.consume()[0].ack(WRAPPED)
    with pytest.raises(SimpulError) as raised:
        job.result()
    assert raised.value.code == "transformer_mismatch"
    assert job.status().result == WRAPPED


def test_plain_job_keeps_values_that_look_transformed(sp):
    job = sp.task("mixed", keep=600)(echo).enqueue(WRAPPED)
    sp.drain()
    assert job.result() == WRAPPED
