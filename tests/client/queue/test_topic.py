"""Topics of the client: what is published at the same time, what one message can be, and how it is answered for."""

import asyncio
import contextlib
import pickle
import signal
import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from importlib import import_module
from typing import Any

import msgspec
import pytest
from simpul import AsyncSimpul, Peeked, Simpul
from simpul.errors import (
    FieldInvalid,
    MessageUnknown,
    OperationRefused,
    ScopeMissing,
    TopicFull,
    TopicInUse,
    TopicPaused,
)
from simpul.queue import publishing, topic_admin
from simpul.transport.call import Call, Reply

from tests.harness.support import DEADLINE_S, NodeProcess, wait_until

Name = Callable[[], str]


async def test_topics_are_listed_over_several_pages_in_the_order_that_is_asked_for(
    sp: Simpul, asp: AsyncSimpul, name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    prefix = f"{name()} ä&/"
    for number in range(3):
        for data in range(number):
            sp.topic(f"{prefix}{number}").publish(data)
    monkeypatch.setattr(topic_admin, "TOPIC_LIST_MAX", 1)
    found = sp.topics(prefix, sort="depth")
    assert [(one.name, one.ready, one.dead) for one in found] == [(f"{prefix}2", 2, 0), (f"{prefix}1", 1, 0)]
    assert [one.name for one in sp.topics(prefix, max=1)] == [f"{prefix}1"]
    assert [one.name for one in await asp.topics(prefix)] == [f"{prefix}1", f"{prefix}2"]


def test_publishes_during_an_in_flight_request_share_the_next_one(
    sp: Simpul, nodes: list[NodeProcess], hung: Callable[[], None], name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    topic = sp.topic(name())
    requests = []

    def counted(call: Call, ask: Callable[..., Reply] = sp._call, **options: Any) -> Reply:
        requests.append(call)
        return ask(call, **options)

    monkeypatch.setattr(sp, "_call", counted)
    hung()
    threads = [threading.Thread(target=topic.publish, args=(number,)) for number in range(20)]
    for number, thread in enumerate(threads, 1):
        thread.start()
        wait_until(lambda: len(requests) >= min(number, 2), "a request")  # noqa: B023 - it is called at once
    wait_until(lambda: len(sp._state.publishers[False][topic.name]._waiting) == 18, "the others to wait")
    for node in nodes:
        node.signal(signal.SIGCONT)
    for thread in threads:
        thread.join()
    assert len(requests) == 3
    assert sorted(message.data for message in topic.consume(max=20)) == list(range(20))


def test_a_thread_that_is_interrupted_while_it_publishes_fails_no_other(
    sp: Simpul, name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The main thread is interrupted whenever it would send, or else while it waits."""
    topic, ask, is_free = sp.topic(name()), sp._call, threading.Event()

    def held(call: Call, **options: Any) -> Reply:
        if threading.current_thread() is threading.main_thread():
            raise KeyboardInterrupt
        assert is_free.wait(DEADLINE_S)
        return ask(call, **options)

    with monkeypatch.context() as patch, ThreadPoolExecutor(8) as pool:
        patch.setattr(sp, "_call", held)
        with pytest.raises(KeyboardInterrupt):
            topic.publish("never sent")
        others = [pool.submit(topic.publish, number) for number in range(8)]
        publisher = sp._state.publishers[False][topic.name]
        wait_until(lambda: publisher._alone.locked() and publisher._sending.locked(), "requests in flight")

        def interrupt() -> None:
            wait_until(lambda: any(bytes(one.message.data) == b"8" for one in publisher._waiting.copy()), "it to wait")
            signal.pthread_kill(threading.main_thread().ident or 0, signal.SIGINT)

        threading.Thread(target=interrupt).start()
        with pytest.raises(KeyboardInterrupt):
            topic.publish(8)
        is_free.set()
        assert not any(other.result().duplicate for other in others)
    topic.publish(9)
    published = [message.data for message in topic.consume(max=20)]
    assert (sorted(published), published[-1]) == (list(range(10)), 9)


def test_a_signal_handler_publishes_while_the_publish_that_it_interrupted_waits(
    sp: Simpul, name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    topic, ask = sp.topic(name()), sp._call

    def interrupted(call: Call, **options: Any) -> Reply:
        if threading.current_thread() is threading.main_thread():
            signal.raise_signal(signal.SIGUSR1)
        return ask(call, **options)

    before = signal.signal(signal.SIGUSR1, lambda *_: topic.publish("from the handler"))
    try:
        with monkeypatch.context() as patch:
            patch.setattr(sp, "_call", interrupted)
            topic.publish("interrupted")
    finally:
        signal.signal(signal.SIGUSR1, before)
    assert [message.data for message in topic.consume(max=3)] == ["from the handler", "interrupted"]


async def test_a_program_that_publishes_to_ever_new_topics_does_not_keep_them(
    sp: Simpul, asp: AsyncSimpul, name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(publishing, "_PUBLISHERS_MAX", 2)
    topics = [name() for _ in range(5)]
    for topic in topics:
        sp.topic(topic).publish(1)
    await asyncio.gather(*(asp.topic(topic).publish(2) for topic in topics))
    assert len(sp._state.publishers[False]) <= 2
    assert len(asp._loop_state().publishers[False]) <= 2
    assert [len(sp.topic(topic).consume(2)) for topic in topics] == [2] * 5


def test_a_message_that_would_never_be_delivered_is_refused(sp: Simpul, name: Name) -> None:
    with pytest.raises(ValueError, match=r"^ttl: the message would be removed after 60 s, before its delay of 3600 s"):
        sp.topic(name()).publish("reminder", delay=3600, ttl=60)


async def test_one_bad_message_does_not_keep_out_those_that_were_published_with_it(
    asp: AsyncSimpul, name: Name
) -> None:
    topic = asp.topic(name())
    keys = ["a", "b", "new\nline", "c", "x" * 600, "d"]
    answers = await asyncio.gather(*(topic.publish(key, key=key) for key in keys), return_exceptions=True)
    assert [isinstance(answer, FieldInvalid) for answer in answers] == [False, False, True, False, True, False]
    assert [message.data for message in await topic.consume(max=10)] == ["a", "b", "c", "d"]


async def test_a_message_that_cannot_be_sent_does_not_keep_out_those_that_were_published_with_it(
    asp: AsyncSimpul, name: Name
) -> None:
    topic, bad = asp.topic(name()), "an undecodable file name: \udcff"
    odd: list[dict[str, Any]] = [
        {"id": bad},
        {"key": bad},
        {"headers": {"file": bad}},
        {"priority": object()},
        {"id": [1]},
    ]
    answers = await asyncio.gather(
        topic.publish("first"),
        *(topic.publish("odd", **one) for one in odd),
        topic.publish("last"),
        return_exceptions=True,
    )
    assert [type(answer) for answer in answers[1:-1]] == [UnicodeEncodeError] * 3 + [TypeError, FieldInvalid]
    assert [message.data for message in await topic.consume(max=10)] == ["first", "last"]


async def test_messages_of_one_id_that_are_published_at_once_are_stored_once(asp: AsyncSimpul, name: Name) -> None:
    topic = asp.topic(name())
    ids = ["a", "b", "a", "c", "a", "b", "d"]
    published = await asyncio.gather(*(topic.publish(number, id=one) for number, one in enumerate(ids)))
    assert [one.duplicate for one in published] == [False, False, True, False, True, True, False]
    assert [message.data for message in await topic.consume(max=10)] == [0, 1, 3, 6]
    assert [one.duplicate for one in await topic.publish_many([1, 2], ids=["new", "new"])] == [False, True]


async def test_a_full_topic_takes_as_many_as_it_has_room_for(asp: AsyncSimpul, name: Name) -> None:
    topic = asp.topic(name())
    await topic.configure(max_length=4)
    answers = await asyncio.gather(*(topic.publish(number) for number in range(11)), return_exceptions=True)
    assert [isinstance(answer, TopicFull) for answer in answers] == [False] * 4 + [True] * 7
    assert [message.data for message in await topic.consume(max=10)] == [0, 1, 2, 3]


async def test_concurrent_publishes_to_many_subscriptions_share_requests_of_the_size_they_may_have(
    asp: AsyncSimpul, nodes: list[NodeProcess], name: Name
) -> None:
    topic = asp.topic(name())
    for number in range(16):
        created = nodes[0].post("/queue/subscribe", {"topic": topic.name, "subscription": f"s{number}"})
        assert created.status == 200
    await asyncio.gather(*(topic.publish(number) for number in range(150)))
    asked = {"topic": topic.name, "subscription": "s7", "max": 150}
    found = nodes[0].post("/queue/consume", asked).json["messages"]
    assert [one["message"]["data"] for one in found] == list(range(150))


@dataclass
class Order:
    id: int
    note: str = ""


class Parcel(msgspec.Struct):
    weight: float


def test_data_is_a_value_of_the_type_of_the_topic(sp: Simpul, name: Name) -> None:
    values: list[Any] = [Order(7, "fragile"), Parcel(0.5)]
    with contextlib.suppress(ImportError):
        values.append(import_module("pydantic").create_model("Visit", page=(str, ...))(page="/"))
    for value in values:
        topic = sp.topic(name(), type=type(value))
        topic.publish(value)
        topic.publish({"is": "of another kind"})
        good, bad = topic.consume(max=2)
        assert good.data == value
        with pytest.raises(ValueError, match=r"id|weight|page"):
            _ = bad.data


def test_nacked_message_keeps_its_error_also_as_a_dead_letter(sp: Simpul, name: Name) -> None:
    topic, dead = sp.topic(name()), sp.topic(name())
    topic.configure(max_deliveries=2)
    topic.publish(1)
    topic.consume()[0].nack(error="the printer is on fire")
    assert [(one.attempts, one.error) for one in topic.peek()] == [(1, "the printer is on fire")]
    topic.consume()[0].nack(count_attempt=False)
    (again,) = topic.consume()
    assert again.attempt == 2
    again.nack()
    assert [(one.reason, one.error) for one in topic.peek("dead")] == [("max_deliveries", "the printer is on fire")]
    topic.configure(dead_letter_topic=dead.name)
    (letter,) = dead.consume(wait=20)
    assert letter.headers["dead-error"] == "the printer is on fire"
    letter.nack()
    (seen,) = dead.peek()
    assert (seen.attempts, seen.reason, seen.error) == (1, "max_deliveries", "the printer is on fire")
    assert seen.headers["dead-topic"] == topic.name


def test_one_message_is_found_and_says_why_it_waits(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    first, second = topic.publish(1, key="k").id, topic.publish(2, key="k").id
    (message,) = topic.consume()
    assert (topic.find(first).state, topic.find(first).message.consumer) == (
        "inflight",
        topic.peek("inflight")[0].consumer,
    )
    assert topic.find(second)[:2] == ("waiting", 1)
    message.ack()
    assert topic.find(second)[:2] == ("ready", 0)
    with pytest.raises(MessageUnknown):
        topic.find(first)


def test_message_is_acknowledged_atomically_with_the_results_of_its_work(sp: Simpul, name: Name) -> None:
    shop = f"{{{name()}}}"
    orders, mails = sp.topic(f"{shop}:orders"), sp.topic(f"{shop}:mails")
    orders.publish(7)
    (late,) = orders.consume()
    late.nack()
    with pytest.raises(OperationRefused), late.finish() as done:
        done.publish(mails.name, "paid twice")
    (message,) = orders.consume()
    with message.finish() as done:
        done.publish(mails.name, "paid")
        done.put(f"{shop}:state", "paid")
    assert [mail.data for mail in mails.consume(max=10)] == ["paid"]
    assert sp.get(f"{shop}:state", strong=True) == "paid"
    assert orders.consume() == []


def test_paused_topic_stops_publishes_and_deliveries_until_resumed(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    topic.publish(1)
    topic.pause(publish=False)
    topic.publish(2)
    assert topic.consume() == []
    topic.pause(consume=False)
    with pytest.raises(TopicPaused):
        topic.publish(3)
    topic.resume()
    assert [message.data for message in topic.consume(2)] == [1, 2]


async def test_a_publish_says_that_the_message_of_its_id_is_a_dead_letter(
    sp: Simpul, asp: AsyncSimpul, name: Name, caplog: pytest.LogCaptureFixture
) -> None:
    topic = sp.topic(name())
    topic.publish(1, id="cat.png")
    assert (topic.publish(2, id="cat.png").duplicate, topic.publish(2, id="cat.png").dead) == (True, False)
    topic.consume()[0].bury("no such cat")
    assert topic.publish(3, id="cat.png").dead
    assert f"Not published: {topic.name} has dead letters with the ids cat.png." in caplog.text
    topic.publish(1, id="dog.png")
    found = topic.publish_many([1, 2, 3], ids=["cat.png", "dog.png", "new.png"])
    assert [(one.duplicate, one.dead) for one in found] == [(True, True), (True, False), (False, False)]
    topic.purge()
    assert topic.redrive(ids=["cat.png"]) == 1
    own = asp.topic(topic.name)
    assert not (await own.publish(4, id="cat.png")).dead
    await (await own.consume())[0].bury()
    assert (await own.publish(4, id="cat.png")).dead
    assert (await own.publish_many([4], ids=["cat.png"]))[0].dead


def test_the_dead_letter_may_be_that_of_a_subscription(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    mails = topic.subscribe("mails")
    topic.publish(1, id="order-1")
    mails.consume()[0].bury()
    assert topic.publish(1, id="order-1").dead


async def test_dead_letters_of_one_reason_are_redriven(
    sp: Simpul, asp: AsyncSimpul, name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(topic_admin, "_PAGE", 2)
    topic = sp.topic(name(), max_deliveries=1)
    topic.publish_many(range(7))
    for message in topic.consume(7):
        message.nack() if message.data % 2 else message.bury("no such customer")
    assert topic.redrive(2, reason="max_deliveries") == 2
    assert topic.redrive(reason="none has it") == 0
    assert await asp.topic(topic.name).redrive(reason="max_deliveries") == 1
    assert sorted(message.data for message in topic.consume(7)) == [1, 3, 5]
    assert {one.reason for one in topic.peek("dead")} == {"no such customer"}


def test_dead_letters_of_one_reason_are_redriven_from_a_dead_letter_topic(
    sp: Simpul, name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(topic_admin, "_PAGE", 2)
    graveyard = sp.topic(name())
    topic = sp.topic(name(), max_deliveries=1, dead_letter_topic=graveyard.name)
    topic.publish_many(range(5))
    for message in topic.consume(5):
        message.nack() if message.data % 2 else message.bury("no such customer")
    wait_until(lambda: graveyard.status().ready == 5, "the dead letters to move")
    assert graveyard.redrive(reason="max_deliveries") == 2
    assert sorted(message.data for message in topic.consume(7)) == [1, 3]
    assert {one.reason for one in graveyard.peek()} == {"no such customer"}


async def test_several_messages_are_published_in_few_requests_and_their_order(
    sp: Simpul, asp: AsyncSimpul, name: Name
) -> None:
    topic = sp.topic(name())
    topic.subscribe("all")
    topic.subscribe("some")
    found = topic.publish_many(range(1200), ids=(f"n{number}" for number in range(1200)))
    assert [one.id for one in found] == [f"n{number}" for number in range(1200)]
    assert [one.data for one in sp.topic(topic.name, subscription="some").consume(1000)] == list(range(1000))
    with pytest.raises(FieldInvalid):
        topic.publish_many([1, 2], key="new\nline")
    assert [one.duplicate for one in await asp.topic(topic.name).publish_many([1, 2], ids=["n1", "new"])] == [
        True,
        False,
    ]
    assert topic.unsubscribe("all") == 1201
    with pytest.raises(TopicInUse):
        topic.unsubscribe("some")
    assert topic.unsubscribe("some", force=True) == 1201


def test_messages_with_long_names_and_headers_are_published_in_as_many_requests_as_they_need(
    sp: Simpul, name: Name
) -> None:
    topic, long = sp.topic(name()), "x" * 500
    topic.publish_many(range(1000), key=long, ids=[f"{long}{n}" for n in range(1000)], headers={"context": long * 7})
    assert [one.data for one in topic.peek("waiting", max=100)] == list(range(1, 101))
    assert topic.status().waiting == 999


async def test_a_topic_has_schedules(sp: Simpul, asp: AsyncSimpul, name: Name) -> None:
    topic = sp.topic(name())
    start = datetime(2126, 5, 1, tzinfo=UTC)
    nightly = topic.schedule(
        "nightly", {"report": "sales"}, cron="30 2 * * *", time_zone="Asia/Jakarta", starts_at=start
    )
    assert nightly[:2] == [start.replace(hour=19, minute=30), start.replace(day=2, hour=19, minute=30)]
    topic.schedule("pulse", "check", every=90, missed="skip", paused=True)
    assert [(one.name, one.next_at, one.cron, one.every, one.missed) for one in topic.schedules()] == [
        ("nightly", nightly[0], "30 2 * * *", None, "once"),
        ("pulse", None, None, 90.0, "skip"),
    ]
    (soon, *_) = topic.schedule("soon", "now", every=1, missed="all")
    (message,) = topic.consume(wait=DEADLINE_S)
    assert (message.scheduled_at, message.data) == (soon, "now")
    topic.unschedule("soon")
    topic.publish("by hand")
    assert [one.scheduled_at for one in topic.consume(100) if one.data == "by hand"] == [None]
    own = asp.topic(topic.name)
    assert [await own.unschedule("pulse"), await own.unschedule("pulse")] == [True, False]
    assert [one.data for one in await own.schedules()] == [{"report": "sales"}]
    with pytest.raises(ValueError, match=r"starts_at: .* has no time zone"):
        topic.schedule("nightly", 1, every=60, starts_at=datetime(2126, 5, 1))


def test_a_moment_may_be_given_in_seconds_since_1970(sp: Simpul, name: Name) -> None:
    topic, start = sp.topic(name()), datetime(2036, 5, 1, tzinfo=UTC)
    at = int(start.timestamp())
    times = topic.schedule("s", 1, cron="0 * * * *", starts_at=at - 1, ends_at=at + 3600.5)
    assert times == [start, start + timedelta(hours=1)]
    for wrong, advice in ((at * 1000, "milliseconds"), (float("nan"), "1970"), (True, "1970"), (start.date(), "1970")):
        with pytest.raises((TypeError, ValueError), match=f"ends_at: .*{advice}"):
            topic.schedule("s", 1, every=60, ends_at=wrong)


def test_a_program_may_name_its_schedule_after_the_end(sp: Simpul, name: Name) -> None:
    topic, end = sp.topic(name()), datetime.now(UTC) - timedelta(seconds=1)
    topic.schedule("campaign", 1, every=3600)
    assert topic.schedule("campaign", 1, every=3600, ends_at=end) == []
    assert topic.schedules() == []
    assert topic.schedule("campaign", 1, every=3600, ends_at=end) == []


def test_a_program_may_name_its_schedule_between_the_last_message_and_the_end(sp: Simpul, name: Name) -> None:
    topic, now = sp.topic(name()), datetime.now(UTC)
    last = now - timedelta(minutes=5)
    times: dict[str, Any] = {"cron": f"{last.minute} {last.hour} * * *", "ends_at": now + timedelta(hours=12)}
    assert topic.schedule("nightly", 1, **times) == []
    topic.schedule("nightly", 1, every=3600)
    assert topic.schedule("nightly", 1, **times) == []
    assert topic.schedules() == []
    with pytest.raises(FieldInvalid, match="starts_at"):
        topic.schedule("nightly", 1, cron="0 3 * * *", starts_at=now, ends_at=last)


def test_an_end_that_is_too_far_away_is_refused_and_removes_no_schedule(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    topic.schedule("nightly", 1, cron="0 3 * * *")
    with pytest.raises(FieldInvalid, match="ends_at"):
        topic.schedule("nightly", 1, cron="0 3 * * *", ends_at=datetime(9999, 12, 31, tzinfo=UTC))
    assert [one.name for one in topic.schedules()] == ["nightly"]


def test_a_schedule_whose_start_is_moved_beyond_its_last_time_is_removed(sp: Simpul, name: Name) -> None:
    topic, end = sp.topic(name()), datetime.now(UTC).replace(hour=12) + timedelta(days=9)
    assert topic.schedule("nightly", 1, cron="0 3 * * *", ends_at=end)
    assert topic.schedule("nightly", 1, cron="0 3 * * *", starts_at=end - timedelta(hours=1), ends_at=end) == []
    assert topic.schedules() == []


def test_a_program_that_may_only_publish_may_name_its_schedule_after_the_end(
    sp: Simpul, name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    topic, send = sp.topic(name()), sp._call
    topic.schedule("campaign", 1, every=3600)

    def send_without_the_right_to_read(call: Call, **more: Any) -> Reply:
        if call.method == "GET":
            raise ScopeMissing("The key lacks queue:read.", "")
        return send(call, **more)

    monkeypatch.setattr(sp, "_call", send_without_the_right_to_read)
    assert topic.schedule("campaign", 1, every=3600, ends_at=datetime.now(UTC) - timedelta(seconds=1)) == []
    assert not topic.unschedule("campaign")


@pytest.mark.slow
def test_the_last_message_is_published_late_although_the_program_names_its_schedule_again(
    sp: Simpul, name: Name
) -> None:
    topic = sp.topic(name())
    topic.pause()
    for lead_s in (1.5, 3, 6, 12, 24, 48):  # on a busy machine, the request may arrive after the last tick
        end = datetime.now(UTC) + timedelta(seconds=lead_s)
        if ticks := topic.schedule("pulse", "check", every=1, ends_at=end):
            break
    wait_until(lambda: datetime.now(UTC) > end, "the schedule to end")
    assert topic.schedule("pulse", "check", every=1, ends_at=end) == []
    topic.resume()
    (message,) = topic.consume(wait=DEADLINE_S)
    assert message.scheduled_at == ticks[-1]
    wait_until(lambda: not topic.schedules(), "the cluster to remove the schedule")


async def test_several_values_are_read_at_once(sp: Simpul, asp: AsyncSimpul, name: Name) -> None:
    keys = [f"{name()}:{number}" for number in range(150)]
    for number, key in enumerate(keys[:120]):
        sp.put(key, number)
    assert sp.get_many(keys, strong=True) == {key: number for number, key in enumerate(keys[:120])}
    assert await asp.get_many(keys[118:], type=int) == {keys[118]: 118, keys[119]: 119}


async def test_messages_that_arrive_as_their_consumer_is_interrupted_are_requeued(
    sp: Simpul, asp: AsyncSimpul, name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The node has responded, so it will not requeue the messages."""
    topic, call, async_call, interrupted = sp.topic(name()), sp._call, asp._call, list[str]()

    def interrupt(request: Call, **options: Any) -> Reply:
        reply = call(request, **options)
        if request.path == "/queue/consume" and not interrupted:
            interrupted.append("blocking")
            raise KeyboardInterrupt
        return reply

    async def cancel(request: Call, **options: Any) -> Reply:
        reply = await async_call(request, **options)
        if request.path == "/queue/consume" and len(interrupted) == 1:
            interrupted.append("async")
            raise asyncio.CancelledError
        return reply

    monkeypatch.setattr(sp, "_call", interrupt)
    monkeypatch.setattr(asp, "_call", cancel)
    topic.publish_many([1, 2])
    with pytest.raises(KeyboardInterrupt):
        topic.consume(2, wait=5)
    with pytest.raises(asyncio.CancelledError):
        await asp.topic(topic.name).consume(2, wait=5)
    assert [(message.data, message.attempt) for message in topic.consume(2)] == [(1, 1), (2, 1)]


def test_a_peeked_message_unpacks_into_nine_items_whatever_it_has_besides() -> None:
    one = Peeked("m", 1, 0, None, None, None)._replace(key="k")._replace(attempts=2)
    assert (len(one), one.key, one.attempts, pickle.loads(pickle.dumps(one)).key) == (9, "k", 2, "k")  # noqa: S301
