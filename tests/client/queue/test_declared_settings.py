"""Settings that a program declares where it names a topic."""

import asyncio
import os
import signal
import threading
from collections.abc import Callable
from typing import Any, get_type_hints

import pytest
from simpul import AsyncSimpul, Message, Simpul
from simpul.queue.topic_settings import FIELDS, TopicSettings
from simpul.transport.call import Call, Reply

Name = Callable[[], str]


@pytest.fixture
def changes(sp: Simpul, monkeypatch: pytest.MonkeyPatch) -> list[Call]:
    """What the client sends to change settings."""
    found = list[Call]()

    def noted(call: Call, ask: Callable[..., Reply] = sp._call, **options: Any) -> Reply:
        if call.path == "/queue/settings":
            found.append(call)
        return ask(call, **options)

    monkeypatch.setattr(sp, "_call", noted)
    return found


def test_declared_settings_are_sent_before_the_first_message_only_if_they_differ(
    sp: Simpul, urls: list[str], changes: list[Call], name: Name
) -> None:
    topic = sp.topic(name(), max_deliveries=3, backoff=0.2)
    assert topic.status().settings["max_deliveries"] == 5
    threads = [threading.Thread(target=topic.publish, args=(number,)) for number in range(5)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    settings = topic.status().settings
    assert (settings["max_deliveries"], settings["backoff"], len(changes)) == (3, 0.2, 1)

    sp.topic(topic.name, backoff=0.2).consume()
    assert len(changes) == 1, "that holds already"

    async def begin() -> None:
        async with AsyncSimpul(urls) as other:
            own = other.topic(topic.name, max_deliveries=4)
            await asyncio.gather(*(own.publish(number) for number in range(5)))

    asyncio.run(begin())
    assert topic.status().settings["max_deliveries"] == 4


async def test_declared_settings_are_sent_before_a_group_that_publishes(
    sp: Simpul, asp: AsyncSimpul, name: Name
) -> None:
    topic, other = sp.topic(name(), max_deliveries=3), asp.topic(name(), max_deliveries=4)
    with sp.atomic() as group:
        group.publish(topic.name, 1)
    async with asp.atomic() as own:
        own.publish(other, 1)
    assert (topic.status().settings["max_deliveries"], topic.status().ready) == (3, 1)
    assert ((await other.status()).settings["max_deliveries"], (await other.status()).ready) == (4, 1)


def test_worker_applies_declared_settings_at_its_start(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name(), max_deliveries=1)
    Simpul(sp._nodes.urls).topic(topic.name).publish("bad")

    @topic.worker
    def handle(message: Message) -> None:
        os.kill(os.getpid(), signal.SIGTERM)
        raise OSError("no paper")

    sp.run_workers()
    assert [one.error for one in topic.peek("dead")] == ["OSError: no paper"]


def test_a_worker_hides_messages_for_as_long_as_its_topic_says(sp: Simpul, name: Name) -> None:
    sp.topic(name(), visibility=2).worker(print)
    sp.topic(name(), visibility=2).worker(visibility=3)(print)
    sp.topic(name()).worker(print)
    assert [worker.options.visibility for worker in sp._workers] == [2, 3, 60]


def test_later_configuration_overrides_declared_settings(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name(), max_deliveries=3, visibility=20)
    topic.configure(max_deliveries=2)
    topic.publish(1)
    settings = topic.status().settings
    assert (settings["max_deliveries"], settings["visibility"]) == (2, 20)


def test_changing_the_settings_of_an_existing_topic_is_logged(
    sp: Simpul, name: Name, caplog: pytest.LogCaptureFixture
) -> None:
    first = sp.topic(name(), max_deliveries=3, visibility=20)
    first.publish(1)
    sp.topic(first.name, max_deliveries=3, backoff=1).publish(2)
    assert first.name not in caplog.text
    sp.topic(first.name, max_deliveries=4, visibility=20).publish(3)
    assert f"{first.name} has other settings now, for all programs: max_deliveries 4 (was 3)." in caplog.text


@pytest.mark.parametrize(
    ("setting", "declared", "default"),
    [
        ("key_concurrency", 3, 1),
        ("max_deliveries", 9, 5),
        ("overflow", "drop_oldest", "reject"),
        ("visibility", 9.0, 60.0),
    ],
)
def test_overriding_a_setting_that_an_operator_set_to_its_default_is_logged(
    sp: Simpul, name: Name, caplog: pytest.LogCaptureFixture, *, setting: str, declared: object, default: object
) -> None:
    topic = sp.topic(name())
    topic.configure(**{setting: default})
    sp.topic(topic.name, **{setting: declared}).publish(1)
    assert f"for all programs: {setting} {declared} (was {default})." in caplog.text


def test_settings_that_a_program_names_in_several_places_all_apply(sp: Simpul, name: Name) -> None:
    def settings() -> tuple[object, object]:
        found = topic.status().settings
        return found["max_deliveries"], found["visibility"]

    topic = sp.topic(name(), max_deliveries=3)
    sp.topic(topic.name, visibility=20).publish(1)
    assert settings() == (3, 20)
    topic.configure(max_deliveries=2)
    sp.topic(topic.name, visibility=30).publish(2)
    assert settings() == (2, 30), "the first is not sent again"


def test_settings_that_do_not_apply_to_subscriptions_are_logged(
    sp: Simpul, name: Name, caplog: pytest.LogCaptureFixture
) -> None:
    topic = sp.topic(name())
    own = topic.subscribe("mail")
    sp.topic(own.name, subscription="mail", max_deliveries=3).consume()
    assert not caplog.text
    sp.topic(topic.name, dedup=60).publish(1)
    assert "each has settings of its own: mail." in caplog.text


def test_setting_that_cannot_be_applied_yet_blocks_no_publish(
    sp: Simpul, name: Name, caplog: pytest.LogCaptureFixture
) -> None:
    topic = sp.topic(name())
    topic.publish_many([1, 2, 3])
    shorter = Simpul(sp._nodes.urls).topic(topic.name, max_length=2)
    assert [message.data for message in shorter.consume()] == [1]
    assert f"{topic.name} keeps its max_length until this program restarts" in caplog.text


def test_status_returns_settings_in_the_form_that_configure_takes(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    topic.configure(visibility=0.5, max_length=7, dead_letter_topic=name(), overflow="drop_oldest")
    before = topic.status()
    assert before.settings["visibility"] == 0.5
    topic.configure(**before.settings)
    assert topic.status() == before


def test_every_setting_of_the_api_has_a_type_and_others_are_refused_at_once(sp: Simpul) -> None:
    assert list(get_type_hints(TopicSettings)) == list(FIELDS)
    with pytest.raises(TypeError, match=r"max_retries is not a topic setting.*max_deliveries"):
        sp.topic("reports", max_retries=3)  # type: ignore[call-overload]


@pytest.mark.parametrize(
    ("refused", "applied"),
    [
        ({"key_concurrency": 4}, {"max_deliveries": 20, "max_length": 9}),
        ({"max_length": 1, "overflow": "drop_oldest"}, {"keep": 60, "key_hold": "while_running", "key_concurrency": 4}),
        ({"max_length": 1, "key_concurrency": 4}, {"rate": 10, "per": 60}),
    ],
)
def test_refused_setting_does_not_hold_back_the_other_declared_ones(
    sp: Simpul, name: Name, caplog: pytest.LogCaptureFixture, refused: dict[str, Any], applied: dict[str, Any]
) -> None:
    topic = sp.topic(name())
    topic.publish_many([1, 2], key="acme")
    before = topic.status().settings
    assert sp.topic(topic.name, **refused, **applied).consume()
    assert topic.status().settings == before | applied
    assert all(setting in caplog.text for setting in refused)
