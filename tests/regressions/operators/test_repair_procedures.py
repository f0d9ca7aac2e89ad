"""Operators' procedures that wider versions of the corrections to redrive, cancel and their options would break."""

import subprocess
import sys

import pytest

from tests.client.api_keys import create_key
from tests.client.worker.program.shop import Shop, log_at_exit
from tests.harness.support import NodeProcess, wait_until

pytestmark = pytest.mark.slow


def queue(shop: Shop, node: NodeProcess, command: str, *options: str) -> subprocess.CompletedProcess[str]:
    words = [sys.executable, "-m", "simpul", "queue", command, shop.topic.name, *options, "--url", node.url]
    return subprocess.run(words, capture_output=True, text=True, check=True)


def log_of(shop: Shop, program: str) -> list[str]:
    head = "sp = Simpul(timeout=60)\ntopic = sp.topic(TOPIC)\n"
    return log_at_exit(shop.python(head + program, "shop.py")).splitlines()


def bury(node: NodeProcess, topic: str, job_id: str) -> None:
    node.ok("/queue/publish", topic=topic, id=job_id, data=1, keep_finished_ms=600_000)
    node.ok("/queue/bury", topic=topic, receipt=node.ok("/queue/consume", topic=topic)["receipt"])


def test_redrive_to_a_bounded_archive_still_drops_its_oldest(shop: Shop, node: NodeProcess) -> None:
    archive = f"{shop.topic.name}-archive"
    node.ok("/queue/settings", topic=archive, max_length=1, overflow="drop_oldest")
    node.ok("/queue/publish", topic=archive, data=0)
    bury(node, shop.topic.name, "j")
    assert queue(shop, node, "redrive", "--to", archive).stdout == "1\n"


def test_key_that_only_manages_still_gets_the_id_of_a_moved_job(shop: Shop, node: NodeProcess) -> None:
    shop.topic.configure(dead_letter_topic=f"{shop.topic.name}-dead")
    bury(node, shop.topic.name, "j")
    wait_until(lambda: shop.topic.status().finished, "the letter has moved")
    key = create_key(node, f"queue:manage:{shop.topic.name}")
    (line,) = log_of(shop, f"Simpul(key='{key}', timeout=60).topic(TOPIC).cancel('j')")
    assert "j~" in line


def test_cancelling_many_dead_parents_logs_at_most_once(shop: Shop, node: NodeProcess) -> None:
    topic = shop.topic.name
    for job_id in "abc":
        node.ok("/queue/publish", topic=topic, id=job_id, data=1)
        delivery = {"topic": topic, "receipt": node.ok("/queue/consume", topic=topic)["receipt"]}
        node.ok("/queue/children", **delivery, name="s", children_topic=f"{topic}-c", count=1, messages=[{"data": 2}])
        node.ok("/queue/bury", **delivery)
    assert len(log_of(shop, "for job_id in 'abc': assert topic.cancel(job_id)")) <= 1


def test_first_declaration_and_resume_log_nothing(shop: Shop) -> None:
    shop.topic.configure(max_deliveries=3)
    assert log_of(shop, "sp.topic(TOPIC, key_concurrency=3).publish(1)") == []
    shop.topic.subscribe("held").pause()
    assert log_of(shop, "topic.resume()") == []


def test_raising_a_declared_default_in_a_deploy_logs_nothing(shop: Shop) -> None:
    for declared in (1, 3):
        assert log_of(shop, f"sp.topic(TOPIC, key_concurrency={declared}).publish(1)") == []
