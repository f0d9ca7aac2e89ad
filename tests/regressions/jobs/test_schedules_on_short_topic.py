"""Schedules compete with a retrying publisher for the places of a short topic.

Their share depends on the machine, so `-rP` only prints it. The verdict is on its cause: the attempts that they get.
"""

import threading
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.harness.metrics import metric
from tests.harness.support import NodeProcess

TOPIC, SCHEDULES, PLACES = "short", 60, 500
WORK_S, RETRY_S = 0.02, 0.01


def publish_until(node: NodeProcess, done: threading.Event) -> None:
    while not done.wait(RETRY_S):
        response = node.post("/queue/publish", {"topic": TOPIC, "data": "publisher"})
        assert response.status == 200 or b"topic_full" in response.body


def consume_one(node: NodeProcess) -> str:
    delivery = node.ok("/queue/consume", topic=TOPIC, wait_ms=30_000)
    time.sleep(WORK_S)
    node.ok("/queue/ack", topic=TOPIC, receipt=delivery["receipt"])
    return delivery["message"]["data"]


def calls_of(node: NodeProcess, script: str) -> float:
    return metric(node, f'simpul_script_seconds_count{{script="queue.{script}"}}')


@pytest.mark.release
def test_schedules_keep_competing_for_a_topic_that_is_being_drained(node: NodeProcess) -> None:
    node.ok("/queue/settings", topic=TOPIC, max_length=5)
    for number in range(SCHEDULES):
        node.ok("/queue/schedule", topic=TOPIC, name=f"s{number}", data="tick", every_ms=1000)
    consume_one(node)
    pages_before, done = calls_of(node, "due_schedules"), threading.Event()
    with ThreadPoolExecutor(1) as thread:
        publishing = thread.submit(publish_until, node, done)
        try:
            ticks = [consume_one(node) for _ in range(PLACES)].count("tick")
        finally:
            done.set()
            for number in range(SCHEDULES):
                node.ok("/queue/unschedule", topic=TOPIC, name=f"s{number}")
        publishing.result()
    attempts_per_page = calls_of(node, "publish_scheduled") / (calls_of(node, "due_schedules") - pages_before)
    print(f"The schedules got {ticks} of {PLACES} places, with {attempts_per_page:.1f} attempts for each page of 16.")
    assert attempts_per_page > 8
