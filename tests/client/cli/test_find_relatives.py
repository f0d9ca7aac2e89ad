"""`simpul queue find` names the job that a child or a cleanup belongs to."""

import os
from collections.abc import Callable

import pytest
from simpul import Simpul, current_job

from tests.harness.nodes import forked_nodes


def find(urls: list[str], topic: str, job_id: str) -> str:
    env = {**os.environ, "SIMPUL_URL": ",".join(urls)}
    return forked_nodes.run(env, "queue", "find", topic, job_id, said="", timeout_s=60).stdout


def test_find_names_the_parent_of_a_finished_child(urls: list[str], sp: Simpul, name: Callable[[], str]) -> None:
    topic, child_topic = name(), name()
    pack = sp.task(child_topic, name="pack", keep=600)(lambda: current_job().id)
    order = sp.task(topic, name="order", keep=600)(lambda: current_job().child("packing", pack.call()))
    job = order.enqueue()
    with sp.running_workers():
        child_id = job.result()
    assert f"parent      {job.id} in {topic}\n" in find(urls, child_topic, child_id)


@pytest.mark.parametrize(
    ("headers", "line"),
    [
        (
            {"parent-topic": "orders", "parent-id": "o-7", "parent-subscription": "billing"},
            "parent      o-7 in orders, subscription billing\n",
        ),
        ({"cleanup-of": "o-7", "cleanup-name": "refund"}, "cleanup of  o-7\n"),
    ],
)
def test_find_shows_the_relations_in_the_headers(
    urls: list[str], sp: Simpul, name: Callable[[], str], headers: dict[str, str], line: str
) -> None:
    topic = sp.topic(name())
    topic.publish(1, id="child", headers=headers)
    assert line in find(urls, topic.name, "child")
