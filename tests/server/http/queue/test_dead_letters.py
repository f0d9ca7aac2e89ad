"""Dead letters that move between topics: counted by payload, each is always somewhere, and comes back when redriven."""

from typing import Any
from uuid import uuid4

import pytest

from simpul_server.limits import COPIED_AT_ONCE_MAX
from tests.harness.support import NewName, NodeProcess, wait_until


def take(node: NodeProcess, topic: str, **more: Any) -> list[Any]:
    return list(node.ok("/queue/consume", topic=topic, max=100, **more)["messages"])


def data(messages: list[Any]) -> list[Any]:
    return sorted(one["message"]["data"] for one in messages)


def bury(node: NodeProcess, topic: str, message_id: str, content: Any, **more: Any) -> None:
    """Publish a message and dead-letter it."""
    node.ok("/queue/publish", topic=topic, id=message_id, data=content)
    (taken,) = take(node, topic, **more)
    node.ok("/queue/bury", topic=topic, receipt=taken["receipt"], reason="bad", **more)


def wait_for(node: NodeProcess, topic: str, count: int, state: str = "ready") -> None:
    wait_until(lambda: node.get(f"/queue/{topic}").json[state] == count, f"{count} messages of {topic} to be {state}")


def test_messages_of_one_id_meet_in_a_dead_letter_topic_and_go_back_to_where_they_died(
    node: NodeProcess, name: NewName
) -> None:
    first, second, graveyard = name(), name(), name()
    node.ok("/queue/publish", topic=graveyard, id="m", data="its own")
    for topic in (first, second):
        node.ok("/queue/settings", topic=topic, dead_letter_topic=graveyard)
        bury(node, topic, "m", f"of {topic}")
    wait_for(node, graveyard, 3)
    shown = node.ok("/queue/peek", topic=graveyard)["messages"]
    assert data(shown) == sorted(["its own", f"of {first}", f"of {second}"])
    seen_headers = [one["message"].get("headers", {}) for one in shown]
    assert {(one.get("dead-topic"), one.get("dead-id")) for one in seen_headers} == {
        (first, "m"),
        (second, "m"),
        (None, None),
    }
    assert node.ok("/queue/redrive", topic=graveyard) == {"redriven": 2, "left": 0}
    for topic in (first, second):
        (back,) = take(node, topic)
        assert (back["id"], back["attempt"], back["message"]["data"]) == ("m", 1, f"of {topic}")
        assert "headers" not in back["message"]
    assert data(take(node, graveyard)) == ["its own"]


def test_a_dead_letter_of_a_subscription_goes_back_to_that_one(node: NodeProcess, name: NewName) -> None:
    topic, graveyard = name(), name()
    for own in ("a", "b", "c"):
        node.ok("/queue/subscribe", topic=topic, subscription=own)
    node.ok("/queue/publish", topic=topic, id="m", data="x")
    for own in ("a", "b"):
        node.ok("/queue/settings", topic=topic, subscription=own, dead_letter_topic=graveyard)
        (taken,) = take(node, topic, subscription=own)
        node.ok("/queue/bury", topic=topic, subscription=own, receipt=taken["receipt"])
    wait_for(node, graveyard, 2)
    assert node.ok("/queue/redrive", topic=graveyard) == {"redriven": 2, "left": 0}
    counts = node.get(f"/queue/{topic}").json["subscriptions"]
    assert {own: one["ready"] for own, one in counts.items()} == {"a": 1, "b": 1, "c": 1}
    assert data([one for own in ("a", "b", "c") for one in take(node, topic, subscription=own)]) == ["x", "x", "x"]


@pytest.mark.parametrize("there", ["acknowledged", "published again"])
def test_a_redrive_reaches_a_topic_that_has_seen_the_id(node: NodeProcess, name: NewName, there: str) -> None:
    topic, other = name(), name()
    node.ok("/queue/settings", topic=other, dedup_ms=60_000)
    node.ok("/queue/publish", topic=other, id="m", data="before")
    if there == "acknowledged":
        node.ok("/queue/ack", topic=other, receipt=take(node, other)[0]["receipt"])
    bury(node, topic, "m", "dead")
    assert node.ok("/queue/redrive", topic=topic, to=other) == {"redriven": 1, "left": 0}
    assert data(take(node, other)) == (["dead"] if there == "acknowledged" else ["before", "dead"])


def test_a_redrive_that_is_refused_changes_nothing_and_a_repeated_one_acts_once(
    node: NodeProcess, name: NewName
) -> None:
    topic, graveyard = name(), name()
    node.ok("/queue/settings", topic=topic, dead_letter_topic=graveyard)
    for number in range(3):
        bury(node, topic, f"m{number}", number)
        wait_for(node, graveyard, number + 1)
    node.ok("/queue/pause", topic=topic, publish=True)
    refused = node.post("/queue/redrive", {"topic": graveyard})
    assert (refused.status, refused.json["code"], refused.json["retry"]) == (409, "topic_paused", "later")
    assert [one["message"]["data"] for one in node.ok("/queue/peek", topic=graveyard)["messages"]] == [0, 1, 2]
    node.ok("/queue/pause", topic=topic, publish=False)
    for _ in range(2):
        redriven = node.ok("/queue/redrive", topic=graveyard, max=2, request_id=graveyard)
        assert redriven["redriven"] == 2
    assert (data(take(node, topic)), data(take(node, graveyard))) == ([0, 1], [2])


def test_a_dead_letter_that_is_named_twice_is_redriven_once(node: NodeProcess, name: NewName) -> None:
    topic, to = name(), name()
    bury(node, topic, "a", 1)
    assert node.ok("/queue/redrive", topic=topic, to=to, ids=["a", "a"])["redriven"] == 1
    wait_for(node, to, 1)


def test_dead_letters_can_be_redriven_in_place(node: NodeProcess, name: NewName) -> None:
    topic, graveyard = name(), name()
    node.ok("/queue/settings", topic=topic, dead_letter_topic=graveyard)
    bury(node, topic, "m", "x")
    wait_for(node, graveyard, 1)
    (taken,) = take(node, graveyard)
    node.ok("/queue/bury", topic=graveyard, receipt=taken["receipt"])
    assert node.ok("/queue/redrive", topic=graveyard, to=graveyard) == {"redriven": 1, "left": 0}
    assert [(one["id"], one["attempt"]) for one in take(node, graveyard)] == [(taken["id"], 1)]


def test_a_message_published_with_the_headers_of_a_dead_letter_is_one_of_its_own(
    node: NodeProcess, name: NewName
) -> None:
    """Those who take a dead letter and publish it elsewhere copy all of its headers."""
    first, second, graveyard = name(), name(), name()
    for topic in (first, second):
        node.ok("/queue/settings", topic=topic, dead_letter_topic=graveyard)
    node.ok("/queue/publish", topic=first, data="x", headers={"trace": "a1", "dead-line": "noon"})
    (taken,) = take(node, first)
    node.ok("/queue/bury", topic=first, receipt=taken["receipt"])
    wait_for(node, graveyard, 1)
    (letter,) = take(node, graveyard)
    assert letter["message"]["headers"]["dead-topic"] == first
    node.ok("/queue/publish", topic=second, data="x", headers=letter["message"]["headers"])
    (again,) = take(node, second)
    assert again["message"]["headers"] == {"trace": "a1", "dead-line": "noon"}
    node.ok("/queue/bury", topic=second, receipt=again["receipt"])
    wait_for(node, graveyard, 1)
    assert node.ok("/queue/redrive", topic=graveyard, max=1)["redriven"] == 1
    assert data(take(node, second)) == ["x"]


def let_die(node: NodeProcess, topic: str, graveyard: str, count: int) -> None:
    """Messages with numbers, in their order: of those that die at once, the lowest id moves first."""
    node.ok("/queue/settings", topic=topic, max_deliveries=1, dead_letter_topic=graveyard)
    numbered = [{"id": f"{number:02}", "data": number} for number in range(count)]
    node.ok("/queue/publish", topic=topic, messages=numbered)
    node.ok("/queue/consume", topic=topic, max=count, visibility_ms=100)


def test_redrive_skips_dead_letters_whose_topic_refuses_them(node: NodeProcess, name: NewName) -> None:
    paused, other, graveyard = name(), name(), name()
    let_die(node, paused, graveyard, COPIED_AT_ONCE_MAX + 1)
    wait_for(node, graveyard, COPIED_AT_ONCE_MAX + 1)
    let_die(node, other, graveyard, 2)
    wait_for(node, graveyard, COPIED_AT_ONCE_MAX + 3)
    node.ok("/queue/pause", topic=paused, publish=True)
    response = node.ok("/queue/redrive", topic=graveyard)
    assert (response["redriven"], response["left"]) == (2, COPIED_AT_ONCE_MAX + 1)
    assert response["refused"] == response["left"]
    assert data(take(node, other)) == [0, 1]
    letters = [one["message"]["data"] for one in take(node, graveyard)]
    assert letters == list(range(COPIED_AT_ONCE_MAX + 1)), "the others were redriven in their order"


@pytest.mark.parametrize(("overflow", "kept"), [("reject", range(5)), ("drop_oldest", range(65, 70))])
def test_a_dead_letter_topic_with_little_room_is_filled(
    node: NodeProcess, name: NewName, overflow: str, kept: range
) -> None:
    topic, graveyard = name(), name()
    node.ok("/queue/settings", topic=graveyard, max_length=5, overflow=overflow)
    let_die(node, topic, graveyard, 70)

    def letters() -> list[int]:
        return [one["message"]["data"] for one in node.ok("/queue/peek", topic=graveyard)["messages"]]

    wait_until(lambda: letters() == list(kept), f"{list(kept)} to be there")


def test_a_redrive_of_named_letters_says_that_others_are_left(node: NodeProcess, name: NewName) -> None:
    topic, graveyard, count = name(), name(), COPIED_AT_ONCE_MAX + 2
    let_die(node, topic, graveyard, count)
    wait_for(node, graveyard, count)
    assert node.ok("/queue/redrive", topic=graveyard, ids=[]) == {"redriven": 0, "left": count}
    ids = [one["id"] for one in node.ok("/queue/peek", topic=graveyard, max=100)["messages"]]
    assert node.ok("/queue/redrive", topic=graveyard, ids=ids[1:], max=1) == {"redriven": count - 1, "left": 1}


def fail(node: NodeProcess, topic: str, errors: list[str]) -> None:
    node.ok("/queue/settings", topic=topic, max_deliveries=1)
    node.ok("/queue/publish", topic=topic, messages=[{"id": f"m{at:02}", "data": at} for at in range(len(errors))])
    for one, error in zip(take(node, topic), errors, strict=True):
        node.ok("/queue/nack", topic=topic, receipt=one["receipt"], error=error)


def test_errors_that_differ_in_numbers_and_ids_are_one_group_and_an_http_status_sets_them_apart(
    node: NodeProcess, topic: str
) -> None:
    slow = [
        f"Timeout: order {at} of {uuid4()} took {at}.5 s, {'a long story ' * 40}" for at in (7, 404, 500, 123456, 8, 9)
    ]
    http = [f"HTTPError: {status} for /orders/{at}" for at, status in enumerate((404, 500, 404))]
    fail(node, topic, [*slow, *http, "KeyError: 'kunde ä'"])
    found = node.ok("/queue/dead-groups", topic=topic)
    shown = [(one["count"], one["error"]) for one in found["groups"]]
    assert shown == [(6, slow[-1]), (2, http[2]), (1, http[1]), (1, "KeyError: 'kunde ä'")]
    assert found["groups"][0]["ids"] == ["m05", "m04", "m03", "m02", "m01"]
    assert (found["total"], found["examined"], found["others"]) == (10, 10, 0)


@pytest.mark.parametrize(
    "errors",
    [
        [
            f"./scripts/send-invoice.js ended with exit code 1: {'Error: the mail was refused: ' * 2}{end}"
            for end in "xy"
        ],
        [f"{'a long story ' * 150}{end}" for end in "xy"],
        [f"sh ended with exit code {code}" for code in (1, 137)],
    ],
)
def test_errors_that_differ_only_at_their_end_are_separate_groups(
    node: NodeProcess, topic: str, errors: list[str]
) -> None:
    fail(node, topic, errors)
    assert [group["error"] for group in node.ok("/queue/dead-groups", topic=topic)["groups"]] == errors


@pytest.mark.parametrize("story", ["a long story ", "eine längere Erzählung ", "mail to ann@example.com failed, "])
def test_errors_that_were_cut_at_their_limit_are_one_group(node: NodeProcess, topic: str, story: str) -> None:
    errors = [f"Timeout: order {10**digits}: {story * 200}"[:2000] for digits in range(12)]
    fail(node, topic, [*errors, f"Timeout: order 1: {story * 40} but another end {story * 200}"[:2000]])
    assert [group["count"] for group in node.ok("/queue/dead-groups", topic=topic)["groups"]] == [12, 1]


def test_reasons_that_were_cut_at_their_limit_are_one_group(node: NodeProcess, topic: str) -> None:
    node.ok("/queue/publish", topic=topic, messages=[{"data": 1}] * 12)
    for digits, delivery in enumerate(take(node, topic)):
        reason = f"order {10**digits}: {'eine längere Erzählung ' * 40}".encode()[:512].decode(errors="ignore")
        node.ok("/queue/bury", topic=topic, receipt=delivery["receipt"], reason=reason)
    assert [group["count"] for group in node.ok("/queue/dead-groups", topic=topic)["groups"]] == [12]


def test_errors_that_differ_in_email_addresses_are_one_group(node: NodeProcess, topic: str) -> None:
    addresses = ("ann@example.com", "b.o+b7@mail.example.org", "zoë@bücher.example", "o'neil@a.test", "status@a.test")
    unknown = [f"Refused: {{{address!r}: (550, '<{address}> is unknown')}}" for address in addresses]
    full = "Refused: {'ann@example.com': (552, 'mailbox full')}"
    servers = [f"cannot reach amqp://app@{host}.example" for host in ("billing", "stock")]
    fail(node, topic, [*unknown, full, *servers])
    assert [group["count"] for group in node.ok("/queue/dead-groups", topic=topic)["groups"]] == [5, 1, 1, 1]


@pytest.mark.parametrize(("path", "counted"), [("/queue/redrive", "redriven"), ("/queue/purge", "purged")])
def test_one_group_is_redriven_or_removed_across_pages_and_only_once(
    node: NodeProcess, topic: str, path: str, counted: str
) -> None:
    node.ok("/queue/settings", topic=topic, max_deliveries=1)
    node.ok("/queue/publish", topic=topic, messages=[{"data": "lapses"}] * 900)
    node.ok("/queue/consume", topic=topic, max=900, visibility_ms=50)
    wait_for(node, topic, 900, "dead")
    fail(node, topic, ["KeyError: 'a'", "KeyError: 'b'", "KeyError: 'a'"])
    lapsed, first, other = node.ok("/queue/dead-groups", topic=topic)["groups"]
    assert (lapsed["count"], first["count"], other["count"]) == (900, 2, 1)
    for request_id, count in (("first", 2), ("first", 2), ("second", 0)):
        assert node.ok(path, topic=topic, group=first["group"], request_id=topic + request_id)[counted] == count
    assert node.ok("/queue/dead-groups", topic=topic)["groups"] == [lapsed, other]
    assert node.post(path, {"topic": topic, "group": first["group"], "ids": ["m01"]}).status == 422
