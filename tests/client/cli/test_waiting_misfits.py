"""`simpul queue list` says which jobs wait for a worker whose code fits them."""

from uuid import uuid4

from click.testing import CliRunner
from simpul.cli.main import cli

from tests.harness.clients.task_stats import heartbeat

YEAR_2100_MS = 4_102_444_800_000


def test_queue_list_names_the_cause_and_the_end_of_a_wait_for_code_until_the_job_is_gone(nodes):
    node, topic = nodes[0], uuid4().hex

    def postpone(job, **fields):
        node.ok("/queue/publish", topic=topic, id=job, data={"task": "ship", "args": [100]})
        receipt = node.ok("/queue/consume", topic=topic)["receipt"]
        node.ok("/queue/nack", topic=topic, receipt=receipt, delay_ms=3_600_000, count_attempt=False, **fields)

    def notes():
        return CliRunner().invoke(cli, ["queue", "list", topic, "--url", node.url]).stderr

    postpone("saga", misfit=True, error="no refund")
    postpone("newer", misfit=True, misfit_until_ms=YEAR_2100_MS, error="no express")
    postpone("busy", error="try later")
    node.ok("/queue/heartbeat", **heartbeat({"task": "ship", "done": 25, "failed": 2, "misfit": 2}, topic=topic))
    assert notes() == (
        f"simpul: {topic} has 2 jobs of ship waiting for code that fits. "
        "Job newer fails at 2100-01-01 00:00:00 UTC without a deploy: no express\n"
    )
    found = node.ok("/queue/find", topic=topic, id="newer")
    assert (found["error"], found["misfit"]) == ("no express", {"until_ms": YEAR_2100_MS})
    node.ok("/queue/cancel", topic=topic, id="newer")
    assert "Job saga waits without a limit: no refund" in notes()
    node.ok("/queue/cancel", topic=topic, id="saga")
    assert notes() == ""
