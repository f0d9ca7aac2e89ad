"""Limits of single ordering keys: the client's methods, the command, subscriptions and exports."""

import io
import math
from collections.abc import Callable
from typing import Any

import pytest
from click.testing import CliRunner
from simpul import Simpul, SimpulError, TopicInUse
from simpul.cli.main import cli
from simpul.cli.queue_commands import queue_options
from simpul.errors import SubscriptionRequired, SubscriptionUnknown

from simpul_server.limits import KEY_CHANGES_MAX
from tests.harness.support import NodeProcess

Name = Callable[[], str]


def test_configure_key_sets_and_resets_only_the_named_limits(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    topic.configure_key("gold", key_concurrency=8, key_rate=100)
    topic.configure_key("free", key_rate=1)
    topic.configure_key("gold", key_rate=None)
    assert list(topic.key_limits().items()) == [("free", {"key_rate": 1}), ("gold", {"key_concurrency": 8})]
    topic.configure_key("free", key_rate=None)
    assert (topic.key_limits("free"), topic.key_limits("gold")) == ({}, {"gold": {"key_concurrency": 8}})


def test_configure_key_applies_the_settings_that_were_named_with_the_topic_first(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    topic.publish_many([1, 2, 3], key="acme")
    with pytest.raises(TopicInUse, match="from 1 would change the order of those with the key 'acme'"):
        topic.configure_key("acme", key_concurrency=2)
    sp.topic(topic.name, key_hold="while_running").configure_key("acme", key_concurrency=2)
    assert [message.data for message in topic.consume(max=9)] == [1, 2]


def test_deploy_changes_the_declared_key_concurrency_of_a_busy_topic(
    sp: Simpul, name: Name, caplog: pytest.LogCaptureFixture
) -> None:
    topic = sp.topic(name(), key_concurrency=2)
    topic.publish_many([1, 2, 3, 4], key="acme")
    assert len(sp.topic(topic.name, key_concurrency=3).consume(max=9)) == 3
    assert "keeps its" not in caplog.text


@pytest.mark.parametrize(
    ("key", "limits", "error", "text"),
    [
        ("a", {}, TypeError, "name a limit"),
        ("a", {"rate": 1}, TypeError, "rate is not a limit of a key"),
        ("a", {"key_rate": math.inf}, ValueError, "key_rate"),
        ("a", {"key_concurrency": 0}, SimpulError, "key_concurrency"),
        ("", {"key_rate": 1}, SimpulError, "key"),
        ("a\0b", {"key_rate": 1}, SimpulError, "key"),
    ],
)
def test_mistaken_key_limit_is_refused(
    sp: Simpul, name: Name, *, key: str, limits: dict[str, Any], error: type[Exception], text: str
) -> None:
    topic = sp.topic(name())
    with pytest.raises(error, match=text):
        topic.configure_key(key, **limits)
    assert not topic.status().exists


def test_each_subscription_has_its_own_key_limits(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    topic.configure_key("acme", key_concurrency=3)
    mail, audit = topic.subscribe("mail"), topic.subscribe("audit")
    mail.configure_key("acme", key_concurrency=2)
    topic.publish_many([1, 2, 3], key="acme")
    assert (len(mail.consume(max=9)), len(audit.consume(max=9)), audit.key_limits()) == (2, 1, {})
    with pytest.raises(SubscriptionRequired):
        topic.configure_key("acme", key_rate=1)
    topic.configure_key("acme", key_concurrency=None)
    topic.unsubscribe("mail", force=True)
    with pytest.raises(SubscriptionUnknown):
        mail.key_limits()
    assert topic.subscribe("mail").key_limits() == {}


def test_export_carries_key_limits_and_deleting_the_topic_removes_them(
    sp: Simpul, name: Name, nodes: list[NodeProcess]
) -> None:
    topic, copy, file = sp.topic(name()), sp.topic(name()), io.BytesIO()
    limits = [{"key": f"k{number}", "key_rate": 5} for number in range(KEY_CHANGES_MAX)]
    nodes[0].ok("/queue/configure-keys", topic=topic.name, limits=limits)
    topic.configure_key("gold", key_concurrency=2)
    topic.publish_many([1, 2, 3], key="gold")
    topic.subscribe("mail").configure_key("größe", key_rate=7)
    topic.export_to(file)
    for _ in range(2):  # an import can be repeated
        copy.import_from(io.BytesIO(file.getvalue()))
    assert len(copy.key_limits()) == KEY_CHANGES_MAX + 1
    assert copy.key_limits() == topic.key_limits()
    assert sp.topic(copy.name, subscription="mail").key_limits() == {"größe": {"key_rate": 7}}
    assert [message.data for message in copy.consume(max=9)] == [1, 2]
    topic.unsubscribe("mail")
    nodes[0].ok("/queue/delete", topic=topic.name)
    assert (topic.key_limits(), topic.status().exists) == ({}, False)


def test_key_limits_command_changes_and_lists_limits(sp: Simpul, name: Name, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(queue_options, "client", lambda _: sp)
    topic = name()

    def key_limits(*words: str, code: int = 0) -> str:
        done = CliRunner().invoke(cli, ["queue", "key-limits", topic, *words])
        assert done.exit_code == code, done.output
        return done.output

    assert key_limits("gold", "key_concurrency=8", "key-rate=5") == "gold  key_concurrency=8 key_rate=5\n"
    assert key_limits("gold", "key_rate=", "--json") == '{"gold":{"key_concurrency":8}}\n'
    assert key_limits("free", "key_rate=1") == "free  key_rate=1\n"
    assert key_limits() == "free  key_rate=1\ngold  key_concurrency=8\n"
    assert "name the key before its limits" in key_limits("key_rate=1", code=2)
    assert "rate is a setting of the whole topic" in key_limits("gold", "rate=1", code=2)


def test_kick_says_that_the_rate_of_a_key_holds_a_job_back(
    sp: Simpul, name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(queue_options, "client", lambda _: sp)
    topic = sp.topic(name(), key_concurrency=2, per=3600)
    topic.configure_key("free", key_rate=1)
    _, held = topic.publish_many([1, 2], key="free")
    assert len(topic.consume(max=2)) == 1
    done = CliRunner().invoke(cli, ["queue", "kick", topic.name, "--id", held.id])
    assert "runs only when key_rate allows it" in done.output


@pytest.mark.parametrize(
    ("key_hold", "messages", "expected"), [("until_end", 2, 4), ("until_end", 0, 1), ("while_running", 2, 1)]
)
def test_declaration_lowers_key_concurrency_to_1_only_if_that_can_be_undone(
    sp: Simpul, name: Name, caplog: pytest.LogCaptureFixture, *, key_hold: Any, messages: int, expected: int
) -> None:
    topic = sp.topic(name())
    topic.configure(key_concurrency=4, key_hold=key_hold)
    for number in range(messages):
        topic.publish(number, key="acme")
    sp.topic(topic.name, key_concurrency=1).consume()
    assert topic.status().settings["key_concurrency"] == expected
    assert ("keeps its key_concurrency" in caplog.text) == (expected == 4)
    topic.configure(key_concurrency=1)
    assert topic.status().settings["key_concurrency"] == 1
