"""A request to FastAPI enqueues a job with two steps, whose child runs in Node. This is also the worker's module."""

import traced  # noqa: F401
from fastapi import FastAPI
from fastapi.testclient import TestClient
from kinds import TOPIC, sp
from opentelemetry import baggage
from simpul import current_job

app = FastAPI()
orders = sp.topic(f"{TOPIC}-orders")


@sp.task(TOPIC)
def reads_baggage():
    raise NotImplementedError("it runs in Node")


@sp.task(orders, keep=600)
def place_order():
    job = current_job()
    job.step("reserve", str)
    job.step("charge", str)
    return [dict(baggage.get_all()), job.child("mail", reads_baggage.call())]


@app.post("/orders")
def order():
    place_order.options(id="order").enqueue()


if __name__ == "__main__":
    TestClient(app).post("/orders", headers={"baggage": "tenant=caf%C3%A9,plan=gold"}).raise_for_status()
