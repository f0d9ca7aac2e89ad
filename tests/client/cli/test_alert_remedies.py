"""The commands that the runbook gives for the alerts on lost messages, blocked keys, pauses and moved letters."""

import re
from collections.abc import Callable

import pytest
from click.testing import CliRunner
from simpul.cli.main import cli

from tests.harness.manual_pages import page
from tests.harness.support import NodeProcess, wait_until

Remedy = Callable[[str, str], str]
HOUR_MS = 3_600_000


@pytest.fixture
def topic(name: Callable[[], str]) -> str:
    return name()


@pytest.fixture
def remedy(nodes: list[NodeProcess], topic: str) -> Remedy:
    def run(alert: str, words: str) -> str:
        """Run the command of the alert's section that contains `words`, on the test's topic. Returns its output."""
        commands = re.findall(r"`simpul (queue [^`]+)`", page("docs/operate/runbook.md").section(alert))
        (command,) = (command for command in commands if words in command)
        names = {"orders": topic, "billing": topic, "failed": topic, "ID": "holder"}
        arguments = [names.get(word, word) for word in command.split()]
        done = CliRunner().invoke(cli, arguments, input="y\n", env={"SIMPUL_URL": nodes[0].url})
        assert done.exit_code == 0, done.output
        return done.output

    return run


def test_raised_limits_end_the_loss_of_messages(nodes: list[NodeProcess], topic: str, remedy: Remedy) -> None:
    node, alert = nodes[0], "SimpulTopicLosesMessages"
    node.ok("/queue/settings", topic=topic, max_length=1, overflow="drop_oldest", retention_ms=1_000)
    assert "max_length" in remedy(alert, "status")
    remedy(alert, "max_length")
    remedy(alert, "retention_ms")
    for _ in range(3):
        node.ok("/queue/publish", topic=topic, data=1)
    state = node.get(f"/queue/{topic}").json
    assert (state["ready"], state["dropped"], state["settings"]["retention_ms"]) == (3, 0, 24 * HOUR_MS)


@pytest.mark.parametrize("words", ["cancel", "max_deliveries", "orders key_hold"])
def test_remedy_for_a_blocked_key_lets_the_next_job_run(
    nodes: list[NodeProcess], topic: str, remedy: Remedy, words: str
) -> None:
    node, alert = nodes[0], "SimpulKeyBlocked"

    def fail() -> None:
        receipt = node.ok("/queue/consume", topic=topic)["receipt"]
        node.ok("/queue/nack", topic=topic, receipt=receipt, error="no such customer", delay_ms=HOUR_MS)

    node.ok("/queue/settings", topic=topic, max_deliveries=35)
    node.ok("/queue/publish", topic=topic, messages=[{"id": job, "key": "k", "data": 1} for job in ("holder", "next")])
    fail()
    for _ in range(2):
        remedy(alert, "kick")
        fail()
    assert "holder" in remedy(alert, "--state delayed")
    assert "no such customer" in remedy(alert, "find")
    remedy(alert, words)
    if words == "max_deliveries":
        remedy(alert, "kick")
        fail()
    wait_until(lambda: node.ok("/queue/consume", topic=topic).get("id") == "next", "the next job of the key")


def test_remedy_for_a_key_that_falls_behind_runs_its_jobs_at_once(
    nodes: list[NodeProcess], topic: str, remedy: Remedy
) -> None:
    node, alert = nodes[0], "SimpulKeyBlocked"
    node.ok("/queue/publish", topic=topic, messages=[{"key": "account-7", "data": 1}] * 9)
    assert "account-7" in remedy(alert, "--state waiting")
    remedy(alert, "key_concurrency")
    wait_until(lambda: node.get(f"/queue/{topic}").json["ready"] == 4, "four jobs of the key to be ready")


def test_paused_topic_is_listed_unscheduled_and_resumed(nodes: list[NodeProcess], topic: str, remedy: Remedy) -> None:
    node, alert = nodes[0], "SimpulTopicPaused"
    node.ok("/queue/schedule", topic=topic, name="nightly", cron="0 3 * * *", data=1)
    node.ok("/queue/pause", topic=topic, publish=True, consume=True)
    assert "is paused" in remedy(alert, "list")
    remedy(alert, "unschedule")
    assert node.get(f"/schedules?topic={topic}").json["schedules"] == []
    remedy(alert, "resume")
    node.ok("/queue/publish", topic=topic, data=1)


def test_letters_of_a_paused_dead_letter_topic_are_read_redriven_and_removed(
    nodes: list[NodeProcess], name: Callable[[], str], topic: str, remedy: Remedy
) -> None:
    node, alert, source = nodes[0], "SimpulDeadLetters", name()

    def bury() -> None:
        node.ok("/queue/bury", topic=source, receipt=node.ok("/queue/consume", topic=source)["receipt"])
        wait_until(lambda: not node.get(f"/queue/{source}").json["dead"], "the move of the letter")

    remedy("SimpulTopicWithoutWorker", "pause")
    node.ok("/queue/settings", topic=source, dead_letter_topic=topic)
    node.ok("/queue/publish", topic=source, data="invoice 7")
    bury()
    assert "invoice 7" in remedy(alert, "peek")
    remedy(alert, "redrive failed")
    bury()
    remedy(alert, "purge failed")
    assert node.get(f"/queue/{topic}").json["ready"] == 0
