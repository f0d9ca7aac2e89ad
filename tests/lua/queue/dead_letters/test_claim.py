"""queue.claim: only one caller at a time can claim a dead letter to move it."""

import pytest

from tests.lua.queue.dead_letters.letters import SENT, bury, ids
from tests.lua.runner import Message, Runner


def test_a_dead_letter_is_claimed_once_and_stays_until_it_has_moved(run: Runner) -> None:
    bury(run, Message("a", b"[1]"), "b")
    claim = run.claim("dead", most=1)
    ((_, delivered, record, reason),) = claim.letters
    assert (claim.claimed, claim.more, reason) == (1, 1, b"bad")
    assert (delivered[:2], record.partition(b" ")[2]) == (b"1.", b"[1]")
    assert run.kick("dead", "a") == ("ok", [0, 2]), "a claimed letter cannot be redriven"
    assert [row[4] for row in run.peek("dead")] == [b"bad", b"bad"]
    assert ids(run.claim("dead").letters) == ["b"]
    assert run.end_claim(claim, has_moved=True) == 1
    assert run.peek_ids("dead") == ["b"]


def test_a_dead_letter_from_another_topic_can_be_claimed_while_it_is_ready(run: Runner) -> None:
    run.move_in(("x~1", Message("", b"1", headers=SENT)), ("x~2", Message("", b"2", headers=SENT)))
    run.publish("own")
    bury(run, Message("died", priority=9))
    assert ids(run.claim("sent").letters) == ["x~1", "x~2"]
    assert run.consume_ids(9) == ["own"], "claimed letters are not delivered"


def test_claiming_dead_returns_only_the_topics_own_dead_letters(run: Runner) -> None:
    run.move_in(("x~1", Message("", headers=SENT)))
    bury(run, Message("died", priority=9))
    assert ids(run.claim("dead").letters) == ["died"]


def test_claim_by_id_returns_only_dead_letters(run: Runner) -> None:
    run.move_in(("x~1", Message("", headers=SENT)), ("x~2", Message("", headers=SENT)))
    bury(run, Message("a", priority=9), Message("b", priority=9))
    run.publish("ready", Message("late", delay_ms=5_000))
    assert ids(run.claim("all", "b", "x~2", "ready", "late", "none").letters) == ["b", "x~2"]


@pytest.mark.parametrize("which", ["dead", "sent"])
def test_a_retry_returns_the_unmoved_letters_of_the_same_claim(run: Runner, which: str) -> None:
    if which == "dead":
        bury(run, "a", "b", "c")
    else:
        run.move_in(*((name, Message("", headers=SENT)) for name in "abc"))
    first = run.claim(which, most=2, request_id="r1")
    run.end_claim(first._replace(letters=first.letters[:1]), has_moved=True)
    for _ in range(2):
        again = run.claim(which, most=2, request_id="r1")
        assert (again.claimed, again.more, ids(again.letters)) == (2, first.more, ["b"])


def test_a_retry_skips_a_letter_published_since_under_the_same_id(run: Runner) -> None:
    bury(run, "a")
    run.end_claim(run.claim("dead", request_id="r1"), has_moved=True)
    run.advance_clock(1)
    bury(run, "a")
    assert run.claim("dead", request_id="r1").letters == []
    assert ids(run.claim("dead").letters) == ["a"]


def test_four_mebibytes_are_claimed_at_the_most(run: Runner) -> None:
    for number in range(6):
        bury(run, Message(f"m{number}", b"x" * 1_000_000))
    claim = run.claim("dead")
    assert (len(claim.letters), claim.more) == (5, 1)


def test_a_redrive_in_place_can_skip_letters_from_another_topic(run: Runner) -> None:
    run.move_in(("x~1", Message("", headers=SENT)))
    run.hand_back(run.receipt(), reason="worse")
    bury(run, "own")
    assert run.kick("dead", leaves_sent=1) == ("ok", [1, 1])
    assert run.kick("dead") == ("ok", [1, 0])


@pytest.mark.parametrize("before", [[], ["own"]], ids=["at the head", "behind another"])
def test_letters_behind_a_thousand_removed_ones_are_found(run: Runner, before: list[str]) -> None:
    run.publish(*before)
    gone = [f"x~{number}" for number in range(1_000)]
    for start in range(0, 1_000, 100):
        run.move_in(*((move_id, Message("", headers=SENT)) for move_id in gone[start : start + 100]))
    run.move_in(("last", Message("", headers=SENT)))
    run.purge("", *gone)
    unseen = run.claim("sent")
    assert (unseen.claimed, unseen.more) == (0, 2), "one call scans a thousand"
    found = run.claim("sent")
    assert (ids(found.letters), found.more) == (["last"], 0)


def test_unscanned_ready_messages_are_reported_only_if_the_topic_received_dead_letters(run: Runner) -> None:
    bury(run, "a", "b")
    run.publish(*(f"own{number}" for number in range(1_000)))
    assert run.claim("all", most=1).more == 1
    run.move_in(("last", Message("", headers=SENT)))
    assert run.claim("sent").more == 2
    assert run.claim("sent", "a").more == 2


def test_a_claimed_letter_keeps_its_place_behind_another_message(run: Runner) -> None:
    run.publish("own")
    run.move_in(("x~1", Message("", headers=SENT)))
    claim = run.claim("sent")
    assert run.claim("sent").claimed == 0
    run.end_claim(claim, has_moved=False)
    assert run.consume_ids(9) == ["own", "x~1"]
