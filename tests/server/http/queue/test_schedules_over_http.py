"""Schedules over HTTP: they are created, listed and removed, and publish on time."""

import time
from typing import Any

import pytest
import redis

from simpul_server.keys import Keys
from tests.harness.support import NewName, NodeProcess, wait_until


def schedules(node: NodeProcess, topic: str, **more: Any) -> Any:
    query = "&".join(f"{name}={value}" for name, value in {"topic": topic, **more}.items())
    return node.get(f"/schedules?{query}").json


def test_tick_carries_the_scheduled_message_and_its_planned_time(node: NodeProcess, topic: str) -> None:
    said = node.ok(
        "/queue/schedule",
        topic=topic,
        name="ä job",
        every_ms=1_000,
        missed="all",
        data={"x": [1]},
        priority=3,
        key="k",
        headers={"trace": "1"},
    )
    first, second, *_ = said["next_ms"]
    assert second - first == 1_000
    taken = node.ok("/queue/consume", topic=topic, wait_ms=50_000)
    assert taken["id"] == f"ä job@{first}"
    assert taken["message"] == {
        **taken["message"],
        "data": {"x": [1]},
        "priority": 3,
        "key": "k",
        "headers": {"trace": "1", "schedule": "ä job", "scheduled-ms": str(first)},
    }
    assert taken["message"]["ts"] * 1000 >= first


def test_schedules_are_listed_as_they_were_defined(node: NodeProcess, topic: str) -> None:
    for one in ("b", "a"):
        node.ok("/queue/schedule", topic=topic, name=one, cron="0  3 * * mon", time_zone="Asia/Jakarta", data=1)
    node.ok("/queue/schedule", topic=topic, name="b", cron="0 3 * * 1", data=2, missed="skip", paused=True)
    page = schedules(node, topic, limit=1)
    (a,) = page["schedules"]
    assert {**a, "next_ms": 0} == {
        "name": "a",
        "next_ms": 0,
        "missed": "once",
        "data": 1,
        "cron": "0 3 * * MON",
        "time_zone": "Asia/Jakarta",
    }
    assert time.gmtime(a["next_ms"] / 1000)[3:6] == (20, 0, 0), "Jakarta is seven hours ahead"
    assert page["next"] == "a"
    (b,) = schedules(node, topic, after="a")["schedules"]
    assert (b["next_ms"], b["missed"], b["data"]) == (None, "skip", 2)


def test_removed_schedule_is_gone(node: NodeProcess, topic: str) -> None:
    node.ok("/queue/schedule", topic=topic, name="s", every_ms=3_600_000, data=1)
    assert node.ok("/queue/unschedule", topic=topic, name="s", request_id=f"{topic}1") == {"unscheduled": True}
    assert node.ok("/queue/unschedule", topic=topic, name="s", request_id=f"{topic}1") == {"unscheduled": True}
    assert node.ok("/queue/unschedule", topic=topic, name="s") == {"unscheduled": False}
    assert schedules(node, topic) == {"topic": topic, "schedules": [], "next": None}


def test_redefining_a_schedule_keeps_its_tick_times(node: NodeProcess, name: NewName) -> None:
    body = {"topic": name(), "name": "s", "every_ms": 86_400_000, "data": 1}
    first = node.ok("/queue/schedule", **body, request_id=f"{body['topic']}1")
    assert node.ok("/queue/schedule", **body, request_id=f"{body['topic']}1") == first
    assert node.ok("/queue/schedule", **{**body, "data": 2})["next_ms"] == first["next_ms"]


def test_an_interval_that_starts_later_counts_from_there(node: NodeProcess, name: NewName) -> None:
    start = (int(time.time()) + 3_600) * 1000 + 7
    said = node.ok(
        "/queue/schedule",
        topic=name(),
        name="s",
        every_ms=60_000,
        starts_at_ms=start,
        ends_at_ms=start + 130_000,
        data=1,
    )
    assert said["next_ms"] == [start, start + 60_000, start + 120_000]


@pytest.mark.parametrize(
    ("wrong", "field"),
    [
        ({"cron": "61 * * * *"}, "cron"),
        ({"cron": "* * * *"}, "cron"),
        ({"cron": ""}, "cron"),
        ({"cron": "0 0 30 2 *"}, "cron"),
        ({"cron": "0 0 * * *", "every_ms": 5_000}, "every_ms"),
        ({}, "cron"),
        ({"cron": "0 0 * * *", "time_zone": "Mars/Olympus"}, "time_zone"),
        ({"every_ms": 5_000, "starts_at_ms": 10, "ends_at_ms": 9}, "ends_at_ms"),
        ({"every_ms": 5_000, "ends_at_ms": 9}, "ends_at_ms"),
        ({"every_ms": 5_000, "missed": "never"}, "missed"),
        ({"every_ms": 5_000, "name": "n" * 257}, "name"),
        ({"every_ms": 5_000, "name": "a\n"}, "name"),
        ({"every_ms": 5_000, "headers": {f"h{number}": "" for number in range(31)}}, "headers"),
    ],
)
def test_invalid_schedule_is_refused_with_the_field_named(
    node: NodeProcess, topic: str, wrong: dict[str, Any], field: str
) -> None:
    answer = node.post("/queue/schedule", {"topic": topic, "name": "s", "data": 1, **wrong})
    assert (answer.status, answer.json["field"]) == (422, field)
    assert schedules(node, topic)["schedules"] == []


def test_a_large_payload_is_not_scheduled(node: NodeProcess, name: NewName) -> None:
    body = {"topic": name(), "name": "s", "every_ms": 5_000, "data": "x" * 16_385}
    answer = node.post("/queue/schedule", body)
    assert (answer.status, answer.json["field"]) == (413, "data")


@pytest.mark.slow
def test_schedules_that_a_node_cannot_use_wait_and_the_others_publish(node: NodeProcess, name: NewName) -> None:
    """As those that a node with other time zones accepted, or a newer release."""
    topic, unusable = name(), [f"unusable{number}" for number in range(17)]
    partition = Keys("simpul").partition_of(topic.encode())
    for one in unusable:
        node.ok(
            "/queue/schedule",
            topic=topic,
            name=one,
            cron="* * * * *",
            time_zone="Asia/Jakarta",
            data=1,
            paused=True,
        )
    with redis.Redis.from_url(node.env["REDIS_URL"]) as store:
        kept = store.hget(partition.schedules, f"{topic}\0{unusable[0]}")
        for one in unusable:
            member = f"{topic}\0{one}"
            store.hset(partition.schedules, member, kept.replace(b"Asia/Jakarta", b"Host/Only"))
            store.zadd(partition.timetable, {member: 1})
    node.ok("/queue/schedule", topic=topic, name="usable", every_ms=1_000, data="tick")
    for _ in range(2):
        assert node.ok("/queue/consume", topic=topic, wait_ms=50_000)["message"]["data"] == "tick"
    assert node.log.read_text().count("cannot compute its ticks") == 1
    for one in (*unusable, "usable"):
        node.ok("/queue/unschedule", topic=topic, name=one)


def test_a_topic_with_little_room_gets_one_missed_tick_after_the_other(node: NodeProcess, topic: str) -> None:
    node.ok("/queue/settings", topic=topic, max_length=5)
    node.ok("/queue/pause", topic=topic, publish=True)
    said = node.ok("/queue/schedule", topic=topic, name="s", every_ms=1_000, data=1, missed="all")
    first = said["next_ms"][0] - 100_000
    with redis.Redis.from_url(node.env["REDIS_URL"]) as store:
        store.zadd(Keys("simpul").partition_of(topic.encode()).timetable, {f"{topic}\0s": first})
    node.ok("/queue/pause", topic=topic, publish=False)
    for start in (first, first + 5_000):
        wait_until(lambda: node.get(f"/queue/{topic}").json["ready"] == 5, "five ticks to be published")
        taken = node.ok("/queue/consume", topic=topic, max=5)["messages"]
        assert [one["id"] for one in taken] == [f"s@{at}" for at in range(start, start + 5_000, 1_000)]
        for one in taken:
            node.ok("/queue/ack", topic=topic, receipt=one["receipt"])
    node.ok("/queue/unschedule", topic=topic, name="s")


@pytest.mark.parametrize(
    ("cron", "same_as", "has_warning"),
    [
        ("*/90 * * * *", "0 * * * *", True),
        ("5/61 * * * *", "5 * * * *", True),
        ("0-59/120 * * * *", "0 * * * *", True),
        ("0 */36 * * *", "0 0 * * *", True),
        ("0 0 */45 * *", "0 0 1 * *", True),
        ("0 0 1 */18 *", "0 0 1 1 *", True),
        ("0 0 * * */14", "0 0 * * 0", True),
        ("*/60 * * * *", "0 * * * *", False),
        ("0 */24 * */12 */7", "0 0 * 1 0", False),
        ("0 0 */100,1-7 * MON", "0 0 * * 1#1", False),
    ],
)
def test_cron_step_larger_than_its_field_keeps_its_ticks_and_warns(
    node: NodeProcess, topic: str, cron: str, same_as: str, has_warning: bool
) -> None:
    fields = {"topic": topic, "name": "s", "data": 1, "starts_at_ms": 4_000_000_000_000}
    response, plain = (node.ok("/queue/schedule", cron=text, **fields) for text in (cron, same_as))
    node.ok("/queue/unschedule", topic=topic, name="s")
    assert ("every_ms" in response.pop("warning", "")) == has_warning
    assert response == plain


def test_warnings_about_cron_and_query_share_one_field(node: NodeProcess, topic: str) -> None:
    response = node.ok("/queue/schedule?priority=1", topic=topic, name="s", data=1, cron="*/90 * * * *", paused=True)
    node.ok("/queue/unschedule", topic=topic, name="s")
    assert "every_ms" in response["warning"]
    assert "priority" in response["warning"]
