"""Purges and redrives that take several requests, and the hints that the client passes on."""

import json
from types import SimpleNamespace
from typing import Any

import pytest
from simpul import MessageUnknown, Simpul, SimpulError
from simpul.queue.redrive import Redrive

from tests.harness.support import wait_until

ABSENT = [f"absent-{number}" for number in range(1498)]


def bury(topic, *ids: str, key: str | None = None) -> None:
    for message_id in ids:
        topic.publish(1, id=message_id, key=key)
        topic.consume()[0].bury("broken")


@pytest.mark.parametrize(("operation", "field"), [("purge", "purged"), ("redrive", "redriven")])
def test_1500_ids_are_split_and_an_error_says_how_many_were_done(sp: Simpul, name, operation: str, field: str) -> None:
    topic = sp.topic(name())
    bury(topic, "a", "b", "c")
    assert getattr(topic, operation)(ids=["a", *ABSENT, "b"]) == 2
    with pytest.raises(SimpulError, match=f"^1 message.* were {field}") as raised:
        getattr(topic, operation)(ids=["c", *ABSENT, ""])
    assert (raised.value.code, raised.value.fields[field], topic.status().dead) == ("field_invalid", 1, 0)
    assert "Nothing was changed" not in f"{raised.value} {raised.value.fields}"


def test_redrive_by_reason_finds_letters_that_wait_for_their_key(sp: Simpul, name) -> None:
    grave = sp.topic(name())
    bury(sp.topic(name(), dead_letter_topic=grave.name), "a", "b", "c", key="k")
    wait_until(lambda: grave.status().waiting == 2, "the letters have moved")
    assert len(grave.search(key="k")) == grave.redrive(reason="broken") == 3


def test_redrive_continues_only_for_the_letters_that_were_left_at_first(sp: Simpul) -> None:
    requests = Redrive(sp.topic("grave"), None, False).run(1000, None, None, None, None)
    reply: Any = SimpleNamespace(body=b'{"redriven":2,"left":4,"more":true}')
    calls: list[Any] = [next(requests), requests.send(reply), requests.send(reply)]
    assert [json.loads(call.body)["max"] for call in calls] == [1000, 4, 2]
    with pytest.raises(StopIteration, match="6"):
        requests.send(reply)


def test_calls_that_miss_subscriptions_name_them_once(sp: Simpul, name, caplog: pytest.LogCaptureFixture) -> None:
    topic = sp.topic(name())
    mails = topic.subscribe("mails")
    topic.publish(1, id="j")
    for call in (topic.cancel, topic.find):
        with pytest.raises(MessageUnknown, match="'mails'"):
            call("j")
    for source in (topic, topic, mails):
        source.pause()
        assert source.purge() == int(source is mails)
    assert [text.partition(":")[0] for text in caplog.messages if "'mails'" in text] == ["pause()", "purge()"]
