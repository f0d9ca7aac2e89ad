"""A declared setting applies when the declaration changes, so a restart keeps what an operator has chosen."""

import io
import logging
from collections.abc import Callable
from typing import Any

import pytest
from simpul import AsyncSimpul, Simpul
from simpul.errors import ScopeMissing
from simpul.queue import topic_settings

from tests.client.api_keys import create_key
from tests.harness.support import NodeProcess

Name = Callable[[], str]
Start = Callable[..., dict[str, Any]]


@pytest.fixture
def topic(name: Name) -> str:
    return name()


@pytest.fixture
def start(sp: Simpul, nodes: list[NodeProcess], topic: str) -> Start:
    """Starts a program that declares settings, with a key for some verbs. Returns the values of those settings."""

    def run(*verbs: str, **settings: Any) -> dict[str, Any]:
        key = str(create_key(nodes[0], *(f"queue:{verb}:{topic}" for verb in verbs))) if verbs else None
        with Simpul(nodes[0].url, key=key) as program:
            declaring = program.topic(topic, **settings)
            declaring.publish(1) if "publish" in verbs else declaring.consume()
        present: dict[str, Any] = dict(sp.topic(topic).status().settings)
        return {setting: present.get(setting) for setting in settings}

    return run


@pytest.mark.parametrize("verbs", [(), ("consume",), ("consume", "read"), ("consume", "manage")])
@pytest.mark.parametrize("chosen", [1, None])
def test_restart_keeps_an_operators_rate(
    sp: Simpul, topic: str, start: Start, caplog: pytest.LogCaptureFixture, *, verbs: tuple[str], chosen: int | None
) -> None:
    assert start(*verbs, rate=10, per=60) == {"rate": 10, "per": 60}
    sp.topic(topic).configure(rate=chosen)
    assert start(*verbs, rate=10, per=60) == {"rate": chosen, "per": 60}
    assert not caplog.text


async def test_async_restart_keeps_an_operators_value_for_a_subscription(urls: list[str], topic: str) -> None:
    for expected in (10, 1):
        async with AsyncSimpul(urls) as program:
            await program.topic(topic).subscribe("mail")
            mail = program.topic(topic, subscription="mail", rate=10)
            await mail.consume()
            assert (await mail.status()).settings["rate"] == expected
            await mail.configure(rate=1)


@pytest.mark.parametrize(("setting", "declared"), [("rate", 10), ("max_deliveries", 5), ("concurrency", None)])
def test_declaration_that_equals_the_present_value_is_stored(
    sp: Simpul, topic: str, start: Start, setting: str, declared: int | None
) -> None:
    sp.topic(topic).configure(**{setting: declared})
    start(**{setting: declared})
    sp.topic(topic).configure(**{setting: 1})
    assert start(**{setting: declared}) == {setting: 1}


def test_changed_declaration_applies_and_leaves_the_other_settings(sp: Simpul, topic: str, start: Start) -> None:
    start(rate=10, concurrency=10)
    sp.topic(topic).configure(rate=1, concurrency=1)
    assert start(rate=10, concurrency=20) == {"rate": 1, "concurrency": 20}


def test_changed_rate_applies_with_its_own_window(sp: Simpul, topic: str, start: Start) -> None:
    start(rate=100, per=60)
    sp.topic(topic).configure(rate=1, per=1)
    assert start(rate=200, per=60) == {"rate": 200, "per": 60}


def test_refused_declaration_applies_at_a_later_start(sp: Simpul, topic: str, start: Start) -> None:
    sp.topic(topic).publish_many([1, 2, 3], delay=600)
    assert start(max_length=2) == {"max_length": None}
    sp.topic(topic).purge("delayed")
    assert start(max_length=2) == {"max_length": 2}


def test_export_keeps_the_declarations(sp: Simpul, name: Name, topic: str, start: Start) -> None:
    source, file = sp.topic(name(), rate=10), io.BytesIO()
    source.configure(rate=1)
    source.export_to(file)
    file.seek(0)
    sp.topic(topic).import_from(file)
    assert start(rate=10) == {"rate": 1}


def test_settings_that_are_restored_in_an_emptied_redis_count_as_declared(sp: Simpul, topic: str, start: Start) -> None:
    assert sp._run(topic_settings.restore(topic, None, {"rate": 10, "concurrency": 3}, {"rate": 10}))
    sp.topic(topic).configure(rate=1)
    assert start(rate=10) == {"rate": 1}
    assert sp.topic(topic).status().settings["concurrency"] == 3


@pytest.mark.parametrize("verbs", [("consume",), ("consume", "read")])
def test_consumer_applies_its_limits_and_nothing_more(
    start: Start, caplog: pytest.LogCaptureFixture, verbs: tuple[str]
) -> None:
    for limit in (10, 20):
        limits = dict.fromkeys(("rate", "key_rate", "per", "rate_per_s", "concurrency"), limit)
        kept = {"retention": None, "key_concurrency": 1}
        assert start(*verbs, **limits, retention=1, key_concurrency=2) == limits | kept
    errors = [record.message for record in caplog.records if record.levelno == logging.ERROR]
    assert len(errors) == 2
    assert "declares retention_ms=1000, key_concurrency=2." in errors[0]


def test_consumer_cannot_take_over_an_operators_value(
    sp: Simpul, topic: str, start: Start, caplog: pytest.LogCaptureFixture
) -> None:
    sp.topic(topic).configure(rate=1)
    assert start("consume", rate=1, per=1) == {"rate": 1, "per": 1}
    assert not caplog.text
    assert start("consume", rate=50, concurrency=4) == {"rate": 1, "concurrency": 4}
    assert "declares rate=50." in caplog.text
    assert start("consume", rate=None) == {"rate": 1}
    assert start("consume", key_rate=5, per=0.001) == {"key_rate": None, "per": 1}


def test_publisher_changes_no_limit_and_logs_only_a_difference(
    sp: Simpul, topic: str, start: Start, caplog: pytest.LogCaptureFixture
) -> None:
    sp.topic(topic).configure(rate=1, max_deliveries=3)
    start("publish", "read", rate=1, max_deliveries=3)
    assert not caplog.text
    assert start("publish", "read", concurrency=4) == {"concurrency": None}
    assert "declares concurrency=4." in caplog.text


def test_consumer_needs_a_declaration_of_limits_and_reads_no_others(nodes: list[NodeProcess], topic: str) -> None:
    nodes[0].ok("/queue/settings", topic=topic, dead_letter_topic="audited")
    with Simpul(nodes[0].url, key=str(create_key(nodes[0], f"queue:consume:{topic}"))) as consumer:
        for fields in ({}, {"declaration": "store"}, {"declaration": "apply", "max_length": 1}):
            with pytest.raises(ScopeMissing):
                consumer._call(topic_settings.change(topic, None, {"rate": 1, **fields}))
        declaration = {"rate": 1, "declaration": "apply"}
        with pytest.raises(ScopeMissing):
            consumer._call(topic_settings.change("another topic", None, declaration))
        response = consumer._call(topic_settings.change(topic, None, declaration)).body
        assert b'"rate":1' in response
        assert b"audited" not in response
