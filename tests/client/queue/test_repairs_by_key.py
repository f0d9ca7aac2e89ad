"""Kicks, redrives and purges of one ordering key, and the rerun of a kept job from its beginning."""

import pytest
from click.testing import CliRunner
from simpul import AsyncSimpul, Simpul
from simpul.cli.main import cli
from simpul.cli.queue_commands import queue_options

from tests.harness.support import wait_until


def bury(topic, *ids: str) -> None:
    """The first letter of each id is its key."""
    for message_id in ids:
        topic.publish(message_id, id=message_id, key=message_id[0])
        topic.consume()[0].bury("broken")


def acknowledge_all(topic) -> list[str]:
    ids = []
    while messages := topic.consume():
        ids.append(messages[0].id)
        messages[0].ack()
    return ids


@pytest.fixture
def queue(sp: Simpul, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(queue_options, "client", lambda _: sp)
    return lambda *words: CliRunner().invoke(cli, ["queue", *words], input="y", catch_exceptions=False)


@pytest.mark.parametrize("has_dead_letter_topic", [False, True])
def test_redrive_by_key_returns_only_its_letters_in_order(sp: Simpul, name, has_dead_letter_topic: bool) -> None:
    grave = sp.topic(name())
    topic = sp.topic(name(), **({"dead_letter_topic": grave.name} if has_dead_letter_topic else {}))
    bury(topic, "a1", "b1", "a2", "a3")
    source = grave if has_dead_letter_topic else topic
    wait_until(lambda: len(source.search(key="a")) == 3 and source.search(key="b"), "the letters")
    assert (source.redrive(key="nobody"), source.redrive(1, key="a"), source.redrive(key="a")) == (0, 1, 2)
    assert acknowledge_all(topic) == ["a1", "a2", "a3"]


async def test_async_kick_and_purge_by_key_leave_other_keys(asp: AsyncSimpul, name) -> None:
    topic = asp.topic(name())
    for message_id, delay in (("a1", 600), ("a2", 601), ("a3", 602), ("b1", 600)):
        await topic.publish(1, id=message_id, key=message_id[0], delay=delay)
    assert (await topic.kick(key="nobody"), await topic.purge(key="nobody")) == (0, 0)
    assert await topic.kick(key="a") == 3
    assert [message.id for message in await topic.peek("waiting")] == ["a2", "a3"]
    assert (await topic.purge("dead", key="a"), await topic.purge(key="a")) == (0, 3)
    assert (await topic.status()).delayed == 1


def test_kick_by_key_keeps_the_order_in_which_messages_were_due(sp: Simpul, name) -> None:
    topic = sp.topic(name())
    topic.publish(0, id="last", key="a", delay=900)
    batch = topic.publish_many(range(12), key="a", delay=600)
    assert topic.kick(key="a") == 13
    assert acknowledge_all(topic) == [*(message.id for message in batch), "last"]


def test_redrive_by_key_takes_the_first_letters_of_a_batch(sp: Simpul, name) -> None:
    topic = sp.topic(name())
    batch = topic.publish_many(range(12), key="a")
    for _ in batch:
        topic.consume()[0].bury("broken")
    assert topic.redrive(3, key="a") == 3
    assert acknowledge_all(topic) == [message.id for message in batch[:3]]


def test_key_cannot_be_combined_with_another_selection(sp: Simpul, name) -> None:
    topic = sp.topic(name())
    for repair in (topic.kick, topic.redrive, topic.purge):
        with pytest.raises(TypeError, match="key"):
            repair(ids=["a1"], key="a")


def test_commands_take_a_key_and_advise_force(sp: Simpul, name, queue) -> None:
    topic = sp.topic(name(), keep=600)
    bury(topic, "a1", "b1", "c1")
    topic.publish(1, id="a2", key="a", delay=600)
    assert queue("kick", topic.name, "--key", "a").stdout == "1\n"
    assert acknowledge_all(topic) == ["a2"]
    skipped = queue("redrive", topic.name, "--key", "a")
    assert (skipped.stdout, "--force" in skipped.stderr) == ("0\n", True)
    assert queue("redrive", topic.name, "--key", "a", "--force").stdout == "1\n"
    assert acknowledge_all(topic) == ["a1"]
    assert queue("purge", topic.name, "--key", "a", "--yes").stdout == "0\n", "finished jobs stay"
    assert queue("purge", topic.name, "--key", "b", "--yes").stdout == "1\n"
    assert queue("rerun", topic.name, "--key", "a").exit_code == 0
    assert (acknowledge_all(topic), topic.status().dead) == (["a1", "a2"], 1)


def test_rerun_without_a_step_sends_only_done_jobs_again(sp: Simpul, name) -> None:
    topic = sp.topic(name(), keep=600)
    bury(topic, "dead")
    topic.publish(1, id="done")
    acknowledge_all(topic)
    topic.publish(1, id="later", delay=600)
    assert topic.rerun(["done"], stored_before=1_700_000_000)[0].reason == "step_newer"
    assert [job.reason for job in topic.rerun(["done", "dead", "later"])] == [None, "dead", "unfinished"]
    assert acknowledge_all(topic) == ["done"]
