"""Moves of dead letters between topics: their headers, and where they are after a failed move."""

from collections.abc import Callable
from typing import Any

import pytest

from simpul_server.api.caller import Caller
from simpul_server.api.scope import Access, Scope
from simpul_server.error_registry import OutcomeUnknown, StoreLoading
from simpul_server.queue.dead_letters import dead_letter_moves, redrive_moves
from tests.harness.in_process.direct_node import DirectNode
from tests.harness.support import eventually

GRAVE = "graveyard"


class MayPublishToOne(Caller):
    access = Access("key", [Scope("queue:publish", "one")])


async def bury(node: DirectNode, *ids: str, topic: str = "t", error: str = "", **more: Any) -> None:
    """Publish messages and bury them."""
    await node.ask("/queue/publish", topic=topic, messages=[{"id": one, "data": one, **more} for one in ids])
    taken = await node.ask("/queue/consume", topic=topic, max=100, consumer="c")
    if error:
        for one in taken["messages"]:
            await node.ask("/queue/nack", topic=topic, receipt=one["receipt"], error=error)
        taken = await node.ask("/queue/consume", topic=topic, max=100, consumer="c")
    for one in taken["messages"]:
        await node.ask("/queue/bury", topic=topic, receipt=one["receipt"], reason="bad")


async def send(node: DirectNode, topic: str = "t", subscription: str | None = None, *, to: str = GRAVE) -> None:
    """Move dead letters as the partition's background task does."""
    await node.queues.moves.send_dead(node.queues.topics.get(topic, subscription), to)


async def found(node: DirectNode, topic: str, state: str = "ready") -> list[Any]:
    return [one["message"]["data"] for one in (await node.ask("/queue/peek", topic=topic, state=state))["messages"]]


async def headers(node: DirectNode, topic: str = GRAVE) -> Any:
    (letter,) = (await node.ask("/queue/peek", topic=topic))["messages"]
    return letter["message"].get("headers")


async def outlast_claim(node: DirectNode, claim_ms: int) -> None:
    """Wait by the clock of Redis. A peek shows claimed letters like all others."""
    ends_ms = (await node.ask("/queue/peek", topic="t"))["now_ms"] + claim_ms

    async def has_ended() -> bool:
        return bool((await node.ask("/queue/peek", topic="t"))["now_ms"] > ends_ms)

    await eventually(has_ended, "the claim to end")


def fails(error: type[StoreLoading] | type[OutcomeUnknown]) -> Callable[[], None]:
    def fail() -> None:
        raise error(reason="the connection was lost")

    return fail


# -- to the dead-letter topic


async def test_a_letter_says_where_and_why_it_died(direct_node: DirectNode) -> None:
    await bury(direct_node, "m", error="no paper", headers={"trace": "a1"})
    await send(direct_node)
    assert await headers(direct_node) == {
        "trace": "a1",
        "dead-topic": "t",
        "dead-id": "m",
        "dead-reason": "bad",
        "dead-attempts": "2",
        "dead-consumer": "c",
        "dead-error": "no paper",
    }
    assert await found(direct_node, "t", "dead") == []


async def test_a_letter_that_dies_again_remembers_where_it_died_first(direct_node: DirectNode) -> None:
    await bury(direct_node, "m")
    await send(direct_node)
    first_headers = await headers(direct_node)
    assert "dead-error" not in first_headers
    taken = await direct_node.ask("/queue/consume", topic=GRAVE)
    await direct_node.ask("/queue/bury", topic=GRAVE, receipt=taken["receipt"])
    await send(direct_node, GRAVE, to="second")
    assert await headers(direct_node, "second") == first_headers


async def test_a_letter_of_a_subscription_names_it_and_goes_back_to_it(direct_node: DirectNode) -> None:
    for own in ("a", "b"):
        await direct_node.ask("/queue/subscribe", topic="t", subscription=own)
    await direct_node.ask("/queue/publish", topic="t", id="m", data="m")
    taken = await direct_node.ask("/queue/consume", topic="t", subscription="a")
    await direct_node.ask("/queue/bury", topic="t", subscription="a", receipt=taken["receipt"])
    await send(direct_node, "t", "a")
    assert (await headers(direct_node))["dead-subscription"] == "a"
    assert await direct_node.ask("/queue/redrive", topic=GRAVE) == {"redriven": 1, "left": 0}
    counts = (await direct_node.ask("/queue/{topic}", topic="t"))["subscriptions"]
    assert [counts[own]["ready"] for own in ("a", "b")] == [1, 1]


async def test_a_move_within_one_server_needs_no_free_memory(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    await bury(direct_node, "m")
    monkeypatch.setattr(direct_node.link.memory, "take", lambda _: pytest.fail("a nearly full Redis would refuse this"))
    await send(direct_node)
    assert await found(direct_node, GRAVE) == ["m"]


async def test_letters_that_a_topic_refuses_stay_and_can_be_moved_at_once(direct_node: DirectNode) -> None:
    await bury(direct_node, "a", "b")
    await direct_node.ask("/queue/pause", topic=GRAVE, publish=True)
    with pytest.raises(Exception, match="topic_paused"):
        await send(direct_node)
    assert await found(direct_node, "t", "dead") == ["a", "b"]
    await direct_node.ask("/queue/pause", topic=GRAVE, publish=False)
    await send(direct_node)
    assert await found(direct_node, GRAVE) == ["a", "b"]


async def test_a_topic_with_little_room_takes_the_first_letters(direct_node: DirectNode) -> None:
    await bury(direct_node, *"abcde")
    await direct_node.ask("/queue/settings", topic=GRAVE, max_length=3)
    with pytest.raises(Exception, match="topic_full"):
        await send(direct_node)
    assert (await found(direct_node, GRAVE), await found(direct_node, "t", "dead")) == (["a", "b", "c"], ["d", "e"])


@pytest.mark.parametrize("script", ["queue.move_in", "queue.end_claim"])
async def test_a_move_whose_outcome_is_unknown_keeps_its_letters_until_it_cannot_take_effect(
    direct_node: DirectNode, script: str
) -> None:
    await bury(direct_node, "a")
    direct_node.scripts.after[script] = fails(OutcomeUnknown)
    with pytest.raises(OutcomeUnknown):
        await send(direct_node)
    assert await direct_node.ask("/queue/redrive", topic="t") == {"redriven": 0, "left": int(script == "queue.move_in")}
    assert await found(direct_node, GRAVE) == ["a"]


@pytest.mark.parametrize("to", [{}, {"to": "elsewhere"}])
@pytest.mark.slow
async def test_no_redrive_takes_a_letter_whose_move_to_the_dead_letter_topic_was_interrupted(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch, to: dict[str, str]
) -> None:
    monkeypatch.setattr(dead_letter_moves, "CLAIM_MS", 2_000)
    await direct_node.ask("/queue/settings", topic="t", dead_letter_topic=GRAVE)
    await bury(direct_node, "a")
    direct_node.scripts.after["queue.move_in"] = fails(OutcomeUnknown)
    with pytest.raises(OutcomeUnknown):
        await send(direct_node)
    del direct_node.scripts.after["queue.move_in"]
    await outlast_claim(direct_node, 2_000)
    response = await direct_node.ask("/queue/redrive", topic="t", **to)
    assert (response["redriven"], response["left"], response["elsewhere"]["dead_letter_topic"]) == (0, 1, "graveyard")
    await send(direct_node)
    assert (await found(direct_node, "t", "dead"), await found(direct_node, GRAVE)) == ([], ["a"])


async def test_a_move_that_stopped_in_the_middle_is_completed_by_the_next(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The letter is stored there, the node ends, and after its claim another node finds the letter here."""
    await bury(direct_node, "a")
    direct_node.scripts.after["queue.move_in"] = fails(OutcomeUnknown)
    with monkeypatch.context() as patched:
        patched.setattr(dead_letter_moves, "CLAIM_MS", 1)
        with pytest.raises(OutcomeUnknown):
            await send(direct_node)
    direct_node.scripts.after.clear()
    await outlast_claim(direct_node, 1)
    assert await found(direct_node, "t", "dead") == ["a"]
    await send(direct_node)
    assert (await found(direct_node, GRAVE), await found(direct_node, "t", "dead")) == (["a"], [])


@pytest.mark.parametrize("is_near", [True, False])
async def test_nothing_is_moved_after_its_claim_has_ended(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch, is_near: bool
) -> None:
    monkeypatch.setattr(direct_node.scripts, "are_on_one_server", lambda *_: is_near)
    await bury(direct_node, "a")
    with monkeypatch.context() as patched:
        patched.setattr(dead_letter_moves, "CLAIM_MS", -1)
        patched.setattr(dead_letter_moves, "_REMOTE_CLAIM_MS", -1)
        with pytest.raises(Exception, match="claim_expired"):
            await send(direct_node)
    assert (await found(direct_node, GRAVE), await found(direct_node, "t", "dead")) == ([], ["a"])
    await send(direct_node)
    assert await found(direct_node, GRAVE) == ["a"]


# -- redriven


async def test_letters_go_back_as_they_were_published(direct_node: DirectNode) -> None:
    await bury(direct_node, "m", headers={"trace": "a1"}, priority=3)
    await bury(direct_node, "n", topic="u")
    await send(direct_node)
    await send(direct_node, "u")
    assert await direct_node.ask("/queue/redrive", topic=GRAVE) == {"redriven": 2, "left": 0}
    (back,) = (await direct_node.ask("/queue/consume", topic="t", max=9))["messages"]
    assert (back["id"], back["attempt"], back["message"]["priority"]) == ("m", 1, 3)
    assert back["message"]["headers"] == {"trace": "a1"}
    (other,) = (await direct_node.ask("/queue/consume", topic="u", max=9))["messages"]
    assert (other["id"], "headers" in other["message"]) == ("n", False)


async def test_a_topics_own_dead_letters_are_ready_again_beside_those_that_go_back(direct_node: DirectNode) -> None:
    await bury(direct_node, "m")
    await send(direct_node)
    await bury(direct_node, "own", topic=GRAVE)  # and with it the one that came from t
    assert await direct_node.ask("/queue/redrive", topic=GRAVE) == {"redriven": 2, "left": 0}
    assert (await found(direct_node, GRAVE), await found(direct_node, "t")) == (["own"], ["m"])


async def test_letters_redriven_to_another_topic_say_where_they_died_and_not_why(direct_node: DirectNode) -> None:
    await bury(direct_node, "m")
    assert await direct_node.ask("/queue/redrive", topic="t", to="u") == {"redriven": 1, "left": 0}
    assert await headers(direct_node, "u") == {"dead-topic": "t", "dead-id": "m"}


async def test_redrive_in_place_resets_the_attempt_count(direct_node: DirectNode) -> None:
    await bury(direct_node, "a", "b", "c")
    assert await direct_node.ask("/queue/redrive", topic="t", to="t", max=2) == {"redriven": 2, "left": 1}
    again = await direct_node.ask("/queue/consume", topic="t")
    assert (again["id"], again["attempt"]) == ("a", 1)


async def test_a_letter_that_dies_during_a_redrive_stays_where_it_died(direct_node: DirectNode) -> None:
    async def another_dies() -> None:
        await bury(direct_node, "late", topic=GRAVE)

    await bury(direct_node, "m")
    await send(direct_node)
    direct_node.scripts.after["queue.kick"] = another_dies
    assert await direct_node.ask("/queue/redrive", topic=GRAVE) == {"redriven": 1, "left": 1}
    assert await found(direct_node, GRAVE, "dead") == ["late"]


@pytest.mark.parametrize("ids", [None, ["b", "c", "d"]])
async def test_a_redrive_in_several_steps_takes_as_many_as_were_asked_for(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch, ids: list[str] | None
) -> None:
    monkeypatch.setattr(redrive_moves, "COPIED_AT_ONCE_MAX", 2)
    await bury(direct_node, *"abcde")
    asked = {"ids": ids} if ids else {"max": 3}
    for _ in range(2):
        response = await direct_node.ask("/queue/redrive", topic="t", to="u", request_id="r", **asked)
        assert response == {"redriven": 3, "left": 2}
        assert direct_node.scripts.calls.count("queue.claim") == 2
        direct_node.scripts.calls.clear()
    assert await found(direct_node, "u") == (ids or ["a", "b", "c"])
    assert (await direct_node.ask("/queue/redrive", topic="t", to="u"))["redriven"] == 2
    assert direct_node.scripts.calls.count("queue.claim") == 2, "the second pass finds no others"
    other = await direct_node.refusal("/queue/redrive", topic="t", to="v", request_id="r", **asked)
    assert other.code == "request_id_reused"


async def two_homes(node: DirectNode) -> None:
    """Letters of two topics in one, those of the first one ahead."""
    await bury(node, "a", "b", topic="one")
    await bury(node, "c", topic="two")
    await send(node, "one")
    await send(node, "two")


async def test_a_redrive_passes_over_the_letters_of_a_topic_that_takes_none(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    await two_homes(direct_node)
    monkeypatch.setattr(redrive_moves, "COPIED_AT_ONCE_MAX", 1)
    await direct_node.ask("/queue/pause", topic="one", publish=True)
    response = await direct_node.ask("/queue/redrive", topic=GRAVE)
    assert (response["redriven"], response["left"], response["refused"]) == (1, 2, 2)
    assert (await found(direct_node, GRAVE), await found(direct_node, "two")) == (["a", "b"], ["c"])
    refused = await direct_node.refusal("/queue/redrive", topic=GRAVE)
    assert refused.code == "topic_paused"


async def test_redrive_moves_only_letters_of_topics_that_the_caller_may_publish_to(direct_node: DirectNode) -> None:
    await two_homes(direct_node)
    response = await direct_node.ask("/queue/redrive", MayPublishToOne(), topic=GRAVE)
    assert (response["redriven"], response["left"], response["refused"]) == (2, 1, 1)
    assert (await direct_node.refusal("/queue/redrive", MayPublishToOne(), topic=GRAVE)).code == "scope_missing"
    assert await found(direct_node, GRAVE) == ["c"]


async def test_a_letter_whose_subscription_is_gone_stays(direct_node: DirectNode) -> None:
    asked = {"topic": "t", "subscription": "s"}
    await direct_node.ask("/queue/subscribe", **asked)
    await direct_node.ask("/queue/publish", topic="t", data="m")
    await direct_node.ask("/queue/bury", **asked, receipt=(await direct_node.ask("/queue/consume", **asked))["receipt"])
    await send(direct_node, "t", "s")
    await direct_node.ask("/queue/unsubscribe", **asked)
    refused = await direct_node.refusal("/queue/redrive", topic=GRAVE)
    assert refused.code == "subscription_unknown"
    assert refused.fields == {"topic": "t", "subscription": "s", "refused": 1}
    assert await found(direct_node, GRAVE) == ["m"]


async def test_a_topic_that_refuses_the_first_letters_is_not_asked_again(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    await bury(direct_node, "a", "b", "c")
    monkeypatch.setattr(redrive_moves, "COPIED_AT_ONCE_MAX", 1)
    await direct_node.ask("/queue/pause", topic="u", publish=True)
    assert (await direct_node.refusal("/queue/redrive", topic="t", to="u")).code == "topic_paused"
    assert direct_node.scripts.calls.count("queue.claim") == 1


async def test_letters_behind_many_other_messages_are_counted_as_left(direct_node: DirectNode) -> None:
    for _ in range(2):
        await direct_node.ask("/queue/publish", topic=GRAVE, messages=[{"data": "own"}] * 500)
    await bury(direct_node, "m")
    await send(direct_node)
    assert await direct_node.ask("/queue/redrive", topic=GRAVE) == {"redriven": 0, "left": 1_001}


@pytest.mark.parametrize(
    ("failing", "is_paused", "code"),
    [
        (("queue.move_in", 1), False, "store_loading"),
        (("queue.move_in", 2), False, ""),
        (("queue.claim", 1), False, "store_loading"),
        (("queue.claim", 2), False, "outcome_unknown"),
        (("queue.claim", 2), True, "store_loading"),
        (("queue.inspect", 1), False, "outcome_unknown"),
    ],
)
async def test_a_redrive_is_refused_only_if_it_has_moved_nothing(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch, failing: tuple[str, int], is_paused: bool, code: str
) -> None:
    script, call = failing

    def fail() -> None:
        if direct_node.scripts.calls.count(script) == call:
            raise StoreLoading()

    await two_homes(direct_node)
    monkeypatch.setattr(redrive_moves, "COPIED_AT_ONCE_MAX", 1)
    if is_paused:
        await direct_node.ask("/queue/pause", topic="one", publish=True)
    direct_node.scripts.calls.clear()
    direct_node.scripts.before[script] = fail
    if code:
        assert (await direct_node.refusal("/queue/redrive", topic=GRAVE)).code == code
    else:
        assert (await direct_node.ask("/queue/redrive", topic=GRAVE))["redriven"] == 1


async def test_a_redrive_of_nothing_that_cannot_count_is_refused(direct_node: DirectNode) -> None:
    direct_node.scripts.before["queue.inspect"] = fails(StoreLoading)
    assert (await direct_node.refusal("/queue/redrive", topic="t")).code == "store_loading"


async def test_redrive_reports_an_unknown_outcome_even_after_partial_progress(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    await two_homes(direct_node)
    monkeypatch.setattr(redrive_moves, "COPIED_AT_ONCE_MAX", 1)

    def fail_last() -> None:
        if direct_node.scripts.calls.count("queue.move_in") == 3:
            raise OutcomeUnknown(reason="the connection was lost")

    direct_node.scripts.calls.clear()
    direct_node.scripts.after["queue.move_in"] = fail_last
    assert (await direct_node.refusal("/queue/redrive", topic=GRAVE)).code == "outcome_unknown"
    assert (await found(direct_node, "one"), await found(direct_node, "two"), await found(direct_node, GRAVE)) == (
        ["a", "b"],
        ["c"],
        [],
    )
