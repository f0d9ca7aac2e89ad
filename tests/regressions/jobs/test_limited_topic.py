"""A task whose own concurrency holds, because an operator has limited its topic."""

from tests.client.worker.program.shop import log_at_exit

PROGRAM = """
sp = Simpul()
sp.task(TOPIC, name="export", concurrency=1)(note)
sp.task(TOPIC, name="mail", concurrency=4)(print)
"""


def test_task_concurrency_does_not_warn_if_the_stored_topic_limit_enforces_it(shop):
    shop.topic.configure(concurrency=1)
    shop.enqueue("export", "done")
    assert "concurrency=1" not in log_at_exit(shop.start(PROGRAM, "--burst"))
    assert shop.ledger() == ["done"]
