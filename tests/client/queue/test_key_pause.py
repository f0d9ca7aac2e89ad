"""The pause of one ordering key: by an operator or by a nack, with `kick`, the count of limited keys, and exports."""

import io
import json
import math

import pytest
from click.testing import CliRunner
from simpul import SimpulError
from simpul.cli.main import cli
from simpul.cli.queue_commands import queue_options
from simpul.errors import SubscriptionRequired
from simpul.queue.topic_settings import read_topic

from tests.client.worker import drained

movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


def delivered(topic):
    """The data and the attempt of all messages that can be delivered now, which are acknowledged."""
    found = []
    while messages := topic.consume(max=100):
        found += [(message.data, message.attempt) for message in messages]
        topic.ack_many(messages)
    return found


def limited_keys(sp):
    return json.loads(sp._call(read_topic("hooks")).body)["limited_keys"]


@pytest.fixture
def simpul_queue(sp, monkeypatch):
    monkeypatch.setattr(queue_options, "client", lambda _: sp)

    def run(*words, code=0):
        done = CliRunner().invoke(cli, ["queue", *words])
        assert done.exit_code == code, done.output
        return done.output

    return run


@pytest.mark.parametrize("settings", [{}, {"key_concurrency": 3}, {"key_hold": "while_running"}, {"key_rate": 100}])
def test_messages_of_a_paused_key_wait_in_order_and_use_no_attempt(sp, settings):
    topic = sp.topic("hooks", max_deliveries=1, **settings)
    topic.publish_many([1, 2], key="acme")
    topic.configure_key("acme", paused_for=150)
    topic.publish_many([3, 4], key="acme")
    topic.publish("other", key="globex")
    assert delivered(topic) == [("other", 1)]
    for _ in range(2):
        sp.advance(70)
        assert delivered(topic) == []
    sp.advance(10)
    assert delivered(topic) == [(1, 1), (2, 1), (3, 1), (4, 1)]


@pytest.mark.parametrize("resumed", [None, 0])
def test_resume_releases_the_messages_at_once_and_keeps_the_limits(sp, resumed):
    topic = sp.topic("hooks", per=1)
    topic.configure_key("acme", key_concurrency=2, key_rate=50)
    topic.publish_many([0, 1, 2, 3], key="acme")
    topic.consume()[0].ack()
    topic.configure_key("acme", paused_for=math.inf)
    assert delivered(topic) == []
    sp.advance(5)  # the log of the key's rate expires
    assert topic.key_limits() == {"acme": {"key_concurrency": 2, "key_rate": 50, "paused_for": math.inf}}
    topic.configure_key("acme", paused_for=resumed)
    assert delivered(topic) == [(1, 1), (2, 1), (3, 1)]
    assert topic.key_limits() == {"acme": {"key_concurrency": 2, "key_rate": 50}}


def test_shortened_pause_ends_early_and_a_changed_limit_keeps_the_pause(sp):
    topic = sp.topic("hooks")
    topic.publish(1, key="acme")
    topic.configure_key("acme", paused_for=3600)
    assert delivered(topic) == []
    topic.configure_key("acme", paused_for=20)
    topic.configure_key("acme", key_rate=5)
    topic.configure_key("acme", key_rate=None)
    assert delivered(topic) == []
    sp.advance(20)
    assert delivered(topic) == [(1, 1)]


@pytest.mark.parametrize("settings", [{}, {"key_concurrency": 3}, {"key_hold": "while_running"}])
@pytest.mark.parametrize("count_attempt", [True, False])
def test_nack_pauses_the_key_and_its_message_stays_first(sp, settings, count_attempt):
    topic = sp.topic("hooks", **settings)
    topic.publish_many([1, 2, 3], key="acme")
    topic.consume()[0].nack(90, pause_key=True, count_attempt=count_attempt)
    assert delivered(topic) == []
    sp.advance(70)
    assert delivered(topic) == []
    sp.advance(20)
    assert delivered(topic) == [(1, 1 + count_attempt), (2, 1), (3, 1)]


def test_last_attempt_still_pauses_the_key(sp):
    topic = sp.topic("hooks", max_deliveries=1)
    topic.publish_many([1, 2], key="acme")
    topic.consume()[0].nack(20, pause_key=True)
    assert (delivered(topic), topic.status().dead) == ([], 1)
    sp.advance(20)
    assert delivered(topic) == [(2, 1)]


@pytest.mark.parametrize("paused_for", [3600, math.inf])
def test_nack_does_not_shorten_a_pause_and_a_resume_ends_its_delay(sp, paused_for):
    topic = sp.topic("hooks")
    topic.publish(1, key="acme")
    (message,) = topic.consume()
    topic.configure_key("acme", paused_for=paused_for)
    message.nack(20, pause_key=True)
    sp.advance(100)
    assert delivered(topic) == []
    topic.configure_key("acme", paused_for=None)
    assert delivered(topic) == [(1, 2)]


def test_nack_of_a_message_without_a_key_only_delays_that_message(sp, caplog):
    topic = sp.topic("hooks")
    topic.publish_many([1, 2])
    topic.consume()[0].nack(20, pause_key=True)
    assert (delivered(topic), topic.key_limits()) == ([(2, 1)], {})
    assert "has no ordering key" in caplog.text


def test_kick_does_not_deliver_a_message_of_a_paused_key_and_says_so(sp, simpul_queue):
    topic = sp.topic("hooks", key_concurrency=2)
    held = topic.publish(1, key="acme")
    later = topic.publish(2, key="acme", delay=600)
    topic.consume()[0].nack(300, pause_key=True)
    output = simpul_queue("kick", "hooks", "--id", held.id, "--id", later.id)
    assert output.count('its ordering key "acme" is paused') == 2
    assert delivered(topic) == []


def test_ended_pause_leaves_the_count_of_limited_keys(sp):
    topic = sp.topic("hooks")
    topic.configure_key("gold", key_rate=5, paused_for=20)
    topic.configure_key("long", paused_for=20)
    topic.configure_key("long", paused_for=math.inf)
    topic.configure_key("short", paused_for=20)
    topic.publish(1, key="acme")
    topic.consume()[0].nack(20, pause_key=True)
    assert limited_keys(sp) == 4
    sp.advance(20)
    assert delivered(topic) == [(1, 2)]
    assert topic.key_limits() == {"gold": {"key_rate": 5}, "long": {"paused_for": math.inf}}
    assert limited_keys(sp) == 2


def test_export_carries_pauses_which_end_at_their_original_time(sp):
    topic, copy, file = sp.topic("hooks"), sp.topic("copy"), io.BytesIO()
    for key, paused_for in {"ended": 10, "timed": 100, "open": math.inf}.items():
        topic.configure_key(key, paused_for=paused_for)
        topic.publish_many([f"{key}-1", f"{key}-2"], key=key)
    assert delivered(topic) == []
    topic.export_to(file)
    sp.advance(70)
    copy.import_from(io.BytesIO(file.getvalue()))
    assert list(copy.key_limits()) == ["open", "timed"]
    assert delivered(copy) == [("ended-1", 1), ("ended-2", 1)]
    sp.advance(30)
    assert delivered(copy) == [("timed-1", 1), ("timed-2", 1)]
    copy.configure_key("open", paused_for=None)
    assert delivered(copy) == [("open-1", 1), ("open-2", 1)]


@pytest.mark.parametrize("removal", ["purge", "cancel"])
def test_short_pause_ends_on_time_after_the_messages_of_a_long_one_were_removed(sp, removal):
    topic = sp.topic("hooks")
    topic.publish(1, key="acme", id="first")
    topic.configure_key("acme", paused_for=math.inf)
    assert delivered(topic) == []
    assert topic.purge(key="acme") if removal == "purge" else topic.cancel("first")
    topic.configure_key("acme", paused_for=10)
    topic.publish(2, key="acme")
    assert delivered(topic) == []
    sp.advance(10)
    assert delivered(topic) == [(2, 1)]


def test_each_subscription_has_its_own_pauses(sp):
    topic = sp.topic("hooks")
    mail, audit = topic.subscribe("mail"), topic.subscribe("audit")
    with pytest.raises(SubscriptionRequired):
        topic.configure_key("acme", paused_for=20)
    mail.configure_key("acme", paused_for=20)
    topic.publish(1, key="acme")
    assert (delivered(mail), delivered(audit)) == ([], [(1, 1)])


@pytest.mark.parametrize("paused_for", [True, "20", -1, math.nan, -math.inf, 1e12])
def test_mistaken_pause_is_refused(sp, paused_for):
    topic = sp.topic("hooks")
    with pytest.raises((TypeError, ValueError, SimpulError), match="paused_for"):
        topic.configure_key("acme", paused_for=paused_for)
    assert not topic.status().exists


def test_commands_pause_list_and_resume_one_key(sp, simpul_queue):
    topic = sp.topic("hooks")
    topic.publish(1, key="acme")
    topic.publish(2, key="globex")
    simpul_queue("pause", "hooks", "--key", "acme")
    simpul_queue("pause", "hooks", "--key", "globex", "--for", "1h")
    assert simpul_queue("key-limits", "hooks", "acme") == "acme  paused until it is resumed\n"
    assert simpul_queue("key-limits", "hooks", "acme", "--json") == '{"acme":{"paused":true}}\n'
    assert "globex  paused for 3" in simpul_queue("key-limits", "hooks")
    assert "2 ordering keys are still paused" in simpul_queue("resume", "hooks")
    assert delivered(topic) == []
    assert simpul_queue("resume", "hooks", "--key", "acme") == ""
    assert delivered(topic) == [(1, 1)]
    assert "is not paused" in simpul_queue("resume", "hooks", "--key", "acme")
    assert "--key" in simpul_queue("pause", "hooks", "--for", "1h", code=2)
    assert "--only" in simpul_queue("pause", "hooks", "--key", "acme", "--only", "publish", code=2)
    simpul_queue("pause", "hooks", "--key", "", code=1)
    assert not topic.status().consume_paused
